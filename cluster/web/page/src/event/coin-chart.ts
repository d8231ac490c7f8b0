// The chart of a price market: the value of its source against the price to beat.
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { now } from '../state/clock';
import type { Market } from '../state/contract';
import { courseOf } from '../state/live-prices';
import { figure } from '../text/numbers';
import type { Scale } from '../parts/price-chart';

const DIGITS = 6;
const DIGIT_PIXELS = 9;

/** Nothing while too few values of the source are known. */
export function coinChart({ series, price_to_beat: toBeat }: Market): TemplateResult | undefined {
  const points = series ? courseOf(series) : [];
  if (points.length < 2) return undefined;
  const [first, last] = [points[0]![0], points.at(-1)![1]];
  const target = toBeat ? Number(toBeat) : undefined;
  const middle = target ?? last;
  const places = Math.min(12, Math.max(0, DIGITS - 1 - Math.floor(Math.log10(Math.abs(middle) || 1))));
  const write = (value: number): string => figure(value.toFixed(places));
  const side = last < middle ? 'no' : 'yes';
  const scale: Scale = {
    write,
    // The target is in the middle, so that above and below are equally easy to see.
    limits: (low, high) => {
      const reach = 1.15 * Math.max(high - middle, middle - low, 10 ** -places);
      return [middle - reach, middle + reach];
    },
    line: side,
    area: `${side}-tint`,
    labelRoom: 12 + DIGIT_PIXELS * write(middle).length,
    target,
    // The axis reaches to the period's end, unless that would squeeze the line into a corner.
    until: series!.ends_at - first < 6 * (now() - first) ? series!.ends_at : undefined,
  };
  return html`<price-chart .scale=${scale} .lines=${[{ name: msg('Price'), chosen: true, points }]}></price-chart>`;
}
