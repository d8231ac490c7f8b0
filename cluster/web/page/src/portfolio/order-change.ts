// Changes the price or the size of an open order.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { ActingView } from '../parts/acting-view';
import { patch } from '../state/api';
import type { Market, OpenOrder } from '../state/contract';
import { fullNameOf, sideName } from '../text/market-words';
import { cents, dollars, typed } from '../text/numbers';
import { largestFeeEach, orderOf } from '../ticket/order-draft';

@customElement('order-change')
export class OrderChange extends ActingView {
  order!: OpenOrder;
  market!: Market;

  protected override firstUpdated(): void {
    this.querySelector('dialog')!.showModal();
  }

  /** The order as the fields have it, or what it lacks. */
  get #changed(): ReturnType<typeof orderOf> {
    const { market, order } = this;
    const [amount, price] = this.hasUpdated
      ? [this.field('new-shares').value, this.field('new-price').value]
      : [typed(order.shares), cents(order.price)];
    const { side, outcome } = order;
    return orderOf({ market, side, outcome, kind: 'limit', unit: 'shares', amount, price, held: 0, offers: [] });
  }

  protected override render(): TemplateResult {
    const [{ market, order }, changed] = [this, this.#changed];
    const close = (): void => this.querySelector('dialog')!.close();
    const save = async (): Promise<void> => {
      if (typeof changed === 'string') return;
      await patch(`/v1/orders/${order.order_id}`, { price: changed.price, shares: changed.shares });
      close();
    };
    const name = sideName(market, order.outcome);
    const [count, price] = typeof changed === 'string' ? [0, 0] : [Number(changed.shares), Number(changed.price)];
    const action =
      order.side === 'buy'
        ? msg(str`Buy ${name} for up to ${dollars(count * (price + largestFeeEach(market, price)))}`)
        : msg(str`Sell ${name} at ${cents(price)}`);
    return html`<dialog class="panel" aria-labelledby="order-change" @close=${() => this.remove()}>
      <form class="stack" @submit=${this.act(save)} @input=${() => this.requestUpdate()}>
        <h2 id="order-change">${msg('Change the order')}</h2>
        <p>${fullNameOf(market)}</p>
        <label for="new-price"><b>${msg('Limit price')}</b></label>
        <input type="text" id="new-price" inputmode="decimal" autocomplete="off" value=${cents(order.price)} />
        <label for="new-shares"><b>${msg('Shares, with those that have filled')}</b></label>
        <input type="text" id="new-shares" inputmode="decimal" autocomplete="off" value=${typed(order.shares)} />
        <small>${msg('If somebody offers the new price, the order fills at once.')}</small>
        ${this.alert()}
        <button class="main" ?disabled=${this.isBusy || typeof changed === 'string'}>
          ${typeof changed === 'string' ? changed : action}
        </button>
        <button type="button" @click=${close}>${msg('Back')}</button>
      </form>
    </dialog>`;
  }
}

export const offerChange = (order: OpenOrder, market: Market): void =>
  document.body.append(Object.assign(new OrderChange(), { order, market }));
