import { msg, str } from '@lit/localize';
import { html, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { getShared } from '../state/api';
import '../operator/catalogue-editor';
import { elapsed } from '../state/clock';
import type { CardMarket, Event, Market, Outcome, Series } from '../state/contract';
import './event-chart';
import { leaderOf, resultView } from './event-result';
import { rulesView, summaryView } from './event-rules';
import { evidenceView } from './evidence';
import { exchange, RELOAD_MS } from '../state/exchange';
import { isLadder, ladderView } from './ladder';
import { linesView } from './lines';
import { notesView } from './rule-notes';
import { holdingsView } from './holdings';
import { Loading } from '../parts/loading';
import {
  priceText,
  chanceView,
  isOutdated,
  isOver,
  allMarkets,
  answerOf,
  leadingFirst,
  pictureView,
  sideName,
  subtitleOf,
  timeWords,
  titleOf,
  tradedIn,
  nameOf,
  buyLabel,
} from '../text/market-words';
import { type MatchResult, resultsOf, scoreboard } from './match';
import { moderatorActions, questionHistory } from '../moderator/moderator-parts';
import { closing, playCurrency, shares, shortTime } from '../text/numbers';
import '../portfolio/open-orders';
import './order-book';
import { marketLeftOpen, type OrderTicket } from '../ticket/order-ticket';
import { peopleView } from './question-people';
import { entitle, eventPath, parameter, seriesPath, go } from '../frame/routes';
import { loadSeries, periodView, resultLinks, seriesOf } from './series';
import '../parts/share';
import { draftOf, keepDraft } from '../state/storage';
import { changesView, lastEditOf } from './text-changes';
import { choice } from '../parts/tabs';
import { View } from '../parts/view';
import { isInUse } from '../state/attention';
import { translatable } from '../text/translatable';
import { withMarkup } from '../text/language';
import { replaceAddress } from '../frame/history';
import { categoryName } from '../text/generated';
import { localTitle } from '../text/local-titles';

/** How often an open event is read again, for edited texts. Moderators edit more often than operators. */
const REREAD_MS = { play: 5_000, real: 20_000 };
type Chosen = { market: number; outcome: Outcome };

/** A place for a late answer is hidden until it has a name. */
const namedIn = ({ markets }: Event): Market[] => markets.filter((market) => market.log_name);

/** One event: its answers, the chart, the book and the trades of the chosen answer, and the order ticket. */
@customElement('event-page')
export class EventPage extends View {
  @property({ attribute: false }) slug = '';
  /** Whether `slug` names a series, whose present period is shown. */
  @property({ type: Boolean }) follows = false;
  #chosen = 0;
  #outcome: Outcome = 'yes';
  #leave?: () => void;
  #timer?: ReturnType<typeof setInterval>;
  #hasEdited = false;
  #readAt = 0;
  #linkedLine?: number;
  /** The address has named a market that this event does not have. */
  #isLinkWrong = false;
  readonly #event = new Loading(() => this.#load());
  readonly #reload = (): void => {
    this.#hasEdited = true;
    void this.#event.start();
  };

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener('texts-changed', this.#reload);
    this.#timer = setInterval(() => this.#refresh(), RELOAD_MS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener('texts-changed', this.#reload);
    clearInterval(this.#timer);
    this.#leave?.();
    this.#leave = undefined;
  }

  protected override willUpdate(changes: PropertyValues<this>): void {
    if (!changes.has('slug')) return this.#moveOn();
    this.#event.value = this.#linkedLine = undefined;
    this.#isLinkWrong = false;
    this.#outcome = (parameter('side') || this.#draft?.outcome) === 'no' ? 'no' : 'yes';
    void this.#event.start();
  }

  /** What was chosen when the user left this page. A link to another answer comes first. */
  get #draft(): Chosen | undefined {
    const draft = draftOf<Chosen>(`event ${this.slug}`);
    return [0, draft?.market].includes(Number(parameter('market'))) ? draft : undefined;
  }

  /** Shows the newest that is known of a series. It moves on to the next period only if no ticket is in use. */
  #moveOn(): void {
    const shown = this.#event.value;
    const current = shown && this.follows && seriesOf(this.slug)?.current;
    if (!current || !this.isConnected) return;
    const isEnding = current.id !== shown.id || current.markets.every(({ result }) => result !== null);
    const ticket = this.querySelector<OrderTicket>('order-ticket');
    if (isEnding && ticket?.isInUse) {
      ticket.handOver();
      return go(eventPath(shown.slug, { market: this.#chosen }), true);
    }
    this.#event.value = current;
    const [next] = current.id === shown.id ? [] : leadingFirst(current.markets);
    if (next) this.#choose(next.id);
  }

  async #fetch(): Promise<Event> {
    this.#readAt = elapsed();
    const isEditor = (this.#hasEdited && isInUse()) || exchange.session?.scopes.includes('operator'); // who must see what was just saved
    if (this.follows) return this.#period(isEditor ? 0 : 1);
    const event = await this.#read(isEditor ? 0 : 2);
    // A link to a new market must not open another one.
    const named = Number(parameter('market'));
    return named && !allMarkets(event).some(({ id }) => id === named) ? this.#read(0) : event;
  }

  /** The present period, unless a link or a ticket that was left open names a market of another one. */
  async #period(seconds: number): Promise<Event> {
    const { current } = await loadSeries(this.slug, seconds);
    if (this.#event.value) return this.#event.value.id === current.id ? current : this.#event.value;
    const named = Number(parameter('market')) || marketLeftOpen();
    if (!named || current.markets.some(({ id }) => id === named)) return current;
    const [market] = (await getShared(`/v1/markets?ids=${named}`, 0)).data;
    if (market?.series?.name !== this.slug || !this.isConnected) return current;
    go(
      `/events/${market.event}?${new URLSearchParams({ ...Object.fromEntries(new URLSearchParams(location.search)), market: String(named) })}`,
      true,
    );
    return current;
  }

  /** The lines of a match have an event of their own, and are shown on the match's page. */
  async #read(seconds: number): Promise<Event> {
    const event = await getShared(`/v1/events/${encodeURIComponent(this.slug)}`, seconds);
    if (!event.match_event) return event;
    const match = await getShared(`/v1/events/${event.match_event}`, seconds);
    this.#linkedLine = event.markets[0]?.id;
    return match.lines.length ? match : event;
  }

  /** Loads edited texts, closing times, proposals and results. A failure leaves the page as it is. */
  async #refresh(): Promise<void> {
    const shown = this.#event.value;
    if (this.follows || !shown) return;
    const isDue = !document.hidden && elapsed() - this.#readAt > REREAD_MS[playCurrency ? 'play' : 'real'];
    if (!allMarkets(shown).some((market) => (isDue && !isOver(market)) || isOutdated(market, exchange.fresh(market))))
      return;
    const event = await this.#fetch().catch(() => shown);
    if (this.#event.value === shown) this.#event.value = event;
    this.requestUpdate();
  }

  async #load(): Promise<Event> {
    const event = await this.#fetch();
    const wanted = this.#event.value
      ? this.#chosen
      : Number(parameter('market')) || this.#draft?.market || this.#linkedLine;
    const named = namedIn(event);
    const first = [...named, ...event.lines].find(({ id }) => id === wanted) ?? leadingFirst(named)[0];
    this.#isLinkWrong ||= Boolean(parameter('market')) && first?.id !== Number(parameter('market'));
    if (first && this.isConnected) this.#choose(first.id);
    return event;
  }

  #choose(market: number, outcome = this.#outcome): void {
    this.#outcome = outcome;
    keepDraft(`event ${this.slug}`, { market, outcome });
    if (this.#event.value && Number(parameter('market') || market) !== market) {
      const address = new URL(location.href);
      address.searchParams.delete('market'); // or a reload would return to the link's answer
      replaceAddress(address);
    }
    if (market !== this.#chosen || !this.#leave) {
      this.#leave?.();
      this.#leave = exchange.follow(market);
      this.#chosen = market;
    }
    this.requestUpdate();
  }

  protected override render(): TemplateResult {
    return this.#event.show((event) => this.#view(event));
  }

  protected override updated(): void {
    const ticket = this.querySelector<OrderTicket>('order-ticket');
    if (!ticket || !parameter('side')) return;
    const side = parameter('deal') === 'sell' ? 'sell' : 'buy';
    const spend = /^\d{1,9}(\.\d+)?$/.test(parameter('amount')) ? Number(parameter('amount')) : 0;
    const address = new URL(location.href);
    for (const name of ['market', 'side', 'deal', 'amount']) address.searchParams.delete(name); // the drafts have them now
    replaceAddress(address);
    if (!this.#isLinkWrong) void ticket.updateComplete.then(() => ticket.open(side, spend));
  }

  #view(event: Event): TemplateResult {
    entitle(titleOf(event));
    const markets = namedIn(event).map((market) => exchange.fresh(market));
    const lines = event.lines.map((line) => exchange.fresh(line));
    const market = [...markets, ...lines].find(({ id }) => id === this.#chosen);
    if (!market)
      return html`<h1>${event.name}</h1>
        <p class="empty">${msg('This event has no answers yet.')}</p>`;
    const results = resultsOf(event.name, markets);
    const beside = market.line ? [market] : markets; // A line is a bet of its own.
    const isOperator = exchange.session?.scopes.includes('operator');
    const series = event.series ? seriesOf(event.series.name) : undefined;
    // A ticket stays while a series changes periods. `#moveOn` then asks it whether it is in use.
    const isDone = isOver(market) && !(this.follows && market.result === null);
    const ticket = html`<order-ticket
      .market=${market}
      .outcome=${this.#outcome}
      .lastEdit=${lastEditOf(event)}
      .results=${market.line ? undefined : results}
      @pick=${({ detail }: CustomEvent<Chosen>) => this.#choose(detail.market, detail.outcome)}
    ></order-ticket>`;
    const editor = html`<catalogue-editor .about=${event} .market=${market} @saved=${this.#reload}></catalogue-editor>`;
    return html`<div class="split">
        <div>
          ${this.#isLinkWrong ? html`<p class="warning" role="alert">${msg('The bet in this link does not exist.')}</p>` : ''}
          ${this.#heading(event, markets, market)} ${event.series ? periodPanel(event, market, series) : ''}
          ${results ? this.#match(event, results, lines) : ''} ${isLadder(markets) ? this.#ladder(markets) : ''}
          <event-chart .markets=${beside} .chosen=${market}></event-chart>
          ${
            markets.length > 1 && !isLadder(markets) && (!results || markets.every(isOver))
              ? html`<ul class="outcomes">
                  ${markets.map((answer) => this.#answer(answer))}
                </ul>`
              : ''
          }
          ${holdingsView([...markets, ...lines], (held, outcome) => this.#trade(held, outcome, 'sell'))}
          <open-orders .markets=${[...markets, ...lines]}></open-orders>
          ${this.follows && series ? [earlierHoldings(series), resultLinks(series.past, market)] : ''}
          ${evidenceView(market.evidence ? market : (leaderOf(beside) ?? market))} ${questionHistory(event)}
          ${this.#bookAndTrades(market, markets.length + lines.length > 1, isDone)} ${rulesView(event, market)}
        </div>
        ${isOperator ? editor : isDone ? resultView(market, beside, [...markets, ...lines]) : ticket}
      </div>
      ${isDone || isOperator || results || isLadder(markets) ? '' : this.#buyBar(market, markets.length > 1)}`;
  }

  #heading(event: Event, markets: Market[], market: Market): TemplateResult {
    const category =
      event.category &&
      html`<a href="/?category=${encodeURIComponent(event.category)}">${categoryName(event.category)}</a>`;
    const time = timeWords(
      event,
      markets,
      event.series && localTitle(event.name, event.series) !== event.name ? shortTime : closing,
    );
    const chosen = {
      ...((allMarkets(event).length > 1 || (this.follows && this.#outcome === 'no')) && { market: market.id }),
      ...(this.#outcome === 'no' && !isOver(market) && { side: 'no' }),
    };
    const facts = [category, subtitleOf(event), time, peopleView(event) ?? tradedIn(markets)].filter(Boolean);
    return html`<section>
      <header class="heading">
        ${pictureView(event)}
        <div>
          <small>${facts.map((fact, index) => [index ? ' · ' : '', fact])}</small>
          <h1>${translatable(titleOf(event))}</h1>
        </div>
      </header>
      ${summaryView(event, market)}
      <div class="links">
        <a href="#rules">${msg('Full rules')}</a>
        <share-button
          .name=${titleOf(event)}
          .embedded=${market.line ? market.id : 0}
          .path=${this.follows ? seriesPath(this.slug, chosen) : eventPath(event.slug, chosen)}
        ></share-button>
      </div>
      ${notesView(event, market)} ${changesView(event, market)} ${moderatorActions(event, market, this.#reload)}
    </section>`;
  }

  #match(event: Event, results: MatchResult[], lines: Market[]): TemplateResult {
    const pick = ({ name, market, outcome, look }: MatchResult): TemplateResult =>
      html`<button
        class="button ${look}"
        aria-pressed=${market.id === this.#chosen && outcome === this.#outcome}
        @click=${() => this.#trade(market.id, outcome, 'buy')}
      >
        <span>${name}</span> <b class="live">${priceText(market, outcome)}</b>
      </button>`;
    const ended = (line: CardMarket): TemplateResult =>
      html`<button class="plain link" @click=${() => this.#choose(line.id)}>${answerOf(line)}</button>`;
    return html`<section class="panel match">
      ${scoreboard(event, results)}
      ${results.every(({ market }) => isOver(market)) ? '' : html`<div class="picks">${results.map(pick)}</div>`}
      ${linesView(lines, pick, ended)}
    </section>`;
  }

  #ladder(markets: Market[]): TemplateResult {
    return ladderView(markets, {
      chosen: this.#chosen,
      choose: (market) => this.#choose(market),
      buy: (market, outcome) => this.#trade(market, outcome, 'buy'),
    });
  }

  #bookAndTrades(market: Market, hasOthers: boolean, isDone: boolean): TemplateResult {
    const sides = { yes: sideName(market, 'yes'), no: sideName(market, 'no') };
    return html`<div class="pair">
      <section ?hidden=${isDone}>
        <div class="bar">
          <h2>${hasOthers ? msg(str`Order book of ${nameOf(market)}`) : msg('Order book')}</h2>
          ${choice('book', msg('Show prices of'), sides, this.#outcome, (outcome) => this.#choose(market.id, outcome))}
        </div>
        <order-book .market=${market} .outcome=${this.#outcome}></order-book>
      </section>
      <section>
        <div class="bar"><h2>${msg('Recent trades')}</h2></div>
        <recent-trades .market=${market}></recent-trades>
      </section>
    </div>`;
  }

  /** On phones, it opens the ticket. */
  #buyBar(market: Market, hasOthers: boolean): TemplateResult {
    return html`<div class="buy">
      ${hasOthers ? html`<p>${nameOf(market)}</p>` : ''}
      ${(['yes', 'no'] as const).map(
        (outcome) =>
          html` <button class="button ${outcome}" @click=${() => this.#trade(market.id, outcome, 'buy')}>
            ${msg(str`Buy ${sideName(market, outcome)}`)} <b class="live">${priceText(market, outcome)}</b>
          </button>`,
      )}
    </div>`;
  }

  #trade(market: number, outcome: Outcome, side: 'buy' | 'sell'): void {
    this.#isLinkWrong = false;
    this.#choose(market, outcome);
    void this.updateComplete.then(() => this.querySelector<OrderTicket>('order-ticket')?.open(side));
  }

  #answer(market: Market): TemplateResult {
    const chosen = market.id === this.#chosen;
    return html`<li class="event" ?data-chosen=${chosen}>
      <h2>
        <button class="plain" aria-pressed=${chosen} @click=${() => this.#choose(market.id)}>${nameOf(market)}</button>
      </h2>
      ${chanceView(market)}
      ${
        isOver(market)
          ? ''
          : (['yes', 'no'] as const).map(
              (outcome) =>
                html`<button
                  class="button ${outcome}"
                  aria-label=${buyLabel(market, outcome)}
                  @click=${() => this.#trade(market.id, outcome, 'buy')}
                >
                  ${sideName(undefined, outcome)} <b class="live">${priceText(market, outcome)}</b>
                </button>`,
            )
      }
    </li>`;
  }
}

/** Shares of past periods that wait for their answer. */
function earlierHoldings({ past }: Series): TemplateResult[] {
  void exchange.learn(exchange.positions.map(({ market }) => market)).catch(() => undefined);
  return exchange.positions.flatMap((position) => {
    const period = past.find(({ event }) => event === exchange.markets.get(position.market)?.event);
    const outcomes = (['yes', 'no'] as const).filter((outcome) => Number(position[outcome]));
    if (!period || !outcomes.length) return [];
    const held = outcomes
      .map((outcome) => `${shares(position[outcome])} ${sideName(exchange.markets.get(position.market), outcome)}`)
      .join(` ${msg('and')} `);
    return html`<p class="panel">
      ${withMarkup(str`Your ${html`<b>${held}</b>`} of the period that ended at ${shortTime(period.ends_at)} wait for the answer.`)}
    </p>`;
  });
}

function periodPanel(event: Event, market: Market, series?: Series): TemplateResult {
  const rule = msg(
    str`${sideName(market, 'yes')} wins if the price ends above the price to beat, ${sideName(market, 'no')} if below.`,
  );
  return html`<section class="panel bar">
    ${periodView(event, market)}
    ${series && series.current.id !== event.id ? html`<a class="button main" href=${seriesPath(series.name)}>${msg('Go to the present period')}</a>` : market.range ? '' : html`<p class="soft">${rule}</p>`}
  </section>`;
}
