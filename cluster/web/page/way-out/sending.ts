// Has the wallet send one transaction, and waits until the vault shows its effect.
import type { Transaction } from './steps';
import { encode, hexOf, refusalIn, type Vault } from './vault';
import { ask, codeOf, REFUSED_BY_USER, requireChain, Trouble } from './wallet';
import { msg, str } from './words';

const LOOK_MS = 1_000;
/** A wallet may have a receipt a moment before its node has that block. */
const LOOKS_AFTER_RECEIPT = 5;

export async function accountOf(vault: Vault): Promise<string> {
  const [address] = await ask<string[]>(vault.provider, 'eth_accounts');
  if (!address) throw new Trouble(msg('Your wallet shows no account. Unlock it, then try again.'));
  return address;
}

/** `sent` is called when the wallet has nothing more to ask. With `stop`, the user ends the wait. */
export async function send(
  vault: Vault,
  from: string,
  { name, values, watched, isDone }: Transaction,
  sent: () => void,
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
  if (stop.aborted) return;
  const params = [{ ...call, chainId: `0x${place.chain.toString(16)}` }];
  const hash = await provider.request({ method: 'eth_sendTransaction', params });
  if (!stop.aborted) sent();
  for (let looks = 0; !stop.aborted;) {
    // A failed look is no failed transaction.
    if ((await watched(vault).then(String, () => before)) !== before) return;
    const receipt = await ask<{ status: string } | null>(provider, 'eth_getTransactionReceipt', hash).catch(() => null);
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
  const [refusal, message] = [refusalIn(error), String((error as Error | undefined)?.message ?? '').slice(0, 200)];
  if (refusal === 'TooEarly')
    return msg('The vault says that it is too early, for example because a result waits. Try again later.');
  if (refusal) return str`The vault refuses this now (${refusal}), so it was not sent.`;
  if (/insufficient funds|gas required exceeds/i.test(message))
    return msg('Your wallet has too little ETH for the network’s fee.');
  return msg('Your wallet or its network has failed. Try again, or open the same wallet in another wallet app.');
}
