// What the ticket's order would do. The sums come from the order book. The exchange is asked only whether it would
// reject the order, and only just after a touch: a preview is a query to a node.
import { accessCode, isBlocked, NEEDS_TERMS } from '../frame/access';
import { post } from '../state/api';
import { approvals, budgetFor, pageApproval } from '../wallet/approvals';
import { elapsed } from '../state/clock';
import type { Market, NewOrder, Preview } from '../state/contract';
import { estimate } from './estimate';
import { exchange } from '../state/exchange';
import { type Draft, orderOf } from './order-draft';
import { freeShares } from './own-shares';
import { totals } from './order-words';
import { untouchedMs } from '../state/attention';

const TOUCH_LASTS_MS = 3_000;
const TYPING_MS = 250;
export const READING_MS = 300; // nobody has accepted a price that was shown for less than this
export const UNAPPROVED = ['approval_missing', 'approval_ended'];
export const ABOVE_LIMIT = ['agent_spend_exceeded', 'agent_order_too_large', 'agent_market_not_allowed'];

export const needsApproval = (preview?: Preview): boolean =>
  [...UNAPPROVED, ...ABOVE_LIMIT, NEEDS_TERMS].includes(preview?.code ?? '');

/** The reason for a rejection that the page can see by itself. */
function knownObstacle(market: Market, order: NewOrder, sums: Preview): string {
  const [buys, approval] = [order.side === 'buy', pageApproval()];
  if (buys && accessCode()) return accessCode();
  const cost = Number(order.spend ?? totals(market, order, sums).total);
  if (buys && cost > Number(exchange.balances?.cash ?? Infinity) + 1e-6) return 'insufficient_funds';
  if (!approvals()?.required) return 'ok';
  if (!approval) return 'approval_missing';
  return budgetFor(market, order) > Number(approval.remaining) ? 'agent_spend_exceeded' : 'ok';
}

export class TicketPreview {
  #answer?: { key: string; price: string; code: string; message: string };
  #asked = '';
  #askedAt = 0;
  #failed = '';
  #shown: { terms: string; price: string; until: number }[] = [];
  #timer?: ReturnType<typeof setTimeout>;
  readonly #redraw: () => void;
  readonly #followsMarket: () => boolean;

  /** `followsMarket` says whether the worst price moves by itself. */
  constructor(redraw: () => void, followsMarket: () => boolean) {
    this.#redraw = redraw;
    this.#followsMarket = followsMarket;
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  /** Drops the exchange's answer, after something that may change it. */
  forget(): void {
    this.stop();
    [this.#answer, this.#asked] = [undefined, ''];
    this.#redraw();
  }

  /** All that an answer depends on, apart from the prices of other people. */
  #keyOf(order: NewOrder, { state }: Market): string {
    const { session, balances } = exchange;
    const price = this.#followsMarket() || order.price;
    const funds = [balances?.cash, freeShares(order.market, order.outcome)];
    return JSON.stringify([{ ...order, price }, state, session?.account, funds, pageApproval()?.expires_at]);
  }

  /** Asks once about each order that the user has entered. A rejection is asked about again at a later touch. */
  ask(draft: Draft): void {
    const order = orderOf(draft);
    if (typeof order === 'string' || !exchange.session?.account || untouchedMs() > TOUCH_LASTS_MS) return;
    const key = this.#keyOf(order, draft.market);
    const isDue = key !== this.#asked || (this.#answer?.code !== 'ok' && elapsed() - this.#askedAt > TOUCH_LASTS_MS);
    if (!isDue || !exchange.books.has(draft.market.id)) return;
    [this.#asked, this.#askedAt] = [key, elapsed()];
    this.stop();
    this.#timer = setTimeout(async () => {
      const answer = await post('/v1/orders/preview', order).catch(() => undefined);
      if (key !== this.#asked) return;
      if (answer) this.#answer = { key, price: order.price, code: answer.code, message: answer.message };
      else this.#failed = key;
      this.#redraw();
    }, TYPING_MS);
  }

  /** It does not wait for the exchange's answer: a busy exchange refuses previews before it refuses orders. */
  of(order: NewOrder, market: Market): Preview | undefined {
    if (!exchange.books.has(market.id)) return undefined;
    const [sums, key] = [estimate(market, order), this.#keyOf(order, market)];
    if (!exchange.session?.account) return sums;
    const answer = this.#answer?.key === key ? this.#answer : undefined;
    const known = knownObstacle(market, order, sums);
    if (!answer) return approvals() || this.#failed === key ? { ...sums, code: known } : undefined;
    const told = { ...sums, code: answer.code, message: answer.message };
    if (needsApproval(told)) return known === 'insufficient_funds' ? { ...sums, code: known } : told;
    if (answer.code === 'ok' || isBlocked(answer.code)) return told;
    // Any other rejection may be due to a price that has moved since.
    return answer.price === order.price ? told : { ...sums, code: known };
  }

  /** Returns the worst price, and notes since when it is shown. */
  show(order: NewOrder): string {
    const { price } = order;
    const terms = JSON.stringify({ ...order, price: this.#followsMarket() || order.price });
    for (const one of this.#shown) one.until = Math.min(one.until, elapsed());
    this.#shown = [...this.#justShown().filter((one) => one.terms === terms), { terms, price, until: Infinity }];
    return price;
  }

  /** The order that a tap accepts. A worst price that has moved under the finger does not count yet. */
  asShown(order: NewOrder): NewOrder {
    return {
      ...order,
      price: strictest(
        order,
        this.#justShown().map(({ price }) => price),
      ),
    };
  }

  readonly #justShown = () => this.#shown.filter(({ until }) => until > elapsed() - READING_MS);
}

const strictest = ({ side, price }: NewOrder, others: string[]): string =>
  others.reduce((best, one) => (Number(one) < Number(best) === (side === 'buy') ? one : best), price);
