// The account's record: its own entries, the orders that the exchange has ended, and those of its agents.
import { get } from './api';
import type { Activity, List } from './contract';
import { decimal } from '../text/numbers';

/** The newest entry is first. A page can be short or empty although older ones follow. */
export function loadRecord(cursor: string | null, more: Record<string, string> = {}): Promise<List<Activity>> {
  return get(`/v1/activity?${new URLSearchParams({ kind: 'everything', ...more, ...(cursor && { cursor }) })}`);
}

/** Makes one entry of some fills of one order, at their average price. It has the time of the first in the list. */
export function joined(fills: Activity[]): Activity {
  const first = fills[0]!;
  if (fills.length === 1) return first;
  const sumOf = (value: (fill: Activity) => unknown): number =>
    fills.reduce((sum, fill) => sum + Number(value(fill)), 0);
  const count = sumOf(({ shares }) => shares);
  return {
    ...first,
    shares: decimal(count),
    price: (sumOf(({ price, shares }) => Number(price) * Number(shares)) / count).toFixed(3),
    amount: decimal(sumOf(({ amount }) => amount)),
    stake: first.stake && decimal(sumOf(({ stake }) => stake)),
    profit: first.profit && decimal(sumOf(({ profit }) => profit)),
  };
}
