// What an order would do and has done, in words.
import { html, type TemplateResult } from 'lit';
import type { Market, NewOrder, PlacedOrder, Preview, Side } from '../state/contract';
import { sideName } from '../text/market-words';
import { average, bare, cents, dollars, gain, shares } from '../text/numbers';
import { feeEach, LOT } from './order-draft';

const ROUNDING = 0.02; // of an amount to spend, because shares have two decimals

export interface Totals {
  count: number;
  average: number;
  fee: number;
  total: number;
}

/** What fills now and what waits in the book, together. */
export function totals(market: Market, order: NewOrder, preview: Preview): Totals {
  const price = Number(order.price);
  const [filled, rests] = [Number(preview.filled), Number(preview.rests)];
  const restFee = rests * feeEach(market, price, market.fee.maker_bps);
  const cost = Number(preview.cost) + rests * price;
  const all = Number(preview.fee) + restFee;
  return {
    count: filled + rests,
    average: cost / (filled + rests) || 0,
    fee: all,
    // Shares have two decimals, so up to a cent of an amount stays unspent. The ticket names the amount.
    total:
      order.spend && filled && !isShort(order, preview)
        ? Number(order.spend)
        : cost + (order.side === 'buy' ? all : -all),
  };
}

/** Whether only a part of an order would fill now. */
export const isShort = (order: NewOrder, { filled, total }: Preview): boolean =>
  Number(filled) > 0 &&
  (order.spend ? Number(total) < Number(order.spend) - ROUNDING : Number(filled) < Number(order.shares));

function gainView(value: number): TemplateResult {
  const { text, tone } = gain(value, bare);
  return html`<span class=${tone}>${text}</span>`;
}

/**
 * What a purchase wins, or a sale brings. `paid` is the average price of the shares that are held. `least` is what the
 * amount wins at the worst price, where prices can move during a delay.
 */
export function payoutView(
  side: Side,
  name: string,
  sum?: Totals,
  paid?: string | null,
  least?: number,
): TemplateResult {
  const { count = 0, total = 0 } = sum ?? {};
  const profit = side === 'buy' ? count - total : paid ? total - Number(paid) * count : undefined;
  return html`<dl class="payout">
    <dt>
      ${side === 'buy' ? `If ${name}, you get${least ? ' about' : ''}` : 'You receive'}
      <small
        >${least ? `At least ${bare(Math.floor(100 * least) / 100)}` : count && profit !== undefined ? html`Profit ${gainView(profit)}` : '\u00a0'}</small
      >
    </dt>
    <dd class="live">${count ? bare(side === 'buy' ? count : total) : '–'}</dd>
  </dl>`;
}

/** The figures that only the detailed ticket shows. */
export function detailsView(side: Side, sum?: Totals): TemplateResult {
  return html`<dl class="preview">
    <div>
      <dt>${side === 'buy' ? 'You get' : 'You sell'}</dt>
      <dd>${shares(sum?.count ?? 0)} shares</dd>
    </div>
    <div>
      <dt>Average price</dt>
      <dd>${average(sum?.average ?? 0)}</dd>
    </div>
  </dl>`;
}

export function accepted(
  order: NewOrder,
  placed: PlacedOrder,
  market: Market,
): { title: string; text: string; next?: string } {
  const [name, price] = [sideName(market, order.outcome), cents(order.price)];
  const end = placed.after_delay;
  const waits = order.time_in_force === 'gtc' && end?.rested !== '0';
  const wasCancelled = Boolean(end?.reason) && !['immediate', 'spent'].includes(end!.reason!);
  const rest = order.spend ? 0 : Number(order.shares) - Number(placed.filled);
  if (Number(placed.filled)) {
    const paid =
      placed.average_price && placed.total
        ? `At ${average(placed.average_price)} on average: ${dollars(placed.total)} with the fee.`
        : 'The price follows in your history.';
    const done = `${order.side === 'buy' ? 'Bought' : 'Sold'} ${shares(placed.filled)}`;
    // Without a total, no share has cost more than the worst price.
    const each = Number(order.price) + feeEach(market, Number(order.price));
    const unspent = Number(order.spend ?? 0) - Number(placed.total ?? Number(placed.filled) * each);
    if (rest < LOT / 2 && unspent < ROUNDING) return { title: `✓ ${done} ${name}`, text: paid };
    const missing = order.spend
      ? `${placed.total ? `${dollars(unspent)} of your ${dollars(order.spend)}` : 'The rest'} was not spent`
      : `The other ${shares(rest)} were not traded`;
    return {
      title: `◐ Partly filled: ${done.toLowerCase()} ${order.spend ? '' : `of ${shares(order.shares!)} `}${name}`,
      text: `${paid} ${waits ? `The other ${shares(rest)} wait in the book.` : wasCancelled ? `${missing}: the order was cancelled.` : `${missing}: nobody offers more at ${price} or better.`}`,
    };
  }
  if (wasCancelled)
    return {
      title: '✕ Cancelled during the delay',
      text: 'This happens if the market closes or pauses, or a match starts. Nothing was traded and no money moved.',
    };
  if (waits)
    return {
      title: '✓ Your order is in the book',
      text: `${order.side === 'buy' ? 'Buy' : 'Sell'} ${shares(rest)} ${name} at ${price}. It fills when somebody takes it.`,
    };
  return {
    title: '✕ Not filled: the price moved',
    text: `Nobody offers ${price} or better any more. Nothing was traded and no money moved.`,
    next: 'See the new price',
  };
}

/** "1.25 s" */
export const delayOf = (market: Market): string => `${market.taker_delay_ms / 1000} s`;

export const sentence = (text: string): string =>
  text && `${text[0]!.toUpperCase()}${text.slice(1)}${/[.!?]$/.test(text) ? '' : '.'}`;
