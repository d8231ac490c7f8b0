// What a person has written into the ticket, and the order that it makes.
import { msg, str } from '@lit/localize';
import type { Market, NewOrder, Outcome, Side } from '../state/contract';
import { ask, bid } from '../text/market-words';
import { amountHint, cents, decimal, playCurrency, read, readPrice, shares } from '../text/numbers';
import { roomFor } from './price-room';

export type Kind = 'market' | 'limit';
export type Unit = 'money' | 'shares';

export interface Draft {
  market: Market;
  outcome: Outcome;
  side: Side;
  kind: Kind;
  unit: Unit;
  amount: string;
  price: string;
  /** Shares that can be sold. */
  held: number;
  /** What the order can take, best first. */
  offers: [price: number, shares: number][];
}

export const LOT = 0.01;
/** How far beyond the best price the page goes by itself to fill a whole order. */
const REACH = { real: 0.1, play: 0.3 };
const ABOUT_ZERO = 1e-9;

const onGrid = (value: number, step: number): boolean => Math.abs(value / step - Math.round(value / step)) < 1e-6;

/** What a fee takes of each share at this price, at most. */
export function feeEach({ fee }: Market, price: number, bps = Math.max(fee.taker_bps, fee.maker_bps)): number {
  return (bps / 10_000) * price * (fee.shape === 'price_times_complement' ? 1 - price : 1);
}

/** What the exchange sets aside for the fee of a share that is bought at `limit` or less. */
export const largestFeeEach = (market: Market, limit: number): number =>
  feeEach(market, market.fee.shape === 'price_times_complement' ? Math.min(0.5, limit) : limit);

/** How far from the best price the last offer is that the amount needs, among those within reach. */
function depthNeeded({ side, unit, amount, offers }: Draft, best: number): number {
  let [left, depth] = [read(amount) ?? 0, 0];
  for (const [price, count] of offers) {
    const distance = side === 'buy' ? price - best : best - price;
    if (left < ABOUT_ZERO || distance > REACH[playCurrency ? 'play' : 'real'] + ABOUT_ZERO) break;
    left -= unit === 'money' ? count * price : count;
    depth = distance;
  }
  return depth;
}

/** The price that a new ticket starts with; empty if nobody offers one. */
export function firstPrice(draft: Draft): string {
  const { market, outcome, side, kind } = draft;
  const buys = side === 'buy';
  const takes = (buys ? ask : bid)(market, outcome);
  const joins = (buys ? bid : ask)(market, outcome);
  const tick = Number(market.tick);
  if (kind === 'limit') return joins ? cents(joins) : takes ? cents(takes) : '';
  if (!takes) return '';
  const depth = depthNeeded(draft, Number(takes));
  const spare = roomFor(market, buys ? Number(takes) : 1 - Number(takes));
  const room = Math.floor((depth > spare / 2 + ABOUT_ZERO ? depth + spare : spare) / tick + 1e-6) * tick;
  const worst = Number(takes) + (buys ? room : -room);
  return cents(Math.min(1 - tick, Math.max(tick, worst)));
}

/** The price one cent higher or lower, or one tick if that is more. */
export function stepPrice({ market, price }: Draft, direction: 1 | -1): string {
  const tick = Number(market.tick);
  const next = (readPrice(price) ?? 0.5) + direction * Math.max(tick, 0.01);
  return cents(Math.min(1 - tick, Math.max(tick, next)));
}

/** Returns the order, or what is missing in a few words. */
export function orderOf({ market, outcome, side, kind, unit, held, ...written }: Draft): NewOrder | string {
  const amount = read(written.amount);
  const price = readPrice(written.price);
  if (!amount) return amountHint(written.amount);
  if (price === undefined)
    return written.price.trim() ? msg(str`Write the price like ${cents(0.62)}`) : msg('Set a price');
  const tick = Number(market.tick);
  if (price < tick || price > 1 - tick + ABOUT_ZERO)
    return msg(str`Prices go from ${cents(tick)} to ${cents(1 - tick)}`);
  if (!onGrid(price, tick)) return msg(str`Prices go in steps of ${cents(tick)}`);
  const order = {
    market: market.id,
    side,
    outcome,
    price: decimal(price),
    time_in_force: kind === 'market' ? 'ioc' : 'gtc',
  } as const;
  if (unit === 'money' && kind === 'market' && side === 'buy') return { ...order, spend: decimal(amount) };
  const each = price + (side === 'buy' ? largestFeeEach(market, price) : feeEach(market, price));
  const size = unit === 'shares' ? amount : Math.floor(amount / each / LOT + ABOUT_ZERO) * LOT;
  // The market's minimum does not apply to the sale of a whole position, which a partial fill may have left that small.
  const sellsAll = side === 'sell' && kind === 'market' && Math.abs(size - held) < LOT / 2;
  if (!sellsAll && size + ABOUT_ZERO < Number(market.least_shares))
    return msg(str`Trade ${shares(market.least_shares)} shares or more`);
  return { ...order, shares: decimal(size) };
}

/**
 * Without a size, the exchange buys at most the shares that an amount buys on arrival. If the price then fell during a
 * taker delay, some money would stay unspent. The amount still limits what the order costs.
 */
export function withSpareSize(order: NewOrder, market: Market): NewOrder {
  const best = order.spend && market.taker_delay_ms && ask(market, order.outcome);
  if (!best) return order;
  return { ...order, shares: String(Math.ceil(Number(order.spend) / Math.max(Number(market.tick), Number(best) / 4))) };
}
