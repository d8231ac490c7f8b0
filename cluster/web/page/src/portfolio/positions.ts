// The account's bets: their stake, what they win, and what they are worth. The server values them.
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { Market, Outcome, Position, Schemas } from '../state/contract';
import { answerOf, bid, isOver } from '../text/market-words';
import { bare, gain, bareDown } from '../text/numbers';
import { bars } from '../parts/loading';
import { exchange } from '../state/exchange';
import { marketLink, sharesView } from './open-orders';
import { meaningOf } from '../text/bet-words';
import { boughtAt } from '../text/bought-at';

export interface Holding {
  market: number;
  outcome: Outcome;
  held: number;
  paid: number | null;
  /** Undefined until the server has valued this number of shares. */
  figures?: Schemas['Holding'];
}

function marketOf(id: number): Market | undefined {
  const known = exchange.markets.get(id);
  return known && exchange.fresh(known);
}

/** The stream has the newest shares, and the portfolio their figures. */
export function holdings(positions: Position[], valued: Schemas['Holding'][]): Holding[] {
  const figures = new Map(valued.map((side) => [`${side.market} ${side.outcome} ${side.shares}`, side]));
  return positions.flatMap((position) =>
    (['yes', 'no'] as const)
      .filter((outcome) => Number(position[outcome]))
      .map((outcome) => ({
        market: position.market,
        outcome,
        held: Number(position[outcome]),
        paid: position.average_price ? Number(position.average_price) : null,
        figures: figures.get(`${position.market} ${outcome} ${position[outcome]}`),
      })),
  );
}

function factsOf({ outcome, paid }: Holding, market?: Market): string {
  const facts = [
    market && isOver(market) && answerOf(market),
    paid !== null && boughtAt(paid, market),
    market && !isOver(market) && !bid(market, outcome) && msg('nobody buys at the moment'),
  ];
  return facts.filter(Boolean).join(', ');
}

const shown = (amount?: string | null, write = bare): string => (amount ? write(amount) : '–');

function rowOf(holding: Holding): TemplateResult {
  const { outcome, held, figures } = holding;
  const market = marketOf(holding.market);
  const meaning = market && meaningOf(market, outcome);
  const profit = figures?.profit ? gain(Number(figures.profit), bare) : undefined;
  return html`<tr>
    <td>
      ${sharesView(market, outcome, held)} ${marketLink(market)}${meaning && html`<small>${meaning}</small>`}<small
        >${factsOf(holding, market)}</small
      >
    </td>
    <td><b>${shown(figures?.stake)}</b></td>
    <td><b>${shown(market?.proposal?.cancels ? null : figures?.to_win, bareDown)}</b></td>
    <td>
      <span class="live worth">${shown(figures?.value)}</span
      >${profit && html`<small class=${profit.tone}>${profit.text}</small>`}
    </td>
    <td>
      ${!market || isOver(market) ? '' : html`<a class="button" href=${`/events/${market.event}?market=${market.id}&side=${outcome}&deal=sell`}>${msg('Sell')}</a>`}
    </td>
  </tr>`;
}

export function positionsView(held: Holding[]): TemplateResult {
  if (exchange.isAccountUnknown) return bars(2);
  if (!held.length)
    return html`<p class="empty">${msg('You hold no shares yet.')} <a href="/">${msg('Find an event')}</a></p>`;
  return html`<table class="wide positions">
      <thead>
        <tr>
          <th>${msg('Your answer')}</th>
          <th>${msg('Stake')}</th>
          <th>${msg('To win')}</th>
          <th>${msg('Worth now')}</th>
          <th><span class="hidden">${msg('Sell')}</span></th>
        </tr>
      </thead>
      <tbody>
        ${held.map(rowOf)}
      </tbody>
    </table>
    <p class="soft">
      <small
        >${msg('“Worth now” is an estimate. A sale can bring less: it gets what buyers offer, less the fee.')}</small
      >
    </p>`;
}
