// What has come of the user's own bets, in the words of their questions.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { learnMarkets, legName } from '../parlay/words';
import type { Market } from '../state/contract';
import { exchange } from '../state/exchange';
import { pastBetOf } from '../state/past-bets';
import { betName, fullNameOf, isCancelled, nameOf, winnerOf } from './market-words';
import { dollars, dollarsDown, gain } from './numbers';
import { meaningOf, finalWords } from './bet-words';

const HALF_A_CENT = 0.005;
const LEG_SIGNS: Record<string, string> = { won: '✓ ', lost: '✕ ' };

/** A link to one market, or to the question that several markets belong to. */
export function questionLink(markets: number[]): TemplateResult | string {
  exchange.learn(markets.slice(0, 1)).catch(() => undefined);
  const market = exchange.markets.get(markets[0]!);
  if (!market) return '';
  const name = markets.length > 1 ? nameOf({ name: market.event_name, series: market.series }) : fullNameOf(market);
  return html`<a href="/events/${market.event}?market=${market.id}">${name}</a>`;
}

/** The picks of a parlay with their matches. */
export function legsView(parlay: number): TemplateResult[] {
  const legs = pastBetOf(parlay)?.legs ?? [];
  learnMarkets(legs);
  return legs.map((leg) => html`<small class="leg">${LEG_SIGNS[leg.state]}${legName(leg)}</small>`);
}

/** "Your $20.00 on Up lost." Empty until the history has told it, and if no shares were held at the result. */
export function ownResultWords(market: Market): string {
  const payout = pastBetOf(market.id)?.payout;
  if (!payout) return '';
  const held = (['yes', 'no'] as const).filter((outcome) => Number(payout[outcome]));
  const name = held.map((outcome) => betName(market, outcome)).join(` ${msg('and')} `);
  const [stake, paid] = [dollars(payout.stake), dollarsDown(payout.paid)];
  if (!Number(payout.paid)) return msg(str`Your ${stake} on ${name} lost.`);
  return winnerOf(market.result) && !isCancelled(market)
    ? msg(str`Your ${stake} on ${name} won ${paid}.`)
    : msg(str`Your ${stake} on ${name} paid ${paid}.`);
}

/** "Stake $10.00 · Profit +$5.10" */
export const stakeAndProfit = (stake: string, profit: string | number): string =>
  `${msg('Stake')} ${dollars(stake)} · ${msg('Profit')} ${gain(profit).text}`;

/** Why the user's bet in a market has won or lost. If no shares were held at the result, it has only the final figure. */
export function ownReasonWords(market: Market): string {
  const payout = pastBetOf(market.id)?.payout;
  return payout ? meaningOf(market, Number(payout.yes) >= Number(payout.no) ? 'yes' : 'no') : finalWords(market);
}

/** What the cancellation of some markets has done for the user, in one or two sentences. */
export function refundWords(markets: number[]): string {
  const bets = markets.flatMap((market) => pastBetOf(market) ?? []);
  if (!bets.length) return msg('All bets were refunded.');
  const gained = bets.reduce((sum, { profit }) => sum + Number(profit), 0);
  const returned = bets.reduce((sum, { payout }) => sum + Number(payout?.paid ?? 0), 0) - gained;
  const hasWon = markets.some((market) => winnerOf(exchange.markets.get(market)?.result ?? null));
  const sentences = [
    returned >= HALF_A_CENT && msg(str`You got your ${dollars(returned)} back.`),
    gained >= HALF_A_CENT &&
      (hasWon || returned < HALF_A_CENT) &&
      msg(str`Your gain of ${dollars(gained)} does not count.`),
  ];
  return sentences.filter(Boolean).join(' ') || msg('All bets were refunded.');
}
