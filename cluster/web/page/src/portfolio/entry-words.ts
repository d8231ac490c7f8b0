// What an entry of the account's record says. History and "Since your last visit" both show it.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { Cancellation } from '../state/cancellations';
import type { Activity, Market, Outcome } from '../state/contract';
import { exchange } from '../state/exchange';
import { pastBetOf } from '../state/past-bets';
import { meaningOf } from '../text/bet-words';
import { withMarkup } from '../text/language';
import { otherSide, parlayResult, sideName, winnerOf } from '../text/market-words';
import { cents, playCurrency, shares, shortAddress } from '../text/numbers';
import { limitOdds, odds } from '../text/odds';
import { legsView, questionLink, stakeAndProfit } from '../text/result-words';
import { marketLink, sharesView } from './open-orders';

const PAUSED = msg('Trading was paused.');
const STOPPED = msg('Trading was stopped for this account.');
const DISCONNECTED = msg('The program that placed it lost its connection.');

/** Why the exchange ends an order. */
export const ENDINGS: Record<string, string> = {
  market_closed: msg('The market closed.'),
  market_paused: PAUSED,
  paused: PAUSED,
  market_stopped: PAUSED,
  game_started: msg('The match started.'),
  expired: msg('Its time ran out.'),
  key_stopped: msg('The trading limit that it was placed under ended.'),
  account_stopped: STOPPED,
  owner_leaves: STOPPED,
  off_grid: msg('The market’s price steps changed.'),
  self_trade: msg('It would have traded with another order of yours.'),
  fill_limit: msg('A limit on its fills was reached.'),
  order_group: msg('A limit on its fills was reached.'),
  deadline_passed: DISCONNECTED,
  disconnected: DISCONNECTED,
  reduce_only: msg('It could only reduce a position, and none was left.'),
};

export const agentName = (name: string): string => name || msg('Your agent');

/** The side whose shares a payout has paid or not, unless it has paid both. */
export function paidSide({ price, amount }: Activity): Outcome | undefined {
  const winner = winnerOf(price);
  return winner && (Number(amount) ? winner : otherSide(winner));
}

/** What has happened, where and why, and for a bet that it closes, the stake and the profit. */
export function entryView(entry: Activity): TemplateResult {
  const { agent, stake, profit } = entry;
  const market = entry.market ? exchange.markets.get(entry.market) : undefined;
  const side = entry.kind === 'redeem' && paidSide(entry);
  const why = market && side && meaningOf(market, side);
  return html`${agent && html`<b><bdi>${agentName(agent.name)}</bdi>:</b> `}${activityWords(entry, market)}
  ${why ? html`<small>${why}</small>` : ''}${stake && profit && html`<small>${stakeAndProfit(stake, profit)}</small>`}`;
}

function endingWords({ side, outcome, price, shares: count, reason }: Activity, market?: Market): TemplateResult {
  const order = side && outcome && price && { size: sharesView(market, outcome, count ?? 0), at: limitOdds(price) };
  const what = !order
    ? msg('An order was cancelled.')
    : withMarkup(
        side === 'buy'
          ? str`The order to buy ${order.size} at ${order.at} was cancelled.`
          : str`The order to sell ${order.size} at ${order.at} was cancelled.`,
      );
  return html`${what} ${ENDINGS[reason ?? ''] ?? reason} ${marketLink(market)}`;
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

export const refundView = ({ due, markets }: Cancellation): TemplateResult =>
  html`${due > 0 ? msg('Cancelled: your loss was refunded') : msg('Cancelled: your gain was taken back')}<br />${questionLink(markets)}`;

function activityWords(entry: Activity, market?: Market): TemplateResult | string {
  const { kind, side, outcome, shares: count, price, amount } = entry;
  if (kind === 'order_ended') return endingWords(entry, market);
  if (entry.reason === 'top_up') return msg(str`Top-up for the season ${entry.season}`);
  if (entry.parlay) return html`${parlayWords(entry)} ${legsView(entry.parlay)}`;
  if (kind === 'withdrawal') return withdrawalWords(Number(amount));
  if (kind === 'transfer') return Number(amount) < 0 ? msg('Given to your agent') : msg('Back from your agent');
  if (kind === 'redeem') return html`${payoutWords(entry, market)} ${marketLink(market)}`;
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

function parlayWords({ kind, amount, price }: Activity): TemplateResult | string {
  if (kind === 'parlay_payout') return parlayResult(amount);
  if (kind === 'parlay_bet') return msg(str`Parlay placed at ${odds(price!)}`);
  return kind === 'parlay_cash_out' ? msg('Parlay cashed out') : (OTHER_KINDS[kind] ?? msg('Your parlay'));
}

/** A payout's `price` is what a YES share paid, and its `shares` are the larger of the YES and NO shares. */
function payoutWords(
  { market: id, price, shares: count, amount, agent }: Activity,
  market?: Market,
): TemplateResult | string {
  const winner = winnerOf(price);
  if (winner && Number(amount)) return html`${withMarkup(str`Paid out ${sharesView(market, winner, amount)}`)}`; // each share pays $1.00
  if (winner && count) return html`${withMarkup(str`Lost ${sharesView(market, otherSide(winner), count)}`)}`;
  const payout = !agent && pastBetOf(id!)?.payout;
  if (!payout || !price) return msg('Paid out');
  const outcome = Number(payout.yes) >= Number(payout.no) ? 'yes' : 'no';
  const each = cents(outcome === 'yes' ? price : 1 - Number(price));
  return html`${withMarkup(str`Paid out ${sharesView(market, outcome, payout[outcome])} at ${each}`)}`;
}
