// What an order would do, computed from the order book. It is always current, and costs no request.
import type { Market, NewOrder, Outcome, Preview, Side } from '../state/contract';
import { exchange } from '../state/exchange';
import { decimal } from '../text/numbers';
import { feeEach, LOT } from './order-draft';

/** The offers that an order can take, best first. Nobody trades with their own orders. */
export function offersFor(market: number, outcome: Outcome, side: Side): [price: number, shares: number][] {
  const own = new Map<string, number>();
  for (const order of exchange.orders) {
    // An order to buy NO at 40 offers YES at 60.
    const isSame = order.outcome === outcome;
    if (order.market !== market || (order.side === side) === isSame) continue;
    const price = decimal(isSame ? Number(order.price) : 1 - Number(order.price));
    own.set(price, (own.get(price) ?? 0) + Number(order.remaining));
  }
  return (exchange.books.get(market)?.levels(outcome)[side === 'buy' ? 'asks' : 'bids'] ?? [])
    .map(([price, size]): [number, number] => [price, size - (own.get(decimal(price)) ?? 0)])
    .filter(([, size]) => size > LOT / 2);
}

/** How many of these shares could be sold now, and what they would bring after the fee. */
export function saleOf(market: Market, outcome: Outcome, held: number): { sold: number; total: number } {
  const { filled, total } = estimate(market, {
    market: market.id,
    side: 'sell',
    outcome,
    price: '0',
    shares: decimal(held),
    time_in_force: 'ioc',
  });
  return { sold: Number(filled), total: Number(total) };
}

export function estimate(market: Market, order: NewOrder): Preview {
  const sign = order.side === 'buy' ? 1 : -1;
  const fills: Preview['fills'] = [];
  let [filled, cost, fee] = [0, 0, 0];
  for (const [price, offered] of market.state === 'auction' ? [] : offersFor(market.id, order.outcome, order.side)) {
    const each = feeEach(market, price, market.fee.taker_bps);
    const wanted = order.spend ? (Number(order.spend) - cost - fee) / (price + each) : Number(order.shares) - filled;
    const count = Math.min(offered, Math.floor(wanted / LOT + 1e-6) * LOT);
    if (count <= 0 || sign * (price - Number(order.price)) > 1e-9) break;
    fills.push({ price: decimal(price) });
    [filled, cost, fee] = [filled + count, cost + count * price, fee + count * each];
  }
  return {
    code: 'ok',
    message: '',
    fills,
    filled: decimal(filled),
    rests: decimal(order.time_in_force === 'gtc' ? Number(order.shares) - filled : 0),
    cost: decimal(cost),
    fee: decimal(fee),
    total: decimal(cost + sign * fee),
  };
}
