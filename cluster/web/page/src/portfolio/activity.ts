// The history of an account: one row for each bet, payout, refund or transfer.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { Activity, Market, Schemas } from '../state/contract';
import { grouped } from '../parts/grouped';
import { exchange } from '../state/exchange';
import { parlayResult, sideName, winnerOf } from '../text/market-words';
import { bare, cents, decimal, gain, playCurrency, shortAddress, when } from '../text/numbers';
import { marketLink, sharesView } from './open-orders';
import './profit-chart';
import './settlement-link';
import { withMarkup } from '../text/language';

type Refund = Schemas['OwnRefund'];
const CLOCKS_DIFFER_MS = 5_000;

const sumOf = <T>(rows: T[], value: (row: T) => unknown): number =>
  rows.reduce((sum, row) => sum + Number(value(row)), 0);

/** Joins the fills of each order, at their average price. */
function withWholeOrders(entries: Activity[]): Activity[] {
  return grouped(entries, (entry) => entry.order_id ?? entry).map((fills) => {
    if (fills.length === 1) return fills[0]!;
    const shares = sumOf(fills, (fill) => fill.shares);
    const price = sumOf(fills, (fill) => Number(fill.price) * Number(fill.shares)) / shares;
    return {
      ...fills[0]!,
      shares: decimal(shares),
      price: price.toFixed(3),
      amount: decimal(sumOf(fills, (fill) => fill.amount)),
    };
  });
}

/** A cancelled question first pays its shares out, and then credits or takes the difference. This joins those rows. */
function withWholeRefunds(entries: Activity[], refunds: Refund[]): Activity[] {
  const questionOf = ({ market }: Refund): string => {
    const known = exchange.markets.get(market);
    return known && known.event_kind !== 'independent' ? `event ${known.event}` : `market ${market}`;
  };
  return grouped(refunds.slice().reverse(), questionOf).reduce((rows, parts) => {
    const [{ market, time }, due] = [parts[0]!, decimal(sumOf(parts, (part) => part.amount))];
    const payment = rows.findLast(
      (row) => ['deposit', 'withdrawal'].includes(row.kind) && row.amount === due && row.time > time - CLOCKS_DIFFER_MS,
    );
    const own = rows.filter(
      (row) => row === payment || (row.kind === 'redeem' && parts.some((part) => part.market === row.market)),
    );
    const refund = { kind: 'refund', market, amount: decimal(sumOf(own, (row) => row.amount)) };
    return rows.flatMap((row) => (row === own[0] ? { ...row, ...refund } : own.includes(row) ? [] : row));
  }, entries);
}

export function activityView(entries: Activity[], refunds: Refund[]): TemplateResult {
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
      ${withWholeRefunds(withWholeOrders(entries), refunds).map(
        (entry) =>
          html`<tr>
            <td>
              ${activityWords(entry)}<small>${when(entry.time)}</small>${entry.order_id && html`<settlement-link order=${entry.order_id}></settlement-link>`}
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
  parlay_bet: msg('Parlay placed'),
  parlay_cash_out: msg('Parlay cashed out'),
  refund: msg('Refunded'),
  fee_received: msg('Fee received'),
  transfer: msg('Transfer'),
  split: msg('Cash became YES and NO'),
  merge: msg('YES and NO became cash'),
  convert: msg('NO became cash and other answers'),
  merge_outcomes: msg('YES of all answers became cash'),
  shares_moved: msg('Shares moved'),
  brought_forward: msg('From before this history'),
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
    if (playCurrency) return msg('Taken back by a moderator');
    if (Number(sum) > 0) return msg('Withdrawal came back');
    return exchange.session?.address
      ? msg(str`Withdrawal to ${shortAddress(exchange.session.address)}`)
      : msg('Withdrawal');
  }
  if (kind === 'parlay_payout') return parlayResult(sum);
  if (kind === 'redeem') return html`${payoutWords(market, price, count, sum)} ${marketLink(market)}`;
  if (kind === 'fill' && outcome && count && price)
    return html`${side === 'buy' ? html`${withMarkup(str`Bought ${sharesView(market, outcome, count)} at ${cents(price)}`)}` : html`${withMarkup(str`Sold ${sharesView(market, outcome, count)} at ${cents(price)}`)}`}
    ${marketLink(market)}`;
  return html`${OTHER_KINDS[kind] ?? (Number(sum) < 0 ? msg('Paid') : msg('Received'))} ${marketLink(market)}`;
}

/** `result` is what a YES share paid, and `count` the larger of the YES and NO shares. */
function payoutWords(
  market: Market | undefined,
  result: string | null,
  count: string | null,
  sum: string,
): TemplateResult | string {
  const winner = winnerOf(result);
  if (!winner || !count)
    return result ? msg(str`Paid out at ${cents(result)} for ${sideName(market, 'yes')}`) : msg('Paid out');
  if (Number(sum)) return html`${withMarkup(str`Paid out ${sharesView(market, winner, sum)}`)}`; // each share pays $1.00
  return html`${withMarkup(str`Lost ${sharesView(market, winner === 'yes' ? 'no' : 'yes', count)}`)}`;
}
