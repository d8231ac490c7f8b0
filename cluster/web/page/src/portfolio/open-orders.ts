import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { reason, remove } from '../state/api';
import type { Market, OpenOrder, Outcome } from '../state/contract';
import { exchange } from '../state/exchange';
import { eventNameOf, nameOf, sideName } from '../text/market-words';
import { dollars, fee, shares } from '../text/numbers';
import { limitOdds } from '../text/odds';
import { largestFeeEach } from '../ticket/order-draft';
import { View } from '../parts/view';
import { bars } from '../parts/loading';
import { withMarkup } from '../text/language';
import { onDemand } from '../parts/on-demand';

/** 200 YES, in the colour of its side. */
export const sharesView = (market: Market | undefined, outcome: Outcome, count: string | number): TemplateResult =>
  html`<b class=${outcome}>${shares(count)} ${sideName(market, outcome)}</b>`;

export const marketLink = (market: Market | undefined): TemplateResult | string =>
  market
    ? html`<a href="/events/${market.event}?market=${market.id}">${nameOf(market)}</a>
        <small>${eventNameOf(market)}</small>`
    : '';

const largestFeeOf = ({ side, remaining, price }: OpenOrder, market?: Market): number =>
  market && side === 'buy' ? Number(remaining) * largestFeeEach(market, Number(price)) : 0;

const change = (order: OpenOrder, market: Market): void =>
  void onDemand(import('./order-change')).then(
    ({ offerChange }) => offerChange(order, market),
    () => undefined, // the page offers a reload
  );

/** The account's orders that wait in the book, each with a button that cancels it. */
@customElement('open-orders')
export class OpenOrders extends View {
  /** Those of one event. Without them, all orders are shown. */
  @property({ attribute: false }) markets?: Market[];
  /** Selects among them, for a list that stands under its own explanation. */
  @property({ attribute: false }) only?: (order: OpenOrder) => boolean;
  @state() private trouble = '';
  readonly #cancelling = new Set<string>();

  protected override render(): TemplateResult | string {
    const { markets } = this;
    const orders = exchange.orders
      .filter(({ market }) => markets?.some(({ id }) => id === market) ?? true)
      .filter((order) => this.only?.(order) ?? true);
    if (!markets && exchange.isAccountUnknown)
      return html`${bars(2)}<button @click=${() => this.#cancel('/v1/orders', [])}>${msg('Cancel all')}</button>
        <p class="note" role="alert">${this.trouble}</p>`;
    if (!orders.length)
      return markets
        ? ''
        : html`<p class="empty">${msg('No open orders. A limit order that waits in the book is shown here.')}</p>`;
    return html`<section>
      ${markets && !this.only ? html`<h2>${msg('Your open orders')}</h2>` : ''}
      ${this.trouble ? html`<p class="note" role="alert">${this.trouble}</p>` : ''}
      <table class="wide">
        <thead>
          <tr>
            <th>${msg('Order')}</th>
            <th>${msg('Set aside')}</th>
            <th>
              ${orders.length > 1 && !markets ? html`<button @click=${() => this.#cancel('/v1/orders', orders)}>${msg('Cancel all')}</button>` : html`<span class="hidden">${msg('Cancel')}</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${orders.map((order) => this.#row(order))}
        </tbody>
      </table>
    </section>`;
  }

  #row(order: OpenOrder): TemplateResult {
    const { markets } = this;
    const market = markets?.find(({ id }) => id === order.market) ?? exchange.markets.get(order.market);
    const size = sharesView(market, order.outcome, order.shares);
    const largestFee = largestFeeOf(order, market);
    const place = !markets
      ? marketLink(market)
      : markets.length > 1
        ? html`<small>${market && nameOf(market)}</small>`
        : '';
    return html`<tr>
      <td>
        ${order.side === 'buy' ? html`${withMarkup(str`Buy ${size} at ${limitOdds(order.price)}`)}` : html`${withMarkup(str`Sell ${size} at ${limitOdds(order.price)}`)}`}
        ${place}
        ${Number(order.filled) ? html`<small>${msg(str`${shares(order.filled)} filled, ${shares(order.remaining)} left`)}</small>` : ''}
        ${largestFee ? html`<small>${msg(str`with a fee of up to ${fee(largestFee)}`)}</small>` : ''}
        ${market && !this.only ? html`<button type="button" class="plain link" @click=${() => change(order, market)}>${msg('Edit')}</button>` : ''}
      </td>
      <td>
        ${order.side === 'buy' ? dollars(Number(order.remaining) * Number(order.price) + largestFee) : `${shares(order.remaining)} ${sideName(market, order.outcome)}`}
      </td>
      <td>
        <button
          type="button"
          ?disabled=${this.#cancelling.has(order.order_id)}
          @click=${() => this.#cancel(`/v1/orders/${order.order_id}`, [order])}
        >
          ${msg('Cancel')}
        </button>
      </td>
    </tr>`;
  }

  async #cancel(path: '/v1/orders' | `/v1/orders/${string}`, orders: OpenOrder[]): Promise<void> {
    this.trouble = '';
    for (const { order_id: id } of orders) this.#cancelling.add(id);
    this.requestUpdate();
    await remove(path).catch((error) => (this.trouble = `${msg('Not cancelled yet.')} ${reason(error)}`));
    for (const { order_id: id } of orders) this.#cancelling.delete(id);
    this.requestUpdate();
  }
}
