// An event as a card for another site, or as an overlay for a stream.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { site } from '../frame/site';
import { qrCode } from '../parts/qr-code';
import type { Card, CardMarket, Outcome, Schemas } from '../state/contract';
import { isOver, nameOf, sideName, timeWords, titleOf, liveChance, winnerOf } from '../text/market-words';
import { chance, date, volume, shortTime } from '../text/numbers';
import { now } from '../state/clock';
import { meaningOf, finalWords } from '../text/bet-words';

const DAY_MS = 86_400_000;

interface Setting {
  link: string;
  isOverlay: boolean;
  /** Why the figures are old. */
  trouble: string;
}

interface Answer {
  name: string;
  market: CardMarket;
  outcome: Outcome;
  /** The class that colours its bar. */
  look: string;
}

/** Both sides of a single market, the three results of a match, or else the leading answers. */
function answersOf(card: Card, chosen: CardMarket | null): Answer[] {
  const first = chosen ?? card.markets[0];
  if (first && (chosen || card.market_count === 1))
    return (['yes', 'no'] as const).map((outcome) => ({
      name: sideName(first, outcome),
      market: first,
      outcome,
      look: outcome,
    }));
  const markets = card.match_markets?.length ? card.match_markets : card.markets;
  return markets.map((market, at) => ({ name: nameOf(market), market, outcome: 'yes', look: `answer-${at + 1}` }));
}

/** The result, the proposed result or the chance; null if there is none. The two sides add up to 100%. */
function shareOf({ market, outcome }: Answer): number | null {
  const price = isOver(market) ? (market.result ?? market.proposal?.price) : liveChance(market);
  if (!price) return null;
  const exact = Number(price);
  const yes = exact < 0.01 || exact > 0.99 ? exact : Math.round(100 * exact) / 100;
  return outcome === 'yes' ? yes : 1 - yes;
}

/** A day says nothing about a market that closes within it. */
const closeWords = (time: number): string => (Math.abs(time - now()) < DAY_MS ? shortTime(time) : date(time));

function stateWords(card: Card, markets: CardMarket[], isVoid: (market: CardMarket) => boolean): string {
  if (!markets.length || !markets.every(isOver)) return timeWords(card, markets, closeWords);
  if (markets.every(isVoid)) return msg('Cancelled');
  if (markets.every(({ result }) => result !== null)) return msg('Result');
  const proposal = markets.find((market) => market.result === null && market.proposal)?.proposal;
  if (proposal?.cancels) return msg('Being cancelled');
  return proposal ? (proposal.disputed ? msg('Disputed') : msg('Proposed')) : msg('Answer to come');
}

export function embedView(embed: Schemas['Embed'], setting: Setting): TemplateResult {
  const { card, market: chosen, score, play_currency: play, refunded } = embed;
  const answers = answersOf(card, chosen);
  const markets = [...new Set(answers.map(({ market }) => market))];
  const isVoid = ({ id, state }: CardMarket): boolean => state === 'voided' || refunded.includes(id);
  const row = (answer: Answer): TemplateResult => {
    const share = isVoid(answer.market) || answer.market.proposal?.cancels ? null : shareOf(answer);
    const none = isOver(answer.market) || answer.market.last_price === null ? '–' : msg('No offers');
    const figure = answer.market.stage === 'out' ? msg('Out') : share === null ? none : chance(share);
    const hasWon = share === 1 && answer.market.result !== null;
    return html`<li class=${answer.look} .style=${`--share: ${100 * (share ?? 0)}%`}>
      <bdi>${hasWon ? '✓ ' : ''}${answer.name}</bdi><b>${figure}</b>
    </li>`;
  };
  const others = chosen ? 0 : card.market_count - markets.length;
  const [first] = markets;
  const isLive = score && score.home_score !== null && score.status === 'playing' && now() < score.stale_at;
  const side = (chosen?.line && winnerOf(chosen.result)) || 'yes';
  const meaning = first && !isVoid(first) && (chosen ? meaningOf(chosen, side) : finalWords(first));
  const facts = [
    isLive && !markets.every(isOver)
      ? `${msg('Live')} ${score.home_score}–${score.away_score}`
      : stateWords(card, markets, isVoid),
    others && msg(str`${others} more`),
    play ? msg('Play money') : Number(card.volume) && msg(str`${volume(card.volume)} volume`),
  ];
  return html`<a
    class="embed"
    href=${setting.link}
    target="_blank"
    rel="noopener"
    ?data-old=${Boolean(setting.trouble)}
  >
    <h1 dir="auto">
      ${titleOf(card)}${chosen && card.market_count + card.lines.length > 1 ? ` · ${nameOf(chosen)}` : ''}
    </h1>
    <ul>
      ${answers.map(row)}
      ${meaning ? html`<li class="meaning">${chosen ? `${sideName(chosen, side)}: ` : ''}${meaning}</li>` : ''}
    </ul>
    ${setting.isOverlay ? qrCode(setting.link, site.name) : ''}
    <footer>
      <span>${setting.trouble || facts.filter(Boolean).join(' · ')}</span>
      <b>${setting.isOverlay ? location.host : `${site.name} ›`}</b>
    </footer>
  </a>`;
}
