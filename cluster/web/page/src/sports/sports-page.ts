import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { linesView } from '../event/lines';
import { type MatchResult, resultsOf, statusView, goalsOf } from '../event/match';
import { changeParameters, entitle, eventPath, parameter, parts } from '../frame/routes';
import { CardList, type Cards } from '../front/card-list';
import { isSending } from '../parlay/requests';
import { currentOffer, termsOf, type Leg } from '../parlay/offer';
import { chosenLegs, isChosen } from '../parlay/slip';
import { grouped } from '../parts/grouped';
import { Loading } from '../parts/loading';
import { choice } from '../parts/tabs';
import { redrawSoon, View } from '../parts/view';
import { getShared } from '../state/api';
import { isInUse } from '../state/attention';
import { now } from '../state/clock';
import type { Card, CardMarket, Outcome } from '../state/contract';
import { exchange } from '../state/exchange';
import { scoreOf } from '../state/live-prices';
import { categoryName } from '../text/generated';
import { isOver, nameOf, priceText, sideName, titleOf } from '../text/market-words';
import { date, hour } from '../text/numbers';
import { odds, oddsChoice } from '../text/odds';
import { translatable } from '../text/translatable';
import './bet-slip';
import type { BetSlip } from './bet-slip';

const MATCHES_AT_ONCE = 30;
const LOOK_MS = 30_000;

function queryOf(): string {
  const league = parameter('league') && `&category=${encodeURIComponent(parameter('league'))}`;
  return `sports=true&sort=starts${league}&limit=${MATCHES_AT_ONCE}`;
}

const marketsOf = (card: Card): CardMarket[] => (card.match_markets?.length ? card.match_markets : card.markets);
const startOf = (card: Card): number => card.markets[0]?.starts_at ?? Infinity;
const isPostponed = (card: Card): boolean => Boolean(card.markets[0]?.postponed);

/** Answers side by side read as the sides of one bet, so they must be all answers, of which one wins. */
const isOneBet = (card: Card): boolean =>
  card.market_count === marketsOf(card).length &&
  (card.market_count === 1 || card.markets[0]!.event_kind !== 'independent');

/** A match from a markets file may name no teams. It then has YES and NO, or its answers. */
function picksOf(card: Card): MatchResult[] {
  const markets = marketsOf(card).map((market) => exchange.fresh(market));
  const [market] = markets as [CardMarket];
  return (
    resultsOf(card.name, markets) ??
    (markets.length === 1
      ? (['yes', 'no'] as const).map((outcome) => ({ name: sideName(market, outcome), market, outcome, look: outcome }))
      : markets.map((one, at) => ({ name: nameOf(one), market: one, outcome: 'yes', look: `answer-${at + 1}` })))
  );
}

/** While the slip has a parlay, a pick would join it. So its button has the house's odds, as the slip has. */
function pickOdds(market: CardMarket, outcome: Outcome): TemplateResult | string {
  if (chosenLegs().length < 2) return priceText(market, outcome);
  const offer = currentOffer(true).value;
  const terms = termsOf(offer, { market: market.id, outcome });
  return terms ? odds(terms.price) : offer ? html`<small>${msg('No parlay')}</small>` : '–';
}

/** Such a pick would only block the slip. */
const hasNoParlay = (leg: Leg): boolean =>
  chosenLegs().length > 1 && Boolean(currentOffer(true).value) && !termsOf(currentOffer(true).value, leg);

function dayName(time: number): string {
  const today = new Date(now());
  if (date(time) === date(today.getTime())) return msg('Today');
  return date(time) === date(today.setDate(today.getDate() + 1)) ? msg('Tomorrow') : date(time);
}

/** Matches by day and league, those in play first, and the slip. */
@customElement('sports-page')
export class SportsPage extends View {
  #timer?: ReturnType<typeof setInterval>;
  readonly #list = new CardList(queryOf, ({ id }) => id);
  readonly #leagues = new Loading(async () =>
    (await getShared('/v1/categories', 30)).data.filter(({ matches }) => matches),
  );
  readonly #open = (): void => void (parts()[0] === 'sports' && this.#list.open());

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener('routed', this.#open);
    this.#open();
    void this.#leagues.start();
    this.#timer = setInterval(() => this.#look(), LOOK_MS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener('routed', this.#open);
    clearInterval(this.#timer);
  }

  /** Rows must not move under a finger, so matches come and go only while nobody uses the page. */
  #look(): void {
    if (document.hidden || (isInUse() && this.#list.cards.value?.data.length)) return;
    void this.#list.cards.refresh();
    void this.#leagues.refresh();
  }

  protected override render(): TemplateResult {
    entitle(msg('Sports'));
    const named = [...(this.#leagues.current() ?? []).map(({ name }) => name), parameter('league')].filter(Boolean);
    const leagues = { '': msg('All'), ...Object.fromEntries(named.map((name) => [name, categoryName(name)])) };
    return html`<div class="split sports">
      <div>
        <div class="bar odds">
          <h1>${msg('Sports')}</h1>
          ${oddsChoice()}
        </div>
        ${
          named.length > 1
            ? html`<div class="scroll" tabindex="-1">
                ${choice('league', msg('League'), leagues, parameter('league'), (league) => changeParameters({ league }))}
              </div>`
            : ''
        }
        ${this.#list.cards.show((cards) => this.#matches(cards), 8)}
      </div>
      <bet-slip></bet-slip>
    </div>`;
  }

  /** When a match is first shown, this decides its group. At its start it stays in its place, and shows its score. */
  readonly #isLive = new WeakMap<Card, boolean>();

  #matches(cards: Cards): TemplateResult {
    if (!cards.data.length)
      return html`<div class="empty panel">
        <h2>${msg('No matches are on offer at the moment.')}</h2>
        <p><a href="/">${msg('All events')}</a></p>
      </div>`;
    const whenOf = (card: Card): string => {
      if (isPostponed(card)) return msg('Postponed');
      if (!this.#isLive.has(card)) this.#isLive.set(card, startOf(card) <= now());
      return this.#isLive.get(card) ? msg('Live') : dayName(startOf(card));
    };
    const headingOf = (card: Card): string => [whenOf(card), categoryName(card.category)].filter(Boolean).join(' · ');
    const listed = cards.data
      .filter((card) => startOf(card) < Infinity)
      .sort((one, other) => Number(isPostponed(one)) - Number(isPostponed(other)));
    return html`${grouped(listed, headingOf).map(
      (matches) =>
        html`<section>
          <h2 class=${this.#isLive.get(matches[0]!) ? 'on-air' : ''}>${headingOf(matches[0]!)}</h2>
          <ul class="matches">
            ${repeat(
              matches,
              ({ id }) => id,
              (card) => this.#match(card),
            )}
          </ul>
        </section>`,
    )}
    ${this.#list.moreView(cards)}`;
  }

  #match(card: Card): TemplateResult {
    const picks = picksOf(card);
    const hasBegun = startOf(card) <= now();
    const score = hasBegun ? scoreOf(card.id) : undefined;
    const goals = goalsOf(picks[0]!.market, score);
    if (!hasBegun && startOf(card) < now() + LOOK_MS) redrawSoon(1_000);
    const pick = ({ name, market, outcome, look }: MatchResult): TemplateResult => {
      const leg = { market: market.id, outcome };
      const toggle = (): void =>
        this.querySelector<BetSlip>('bet-slip')!.toggle(
          leg,
          market,
          [...marketsOf(card), ...card.lines].map(({ id }) => id),
        );
      return html`<button
        class="button ${look}"
        aria-pressed=${isChosen(leg)}
        ?disabled=${((isOver(market) || hasNoParlay(leg)) && !isChosen(leg)) || isSending('bet')}
        @click=${toggle}
      >
        <span>${name}</span> <b class="live">${pickOdds(market, outcome)}</b>
      </button>`;
    };
    return html`<li>
      <header>
        <h3><a href=${eventPath(card.slug)}>${translatable(titleOf(card))}</a></h3>
        <p>
          ${goals ? html`<b class="live">${goals}</b>` : ''}
          ${hasBegun || isOver(picks[0]!.market) ? statusView(picks[0]!.market, score) : hour(startOf(card))}
        </p>
      </header>
      <div>
        <div class="picks">
          ${isOneBet(card) ? picks.map(pick) : html`<a class="button" href=${eventPath(card.slug)}>${msg(str`Show all ${card.market_count} bets`)}</a>`}
        </div>
        ${linesView(
          card.lines.map((line) => exchange.fresh(line)),
          pick,
        )}
      </div>
    </li>`;
  }
}
