// Has the wallet send one transaction, and waits until the vault shows its effect.
import type { Transaction } from './steps';
import { encode, hexOf, refusalIn, type Vault } from './vault';
import { ask, codeOf, type Provider, REFUSED_BY_USER, requireChain, Trouble } from './wallet';
import { msg, str } from './words';

const LOOK_MS = 1_000;
/** A wallet may have a receipt a moment before its node has that block. */
const LOOKS_AFTER_RECEIPT = 5;
/** Arbitrum fills blocks in the order of tips, and wallets offer none there. The first is 0.1 gwei, in wei, because
 * each further one needs the user, and not every wallet lets a page replace a transaction. */
const FIRST_TIP = 10n ** 8n;
const HIGHEST_TIP = 10n ** 9n;
const NO_ETHER = /insufficient funds|gas required exceeds/i;
/** Arbitrum drops a transaction that has waited for 12 seconds. */
const DROPPED_MS = 15_000;
/** A node that waits for a block cannot have given up earlier. */
const LATE_MS = 10_000;
const NO_ROOM = /deadline exceeded/i;
/** Not every wallet has the standard's code for these, and its user can take any time to answer. */
const NOT_SENT = /reject|denied|declin|cancel|\blocked|unlock/i;
/** The code of an account that has a key, and sends its own transactions (EIP-7702). */
const DELEGATED = '0xef0100';

/** It stays high for the user's next tries. */
let tip = FIRST_TIP;

const messageOf = (error: unknown): string => String((error as Error | undefined)?.message ?? '').slice(0, 200);
const quantity = (value: bigint | number): string => `0x${value.toString(16)}`;

/** Where nodes answer only once a block has the transaction, an outbid one ends in an error. */
function mayBeOutbid(error: unknown, askedAt: number): boolean {
  const message = messageOf(error);
  if (NO_ETHER.test(message) || codeOf(error) === REFUSED_BY_USER || refusalIn(error)) return false;
  return NO_ROOM.test(message) || (Date.now() >= askedAt + LATE_MS && !NOT_SENT.test(message));
}

async function offerOf(provider: Provider): Promise<object> {
  const price = BigInt(await ask<string>(provider, 'eth_gasPrice'));
  return { maxFeePerGas: quantity(2n * price + tip), maxPriorityFeePerGas: quantity(tip) };
}

const nonceOf = (provider: Provider, from: string): Promise<string> =>
  ask(provider, 'eth_getTransactionCount', from, 'latest');

/** A contract, such as a Safe, waits for its owners, and one of them chooses the tip. */
async function paysOwnGas(provider: Provider, from: string): Promise<boolean> {
  const code = await ask<string>(provider, 'eth_getCode', from, 'latest');
  return code === '0x' || code.startsWith(DELEGATED);
}

export async function accountOf(vault: Vault): Promise<string> {
  const [address] = await ask<string[]>(vault.provider, 'eth_accounts');
  if (!address) throw new Trouble(msg('Your wallet shows no account. Unlock it, then try again.'));
  return address;
}

/** `tell` gets what the user is waiting for. With `stop`, the user ends the wait. */
export async function send(
  vault: Vault,
  from: string,
  { name, values, watched, isDone }: Transaction,
  tell: (words: string) => void,
  stop: AbortSignal,
): Promise<void> {
  const { provider, place } = vault;
  await requireChain(provider, place.chain);
  if ((await accountOf(vault)).toLowerCase() !== from.toLowerCase())
    throw new Trouble(msg('Your wallet has changed its account. Nothing was sent.'));
  const call = { from, to: place.vault, data: hexOf(encode(name, ...values)) };
  const value = await watched(vault);
  if (isDone?.(value)) return;
  const before = String(value);
  await ask(provider, 'eth_call', call, 'latest'); // a call that the vault refuses then costs no gas
  const [offer, nonce, bids] = await Promise.all([
    offerOf(provider),
    nonceOf(provider, from),
    paysOwnGas(provider, from),
  ]);
  if (stop.aborted) return;
  const request = (terms: object): Promise<unknown> =>
    provider.request({
      method: 'eth_sendTransaction',
      params: [{ ...call, chainId: quantity(place.chain), ...terms }],
    });
  let mayBid = bids && tip < HIGHEST_TIP;
  const askedAt = Date.now();
  const hashes = [
    await request(offer).catch(async (error) => {
      if (NO_ETHER.test(messageOf(error))) tip = FIRST_TIP;
      if (!mayBid || !mayBeOutbid(error, askedAt)) throw error;
      [tip, mayBid] = [HIGHEST_TIP, false];
      const [now, raised] = await Promise.all([nonceOf(provider, from), offerOf(provider)]);
      if (now !== nonce || stop.aborted) throw error;
      tell(msg('The network is busy. Confirm a higher fee in your wallet'));
      return request({ ...raised, nonce });
    }),
  ];
  if (!stop.aborted) tell(msg('Waiting for the network'));
  for (let looks = 0, bidAt = Date.now() + DROPPED_MS; !stop.aborted;) {
    // A failed look is no failed transaction.
    if ((await watched(vault).then(String, () => before)) !== before) return;
    const receipts = await Promise.all(
      hashes.map((hash) =>
        ask<{ status: string } | null>(provider, 'eth_getTransactionReceipt', hash).catch(() => null),
      ),
    );
    const receipt = receipts.find(Boolean);
    if (!receipt && bids && Date.now() >= bidAt) {
      if (mayBid) tip = HIGHEST_TIP;
      const [now, raised] = await Promise.all([nonceOf(provider, from), offerOf(provider)]).catch(() => []);
      if (mayBid && now === nonce && !stop.aborted) {
        mayBid = false;
        tell(msg('The network is busy. Confirm a higher fee in your wallet'));
        // The nonce makes it a replacement. If a wallet ignores that, the vault still pays nothing twice.
        const hash = await request({ ...raised, nonce }).catch(() => null); // the earlier one may still arrive
        if (hash) hashes.push(hash);
      }
      if (!stop.aborted) tell(msg('The network is busy. If nothing happens, speed the transaction up in your wallet'));
      bidAt = Date.now() + DROPPED_MS;
    }
    if (receipt && !Number(receipt.status))
      throw new Trouble(msg('The transaction has failed. Your money is still in the vault, so try again.'));
    // Somebody else may have made the same change just before. Then it has had no effect.
    if (receipt && ++looks > LOOKS_AFTER_RECEIPT) return;
    await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
  }
}

/** What went wrong, for the user. */
export function troubleWords(error: unknown): string {
  if (error instanceof Trouble) return error.message;
  if (codeOf(error) === REFUSED_BY_USER) return msg('You refused in your wallet. Nothing was sent.');
  const [refusal, message] = [refusalIn(error), messageOf(error)];
  if (refusal === 'TooEarly')
    return msg('The vault says that it is too early, for example because a result waits. Try again later.');
  if (refusal) return str`The vault refuses this now (${refusal}), so it was not sent.`;
  if (NO_ETHER.test(message)) return msg('Your wallet has too little ETH for the network’s fee.');
  return msg('Your wallet or its network has failed. Try again, or open the same wallet in another wallet app.');
}
