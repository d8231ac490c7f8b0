// What an event's page says about how it is decided.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { Event, Market } from '../state/contract';
import { sourceView } from './event-result';
import { linkedText } from '../text/linked-text';
import { hasClosed, sideName, nameOf, isCancelled, answerOf } from '../text/market-words';
import { closing, dollars, playCurrency } from '../text/numbers';
import { rulesOf } from './text-changes';
import { lazyView, onDemand } from '../parts/on-demand';
import { language } from '../text/language';

const descriptionOf = (event: Event, market: Market): string =>
  (event.markets.length > 1 ? event : market).description || event.description;

function usualSummary(event: Event, market: Market): string {
  if (market.proposal?.cancels || isCancelled(market)) return '';
  if (market.line) return usualSummary(event, { ...event.markets[0]!, line: null }); // The page must not jump when a line is chosen.
  if (playCurrency) return event.kind === 'independent' ? '' : msg('Exactly one answer wins.');
  if (market.sides.length)
    return msg(str`A share of the winning team pays ${dollars(1)}. In a draw, both pay ${dollars(0.5)}.`);
  if (event.kind !== 'independent')
    return msg(str`Exactly one answer wins. Its YES pays ${dollars(1)}, and so does NO of every other answer.`);
  const condition = market.up_or_down ? msg('the price goes up') : msg('it happens');
  return msg(
    str`${sideName(market, 'yes')} pays ${dollars(1)} if ${condition}. Otherwise ${sideName(market, 'no')} pays ${dollars(1)}.`,
  );
}

/** Below the title. */
export function summaryView(event: Event, market: Market): TemplateResult {
  const text = descriptionOf(event, market);
  const own = market.description !== text && market.description;
  return html`<p class="text about">${linkedText(text || usualSummary(event, market))}</p>
    ${own ? html`<p class="text"><b>${nameOf(market)}:</b> ${linkedText(own)}</p>` : ''}`;
}

let matchRules: typeof import('./match-rules') | undefined;

/** The rules of a match are translated once their code has come. Until then, and if it does not, they are English. */
function rulesText(rules: string, market: Market): TemplateResult {
  const english = html`<p class="text" ?data-checked=${Boolean(matchRules)}>${linkedText(rules)}</p>`;
  if (language === 'en' || !market.rules_hash || market.series) return english;
  const load = async (): Promise<unknown> => (matchRules = await onDemand(import('./match-rules')));
  const translation = matchRules?.translatedRules(rules, market.rules_hash);
  if (!matchRules) lazyView('rules of matches', load, () => english);
  if (!translation) return english;
  return html`<p class="text">${linkedText(translation)}</p>
    <details class="changes">
      <summary>${msg('This is a translation. Show the English text, which is binding.')}</summary>
      <div lang="en">${english}</div>
    </details>`;
}

export function rulesView(event: Event, market: Market): TemplateResult {
  const texts = market.source || market.source_url ? market : event; // never one's name with the other's address
  const rules = rulesOf(event, market) || descriptionOf(event, market); // a moderator's details are the rules
  const payout = playCurrency
    ? msg(str`100 right shares pay ${dollars(100)}`)
    : msg(str`each right share pays ${dollars(1)}`);
  const withoutTime = hasClosed(market)
    ? msg('The market is closed.')
    : playCurrency
      ? msg('When a moderator closes it.')
      : msg('When the exchange closes it.');
  return html`<section id="rules">
    <h2>${msg('Rules')}${market.line ? `: ${nameOf(market)}` : ''}</h2>
    ${rules && rulesText(rules, market)}
    <dl class="facts">
      ${
        texts.source || texts.source_url
          ? html`<dt>${msg('Source')}</dt>
              <dd>${sourceView(texts)}</dd>`
          : ''
      }
      ${
        market.starts_at && !market.series
          ? html`<dt>${msg('Start')}</dt>
              <dd>${closing(market.starts_at)}.</dd>`
          : ''
      }
      <dt>${hasClosed(market) ? msg('Trading ended') : msg('Trading ends')}</dt>
      <dd>${market.closes_at ? `${closing(market.closes_at)}.` : withoutTime}</dd>
      <dt>${msg('Payout')}</dt>
      <dd>
        ${market.proposal?.cancels || isCancelled(market) ? answerOf(market) : msg(str`The answer is published after trading has ended. Then ${payout} into your cash.`)}
      </dd>
    </dl>
  </section>`;
}
