// A waiting order trades only with the makers that it met on arrival. If one withdraws, another may still offer within
// the limit. So the page sends the unfilled part once more, and reports both orders as one.
import type { NewOrder, PlacedOrder } from '../state/contract';
import { decimal } from '../text/numbers';
import { LOT } from './order-draft';
import { ROUNDING, UNFILLED } from './order-words';

/** The order for what has neither filled nor rested, if that is known exactly. */
export function remainderOf(order: NewOrder, { after_delay: end, filled, total }: PlacedOrder): NewOrder | undefined {
  if (order.time_in_force === 'fok' || !UNFILLED.includes(end?.reason ?? '')) return undefined;
  const [spend, shares] = [Number(order.spend) - Number(total), Number(order.shares) - Number(filled)];
  if (order.spend && (spend < ROUNDING || (Number(filled) && !total))) return undefined;
  if (order.shares && shares < LOT / 2) return undefined;
  return { ...order, spend: order.spend && decimal(spend), shares: order.shares && decimal(shares) };
}

export function together(first: PlacedOrder | undefined, second: PlacedOrder): PlacedOrder {
  if (!first || !Number(first.filled)) return second;
  const sum = (name: 'filled' | 'cost' | 'total'): number => Number(first[name]) + Number(second[name]);
  const hasPrices = first.total && (second.total || !Number(second.filled));
  return {
    ...second,
    filled: decimal(sum('filled')),
    total: hasPrices ? decimal(sum('total')) : null,
    average_price: hasPrices ? decimal(sum('cost') / sum('filled')) : null,
  };
}
