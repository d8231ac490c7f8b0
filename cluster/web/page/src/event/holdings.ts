// The visitor's shares in an event, and what a sale of them would bring.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { Market, Outcome } from '../state/contract';
import { exchange } from '../state/exchange';
import { betName, isOver, nameOf, sideName, answerOf } from '../text/market-words';
import { dollars, shares, dollarsDown } from '../text/numbers';
import { LOT } from '../ticket/order-draft';
import { saleOf } from '../ticket/estimate';
import { meaningOf, sharesName } from '../text/bet-words';
import { boughtAt } from '../text/bought-at';

function saleView(market: Market, outcome: Outcome, held: number): TemplateResult | string {
  if (!exchange.books.has(market.id)) return '';
  const { sold, total } = saleOf(market, outcome, held);
  if (sold < LOT / 2) return html`<small>${msg('Nobody buys at the moment')}</small>`;
  const words =
    held - sold < LOT / 2 ? msg('if you sell now') : msg(str`for the ${shares(sold)} that you can sell now`);
  return html`<b class="live">${dollarsDown(total)}</b><br />
    <small>${words}${market.fee.taker_bps ? msg(', after the fee') : ''}</small>`;
}

type Sell = (market: number, outcome: Outcome) => void;

export const holdingsView = (markets: Market[], sell: Sell): TemplateResult[] =>
  markets.flatMap((market) => marketView(market, markets.length > 1, sell));

function marketView(market: Market, hasOthers: boolean, sell: Sell): TemplateResult[] {
  const position = exchange.position(market.id);
  return (['yes', 'no'] as const)
    .filter((outcome) => Number(position?.[outcome]))
    .map((outcome) => {
      const [name, held] = [betName(market, outcome), Number(position![outcome])];
      const needsQuestion = hasOthers && name === sideName(market, outcome);
      const paid = Number(position!.yes) && Number(position!.no) ? null : position!.average_price;
      const size = market.range ? sharesName(market, outcome, held) : `${shares(held)} ${name}`;
      const meaning = meaningOf(market, outcome);
      const pays = market.range ? msg(str`pays ${dollars(held)}`) : msg(str`pays ${dollars(held)} if ${name}`);
      const facts = [paid && boughtAt(paid, market), market.proposal?.cancels ? answerOf(market) : pays];
      return html`<section class="panel bar ${outcome}">
        <p>
          <b>${msg(str`You hold ${size}`)}</b><br />${needsQuestion ? html`${nameOf(market)}<br />` : ''}<small
            >${facts.filter(Boolean).join(' · ')}</small
          >
          ${meaning && html`<br /><small>${meaning}</small>`}
        </p>
        ${
          isOver(market)
            ? ''
            : html`<p>${saleView(market, outcome, held)}</p>
                <button @click=${() => sell(market.id, outcome)}>${msg('Sell')}</button>`
        }
      </section>`;
    });
}
