// The house's prices. They are a shared answer, which is read again only while something on the screen asks for it.
import { Loading } from '../parts/loading';
import { redrawNow } from '../parts/view';
import { getShared } from '../state/api';
import { isInUse } from '../state/attention';
import { elapsed, now } from '../state/clock';
import type { Schemas } from '../state/contract';

export type Offer = Schemas['LegsOnOffer'];
export type Leg = Schemas['ChosenLeg'];

const EVERY_MS = { used: 2_000, unused: 20_000 };
const loading = new Loading(() => getShared('/v1/parlay-legs', 1));
let askedAt = -Infinity;
let timer: ReturnType<typeof setTimeout> | undefined;

/** With `isUrgent`, prices are on the screen. */
export function currentOffer(isUrgent = false): Loading<Offer> {
  const everyMs = isUrgent && isInUse() ? EVERY_MS.used : EVERY_MS.unused;
  if (!document.hidden && elapsed() - askedAt >= everyMs) {
    askedAt = elapsed();
    void loading.refresh();
  }
  timer ??= setTimeout(() => {
    timer = undefined;
    redrawNow();
  }, EVERY_MS.used);
  return loading;
}

/** The house's terms for a leg, if it sells that now. */
export function termsOf(
  offer: Offer | undefined,
  { market, outcome }: Leg,
): { price: string; match: number; most: number } | undefined {
  const row = offer?.data.find((one) => one.market === market);
  const price = row && (!row.starts_at || row.starts_at > now()) && row[`${outcome}_price`];
  return price ? { price, match: row.match, most: Number(row[`${outcome}_max_payout`]) } : undefined;
}
