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

const toldName = (): string => `payouts told ${exchange.session?.address}`;

/** Notes that a notice has shown a market's payout. */
export function noteTold(market: number): void {
  stored[toldName()] = JSON.stringify([...listIn(stored[toldName()]), market].slice(-MOST_READ));
}

/** Returns the payouts that this browser has not shown, and counts them as shown. On a first visit there are none. */
async function newPayouts(address: string): Promise<Activity[]> {
  const name = `payouts from ${address}`;
  const from = stored[name];
  const query = `kind=redeem&from=${Number(from) || 0}&limit=${from ? MOST_READ : 1}`;
  const { data } = await get<List<Activity>>(`/v1/activity?${query}`);
  if (address !== exchange.session?.address) return [];
  stored[name] = String(data[0] ? data[0].time + 1 : (from ?? 0));
  const told = listIn(stored[toldName()]);
  return from ? data.filter(({ market }) => !told.includes(market)) : [];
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

  protected override render(): TemplateResult | string {
    if (!this.payouts.length) return '';
    const shown = this.payouts.slice(0, MOST_SHOWN);
    exchange.learn(shown.map(({ market }) => market!)).catch(() => undefined);
    return html`<section class="panel last-visit" aria-labelledby="last-visit">
      <div class="bar">
        <h2 id="last-visit">Since your last visit</h2>
        <button class="close" aria-label="Dismiss" @click=${() => (this.payouts = [])}>✕</button>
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
