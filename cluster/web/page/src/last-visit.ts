// Results that came while the user was away. The browser remembers what it has shown to each wallet.
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { get } from './api';
import type { Activity, List } from './contract';
import { exchange } from './exchange';
import { answerOf, fullNameOf, payoutWords } from './market-words';
import { onWake, resumptions } from './resuming';
import { listIn, stored } from './storage';
import { View } from './view';

const MOST_READ = 50;
const MOST_SHOWN = 5;
const ASK_AGAIN_MS = 15_000;

const fromName = (): string => `payouts from ${exchange.session?.address}`;
const shownName = (): string => `payouts shown ${exchange.session?.address}`;

/** Notes that a notice has shown a market's payout. */
export function noteShown(market: number): void {
  stored[shownName()] = JSON.stringify([...listIn(stored[shownName()]), market].slice(-MOST_READ));
}

/** Returns the payouts that this browser has not shown. On a first visit there are none. */
async function newPayouts(address: string): Promise<Activity[]> {
  const from = stored[fromName()];
  const query = `kind=redeem&from=${Number(from) || 0}&limit=${from ? MOST_READ : 1}`;
  const { data } = await get<List<Activity>>(`/v1/activity?${query}`);
  if (address !== exchange.session?.address) return [];
  const shown = listIn(stored[shownName()]);
  const found = from ? data.filter(({ market }) => !shown.includes(market)) : [];
  if (!found.length) noteSeen(data);
  return found;
}

function noteSeen(payouts: Activity[]): void {
  stored[fromName()] = String(Math.max(Number(stored[fromName()]) || 0, ...payouts.map(({ time }) => time + 1)));
}

@customElement('last-visit')
export class LastVisit extends View {
  @state() private payouts: Activity[] = [];
  #address = '';
  #readAt?: number;

  readonly readAgain = (): void => {
    this.#readAt = undefined;
    this.requestUpdate();
  };

  protected override firstUpdated(): void {
    onWake(this.readAgain);
  }

  protected override willUpdate(): void {
    const address = (exchange.session?.account && exchange.session.address) || '';
    if (address !== this.#address) [this.#address, this.#readAt, this.payouts] = [address, undefined, []];
    if (!address || !exchange.status?.history || document.hidden || this.#readAt === resumptions()) return;
    this.#readAt = resumptions();
    newPayouts(address).then(
      (found) => (this.payouts = [...new Map([...found, ...this.payouts].map((one) => [one.market, one])).values()]),
      () => setTimeout(this.readAgain, ASK_AGAIN_MS),
    );
  }

  /** They count as seen only on the screen: a phone may wake scrolled down, or with the sheet open. */
  protected override updated(): void {
    const top = this.querySelector('section')?.getBoundingClientRect().top ?? -1;
    if (top >= 0 && !document.hidden && !document.querySelector(':popover-open, dialog[open]')) noteSeen(this.payouts);
  }

  readonly #dismiss = (): void => {
    noteSeen(this.payouts);
    this.payouts = [];
  };

  protected override render(): TemplateResult | string {
    if (!this.payouts.length) return '';
    const shown = this.payouts.slice(0, MOST_SHOWN);
    exchange.learn(shown.map(({ market }) => market!)).catch(() => undefined);
    return html`<section class="panel last-visit" aria-labelledby="last-visit">
      <div class="bar">
        <h2 id="last-visit">Since your last visit</h2>
        <button class="close" aria-label="Dismiss" @click=${this.#dismiss}>✕</button>
      </div>
      <ul>
        ${shown.map(payoutView)}
      </ul>
      ${this.payouts.length > MOST_SHOWN ? html`<a href="/portfolio">More results are in your history</a>` : ''}
    </section>`;
  }
}

function payoutView({ market: id, amount }: Activity): TemplateResult {
  const market = exchange.markets.get(id!);
  return html`<li>
    ${market ? html`<a href="/events/${market.event}?market=${market.id}">${fullNameOf(market)}</a>` : ''}
    <p>${market?.result ? html`<b>${answerOf(market)}.</b>` : ''} ${payoutWords(amount, market)}.</p>
  </li>`;
}
