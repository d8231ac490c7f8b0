// The visitor's shares in one market, and what a sale of them would bring.
import { html, type TemplateResult } from 'lit';
import type { Market, Outcome } from '../state/contract';
import { type Book, exchange } from '../state/exchange';
import { isOver, sideName } from '../text/market-words';
import { average, dollars, gain, shares } from '../text/numbers';
import { feeEach, LOT } from '../ticket/order-draft';

/** Sells to one buyer after the other, and pays the fee. Nobody trades with their own orders. */
function saleOf(market: Market, book: Book, outcome: Outcome, held: number): { sold: number; total: number } {
  const ownAt = (price: number): number =>
    exchange.orders
      .filter((order) => order.market === market.id && (order.side === 'buy') === (order.outcome === outcome))
      .filter((order) => Math.abs(Number(order.price) - (order.side === 'buy' ? price : 1 - price)) < 1e-9)
      .reduce((sum, { remaining }) => sum + Number(remaining), 0);
  let [sold, total] = [0, 0];
  for (const [price, size] of book.levels(outcome).bids) {
    if (sold >= held) break;
    const count = Math.min(held - sold, Math.max(0, size - ownAt(price)));
    sold += count;
    total += count * (price - feeEach(market, price, market.fee.taker_bps));
  }
  return { sold, total };
}

function saleView(market: Market, outcome: Outcome, held: number, paid: string | null): TemplateResult | string {
  const book = exchange.books.get(market.id);
  if (!book) return '';
  const { sold, total } = saleOf(market, book, outcome, held);
  if (sold < LOT / 2) return html`<small>Nobody buys at the moment</small>`;
  const profit = paid ? gain(total - sold * Number(paid)) : undefined;
  const words = held - sold < LOT / 2 ? 'if you sell now' : `for the ${shares(sold)} that you can sell now`;
  return html`<b class="live">${dollars(total)}</b>
    ${profit && html`<span class=${profit.tone}>${profit.text}</span>`}<br />
    <small>${words}${market.fee.taker_bps ? ', after the fee' : ''}</small>`;
}

export function holdingsView(market: Market, sell: (outcome: Outcome) => void): TemplateResult[] {
  const position = exchange.position(market.id);
  return (['yes', 'no'] as const)
    .filter((outcome) => Number(position?.[outcome]))
    .map((outcome) => {
      const [name, held] = [sideName(market, outcome), Number(position![outcome])];
      const paid = Number(position!.yes) && Number(position!.no) ? null : position!.average_price;
      return html`<section class="panel bar ${outcome}">
        <p>
          <b>You hold ${shares(held)} ${name}</b><br /><small
            >${paid ? `bought at ${average(paid)} · ` : ''}pays ${dollars(held)} if ${name}</small
          >
        </p>
        ${
          isOver(market)
            ? ''
            : html`<p>${saleView(market, outcome, held, paid)}</p>
                <button @click=${() => sell(outcome)}>Sell</button>`
        }
      </section>`;
    });
}
