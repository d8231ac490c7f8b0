// Orders from the tap until their result has been shown. Only a tap sends one. A lost answer is looked up.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { Failure, get, hasCancelledAllSince, newKey, post, reason, SETTLED_MS } from '../state/api';
import { elapsed, now, sleep } from '../state/clock';
import type { Market, NewOrder, PlacedOrder } from '../state/contract';
import { exchange } from '../state/exchange';
import { fullNameOf, sideName } from '../text/market-words';
import { dollars, shares, shortTime } from '../text/numbers';
import { oppositeShares } from './own-shares';
import { accepted, sentence } from './order-words';
import { remainderOf, together } from './remainder';
import { linkReferrer } from '../portfolio/rewards';
import { listIn, storedInTab } from '../state/storage';
import { shieldLastTap } from '../parts/double-tap';
import { redrawNow } from '../parts/view';
import { withJitter } from '../state/overload';
import { noteTold, takenKey } from '../state/unseen';

export interface Report {
  title: string;
  text: string;
  /** The name of the button below it. */
  next?: string;
}

export interface SentOrder {
  order: NewOrder;
  market: Market;
  account: number;
  key: string;
  /** The shares of the other side that a purchase sells. */
  opposite: number;
  /** The answer that has left a remainder. `key` then belongs to the remainder. */
  first?: PlacedOrder;
  firstSentAt: number;
  lastSentAt: number;
  state: 'sending' | 'unknown' | 'done';
  report?: Report;
  /** Otherwise a notice shows it. */
  isInTicket: boolean;
}

export const LOOK_EVERY_MS = 1_500;
export const JOINING_MS = 60_000; // after a longer wait, the order needs a new tap
const REPEATABLE_MS = 100_000; // the server recognises a repetition for two minutes
export const REMEMBERED_MS = 600_000; // nodes may have dropped older events
const TOO_LARGE = ['size_out_of_range', 'order_too_large', 'position_limit_exceeded', 'reduce_only'];
export const UNKNOWN: Report = {
  title: `? ${msg('We don’t know yet')}`,
  text: msg(
    'The connection broke before the answer came. Your order may have gone through. We keep asking until we know.',
  ),
  next: msg('Keep asking in the background'),
};
export const NOT_FOUND: Report = {
  title: `✕ ${msg('Order not found')}`,
  text: msg(
    'The connection broke when you sent it, and it was not sent again. Your portfolio shows all that you hold.',
  ),
};

export const notPlaced = (why: string, next = msg('Try again')): Report => ({
  title: `✕ ${msg('Not placed')}`,
  text: `${sentence(why)} ${msg('Nothing was traded and no money moved.')}`,
  next,
});

const lookedFor = new Set<SentOrder>();
let orders: SentOrder[] = listIn<SentOrder>(storedInTab.sentOrders).map((sent) => ({
  ...sent,
  state: 'unknown',
  report: UNKNOWN,
  isInTicket: false,
}));
orders.forEach(lookUp);

function save(): void {
  storedInTab.sentOrders = JSON.stringify(orders.filter(({ state }) => state !== 'done'));
  redrawNow();
}

function note(sent: SentOrder, state: SentOrder['state'], report?: Report): void {
  if (sent.state !== 'done') Object.assign(sent, { state, report });
  if (report && sent.isInTicket) shieldLastTap();
  save();
}

function noteAnswer(sent: SentOrder, placed: PlacedOrder): void {
  noteTold(...[sent.first ?? placed, placed].map(({ order_id: order }) => takenKey(order)));
  note(sent, 'done', accepted(sent, together(sent.first, placed)));
}

/** If only the remainder has failed, the first answer is the result. */
const noteFailure = (sent: SentOrder, report: Report): void =>
  note(sent, 'done', sent.first ? accepted(sent, sent.first) : report);

export function forgetOrder(sent: SentOrder): void {
  orders = orders.filter((other) => other !== sent);
  save();
}

/** Sends an order that was just tapped. With `obstacle`, it only reports why the order was not sent. */
export function sendOrder(order: NewOrder, market: Market, obstacle = ''): SentOrder {
  const times = { firstSentAt: now(), lastSentAt: now() };
  const account = exchange.session?.account ?? 0;
  const opposite = oppositeShares(market.id, order);
  const sent: SentOrder = {
    order,
    market,
    account,
    opposite,
    key: newKey(),
    ...times,
    state: 'sending',
    isInTicket: true,
  };
  orders.push(sent);
  if (obstacle) note(sent, 'done', notPlaced(obstacle));
  else void transmit(sent, true);
  return sent;
}

export const maySendAgain = (sent: SentOrder): boolean =>
  sent.state === 'unknown' && sent.account === exchange.session?.account && now() - sent.firstSentAt < REPEATABLE_MS;

/** What is known of an order. Without its login, nothing more can be learned. */
export const reportOf = (sent: SentOrder): Report | undefined =>
  sent.state === 'unknown' && sent.account !== exchange.session?.account
    ? { ...UNKNOWN, text: msg('Your order may have gone through. Log in again to see what became of it.') }
    : sent.report;

/** For a new tap. The key is the same, so the order runs once. */
export function sendAgain(sent: SentOrder): void {
  if (maySendAgain(sent)) void transmit(sent, false);
  else redrawNow(); // the button is out of date
}

async function transmit(sent: SentOrder, isFirst: boolean, tappedAt = elapsed()): Promise<void> {
  sent.lastSentAt = now();
  note(sent, 'sending');
  try {
    await linkReferrer(); // after the first trade, it is too late
    const order = sent.first ? remainderOf(sent.order, sent.first)! : sent.order;
    const placed = await post('/v1/orders', order, sent.key, tappedAt);
    const isWanted = !hasCancelledAllSince(tappedAt) && sent.account === exchange.session?.account;
    if (!isFirst || sent.first || !isWanted || !remainderOf(order, placed)) return noteAnswer(sent, placed);
    Object.assign(sent, { first: placed, key: `${sent.key}-rest` });
    return transmit(sent, true, tappedAt);
  } catch (error) {
    if (error instanceof Failure && error.code === 'texts_changed') dispatchEvent(new Event('texts-changed'));
    if (
      isFirst &&
      !sent.first &&
      error instanceof Failure &&
      TOO_LARGE.includes(error.code) &&
      sent.order.spend &&
      sent.order.shares
    ) {
      // The spare size of `withSpareSize` has hit a limit. Nothing was placed, so the same bet goes out without it.
      Object.assign(sent, { order: { ...sent.order, shares: undefined }, key: newKey() });
      return transmit(sent, true, tappedAt);
    }
    // That a repetition has failed says nothing about the first request.
    if (isFirst && error instanceof Failure && error.status !== 'unknown')
      return noteFailure(
        sent,
        notPlaced(reason(error), error.status === 'refused' ? undefined : msg('Change the order')),
      );
    note(sent, 'unknown', UNKNOWN);
    void lookUp(sent);
  }
}

/** Asks what became of an order until that is known, on whichever page is open. */
async function lookUp(sent: SentOrder): Promise<void> {
  if (lookedFor.has(sent)) return;
  lookedFor.add(sent);
  const path = `/v1/placed-order?idempotency_key=${sent.key}&from=${Math.floor(sent.firstSentAt)}` as const;
  const mayAsk = (): boolean => sent.state === 'unknown' && sent.account === exchange.session?.account;
  // One miss is not enough: an order that has waited for a new leader runs a moment after the election.
  for (let misses = 0; sent.state !== 'done' && orders.includes(sent);) {
    await sleep(withJitter(LOOK_EVERY_MS));
    if (!mayAsk()) continue;
    const { lastSentAt } = sent;
    const age = now() - lastSentAt;
    try {
      noteAnswer(sent, await get(path));
    } catch (error) {
      misses = error instanceof Failure && error.code === 'not_found' ? misses + 1 : 0;
      if (misses < 2 || age < SETTLED_MS) continue;
      await exchange.checkLogin(); // another tab may have changed the account
      if (!mayAsk() || sent.lastSentAt !== lastSentAt) continue;
      const title = sent.first && Number(sent.first.filled) && accepted(sent, sent.first).title;
      if (age > REMEMBERED_MS) note(sent, 'done', { ...NOT_FOUND, title: title || NOT_FOUND.title });
      else noteFailure(sent, notPlaced(msg('The connection broke.')));
    }
  }
  lookedFor.delete(sent);
}

/** The orders that no ticket shows. */
export const orderNotices = (): TemplateResult[] =>
  orders
    .filter(
      ({ isInTicket, account }) => !isInTicket && (account === exchange.session?.account || exchange.hasLostLogin),
    )
    .map((sent) => {
      const [{ order, market }, report] = [sent, reportOf(sent)];
      const name = sideName(market, order.outcome);
      const what = order.spend ? msg(str`${name} for ${dollars(order.spend)}`) : `${shares(order.shares!)} ${name}`;
      return html`<div class="panel">
        <p>
          <b>${report?.title ?? msg('Sending…')}</b> ${report?.text}
          <small
            >${order.side === 'buy' ? msg(str`Your order of ${shortTime(sent.firstSentAt)}: buy ${what}`) : msg(str`Your order of ${shortTime(sent.firstSentAt)}: sell ${what}`)}</small
          >
          <a href="/events/${market.event}?market=${market.id}">${fullNameOf(market)}</a>
        </p>
        ${report ? html`<button class="close" aria-label=${msg('Dismiss')} @click=${() => forgetOrder(sent)}>✕</button>` : ''}
      </div>`;
    });
