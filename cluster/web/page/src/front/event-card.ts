// An event on the front page.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { now } from '../state/clock';
import type { Card, CardMarket, Outcome } from '../state/contract';
import { leaderOf } from '../event/event-result';
import { exchange } from '../state/exchange';
import {
  answerOf,
  changeView,
  isCancelled,
  isOver,
  leadingFirst,
  pictureView,
  priceText,
  sideName,
  timeWords,
  titleOf,
  winnerOf,
  nameOf,
  liveChance,
  noChanceWords,
} from '../text/market-words';
import { type MatchResult, resultsOf, scoreboard } from '../event/match';
import { chance, date, volume } from '../text/numbers';
import { peopleView } from '../event/question-people';
import { eventPath, seriesPath } from '../frame/routes';
import { periodView, resultSigns, seriesOf } from '../event/series';
import { coinSparkline, sparkline } from './sparklines';
import { readEdits } from '../event/text-changes';
import { translatable } from '../text/translatable';
import { categoryName } from '../text/generated';

const ANSWERS_SHOWN = 2;
const RESULTS_SHOWN = 6;
type Path = (more?: Record<string, string | number>) => string;

/** With `follows`, the card of a series moves on to each new period. */
export function cardView(listed: Card, follows: boolean): TemplateResult {
  const name = follows ? listed.series?.name : undefined;
  const series = name ? seriesOf(name) : undefined;
  const event: Card = series?.current ?? listed;
  const path: Path = (more) => (name ? seriesPath(name, more) : eventPath(event.slug, more));
  // The order is that of the time of loading: rows must not move under a finger.
  const shown = (
    event.match_markets?.length ? event.match_markets : leadingFirst(event.markets).slice(0, ANSWERS_SHOWN)
  ).map((market) => exchange.fresh((!name && exchange.markets.get(market.id)) || market));
  if (!name) exchange.learnResults(shown);
  const others = (event.market_count ?? event.markets.length) - shown.length + event.lines.length;
  const traded = event.markets.length === 1 ? shown[0]!.volume : event.volume;
  const results = resultsOf(event.name, shown);
  const noteRead = (): void => {
    if (event.last_edit !== undefined && !readEdits.has(event.id)) readEdits.set(event.id, event.last_edit);
  };
  const isLive = follows && Boolean(name || (results && (shown[0]!.starts_at ?? Infinity) <= now()));
  return html`<li class="card" ?data-live=${isLive} @click=${noteRead}>
    <header>
      ${pictureView(event)}
      <h2><a href=${path()}>${translatable(titleOf(event))}</a></h2>
    </header>
    ${name && shown[0] ? periodView(event, shown[0]) : ''}
    ${results ? matchView(event, results, path) : event.markets.length === 1 ? oneAnswer(shown[0]!, path, Boolean(name)) : severalAnswers(shown, path)}
    <footer>
      <span
        >${peopleView(event) ?? msg(str`${volume(traded)} volume`)}${others ? ` · ${msg(str`${others} more`)}` : ''}</span
      >
      ${name ? resultSigns(series?.past ?? [], RESULTS_SHOWN, shown[0]) : html`<span>${results ? categoryName(event.category) : timeWords(event, shown, date)}</span>`}
    </footer>
  </li>`;
}

const chanceText = (market: CardMarket): string => {
  const price = liveChance(market);
  return price ? chance(price) : '–';
};

function matchView(event: Card, results: MatchResult[], path: Path): TemplateResult {
  const markets = results.map(({ market }) => market);
  const winner = results.length > 2 && leaderOf(markets);
  const button = ({ name, market, outcome, look }: MatchResult): TemplateResult =>
    html`<a class="button ${look}" href=${path({ market: market.id, side: outcome })}
      ><span>${name}</span> <b class="live">${priceText(market, outcome)}</b></a
    >`;
  const below = !markets.every(isOver)
    ? html`<div class="picks">${results.map(button)}</div>`
    : winner && !isCancelled(winner)
      ? html`<p class="result">
          ${winner.result ? msg('Result') : winner.stage === 'disputed' ? msg('Disputed') : msg('Proposed')}:
          ${nameOf(winner)}
        </p>`
      : resultView(markets[0]!, `${msg('Result:')} `);
  return html`${scoreboard(event, results)}${below}`;
}

function oneAnswer(market: CardMarket, path: Path, drawsCoin: boolean): TemplateResult {
  if (isOver(market)) return html`${sparkline([market])}${resultView(market, `${msg('Result:')} `)}`;
  const button = (outcome: Outcome): TemplateResult =>
    html`<a class="button ${outcome}" href=${path({ ...(drawsCoin && { market: market.id }), side: outcome })}
      >${sideName(market, outcome)} <b class="live">${priceText(market, outcome)}</b></a
    >`;
  const isNamed = market.up_or_down || market.sides?.length;
  const words = liveChance(market)
    ? isNamed
      ? msg(str`chance of ${sideName(market, 'yes')}`)
      : (!market.series && changeView(market)) || msg('chance')
    : noChanceWords(market);
  return html`<div class="trend">
      <p><b class="live">${chanceText(market)}</b><small>${words}</small></p>
      ${drawsCoin ? coinSparkline(market) : sparkline([market])}
    </div>
    <div class="both">${button('yes')}${button('no')}</div>`;
}

function severalAnswers(markets: CardMarket[], path: Path): TemplateResult {
  const button = (market: CardMarket, outcome: Outcome): TemplateResult =>
    html`<a
      class="button ${outcome}"
      aria-label=${msg(str`Buy ${sideName(undefined, outcome)} of ${nameOf(market)}`)}
      href=${path({ market: market.id, side: outcome })}
      >${sideName(undefined, outcome)}</a
    >`;
  return html`${sparkline(markets)}
    <ul class="leading">
      ${markets.map(
        (market) =>
          html`<li>
            <span>${nameOf(market)}</span>
            ${isOver(market) ? resultView(market) : html`<b class="live">${chanceText(market)}</b>${button(market, 'yes')}${button(market, 'no')}`}
          </li>`,
      )}
    </ul>`;
}

/** Without `label`, a lone YES or NO looks like a button that buys. */
function resultView(market: CardMarket, label = ''): TemplateResult {
  const answer = answerOf(market);
  const tone = isCancelled(market) ? undefined : winnerOf(market.result);
  return html`<p class="result ${tone ?? ''}">${tone ? label : ''}${answer}</p>`;
}
