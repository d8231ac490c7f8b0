// The values of the series' sources and the scores of matches, while something that is rendered asks for one.
import { getShared } from './api';
import { elapsed, now } from './clock';
import type { Channels, LivePrice, Schemas, Score } from './contract';
import { exchange } from './exchange';
import type { Point } from './tickers';
import { redraw } from '../parts/view';
import { figure } from '../text/numbers';

const UNUSED_MS = 15_000;
const RELOAD_MS = 120_000; // the server thins out what the stream has added meanwhile
const RETRY_MS = 10_000;

/** Returns a function that subscribes to a channel, and keeps the subscription for as long as it is called. */
function whileUsed<C extends keyof Channels>(channel: C, receive: (message: Channels[C]) => void): () => void {
  let leave: (() => void) | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  return () => {
    leave ??= exchange.stream.subscribe(channel, undefined, (message) => {
      receive(message);
      redraw();
    });
    clearTimeout(timer);
    timer = setTimeout(() => {
      leave?.();
      leave = undefined;
    }, UNUSED_MS);
  };
}

const prices = new Map<string, LivePrice>();
const scores = new Map<number, Score>();
const courses = new Map<string, { start: number; points: Point[]; dueAt: number; usedAt: number }>();
const followPrices = whileUsed('live_prices', ({ data }) => data.forEach((one) => prices.set(one.series, one)));
const followScores = whileUsed('scores', ({ data }) => data.forEach((one) => scores.set(one.event, one)));

export function livePriceOf(series: string): LivePrice | undefined {
  followPrices();
  return prices.get(series);
}

const places = new Map<string, number>();

/** A source leaves out zeros at the end. A price that ticks keeps the most decimals that it has had. */
export function liveFigure({ series, value }: LivePrice): string {
  places.set(series, Math.max(places.get(series) ?? 0, value.split('.')[1]?.length ?? 0));
  return figure(value, places.get(series));
}

export function scoreOf(event: number): Score | undefined {
  followScores();
  return scores.get(event);
}

/** A chart begins a little before its period, so that a new period does not begin with an empty one. */
export const chartStart = ({ starts_at: start, ends_at: end }: Schemas['SeriesPeriod']): number =>
  start - Math.round((end - start) / 4);

/** The values of a source during a period: those that the server has kept, and then those from the stream. */
export function courseOf(period: Schemas['SeriesPeriod']): Point[] {
  const [{ name, ends_at: end }, start] = [period, chartStart(period)];
  const known = courses.get(name);
  const points = known?.points.filter(([time]) => time >= start && time <= end) ?? [];
  const isCurrent = known?.start === start && elapsed() - known.usedAt < UNUSED_MS;
  const course = isCurrent ? known : { start, points, dueAt: 0, usedAt: 0 };
  courses.set(name, Object.assign(course, { usedAt: elapsed() }));
  if (elapsed() >= course.dueAt && !document.hidden) {
    course.dueAt = elapsed() + RELOAD_MS;
    getShared(`/v1/series/${encodeURIComponent(name)}/prices?from=${start}&to=${end}`, 2).then(
      ({ data }) => {
        const newer = course.points.filter(([time]) => time > (data.at(-1)?.[0] ?? 0));
        course.points = [...data.map(([time, value]): Point => [time, Number(value)]), ...newer];
        redraw();
      },
      () => (course.dueAt = elapsed() + RETRY_MS),
    );
  }
  const live = now() <= end && livePriceOf(name);
  if (live && live.time > (course.points.at(-1)?.[0] ?? start) && live.time <= end)
    course.points.push([live.time, Number(live.value)]);
  return course.points;
}
