// The history of an account: one row for each bet, payout, refund or transfer.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { Activity, Market } from '../state/contract';
import { grouped } from '../parts/grouped';
import { exchange } from '../state/exchange';
import { otherSide, parlayResult, sideName, winnerOf } from '../text/market-words';
import { bare, cents, decimal, dollars, gain, playCurrency, shares, shortAddress, when } from '../text/numbers';
import { odds } from '../text/odds';
import { legsView, questionLink } from '../text/result-words';
import { type Cancellation, paymentsOf } from '../state/cancellations';
import { pastBetOf } from '../state/past-bets';
import { marketLink, sharesView } from './open-orders';
import './profit-chart';
import './settlement-link';
import { withMarkup } from '../text/language';

const sumOf = <T>(rows: T[], value: (row: T) => unknown): number =>
  rows.reduce((sum, row) => sum + Number(value(row)), 0);

/** Joins the fills of each order, at their average price. */
function withWholeOrders(entries: Activity[]): Activity[] {
  return grouped(entries, (entry) => entry.order_id ?? entry).map((fills) => {
    if (fills.length === 1) return fills[0]!;
    const count = sumOf(fills, (fill) => fill.shares);
    const price = sumOf(fills, (fill) => Number(fill.price) * Number(fill.shares)) / count;
    return {
      ...fills[0]!,
      shares: decimal(count),
      price: price.toFixed(3),
      amount: decimal(sumOf(fills, (fill) => fill.amount)),
    };
  });
}

export function activityView(entries: Activity[], cancellations: Cancellation[]): TemplateResult {
  const payments = paymentsOf(cancellations, entries);
  if (!entries.length)
    return html`<p class="empty">
      ${playCurrency ? msg('Nothing yet. Every trade, payout and grant is shown here.') : msg('Nothing yet. Every trade, payout, deposit and withdrawal is shown here.')}
    </p>`;
  return html`<table class="wide">
    <thead>
      <tr>
        <th>${msg('What')}</th>
        <th>${msg('Cash')}</th>
      </tr>
    </thead>
    <tbody>
      ${withWholeOrders(entries).map(
        (entry) =>
          html`<tr>
            <td>
              ${payments.has(entry) ? refundView(payments.get(entry)!) : activityWords(entry)}<small>${when(entry.time)}</small>${entry.order_id && html`<settlement-link order=${entry.order_id}></settlement-link>`}
            </td>
            <td>${gain(entry.amount, bare).text}</td>
          </tr>`,
      )}
    </tbody>
  </table>`;
}

const OTHER_KINDS: Record<string, string> = {
  get deposit() {
    return playCurrency ? msg('Play money') : msg('Deposit');
  },
  fee_received: msg('Fee received'),
  convert: msg('NO became cash and other answers'),
  merge_outcomes: msg('YES of all answers became cash'),
  shares_moved: msg('Shares moved'),
  brought_forward: msg('From before this history'),
};

const refundView = ({ due, markets }: Cancellation): TemplateResult =>
  html`${due > 0 ? msg('Cancelled: your loss was refunded') : msg('Cancelled: your gain was taken back')}<br />${questionLink(markets)}`;

function activityWords(entry: Activity): TemplateResult | string {
  const { kind, side, outcome, shares: count, price, amount } = entry;
  const market = entry.market ? exchange.markets.get(entry.market) : undefined;
  if (entry.parlay) return html`${parlayWords(entry)} ${legsView(entry.parlay)}`;
  if (kind === 'withdrawal') return withdrawalWords(Number(amount));
  if (kind === 'transfer') return Number(amount) < 0 ? msg('Given to your agent') : msg('Back from your agent');
  if (kind === 'redeem') return html`${payoutWords(entry, market)} ${marketLink(market)}${stakeView(entry.market!)}`;
  if (kind === 'fill' && outcome && count && price) {
    const [size, at] = [sharesView(market, outcome, count), odds(price)];
    return html`${withMarkup(side === 'buy' ? str`Bought ${size} at ${at}` : str`Sold ${size} at ${at}`)}
    ${marketLink(market)}`;
  }
  const pairs = `${shares(count ?? 0)} ${sideName(market, 'yes')} ${msg('and')} ${shares(count ?? 0)} ${sideName(market, 'no')}`;
  const words = { ...OTHER_KINDS, split: msg(str`Cash became ${pairs}`), merge: msg(str`${pairs} became cash`) }[kind];
  return html`${words ?? (Number(amount) < 0 ? msg('Paid') : msg('Received'))} ${marketLink(market)}`;
}

function withdrawalWords(amount: number): string {
  if (amount > 0) return msg('Withdrawal came back');
  if (playCurrency) return msg('Taken back by a moderator');
  const address = exchange.session?.address;
  return address ? msg(str`Withdrawal to ${shortAddress(address)}`) : msg('Withdrawal');
}

function parlayWords({ kind, amount, price, parlay }: Activity): TemplateResult | string {
  if (kind === 'parlay_payout') return html`${parlayResult(amount)}${stakeView(parlay!)}`;
  if (kind === 'parlay_bet') return msg(str`Parlay placed at ${odds(price!)}`);
  return kind === 'parlay_cash_out' ? msg('Parlay cashed out') : (OTHER_KINDS[kind] ?? msg('Your parlay'));
}

function stakeView(market: number): TemplateResult | string {
  const payout = pastBetOf(market)?.payout;
  return payout ? html`<small>${msg('Stake')} ${dollars(payout.stake)}</small>` : '';
}

/** A payout's `price` is what a YES share paid, and its `shares` are the larger of the YES and NO shares. */
function payoutWords({ market: id, price, shares: count, amount }: Activity, market?: Market): TemplateResult | string {
  const winner = winnerOf(price);
  if (winner && Number(amount)) return html`${withMarkup(str`Paid out ${sharesView(market, winner, amount)}`)}`; // each share pays $1.00
  if (winner && count) return html`${withMarkup(str`Lost ${sharesView(market, otherSide(winner), count)}`)}`;
  const payout = pastBetOf(id!)?.payout;
  if (!payout || !price) return msg('Paid out');
  const outcome = Number(payout.yes) >= Number(payout.no) ? 'yes' : 'no';
  const each = cents(outcome === 'yes' ? price : 1 - Number(price));
  return html`${withMarkup(str`Paid out ${sharesView(market, outcome, payout[outcome])} at ${each}`)}`;
}
