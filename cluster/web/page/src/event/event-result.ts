// What stands in place of the ticket when trading is over: the proposed answer, or the final one and what it paid.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { CardMarket, Described, Market } from '../state/contract';
import { pastBetOf } from '../state/past-bets';
import { answerOf, fullNameOf, isCancelled, sideName, winnerOf, nameOf } from '../text/market-words';
import { closing, dollars, playCurrency } from '../text/numbers';
import { isRefunded } from '../state/refunds';
import { ownResultWords, refundWords, ownReasonWords, stakeAndProfit } from '../text/result-words';
import { withMarkup } from '../text/language';
import { finalWords } from '../text/bet-words';
import { isCancellationOnScreen } from '../frame/last-visit';

/** The answer of an exclusive event that has won, or is proposed to. */
export const leaderOf = <T extends CardMarket>(markets: T[]): T | undefined =>
  markets.find(
    ({ event_kind: kind, result, proposal }) =>
      kind !== 'independent' && winnerOf(result ?? proposal?.price ?? null) === 'yes',
  );

export const sourceView = ({ source, source_url: url }: Described): TemplateResult | string =>
  /^https?:/i.test(url) ? html`<a href=${url} rel="noreferrer nofollow" target="_blank">${source || url}</a>` : source;

function explanation(market: Market): string {
  const { state, result, proposal } = market;
  if (isRefunded(market)) return msg('All bets were refunded.');
  if (result !== null) {
    if (state === 'resolved' && winnerOf(result))
      return msg('Shares of the right answer were paid out into the cash of their owners.');
    const [yes, no] = [dollars(100 * Number(result)), dollars(100 - 100 * Number(result))];
    return msg(
      str`Every 100 shares of ${sideName(market, 'yes')} paid ${yes}, and of ${sideName(market, 'no')} ${no}, whatever they had cost.`,
    );
  }
  if (state === 'resolved' || state === 'voided') return msg('The answer is final. One moment…');
  if (!proposal) return msg('Trading is over. The answer has not been proposed yet.');
  if (proposal.disputed)
    return playCurrency
      ? msg('This result was stopped. A moderator decides again.')
      : msg('The proposed answer is disputed. Somebody else decides.');
  const when = proposal.final_at ? ` ${msg(str`on ${closing(proposal.final_at)}`)}` : '';
  if (proposal.cancels)
    return playCurrency
      ? msg(str`All bets are refunded${when}.`)
      : msg(str`All bets are refunded${when}, unless this is disputed or corrected.`);
  return playCurrency
    ? msg(str`It becomes final${when}, unless a moderator corrects it.`)
    : msg(str`It becomes final${when}, unless this is disputed or corrected.`);
}

/** One of the user's bets: what it has paid, why, and its profit. */
function ownBet(market: Market, isNamed: boolean): TemplateResult | string {
  const bet = market.result !== null && pastBetOf(market.id);
  if (!bet) return '';
  const words = ownResultWords(market) || msg('You sold before the result.');
  const needsName = isNamed && (!bet.payout || (market.event_kind === 'independent' && !market.sides.length));
  return html`<p class="own-bet">
    <b>${needsName ? `${nameOf(market)}: ` : ''}${words}</b> ${bet.payout && ownReasonWords(market)}
    ${bet.stake && html`<br /><small>${stakeAndProfit(bet.stake, bet.profit)}</small>`}
  </p>`;
}

/** What has come of the user's own bets in an event. Shares that wait for their payout are among the holdings. */
function ownResults(markets: Market[]): unknown[] {
  const refunded = markets.filter(isRefunded).map(({ id }) => id);
  // The news above the page may tell the refund already, and twice it would read like two payments.
  const hasRefund = refunded.some((id) => pastBetOf(id)) && !refunded.some(isCancellationOnScreen);
  return [
    hasRefund ? html`<p><b>${refundWords(refunded)}</b></p>` : '',
    markets.filter(({ id }) => !refunded.includes(id)).map((market) => ownBet(market, markets.length > 1)),
  ];
}

/** `rivals` are the answers of the market's own question, and `all` also has a match's lines. */
export function resultView(market: Market, rivals: Market[], all: Market[]): TemplateResult {
  const leader = rivals.length > 1 && !isCancelled(market) && leaderOf(rivals);
  const final = market.result !== null && pastBetOf(market.id)?.payout ? '' : finalWords(market); // the user's own bet says it below
  return html`<section class="panel answer outcome" aria-label=${msg('Answer')}>
    <small>${fullNameOf(market)}</small>
    <h2>${answerOf(market)}</h2>
    ${final && html`<p><b>${final}</b></p>`}
    ${leader ? html`<p>${leader.result ? msg('Winner') : msg('Proposed winner')}: <b>${nameOf(leader)}</b></p>` : ''}
    <p>${explanation(market)}</p>
    ${ownResults(all)} ${market.source ? html`<small>${withMarkup(str`Source: ${sourceView(market)}`)}</small>` : ''}
    <a class="button" href="/portfolio">${msg('Your portfolio')}</a>
  </section>`;
}
