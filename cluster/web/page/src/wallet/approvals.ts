// Approvals: what the wallet allows this exchange's server to do for its account.
import { msg } from '@lit/localize';
import { isApprovalAsAsked } from '../../../typescript/src/signed-terms';
import { Failure, get, post, remove } from '../state/api';
import { now } from '../state/clock';
import type { Market, NewOrder, Schemas } from '../state/contract';
import { exchange } from '../state/exchange';
import { prepareWallet } from './network';
import { pause } from '../money/transfers';
import { redrawNow } from '../parts/view';
import { approveByTransaction, resumeApprovals } from './chain-approvals';
import { hasCode, passkeyWallet, signsByCode, type Wallet } from './wallet';
import { forgetWithdrawalKeys } from '../money/withdrawal-key';
import { feeEach } from '../ticket/order-draft';
import { stored } from '../state/storage';

export type Approval = Schemas['Approval'];

type Approvals = Schemas['Approvals'];

export const PROPOSED = { budget: 500, days: 90 };
export const DAY_MS = 86_400_000;

/** Whether an entered amount can be signed as it is: in whole cents, and not above a billion. */
export const isBudget = (amount: number): boolean =>
  amount >= 0.01 && amount <= 1e9 && Number(amount.toFixed(2)) === amount;

const SIGNED_PATIENCE_MS = 30_000;

let known: { account: number; value: Approvals; request: number } | undefined;
let requests = 0;

/** The approvals of the account that is logged in, as they were last read. */
export const approvals = (): Approvals | undefined =>
  known?.account === exchange.session?.account ? known?.value : undefined;

/** The approval under which this page trades, while it lasts. */
export const pageApproval = (): Approval | undefined =>
  approvals()?.data.find((one) => one.slot === 0 && one.state === 'active' && one.expires_at > now());

export async function loadApprovals(): Promise<Approvals> {
  const account = exchange.session!.account!;
  const request = ++requests;
  const value = await get('/v1/approvals');
  // A late answer may be from before an approval.
  if (request > (known?.request ?? 0)) known = { account, value, request };
  forgetWithdrawalKeys();
  resumeApprovals(loadApprovals);
  redrawNow();
  return value;
}

/**
 * Has the wallet approve the terms of `POST /v1/approvals/prepare`: with one signature, or with a transaction if it signs
 * by its own code. `sent` is called when that transaction waits for the exchange.
 */
export async function approve(wallet: Wallet, terms: object, sent?: () => void): Promise<Approval> {
  const owner = exchange.session!.address!;
  const prepared = await post('/v1/approvals/prepare', terms);
  const { approval, chain_id: chain, transaction } = prepared;
  // A passkey does not show what it signs, so the page checks that the server asks for no more than was entered.
  if (wallet === passkeyWallet && !isApprovalAsAsked(prepared.typed_data, terms))
    throw new Error(msg('The server has prepared another approval than yours. Nothing was signed.'));
  if (chain) await prepareWallet(wallet, owner, chain);
  if (chain && transaction && signsByCode()) {
    const done = await approveByTransaction(wallet, prepared, sent);
    await loadApprovals().catch(() => undefined); // it is set in any case
    return done;
  }
  const signature = await wallet.request({
    method: 'eth_signTypedData_v4',
    params: [owner, JSON.stringify(prepared.typed_data)],
  });
  const until = now() + SIGNED_PATIENCE_MS;
  for (;;) {
    try {
      const done = await post('/v1/approvals', { approval, signature });
      await loadApprovals();
      return done;
    } catch (error) {
      // The wallet has changed how it signs since the login, or the browser has forgotten what the login showed.
      const isUnsigned = error instanceof Failure && error.code === 'signature_invalid';
      if (isUnsigned && transaction && (await hasCode(wallet, owner).catch(() => false))) {
        stored.contractWallet = owner;
        throw new Error(msg('The exchange cannot check your wallet’s signature. Approve again, with a transaction.'));
      }
      // It counts once, so it is safe to send again.
      if (!(error instanceof Failure) || error.status === 'rejected' || now() > until) throw error;
      await pause();
    }
  }
}

/** The terms of the page's own approval. */
export const pageTerms = (budget: number, days: number): object => ({
  budget: budget.toFixed(2),
  expires_at: now() + Math.round(days * DAY_MS),
});

/** Ends an approval, which cancels its orders. */
export async function endApproval(slot: number): Promise<void> {
  await remove(`/v1/approvals/${slot}`);
  await loadApprovals();
}

/** What an order takes of the budget. A sale counts at the higher of the YES and NO prices. */
export function budgetFor(market: Market, order: NewOrder): number {
  if (order.spend) return Number(order.spend);
  const price = Number(order.price);
  const counted = order.side === 'buy' ? price : Math.max(price, 1 - price);
  return Number(order.shares) * (counted + feeEach(market, counted));
}
