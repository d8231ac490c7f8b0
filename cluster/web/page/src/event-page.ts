import { html, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { getShared } from './api';
import './catalogue-editor';
import type { Described, Event, Market, Outcome, Series } from './contract';
import './event-chart';
import { leaderOf, resultView, sourceView, withImpliedProposals } from './event-result';
import { evidenceView } from './evidence';
import { exchange, RELOAD_MS } from './exchange';
import { holdingsView } from './holdings';
import { Loading } from './loading';
import {
  priceText,
  chanceView,
  isOutdated,
  isOver,
  likeliestFirst,
  pictureView,
  sideName,
  subtitleOf,
  timeWords,
  titleOf,
  tradedIn,
} from './market-words';
import { moderatorActions } from './moderator-parts';
import { closing, dollars, shares, shortTime } from './numbers';
import './open-orders';
import './order-book';
import './order-ticket';
import type { OrderTicket } from './order-ticket';
import { entitle, eventPath, parameter, seriesPath } from './routes';
import { loadSeries, periodView, resultLinks, seriesOf } from './series';
import './share';
import { changesView, rulesOf } from './text-changes';
import { choice } from './tabs';
import { View } from './view';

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
  readonly #event = new Loading(() => this.#load());
  readonly #reload = (): void => {
    this.#hasEdited = true;
    void this.#event.start();
  };

  override connectedCallback(): void {
    super.connectedCallback();
    this.#timer = setInterval(() => this.#refresh(), RELOAD_MS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearInterval(this.#timer);
    this.#leave?.();
    this.#leave = undefined;
  }

  protected override willUpdate(changes: PropertyValues<this>): void {
    if (!changes.has('slug')) return this.#moveOn();
    this.#event.value = undefined;
    this.#outcome = parameter('side') === 'no' ? 'no' : 'yes';
    void this.#event.start();
  }

  /** Shows the newest that is known of a series, which may be its next period. */
  #moveOn(): void {
    const shown = this.#event.value;
    const current = shown && this.follows && seriesOf(this.slug)?.current;
    if (!current) return;
    this.#event.value = current;
    if (current.id === shown.id) return;
    const next = current.markets[shown.markets.findIndex(({ id }) => id === this.#chosen)] ?? current.markets[0];
    if (next) this.#choose(next.id);
  }

  async #fetch(): Promise<Event> {
    const isEditor = this.#hasEdited || exchange.session?.scopes.includes('operator'); // who must see what was just saved
    if (this.follows) return (await loadSeries(this.slug, isEditor ? 0 : 1)).current;
    const path = `/v1/events/${encodeURIComponent(this.slug)}`;
    const event = await getShared<Event>(path, isEditor ? 0 : 2);
    // A link to a new market must not open another one.
    const named = Number(parameter('market'));
    return named && !event.markets.some(({ id }) => id === named) ? getShared<Event>(path, 0) : event;
  }

  /** Loads closing times, proposals and results. A failure leaves the page as it is. */
  async #refresh(): Promise<void> {
    const shown = this.#event.value;
    if (this.follows || !shown?.markets.some((market) => isOutdated(market, exchange.fresh(market)))) return;
    const event = await this.#fetch().catch(() => shown);
    if (this.#event.value === shown) this.#event.value = event;
    this.requestUpdate();
  }

  async #load(): Promise<Event> {
    const event = await this.#fetch();
    const wanted = this.#event.value ? this.#chosen : Number(parameter('market'));
    const first = event.markets.find(({ id }) => id === wanted) ?? likeliestFirst(event.markets)[0];
    if (first && this.isConnected) this.#choose(first.id);
    return event;
  }

  #choose(market: number, outcome = this.#outcome): void {
    this.#outcome = outcome;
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
    history.replaceState(null, '', location.pathname); // opened once
    void ticket.updateComplete.then(() => ticket.open(side));
  }

  #view(event: Event): TemplateResult {
    entitle(titleOf(event));
    const markets = withImpliedProposals(event.markets.map((market) => exchange.fresh(market)));
    const market = markets.find(({ id }) => id === this.#chosen);
    if (!market)
      return html`<h1>${event.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;
    const [yes, no] = [sideName(market, 'yes'), sideName(market, 'no')];
    const several = markets.length > 1;
    const facts = [subtitleOf(event), timeWords(event, markets, closing), tradedIn(markets)];
    const isOperator = exchange.session?.scopes.includes('operator');
    const ofTeams = market.sides?.length
      ? `A share of the winning team pays ${dollars(1)}. In a draw, both pay ${dollars(0.5)}.`
      : '';
    const rule = (several ? event : market).description || event.description || ofTeams;
    const series = event.series ? seriesOf(event.series.name) : undefined;
    // The ticket stays while a series changes periods, with what was written into it.
    const isDone = isOver(market) && !(this.follows && market.result === null);
    const sourced = market.source || market.source_url ? market : event; // never one's name with the other's address
    return html`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${pictureView(event)}
              <div>
                <small
                  >${event.category ? html`<a href="/?category=${encodeURIComponent(event.category)}">${event.category}</a> · ` : ''}
                  ${facts.filter(Boolean).join(' · ')}</small
                >
                <h1>${titleOf(event)}</h1>
              </div>
            </header>
            <p>
              <span
                >${rule || (event.kind === 'independent' ? `${yes} pays ${dollars(1)} if ${market.up_or_down ? 'the price goes up' : 'it happens'}. Otherwise ${no} pays ${dollars(1)}.` : `Exactly one answer wins. Its YES pays ${dollars(1)}, and so does NO of every other answer.`)}</span
              >
              <a href="#rules">Full rules</a>
            </p>
            ${several && market.description && market.description !== rule ? html`<p class="text"><b>${market.name}:</b> ${market.description}</p>` : ''}
            <share-button
              .name=${titleOf(event)}
              .path=${this.follows ? seriesPath(this.slug) : eventPath(event.slug)}
            ></share-button>
            ${changesView(event, market)} ${moderatorActions(event, market, this.#reload)}
          </section>
          ${
            event.series
              ? html`<section class="panel bar">
                  ${periodView(event, market)}
                  ${series && series.current.id !== event.id ? html`<a class="button main" href=${seriesPath(series.name)}>Go to the present period</a>` : html`<p class="soft">${yes} wins if the price ends above the price to beat, ${no} if below.</p>`}
                </section>`
              : ''
          }
          <event-chart .markets=${markets} .chosen=${market}></event-chart>
          ${
            several
              ? html`<ul class="outcomes">
                  ${markets.map((answer) => this.#answer(answer))}
                </ul>`
              : ''
          }
          ${holdingsView(market, (outcome) => this.#trade(market.id, outcome, 'sell'))}
          <open-orders .markets=${markets}></open-orders>
          ${this.follows && series ? [earlierHoldings(series), resultLinks(series.past, market)] : ''}
          ${evidenceView(market.evidence ? market : (leaderOf(markets) ?? market))}
          <div class="pair">
            <section ?hidden=${isDone}>
              <div class="bar">
                <h2>Order book${several ? ` of ${market.name}` : ''}</h2>
                ${choice('book', 'Show prices of', { yes, no }, this.#outcome, (outcome) =>
                  this.#choose(market.id, outcome),
                )}
              </div>
              <order-book .market=${market} .outcome=${this.#outcome}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${market}></recent-trades>
            </section>
          </div>
          ${rulesView({ ...market, rules: rulesOf(event, market), source: sourced.source, source_url: sourced.source_url }, market)}
        </div>
        ${
          isOperator
            ? html`<catalogue-editor .about=${event} .market=${market} @saved=${this.#reload}></catalogue-editor>`
            : isDone
              ? resultView(market, markets)
              : html` <order-ticket
                  .market=${market}
                  .outcome=${this.#outcome}
                  @outcome=${({ detail }: CustomEvent<Outcome>) => this.#choose(market.id, detail)}
                ></order-ticket>`
        }
      </div>
      ${
        isDone || isOperator
          ? ''
          : html`<div class="buy">
              ${several ? html`<p>${market.name}</p>` : ''}
              ${(['yes', 'no'] as const).map(
                (outcome) =>
                  html` <button class="button ${outcome}" @click=${() => this.#trade(market.id, outcome, 'buy')}>
                    Buy ${sideName(market, outcome)} <b class="live">${priceText(market, outcome)}</b>
                  </button>`,
              )}
            </div>`
      }`;
  }

  #trade(market: number, outcome: Outcome, side: 'buy' | 'sell'): void {
    this.#choose(market, outcome);
    void this.updateComplete.then(() => this.querySelector<OrderTicket>('order-ticket')?.open(side));
  }

  #answer(market: Market): TemplateResult {
    const chosen = market.id === this.#chosen;
    return html`<li class="event" ?data-chosen=${chosen}>
      <h2>
        <button class="plain" aria-pressed=${chosen} @click=${() => this.#choose(market.id)}>${market.name}</button>
      </h2>
      ${chanceView(market)}
      ${
        isOver(market)
          ? ''
          : (['yes', 'no'] as const).map(
              (outcome) =>
                html`<button
                  class="button ${outcome}"
                  aria-label=${`Buy ${outcome.toUpperCase()} of ${market.name}`}
                  @click=${() => this.#trade(market.id, outcome, 'buy')}
                >
                  ${outcome.toUpperCase()} <b class="live">${priceText(market, outcome)}</b>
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
      .join(' and ');
    return html`<p class="panel">
      <b>Your ${held}</b> of the period that ended at ${shortTime(period.ends_at)} wait for the answer.
    </p>`;
  });
}

function rulesView(texts: Described, market: Market): TemplateResult {
  const withoutTime = isOver(market) ? 'The market is closed.' : 'when the operator closes the market.';
  return html`<section id="rules">
    <h2>Rules</h2>
    ${texts.rules ? html`<p class="text">${texts.rules}</p>` : ''}
    <dl class="facts">
      ${
        texts.source || texts.source_url
          ? html`<dt>Source</dt>
              <dd>${sourceView(texts)}</dd>`
          : ''
      }
      ${
        market.starts_at && !market.series
          ? html`<dt>Start</dt>
              <dd>${closing(market.starts_at)}.</dd>`
          : ''
      }
      <dt>${isOver(market) ? 'Trading ended' : 'Trading ends'}</dt>
      <dd>${market.closes_at ? `${closing(market.closes_at)}.` : withoutTime}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays ${dollars(1)} into your cash.</dd>
    </dl>
  </section>`;
}
