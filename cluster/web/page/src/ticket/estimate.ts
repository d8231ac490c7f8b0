// What an order would do, computed from the order book. Visitors see this: it is always current, and costs no request.
import type { Market, NewOrder, Preview } from '../state/contract';
import type { Book } from '../state/exchange';
import { decimal } from '../text/numbers';
import { feeEach, LOT } from './order-draft';

export function estimate(market: Market, book: Book, order: NewOrder): Preview {
  const sign = order.side === 'buy' ? 1 : -1;
  const fills: Preview['fills'] = [];
  let [filled, cost, fee] = [0, 0, 0];
  for (const [price, offered] of book.levels(order.outcome)[sign > 0 ? 'asks' : 'bids']) {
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
