// Notices of what changes the user's cash or shares without a tap: payouts, fills of waiting orders, and transfers.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { pendingDeposits } from '../money/arrivals';
import { redraw } from '../parts/view';
import { now, sleep } from '../state/clock';
import type { AccountEvent } from '../state/contract';
import { exchange } from '../state/exchange';
import { isRefunded } from '../state/refunds';
import { parlayResult, payoutWords, sideName, winnerOf } from '../text/market-words';
import { playCurrency, shares, dollarsDown } from '../text/numbers';
import { odds } from '../text/odds';
import { legsView, questionLink } from '../text/result-words';
import { isCancellationShown, type LastVisit, noteShown } from './last-visit';
import { type Payout, showWin } from './win-banner';

interface Notice {
  /** A notice replaces an earlier one with the same key. */
  key: string;
  view: () => TemplateResult;
  /** The market whose payout it tells. */
  market?: number;
  /** What an order has filled while its notice was shown. */
  filled?: { shares: number; cost: number };
}

const SHOWN_MS = 20_000;
const OLD_MS = 30_000;
const MOST_SHOWN = 3;
const REFUND_LOOKS = 15;
const REFUND_LOOK_MS = 1_000;
let notices: Notice[] = [];

const readResults = (): void => document.querySelector<LastVisit>('last-visit')?.readAgain();

function drop(notice: Notice): void {
  notices = notices.filter((other) => other !== notice);
  redraw();
}

function show(notice: Notice): void {
  notices = [...notices.filter(({ key }) => key !== notice.key), notice].slice(-MOST_SHOWN);
  setTimeout(() => drop(notice), SHOWN_MS);
  redraw();
}

function showPayout(payout: Payout): void {
  const { market, amount, isParlay } = payout;
  if (Number(amount)) return showWin(payout);
  noteShown(market);
  const view = (): TemplateResult =>
    isParlay
      ? html`<b>${parlayResult(amount)}</b>${legsView(market)} <a href="/portfolio">${msg('Your parlays')}</a>`
      : html`<b>${payoutWords(amount)}</b> ${questionLink([market])}`;
  show({ key: `payout ${market}`, market, view });
}

/** A cancelled question pays at its last prices, and its refund follows. The two get one notice. */
async function showUnlessRefunded(payout: Payout, result: string): Promise<void> {
  const account = exchange.session?.account;
  for (let looks = 0; looks < REFUND_LOOKS; looks++) {
    if (isRefunded({ id: payout.market, result })) return readResults();
    await sleep(REFUND_LOOK_MS);
  }
  if (account === exchange.session?.account) showPayout(payout);
}

function showFill(fill: Extract<AccountEvent, { kind: 'order_filled' }>): void {
  const key = `order ${fill.order_id}`;
  const before = notices.find((notice) => notice.key === key)?.filled ?? { shares: 0, cost: 0 };
  const count = Number(fill.shares);
  const filled = { shares: before.shares + count, cost: before.cost + count * Number(fill.price) };
  const view = (): TemplateResult => {
    const size = `${shares(filled.shares)} ${sideName(exchange.markets.get(fill.market), fill.outcome)}`;
    const price = odds(filled.cost / filled.shares);
    return html`<b
        >${fill.side === 'buy' ? msg(str`Your order bought ${size} at ${price}.`) : msg(str`Your order sold ${size} at ${price}.`)}</b
      >
      ${Number(fill.remaining) ? msg(str`The other ${shares(fill.remaining)} wait in the book.`) : ''}
      ${questionLink([fill.market])}`;
  };
  show({ key, view, filled });
}

/** The money panel tells of the deposits that it has made, and `last-visit` of play money. */
function arrivalWords(event: AccountEvent): string {
  if (event.kind === 'transfer' && Number(event.amount) > 0)
    return msg(str`${dollarsDown(event.amount)} came back from your agent.`);
  if (playCurrency) return '';
  if (event.kind === 'withdrawal' && event.state === 'rejected')
    return msg(str`Your withdrawal of ${dollarsDown(event.amount)} came back into your cash.`);
  return event.kind === 'deposited' && !pendingDeposits() && !document.querySelector('money-panel')
    ? msg(str`${dollarsDown(event.amount)} was added to your cash.`)
    : '';
}

function payoutIn(event: AccountEvent): Payout | undefined {
  if (event.kind === 'other' && event.paid) return { market: event.parlay!, amount: event.paid, isParlay: true };
  return event.kind === 'payout' ? event : undefined;
}

exchange.listeners.add((event) => {
  const [payout, arrival] = [payoutIn(event), arrivalWords(event)];
  if (event.kind === 'order_filled' && event.liquidity === 'maker') showFill(event);
  if (arrival) show({ key: `cash ${event.log_index}`, view: () => html`<b>${arrival}</b>` });
  if (!payout) return;
  // Nobody would see the notice, or the stream repeats what happened during sleep.
  if (exchange.status?.history && (document.hidden || now() - event.time > OLD_MS)) readResults();
  else if (playCurrency && event.kind === 'payout' && !winnerOf(event.result))
    void showUnlessRefunded(payout, event.result);
  else showPayout(payout);
});

/** Only a payout's notice takes taps. The others come often, and must not get in the way of the page below them. */
export const cashNotices = (): TemplateResult[] =>
  notices
    .filter(({ market }) => !market || !isCancellationShown(market))
    .map(
      (notice) =>
        html`<div class="panel ${notice.market ? '' : 'passing'}">
          <p>${notice.view()}</p>
          <button class="close" aria-label=${msg('Dismiss')} @click=${() => drop(notice)}>✕</button>
        </div>`,
    );
