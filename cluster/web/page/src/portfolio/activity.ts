// The history of an account: one row for each bet, payout, refund or transfer.
import { html, type TemplateResult } from 'lit';
import type { Activity, Market, Schemas } from '../state/contract';
import { exchange } from '../state/exchange';
import { sideName, winnerOf } from '../text/market-words';
import { bare, cents, decimal, gain, playCurrency, shortAddress, when } from '../text/numbers';
import { marketLink, sharesView } from './open-orders';
import './settlement-link';

type Refund = Schemas['OwnRefund'];
const CLOCKS_DIFFER_MS = 5_000;

const sumOf = <T>(rows: T[], value: (row: T) => unknown): number =>
  rows.reduce((sum, row) => sum + Number(value(row)), 0);

function groups<T>(rows: T[], keyOf: (row: T) => unknown): T[][] {
  const found = new Map<unknown, T[]>();
  for (const row of rows) found.set(keyOf(row), [...(found.get(keyOf(row)) ?? []), row]);
  return [...found.values()];
}

/** Joins the fills of each order, at their average price. */
function withWholeOrders(entries: Activity[]): Activity[] {
  return groups(entries, (entry) => entry.order_id ?? entry).map((fills) => {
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
  return groups(refunds.toReversed(), questionOf).reduce((rows, parts) => {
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
    return playCurrency ? 'Play money' : 'Deposit';
  },
  refund: 'Refunded',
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
    if (playCurrency) return 'Taken back by a moderator';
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
