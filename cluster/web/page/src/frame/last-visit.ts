// Results that came while the user was away, and what moderators have done to the user's cash. The browser remembers
// what it has shown to each wallet.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { get } from '../state/api';
import { loadCancellations, paymentsOf } from '../state/cancellations';
import { now } from '../state/clock';
import type { Activity } from '../state/contract';
import { exchange, RECORDED_MS } from '../state/exchange';
import { answerOf, parlayResult, payoutWords, winWords } from '../text/market-words';
import { dollars, playCurrency } from '../text/numbers';
import { legsView, questionLink, refundWords } from '../text/result-words';
import { onWake, resumptions } from '../state/resuming';
import { listIn, stored } from '../state/storage';
import { redrawNow, View } from '../parts/view';
import { withJitter } from '../state/overload';

const MOST_READ = 50;
const MOST_PAGES = 5;
const MOST_SHOWN = 5;
const ASK_AGAIN_MS = 5_000;

/** With play money, deposits and withdrawals are the work of moderators. */
type EntryKind = 'payout' | 'deposit' | 'withdrawal';
/** A refund needs no payout: the shares may have been sold, or paid out days before. */
type Kind = EntryKind | 'refund';

interface Result {
  kind: Kind;
  time: number;
  amount: string;
  markets: number[];
  parlay?: number;
  /** Another notice tells it. */
  isTold?: boolean;
}

const openedAt = now();
const cancelled = new Set<number>();
let hasUnseen = false;

/** Whether a notice of a cancellation stands for a market's payout. */
export const isCancellationShown = (market: number): boolean => cancelled.has(market);
export const hasUnseenResults = (): boolean => hasUnseen;

const fromName = (kind: Kind): string => `${kind}s from ${exchange.session?.address}`;
const shownName = (): string => `payouts shown ${exchange.session?.address}`;
const since = (kind: Kind): number => Number(stored[fromName(kind)]) || 0;

/** Notes that a notice has shown a market's payout. */
export function noteShown(market: number): void {
  stored[shownName()] = JSON.stringify([...listIn(stored[shownName()]), market].slice(-MOST_READ));
}

/** Of a first visit, only the newest is needed. A busy account's page can be empty although older ones follow. */
async function newEntries(kind: EntryKind): Promise<Activity[]> {
  const [found, limit]: [Activity[], number] = [[], stored[fromName(kind)] ? MOST_READ : 1];
  let cursor = '';
  for (let pages = 0; pages < MOST_PAGES && found.length < limit; pages++) {
    const page = await get(`/v1/activity?kind=${kind}&limit=${limit}&from=${since(kind)}${cursor}`);
    found.push(...page.data);
    if (!page.next_cursor) break;
    cursor = `&cursor=${encodeURIComponent(page.next_cursor)}`;
  }
  return found;
}

async function newPayouts(): Promise<Result[]> {
  const [entries, shown] = [await newEntries('payout'), listIn(stored[shownName()])];
  return entries.map(({ market, parlay, amount, time }) => ({
    kind: 'payout',
    time,
    amount,
    parlay,
    markets: market ? [market] : [],
    isTold: shown.includes(market ?? parlay),
  }));
}

/** Cancellations, and the payments that belong to none. They are read in this order, as each is noted before it is paid. */
async function newFromModerators(): Promise<Result[]> {
  const entries = (await Promise.all([newEntries('deposit'), newEntries('withdrawal')])).flat();
  const cancellations = await loadCancellations(entries.length ? 0 : since('refund'));
  // The payment of an older cancellation is not among the new entries, and a gift must not take its place.
  const unpaid = cancellations.filter(({ due, time }) => time >= since(due > 0 ? 'deposit' : 'withdrawal'));
  const refunds = paymentsOf(unpaid, entries);
  return [
    ...cancellations
      .filter(({ time }) => time >= since('refund'))
      .map(({ markets, due, time }): Result => ({ kind: 'refund', time, amount: String(due), markets })),
    ...entries.map((entry): Result => ({
      ...entry,
      kind: entry.kind as Kind,
      markets: [],
      isTold: refunds.has(entry),
    })),
  ];
}

/** Returns what this browser has not shown. On a first visit there is nothing. */
async function newResults(address: string): Promise<Result[]> {
  const all = (await Promise.all([newPayouts(), playCurrency ? newFromModerators() : []])).flat();
  if (address !== exchange.session?.address) return [];
  const found = all.filter(({ kind, isTold }) => stored[fromName(kind)] && !isTold);
  // Deposits count from the grant on, which is no news.
  for (const kind of playCurrency ? (['payout', 'refund', 'withdrawal'] as const) : (['payout'] as const))
    stored[fromName(kind)] ||= '0';
  noteSeen(all.filter(({ kind }) => !found.some((result) => result.kind === kind)));
  return found;
}

function noteSeen(results: Result[]): void {
  for (const { kind, time } of results) if (time >= since(kind)) stored[fromName(kind)] = String(time + 1);
}

/** The newest is first. A cancellation stands for the payouts of its markets. */
function newestFirst(results: Result[]): Result[] {
  const distinct = new Map(
    results.map((result) => [`${result.kind} ${result.time} ${result.parlay ?? result.markets}`, result]),
  );
  return [...distinct.values()]
    .filter(({ kind, markets }) => kind !== 'payout' || !cancelled.has(markets[0]!))
    .sort((a, b) => b.time - a.time);
}

@customElement('last-visit')
export class LastVisit extends View {
  @state() private results: Result[] = [];
  #address = '';
  #readAt?: number;

  readonly readAgain = (): void => {
    this.#readAt = undefined;
    this.requestUpdate();
  };

  protected override firstUpdated(): void {
    onWake(this.readAgain);
    exchange.listeners.add(({ kind }) => {
      if (playCurrency && ['deposited', 'withdrawal'].includes(kind))
        setTimeout(this.readAgain, withJitter(RECORDED_MS));
    });
  }

  protected override willUpdate(): void {
    const address = (exchange.session?.account && exchange.session.address) || '';
    if (address !== this.#address) [this.#address, this.#readAt, this.results] = [address, undefined, []];
    if (!address || !exchange.status?.history || document.hidden || this.#readAt === resumptions()) return;
    this.#readAt = resumptions();
    newResults(address).then(
      (found) => {
        for (const { kind, markets } of found)
          if (kind === 'refund') markets.forEach((market) => cancelled.add(market));
        this.results = [...found, ...this.results];
        hasUnseen ||= found.length > 0;
        redrawNow();
      },
      () => setTimeout(this.readAgain, withJitter(ASK_AGAIN_MS)),
    );
  }

  /** They count as seen only on the screen: a phone may wake scrolled down, or with the sheet open. */
  protected override updated(): void {
    const top = this.querySelector('section')?.getBoundingClientRect().top ?? -1;
    const isCovered = document.hidden || document.querySelector('.ticket[data-open], dialog[open]');
    if (this.results.length && (top < 0 || isCovered)) return;
    noteSeen(this.results);
    if (hasUnseen) redrawNow();
    hasUnseen = false;
  }

  readonly #dismiss = (): void => {
    noteSeen(this.results);
    this.results = [];
  };

  protected override render(): TemplateResult | string {
    if (!this.results.length) return '';
    const all = newestFirst(this.results);
    const shown = all.slice(0, MOST_SHOWN);
    exchange.learn(shown.flatMap(({ markets }) => markets)).catch(() => undefined);
    return html`<section class="panel last-visit" aria-labelledby="last-visit">
      <div class="bar">
        <h2 id="last-visit">
          ${all.every(({ time }) => time > openedAt) ? msg('News for you') : msg('Since your last visit')}
        </h2>
        <button class="close" aria-label=${msg('Dismiss')} @click=${this.#dismiss}>✕</button>
      </div>
      <ul aria-live="polite">
        ${shown.map(resultView)}
      </ul>
      ${all.length > MOST_SHOWN ? html`<a href="/portfolio">${msg('More results are in your history')}</a>` : ''}
    </section>`;
  }
}

function resultView({ markets, parlay, amount, kind }: Result): TemplateResult {
  if (parlay) return html`<li><a href="/portfolio">${parlayResult(amount)}</a>${legsView(parlay)}</li>`;
  if (kind === 'refund')
    return html`<li>
      ${questionLink(markets)}
      <p><b>${msg('Cancelled')}.</b> ${refundWords(markets)}</p>
    </li>`;
  if (kind !== 'payout')
    return html`<li>
      ${Number(amount) > 0 ? msg(str`${dollars(amount)} was added to your cash.`) : msg(str`A moderator took back ${dollars(-amount)}.`)}
    </li>`;
  const market = exchange.markets.get(markets[0]!);
  const win = winWords(amount, market);
  const answer = win || (market?.result && answerOf(market));
  return html`<li>
    ${questionLink(markets)}
    <p>${answer ? html`<b class=${win ? 'won' : ''}>${answer}.</b>` : ''} ${payoutWords(amount)}.</p>
  </li>`;
}
