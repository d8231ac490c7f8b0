// How events and markets are named, and what their prices mean in words.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { now } from '../state/clock';
import type { Card, CardMarket, Event, Market, Outcome, Side, Ticker } from '../state/contract';
import { localTitle } from './local-titles';
import { cents, chance, complement, decimal, playCurrency, shortTime, volume, dollarsDown } from './numbers';
import { isRefunded } from '../state/refunds';
import { initialOf } from './visible-text';
import { generatedName } from './generated';
import { hasCents, odds } from './odds';
import { lineName, lineSide, rangeName } from './line-words';

/** YES and NO, Up and Down, the teams of a match, or the sides of a line. */
export function sideName(
  market: (Pick<Market, 'up_or_down' | 'sides'> & Partial<Pick<Market, 'line'>>) | undefined,
  outcome: Outcome,
): string {
  if (market?.line) return lineSide(market.line, outcome);
  const usual = market?.up_or_down ? { yes: msg('Up'), no: msg('Down') } : { yes: msg('YES'), no: msg('NO') };
  return market?.sides?.[outcome === 'yes' ? 0 : 1] ?? usual[outcome];
}

export const otherSide = (outcome: Outcome): Outcome => (outcome === 'yes' ? 'no' : 'yes');

/** What a ticket trades. Where one of several answers wins, such as a team, YES alone would not say which. */
export function betName(market: Market, outcome: Outcome): string {
  if (market.event_kind === 'independent' || market.sides.length || market.up_or_down) return sideName(market, outcome);
  return outcome === 'yes' ? nameOf(market) : msg(str`NO on ${nameOf(market)}`);
}

/** The name of an event or a market, with its times in the visitor's zone, and in their language if it is generated. */
export const nameOf = ({
  name,
  series,
  line,
  range,
}: Pick<Card, 'name' | 'series'> & Partial<Pick<Market, 'line' | 'range'>>): string =>
  line ? lineName(line) : range ? rangeName(range) : generatedName(localTitle(name, series), Boolean(series));

/** Of an event with one market, the title is whichever name is a question. */
export const titleOf = (event: Card): string =>
  nameOf(event.markets.length === 1 && !/[?？؟]\p{Cf}*$/u.test(event.name.trim()) ? event.markets[0]! : event);

/** The event's name, unless the market has the same. "Draw" means nothing without its match. */
export const eventNameOf = ({
  name,
  event_name: event,
  series,
}: Pick<Market, 'name' | 'event_name'> & Partial<Market>): string =>
  event === name ? '' : nameOf({ name: event, series: series ?? null });

/** The name that the title of an event with one market leaves out. */
export const subtitleOf = (event: Event): string =>
  (event.markets.length === 1 && [event, event.markets[0]!].map(nameOf).find((name) => name !== titleOf(event))) || '';

/** What the markets of an event have traded. */
export const tradedIn = (markets: Market[]): string =>
  msg(str`${volume(markets.reduce((sum, market) => sum + Number(market.volume), 0))} volume`);

/** "starts 18:30" for a match, else "closes 11 Mar" or "closed 11 Mar"; empty without a time. */
export function timeWords(
  { closes_at: end, series }: Card,
  markets: CardMarket[],
  write: (time: number) => string,
): string {
  if (markets.some((market) => market.postponed && !isOver(market))) return msg('postponed');
  const start = !series && markets.find((market) => !isOver(market))?.starts_at;
  if (start) return start > now() ? msg(str`starts ${shortTime(start)}`) : msg(str`started ${shortTime(start)}`);
  if (!end) return '';
  if (markets.every(hasClosed)) return msg(str`closed ${write(end)}`);
  return markets.every(isOver) ? '' : msg(str`closes ${write(end)}`);
}

/** "Bergen v Oslo · Draw" */
export const fullNameOf = (market: Market): string => [eventNameOf(market), nameOf(market)].filter(Boolean).join(' · ');

/** The event's picture, or else its first letter. The title beside it says the same. */
export function pictureView(event: Card): TemplateResult {
  const picture = event.picture ?? event.markets.find((market) => market.picture)?.picture;
  const hue = 160 + (((event.series?.name.length ?? event.id) * 83) % 220); // neighbours differ, and none is brown
  return picture
    ? html`<img class="picture" src=${picture} alt="" loading="lazy" />`
    : html`<span class="picture" aria-hidden="true" .style=${`--hue: ${hue}`}
        >${initialOf(event.category || titleOf(event))}</span
      >`;
}

/** Markets that trade by their chance, then the others by their result. */
export function likeliestFirst<T extends CardMarket>(markets: T[]): T[] {
  const rank = (market: T): number =>
    (isOver(market) ? 0 : 2) + Number(market.result ?? market.proposal?.price ?? chanceOf(market));
  return markets.slice().sort((a, b) => rank(b) - rank(a));
}

/** An event's own markets, and the lines of its match. */
export const allMarkets = <T>({ markets, lines }: { markets: T[]; lines: T[] }): T[] => [...markets, ...lines];

/** Strikes by their distance from an even chance, and other markets as `likeliestFirst` has them. */
export function leadingFirst<T extends CardMarket>(markets: T[]): T[] {
  const distance = (market: T): number => Math.abs(Number(chanceOf(market)) - 0.5);
  const areStrikes = markets.every((market) => market.series && market.event_kind === 'independent' && !isOver(market));
  return areStrikes ? markets.slice().sort((a, b) => distance(a) - distance(b)) : likeliestFirst(markets);
}

/** What a share costs now: what sellers ask. */
export const ask = ({ bid, ask: offer }: Pick<Ticker, 'bid' | 'ask'>, outcome: Outcome): string | null =>
  outcome === 'yes' ? offer : bid && complement(bid);

/** What a share brings now: what buyers pay. */
export const bid = ({ bid: offer, ask: other }: Pick<Ticker, 'bid' | 'ask'>, outcome: Outcome): string | null =>
  outcome === 'yes' ? offer : other && complement(other);

/** The price at which an order would fill now. */
export const offerText = (market: CardMarket, outcome: Outcome, side: Side = 'buy'): string => {
  const price = (side === 'buy' ? ask : bid)(market, outcome);
  return price ? cents(price) : '–';
};

/** The figure on a button that buys. Play money has prices in percent, and there the two sides must add up to 100. */
export function priceText(market: CardMarket, outcome: Outcome): string {
  const offer = ask(market, outcome);
  const price = playCurrency && hasCents() && offer && chanceOf(market);
  if (!price) return offer ? odds(offer) : '–';
  const yes = Math.min(0.99, Math.max(0.01, Math.round(100 * Number(price)) / 100));
  return chance(outcome === 'yes' ? yes : 1 - yes);
}

/** The name of a button in a list of answers. It ends with the button's own text, which voice control looks for. */
export function buyLabel(market: CardMarket, outcome: Outcome): string {
  const side = sideName(undefined, outcome);
  return `${msg(str`Buy ${side} of ${nameOf(market)}`)}: ${side} ${priceText(market, outcome)}`;
}

/** The chance of YES: the last price, as far as present offers agree with it, or their middle before the first trade. */
export function chanceOf({
  last_price: last,
  bid: low,
  ask: high,
}: Pick<Ticker, 'last_price' | 'bid' | 'ask'>): string | null {
  if (last === null) return low && high ? decimal((Number(low) + Number(high)) / 2) : null;
  if (low && Number(low) > Number(last)) return low;
  return high && Number(high) < Number(last) ? high : last;
}

export const hasOffers = ({ bid: low, ask: high }: Pick<Ticker, 'bid' | 'ask'>): boolean => Boolean(low || high);

/** The chance as it is shown. Without offers, the last price may be far from the truth, so there is none. */
export const liveChance = (market: Pick<Ticker, 'last_price' | 'bid' | 'ask'>): string | null =>
  hasOffers(market) ? chanceOf(market) : null;

/** What stands in place of a chance. */
export const noChanceWords = (market: CardMarket): string =>
  market.last_price === null ? msg('No price yet') : msg(str`No offers, last ${chance(market.last_price)}`);

export const hasClosed = ({ state }: CardMarket): boolean => ['closed', 'resolved', 'voided'].includes(state);

/** Whether it shows a result in place of prices. A market with a proposal is only halted until that is final. */
export const isOver = (market: CardMarket): boolean => hasClosed(market) || Boolean(market.proposal);

/** Whether a market must be loaded again. Tickers have its state, but no stage, times, notes or result. */
export const isOutdated = (loaded: Market, fresh: Market): boolean =>
  [loaded.state, fresh.state].includes('halted') ||
  (isOver(fresh) && (loaded.state !== fresh.state || loaded.result === null));

/** The side that a result pays in full, if any. */
export const winnerOf = (result: string | null): Outcome | undefined =>
  result === null ? undefined : Number(result) === 1 ? 'yes' : Number(result) === 0 ? 'no' : undefined;

export const isCancelled = (market: Pick<CardMarket, 'id' | 'state' | 'result'>): boolean =>
  market.state === 'voided' || isRefunded(market);

const outWords = (finalAt?: number | null): string =>
  finalAt ? msg(str`Out, final at ${shortTime(finalAt)}`) : msg('Out');

/** What a market has come to, or is proposed to: YES, NO, or a price between them. */
export const answerOf = (market: Omit<CardMarket, 'proposal'> & Partial<CardMarket>): string => {
  const { result, proposal } = market;
  if (isCancelled(market)) return msg('Cancelled');
  if (result === null && proposal?.cancels) return msg('Being cancelled');
  if (result === null && market.stage === 'out') return outWords(proposal?.final_at);
  const price = result ?? proposal?.price;
  if (!price) return msg('Answer to come');
  const winner = winnerOf(price);
  const answer = winner ? sideName(market, winner) : msg(str`${cents(price)} for ${sideName(market, 'yes')}`);
  return result === null ? `${proposal!.disputed ? msg('Disputed') : msg('Proposed')}: ${answer}` : answer;
};

export const payoutWords = (amount: string): string =>
  Number(amount) ? msg(str`${dollarsDown(amount)} was paid into your cash`) : msg('Your shares did not win');

/** "You won with Bergen"; empty for a payout that is no win, such as that of a cancelled match. */
export function winWords(amount: string, market?: Market): string {
  const winner = market && Number(amount) && !isCancelled(market) && winnerOf(market.result);
  return winner ? msg(str`You won with ${betName(market, winner)}`) : '';
}

export const parlayResult = (paid: string): string =>
  Number(paid) ? msg(str`Your parlay paid ${dollarsDown(paid)}`) : msg('Your parlay did not win');

export function chanceView(market: Market): TemplateResult {
  if (isOver(market)) return html`<p class="chance decided"><b>${answerOf(market)}</b></p>`;
  const price = liveChance(market);
  if (!price)
    return html`<p class="chance">
      ${market.last_price ? html`<small>${noChanceWords(market)}</small>` : html`<b>–</b>`}
    </p>`;
  return html`<p class="chance"><b class="live">${chance(price)}</b>${changeView(market)}</p>`;
}

/** How far the chance beside it has moved. That is not the last price if offers have moved since. */
export function changeView(market: CardMarket): TemplateResult | string {
  if (market.change_24h === null || market.last_price === null) return '';
  const before = Number(market.last_price) - Number(market.change_24h);
  const points = Math.round((Number(chanceOf(market)) - before) * 100);
  if (!points) return '';
  return html`<span class=${points > 0 ? 'up' : 'down'}
    >${msg(str`${points > 0 ? '+' : '−'}${Math.abs(points)} today`)}</span
  >`;
}
