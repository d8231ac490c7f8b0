// The account's shares, with what a sale would bring and what they win.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { LOT } from '../ticket/order-draft';
import type { Market, Outcome, Position } from '../state/contract';
import { answerOf, bid, isOver, worthOf } from '../text/market-words';
import { average, bare, gain, shares } from '../text/numbers';
import { bars } from '../parts/loading';
import { exchange } from '../state/exchange';
import { marketLink, sharesView } from './open-orders';
import { saleOf } from '../ticket/estimate';

/** Further positions have the value that the server gave them at their last change. */
const MOST_BOOKS = 100;

export interface Holding {
  market: number;
  outcome: Outcome;
  held: number;
  paid: number | null;
  /** Undefined until the prices have come. */
  worth?: number;
  /** How many of the shares have a buyer, if the order book was used. */
  sold?: number;
}

/** Keeps the order books of positions current. */
export class HeldBooks {
  readonly #ends = new Map<number, () => void>();

  follow(positions: Position[]): void {
    const wanted = positions.slice(0, MOST_BOOKS).map(({ market }) => market);
    for (const market of wanted) if (!this.#ends.has(market)) this.#ends.set(market, exchange.followBook(market));
    for (const [market, end] of this.#ends) if (!wanted.includes(market) && this.#ends.delete(market)) end();
  }
}

export const gainOf = ({ held, paid, worth }: Holding): number | undefined =>
  paid === null || worth === undefined ? undefined : worth - held * paid;

function marketOf(id: number): Market | undefined {
  const known = exchange.markets.get(id);
  return known && exchange.fresh(known);
}

export function holdings(position: Position, place: number): Holding[] {
  const market = marketOf(position.market);
  const [yes, no] = [Number(position.yes), Number(position.no)];
  const pairs = Math.min(yes, no); // YES and NO together are worth $1.00 without any buyer
  const paid = pairs || !position.average_price ? null : Number(position.average_price);
  const value = (outcome: Outcome, held: number): Pick<Holding, 'worth' | 'sold'> => {
    if (!market) return {};
    if (isOver(market)) return { worth: held * Number(worthOf(market, outcome) ?? paid ?? 0.5) };
    // Without trading there is no price, and so no profit.
    if (market.state !== 'open' && !(market.state === 'halted' && bid(market, outcome)))
      return { worth: held * Number(paid ?? worthOf(market, outcome) ?? 0.5) };
    if (place >= MOST_BOOKS) return { worth: (Number(position.value) * held) / (yes + no) };
    if (!exchange.books.has(market.id)) return {};
    const { sold, total } = saleOf(market, outcome, held - pairs);
    return { worth: total + pairs / 2, sold: sold + pairs };
  };
  return (['yes', 'no'] as const)
    .map((outcome) => ({ market: position.market, outcome, held: Number(position[outcome]), paid }))
    .filter(({ held }) => held)
    .map((one) => ({ ...one, ...value(one.outcome, one.held) }));
}

function factsOf({ outcome, held, paid, sold, worth = 0 }: Holding, market?: Market): string {
  const price = market && worthOf(market, outcome);
  const hasBuyers = market && !isOver(market) && bid(market, outcome) && sold !== 0;
  const facts = [
    market && isOver(market) && answerOf(market),
    paid !== null && msg(str`bought at ${average(paid)}`),
    price && hasBuyers && msg(str`now ${average(sold ? worth / sold : price)}`),
    price && !market.result && (isOver(market) || !bid(market, outcome)) && msg(str`last traded at ${average(price)}`),
    market && !isOver(market) && !hasBuyers && msg('nobody buys at the moment'),
    sold && held - sold > LOT / 2 && msg(str`only ${shares(sold)} can be sold now`),
  ];
  return facts.filter(Boolean).join(', ');
}

function rowOf(holding: Holding): TemplateResult {
  const { outcome, held, worth } = holding;
  const [market, change] = [marketOf(holding.market), gainOf(holding)];
  const profit = change === undefined ? undefined : gain(change, bare);
  return html`<tr>
    <td>${sharesView(market, outcome, held)} ${marketLink(market)}<small>${factsOf(holding, market)}</small></td>
    <td>${bare(held)}</td>
    <td>
      <b class="live">${worth === undefined ? '–' : bare(worth)}</b
      >${profit && html`<small class=${profit.tone}>${profit.text}</small>`}
    </td>
    <td>
      ${!market || isOver(market) ? '' : html`<a class="button" href=${`/events/${market.event}?market=${market.id}&side=${outcome}&deal=sell`}>${msg('Sell')}</a>`}
    </td>
  </tr>`;
}

export function positionsView(held: Holding[]): TemplateResult {
  if (exchange.isAccountUnknown) return bars(2);
  if (!held.length)
    return html`<p class="empty">${msg('You hold no shares yet.')} <a href="/">${msg('Find an event')}</a></p>`;
  return html`<table class="wide positions">
    <thead>
      <tr>
        <th>${msg('Your answer')}</th>
        <th>${msg('If right')}</th>
        <th>${msg('Worth now')}</th>
        <th><span class="hidden">${msg('Sell')}</span></th>
      </tr>
    </thead>
    <tbody>
      ${held.map(rowOf)}
    </tbody>
  </table>`;
}
