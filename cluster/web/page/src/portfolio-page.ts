import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { type Agent, agents } from './agents';
import { get } from './api';
import { approvals, loadApprovals } from './approvals';
import type { Activity, List, Market, Outcome, Position } from './contract';
import { exchange, RECORDED_MS } from './exchange';
import { Loading } from './loading';
import { answerOf, bid, isOver, sideName, winnerOf, worthOf } from './market-words';
import './money-panel';
import { logOut } from './notices';
import { average, bare, cents, gain, playCurrency, shortAddress, when } from './numbers';
import { marketLink, sharesView } from './open-orders';
import { joining } from './play';
import './profit-chart';
import './public-positions';
import './rewards';
import { entitle } from './routes';
import { tabs } from './tabs';
import { View } from './view';

type Tab = 'positions' | 'orders' | 'history';
interface Holding {
  market: number;
  outcome: Outcome;
  held: number;
  paid: number | null;
  now: number | null;
}

const AGENTS_MS = 10_000; // the account's stream does not report what agents do

const valueOf = ({ subaccount }: Agent): number => Number(subaccount.cash) + Number(subaccount.positions_value);
const readAgents = (): void => void loadApprovals().catch(() => undefined);

/** What the account holds, has ordered and has done, and its deposits and withdrawals. */
@customElement('portfolio-page')
export class PortfolioPage extends View {
  @state() private tab: Tab = 'positions';
  #agentsTimer?: ReturnType<typeof setInterval>;
  #activity: Activity[] = [];
  #next: string | null = null;
  readonly #history = new Loading(() => this.#load(null));
  #timer?: ReturnType<typeof setTimeout>;
  readonly #heard = ({ kind }: { kind: string }): void => {
    if (kind === 'transfer') readAgents();
    if (this.tab !== 'history' || this.#timer) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      void this.#history.start();
    }, RECORDED_MS);
  };

  override connectedCallback(): void {
    super.connectedCallback();
    exchange.listeners.add(this.#heard);
    if (approvals()) readAgents(); // otherwise the login does
    this.#agentsTimer = setInterval(() => document.hidden || !agents()?.some(valueOf) || readAgents(), AGENTS_MS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    exchange.listeners.delete(this.#heard);
    clearInterval(this.#agentsTimer);
  }

  async #load(cursor: string | null): Promise<true> {
    const { data, next_cursor: next } = await get<List<Activity>>(
      `/v1/activity${cursor ? `?cursor=${encodeURIComponent(cursor)}` : ''}`,
    );
    this.#activity = cursor ? [...this.#activity, ...data] : data;
    this.#next = next;
    this.requestUpdate();
    return true;
  }

  protected override render(): TemplateResult {
    entitle('Portfolio');
    const { session, balances, positions, orders } = exchange;
    if (session && !session.address) {
      return html`<h1>Portfolio</h1>
        <p class="empty">
          ${playCurrency ? 'Join or log in' : 'Connect a wallet'} to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${() => this.dispatchEvent(new Event('connect', { bubbles: true }))}>
            ${playCurrency ? 'Join' : 'Connect wallet'}
          </button>
        </p>`;
    }
    if (playCurrency) joining().catch(() => undefined); // it has the panel
    const named = [...positions, ...orders, ...this.#activity].flatMap(({ market }) => market ?? []);
    void exchange.learn(named).catch(() => undefined);
    const held = positions.flatMap(holdings);
    const worth = held.reduce((sum, { held: count, now, paid }) => sum + count * (now ?? paid ?? 0), 0);
    const profit = held.reduce(
      (sum, { held: count, now, paid }) => sum + (now !== null && paid !== null ? count * (now - paid) : 0),
      0,
    );
    const withAgents = (agents() ?? []).reduce((sum, agent) => sum + valueOf(agent), 0);
    const knowsPaid = held.some(({ paid }) => paid !== null);
    const { text, tone } = gain(profit, bare);
    const [cash, locked, leaving] = [balances?.cash, balances?.locked, balances?.withdrawing].map(Number) as [
      number,
      number,
      number,
    ];
    const total = (name: string, value: string, look = ''): TemplateResult =>
      html`<div>
        <dt>${name}</dt>
        <dd class=${look}>${balances || !session?.account ? value : '–'}</dd>
      </div>`;
    return html`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${session?.address ? html`<small>Wallet ${shortAddress(session.address)} · <a href="/account">Your account</a> · <a href="/agents">Your agents</a> · <button class="plain link" @click=${logOut}>Log out</button></small>` : ''}
          </div>
          <dl class="totals">
            ${total('All together', bare((cash || 0) + (locked || 0) + (leaving || 0) + worth + withAgents), 'live')}
            ${total('Cash to trade with', bare(cash || 0))} ${total('Set aside in orders', bare(locked || 0))}
            ${withAgents ? total('With your agents', bare(withAgents)) : ''}
            ${knowsPaid ? total('Profit on your shares', text, `${tone} live`) : ''}
          </dl>
          ${session?.account && exchange.status?.history ? html`<profit-chart></profit-chart>` : ''}
          ${tabs('portfolio', 'Portfolio', { positions: `Positions ${held.length || ''}`, orders: `Open orders ${orders.length || ''}`, history: 'History' }, this.tab, (tab) => this.#show(tab))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{ positions: () => positionsView(held), orders: () => html`<open-orders></open-orders>`, history: () => (exchange.status?.history ? this.#history.show(() => this.#activityView()) : html`<p class="empty">This exchange keeps no history.</p>`) }[this.tab]()}
          </div>
          ${this.tab === 'positions' && !playCurrency ? html`<public-positions></public-positions>` : ''}
        </section>
      </div>
      ${playCurrency ? html`<play-panel></play-panel>` : html`<money-panel></money-panel>`}
      ${session?.account ? keyed(session.account, html`<rewards-panel></rewards-panel>`) : ''}
    </div>`;
  }

  #show(tab: Tab): void {
    this.tab = tab;
    if (tab === 'history') void this.#history.start();
  }

  #activityView(): TemplateResult {
    if (!this.#activity.length)
      return html`<p class="empty">
        Nothing yet. Every trade, payout${playCurrency ? ' and grant' : ', deposit and withdrawal'} is shown here.
      </p>`;
    return html`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${this.#activity.map(
            (entry) =>
              html`<tr>
                <td>${activityWords(entry)}<small>${when(entry.time)}</small></td>
                <td>${gain(entry.amount, bare).text}</td>
              </tr>`,
          )}
        </tbody>
      </table>
      ${this.#next ? html`<p class="empty"><button @click=${() => this.#load(this.#next)}>Show more</button></p>` : ''}`;
  }
}

function holdings(position: Position): Holding[] {
  const known = exchange.markets.get(position.market);
  const market = known && exchange.fresh(known);
  const both = Number(position.yes) && Number(position.no);
  return (['yes', 'no'] as const)
    .filter((outcome) => Number(position[outcome]))
    .map((outcome) => {
      // In a market that never traded, YES and NO together are still worth $1.00.
      const price = (market && worthOf(market, outcome)) ?? (both ? '0.5' : null);
      return {
        market: position.market,
        outcome,
        held: Number(position[outcome]),
        paid: both || !position.average_price ? null : Number(position.average_price),
        now: price ? Number(price) : null,
      };
    });
}

function positionsView(held: Holding[]): TemplateResult {
  if (!held.length) return html`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`;
  return html`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${held.map(({ market, outcome, held: count, paid, now }) => {
        const profit = paid !== null && now !== null ? gain(count * (now - paid), bare) : undefined;
        const known = exchange.markets.get(market);
        const fresh = known && exchange.fresh(known);
        const over = fresh && isOver(fresh);
        const hasBuyers = fresh && !over && bid(fresh, outcome);
        const words = [
          over && answerOf(fresh),
          paid !== null && `bought at ${average(paid)}`,
          now !== null && hasBuyers && `now ${average(now)}`,
          now !== null && !hasBuyers && fresh?.last_price && !fresh.result && `last traded at ${average(now)}`,
          fresh && !over && !hasBuyers && 'nobody buys at the moment',
        ];
        return html`<tr>
          <td>
            ${sharesView(known, outcome, count)} ${marketLink(known)}<small>${words.filter(Boolean).join(', ')}</small>
          </td>
          <td class="far">${bare(count)}</td>
          <td>
            <b class="live">${now === null ? '–' : bare(count * now)}</b
            >${profit && html`<small class=${profit.tone}>${profit.text}</small>`}
          </td>
          <td>
            ${over ? '' : html`<a class="button" href=${`/events/${known?.event ?? ''}?market=${market}&side=${outcome}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`;
      })}
    </tbody>
  </table>`;
}

const OTHER_KINDS: Record<string, string> = {
  get deposit() {
    return playCurrency ? 'Play money' : 'Deposit';
  },
  fee_received: 'Fee received',
  transfer: 'Transfer',
  split: 'Cash became YES and NO',
  merge: 'YES and NO became cash',
  convert: 'NO became cash and other answers',
  merge_outcomes: 'YES of all answers became cash',
  shares_moved: 'Shares moved',
  brought_forward: 'From before this history',
};

function activityWords({
  kind,
  side,
  outcome,
  shares: count,
  price,
  market: id,
  amount: sum,
}: Activity): TemplateResult | string {
  const market = id ? exchange.markets.get(id) : undefined;
  if (kind === 'withdrawal') {
    if (playCurrency) return 'Taken back after a cancelled question';
    if (Number(sum) > 0) return 'Withdrawal came back';
    return exchange.session?.address ? `Withdrawal to ${shortAddress(exchange.session.address)}` : 'Withdrawal';
  }
  if (kind === 'redeem') return html`${payoutWords(market, price, count, sum)} ${marketLink(market)}`;
  if (kind === 'fill' && outcome && count && price)
    return html`${side === 'buy' ? 'Bought' : 'Sold'} ${sharesView(market, outcome, count)} at ${cents(price)}
    ${marketLink(market)}`;
  return html`${OTHER_KINDS[kind] ?? (Number(sum) < 0 ? 'Paid' : 'Received')} ${marketLink(market)}`;
}

/** `result` is what a YES share paid, and `count` the larger of the YES and NO shares. */
function payoutWords(
  market: Market | undefined,
  result: string | null,
  count: string | null,
  sum: string,
): TemplateResult | string {
  const winner = winnerOf(result);
  if (!winner || !count) return result ? `Paid out at ${cents(result)} for ${sideName(market, 'yes')}` : 'Paid out';
  if (Number(sum)) return html`Paid out ${sharesView(market, winner, sum)}`; // each share pays $1.00
  return html`Lost ${sharesView(market, winner === 'yes' ? 'no' : 'yes', count)}`;
}
