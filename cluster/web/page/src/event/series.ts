// Series: their present period, its countdown, and the results of the periods before.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { getShared } from '../state/api';
import { elapsed, now as serverTime } from '../state/clock';
import type { Card, CardMarket, LivePrice, PastPeriod, Series } from '../state/contract';
import { exchange } from '../state/exchange';
import { livePriceOf, liveFigure } from '../state/live-prices';
import { isOver, sideName } from '../text/market-words';
import { duration, figure, shortTime } from '../text/numbers';
import { eventPath } from '../frame/routes';
import { redraw, redrawSoon } from '../parts/view';

const SECOND_MS = 1_000;
const MINUTE_MS = 60_000;
const OLD_MS = 15_000;
const known = new Map<string, { series?: Series; askedAt: number; waits: boolean }>();

export async function loadSeries(name: string, seconds = 1): Promise<Series> {
  const entry = known.get(name) ?? { askedAt: 0, waits: false };
  known.set(name, Object.assign(entry, { askedAt: elapsed(), waits: true }));
  try {
    return (entry.series = await getShared(`/v1/series/${encodeURIComponent(name)}`, seconds));
  } finally {
    entry.waits = false;
    redraw();
  }
}

/** A series as it is now, once it has come. It stays current for as long as something that is rendered asks for it. */
export function seriesOf(name: string): Series | undefined {
  const { series, askedAt = -Infinity, waits = false } = known.get(name) ?? {};
  const now = serverTime();
  // News is looked for often when it has just become due, and then less and less.
  const pause = series ? Math.min(MINUTE_MS, Math.max(SECOND_MS, (now - dueSince(series, now)) / 10)) : 3 * SECOND_MS;
  if (!waits && elapsed() - askedAt >= pause) loadSeries(name).catch(() => undefined);
  redrawSoon(SECOND_MS - (now % SECOND_MS));
  return series;
}

/** Since when the next period, a price to beat or a result is awaited; 0 if nothing is. */
function dueSince({ current, past }: Series, now: number): number {
  const { starts_at: start, ends_at: end } = current.series!;
  if (now >= end) return end;
  if (current.markets.every((market) => isOver(exchange.fresh(market)))) return now - 10 * SECOND_MS;
  if (now >= start && current.markets.some((market) => market.price_to_beat === null && !market.range)) return start;
  return past.find(({ results }) => results.includes(null))?.ends_at ?? 0;
}

/** The price to beat, the current price, and the time that is left. */
export function periodView({ series }: Pick<Card, 'series'>, market: CardMarket): TemplateResult {
  const [now, { starts_at: start, ends_at: end }] = [serverTime(), series!];
  const [term, left] = now < start ? [msg('Starts in'), start - now] : [msg('Ends in'), end - now];
  const isOn = left > 0 && !isOver(market);
  return html`<dl class="period">
    ${
      market.range
        ? ''
        : html`<div>
            <dt>${msg('Price to beat')}</dt>
            <dd>${market.price_to_beat ? figure(market.price_to_beat) : now < start ? msg('At the start') : '–'}</dd>
          </div>`
    }
    ${isOn ? priceView(livePriceOf(series!.name), market.price_to_beat, start) : ''}
    <div>
      <dt>${isOn ? term : msg('Ended')}</dt>
      <dd><span role="timer">${isOn ? duration(left) : shortTime(end)}</span></dd>
    </div>
  </dl>`;
}

/** A price that is not current says so. */
export const priceLabel = ({ time }: LivePrice): string =>
  serverTime() - time < OLD_MS ? msg('Price now') : msg(str`At ${shortTime(time)}`);

/** The current price, and how far it is from the price to beat. */
function priceView(price: LivePrice | undefined, toBeat: string | null, start: number): TemplateResult | string {
  if (!price) return '';
  const places = Math.max(...[price.value, toBeat ?? ''].map((text) => text.split('.')[1]?.length ?? 0));
  const lead = toBeat && price.time >= start ? Number(price.value) - Number(toBeat) : undefined;
  const [sign, tone] = !lead ? ['=', ''] : lead > 0 ? ['▲', 'yes'] : ['▼', 'no'];
  return html`<div>
    <dt>${priceLabel(price)}</dt>
    <dd class="live ${tone}">
      ${liveFigure(price)}
      <small
        >${lead === undefined ? '\u00a0' : `${sign} ${figure(Math.abs(lead).toFixed(Math.min(places, 12)))}`}</small
      >
    </dd>
  </div>`;
}

/** A sign, its words and its colour. */
function resultOf({ results, winner }: PastPeriod, market?: CardMarket): [sign: string, words: string, tone: string] {
  if (!results.length || results.includes(null)) return ['…', msg('Answer to come'), ''];
  const won = results.filter((result) => Number(result) === 1).length;
  if (winner) return ['●', winner, ''];
  if (results.length > 1) return [String(won), msg(str`${won} of ${results.length} YES`), won ? 'yes' : 'no'];
  return won
    ? ['▲', sideName(market, 'yes'), 'yes']
    : Number(results[0])
      ? ['=', msg('Both paid'), '']
      : ['▼', sideName(market, 'no'), 'no'];
}

/** The last results as signs, the newest last. */
export const resultSigns = (past: PastPeriod[], count: number, market?: CardMarket): TemplateResult => {
  const shown = past
    .slice(0, count)
    .reverse()
    .map((period) => resultOf(period, market));
  const label = msg(str`Last results: ${shown.map(([, words]) => words).join(', ') || msg('none yet')}`);
  return html`<span class="signs" role="img" aria-label=${label}
    >${shown.map(([sign, , tone]) => html`<i class=${tone}>${sign}</i>`)}</span
  >`;
};

/** The last results, each a link to its period and evidence, the newest first. */
export const resultLinks = (past: PastPeriod[], market: CardMarket): TemplateResult | string =>
  past.length
    ? html`<section>
        <h2>${msg('Past results')}</h2>
        <ul class="results">
          ${past.map((period) => {
            const [sign, words, tone] = resultOf(period, market);
            return html`<li>
              <a class=${tone} href=${eventPath(period.slug)}
                ><small>${shortTime(period.ends_at)}</small>
                <b
                  >${tone && period.results.length === 1 ? html`<span aria-hidden="true">${sign}</span> ` : ''}${words}</b
                ></a
              >
            </li>`;
          })}
        </ul>
      </section>`
    : '';
