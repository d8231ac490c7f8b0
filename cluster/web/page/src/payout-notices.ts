import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import type { Schemas } from './contract';
import { exchange } from './exchange';
import { fullNameOf } from './market-words';
import { dollars } from './numbers';
import { reloadNotice } from './on-demand';
import { View } from './view';

const SHOWN_MS = 20_000;
const MOST_SHOWN = 3;

type Payout = Schemas['PayoutEvent'];

/** Tells of payouts on every page: the page of a series has moved on when one comes. */
@customElement('payout-notices')
export class PayoutNotices extends View {
  @state() private payouts: Payout[] = [];

  override connectedCallback(): void {
    super.connectedCallback();
    exchange.listeners.add((event) => {
      if (event.kind !== 'payout') return;
      const payout = event;
      this.payouts = [...this.payouts, payout].slice(-MOST_SHOWN);
      exchange.learn([payout.market]).catch(() => undefined);
      setTimeout(() => this.#drop(payout), SHOWN_MS);
    });
  }

  #drop(payout: Payout): void {
    this.payouts = this.payouts.filter((other) => other !== payout);
  }

  protected override render(): TemplateResult {
    return html`<div class="notices" role="status">
      ${reloadNotice()}
      ${this.payouts.map((payout) => {
        const market = exchange.markets.get(payout.market);
        return html`<div class="panel">
          <p>
            <b
              >${Number(payout.amount) ? `${dollars(payout.amount)} was paid into your cash` : 'Your shares did not win'}</b
            >
            ${market ? html`<a href="/events/${market.event}?market=${market.id}">${fullNameOf(market)}</a>` : ''}
          </p>
          <button class="close" aria-label="Dismiss" @click=${() => this.#drop(payout)}>✕</button>
        </div>`;
      })}
    </div>`;
  }
}
