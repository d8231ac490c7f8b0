// The shares that an agent holds, which its owner can sell.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { ActingView } from '../parts/acting-view';
import { askFirst } from '../parts/confirmation';
import { marketLink, sharesView } from '../portfolio/open-orders';
import { Failure, postAs } from '../state/api';
import type { Market, NewOrder } from '../state/contract';
import { exchange } from '../state/exchange';
import { meaningOf, sharesName } from '../text/bet-words';
import { bid, isOver } from '../text/market-words';
import { decimal, dollarsDown } from '../text/numbers';
import { limitOdds } from '../text/odds';
import { refusalWords } from '../text/rejections';
import { accepted } from '../ticket/order-words';
import { roomFor } from '../ticket/price-room';
import { loadApprovals } from '../wallet/approvals';
import { type Agent, isRunning } from './agents';

type Bet = Agent['subaccount']['holdings'][number];

/** Sells all at once, with the room for a moving price that the ticket has. */
function saleOf(market: Market, { outcome, shares }: Bet): NewOrder {
  const [best, tick] = [Number(bid(market, outcome)), Number(market.tick)];
  if (!best) throw new Error(msg('Nobody buys at the moment'));
  const price = Math.max(tick, best - Math.floor(roomFor(market, 1 - best) / tick + 1e-6) * tick);
  return { market: market.id, side: 'sell', outcome, shares, price: decimal(price), time_in_force: 'ioc' };
}

@customElement('agent-bets')
export class AgentBets extends ActingView {
  @property({ attribute: false }) agent!: Agent;
  @state() private news = '';

  protected override render(): TemplateResult {
    const bets = this.agent.subaccount.holdings;
    exchange.learn(bets.map(({ market }) => market)).catch(() => undefined);
    return html`<ul class="bets">
        ${bets.map((bet) => this.#row(bet))}
      </ul>
      ${this.news && html`<p role="status">${this.news}</p>`}${this.alert()}`;
  }

  #row(bet: Bet): TemplateResult {
    const known = exchange.markets.get(bet.market);
    const market = known && exchange.fresh(known);
    const maySell = market && !isOver(market) && isRunning(this.agent);
    return html`<li class="with-button">
      <p>
        ${sharesView(market, bet.outcome, bet.shares)} ${marketLink(market)}
        <small>${market && meaningOf(market, bet.outcome)} ${msg('Worth now')} ${dollarsDown(bet.value)}</small>
      </p>
      ${maySell ? this.button(msg('Sell'), () => this.#sell(market, bet)) : ''}
    </li>`;
  }

  async #sell(market: Market, bet: Bet): Promise<void> {
    this.news = '';
    const [order, { slot }] = [saleOf(market, bet), this.agent];
    const { code, message, filled, total } = await postAs(slot, '/v1/orders/preview', order);
    if (code !== 'ok') throw new Error(refusalWords(code, message));
    if (!Number(filled)) throw new Error(msg('Nobody buys at the moment'));
    const question = {
      title: msg(str`Sell ${sharesName(market, bet.outcome, filled)}?`),
      effect: msg(
        str`About ${dollarsDown(total)} goes into the agent’s cash. The worst price is ${limitOdds(order.price)}.`,
      ),
      action: msg('Sell the shares'),
    };
    if (!(await askFirst(question))) return;
    const shown = { ...order, shares: filled };
    try {
      const { title, text } = accepted({ order: shown, market }, await postAs(slot, '/v1/orders', shown));
      this.news = `${title}. ${text}`;
    } catch (error) {
      if (!(error instanceof Failure && error.status === 'unknown')) throw error;
      throw new Error(msg('The connection broke, and the sale may have gone through. Check the agent’s shares.'));
    } finally {
      await loadApprovals().catch(() => undefined);
    }
  }
}
