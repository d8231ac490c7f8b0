// The strikes or ranges of a period, the highest first, with the current price in its place among them.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { Market, Outcome } from '../state/contract';
import { livePriceOf, liveFigure } from '../state/live-prices';
import { answerOf, isOver, nameOf, priceText, sideName, liveChance, hasOffers, buyLabel } from '../text/market-words';
import { chance, figure } from '../text/numbers';
import { priceLabel } from './series';

interface Actions {
  chosen: number;
  choose: (market: number) => void;
  buy: (market: number, outcome: Outcome) => void;
}

export const isLadder = (markets: Market[]): boolean =>
  markets.length > 1 &&
  markets.every(({ series, range, price_to_beat: strike, up_or_down }) => series && (range || (strike && !up_or_down)));

/** A strike, or the lower boundary of a range. */
const floorOf = ({ range, price_to_beat: strike }: Market): number => Number((range ? range.low : strike) ?? -Infinity);

export function ladderView(markets: Market[], { chosen, choose, buy }: Actions): TemplateResult {
  const rows = [...markets].sort((one, other) => floorOf(other) - floorOf(one));
  const price = markets.every(isOver) ? undefined : livePriceOf(markets[0]!.series!.name);
  const hasRanges = Boolean(markets[0]!.range);
  const reached = price && rows.find((market) => floorOf(market) <= Number(price.value));
  const now = price ? html`<p class="price-now">${priceLabel(price)} <b class="live">${liveFigure(price)}</b></p>` : '';
  const button = (market: Market, outcome: Outcome): TemplateResult =>
    html`<button
      class="button ${outcome}"
      aria-label=${buyLabel(market, outcome)}
      @click=${() => buy(market.id, outcome)}
    >
      <span>${sideName(undefined, outcome)}</span> <b class="live">${priceText(market, outcome)}</b>
    </button>`;
  const row = (market: Market): TemplateResult => {
    const isReached = market === reached;
    const name = market.range ? nameOf(market) : msg(str`Above ${figure(market.price_to_beat!)}`);
    return html`<li ?data-chosen=${market.id === chosen} ?data-now=${isReached && hasRanges}>
      ${isReached ? now : ''}
      <button class="plain" aria-pressed=${market.id === chosen} @click=${() => choose(market.id)}>
        <b>${name}</b>
        <small class="live"
          >${isOver(market) ? answerOf(market) : liveChance(market) ? chance(liveChance(market)!) : hasOffers(market) ? '' : msg('No offers')}</small
        >
      </button>
      ${isOver(market) ? '' : html`<div class="picks">${button(market, 'yes')}${button(market, 'no')}</div>`}
    </li>`;
  };
  return html`<section>
    <ul class="ladder">
      ${rows.map(row)} ${price && !reached ? html`<li>${now}</li>` : ''}
    </ul>
    ${hasRanges ? html`<small>${msg('A price on a boundary belongs to the range above it.')}</small>` : ''}
  </section>`;
}
