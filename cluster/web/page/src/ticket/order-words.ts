// What an order would do and has done, in words.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { Market, NewOrder, PlacedOrder, Preview, Side } from '../state/contract';
import { betName, otherSide, sideName } from '../text/market-words';
import { bare, dollars, gain, shares, typed, bareDown, dollarsDown } from '../text/numbers';
import { type Draft, feeEach, largestFeeEach, LOT } from './order-draft';
import { oppositeShares } from './own-shares';
import { withMarkup } from '../text/language';
import { averageOdds, limitOdds } from '../text/odds';
import { sharesName } from '../text/bet-words';

const WIDE_TOLERANCE = 0.1;
/** Any other end of a taker delay is a cancel. */
export const UNFILLED = ['immediate', 'spent'];
export const ROUNDING = 0.02; // of an amount to spend, because shares have two decimals

export interface Totals {
  count: number;
  average: number;
  fee: number;
  total: number;
}

/** What fills now and what waits in the book, together. A purchase that waits sets aside its largest possible fee. */
export function totals(market: Market, order: NewOrder, preview: Preview): Totals {
  const price = Number(order.price);
  const [filled, rests] = [Number(preview.filled), Number(preview.rests)];
  const restFee =
    rests * (order.side === 'buy' ? largestFeeEach(market, price) : feeEach(market, price, market.fee.maker_bps));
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

/** What a market order wins or brings if all of it fills at its worst price. */
function leastOf(market: Market, order: NewOrder, { count, total }: Totals): number | undefined {
  if (order.time_in_force === 'gtc' || !count) return undefined;
  const price = Number(order.price);
  const each = feeEach(market, price, market.fee.taker_bps);
  if (order.side === 'buy' && !order.spend) return undefined;
  const least = order.side === 'buy' ? Math.min(count, total / (price + each)) : count * (price - each);
  return Math.floor(100 * least + 1e-6) / 100;
}

/** What a purchase wins, or a sale brings. If the worst price allows much less, that is the large figure. */
export function payoutView({ market, outcome, side }: Draft, order?: NewOrder, sum?: Totals): TemplateResult {
  const { count = 0, total = 0 } = sum ?? {};
  const [buys, name] = [side === 'buy', betName(market, outcome)];
  const expected = buys ? count : total;
  const least = order && sum && leastOf(market, order, sum);
  const view = (title: string, detail: unknown, figure: number): TemplateResult =>
    html`<dl class="payout">
      <dt>${title} <small>${detail}</small></dt>
      <dd class="live">${count ? bareDown(figure) : '–'}</dd>
    </dl>`;
  if (count && count <= oppositeShares(market.id, { side, outcome }))
    return view(msg('You receive'), msg(str`for ${shares(count)} ${sideName(market, otherSide(outcome))}`), count);
  if (least !== undefined && least < expected * (1 - WIDE_TOLERANCE))
    return view(
      buys ? msg(str`If ${name}, you get at least`) : msg('You receive at least'),
      msg(str`About ${bareDown(expected)} at present prices`),
      least,
    );
  if (least !== undefined)
    return view(
      buys ? msg(str`If ${name}, you get about`) : msg('You receive about'),
      msg(str`At least ${bare(least)}`),
      expected,
    );
  const profit = count && buys ? html`${withMarkup(str`Profit ${gainView(count - total)}`)}` : '\u00a0';
  return view(buys ? msg(str`If ${name}, you get`) : msg('You receive'), profit, expected);
}

/** The figures that only the detailed ticket shows. */
export function detailsView(side: Side, sum?: Totals): TemplateResult {
  return html`<dl class="preview">
    <div>
      <dt>${side === 'buy' ? msg('You get') : msg('You sell')}</dt>
      <dd>${msg(str`${shares(sum?.count ?? 0)} shares`)}</dd>
    </div>
    <div>
      <dt>${msg('Average price')}</dt>
      <dd>${averageOdds(sum?.average ?? 0)}</dd>
    </div>
  </dl>`;
}

/** `opposite` is what `oppositeShares` was when the order was sent. */
export function accepted(
  { order, market, opposite = 0 }: { order: NewOrder; market: Market; opposite?: number },
  placed: PlacedOrder,
): { title: string; text: string; next?: string } {
  const [name, price] = [sideName(market, order.outcome), limitOdds(order.price)];
  const end = placed.after_delay;
  const waits = order.time_in_force === 'gtc' && end?.rested !== '0';
  const wasCancelled = Boolean(end?.reason) && !UNFILLED.includes(end!.reason!);
  const rest = order.spend ? 0 : Number(order.shares) - Number(placed.filled);
  if (Number(placed.filled)) {
    const pairs = Math.min(opposite, Number(placed.filled));
    const cost =
      placed.average_price && placed.total
        ? msg(
            str`At ${averageOdds(placed.average_price)} on average: ${(order.side === 'buy' ? dollars : dollarsDown)(placed.total)} with the fee.`,
          )
        : msg('The price follows in your history.');
    const sold = `${shares(pairs)} ${sideName(market, otherSide(order.outcome))}`;
    const paid = pairs
      ? `${cost} ${msg(str`That sold your ${sold}, and ${dollars(pairs)} went into your cash.`)}`
      : cost;
    const [buys, whole] = [order.side === 'buy', sharesName(market, order.outcome, placed.filled)];
    // Without a total, no share has cost more than the worst price.
    const each = Number(order.price) + feeEach(market, Number(order.price));
    const unspent = Number(order.spend ?? 0) - Number(placed.total ?? Number(placed.filled) * each);
    if (rest < LOT / 2 && unspent < ROUNDING)
      return { title: `✓ ${buys ? msg(str`Bought ${whole}`) : msg(str`Sold ${whole}`)}`, text: paid };
    const part = order.spend ? whole : msg(str`${shares(placed.filled)} of ${shares(order.shares!)}`) + ` ${name}`;
    const missing = order.spend
      ? placed.total
        ? msg(str`${dollars(unspent)} of your ${dollars(order.spend)} was not spent`)
        : msg('The rest was not spent')
      : msg(str`The other ${shares(rest)} were not traded`);
    return {
      title: `◐ ${buys ? msg(str`Partly filled: bought ${part}`) : msg(str`Partly filled: sold ${part}`)}`,
      text: `${paid} ${waits ? msg(str`The other ${shares(rest)} wait in the book.`) : wasCancelled ? msg(str`${missing}: the order was cancelled.`) : msg(str`${missing}: nobody offers more at ${price} or better.`)}`,
    };
  }
  if (wasCancelled)
    return {
      title: `✕ ${msg('Cancelled during the delay')}`,
      text: msg(
        'This happens if the market closes or pauses, or a match starts. Nothing was traded and no money moved.',
      ),
    };
  const waiting = sharesName(market, order.outcome, rest);
  if (waits)
    return {
      title: `✓ ${msg('Your order is in the book')}`,
      text: `${order.side === 'buy' ? msg(str`Buy ${waiting} at ${price}`) : msg(str`Sell ${waiting} at ${price}`)}. ${msg('It fills when somebody takes it.')}`,
    };
  return {
    title: `✕ ${msg('Not filled: the price moved')}`,
    text: msg(str`Nobody offers ${price} or better any more. Nothing was traded and no money moved.`),
    next: msg('See the new price'),
  };
}

/** "1.25 s" */
export const delayOf = (market: Market): string => `${typed(market.taker_delay_ms / 1000)} s`;

export const sentence = (text: string): string =>
  text && `${text[0]!.toUpperCase()}${text.slice(1)}${/[.!?]$/.test(text) ? '' : '.'}`;
