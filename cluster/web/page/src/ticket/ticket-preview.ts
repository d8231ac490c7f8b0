// Asks the exchange what the ticket's order would do, and keeps the answer.
import { NEEDS_TERMS } from '../frame/access';
import { type Failure, post, reason } from '../state/api';
import { pageApproval } from '../wallet/approvals';
import { elapsed } from '../state/clock';
import type { Market, NewOrder, Preview } from '../state/contract';
import { estimate } from './estimate';
import { exchange } from '../state/exchange';
import { type Draft, orderOf } from './order-draft';

const PREVIEW_EVERY_MS = 1_000; // while only the market changes
const READING_MS = 300; // nobody has accepted a price that was shown for less than this
export const UNAPPROVED = ['approval_missing', 'approval_ended'];
export const ABOVE_LIMIT = ['agent_spend_exceeded', 'agent_order_too_large', 'agent_market_not_allowed'];

export const needsApproval = (preview?: Preview): boolean =>
  [...UNAPPROVED, ...ABOVE_LIMIT, NEEDS_TERMS].includes(preview?.code ?? '');

/** A preview holds for one order of one account. */
export const previewKey = (order: NewOrder): string => JSON.stringify([order, exchange.session?.account ?? null]);

const approvalKey = (): number | undefined => pageApproval()?.expires_at;

export class TicketPreview {
  /** Why the last preview did not come. */
  trouble = '';
  #preview?: { order: string; approval?: number; price: string; value: Preview };
  #asked = { order: '', state: '', time: 0, waits: false };
  #shown: { terms: string; price: string; until: number }[] = [];
  #timer?: ReturnType<typeof setTimeout>;
  readonly #redraw: () => void;
  readonly #followsMarket: () => boolean;

  /** `followsMarket` says whether the worst price moves by itself. */
  constructor(redraw: () => void, followsMarket: () => boolean) {
    this.#redraw = redraw;
    this.#followsMarket = followsMarket;
  }

  /** The last preview, of whichever order. */
  get last(): Preview | undefined {
    return this.#preview?.value;
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  /** Asks again at once, because an approval changes the answer. */
  afterApproval(): void {
    if (needsApproval(this.last)) this.#preview = undefined;
    this.#asked.order = '';
    this.#redraw();
  }

  /** Has the exchange say what the order would do, whenever the order or the market is another. */
  ask(draft: Draft): void {
    const order = orderOf(draft);
    if (typeof order === 'string' || this.#asked.waits || !exchange.session?.address) return;
    if (!exchange.books.has(draft.market.id)) return; // the worst price depends on it
    const about = { order: previewKey(order), approval: approvalKey(), price: order.price };
    const text = JSON.stringify(about);
    const now = `${exchange.books.get(draft.market.id)?.version} ${exchange.balances?.cash} ${draft.market.state}`;
    if (text === this.#asked.order && now === this.#asked.state) return;
    const everyMs = text === this.#asked.order ? PREVIEW_EVERY_MS : 0;
    const pause = everyMs && this.#asked.time + everyMs - elapsed();
    if (pause > 0) {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(this.#redraw, pause);
      return;
    }
    this.#asked = { order: text, state: now, time: elapsed(), waits: true };
    post<Preview>('/v1/orders/preview', order)
      .then((value) => {
        this.#preview = { ...about, value };
        this.trouble = '';
      })
      .catch((error) => {
        this.trouble = reason(error);
        // The sums on the screen must not be those of another price than the order has.
        if (this.#preview?.price !== order.price) this.#preview = undefined;
        if ((error as Failure).status !== 'rejected') this.#asked.state = ''; // asks again
      })
      .finally(() => {
        this.#asked.waits = false;
        this.#redraw();
      });
  }

  /**
   * A preview stays until the next one comes, or the button would blink: while the worst price follows the market, and
   * under a new approval unless it asked for one.
   */
  of(order: NewOrder, market: Market): Preview | undefined {
    const book = exchange.books.get(market.id);
    return exchange.session?.address ? this.#answerTo(order) : book && estimate(market, book, order);
  }

  #answerTo(order: NewOrder): Preview | undefined {
    const known = this.#preview;
    if (!known || (needsApproval(known.value) && known.approval !== approvalKey())) return undefined;
    const price = this.#followsMarket() ? known.price : order.price;
    return known.order === previewKey({ ...order, price }) ? known.value : undefined;
  }

  /** Returns the worst price to show. The sums are those of the preview, so its price counts if it is stricter. */
  show(order: NewOrder): string {
    const price = strictest(order, this.#answerTo(order) ? [this.#preview!.price] : []);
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
