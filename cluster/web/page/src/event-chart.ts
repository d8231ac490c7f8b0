import { html, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { get } from './api';
import type { Candle, Market } from './contract';
import { exchange } from './exchange';
import { answerOf, chanceOf, changeView, isOver } from './market-words';
import { chance } from './numbers';
import './price-chart';
import { choice } from './tabs';
import { View } from './view';

const MINUTE_MS = 60_000;
const DAY_MS = 1_440 * MINUTE_MS;
const RANGES = { Day: DAY_MS, Week: 7 * DAY_MS, Month: 30 * DAY_MS, All: 3_650 * DAY_MS };
const INTERVALS = { '1m': 1, '5m': 5, '15m': 15, '1h': 60, '6h': 360, '1d': 1_440 }; // in minutes
const MOST_CANDLES = 750;
type Range = keyof typeof RANGES;
const MOST_LINES = 5; // more cannot be told apart
const GROWS_EVERY_MS = 1_000;

interface Candles {
  step: number;
  data: Record<number, Candle[]>;
}
const NO_CANDLES: Candles = { step: MINUTE_MS, data: {} };

/** The chance of each answer over time, and now. */
@customElement('event-chart')
export class EventChart extends View {
  @property({ attribute: false }) markets: Market[] = [];
  @property({ attribute: false }) chosen!: Market;
  @state() private range: Range = 'Month';
  @state() private candles = NO_CANDLES;
  #wanted = '';

  /** The chosen market and the most likely others. */
  get #shown(): Market[] {
    const likely = [...this.markets].sort((a, b) => Number(chanceOf(b)) - Number(chanceOf(a)));
    return [this.chosen, ...likely.filter(({ id }) => id !== this.chosen.id)].slice(0, MOST_LINES);
  }

  protected override willUpdate(_changes: PropertyValues): void {
    const ids = this.#shown.map(({ id }) => id).sort();
    const wanted = `${ids} ${this.range}`;
    if (wanted === this.#wanted) return;
    this.#wanted = wanted;
    void loadCandles(ids, Date.now() - RANGES[this.range])
      .catch(() => NO_CANDLES) // the last trades are drawn
      .then((candles) => wanted === this.#wanted && (this.candles = candles));
  }

  protected override render(): TemplateResult {
    const { chosen, markets } = this;
    const price = chanceOf(chosen);
    const now = isOver(chosen)
      ? html`<p class="now"><b>${answerOf(chosen)}</b></p>`
      : html`<p class="now"><b class="live">${price ? chance(price) : '–'}</b> chance of YES ${changeView(chosen)}</p>`;
    const lines = this.#shown.map((market) => ({
      name: market.name,
      chosen: market === chosen,
      points: pointsOf(market, this.candles.data[market.id] ?? [], this.candles.step),
    }));
    const ranges: Record<Range, string> = { Day: 'Day', Week: 'Week', Month: 'Month', All: 'All' };
    return html`<section aria-label="Chance over time">
      <div class="bar">
        ${markets.length > 1 ? html`<h2>Chances</h2>` : now}
        ${choice<Range>('range', 'Time shown', ranges, this.range, (range) => (this.range = range))}
      </div>
      ${
        lines.some(({ points }) => points.length)
          ? html`<price-chart .lines=${lines}></price-chart>`
          : html`<p class="empty">No trades yet</p>`
      }
    </section>`;
  }
}

/** Loads the finest candles that fit. A market that is younger than the range gets finer ones. */
async function loadCandles(markets: number[], from: number, coarser?: Candles): Promise<Candles> {
  const fits = ([, minutes]: [string, number]): boolean => Date.now() - from <= MOST_CANDLES * minutes * MINUTE_MS;
  const [interval, minutes] = Object.entries(INTERVALS).find(fits) ?? ['1d', INTERVALS['1d']];
  const step = minutes * MINUTE_MS;
  if (coarser && step >= coarser.step) return coarser;
  const { data } = await get<Pick<Candles, 'data'>>(`/v1/candles?markets=${markets}&interval=${interval}&from=${from}`);
  const first = Math.min(...Object.values(data).map((candles) => candles[0]?.[0] ?? Infinity));
  return first === Infinity ? { step, data } : loadCandles(markets, Math.max(from, first), { step, data });
}

/** The candles, the trades since, and the present price. A line has two points or none, and its times rise. */
function pointsOf(market: Market, candles: Candle[], step: number): [time: number, chance: number][] {
  const points: [number, number][] = [];
  const add = (time: number, price: string): void => {
    const before = points.at(-1);
    if (before && time - before[0] > 1.5 * step) points.push([time - step, before[1]]); // no trade, no change
    points.push([Math.max(time, (before?.[0] ?? 0) + 1), Number(price)]);
  };
  const trades = exchange.trades.get(market.id)?.toReversed() ?? [];
  const now = Math.ceil(exchange.stream.heard / GROWS_EVERY_MS) * GROWS_EVERY_MS; // the line ends where data ends
  const closed = isOver(market) ? market.closes_at : null;
  const start = candles[0]?.[0] ?? (trades[0] && trades[0].time - (trades[0].time % MINUTE_MS));
  if (start === undefined) return points;
  const end = closed && closed > start ? closed : now;
  add(start, candles[0]?.[1] ?? trades[0]!.price);
  // The last candle was not complete when it was loaded.
  for (const [time, , , , close] of candles.slice(0, -1)) if (time + step < end) add(time + step, close);
  for (const { time, price } of trades) if (time > points.at(-1)![0]) add(time, price);
  const last = isOver(market) ? market.last_price : chanceOf(market);
  add(end, last ?? String(points.at(-1)![1]));
  return points;
}
