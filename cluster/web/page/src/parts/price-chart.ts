import { msg, str } from '@lit/localize';
import { html, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import uPlot from 'uplot';
import { bare, chance, gain, timeFormat, when } from '../text/numbers';
import type { Point } from '../state/tickers';
import { View } from './view';

export interface Line {
  name: string;
  points: Point[];
  chosen: boolean;
}

/** How values are written and coloured, and which range shows them. */
export interface Scale {
  write: (value: number) => string;
  limits: (low: number, high: number) => [number, number];
  line: string;
  area: string;
  labelRoom: number;
  /** A value to draw as a dashed line. */
  target?: number;
  /** The end of the time axis, if it is later than the last point. */
  until?: number;
}

const CHANCES: Scale = { write: chance, limits: chanceLimits, line: 'yes', area: 'yes-tint', labelRoom: 48 };
export const MONEY: Scale = {
  write: (value) => gain(value, bare).text,
  limits: (low, high) => uPlot.rangeNum(Math.min(0, low), Math.max(0.01, high), 0.1, true) as [number, number],
  line: 'ink',
  area: 'raised',
  labelRoom: 96,
};

const HEIGHT = { tall: 260, low: 200 };
const LABEL_GAP = 16;
const MINUTE = 60;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const STEPS = [
  ...[1, 2, 5, 10, 30],
  ...[1, 5, 10, 30].map((count) => count * MINUTE),
  ...[1, 2, 4, 6, 12].map((count) => count * HOUR),
  ...[1, 2, 3, 7, 14, 30, 90, 180, 365].map((count) => count * DAY),
]; // between the labels of the time axis
const SMALL = '13px system-ui, sans-serif';
const STRONG = '600 13px system-ui, sans-serif';

type Colors = Record<'tint' | 'line' | 'soft', string> & { ofLines: string[] };

/** Values over time: each line in its own colour with its last value on the axis, the chosen one thicker. */
@customElement('price-chart')
export class PriceChart extends View {
  @property({ attribute: false }) lines: Line[] = [];
  @property({ attribute: false }) scale = CHANCES;
  #plot?: uPlot;
  #shape = '';
  #drawn = '';
  readonly #size = new ResizeObserver(() => this.#plot?.setSize(this.#measure()));

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#size.disconnect();
    this.#plot?.destroy();
    this.#plot = undefined;
  }

  protected override render(): TemplateResult {
    const { write } = this.scale;
    const words = this.lines.map(({ name, points }) => {
      const [first, last] = [points[0], points.at(-1)];
      return first && last
        ? msg(str`${name}: from ${write(first[1])} on ${when(first[0])} to ${write(last[1])} now.`)
        : '';
    });
    return html`<div class="chart" role="img" aria-label=${words.join(' ') || msg('No trades yet')}></div>
      ${
        this.lines.length > 1
          ? html`<ul class="legend" aria-hidden="true">
              ${this.lines.map(({ name }, index) => html`<li class="answer-${index + 1}">${name}</li>`)}
            </ul>`
          : ''
      }`;
  }

  protected override updated(_changes: PropertyValues): void {
    const place = this.querySelector<HTMLElement>('.chart')!;
    const colors = this.#colors();
    const shape = JSON.stringify([colors, this.scale, this.lines.map(({ name, chosen }) => [name, chosen])]);
    const drawn = JSON.stringify(this.lines.map(({ points }) => [points.length, points[0], points.at(-1)]));
    if (shape === this.#shape && drawn === this.#drawn && this.#plot) return;
    const data = uPlot.join(
      this.lines.map(({ points }) => [points.map(([time]) => time / 1000), points.map(([, value]) => value)]),
    );
    if (shape === this.#shape && this.#plot) this.#plot.setData(data);
    else {
      this.#plot?.destroy();
      this.#plot = new uPlot(this.#options(colors), data, place);
      this.#size.observe(place);
    }
    this.#shape = shape;
    this.#drawn = drawn;
  }

  #measure(): { width: number; height: number } {
    const place = this.querySelector<HTMLElement>('.chart')!;
    return { width: place.clientWidth, height: innerWidth < 760 ? HEIGHT.low : HEIGHT.tall };
  }

  /** A canvas knows no custom properties. */
  #colors(): Colors {
    const read = (name: string): string => {
      this.style.color = `var(--${name})`;
      return getComputedStyle(this).color;
    };
    const colors = {
      ofLines: this.lines.map((_, index) => read(this.lines.length > 1 ? `answer-${index + 1}` : this.scale.line)),
      tint: read(this.scale.area),
      line: read('line'),
      soft: read('soft'),
    };
    this.style.color = '';
    return colors;
  }

  #options(colors: Colors): uPlot.Options {
    const alone = this.lines.length === 1;
    const { target } = this.scale;
    const axis = { stroke: colors.soft, font: SMALL, ticks: { show: false } };
    return {
      ...this.#measure(),
      padding: [8, 0, 0, 0],
      legend: { show: false },
      cursor: { y: false, points: { size: 8 }, drag: { setScale: false } },
      scales: {
        x: { range: (_, first, last) => [first, Math.max(last, (this.scale.until ?? 0) / 1000)] },
        y: { range: (_, low, high) => this.scale.limits(low, high) },
      },
      axes: [
        {
          ...axis,
          grid: { show: false },
          space: 100,
          incrs: STEPS,
          size: 32,
          gap: 10,
          values: (plot, splits, _, __, step) =>
            splits.map((time) => (cutOff(plot, time) ? '' : timeLabel(time * 1000, step))),
        },
        {
          ...axis,
          side: 1,
          size: this.scale.labelRoom,
          gap: 8,
          grid: { stroke: colors.line, width: 1 },
          splits: (_, __, low, high) => [low, (low + high) / 2, high],
          values: (plot, splits) => splits.map((value) => (this.#covered(plot, value) ? '' : this.scale.write(value))),
        },
      ],
      series: [
        {},
        ...this.lines.map(({ chosen, name }, index): uPlot.Series => ({
          label: name,
          stroke: colors.ofLines[index],
          width: chosen ? (alone ? 2.5 : 3) : 1.5,
          fill: alone ? colors.tint : undefined,
          ...(target !== undefined && { fillTo: target }),
          points: { show: false },
          spanGaps: true,
        })),
      ],
      hooks: {
        draw: [(plot) => this.#drawTarget(plot, colors), (plot) => this.#markEnds(plot, colors)],
        setCursor: [(plot) => this.#tell(plot)],
      },
    };
  }

  /** Whether the label of the present chance takes the place of the axis' own. */
  #covered({ scales, height }: uPlot, value: number): boolean {
    const { min = 0, max = 1 } = scales.y!;
    const distances = this.lines.map(({ points }) => Math.abs(value - (points.at(-1)?.[1] ?? Infinity)));
    return (height * Math.min(...distances)) / (max! - min!) < 1.25 * LABEL_GAP;
  }

  #drawTarget(plot: uPlot, colors: Colors): void {
    if (this.scale.target === undefined) return;
    const [{ ctx, bbox }, ratio] = [plot, devicePixelRatio];
    const y = plot.valToPos(this.scale.target, 'y', true);
    ctx.save();
    Object.assign(ctx, { strokeStyle: colors.soft, fillStyle: colors.soft, lineWidth: 1.5 * ratio });
    Object.assign(ctx, { font: scaled(SMALL), textAlign: 'right', textBaseline: 'bottom' });
    ctx.setLineDash([5 * ratio, 4 * ratio]);
    ctx.stroke(new Path2D(`M${bbox.left} ${y}h${bbox.width}`));
    ctx.fillText(msg('Price to beat'), bbox.left + bbox.width, y - 4 * ratio);
    ctx.restore();
  }

  /** Puts a dot where each line ends, and its value on the axis. Labels that would overlap move apart. */
  #markEnds(plot: uPlot, colors: Colors): void {
    const [{ ctx, bbox }, ratio] = [plot, devicePixelRatio];
    const ends = this.lines
      .flatMap(({ points }, index) => points.slice(-1).map(([time, value]) => ({ time, value, index })))
      .sort((a, b) => b.value - a.value);
    ctx.save();
    Object.assign(ctx, { font: scaled(STRONG), textAlign: 'left', textBaseline: 'middle' });
    let free = -Infinity;
    for (const { time, value, index } of ends) {
      const y = plot.valToPos(value, 'y', true);
      const place = Math.max(y, free);
      free = place + LABEL_GAP * ratio;
      ctx.fillStyle = colors.ofLines[index]!;
      ctx.beginPath();
      ctx.arc(plot.valToPos(time / 1000, 'x', true), y, 4 * ratio, 0, 2 * Math.PI);
      ctx.fill();
      ctx.fillText(this.scale.write(value), bbox.left + bbox.width + 8 * ratio, place);
    }
    ctx.restore();
  }

  /** Shows time and chance under the pointer. */
  #tell(plot: uPlot): void {
    const { idx, left } = plot.cursor;
    const chosen = this.lines.findIndex((line) => line.chosen) + 1;
    const value = idx == null ? null : plot.data[chosen]?.[idx];
    let label = plot.over.querySelector<HTMLElement>('.hint');
    if (!label) {
      label = document.createElement('span');
      label.className = 'hint';
      plot.over.append(label);
    }
    label.hidden = value == null;
    if (value == null || idx == null) return;
    label.textContent = `${this.scale.write(value)} · ${when(plot.data[0][idx]! * 1000)}`;
    const room = plot.over.clientWidth - label.offsetWidth;
    label.style.left = `${Math.max(0, Math.min(room, (left ?? 0) - label.offsetWidth / 2))}px`;
  }
}

/** The smallest range of two round steps that has room for the lines. */
function chanceLimits(lowest: number, highest: number): [number, number] {
  const [low, high] = [100 * lowest, 100 * highest];
  for (const step of [5, 10, 25]) {
    const start = Math.max(0, step * (Math.ceil(low / step) - 1)); // below the line, which would hide on the axis
    if (high <= start + 2 * step && start + 2 * step <= 100) return [start / 100, (start + 2 * step) / 100];
  }
  return [0, 1];
}

const scaled = (font: string): string => font.replace('13px', `${13 * devicePixelRatio}px`);

/** Whether a label at this time would begin before the chart does. */
const cutOff = (plot: uPlot, time: number): boolean => plot.valToPos(time, 'x') < 40;

const labels = {
  second: timeFormat({ timeStyle: 'medium' }),
  hour: timeFormat({ timeStyle: 'short' }),
  day: timeFormat({ day: 'numeric', month: 'short' }),
  month: timeFormat({ month: 'short', year: 'numeric' }),
};
const timeLabel = (time: number, step: number): string =>
  labels[step < MINUTE ? 'second' : step < DAY ? 'hour' : step < 28 * DAY ? 'day' : 'month'].format(time);
