// Which trading limit the page proposes. It should last an evening, but a thief of the web server could use all of it.
import type { Market, NewOrder } from '../state/contract';
import { exchange } from '../state/exchange';
import { feeEach } from '../ticket/order-draft';
import { now } from '../state/clock';
import { listIn, stored } from '../state/storage';
import { type Approval, approvals, budgetFor, DAY_MS, pageApproval, PROPOSED } from './approvals';

/** What a trade takes of the limit: its stake, and the most that the sale of its shares can count. A sale has no stake. */
export interface Need {
  stake: number;
  sale: number;
}

/** A withdrawal needs an approval too, but uses none of its budget. */
export const WITHDRAWAL: Need = { stake: 0, sale: 0 };
export const LEAST_BUDGET = 1;
const BETS = 10;
const STEP = 10;
/** Covers the fee of selling a share whose market is not loaded. */
const HELD_SHARE = 1.02;

/** `count` is the number of shares that the order buys or sells. */
export const needOf = (market: Market, order: NewOrder, count: number): Need => ({
  stake: order.side === 'buy' ? budgetFor(market, order) : 0,
  sale: count * (1 + Math.max(feeEach(market, 0.5), feeEach(market, 1))),
});

/** Ten such bets and their sales, or the usual limit if that is more, but no more than the cash can buy. */
function roomForBets({ stake, sale }: Need): number {
  const cash = Number(exchange.balances?.cash ?? Infinity);
  if (!stake) return Math.min(PROPOSED.budget, cash);
  const each = stake + sale;
  return Math.max(each, Math.min(Math.max(PROPOSED.budget, BETS * each), (cash / stake) * each));
}

/** The limit for a trade that lacks room. It also covers what was used today, and the sale of all shares that are held. */
export function proposedBudget(need: Need): number {
  if (need === WITHDRAWAL) return LEAST_BUDGET;
  const own = approvals()?.data.find(({ slot }) => slot === 0);
  const used = Number(own?.spent ?? 0) + Number(own?.reserved ?? 0);
  const held = exchange.positions.reduce((sum, { yes, no }) => sum + Number(yes) + Number(no), 0);
  const sales = Math.max(held * HELD_SHARE, need.stake ? 0 : need.sale);
  const isSale = !need.stake && need.sale > 0; // who sells has not asked for room to buy
  return Math.ceil((used + sales + (isSale ? 0 : roomForBets(need))) / STEP - 1e-9) * STEP;
}

/** A limit above the usual one ends after 24 hours, so that a thief can use it only once. So does one for a withdrawal. */
export const proposedDays = (budget: number): number =>
  budget > PROPOSED.budget || budget === LEAST_BUDGET ? 1 : PROPOSED.days;

/** An approval knows only its end, so the browser keeps how long it was meant to last. */
export const rememberDays = ({ expires_at: end }: Approval, days: number): void =>
  void (stored.limitDays = JSON.stringify([end, days]));

/** The duration for an entered limit: that of the present limit, unless a higher one should end sooner. */
export function daysFor(budget: number): number {
  const present = pageApproval();
  // The limit for a withdrawal says nothing about how long its owner wants to trade.
  if (!present || (Number(present.budget) === LEAST_BUDGET && budget !== LEAST_BUDGET)) return proposedDays(budget);
  const [end, signedDays] = listIn<number>(stored.limitDays);
  const days =
    end === present.expires_at ? signedDays! : Math.max(1, Math.round((present.expires_at - now()) / DAY_MS));
  return budget > Number(present.budget) ? Math.min(days, proposedDays(budget)) : days;
}
