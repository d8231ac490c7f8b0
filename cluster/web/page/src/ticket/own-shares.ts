// The account's shares, as far as an order can use them.
import type { NewOrder, Outcome } from '../state/contract';
import { exchange } from '../state/exchange';
import { otherSide } from '../text/market-words';

/** The account's shares that no open order holds. */
export function freeShares(market: number, outcome: Outcome): number {
  const position = exchange.position(market);
  return position ? Number(position[outcome]) - Number(position[`${outcome}_locked`]) : 0;
}

/** How many shares of the other side an order can cancel out: the exchange turns each pair of YES and NO into cash. */
export const oppositeShares = (market: number, { side, outcome }: Pick<NewOrder, 'side' | 'outcome'>): number =>
  side === 'buy' && !freeShares(market, outcome) ? freeShares(market, otherSide(outcome)) : 0;
