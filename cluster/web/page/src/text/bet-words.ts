// What wins a bet, and the score or price that has decided it. Embeds use this too.
import { msg, str } from '@lit/localize';
import type { CardMarket, Outcome } from '../state/contract';
import { lineCondition, lineNeed } from './line-words';
import { isCancelled, isOver, nameOf, sideName, winnerOf } from './market-words';
import { figure, shares } from './numbers';

/** The final prices with which a side wins, as words that follow "a final price"; empty for other markets. */
function winningPrices({ range, price_to_beat: strike }: CardMarket, outcome: Outcome): string {
  const [low, high] = [range?.low && figure(range.low), range?.high && figure(range.high)];
  const [below, from] = [(limit: string) => msg(str`below ${limit}`), (limit: string) => msg(str`of ${limit} or more`)];
  if (low && high)
    return outcome === 'yes' ? msg(str`from ${low} to below ${high}`) : msg(str`below ${low}, or of ${high} or more`);
  if (low) return (outcome === 'yes' ? from : below)(low);
  if (high) return (outcome === 'yes' ? below : from)(high);
  if (!strike) return '';
  return outcome === 'yes' ? msg(str`above ${figure(strike)}`) : below(figure(strike));
}

/** What must happen for a side to win. It is empty if the question says that itself. */
export function conditionOf(market: CardMarket, outcome: Outcome): string {
  if (market.line) return lineCondition(market.line, outcome);
  const prices = winningPrices(market, outcome);
  return prices && msg(str`You win with a final price ${prices}.`);
}

/** The same after the result. */
function needOf(market: CardMarket, outcome: Outcome): string {
  if (market.line) return lineNeed(market.line, outcome);
  const prices = winningPrices(market, outcome);
  return prices && msg(str`You needed a final price ${prices}.`);
}

/** "Owls won 1–0." or "The final price was 99,712.50." It is empty if no source has decided the market. */
export function finalWords(market: CardMarket): string {
  const { final_score: score, final_value: value, price_to_beat: strike } = market;
  if (!isOver(market)) return '';
  if (value && strike && Number(value) === Number(strike))
    return msg(str`The final price was exactly ${figure(value)}, and the rules say who wins then.`);
  if (value) return msg(str`The final price was ${figure(value)}.`);
  if (!score) return '';
  const { home, away, home_score: one, away_score: other } = score;
  if (one === other) return msg(str`The match ended ${one}–${other}.`);
  return msg(str`${one > other ? home : away} won ${Math.max(one, other)}–${Math.min(one, other)}.`);
}

/** What wins a bet while it is open, and afterwards why it has won or lost. */
export function meaningOf(market: CardMarket, outcome: Outcome): string {
  if (isCancelled(market) || market.proposal?.cancels) return '';
  const price = market.result ?? market.proposal?.price;
  if (!price) return conditionOf(market, outcome);
  // A result that pays both sides does not follow from the condition.
  return [finalWords(market), winnerOf(price) && needOf(market, outcome)].filter(Boolean).join(' ');
}

/** "200 Up", or "200 YES on 99,600 to 99,800": a range's name after a number would read as one figure. */
export const sharesName = (market: CardMarket | undefined, outcome: Outcome, count: string | number): string =>
  market?.range
    ? msg(str`${shares(count)} ${sideName(market, outcome)} on ${nameOf(market)}`)
    : `${shares(count)} ${sideName(market, outcome)}`;
