import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { moreNotices } from '../frame/notices';
import { onDemand } from '../parts/on-demand';
import { redrawNow, View } from '../parts/view';
import { get } from '../state/api';
import { exchange } from '../state/exchange';
import { onWake } from '../state/resuming';
import { dollars } from '../text/numbers';
import type { OrderTicket } from '../ticket/order-ticket';
import { noteArrivals, pendingDeposits, relayedDeposits } from './arrivals';
import type { MoneyPanel } from './money-panel';

const LOOK_MS = 15_000; // each look costs a request to the operator's chain node
let news = '';

function tell(text: string): void {
  news = text;
  redrawNow();
}

moreNotices.push(
  () =>
    news &&
    html`<div class="panel">
      <p><b>${news}</b></p>
      <button class="close" aria-label=${msg('Dismiss')} @click=${() => tell('')}>✕</button>
    </div>`,
);

/** Follows pending deposits while no money panel does. */
async function look(): Promise<void> {
  if (!pendingDeposits() || document.hidden || document.querySelector('money-panel')) return;
  if (relayedDeposits().length) {
    const relays = await onDemand(import('./relays'));
    relays.forgetNews();
    await relays.readWallet();
    if (relays.lastNews()) tell(relays.lastNews());
  }
  if (pendingDeposits() && !relayedDeposits().length)
    tell((await noteArrivals((await get('/v1/wallet')).booked_entry)) || news);
}

/** In the header: opens the deposit form over any page, and shows the deposits that are on their way. */
@customElement('deposit-button')
export class DepositButton extends View {
  @state() private isOpen = false;

  protected override render(): TemplateResult {
    const pending = pendingDeposits();
    const bet = this.isOpen && document.querySelector<OrderTicket>('order-ticket')?.market;
    const close = (): void => this.querySelector('dialog')!.close();
    return html`<button class="main deposit" @click=${this.#open}>
        <span>${msg('Deposit')}</span>${pending ? html`<small>${msg(str`+${dollars(pending)} pending`)}</small>` : ''}
      </button>
      <dialog class="panel" aria-label=${msg('Deposit')} @close=${() => (this.isOpen = false)}>
        ${
          this.isOpen
            ? html`<div class="bar">
                  <h2>${msg('Deposit')}</h2>
                  <button class="close" aria-label=${msg('Close')} @click=${close}>✕</button>
                </div>
                <money-panel .isInDialog=${true} .markets=${bet ? [bet] : []}></money-panel>`
            : ''
        }
      </dialog>`;
  }

  readonly #open = async (): Promise<void> => {
    const shown = document.querySelector<MoneyPanel>('main money-panel');
    if (shown?.firstElementChild?.getClientRects().length) return shown.showDeposit();
    this.isOpen = true;
    await this.updateComplete;
    this.querySelector('dialog')!.showModal();
  };
}

const lookQuietly = (): void => void look().catch(() => undefined); // the next look tries again
setInterval(lookQuietly, LOOK_MS);
onWake(lookQuietly);
exchange.listeners.add(({ kind }) => kind === 'deposited' && lookQuietly());
