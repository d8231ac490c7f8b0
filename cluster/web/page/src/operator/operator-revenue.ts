import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { get } from '../state/api';
import { now } from '../state/clock';
import type { Schemas } from '../state/contract';
import { ActingView } from '../parts/acting-view';
import { downloadCsv } from '../parts/download';
import { Loading } from '../parts/loading';
import { count, dollars, fee, gain, typed } from '../text/numbers';
import { choice } from '../parts/tabs';
import { figure, notesView, pairsView, table } from './operator-parts';

type Figures = Schemas['FiguresView'];

const EVERY_MS = 60_000;
const PERIODS = { '1': 'Today', '7': '7 days', '30': '30 days', '365': 'Year' };

/** What the exchange has traded, earned, spent and taken in, by day and by market. */
@customElement('operator-revenue')
export class OperatorRevenue extends ActingView {
  @state() private days: keyof typeof PERIODS = '7';
  #timer?: ReturnType<typeof setInterval>;
  readonly #revenue = new Loading(() => get(`/v1/operator/revenue?days=${this.days}`));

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
        <h2 id="revenue-title">Daily report</h2>
        ${choice('revenue-days', 'Period', PERIODS, this.days, choose)}
      </div>
      ${this.#revenue.show(revenueView)}
      <p class="revenue-files">
        ${this.button('Days as CSV', () => this.#download('days'))}
        ${this.button('Markets as CSV', () => this.#download('markets'))}
      </p>
      ${this.alert()}
    </section>`;
  }

  async #download(rows: 'days' | 'markets'): Promise<void> {
    const query = `days=${this.days}&table=${rows}&decimal_comma=${typed(0.5).includes(',')}`;
    const { csv } = await get(`/v1/operator/revenue/csv?${query}`);
    downloadCsv(`report-${rows}-${new Date(now()).toISOString().slice(0, 10)}.csv`, [csv]);
  }
}

function revenueView({ total, days, markets, rewards, flagged, notes }: Schemas['RevenueView']): TemplateResult {
  if (!days.length) return html`<p class="empty">Nothing happened in this period.</p>`;
  const [hasMaker, hasGas] = [total.maker !== null, total.gas_eth !== null];
  const head = ['Volume', 'Net', ...(hasMaker ? ['Maker'] : [])];
  const traded = ({ volume, net, maker }: Figures): unknown[] => [
    dollars(volume),
    html`<b>${dollars(net)}</b>`,
    ...(maker === null ? [] : [result(maker)]),
  ];
  const byDay = days.map(({ day, figures }) => [
    day,
    ...traded(figures),
    ...[figures.deposits, figures.withdrawals].map((amount) => dollars(amount)),
    ...[figures.new_users, figures.returning_users].map((users) => count(users)),
    ...(hasGas ? [figures.gas_eth] : []),
  ]);
  const byMarket = markets.map(({ name, event_name: event, figures }) => [
    html`${name}${name.includes(event) ? '' : html`<small>${event}</small>`}`,
    ...traded(figures),
    count(figures.users),
    ...[figures.fees, figures.rebates].map((amount) => dollars(amount)),
  ]);
  const ofDays = ['Deposits', 'Withdrawals', 'New users', 'Returning', ...(hasGas ? ['Gas, ETH'] : [])];
  return html`<dl class="totals">
      ${figure('Volume, at face value', dollars(total.volume))} ${figure('Fees after rebates', fee(total.net))}
      ${figure('Rebates', fee(total.rebates))} ${rewards === null ? '' : figure('Cost of rewards', fee(rewards))}
      ${hasGas ? figure('Gas', `${total.gas_eth} ETH`) : ''}
      ${hasMaker ? figure('Market maker, realized', result(total.maker!)) : ''}
      ${figure('Deposits', dollars(total.deposits))} ${figure('Withdrawals', dollars(total.withdrawals))}
      ${figure('New users', count(total.new_users))} ${figure('Returning users', count(total.returning_users))}
    </dl>
    ${notesView(notes)} ${pairsView('Wallets that mostly trade with each other', flagged, true)}
    ${table('By day', ['Day (UTC)', ...head, ...ofDays], byDay)}
    ${table('Top markets', ['Market', ...head, 'Users', 'Fees', 'Rebates'], byMarket)}`;
}

const result = (value: string): TemplateResult => html`<span class=${gain(value).tone}>${gain(value).text}</span>`;
