// Deposits, and other transactions that the wallet sends.
import { msg, str } from '@lit/localize';
import { html, nothing, type TemplateResult } from 'lit';
import { withTerms } from '../frame/access';
import { post } from '../state/api';
import type { Transaction } from '../state/contract';
import { exchange } from '../state/exchange';
import { chainIdOf, isOn, prepareWallet } from '../wallet/network';
import { listIn, stored } from '../state/storage';
import { signsByCode, type Wallet } from '../wallet/wallet';
import { requireChainAccess } from '../wallet/wallet-failure';
import { type Log, minedCount, readChain, type Receipt, receiptOf, Unconfirmed } from './receipts';
import { decimal } from '../text/numbers';
import { elapsed } from '../state/clock';

export const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 1_000));

/**
 * Has the wallet send what the server prepares, one transaction after the other, each once the one before is in a
 * block. `confirmed` is called when the wallet has nothing more to ask. Returns the last receipt.
 */
export async function send(
  wallet: Wallet,
  path: `/v1/withdrawals/${string}/claim`,
  body: object,
  confirmed?: () => void,
): Promise<Receipt | undefined> {
  const prepared = await post(path, body);
  return transact(wallet, prepared.chain_id, prepared.transactions, confirmed);
}

/** Does the same with transactions that are prepared. */
export async function transact(
  wallet: Wallet,
  chain: number,
  transactions: Transaction[],
  confirmed?: () => void,
): Promise<Receipt | undefined> {
  let receipt;
  const [from, chainId] = [exchange.session!.address!, chainIdOf(chain)];
  for (const [index, { to, data, what }] of transactions.entries()) {
    await prepareWallet(wallet, from, chain);
    const nonce = await minedCount(wallet, from);
    const find = signsByCode() ? await finderOf(wallet, what) : undefined;
    const hash = await wallet.request({ method: 'eth_sendTransaction', params: [{ from, to, data, chainId }] });
    if (index === transactions.length - 1) confirmed?.();
    receipt = await receiptOf(wallet, from, hash, nonce, find);
    if (!receipt) {
      // If the next one would succeed, this one has done its work under another hash.
      const next = transactions[index + 1];
      if (!next || !(await readChain(wallet, 'eth_call', { from, to: next.to, data: next.data }, 'latest')))
        throw new Unconfirmed();
    } else if (Number(receipt.status) !== 1) {
      throw new Error(msg('The network refused the transaction. Your money is still in your wallet.'));
    }
  }
  return receipt;
}

/** A list of waits, with the one that goes on now. */
export const steps = (names: string[], now: number): TemplateResult =>
  html`<ol class="steps">
    ${names.map((name, index) => html`<li class=${index < now ? 'done' : ''} aria-current=${index === now ? 'step' : nothing}>${name}</li>`)}
  </ol>`;

/** The last wait of a deposit: the exchange books it once enough blocks follow it. */
export function depositWait(): string {
  if (exchange.status!.vault!.fast_deposits) return msg('The exchange books it, usually within seconds');
  const minutes = Math.round(exchange.status!.vault!.deposit_seconds / 60);
  return minutes > 1
    ? msg(str`The exchange books it in about ${minutes} minutes`)
    : msg('The exchange books it within a minute or so');
}

/** Where a deposit is. */
export enum Step {
  Wallet = 1,
  Network,
  Exchange,
}

const ENTERED = '0x2325351ac6ca09ffaaeb2d36a648492404681bcbd8f3d337e277c5678bc479c1'; // the vault's event for a new entry of its inbox
const unbookedKey = (): string => `deposits ${exchange.session?.address}`;

/** The deposits that the wallet has sent itself, and that are in a block. They outlast a reload. */
export const unbooked = (): { amount: string; entry: number; hash: string }[] => listIn(stored[unbookedKey()]);

/** Forgets the deposits up to an entry of the inbox, and returns their sum. */
export function noteBooked(booked: number): number {
  const all = unbooked();
  if (all.length) stored[unbookedKey()] = JSON.stringify(all.filter(({ entry }) => entry > booked));
  return all.reduce((sum, { amount, entry }) => sum + (entry > booked ? 0 : Number(amount)), 0);
}

/** Whether the chain still has the deposits up to an entry. After a removal, another deposit takes the number. */
export async function areOnChain(wallet: Wallet, booked: number): Promise<boolean> {
  for (const { hash } of unbooked().filter(({ entry }) => entry <= booked)) {
    const receipt = await wallet.request({ method: 'eth_getTransactionReceipt', params: [hash] }).catch(() => null);
    if (!receipt) return false;
  }
  return true;
}

export const unconfirmed = (amount: string): string =>
  msg(str`We can’t confirm your deposit of ${amount}. Check your cash and your wallet.`);

const TRANSFERRED = '0xddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef';
const APPROVED = '0x8c5be1e5ebec7d5bd14f71427d1e84f3dd0314c0f7b2291e5b200ac8c7c3b925';

/** The topics of the event that USDC has for a transaction of the user's, if it has one. */
function usdcTopics(what: string): string[] | undefined {
  const [user, vault] = [exchange.session!.address!, exchange.status!.vault!.address].map(
    (one) => `0x${one.slice(2).toLowerCase().padStart(64, '0')}`,
  ) as [string, string];
  return { approve: [APPROVED, user, vault], deposit: [TRANSFERRED, user, vault], claim: [TRANSFERRED, vault, user] }[
    what
  ];
}

/** Returns a function that finds the hash of such a transaction by its event, in the blocks from now on. */
async function finderOf(wallet: Wallet, what: string): Promise<(() => Promise<string | undefined>) | undefined> {
  const [address, topics] = [exchange.status!.vault!.usdc, usdcTopics(what)];
  const before = topics && (await readChain<string>(wallet, 'eth_blockNumber'));
  if (!before) return undefined;
  const filter = { address, topics, fromBlock: `0x${(Number(before) + 1).toString(16)}`, toBlock: 'latest' };
  return async () => (await readChain<Log[]>(wallet, 'eth_getLogs', filter))?.at(-1)?.transactionHash;
}

/** Sends a deposit. If the wallet replaces it, the payment is looked for on the chain. */
async function sendDeposit(wallet: Wallet, amount: string, confirmed: () => void): Promise<Receipt | undefined> {
  const { chain_id: chain, transactions } = await withTerms(() => post('/v1/deposits/prepare', { amount }));
  await prepareWallet(wallet, exchange.session!.address!, chain);
  await requireChainAccess(wallet);
  const find = await finderOf(wallet, 'deposit');
  return transact(wallet, chain, transactions, confirmed).catch(async (error) => {
    const hash = error instanceof Unconfirmed && (await find?.());
    if (!hash) throw error;
    return readChain<Receipt>(wallet, 'eth_getTransactionReceipt', hash);
  });
}

/**
 * Deposits, and returns the amount once it is in the cash. The first deposit opens the account. If booking takes longer
 * than `patienceMs`, it returns nothing, and `unbooked` has the deposit.
 */
export async function deposit(
  wallet: Wallet,
  wanted: string,
  reached: (step: Step) => void,
  patienceMs = Infinity,
): Promise<string | undefined> {
  reached(Step.Wallet);
  let hasArrived = false;
  const isFirst = !exchange.session?.account;
  if (!isFirst) void exchange.next('deposited').then(() => (hasArrived = true));
  const paid = usdcTopics('deposit')!.join();
  const receipt = await sendDeposit(wallet, wanted, () => reached(Step.Network));
  const entry = Number(receipt?.logs?.find(({ topics }) => topics[0] === ENTERED)?.topics[1] ?? 0);
  if (!receipt || !entry) throw new Unconfirmed(); // some wallets return the receipt of the cancellation
  reached(Step.Exchange);
  const payment = receipt.logs!.find(({ topics }) => topics.join() === paid);
  const amount = payment ? decimal(Number(payment.data) / 1e6) : wanted;
  stored[unbookedKey()] = JSON.stringify([...unbooked(), { amount, entry, hash: receipt.transactionHash }]);
  const until = elapsed() + patienceMs;
  // The deposit is in a block, so a lost request must not look like its failure.
  while (!(isFirst ? exchange.session?.account : hasArrived)) {
    if (elapsed() > until) return undefined;
    if (!exchange.session?.address) throw new Error(msg('Your deposit is on its way. Log in again to see it.'));
    await pause();
    if (isFirst) await exchange.checkLogin();
  }
  noteBooked(entry);
  return amount;
}

const BALANCE_OF = '0x70a08231';

/** What a wallet holds, in USDC; undefined while it is on another network. */
export async function usdcOf(wallet: Wallet, owner: string): Promise<number | undefined> {
  const { chain_id: chain, usdc } = exchange.status!.vault!;
  if (!(await isOn(wallet, chain))) return undefined;
  if (!usdc) throw new Error(msg('The address of USDC is not known.'));
  const data = BALANCE_OF + owner.slice(2).toLowerCase().padStart(64, '0');
  const word = await wallet.request({ method: 'eth_call', params: [{ to: usdc, data }, 'latest'] });
  return Number(BigInt(word as string)) / 1e6;
}
