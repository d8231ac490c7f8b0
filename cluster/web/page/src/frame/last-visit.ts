// What has happened to the account while its owner was away: the part of its record that nothing else has shown.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { grouped } from '../parts/grouped';
import { redrawNow, View } from '../parts/view';
import { ENDINGS, entryView, paidSide } from '../portfolio/entry-words';
import type { Cancellation } from '../state/cancellations';
import { now } from '../state/clock';
import type { AccountEvent, Activity } from '../state/contract';
import { exchange, RECORDED_MS } from '../state/exchange';
import { withJitter } from '../state/overload';
import { joined } from '../state/record';
import { onWake, resumptions } from '../state/resuming';
import { loadUnseen, noteTold, payoutKey, type Unseen } from '../state/unseen';
import { meaningOf } from '../text/bet-words';
import { answerOf, payoutWords, winWords } from '../text/market-words';
import { dollars, dollarsDown, playCurrency, when } from '../text/numbers';
import { questionLink, refundWords } from '../text/result-words';

const MOST_SHOWN = 5;
const FIRST_PAUSE_MS = 1_000;
const LONGEST_PAUSE_MS = 60_000;

type News = Activity | Cancellation;

const openedAt = now();
const cancelled = new Set<number>();
let cancelledOnScreen: number[] = [];
let hasUnseen = false;

/** Whether a notice of a cancellation stands for a market's payout. */
export const isCancellationShown = (market: number): boolean => cancelled.has(market);
export const isCancellationOnScreen = (market: number): boolean => cancelledOnScreen.includes(market);
export const hasUnseenResults = (): boolean => hasUnseen;

/** Notes that a notice has shown a market's payout. */
export const noteShown = (market: number): void => noteTold(payoutKey(market));

/** The newest is first. A cancellation stands for the payouts of its markets, and an order's fills are added up. */
function newestFirst(readings: Unseen[]): News[] {
  const distinct = <T>(rows: T[], keyOf: (row: T) => unknown): T[] => grouped(rows, keyOf).map(([row]) => row!);
  const entries = distinct(
    readings.flatMap((one) => one.entries),
    ({ id }) => id,
  ).filter(({ kind, market, agent }) => kind !== 'redeem' || agent || !cancelled.has(market!));
  return [
    ...grouped(entries, (entry) => (entry.kind === 'fill' && entry.order_id) || entry).map(joined),
    ...distinct(
      readings.flatMap((one) => one.cancellations),
      ({ time }) => time,
    ),
  ].sort((a, b) => b.time - a.time);
}

/** Whether an event of the stream leaves an entry that no notice tells. */
const leavesNews = (event: AccountEvent): boolean =>
  event.kind === 'order_closed'
    ? event.reason in ENDINGS
    : Boolean(playCurrency) && ['deposited', 'withdrawal'].includes(event.kind);

@customElement('last-visit')
export class LastVisit extends View {
  @state() private readings: Unseen[] = [];
  @state() private showsAll = false;
  #address = '';
  #readAt?: number;
  #misses = 0;
  #timer?: ReturnType<typeof setTimeout>;

  readonly readAgain = (): void => {
    this.#readAt = undefined;
    this.requestUpdate();
  };

  /** Many events cause one request, after the history has had the time to record the last of them. */
  #readAfter(ms: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.readAgain, withJitter(ms));
  }

  protected override firstUpdated(): void {
    onWake(this.readAgain);
    exchange.listeners.add((event) => leavesNews(event) && this.#readAfter(RECORDED_MS));
  }

  protected override willUpdate(): void {
    const address = (exchange.session?.account && exchange.session.address) || '';
    if (address !== this.#address) [this.#address, this.#readAt, this.readings] = [address, undefined, []];
    cancelledOnScreen = this.readings.flatMap((one) => one.cancellations).flatMap(({ markets }) => markets);
    if (!address || !exchange.status?.history || document.hidden || this.#readAt === resumptions()) return;
    this.#readAt = resumptions();
    void this.#read();
  }

  async #read(): Promise<void> {
    const unseen = await loadUnseen().catch(() => undefined);
    if (!unseen) return this.#readAfter(Math.min(LONGEST_PAUSE_MS, FIRST_PAUSE_MS * 2 ** this.#misses++));
    this.#misses = 0;
    for (const market of unseen.cancellations.flatMap(({ markets }) => markets)) cancelled.add(market);
    if (!newestFirst([unseen]).length) return unseen.markSeen();
    this.readings = [unseen, ...this.readings];
    hasUnseen = true;
    redrawNow();
  }

  /** They count as seen only on the screen: a phone may wake scrolled down, or with the sheet open. */
  protected override updated(): void {
    const top = this.querySelector('section')?.getBoundingClientRect().top ?? -1;
    const isCovered = document.hidden || document.querySelector('.ticket[data-open], dialog[open]');
    if (!hasUnseen || (this.readings.length && (top < 0 || isCovered))) return;
    for (const reading of this.readings) reading.markSeen();
    hasUnseen = false;
    redrawNow();
  }

  readonly #dismiss = (): void => {
    for (const reading of this.readings) reading.markSeen();
    [this.readings, this.showsAll] = [[], false];
    redrawNow();
  };

  protected override render(): TemplateResult | string {
    if (!this.readings.length) return '';
    const all = newestFirst(this.readings);
    const shown = this.showsAll ? all : all.slice(0, MOST_SHOWN);
    exchange
      .learn(shown.flatMap((one) => ('markets' in one ? one.markets : (one.market ?? []))))
      .catch(() => undefined);
    const more =
      shown.length < all.length
        ? html`<button class="plain link" @click=${() => (this.showsAll = true)}>
            ${msg(str`Show all ${all.length}`)}
          </button>`
        : this.readings.some(({ isCut }) => isCut)
          ? html`<a href="/portfolio">${msg('More results are in your history')}</a>`
          : '';
    return html`<section class="panel last-visit" aria-labelledby="last-visit">
      <div class="bar">
        <h2 id="last-visit">
          ${all.every(({ time }) => time > openedAt) ? msg('News for you') : msg('Since your last visit')}
        </h2>
        <button class="close" aria-label=${msg('Dismiss')} @click=${this.#dismiss}>✕</button>
      </div>
      <ul aria-live="polite">
        ${shown.map((one) => html`<li>${newsView(one)}</li>`)}
      </ul>
      ${more}
    </section>`;
  }
}

function newsView(news: News): TemplateResult | string {
  if ('markets' in news)
    return html`${questionLink(news.markets)}
      <p><b>${msg('Cancelled')}.</b> ${refundWords(news.markets)}</p>`;
  const { kind, amount, agent, reason } = news;
  if (kind === 'redeem' && !agent) return payoutView(news);
  if (kind === 'deposit' && !agent)
    return reason === 'top_up'
      ? msg(str`The season ${news.season} has begun, and ${dollarsDown(amount)} was added to your cash.`)
      : msg(str`${dollarsDown(amount)} was added to your cash.`);
  if (kind === 'withdrawal' && playCurrency && Number(amount) < 0)
    return msg(str`A moderator took back ${dollars(-amount)}.`);
  return html`<p class="entry">${entryView(news)}<small>${when(news.time)}</small></p>`;
}

function payoutView(entry: Activity): TemplateResult {
  const [market, side] = [exchange.markets.get(entry.market!), paidSide(entry)];
  const win = winWords(entry.amount, market);
  const answer = win || (market?.result && answerOf(market));
  return html`${questionLink([entry.market!])}
    <p>
      ${answer ? html`<b class=${win ? 'won' : ''}>${answer}.</b>` : ''} ${payoutWords(entry.amount)}.
      ${market && side && meaningOf(market, side)}
    </p>`;
}
