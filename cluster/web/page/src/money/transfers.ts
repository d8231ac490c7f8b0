// Deposits, and other transactions that the wallet sends.
import { html, nothing, type TemplateResult } from 'lit';
import { withTerms } from '../frame/access';
import { post } from '../state/api';
import type { Schemas, Transaction } from '../state/contract';
import { exchange } from '../state/exchange';
import { chainIdOf, isOn, prepareWallet } from '../wallet/network';
import { listIn, stored } from '../state/storage';
import type { Wallet } from '../wallet/wallet';

export const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 1_000));

interface Receipt {
  status: string;
  transactionHash: string;
  logs?: { topics: string[] }[];
}

async function receiptOf(wallet: Wallet, hash: unknown): Promise<Receipt> {
  for (;;) {
    // The transaction is sent. A failed look must not be reported as a failed transaction.
    const receipt = (await wallet
      .request({ method: 'eth_getTransactionReceipt', params: [hash] })
      .catch(() => null)) as Receipt | null;
    if (receipt) return receipt;
    await pause();
  }
}

/**
 * Has the wallet send what the server prepares, one transaction after the other, each once the one before is in a
 * block. `confirmed` is called when the wallet has nothing more to ask. Returns the last receipt.
 */
export async function send(
  wallet: Wallet,
  path: string,
  body: object,
  confirmed?: () => void,
): Promise<Receipt | undefined> {
  const prepared = await post<Schemas['Transactions']>(path, body);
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
  for (const [index, { to, data }] of transactions.entries()) {
    await prepareWallet(wallet, from, chain);
    const hash = await wallet.request({ method: 'eth_sendTransaction', params: [{ from, to, data, chainId }] });
    if (index === transactions.length - 1) confirmed?.();
    receipt = await receiptOf(wallet, hash);
    if (Number(receipt.status) !== 1) {
      throw new Error('The network refused the transaction. Your money is still in your wallet.');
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
  if (exchange.status!.vault!.fast_deposits) return 'The exchange books it, usually within seconds';
  const minutes = Math.round(exchange.status!.vault!.deposit_seconds / 60);
  return `The exchange books it ${minutes > 1 ? `in about ${minutes} minutes` : 'within a minute or so'}`;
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
  `We can’t confirm your deposit of ${amount}. Check your cash and your wallet.`;

/** Deposits `amount`, and returns once it is in the cash. The first deposit opens the account. */
export async function deposit(wallet: Wallet, amount: string, reached: (step: Step) => void): Promise<void> {
  reached(Step.Wallet);
  const arrived = exchange.session?.account ? exchange.next('deposited') : undefined;
  const receipt = await withTerms(() => send(wallet, '/v1/deposits/prepare', { amount }, () => reached(Step.Network)));
  reached(Step.Exchange);
  const entry = Number(receipt?.logs?.find(({ topics }) => topics[0] === ENTERED)?.topics[1] ?? 0);
  if (entry) stored[unbookedKey()] = JSON.stringify([...unbooked(), { amount, entry, hash: receipt!.transactionHash }]);
  await arrived;
  // The deposit is in a block, so a lost request must not look like its failure.
  for (; !exchange.session?.account; await exchange.checkLogin()) {
    if (!exchange.session?.address) throw new Error('Your deposit is on its way. Log in again to see it.');
    await pause();
  }
  noteBooked(entry);
}

const BALANCE_OF = '0x70a08231';

/** What a wallet holds, in USDC; undefined while it is on another network. */
export async function usdcOf(wallet: Wallet, owner: string): Promise<number | undefined> {
  const { chain_id: chain, usdc } = exchange.status!.vault!;
  if (!(await isOn(wallet, chain))) return undefined;
  if (!usdc) throw new Error('The address of USDC is not known.');
  const data = BALANCE_OF + owner.slice(2).toLowerCase().padStart(64, '0');
  const word = await wallet.request({ method: 'eth_call', params: [{ to: usdc, data }, 'latest'] });
  return Number(BigInt(word as string)) / 1e6;
}
