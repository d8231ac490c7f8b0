// Which markets were cancelled with a refund. Only play money has refunds, and one can follow a paid result.
import { ascending, get } from './api';
import { elapsed } from './clock';
import type { CardMarket } from './contract';
import { playCurrency } from '../text/numbers';
import { redraw } from '../parts/view';

const AT_ONCE = 100;
const SHORTEST_PAUSE_MS = 2_000;
const LONGEST_PAUSE_MS = 60_000;
const refunded = new Set<number>();
const asked = new Map<number, { seenAt: number; dueAt: number }>();
const wanted: number[] = [];

export const noteRefunded = (market: number): void => void refunded.add(market);

/** Whether a market was refunded. That is asked for while it is rendered. */
export function isRefunded({ id, result }: Pick<CardMarket, 'id' | 'result'>): boolean {
  if (!playCurrency || result === null || refunded.has(id)) return refunded.has(id);
  const entry = asked.get(id) ?? { seenAt: elapsed(), dueAt: 0 };
  asked.set(id, entry);
  if (elapsed() >= entry.dueAt && !document.hidden) {
    // Most refunds come seconds after the result.
    entry.dueAt = elapsed() + Math.min(LONGEST_PAUSE_MS, SHORTEST_PAUSE_MS + (elapsed() - entry.seenAt) / 4);
    if (wanted.push(id) === 1) setTimeout(load);
  }
  return false;
}

async function load(): Promise<void> {
  const markets = ascending(wanted.splice(0, AT_ONCE));
  if (wanted.length) setTimeout(load);
  const found = await get(`/v1/play/refunds?markets=${markets}`).catch(() => undefined);
  for (const { market } of found?.data ?? []) refunded.add(market);
  redraw();
  setTimeout(redraw, SHORTEST_PAUSE_MS);
}
