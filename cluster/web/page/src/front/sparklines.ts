// The small charts of cards. They come after the cards, in one request, and may be missing.
import { html, svg, type TemplateResult } from 'lit';
import { ascending, getShared } from '../state/api';
import type { CardMarket } from '../state/contract';
import { exchange } from '../state/exchange';
import { courseOf } from '../state/live-prices';
import { chanceOf, isOver } from '../text/market-words';
import { redraw } from '../parts/view';

const AT_ONCE = 200;
const KEPT_MS = 60_000;
const LEAST_SPAN = 0.1; // a move of one cent must not look like a crash
const [WIDTH, HEIGHT] = [100, 40];
const known = new Map<number, { prices: number[]; askedAt: number }>();
const wanted: number[] = [];
let keptMs = KEPT_MS; // the shortest time of those that are wanted

function pricesOf(market: CardMarket): number[] {
  const line = known.get(market.id) ?? { prices: [], askedAt: -Infinity };
  const period = market.series ? market.series.ends_at - market.series.starts_at : Infinity;
  const ownKeptMs = Math.min(KEPT_MS, period / 20);
  if (exchange.status?.history && performance.now() - line.askedAt > ownKeptMs) {
    if (line.askedAt > -Infinity) keptMs = Math.min(keptMs, ownKeptMs);
    known.set(market.id, Object.assign(line, { askedAt: performance.now() }));
    if (wanted.push(market.id) === 1) setTimeout(load);
  }
  const now = market.stage === 'out' ? '0' : isOver(market) ? market.result : chanceOf(market);
  const prices = now === null ? line.prices : [...line.prices, Number(now)];
  return prices.length === 1 ? [...prices, ...prices] : prices;
}

async function load(): Promise<void> {
  for (const [market, { askedAt }] of known) if (performance.now() - askedAt > 10 * KEPT_MS) known.delete(market);
  const markets = ascending(wanted.splice(0, AT_ONCE));
  const seconds = Math.ceil(keptMs / 2_000);
  keptMs = KEPT_MS;
  if (wanted.length) setTimeout(load);
  const { data } = await getShared(`/v1/sparklines?markets=${markets}`, seconds).catch(() => ({
    data: {},
  }));
  for (const [market, prices] of Object.entries(data))
    known.set(Number(market), { prices: prices.map(Number), askedAt: performance.now() });
  redraw();
}

/** The chances of some markets over time. The first one stands out. */
export function sparkline(markets: CardMarket[]): TemplateResult {
  const lines = markets.map(pricesOf);
  const [low, high] = [Math.min(...lines.flat()), Math.max(...lines.flat())];
  const [middle, span] = [(low + high) / 2, Math.max(LEAST_SPAN, high - low)];
  const path = (prices: number[]): string =>
    prices
      .map((price, index) => [(WIDTH * index) / (prices.length - 1), HEIGHT * (0.5 - (0.9 * (price - middle)) / span)])
      .map(([x, y], index) => `${index ? 'L' : 'M'}${x!.toFixed(1)} ${y!.toFixed(1)}`)
      .join('');
  const [first = [], ...others] = lines;
  return html`<svg class="spark" viewBox="0 0 ${WIDTH} ${HEIGHT}" preserveAspectRatio="none" aria-hidden="true">
    ${first.length && !others.length ? svg`<path class="area" d="${path(first)}V${HEIGHT}H0z"/>` : ''}
    ${others.map((prices) => svg`<path class="other" d="${path(prices)}"/>`)} ${svg`<path d="${path(first)}"/>`}
  </svg>`;
}

/** The price of a coin against the price to beat. Without values of its source, it is the chance over time. */
export function coinSparkline(market: CardMarket): TemplateResult {
  const points = market.series && market.price_to_beat ? courseOf(market.series) : [];
  if (points.length < 2) return sparkline([market]);
  const target = Number(market.price_to_beat);
  const values = [target, ...points.map(([, value]) => value)];
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const [start, [end, last]] = [points[0]![0], points.at(-1)!];
  const x = (time: number): string => ((0.97 * WIDTH * (time - start)) / (end - start)).toFixed(1);
  const y = (value: number): string => (HEIGHT * (0.9 - (0.8 * (value - low)) / (high - low || 1))).toFixed(1);
  const line = points.map(([time, value], index) => `${index ? 'L' : 'M'}${x(time)} ${y(value)}`).join('');
  return html`<svg
    class="spark ${last < target ? 'no' : 'yes'}"
    viewBox="0 0 ${WIDTH} ${HEIGHT}"
    preserveAspectRatio="none"
    aria-hidden="true"
  >
    <path class="area" d="${line}V${y(target)}H0z" />
    <path class="target" d="M0 ${y(target)}H${WIDTH}" />
    <path d=${line} />
    <path class="dot" d="M${x(end)} ${y(last)}h0" />
  </svg>`;
}
