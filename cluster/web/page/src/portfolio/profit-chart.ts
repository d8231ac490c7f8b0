import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { get } from '../state/api';
import { now as serverTime } from '../state/clock';
import type { Profit } from '../state/contract';
import { exchange, RECORDED_MS } from '../state/exchange';
import { Loading } from '../parts/loading';
import { MONEY } from '../parts/price-chart';
import { rangeChoice } from '../parts/tabs';
import type { Point } from '../state/tickers';
import { View } from '../parts/view';
import { withJitter } from '../state/overload';

const DAY_MS = 86_400_000;
const RANGES = { Day: DAY_MS, Week: 7 * DAY_MS, Month: 30 * DAY_MS, All: Infinity };

/** What sales and payouts have brought the account, and when. */
@customElement('profit-chart')
export class ProfitChart extends View {
  @state() private range: keyof typeof RANGES = 'All';
  #age = 0; // of the account's first entry
  #timer?: ReturnType<typeof setTimeout>;
  readonly #profit = new Loading(async () => {
    const now = serverTime();
    return { now, ...(await get(`/v1/profit?from=${Math.max(0, now - RANGES[this.range])}`)) };
  });

  readonly #heard = ({ kind }: { kind: string }): void => {
    if (kind !== 'order_filled' && kind !== 'payout') return;
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      void this.#profit.start();
    }, withJitter(RECORDED_MS));
  };

  override connectedCallback(): void {
    super.connectedCallback();
    exchange.listeners.add(this.#heard);
    void this.#profit.start();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    exchange.listeners.delete(this.#heard);
    clearTimeout(this.#timer);
  }

  protected override render(): TemplateResult {
    return html`<section class="panel profit" aria-label=${msg('Realized profit')}>
      ${this.#profit.show((profit) => this.#view(profit), 2)}
    </section>`;
  }

  #view({ data, now }: Profit & { now: number }): TemplateResult {
    this.#age = Math.max(this.#age, now - (data[0]?.[0] ?? now));
    const start = Number(data[0]?.[1] ?? 0);
    const points: Point[] = [];
    const add = (time: number, sum: number): number =>
      points.push([Math.max(time, (points.at(-1)?.[0] ?? 0) + 1), sum]);
    for (const [time, sum] of data) {
      if (points.length) add(time - 1, points.at(-1)![1]); // profit comes in steps
      add(time, Number(sum) - start);
    }
    if (points.length) add(now, points.at(-1)![1]);
    return html`<div class="bar">
        <h2>${msg('Profit from sales and payouts')}</h2>
        ${rangeChoice('profit-range', RANGES, this.#age, this.range, (range) => {
          this.range = range;
          void this.#profit.start();
        })}
      </div>
      ${
        data.length > 1
          ? html`<price-chart .scale=${MONEY} .lines=${[{ name: msg('Profit'), chosen: true, points }]}></price-chart>
              <small>${msg('Unlike “Profit” above, this leaves out the shares that you still hold.')}</small>`
          : html`<small>${msg('Profit counts here when you sell shares or they are paid out.')}</small>`
      }`;
  }
}
