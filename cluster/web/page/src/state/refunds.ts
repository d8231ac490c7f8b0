// Which markets were cancelled with a refund. Only play money has refunds, and one can follow a paid result.
import { msg, str } from '@lit/localize';
import { ascending, get } from './api';
import { elapsed } from './clock';
import type { CardMarket, Decimal, Schemas } from './contract';
import { dollars, playCurrency } from '../text/numbers';
import { redraw } from '../parts/view';

const AT_ONCE = 100;
const SHORTEST_PAUSE_MS = 2_000;
const LONGEST_PAUSE_MS = 60_000;
let known = new Map<number, { amount?: Decimal; seenAt: number; dueAt: number }>();
const wanted: number[] = [];

/** Amounts belong to a login. */
export const forgetRefunds = (): void => void (known = new Map());

/** What a refund has returned to the user, if the market had one. It is asked for while it is rendered. */
export function refundOf({ id, result }: Pick<CardMarket, 'id' | 'result'>): Decimal | undefined {
  if (!playCurrency || result === null) return undefined;
  const entry = known.get(id) ?? { seenAt: elapsed(), dueAt: 0 };
  known.set(id, entry);
  if (entry.amount === undefined && elapsed() >= entry.dueAt && !document.hidden) {
    // Most refunds come seconds after the result.
    entry.dueAt = elapsed() + Math.min(LONGEST_PAUSE_MS, SHORTEST_PAUSE_MS + (elapsed() - entry.seenAt) / 4);
    if (wanted.push(id) === 1) setTimeout(load);
  }
  return entry.amount;
}

async function load(): Promise<void> {
  const [entries, markets] = [known, ascending(wanted.splice(0, AT_ONCE))];
  if (wanted.length) setTimeout(load);
  const found = await get<Schemas['Refunds']>(`/v1/play/refunds?markets=${markets}`).catch(() => undefined);
  for (const { market, amount } of found?.data ?? []) entries.set(market, { amount, seenAt: 0, dueAt: 0 });
  redraw();
  setTimeout(redraw, SHORTEST_PAUSE_MS);
}

export function refundWords(amount: Decimal): string {
  const sum = Number(amount);
  if (sum > 0) return msg(str`All bets were refunded, including your loss of ${dollars(sum)}`);
  return sum
    ? msg(str`All bets were refunded, so your gain of ${dollars(-sum)} does not count`)
    : msg('All bets were refunded');
}
