// The fields of the order ticket. Each reports what a person has changed.
import { msg, str } from '@lit/localize';
import { html, nothing, type TemplateResult } from 'lit';
import type { Market, Outcome, Side } from '../state/contract';
import { exchange } from '../state/exchange';
import { eventNameOf, nameOf, offerText, priceText, sideName } from '../text/market-words';
import { cents, dollars, fee, playCurrency, shares, typed } from '../text/numbers';
import { type Draft, type Kind, stepPrice, type Unit } from './order-draft';
import { choice } from '../parts/tabs';
import { noteOf, obstacleOf, offerOf, type Ticket } from './ticket-words';
import { now } from '../state/clock';
import { lazyView } from '../parts/on-demand';
import { Sheet } from './sheet';
import { detailsView, payoutView, totals } from './order-words';
import { hasRealMoney } from '../wallet/wallet';

import { translatable } from '../text/translatable';
import { language, withMarkup } from '../text/language';

export type Entered = Partial<Pick<Draft, 'kind' | 'unit' | 'amount' | 'price'>>;
type Enter = (changes: Entered) => void;

const textOf = ({ target }: InputEvent): string => (target as HTMLInputElement).value;

export const moneyUnit = (): string => playCurrency || (language === 'en' ? '$' : 'US$');

export const sidesField = (
  { market, outcome, side, isDetailed }: Ticket,
  choose: (one: Outcome) => void,
): TemplateResult =>
  html`<fieldset class="sides">
    <legend class="hidden">${msg('Your answer')}</legend>
    ${(['yes', 'no'] as const).map(
      (each) =>
        html`<label class=${each}
          ><input type="radio" name="outcome" .checked=${each === outcome} @change=${() => choose(each)} /><span
            >${sideName(market, each)}</span
          ><b class="live"
            >${isDetailed || side === 'sell' ? offerText(market, each, side) : priceText(market, each)}</b
          ></label
        >`,
    )}
  </fieldset>`;

export function amountField(
  { market, outcome, side, unit, amount, held, isDetailed }: Ticket,
  enter: Enter,
): TemplateResult {
  const [buys, cash] = [side === 'buy', exchange.balances?.cash];
  const units = { money: moneyUnit(), shares: msg('Shares') };
  const most: Entered = buys
    ? { unit: 'money', amount: typed(Math.floor(Number(cash ?? 0) * 100) / 100) }
    : { unit: 'shares', amount: typed(held) };
  const quick = html`<div class="quick">
    ${['10', '50', '100'].map((one) => html`<button type="button" @click=${() => enter({ amount: one })}>${one}</button>`)}
    <button type="button" @click=${() => enter(most)} ?disabled=${buys && !cash}>${msg('Max')}</button>
  </div>`;
  return html`<div>
    <div class="bar">
      <label for="amount"><b>${msg('Amount')}</b></label>
      <small
        >${buys ? cash && msg(str`Cash ${dollars(cash)}`) : msg(str`You hold ${shares(held)} ${sideName(market, outcome)}`)}</small
      >
    </div>
    <div class="amount">
      <input
        type="text"
        id="amount"
        inputmode="decimal"
        autocomplete="off"
        .value=${amount}
        @input=${(event: InputEvent) => enter({ amount: textOf(event) })}
      />
      ${buys && isDetailed ? choice<Unit>('unit', msg('Amount in'), units, unit, (one) => enter({ unit: one })) : html`<span class="unit">${units[unit]}</span>`}
    </div>
    ${isDetailed || (buys && hasRealMoney()) ? quick : ''}
  </div>`;
}

export const priceField = (draft: Draft, enter: Enter): TemplateResult =>
  html`<div class="price">
    <label for="price"
      ><b>${draft.kind === 'market' ? msg('Worst price') : msg('Limit price')}</b><br /><small
        >${draft.side === 'buy' ? msg('pay this or less') : msg('get this or more')}</small
      ></label
    >
    <button type="button" aria-label=${msg('Lower price')} @click=${() => enter({ price: stepPrice(draft, -1) })}>
      −
    </button>
    <input
      type="text"
      id="price"
      inputmode="decimal"
      autocomplete="off"
      .value=${draft.price}
      @input=${(event: InputEvent) => enter({ price: textOf(event) })}
    />
    <button type="button" aria-label=${msg('Higher price')} @click=${() => enter({ price: stepPrice(draft, 1) })}>
      +
    </button>
  </div>`;

/** In an open sheet, the ticket's headings are the only ones that can be reached. */
export const headingView = (market: Market, { isOpen, close }: Sheet): TemplateResult =>
  html`<div class="bar">
    <div class="name">
      <small>${eventNameOf(market)}</small>
      <h2 aria-level=${isOpen ? 1 : nothing}>${translatable(nameOf(market))}</h2>
    </div>
    <button type="button" class="close" aria-label=${msg('Close')} @click=${close}>✕</button>
  </div>`;

/** What the order would do at the price `worst` or better, and the button that sends it. */
export function sendingView(ticket: Ticket, worst: string): TemplateResult {
  const { market, side, preview, sending, isDetailed } = ticket;
  const order = typeof ticket.order === 'string' ? undefined : { ...ticket.order, price: worst };
  const sum = order && preview && totals(market, order, preview);
  const [stop, note] = [sending || obstacleOf(ticket), noteOf(ticket)];
  return html`${isDetailed ? detailsView(side, sum) : ''} ${payoutView(ticket, order, sum)}
    <p class="worst">
      ${withMarkup(str`Worst price ${html`<b>${worst ? cents(worst) : '–'}</b>`} · Fee ${html`<b>${fee(sum?.fee ?? 0)}</b>`}`)}
    </p>
    <button class="send" ?disabled=${Boolean(stop)}>${stop || offerOf(ticket, sum?.total ?? 0)}</button>
    <p class="note" role="status">${typeof note === 'string' ? translatable(note) : note}</p>
    ${parlayButton(ticket)}`;
}

function parlayButton({ market, outcome, side }: Ticket): TemplateResult | string {
  if (!exchange.status?.parlays || side === 'sell' || market.series || (market.starts_at ?? 0) <= now()) return '';
  return lazyView(
    'add to parlay',
    () => import('../parlay/add-button'),
    () => html`<add-to-parlay .leg=${{ market: market.id, outcome }}></add-to-parlay>`,
  );
}

export const kindsField = (
  { side, kind, isDetailed }: Ticket,
  turn: (side: Side) => void,
  enter: Enter,
): TemplateResult =>
  html`<div class="bar">
    ${choice<Side>('side', msg('Buy or sell'), { buy: msg('Buy'), sell: msg('Sell') }, side, turn)}
    ${isDetailed ? choice<Kind>('kind', msg('Kind of order'), { market: msg('Market'), limit: msg('Limit') }, kind, (one) => enter({ kind: one })) : ''}
  </div>`;
