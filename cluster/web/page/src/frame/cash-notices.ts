// Notices of what changes the user's cash or shares without a tap: payouts, fills of waiting orders, and transfers.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { pendingDeposits } from '../money/arrivals';
import { redraw } from '../parts/view';
import { now, sleep } from '../state/clock';
import type { AccountEvent } from '../state/contract';
import { exchange } from '../state/exchange';
import { isRefunded } from '../state/refunds';
import { parlayResult, payoutWords, sideName, winnerOf, winWords } from '../text/market-words';
import { playCurrency, shares, dollarsDown } from '../text/numbers';
import { odds } from '../text/odds';
import { legsView, questionLink, ownReasonWords } from '../text/result-words';
import { isCancellationShown, type LastVisit, noteShown } from './last-visit';
import { type Payout, showWin } from './win-banner';
import { noteTold, logKey } from '../state/unseen';
import { grouped } from '../parts/grouped';

interface Notice {
  /** A notice replaces an earlier one with the same key. */
  key: string;
  view: () => TemplateResult;
  payout?: Payout;
  /** What an order has filled while its notice was shown. */
  filled?: { shares: number; cost: number };
}

const SHOWN_MS = 20_000;
const OLD_MS = 30_000;
const MOST_SHOWN = 3;
const MOST_KEPT = 50;
const REFUND_LOOKS = 15;
const REFUND_LOOK_MS = 1_000;
let notices: Notice[] = [];

const readResults = (): void => document.querySelector<LastVisit>('last-visit')?.readAgain();

function drop(...gone: Notice[]): void {
  notices = notices.filter((other) => !gone.includes(other));
  redraw();
}

function show(notice: Notice): void {
  notices = [...notices.filter(({ key }) => key !== notice.key), notice].slice(-MOST_KEPT);
  setTimeout(() => drop(notice), SHOWN_MS);
  redraw();
}

/** Wins have a banner, which may be above the screen. So the notice of a loss also names a win in the same event. */
function showPayout(payout: Payout): void {
  const { market, amount, isParlay } = payout;
  if (Number(amount)) showWin(payout);
  else noteShown(market);
  const view = (): TemplateResult =>
    isParlay
      ? html`<b>${parlayResult(amount)}</b>${legsView(market)} <a href="/portfolio">${msg('Your parlays')}</a>`
      : resultView(payout);
  show({ key: `payout ${market}`, payout, view });
}

function resultView({ market: id, amount }: Payout): TemplateResult {
  const market = exchange.markets.get(id);
  const win = winWords(amount, market);
  return html`<b>${win && `${win}. `}${payoutWords(amount)}</b> ${questionLink([id])}
    ${market && ownReasonWords(market)}`;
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
  // Nobody would see the notice, or the stream repeats what happened during sleep.
  const isMissed = exchange.status?.history && (document.hidden || now() - event.time > OLD_MS);
  if (!isMissed) noteTold(logKey(event.log_index));
  if (!payout) return;
  if (isMissed) readResults();
  else if (playCurrency && event.kind === 'payout' && !winnerOf(event.result))
    void showUnlessRefunded(payout, event.result);
  else showPayout(payout);
});

/** The payouts of one event share a notice, that of the largest. Wins alone need none. */
function shownNotices(): [shown: Notice, all: Notice[]][] {
  const kept = notices.filter(({ payout }) => !payout || !isCancellationShown(payout.market));
  const markets = kept.flatMap(({ payout }) => (payout && !payout.isParlay ? payout.market : []));
  exchange.learn(markets).catch(() => undefined);
  const eventOf = ({ payout }: Notice): unknown => {
    const market = payout && !payout.isParlay && exchange.markets.get(payout.market);
    return market && (market.match_event ?? market.event);
  };
  const paid = ({ payout }: Notice): number => Number(payout?.amount ?? 0);
  return grouped(kept, (notice) => eventOf(notice) || notice)
    .filter((all) => all.some((notice) => !paid(notice)))
    .map((all): [Notice, Notice[]] => [all.reduce((best, one) => (paid(one) > paid(best) ? one : best)), all])
    .slice(-MOST_SHOWN);
}

/** Only a payout's notice takes taps. The others come often, and must not get in the way of the page below them. */
export const cashNotices = (): TemplateResult[] =>
  shownNotices().map(
    ([notice, all]) =>
      html`<div class="panel ${notice.payout ? '' : 'passing'}">
        <p>
          ${notice.view()}
          ${all.length > 1 ? html`<small>${msg(str`Your bets here that did not win: ${all.filter(({ payout }) => !Number(payout!.amount)).length}`)}</small>` : ''}
        </p>
        <button class="close" aria-label=${msg('Dismiss')} @click=${() => drop(...all)}>✕</button>
      </div>`,
  );
