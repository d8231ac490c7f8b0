import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { lazyView, onDemand } from '../parts/on-demand';
import { get } from '../state/api';
import type { Activity, List, Schemas } from '../state/contract';
import { exchange, RECORDED_MS } from '../state/exchange';
import { Loading } from '../parts/loading';
import '../money/money-panel';
import { wayOutView } from '../frame/way-out';
import { logOut } from '../frame/notices';
import { bare, gain, playCurrency, shortAddress, bareDown } from '../text/numbers';
import { joining } from '../play/play';
import './rewards';
import { entitle } from '../frame/routes';
import { tabs } from '../parts/tabs';
import { View } from '../parts/view';
import { REJECTIONS } from '../text/rejections';
import { type Cancellation, loadCancellations } from '../state/cancellations';
import { isInUse } from '../state/attention';
import { withJitter } from '../state/overload';
import { holdings, positionsView } from './positions';
import { recall, remember } from '../frame/history';
import { loadRecord } from '../state/record';

type Portfolio = Schemas['Portfolio'];
type Tab = 'positions' | 'orders' | 'history';

const NOT_RECORDED = ['order_opened', 'order_changed', 'order_waiting', 'delay_ended'];
const VALUES_MS = 5_000; // the account's stream reports neither prices nor what agents do

let activity: typeof import('./activity');

const loadActivity = async (): Promise<unknown> => (activity = await onDemand(import('./activity')));

/** The first page of the history, or a list with one more page. */
async function loadRows(before: List<Activity> | null): Promise<List<Activity>> {
  const page = await loadRecord(before?.next_cursor ?? null);
  return { ...page, data: [...(before?.data ?? []), ...page.data] };
}

/** What the account holds, has ordered and has done, and its deposits and withdrawals. */
@customElement('portfolio-page')
export class PortfolioPage extends View {
  @state() private tab = recall<Tab>('tab') ?? 'positions';
  #valuesTimer?: ReturnType<typeof setInterval>;
  #activity: Activity[] = [];
  #next: string | null = null;
  readonly #history = new Loading(() => this.#loadShown());
  readonly #portfolio = new Loading(() => get('/v1/portfolio'));
  #cancellations: Cancellation[] = [];
  #account?: number | null;
  #historyOf?: number | null;
  #timer?: ReturnType<typeof setTimeout>;
  #hasLaterNews = false; // which the history may still lack when the timer ends
  readonly #heard = ({ kind }: { kind: string }): void => {
    if (NOT_RECORDED.includes(kind)) return;
    if (this.#timer) this.#hasLaterNews = true;
    else this.#readSoon();
  };

  #readSoon(): void {
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      if (this.#hasLaterNews) this.#readSoon();
      this.#hasLaterNews = false;
      if (this.tab === 'history') void this.#history.start();
      if (this.#account) void this.#portfolio.refresh();
    }, withJitter(RECORDED_MS));
  }

  override connectedCallback(): void {
    super.connectedCallback();
    exchange.listeners.add(this.#heard);
    this.#valuesTimer = setInterval(() => {
      const known = this.#portfolio.value;
      const mayMove = known && known.total !== known.cash;
      if (this.#account && (this.#lacksProfit || (isInUse() && mayMove))) void this.#portfolio.refresh();
    }, VALUES_MS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    exchange.listeners.delete(this.#heard);
    clearInterval(this.#valuesTimer);
    clearTimeout(this.#timer);
  }

  protected override willUpdate(): void {
    const account = exchange.session?.account;
    const historyOf = exchange.status?.history ? account : null;
    if (historyOf && historyOf !== this.#historyOf && this.tab === 'history') void this.#history.start();
    this.#historyOf = historyOf;
    if (account === this.#account) return;
    [this.#account, this.#portfolio.value] = [account, undefined];
    if (account) void this.#portfolio.start();
  }

  get #lacksProfit(): boolean {
    return Boolean(exchange.status?.history) && this.#portfolio.value?.profit === null;
  }

  /** After Back or a reload, the history is as long as it was. */
  async #loadShown(): Promise<true> {
    if (!exchange.session?.account) return true; // the first deposit opens it
    let list = await loadRows(null);
    while (list.next_cursor && list.data.length < (recall<number>('rows') ?? 0)) list = await loadRows(list);
    if (playCurrency) this.#cancellations = await loadCancellations(); // after the rows: each is noted before it is paid
    [this.#activity, this.#next] = [list.data, list.next_cursor];
    return true;
  }

  async #showMore(): Promise<void> {
    const list = await loadRows({ data: this.#activity, next_cursor: this.#next });
    [this.#activity, this.#next] = [list.data, list.next_cursor];
    remember('rows', list.data.length);
    this.requestUpdate();
  }

  protected override render(): TemplateResult {
    entitle(msg('Portfolio'));
    const { session, positions, orders } = exchange;
    if (session && !session.address) {
      return html`<h1>${msg('Portfolio')}</h1>
        <p class="empty">
          ${playCurrency ? msg('Join or log in to see your shares, orders and cash.') : msg('Connect a wallet to see your shares, orders and cash.')}<br /><br />
          <button class="main" @click=${() => this.dispatchEvent(new Event('connect', { bubbles: true }))}>
            ${playCurrency ? msg('Join') : msg('Connect wallet')}
          </button>
        </p>`;
    }
    if (playCurrency) joining().catch(() => undefined); // it has the panel
    const named = [...positions, ...orders, ...this.#activity].flatMap(({ market }) => market ?? []);
    void exchange.learn(named).catch(() => undefined);
    const portfolio = this.#account ? this.#portfolio.current() : undefined;
    const held = holdings(positions, portfolio?.holdings ?? []);
    const hasOnlyParlays = !held.length && Number(portfolio?.parlays_value) > 0;
    return html`<div class="split">
      <div>
        <section>
          <h1>${msg('Portfolio')}</h1>
          ${totalsView(this.#portfolio.isKnown ? portfolio : undefined)}
          ${this.#lacksProfit && this.tab !== 'history' ? html`<p class="note">${REJECTIONS.history_behind}</p>` : ''}
          ${tabs('portfolio', msg('Portfolio'), { positions: msg(str`Positions ${held.length || ''}`), orders: msg(str`Open orders ${orders.length || ''}`), history: msg('History') }, this.tab, (tab) => this.#show(tab))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{ positions: () => (hasOnlyParlays ? '' : positionsView(held)), orders: () => html`<open-orders></open-orders>`, history: () => lazyView('history', loadActivity, () => this.#historyView()) }[this.tab]()}
            ${this.#parlaysView()}
          </div>
          ${session?.address ? html`<p class="links">${playCurrency ? '' : html`<span>${msg(str`Wallet ${shortAddress(session.address)}`)}</span>`}<a href="/account">${msg('Your account')}</a><a href="/agents">${msg('Your agents')}</a><button class="plain link" @click=${logOut}>${msg('Log out')}</button></p>` : ''}
          ${wayOutView()}
        </section>
      </div>
      ${playCurrency ? html`<play-panel></play-panel>` : html`<money-panel></money-panel>`}
      ${session?.account ? keyed(session.account, html`<rewards-panel></rewards-panel>`) : ''}
    </div>`;
  }

  #parlaysView(): unknown {
    const account = exchange.status?.parlays && exchange.session?.account;
    if (!account) return '';
    const view = (): TemplateResult => html`<own-parlays ?hidden=${this.tab !== 'positions'}></own-parlays>`;
    return keyed(
      account,
      lazyView('parlays', () => import('../parlay/own-parlays'), view),
    );
  }

  #show(tab: Tab): void {
    remember('tab', (this.tab = tab));
    if (tab === 'history') void this.#history.start();
  }

  #historyView(): TemplateResult {
    if (!exchange.status?.history) return html`<p class="empty">${msg('This exchange keeps no history.')}</p>`;
    if (exchange.session && !exchange.session.account) return activity.activityView([], []);
    return this.#history.show(
      () =>
        html`${activity.activityView(this.#activity, this.#cancellations)}
        ${this.#next ? html`<p class="empty"><button @click=${() => this.#showMore().catch(() => this.#history.start())}>${msg('Show more')}</button></p>` : ''}
        ${this.#cancellations.length ? '' : html`<profit-chart></profit-chart>`}`,
    );
  }
}

function totalsView(portfolio?: Portfolio): TemplateResult {
  const { session, balances, status } = exchange;
  const total = (name: string, value: string, look = ''): TemplateResult =>
    html`<div>
      <dt>${name}</dt>
      <dd class=${look}>${balances || !session?.account ? value : '–'}</dd>
    </div>`;
  const shown = (amount?: string | null): string => (amount ? bareDown(amount) : session?.account ? '–' : bare(0));
  const result = (name: string, amount?: string | null): TemplateResult => {
    const { text, tone } = amount ? gain(Number(amount), bare) : { text: '–', tone: '' };
    return total(name, text, `${tone} live`);
  };
  const ifAny = (name: string, amount?: string): unknown => (Number(amount) ? total(name, shown(amount)) : '');
  const toWin = portfolio?.to_win_is_bound ? msg('To win at most') : msg('To win');
  const hasBets = Number(portfolio?.to_win) || Number(portfolio?.stake);
  return html`<dl class="totals own">
    ${hasBets ? [total(msg('Stake'), portfolio?.stake ? bare(portfolio.stake) : '–'), total(toWin, shown(portfolio?.to_win), 'up')] : ''}
    ${total(msg('All together'), shown(portfolio?.total), 'live')}
    ${status?.history ? result(msg('Profit'), portfolio?.profit) : ''}
    ${Number(portfolio?.agents_profit) ? result(msg('Of that, by your agents'), portfolio?.agents_profit) : ''}
    ${total(msg('Cash to trade with'), bareDown(balances?.cash ?? 0))}
    ${ifAny(msg('Set aside in orders'), balances?.locked)} ${ifAny(msg('In parlays'), portfolio?.parlays_value)}
    ${ifAny(msg('With your agents'), portfolio?.agents_value)}
  </dl>`;
}
