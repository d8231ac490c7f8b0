// What stands in place of the ticket when trading is over: the proposed answer, or the final one and what it paid.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { CardMarket, Described, Market } from '../state/contract';
import { pastBetOf } from '../state/past-bets';
import { answerOf, fullNameOf, isCancelled, sideName, winnerOf, nameOf } from '../text/market-words';
import { closing, dollars, playCurrency } from '../text/numbers';
import { isRefunded } from '../state/refunds';
import { ownResultWords, refundWords } from '../text/result-words';
import { withMarkup } from '../text/language';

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

/** What has come of the user's own bets in an event. Shares that wait for their payout are among the holdings. */
function ownResults(markets: Market[]): string[] {
  const refunded = markets.filter(isRefunded).map(({ id }) => id);
  const named = (market: Market): string =>
    markets.length > 1 && market.event_kind === 'independent' ? `${nameOf(market)}: ` : '';
  const results = markets
    .filter((market) => market.result !== null && !refunded.includes(market.id))
    .flatMap((market) => (ownResultWords(market) ? named(market) + ownResultWords(market) : []));
  return refunded.filter((id) => pastBetOf(id)).length ? [refundWords(refunded), ...results] : results;
}

export function resultView(market: Market, markets: Market[]): TemplateResult {
  const leader = markets.length > 1 && !isCancelled(market) && leaderOf(markets);
  return html`<section class="panel answer outcome" aria-label=${msg('Answer')}>
    <small>${fullNameOf(market)}</small>
    <h2>${answerOf(market)}</h2>
    ${leader ? html`<p>${leader.result ? msg('Winner') : msg('Proposed winner')}: <b>${nameOf(leader)}</b></p>` : ''}
    <p>${explanation(market)}</p>
    ${ownResults(markets).map((words) => html`<p><b>${words}</b></p>`)}
    ${market.source ? html`<small>${withMarkup(str`Source: ${sourceView(market)}`)}</small>` : ''}
    <a class="button" href="/portfolio">${msg('Your portfolio')}</a>
  </section>`;
}
