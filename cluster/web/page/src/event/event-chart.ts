import { msg, str } from '@lit/localize';
import { html, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { getShared, isHistoryBehind } from '../state/api';
import { elapsed, now as serverTime } from '../state/clock';
import { coinChart } from './coin-chart';
import type { Candle, Market } from '../state/contract';
import { exchange } from '../state/exchange';
import {
  answerOf,
  chanceOf,
  changeView,
  hasClosed,
  isOver,
  sideName,
  nameOf,
  liveChance,
  noChanceWords,
  winnerOf,
} from '../text/market-words';
import { chance } from '../text/numbers';
import { bars } from '../parts/loading';
import '../parts/price-chart';
import { resumptions } from '../state/resuming';
import { choice, rangeChoice } from '../parts/tabs';
import type { Point } from '../state/tickers';
import { View } from '../parts/view';
import { REJECTIONS } from '../text/rejections';
import { withJitter } from '../state/overload';
import { withMarkup } from '../text/language';

const MINUTE_MS = 60_000;
const DAY_MS = 1_440 * MINUTE_MS;
const RANGES = { Hour: 60 * MINUTE_MS, Day: DAY_MS, Week: 7 * DAY_MS, Month: 30 * DAY_MS, All: 3_650 * DAY_MS };
const INTERVALS = { '1s': 1, '10s': 10, '1m': 60, '5m': 300, '15m': 900, '1h': 3_600, '6h': 21_600, '1d': 86_400 };
const MOST_CANDLES = 750;
type Range = keyof typeof RANGES;
const MOST_LINES = 5; // more cannot be told apart
const ASK_AGAIN_MS = 5_000;
const GROWS_EVERY_MS = 1_000;

interface Candles {
  step: number;
  loadedAt: number;
  data: Record<number, Candle[]>;
}
const NO_CANDLES: Candles = { step: MINUTE_MS, loadedAt: 0, data: {} };

/** The chance of each answer over time, and now. */
@customElement('event-chart')
export class EventChart extends View {
  @property({ attribute: false }) markets: Market[] = [];
  @property({ attribute: false }) chosen!: Market;
  @state() private range: Range = 'All';
  @state() private subject: 'price' | 'chance' = 'price';
  #age = 0; // of the oldest point
  @state() private candles = NO_CANDLES;
  #wanted = '';
  #isBehind = false;
  #isLoading = false;

  /** The chosen market and the most likely others. */
  get #shown(): Market[] {
    const likely = [...this.markets].sort((a, b) => Number(chanceOf(b)) - Number(chanceOf(a)));
    return [this.chosen, ...likely.filter(({ id }) => id !== this.chosen.id)].slice(0, MOST_LINES);
  }

  protected override willUpdate(_changes: PropertyValues): void {
    const ids = this.#shown.map(({ id }) => id).sort((a, b) => a - b);
    const wanted = `${ids} ${this.range} ${resumptions()}`;
    if (wanted === this.#wanted) return;
    [this.#wanted, this.#isLoading] = [wanted, true];
    const end = endOf(this.chosen);
    void loadCandles(ids, end - RANGES[this.range], end, isOver(this.chosen) && end === this.chosen.closes_at)
      .then((candles) => {
        this.#isBehind = false;
        return candles;
      })
      .catch((error) => {
        this.#isBehind = isHistoryBehind(error);
        if (exchange.status?.history)
          setTimeout(() => wanted === this.#wanted && (this.#wanted = ''), withJitter(ASK_AGAIN_MS));
        return NO_CANDLES; // the last trades are drawn
      })
      .then((candles) => {
        if (wanted !== this.#wanted) return;
        [this.candles, this.#isLoading] = [candles, false];
        this.requestUpdate();
      });
  }

  protected override render(): TemplateResult {
    const { chosen, markets } = this;
    const price = liveChance(chosen);
    const now = isOver(chosen)
      ? html`<p class="now"><b>${answerOf(chosen)}</b></p>`
      : price
        ? html`<p class="now">
            ${withMarkup(str`${html`<b class="live">${chance(price)}</b>`} chance of ${sideName(chosen, 'yes')} ${chosen.series ? '' : changeView(chosen)}`)}
          </p>`
        : html`<p class="now">${noChanceWords(chosen)}</p>`;
    // The chart of an ended bet with two named sides is that of the side which stands above it.
    const hasSides = markets.length === 1 && (chosen.sides.length > 0 || chosen.up_or_down);
    const showsNo = hasSides && winnerOf(chosen.result ?? chosen.proposal?.price ?? null) === 'no';
    // In the order of their numbers, so that a line keeps its colour when chances or the choice change.
    const lines = this.#shown
      .sort((a, b) => a.id - b.id)
      .map((market) => ({
        name: showsNo ? sideName(market, 'no') : nameOf(market),
        chosen: market === chosen,
        points: pointsOf(market, this.candles, RANGES[this.range]).map(([time, yes]): Point => [
          time,
          showsNo ? 1 - yes : yes,
        ]),
      }));
    if (this.range === 'All')
      this.#age = endOf(chosen) - Math.min(...lines.map(({ points }) => points[0]?.[0] ?? Infinity));
    const coin = coinChart(chosen);
    const showsCoin = coin && this.subject === 'price';
    return html`<section aria-label=${msg(str`${showsCoin ? msg('Price') : msg('Chance')} over time`)}>
      <div class="bar">
        ${markets.length > 1 ? html`<h2>${msg('Chances')}</h2>` : now}
        ${showsCoin ? '' : rangeChoice<Range>('range', RANGES, this.#age, this.range, (range) => (this.range = range))}
        ${coin ? choice('subject', msg('Chart of'), { price: msg('Price'), chance: msg('Chance') }, this.subject, (one) => (this.subject = one)) : ''}
      </div>
      ${
        showsCoin
          ? coin
          : this.#isBehind
            ? html`<p class="empty" role="status">${REJECTIONS.history_behind}</p>`
            : lines.some(({ points }) => points.length)
              ? html`<price-chart .lines=${lines}></price-chart>`
              : this.#withoutLines()
      }
    </section>`;
  }

  #withoutLines(): TemplateResult {
    if (this.#shown.every(({ last_price: last }) => last === null))
      return html`<p class="empty">${msg('No trades yet')}</p>`;
    return this.#isLoading ? bars(4) : html`<p class="empty">${msg('The chart is not available.')}</p>`;
  }
}

/** Where a market's line ends: at its close, or where data ends. */
function endOf(market: Market): number {
  const heard = serverTime() - (elapsed() - exchange.stream.heard);
  return Math.min(
    (hasClosed(market) && market.closes_at) || Infinity,
    Math.ceil(heard / GROWS_EVERY_MS) * GROWS_EVERY_MS,
  );
}

/** Loads the finest candles that fit. A market that is younger than the range gets finer ones. */
async function loadCandles(
  markets: number[],
  from: number,
  to: number,
  hasEnded: boolean,
  coarser?: Candles,
): Promise<Candles> {
  const fits = ([, seconds]: [string, number]): boolean => to - from <= MOST_CANDLES * seconds * 1_000;
  const [interval, seconds] = Object.entries(INTERVALS).find(fits) ?? ['1d', INTERVALS['1d']];
  const step = seconds * 1_000;
  if (coarser && step >= coarser.step) return coarser;
  // The address has no present time, so that visitors share the answer.
  const query = `markets=${markets}&interval=${interval}&from=${from - (from % step)}${hasEnded ? `&to=${to}` : ''}`;
  const { data } = await getShared(`/v1/candles?${query}`, Math.min(30, seconds));
  const first = Math.min(...Object.values(data).map((candles) => candles[0]?.[0] ?? Infinity));
  const found = { step, loadedAt: to, data };
  return first === Infinity ? found : loadCandles(markets, Math.max(from, first), to, hasEnded, found);
}

/** The candles, what the page has seen since, and the present price. A line has two points or none, and its times rise. */
function pointsOf(market: Market, { data, step, loadedAt }: Candles, range: number): Point[] {
  const [candles, end] = [data[market.id] ?? [], endOf(market)];
  const trades = exchange.trades.get(market.id)?.slice().reverse() ?? [];
  const before: Point[] = candles[0]
    ? [
        [candles[0][0], Number(candles[0][1])],
        // The last candle was not complete when it was loaded.
        ...candles.map(([time, , , , close]): Point => [Math.min(time + step, loadedAt), Number(close)]),
      ]
    : trades.map(({ time, price }) => [time, Number(price)]);
  const seen = exchange.tickers.trail(market.id);
  const all = [...before.filter(([time]) => time < (seen[0]?.[0] ?? Infinity)), ...seen];
  const points: Point[] = [];
  const add = (time: number, price: number): void => {
    const last = points.at(-1);
    if (last && time - last[0] > 1.5 * GROWS_EVERY_MS && (time - last[0] > 1.5 * step || time > loadedAt))
      points.push([time - 1, last[1]]); // no trade, no change
    points.push([Math.max(time, (last?.[0] ?? 0) + 1), price]);
  };
  const start = Math.max(
    0,
    all.findLastIndex(([time]) => time <= end - range),
  );
  for (const [time, price] of all.slice(start)) if (time <= end) add(Math.max(time, end - range), price);
  const isOut = market.stage === 'out'; // its last price would stand above the rivals that can still win
  const last = isOut ? '0' : isOver(market) ? market.last_price : chanceOf(market);
  if (points.length) add(end, last === null ? points.at(-1)![1] : Number(last));
  return points;
}
