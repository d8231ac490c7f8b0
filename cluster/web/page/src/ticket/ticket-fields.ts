// The fields of the order ticket. Each reports what a person has changed.
import { msg, str } from '@lit/localize';
import { html, nothing, type TemplateResult } from 'lit';
import type { Market, OpenOrder, Outcome, Side } from '../state/contract';
import { exchange } from '../state/exchange';
import { eventNameOf, nameOf, offerText, otherSide, priceText, sideName } from '../text/market-words';
import { dollars, fee, playCurrency, shares, typed, wholeCents, dollarsDown } from '../text/numbers';
import { type Draft, type Kind, stepPrice, type Unit } from './order-draft';
import { oppositeShares } from './own-shares';
import { choice } from '../parts/tabs';
import { lockedShares, noteOf, obstacleOf, offerOf, type Ticket } from './ticket-words';
import { now } from '../state/clock';
import { lazyView } from '../parts/on-demand';
import { Sheet } from './sheet';
import { detailsView, isShort, payoutView, totals } from './order-words';
import { hasRealMoney } from '../wallet/wallet';
import { translatable } from '../text/translatable';
import { language, withMarkup } from '../text/language';
import { live } from 'lit/directives/live.js';
import { limitOdds, odds } from '../text/odds';
import '../portfolio/open-orders';
import { conditionOf } from '../text/bet-words';

export type Entered = Partial<Pick<Draft, 'kind' | 'unit' | 'amount' | 'price'>>;
type Enter = (changes: Entered) => void;

const textOf = ({ target }: InputEvent): string => (target as HTMLInputElement).value;

export const moneyUnit = (): string => playCurrency || (language === 'en' ? '$' : 'US$');

/** YES and NO, or the three results of a match that can end in a draw. */
export function sidesField(
  { market, outcome, side, isDetailed, results }: Ticket,
  choose: (market: number, outcome: Outcome) => void,
): TemplateResult {
  const hasPrices = isDetailed || side === 'sell';
  const condition = market.up_or_down ? '' : conditionOf(market, outcome); // the price to beat stands above
  const choices =
    results?.length === 3 && outcome === 'yes' && !hasPrices
      ? results
      : (['yes', 'no'] as const).map((each) => ({ name: sideName(market, each), market, outcome: each, look: each }));
  return html`<fieldset class="sides" ?data-three=${choices.length === 3}>
      <legend class="hidden">${msg('Your answer')}</legend>
      ${choices.map(
        (one) =>
          html`<label class=${one.outcome}
            ><input
              type="radio"
              name="outcome"
              .checked=${live(one.market.id === market.id && one.outcome === outcome)}
              @change=${() => choose(one.market.id, one.outcome)}
            /><span>${one.name}</span
            ><b class="live"
              >${hasPrices ? offerText(one.market, one.outcome, side) : priceText(one.market, one.outcome)}</b
            ></label
          >`,
      )}
    </fieldset>
    ${condition && side === 'buy' ? html`<p class="soft condition">${condition}</p>` : ''}`;
}

/** The usual amounts, and the most that is possible. Without `most`, that is not known. */
export const quickAmounts = (enter: (amount: string) => void, most?: () => void): TemplateResult =>
  html`<div class="quick">
    ${['10', '50', '100'].map((one) => html`<button type="button" @click=${() => enter(one)}>${one}</button>`)}
    <button type="button" @click=${most} ?disabled=${!most}>${msg('Max')}</button>
  </div>`;

export function amountField(
  { market, outcome, side, unit, amount, held, isDetailed, isInSlip }: Ticket,
  enter: Enter,
): TemplateResult {
  const [buys, cash] = [side === 'buy', exchange.balances?.cash];
  const [locked, name] = [lockedShares({ market, outcome }), sideName(market, outcome)];
  const holding = locked
    ? msg(str`${shares(held)} of your ${shares(held + locked)} ${name} are free`)
    : msg(str`You hold ${shares(held)} ${name}`);
  const units = { money: moneyUnit(), shares: msg('Shares') };
  const most: Entered = buys
    ? { unit: 'money', amount: typed(wholeCents(cash ?? 0)) }
    : { unit: 'shares', amount: typed(held) };
  const quick = quickAmounts((one) => enter({ amount: one }), buys && !cash ? undefined : () => enter(most));
  return html`<div>
    <div class="bar">
      <label for="amount"><b>${msg('Amount')}</b></label>
      <small>${buys ? cash && msg(str`Cash ${dollarsDown(cash)}`) : holding}</small>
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
    ${isDetailed || (buys && (hasRealMoney() || isInSlip)) ? quick : ''}
  </div>`;
}

export const priceField = (draft: Draft, enter: Enter): TemplateResult =>
  html`<div class="price">
    <label for="price"
      ><b>${draft.kind === 'market' ? msg('Worst price') : msg('Limit price')}</b><br /><small
        >${draft.side === 'buy' ? msg('pay this or less') : msg('get this or more')}</small
      ></label
    >
    <button
      type="button"
      data-repeats
      aria-label=${msg('Lower price')}
      @click=${() => enter({ price: stepPrice(draft, -1) })}
    >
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
    <button
      type="button"
      data-repeats
      aria-label=${msg('Higher price')}
      @click=${() => enter({ price: stepPrice(draft, 1) })}
    >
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

/** Says how much of a market order can be filled now, if that is not all of it, and offers that amount. */
function shortageView({ kind, order, preview, sending }: Ticket, enter: Enter): TemplateResult | string {
  if (kind !== 'market' || sending || typeof order === 'string' || !preview || !isShort(order, preview)) return '';
  const part = order.spend ? wholeCents(preview.total) : Number(preview.filled);
  const words = order.spend ? dollars(part) : msg(str`${shares(part)} shares`);
  return html`<div class="warning bar" role="status">
    <b>${msg(str`Only ${words} can be filled now.`)}</b>
    ${part ? html`<button type="button" @click=${() => enter({ amount: typed(part) })}>${msg(str`Use ${words}`)}</button>` : ''}
  </div>`;
}

/** Says that a purchase sells shares of the other side. */
function oppositeView(ticket: Ticket, count: number): TemplateResult | string {
  const { market, outcome } = ticket;
  const pairs = Math.min(count, oppositeShares(market.id, ticket));
  if (!pairs) return '';
  const [bought, sold] = [sideName(market, outcome), `${shares(pairs)} ${sideName(market, otherSide(outcome))}`];
  return html`<p class="warning" role="status">
    ${msg(str`Buying ${bought} sells your ${sold}. Each pair of both sides becomes ${dollars(1)} in cash.`)}
  </p>`;
}

/** The open orders that hold shares which a sale needs. */
function lockingView({ market, outcome, side, held, order, sending }: Ticket): TemplateResult | string {
  const isEnough = typeof order === 'string' ? held > 0 : Number(order.shares) <= held;
  if (side === 'buy' || sending || isEnough || !lockedShares({ market, outcome })) return '';
  const isLocking = (open: OpenOrder): boolean => open.side === 'sell' && open.outcome === outcome;
  return html`<div class="warning">
    <b>${msg('Cancel an order to sell its shares now.')}</b>
    <open-orders .markets=${[market]} .only=${isLocking}></open-orders>
  </div>`;
}

/** What the order would do at the price `worst` or better, and the button that sends it. */
export function sendingView(ticket: Ticket, worst: string, enter: Enter): TemplateResult {
  const { market, side, preview, sending, isDetailed } = ticket;
  const order = typeof ticket.order === 'string' ? undefined : { ...ticket.order, price: worst };
  const sum = order && preview && totals(market, order, preview);
  const [stop, note] = [sending || obstacleOf(ticket), noteOf(ticket)];
  const worstText = !worst ? '–' : isDetailed || side === 'sell' ? limitOdds(worst) : odds(worst);
  const charge = Number(preview?.rests) && sum?.fee ? msg(str`up to ${fee(sum.fee)}`) : fee(sum?.fee ?? 0);
  return html`${shortageView(ticket, enter)} ${sending ? '' : oppositeView(ticket, sum?.count ?? 0)}
    ${lockingView(ticket)} ${isDetailed ? detailsView(side, sum) : ''} ${payoutView(ticket, order, sum)}
    <p class="worst">${withMarkup(str`Worst price ${html`<b>${worstText}</b>`} · Fee ${html`<b>${charge}</b>`}`)}</p>
    <button class="send" ?disabled=${Boolean(stop)}>${stop || offerOf(ticket, sum?.total ?? 0)}</button>
    <p class="note" role="status">${typeof note === 'string' ? translatable(note) : note}</p>
    ${parlayButton(ticket)}`;
}

function parlayButton({ market, outcome, side, isInSlip }: Ticket): TemplateResult | string {
  if (!exchange.status?.parlays || side === 'sell' || market.series || (market.starts_at ?? 0) <= now()) return '';
  if (isInSlip) return html`<small>${msg('Pick a result in another match to make this a parlay.')}</small>`;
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
