import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { ActingView } from '../parts/acting-view';
import { Loading } from '../parts/loading';
import { getPages } from '../state/api';
import { isInUse } from '../state/attention';
import type { AccountEvent, Schemas } from '../state/contract';
import { exchange, RECORDED_MS } from '../state/exchange';
import { scoreOf } from '../state/live-prices';
import { withJitter } from '../state/overload';
import { dollars, shortTime, bareDown, dollarsDown, gain } from '../text/numbers';
import { now } from '../state/clock';
import { answerView, isSending, requestOf, send } from './requests';
import { learnMarkets, marketOf, pickName } from './words';
import { odds } from '../text/odds';
import { goalsOf } from '../event/match';
import { meaningOf } from '../text/bet-words';

type Parlay = Schemas['Parlay'];

const OFFERS_MS = 5_000;
const ENDED_AT_ONCE = 5;
const PAGE_MAX = 500;
const STATES: Record<string, [name: string, look: string]> = {
  open: [msg('Undecided'), 'soft'],
  won: [`✓ ${msg('Won')}`, 'up'],
  lost: [`✕ ${msg('Lost')}`, 'down'],
  dropped: [msg('Dropped out'), 'soft'],
  cashed_out: [msg('Cashed out'), 'soft'],
  refunded: [msg('Refunded'), 'soft'],
};

/** The account's parlays in its portfolio. While the page is untouched, only the history is asked for their changes. */
@customElement('own-parlays')
export class OwnParlays extends ActingView {
  /** The offer that waits for the user's confirmation. */
  @state() private selling?: Parlay;
  #endedShown = ENDED_AT_ONCE;
  readonly #open = new Loading(() => getPages(`/v1/parlays?limit=${PAGE_MAX}`));
  readonly #past = new Loading(() =>
    getPages(`/v1/past-parlays?limit=${Math.min(PAGE_MAX, this.#pastLimit)}`, this.#pastLimit),
  );
  readonly #ended = new Set<number>();
  #offersTimer?: ReturnType<typeof setInterval>;
  #pastTimer?: ReturnType<typeof setTimeout>;
  #hasChanged = false;

  readonly #heard = (event: AccountEvent): void => {
    if (event.kind !== 'other' || !event.parlay_state || ['bid', 'unsold'].includes(event.parlay_state)) return;
    if (event.parlay_state !== 'open') this.#ended.add(event.parlay!);
    this.#pastTimer ??= setTimeout(() => {
      this.#pastTimer = undefined;
      this.#readPast();
      this.#hasChanged = true;
      this.#readOpen();
    }, withJitter(RECORDED_MS));
  };

  override connectedCallback(): void {
    super.connectedCallback();
    exchange.listeners.add(this.#heard);
    void this.#open.start().then(() => this.#readPast());
    this.#offersTimer = setInterval(() => this.#readOpen(), OFFERS_MS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    exchange.listeners.delete(this.#heard);
    clearInterval(this.#offersTimer);
    clearTimeout(this.#pastTimer);
  }

  get #pastLimit(): number {
    return (this.#open.value?.data.length ?? 0) + this.#endedShown;
  }

  #readOpen(): void {
    if (!isInUse() || !(this.#hasChanged || this.#held.some(maySell))) return;
    this.#hasChanged = false;
    void this.#open.refresh();
  }

  #readPast(): void {
    if (exchange.status?.history) void this.#past.refresh();
  }

  /** Of the nodes' and the history's form of a parlay, the one with more results is newer. */
  get #all(): Parlay[] {
    const results = (one: Parlay): number => [one, ...one.legs].filter((part) => part.state !== 'open').length;
    const newest = new Map<number, Parlay>();
    for (const one of [...(this.#open.current()?.data ?? []), ...(this.#past.current()?.data ?? [])])
      if (!newest.has(one.id) || results(one) > results(newest.get(one.id)!)) newest.set(one.id, one);
    return [...newest.values()].sort((a, b) => b.id - a.id);
  }

  get #held(): Parlay[] {
    return this.#all.filter((one) => one.state === 'open' && !this.#ended.has(one.id));
  }

  protected override render(): TemplateResult {
    return this.#open.show(() => {
      const parlays = [...this.#held, ...this.#all.filter((one) => one.state !== 'open')];
      if (!parlays.length && !requestOf('sale')) return html``;
      learnMarkets(parlays.flatMap(({ legs }) => legs));
      const more = (): void => {
        this.#endedShown *= 2;
        this.#readPast();
      };
      return html`<section class="parlays">
        <h2>${msg('Your parlays')}</h2>
        ${answerView('sale', 3)} ${this.alert()}
        ${repeat(
          parlays,
          ({ id }) => id,
          (one) => this.#card(one),
        )}
        ${this.#past.value?.next_cursor ? html`<button @click=${more}>${msg('Show more')}</button>` : ''}
      </section>`;
    }, 0);
  }

  #card(one: Parlay): TemplateResult {
    const [isOpen, stake] = [one.state === 'open', dollars(one.stake)];
    return html`<article class="panel">
      <header>
        <h3>
          ${isOpen ? msg(str`${stake} pays ${bareDown(one.payout)}`) : msg(str`${stake} paid ${bareDown(one.returned)}`)}
        </h3>
        ${isOpen ? html`<small>${shortTime(one.placed_at)}</small>` : stateView(one.state)}
      </header>
      <small
        >${msg('Combined odds')}
        ${odds(one.price)}${isOpen ? '' : ` · ${msg('Profit')} ${gain(Number(one.returned) - Number(one.stake)).text}`}</small
      >
      <ul class="legs">
        ${one.legs.map((leg) => legView(leg, isOpen))}
      </ul>
      ${isOpen ? this.#cashOut(one) : ''}
    </article>`;
  }

  #cashOut(one: Parlay): TemplateResult {
    const [{ selling }, offer] = [this, offerFor(one)];
    if (selling?.id === one.id)
      return html`<div class="bar">
        <p>${msg(str`Take ${dollarsDown(selling.cash_out!)} now, and end this parlay?`)}</p>
        <p>
          ${this.button(msg('Keep it'), async () => (this.selling = undefined))}
          ${this.button(msg('Confirm'), () => this.#sell(selling), 'main')}
        </p>
      </div>`;
    if (!offer)
      return html`<small
        >${maySell(one) ? msg('There is no offer to cash out at the moment.') : msg('You cannot cash out until the matches that have started are decided.')}</small
      >`;
    const ask = async (): Promise<void> => {
      await this.#open.refresh(); // an untouched page has an old offer
      this.selling = this.#held.find(({ id, cash_out: amount }) => id === one.id && amount);
    };
    return html`<button ?disabled=${this.isBusy || isSending('sale')} @click=${this.act(ask)}>
      ${msg(str`Cash out for ${dollarsDown(offer)}`)}
    </button>`;
  }

  async #sell({ id, cash_out: amount, legs, stake, price }: Parlay): Promise<void> {
    await send('sale', `/v1/parlays/${id}/cash-out`, { amount }, legs, {
      stake: 0,
      sale: Number(stake) / Number(price),
    });
    this.selling = undefined;
    await this.#open.refresh();
    this.querySelector('.answer')?.scrollIntoView({ block: 'nearest' });
  }
}

const maySell = ({ legs }: Parlay): boolean =>
  legs.every((leg) => leg.state !== 'open' || (marketOf(leg)?.starts_at ?? Infinity) > now());

const offerFor = (one: Parlay): string | null => (maySell(one) ? one.cash_out : null);

const stateView = (name: string): TemplateResult => html`<b class=${STATES[name]![1]}>${STATES[name]![0]}</b>`;

function legView(leg: Parlay['legs'][number], isOpen: boolean): TemplateResult {
  const market = marketOf(leg);
  const goals = market && goalsOf(market, scoreOf(market.match_event ?? market.event));
  const detail = goals || (isOpen && leg.state === 'open' && market?.starts_at && shortTime(market.starts_at));
  return html`<li>
    <p>
      <b>${pickName(leg)}</b> ${odds(leg.price)}
      <small>${market && html`<a href="/events/${market.event}">${market.event_name}</a>`}</small>
      ${market?.line ? html`<small>${meaningOf(market, leg.outcome)}</small>` : ''}
    </p>
    <p>${isOpen || leg.state !== 'open' ? stateView(leg.state) : ''}<small>${detail || ''}</small></p>
  </li>`;
}
