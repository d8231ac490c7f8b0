import { html, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import uPlot from 'uplot';
import { bare, chance, gain, timeFormat, when } from './numbers';
import type { Point } from './tickers';
import { View } from './view';

export interface Line {
  name: string;
  points: Point[];
  chosen: boolean;
}

/** How values are written and coloured, and which range shows them. */
interface Scale {
  write: (value: number) => string;
  limits: (low: number, high: number) => [number, number];
  line: string;
  area: string;
  labelRoom: number;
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
const NAMES = { wide: 140, narrow: 100 }; // room for them at the right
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

/** Values over time: each line in its own colour and named where it ends, the chosen one thicker. */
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
      return first && last ? `${name}: from ${write(first[1])} on ${when(first[0])} to ${write(last[1])} now.` : '';
    });
    return html`<div class="chart" role="img" aria-label=${words.join(' ') || 'No trades yet'}></div>`;
  }

  protected override updated(_changes: PropertyValues): void {
    const place = this.querySelector<HTMLElement>('.chart')!;
    const colors = this.#colors();
    const shape = JSON.stringify([colors, this.lines.map(({ name, chosen }) => [name, chosen])]);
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
    const axis = { stroke: colors.soft, font: SMALL, ticks: { show: false } };
    return {
      ...this.#measure(),
      padding: [8, alone ? 0 : nameRoom(), 0, 0],
      legend: { show: false },
      cursor: { y: false, points: { size: 8 }, drag: { setScale: false } },
      scales: { y: { range: (_, low, high) => this.scale.limits(low, high) } },
      axes: [
        {
          ...axis,
          grid: { show: false },
          space: 100,
          incrs: STEPS,
          size: 28,
          values: (plot, splits, _, __, step) =>
            splits.map((time) => (cutOff(plot, time) ? '' : timeLabel(time * 1000, step))),
        },
        {
          ...axis,
          side: 1,
          size: alone ? this.scale.labelRoom : 0,
          gap: 8,
          grid: { stroke: colors.line, width: 1 },
          splits: (_, __, low, high) => [low, (low + high) / 2, high],
          values: (plot, splits) =>
            splits.map((value) => (alone && !this.#covered(plot, value) ? this.scale.write(value) : '')),
        },
      ],
      series: [
        {},
        ...this.lines.map(({ chosen, name }, index): uPlot.Series => ({
          label: name,
          stroke: colors.ofLines[index],
          width: chosen ? (alone ? 2.5 : 3) : 1.5,
          fill: alone ? colors.tint : undefined,
          points: { show: false },
          spanGaps: true,
        })),
      ],
      hooks: { draw: [(plot) => this.#nameEnds(plot, colors, alone)], setCursor: [(plot) => this.#tell(plot)] },
    };
  }

  /** Whether the label of the present chance takes the place of the axis' own. */
  #covered({ scales, height }: uPlot, value: number): boolean {
    const { min = 0, max = 1 } = scales.y!;
    const last = this.lines[0]?.points.at(-1)?.[1] ?? NaN;
    return (height * Math.abs(value - last)) / (max! - min!) < LABEL_GAP;
  }

  /** Writes names, or the present chance, where the lines end. Labels that would overlap move apart. */
  #nameEnds(plot: uPlot, colors: Colors, alone: boolean): void {
    const { ctx, bbox } = plot;
    const ratio = devicePixelRatio;
    const ends = this.lines
      .flatMap(({ name, points, chosen }, index) => {
        const last = points.at(-1);
        return last
          ? [
              {
                text: `${alone ? '' : `${name} `}${this.scale.write(last[1])}`,
                y: plot.valToPos(last[1], 'y', true),
                chosen,
                color: colors.ofLines[index]!,
              },
            ]
          : [];
      })
      .sort((a, b) => a.y - b.y);
    ctx.save();
    ctx.textBaseline = 'middle';
    ctx.textAlign = 'left';
    let free = -Infinity;
    for (const { text, y, chosen, color } of ends) {
      const place = Math.max(y, free);
      free = place + LABEL_GAP * ratio;
      ctx.font = (chosen ? STRONG : SMALL).replace('13px', `${13 * ratio}px`);
      const x = bbox.left + bbox.width + 8 * ratio;
      ctx.fillStyle = color;
      ctx.fillText(shorten(ctx, text, (nameRoom() - 8) * ratio), x, place);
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

const nameRoom = (): number => (innerWidth < 760 ? NAMES.narrow : NAMES.wide);

/** Whether a label at this time would begin before the chart does. */
const cutOff = ({ scales }: uPlot, time: number): boolean =>
  time - scales.x!.min! < 0.04 * (scales.x!.max! - scales.x!.min!);

const labels = {
  second: timeFormat({ timeStyle: 'medium' }),
  hour: timeFormat({ timeStyle: 'short' }),
  day: timeFormat({ day: 'numeric', month: 'short' }),
  month: timeFormat({ month: 'short', year: 'numeric' }),
};
const timeLabel = (time: number, step: number): string =>
  labels[step < MINUTE ? 'second' : step < DAY ? 'hour' : step < 28 * DAY ? 'day' : 'month'].format(time);

function shorten(ctx: CanvasRenderingContext2D, text: string, width: number): string {
  if (ctx.measureText(text).width <= width) return text;
  const end = text.slice(text.lastIndexOf(' '));
  let name = text.slice(0, -end.length);
  while (name && ctx.measureText(`${name}…${end}`).width > width) name = name.slice(0, -1);
  return `${name}…${end}`;
}
