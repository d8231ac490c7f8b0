import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { get } from '../state/api';
import { Loading } from '../parts/loading';
import { count, dollars, fee, gain, shares } from '../text/numbers';
import { choice } from '../parts/tabs';
import { View } from '../parts/view';

interface Figures {
  fees: string;
  rebates: string;
  net: string;
  maker: string | null;
  shares: string;
  users: number;
}
interface Revenue {
  total: Figures;
  days: { day: string; figures: Figures }[];
  markets: { market: number; name: string; event_name: string; figures: Figures }[];
  rewards: string | null;
}

const EVERY_MS = 60_000;
const PERIODS = { '1': 'Today', '7': '7 days', '30': '30 days', '365': 'Year' };

/** What the exchange has earned, by day and by market. */
@customElement('operator-revenue')
export class OperatorRevenue extends View {
  @state() private days: keyof typeof PERIODS = '7';
  #timer?: ReturnType<typeof setInterval>;
  readonly #revenue = new Loading(() => get<Revenue>(`/v1/operator/revenue?days=${this.days}`));

  override connectedCallback(): void {
    super.connectedCallback();
    void this.#revenue.start();
    this.#timer = setInterval(() => this.#revenue.start(), EVERY_MS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearInterval(this.#timer);
  }

  protected override render(): TemplateResult {
    const choose = (days: keyof typeof PERIODS): void => {
      this.days = days;
      void this.#revenue.start();
    };
    return html`<section aria-labelledby="revenue-title">
      <div class="revenue-head">
        <h2 id="revenue-title">Revenue</h2>
        ${choice('revenue-days', 'Period', PERIODS, this.days, choose)}
      </div>
      ${this.#revenue.show(revenueView)}
    </section>`;
  }
}

function revenueView({ total, days, markets, rewards }: Revenue): TemplateResult {
  if (!days.length && !Number(rewards)) return html`<p class="empty">Nothing was traded in this period.</p>`;
  const hasMaker = total.maker !== null;
  const figure = (name: string, value: unknown): TemplateResult =>
    html`<div>
      <dt>${name}</dt>
      <dd>${value}</dd>
    </div>`;
  const byMarket = markets.map(({ name, event_name: event, figures }): Row => {
    return [html`${name}${event === name ? '' : html`<small>${event}</small>`}`, figures];
  });
  const byDay = days.map(({ day, figures }): Row => [day, figures]);
  return html`<dl class="totals">
      ${figure('Fees after rebates', fee(total.net))} ${figure('Rebates', fee(total.rebates))}
      ${rewards === null ? '' : figure('Cost of rewards', fee(rewards))}
      ${hasMaker ? figure('Market maker, realized', result(total.maker!)) : ''}
      ${figure('Shares traded', shares(total.shares))} ${figure('Active users', count(total.users))}
    </dl>
    ${table('By day', 'Day (UTC)', byDay, hasMaker)} ${table('Top markets', 'Market', byMarket, hasMaker)}`;
}

type Row = [TemplateResult | string, Figures];

const result = (value: string): TemplateResult => html`<span class=${gain(value).tone}>${gain(value).text}</span>`;

function table(title: string, first: string, rows: Row[], hasMaker: boolean): TemplateResult {
  return html`<h3>${title}</h3>
    <div class="revenue-table" role="region" aria-label=${title} tabindex="0">
      <table class="wide">
        <thead>
          <tr>
            <th>${first}</th>
            <th>Net</th>
            ${hasMaker ? html`<th>Maker</th>` : ''}
            <th>Shares</th>
            <th>Users</th>
            <th>Fees</th>
            <th>Rebates</th>
          </tr>
        </thead>
        <tbody>
          ${rows.map(
            ([name, one]) =>
              html`<tr>
                <td>${name}</td>
                <td><b>${dollars(one.net)}</b></td>
                ${one.maker === null ? '' : html`<td>${result(one.maker)}</td>`}
                <td>${shares(one.shares)}</td>
                <td>${count(one.users)}</td>
                <td>${dollars(one.fees)}</td>
                <td>${dollars(one.rebates)}</td>
              </tr>`,
          )}
        </tbody>
      </table>
    </div>`;
}
