// The fields of the order ticket. Each reports what a person has changed.
import { html, type TemplateResult } from 'lit';
import type { Outcome } from '../state/contract';
import { exchange } from '../state/exchange';
import { offerText, priceText, sideName } from '../text/market-words';
import { dollars, playCurrency, shares, typed } from '../text/numbers';
import { type Draft, stepPrice, type Unit } from './order-draft';
import { choice } from '../parts/tabs';
import type { Ticket } from './ticket-words';

export type Entered = Partial<Pick<Draft, 'kind' | 'unit' | 'amount' | 'price'>>;
type Enter = (changes: Entered) => void;

const textOf = ({ target }: InputEvent): string => (target as HTMLInputElement).value;

export const sidesField = (
  { market, outcome, side, isDetailed }: Ticket,
  choose: (one: Outcome) => void,
): TemplateResult =>
  html`<fieldset class="sides">
    <legend class="hidden">Your answer</legend>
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
  const units = { money: playCurrency || '$', shares: 'Shares' };
  const most: Entered = buys
    ? { unit: 'money', amount: typed(Math.floor(Number(cash ?? 0) * 100) / 100) }
    : { unit: 'shares', amount: typed(held) };
  const quick = html`<div class="quick">
    ${['10', '50', '100'].map((one) => html`<button type="button" @click=${() => enter({ amount: one })}>${one}</button>`)}
    <button type="button" @click=${() => enter(most)}>Max</button>
  </div>`;
  return html`<div>
    <div class="bar">
      <label for="amount"><b>Amount</b></label>
      <small>${buys ? cash && `Cash ${dollars(cash)}` : `You hold ${shares(held)} ${sideName(market, outcome)}`}</small>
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
      ${buys && isDetailed ? choice<Unit>('unit', 'Amount in', units, unit, (one) => enter({ unit: one })) : html`<span class="unit">${units[unit]}</span>`}
    </div>
    ${isDetailed ? quick : ''}
  </div>`;
}

export const priceField = (draft: Draft, enter: Enter): TemplateResult =>
  html`<div class="price">
    <label for="price"
      ><b>${draft.kind === 'market' ? 'Worst price' : 'Limit price'}</b><br /><small
        >${draft.side === 'buy' ? 'pay this or less' : 'get this or more'}</small
      ></label
    >
    <button type="button" aria-label="Lower price" @click=${() => enter({ price: stepPrice(draft, -1) })}>−</button>
    <input
      type="text"
      id="price"
      inputmode="decimal"
      autocomplete="off"
      .value=${draft.price}
      @input=${(event: InputEvent) => enter({ price: textOf(event) })}
    />
    <button type="button" aria-label="Higher price" @click=${() => enter({ price: stepPrice(draft, 1) })}>+</button>
  </div>`;
