// A match: its teams, its score and clock, and what can be bought for each result.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { now } from '../state/clock';
import type { Card, CardMarket, Outcome, Score } from '../state/contract';
import { scoreOf } from '../state/live-prices';
import { isOver, nameOf } from '../text/market-words';
import { shortTime } from '../text/numbers';
import { initialOf } from '../text/visible-text';
import { periodName } from '../text/generated';

export interface MatchResult {
  name: string;
  market: CardMarket;
  outcome: Outcome;
  /** The class that colours its button. */
  look: string;
}

/** The home team, perhaps a draw, and the away team. Nothing if the event is no match. */
export function resultsOf(name: string, markets: CardMarket[]): MatchResult[] | undefined {
  const [home, draw, away] = markets;
  if (markets.length === 1 && home!.sides.length)
    return (['yes', 'no'] as const).map((outcome, index) => ({
      name: home!.sides[index]!,
      market: home!,
      outcome,
      look: outcome,
    }));
  const isMatch = markets.length === 3 && home!.event_kind !== 'independent' && draw!.name === 'Draw';
  if (!isMatch || !name.startsWith(`${home!.name} v ${away!.name}`)) return undefined;
  return markets.map((market, index) => ({
    name: nameOf(market),
    market,
    outcome: 'yes',
    look: `answer-${index + 1}`,
  }));
}

/** "1 – 0": the score that has decided a market, or else the present one. */
export function goalsOf(market: CardMarket, live?: Score): string {
  const score = (isOver(market) && market.final_score) || live;
  return score && score.home_score !== null && score.away_score !== null
    ? `${score.home_score} – ${score.away_score}`
    : '';
}

export function statusView(market: CardMarket, score?: Score): TemplateResult | string {
  if (score?.status === 'finished' || (isOver(market) && market.final_score)) return msg('Final');
  if (isOver(market)) return msg('Closed');
  if (score && now() > score.stale_at) return msg(str`As of ${shortTime(score.time)}`);
  if (score?.status === 'suspended') return msg('Interrupted');
  if (score)
    return html`<span class="on-air">${msg('Live')}</span>
      ${score.clock}${score.period && html`<small>${periodName(score.period)}</small>`}`;
  if (market.postponed) return msg('Postponed');
  return market.starts_at
    ? market.starts_at > now()
      ? shortTime(market.starts_at)
      : msg(str`Began ${shortTime(market.starts_at)}`)
    : '';
}

export function scoreboard({ id }: Card, results: MatchResult[]): TemplateResult {
  const [home, away, score] = [results[0]!, results.at(-1)!, scoreOf(id)];
  const team = ({ name, look }: MatchResult) =>
    html`<p class="team ${look}">
      <span class="picture" aria-hidden="true">${initialOf(name)}</span><bdi>${name}</bdi>
    </p>`;
  const isOld = score && score.status !== 'finished' && now() > score.stale_at;
  return html`<div class="scoreboard" role="group" aria-label=${msg('Score')}>
    ${team(home)}
    <p class="score" ?data-old=${isOld}>
      <b class="live">${goalsOf(home.market, score) || 'v'}</b>
      <span>${statusView(home.market, score)}</span>
    </p>
    ${team(away)}
  </div>`;
}
