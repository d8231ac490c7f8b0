import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import type { Market, Outcome } from '../state/contract';
import { exchange } from '../state/exchange';
import { bars } from '../parts/loading';
import { sideName } from '../text/market-words';
import { cents, placesOf, sharesLike, when } from '../text/numbers';
import { View } from '../parts/view';

const ROWS = 6;
const WIDEST = 34; // percent of the table's width

/** What buyers pay and sellers ask, as seen by who thinks of one outcome. */
@customElement('order-book')
export class OrderBook extends View {
  @property({ attribute: false }) market!: Market;
  @property({ attribute: false }) outcome: Outcome = 'yes';

  protected override render(): TemplateResult {
    const book = exchange.books.get(this.market.id);
    if (!book) return bars(ROWS);
    const { bids, asks } = book.levels(this.outcome);
    const rows = [...Array(ROWS).keys()].filter((row) => bids[row] || asks[row]);
    if (!rows.length) return html`<p class="empty">${msg('No offers yet. Set a price.')}</p>`;

    const shown = [...bids.slice(0, ROWS), ...asks.slice(0, ROWS)];
    const places = placesOf(shown.map(([price]) => price));
    const shares = sharesLike(shown.map(([, size]) => size));
    const depth = ([side, other]: [number, number][][], row: number): string => {
      const sum = (levels: [number, number][], count: number) =>
        levels.slice(0, count).reduce((total, [, size]) => total + size, 0);
      return `${(WIDEST * sum(side!, row + 1)) / Math.max(sum(side!, ROWS), sum(other!, ROWS))}%`;
    };
    const [own, other] = this.outcome === 'yes' ? ['yes', 'no'] : ['no', 'yes'];
    const look = (row: number): string =>
      `--tint0: var(--${own}-tint); --depth0: ${depth([bids, asks], row)}; ` +
      `--tint1: var(--${other}-tint); --depth1: ${depth([asks, bids], row)}`;
    const price = (level?: [number, number]) => level && cents(level[0], places);
    const size = (level?: [number, number]) => level && shares(level[1]);
    return html`<table class="book">
      <thead>
        <tr>
          <th>${msg('Shares')}</th>
          <th>${msg('Buyers pay')}</th>
          <th>${msg('Sellers ask')}</th>
          <th>${msg('Shares')}</th>
        </tr>
      </thead>
      <tbody class="live">
        ${rows.map(
          (row) =>
            html`<tr .style=${look(row)}>
              <td>${size(bids[row])}</td>
              <td class=${own}>${price(bids[row])}</td>
              <td class=${other}>${price(asks[row])}</td>
              <td>${size(asks[row])}</td>
            </tr>`,
        )}
      </tbody>
    </table>`;
  }
}

/** The newest trades of a market. */
@customElement('recent-trades')
export class RecentTrades extends View {
  @property({ attribute: false }) market!: Market;

  protected override render(): TemplateResult {
    const known = exchange.trades.get(this.market.id);
    if (!known) return bars(ROWS);
    if (!known.length) return html`<p class="empty">${msg('No trades yet')}</p>`;
    const trades = known.slice(0, ROWS);
    const places = placesOf(trades.map(({ price }) => price));
    const shares = sharesLike(trades.map(({ shares: size }) => size));
    return html`<table>
      <thead>
        <tr>
          <th>${msg('Time')}</th>
          <th>${sideName(this.market, 'yes')}</th>
          <th>${sideName(this.market, 'no')}</th>
          <th>${msg('Shares')}</th>
        </tr>
      </thead>
      <tbody class="live">
        ${trades.map(
          ({ time, price, shares: size }) =>
            html`<tr>
              <td>${when(time)}</td>
              <td>${cents(price, places)}</td>
              <td>${cents(1 - Number(price), places)}</td>
              <td>${shares(size)}</td>
            </tr>`,
        )}
      </tbody>
    </table>`;
  }
}
