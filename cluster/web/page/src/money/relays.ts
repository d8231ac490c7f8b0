// Deposits and transfers that take one signature and no ETH. The browser keeps each until its outcome is known.
import { msg, str } from '@lit/localize';
import { isPaymentAsAsked } from '../../../typescript/src/signed-terms';
import { withTerms } from '../frame/access';
import { Failure, get, post } from '../state/api';
import { isClockSet, now } from '../state/clock';
import type { Decimal, Schemas } from '../state/contract';
import { exchange } from '../state/exchange';
import { prepareWallet } from '../wallet/network';
import { shortAddress, dollarsDown } from '../text/numbers';
import { onDemand } from '../parts/on-demand';
import { listIn, stored } from '../state/storage';
import { pause, unconfirmed } from './transfers';
import { redrawNow } from '../parts/view';
import { passkeyWallet, type Wallet } from '../wallet/wallet';
import { vault } from './vault-address';
import { refusalWords } from '../text/rejections';

export type WalletView = Schemas['WalletView'];

type Relay = Schemas['Relay'];

/** A signed payment. Without `to` it is a deposit, which has an `entry` once it is in a block. */
export interface Payment {
  authorization: string;
  signature: unknown;
  amount: Decimal;
  to?: string;
  signedAt: number;
  wait: 'waiting' | 'sent' | 'unreachable' | 'booking';
  entry?: number;
  /** Why the relayer does not send a transfer whose signature is still valid. */
  refusal?: string | null;
  /** Of a transfer that the server has not acknowledged. */
  tappedAt?: number;
}

const TAP_LASTS_MS = 60_000;
const EXPIRED_MS = 11 * 60_000;
const GIVE_UP_MS = 15 * 60_000; // a signature lasts ten minutes

const views = new Map<string, WalletView>();
const news = new Map<string, string>();
const followed = new Set<string>();
const owner = (): string => exchange.session?.address ?? '';

/** The wallet that is logged in, as it was last read. */
export const walletView = (): WalletView | undefined => views.get(owner());
/** How its last payment has ended. */
export const lastNews = (): string => news.get(owner()) ?? '';
export const forgetNews = (): void => void news.delete(owner());
export const payments = (whose = owner()): Payment[] => listIn(stored[`payments ${whose}`]);
/** While a payment may still be executed, a second one could pay twice. */
export const isPaying = (): boolean => payments().some(({ wait }) => wait !== 'booking');

export const sentence = (text: string): string =>
  text.replace(/^./, (first) => first.toUpperCase()).replace(/\.?$/, '.');

function keep(whose: string, payment: Payment, ending?: string): void {
  const all = payments(whose).filter(({ authorization }) => authorization !== payment.authorization);
  if (ending) news.set(whose, ending);
  else all.push(payment);
  stored[`payments ${whose}`] = JSON.stringify(all);
  redrawNow();
}

/** Whether a transfer needs a new tap. Once its signature has expired, sending it only asks what became of it. */
export const isHeld = ({ tappedAt, signedAt }: Payment): boolean =>
  tappedAt !== undefined && (!isClockSet() || (now() > tappedAt + TAP_LASTS_MS && now() < signedAt + EXPIRED_MS));

export const sendAgain = (payment: Payment): void => keep(owner(), { ...payment, tappedAt: now() });

/** Asks once more about an old deposit: if the chain has removed it, another one has taken its entry's number. */
async function bookingNews({ authorization, signature, amount, signedAt }: Payment): Promise<string> {
  const isOld = now() > signedAt + EXPIRED_MS;
  const relay = isOld && (await post('/v1/relays', { authorization, signature }).catch(() => undefined));
  return !isOld || (relay && relay.state === 'done')
    ? msg(str`${dollarsDown(amount)} is in your cash.`)
    : unconfirmed(dollarsDown(amount));
}

/** Reads the wallet, and goes on with the payments of an earlier visit. */
export async function readWallet(): Promise<WalletView> {
  const whose = owner();
  for (const payment of payments(whose)) if (payment.wait !== 'booking') void follow(whose, payment, false);
  const view = await get('/v1/wallet');
  views.set(whose, view);
  for (const payment of payments(whose)) {
    if (payment.entry === undefined || payment.entry > view.booked_entry) continue;
    if (exchange.session?.account || (await exchange.loadSession()).account)
      keep(whose, payment, await bookingNews(payment));
  }
  redrawNow();
  return view;
}

async function sign(wallet: Wallet, whose: string, typed: object): Promise<unknown> {
  if (wallet === passkeyWallet)
    return (await (await onDemand(import('../wallet/passkey'))).unlock(whose)).signData(typed);
  await prepareWallet(wallet, whose, exchange.status!.vault!.chain_id);
  return wallet.request({ method: 'eth_signTypedData_v4', params: [whose, JSON.stringify(typed)] });
}

/** Has the wallet sign a deposit, or a transfer to `to`. `payments` and `lastNews` tell the rest. */
export async function pay(wallet: Wallet, amount: Decimal, to?: string): Promise<void> {
  const whose = owner();
  forgetNews();
  const prepared = await withTerms(() => post('/v1/relays/prepare', { amount, to }));
  if (!isPaymentAsAsked(prepared.typed_data, { amount, to: to ?? vault(), isDeposit: !to }))
    throw new Error(msg('The server has prepared another payment than yours. Nothing was signed.'));
  const signature = await sign(wallet, whose, prepared.typed_data);
  const { authorization } = prepared;
  const payment: Payment = { authorization, signature, amount, to, signedAt: now(), wait: 'waiting' };
  if (to) payment.tappedAt = now();
  keep(whose, payment);
  void follow(whose, payment, true);
}

async function follow(whose: string, payment: Payment, isNew: boolean): Promise<void> {
  if (followed.has(payment.authorization)) return;
  followed.add(payment.authorization);
  for (let isFirst = isNew; whose === owner() && !(await ask(whose, payment, isFirst)); isFirst = false) await pause();
  followed.delete(payment.authorization);
}

/** Sends a payment, or asks how far it is: the request is the same. Returns whether it has ended. */
async function ask(whose: string, signed: Payment, isFirst: boolean): Promise<boolean> {
  const payment = payments(whose).find(({ authorization }) => authorization === signed.authorization) ?? signed;
  if (!isFirst && isHeld(payment)) return false;
  const { authorization, signature, amount, to } = payment;
  const end = (text: string): true => (keep(whose, payment, text), true);
  let relay: Relay;
  try {
    relay = await post('/v1/relays', { authorization, signature });
  } catch (error) {
    if (isFirst && error instanceof Failure && error.status === 'rejected') return end(sentence(error.message));
    if (now() > payment.signedAt + GIVE_UP_MS)
      return end(
        msg(
          str`We can’t tell whether ${dollarsDown(amount)} was sent. Check what your wallet holds before you try again.`,
        ),
      );
    keep(whose, { ...payment, wait: 'unreachable' });
    return false;
  }
  if (relay.state === 'failed')
    return end(`${sentence(refusalWords(relay.code!, relay.message!))} ${msg('Your money is still in your wallet.')}`);
  if (relay.state !== 'done') {
    keep(whose, {
      ...payment,
      wait: relay.state,
      tappedAt: undefined,
      refusal: relay.message && refusalWords(relay.code!, relay.message),
    });
    return false;
  }
  await readWallet().catch(() => undefined); // or the form would offer the same money again
  if (to) return end(msg(str`${dollarsDown(amount)} was sent to ${shortAddress(to)}.`));
  keep(whose, { ...payment, wait: 'booking', entry: relay.entry! });
  return true;
}
