// The user's cancelled questions. Their shares are paid out first, and one more payment then undoes the loss or gain.
import { grouped } from '../parts/grouped';
import { decimal } from '../text/numbers';
import { get } from './api';
import type { Activity } from './contract';
import { noteRefunded } from './refunds';

export interface Cancellation {
  markets: number[];
  /** The loss that is returned. Below 0, it is a gain that is taken back. */
  due: number;
  time: number;
}

const CLOCKS_DIFFER_MS = 5_000;
const PAYING_MS = 60_000;
/** The granter may have been down. A later payment of the same amount is more likely a gift. */
const LATE_PAYING_MS = 86_400_000;

/** The newest is first. */
export async function loadCancellations(from = 0): Promise<Cancellation[]> {
  const { data } = await get(`/v1/play/refunds/me?from=${from}`);
  for (const { market } of data) noteRefunded(market);
  return grouped(data, ({ time }) => time).map((refunds) => ({
    markets: refunds.map(({ market }) => market),
    due: Number(decimal(refunds.reduce((sum, { amount }) => sum + Number(amount), 0))),
    time: refunds[0]!.time,
  }));
}

/** Finds the payment of each cancellation in a history. Of a gain that was spent, less than is due is taken back. */
export function paymentsOf(cancellations: Cancellation[], entries: Activity[]): Map<Activity, Cancellation> {
  const payments = new Map<Activity, Cancellation>();
  const oldestFirst = entries.slice().sort((a, b) => a.time - b.time);
  for (const cancellation of cancellations.slice().reverse()) {
    const { due, time } = cancellation;
    const later = oldestFirst.filter(
      (entry) =>
        !entry.agent &&
        !entry.reason &&
        entry.kind === (due > 0 ? 'deposit' : 'withdrawal') &&
        entry.time > time - CLOCKS_DIFFER_MS &&
        entry.time < time + LATE_PAYING_MS &&
        !payments.has(entry),
    );
    const payment =
      later.find(({ amount }) => Number(amount) === due) ??
      later.find((entry) => due < Number(entry.amount) && Number(entry.amount) < 0 && entry.time < time + PAYING_MS);
    if (payment) payments.set(payment, cancellation);
  }
  return payments;
}
