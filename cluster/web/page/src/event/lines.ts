// The lines of a match. Each is a row with two buttons.
import { html, type TemplateResult } from 'lit';
import type { CardMarket } from '../state/contract';
import { answerOf, isOver, nameOf, sideName, hasOffers } from '../text/market-words';
import type { MatchResult } from './match';
import { msg } from '@lit/localize';

/** `button` draws one side, as it does for the match's winner. */
export function linesView(
  lines: readonly CardMarket[],
  button: (side: MatchResult) => TemplateResult,
  ended = (market: CardMarket): unknown => answerOf(market),
): TemplateResult | string {
  if (!lines.length) return '';
  const sides = (market: CardMarket): TemplateResult[] =>
    (['yes', 'no'] as const).map((outcome) =>
      button({ name: sideName(market, outcome), market, outcome, look: outcome }),
    );
  return html`<ul class="lines">
    ${lines.map(
      (market) =>
        html`<li>
          <small>${nameOf(market)}${isOver(market) || hasOffers(market) ? '' : ` · ${msg('No offers')}`}</small>
          ${isOver(market) ? html`<p>${ended(market)}</p>` : html`<div class="picks">${sides(market)}</div>`}
        </li>`,
    )}
  </ul>`;
}
