// The slip of the sports page. One pick is an order in its market's book, and several are a parlay with the house.
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { currentOffer, type Leg } from '../parlay/offer';
import '../parlay/parlay-slip';
import type { ParlaySlip } from '../parlay/parlay-slip';
import { dismiss, requestOf } from '../parlay/requests';
import {
  addLeg,
  chosenLegs,
  combinedPrice,
  followLink,
  isChosen,
  linkedChoices,
  removeLegs,
  setLegs,
} from '../parlay/slip';
import { learnMarkets, marketOf, pickName } from '../parlay/words';
import { bars } from '../parts/loading';
import { redrawNow, View } from '../parts/view';
import { now } from '../state/clock';
import type { CardMarket } from '../state/contract';
import { exchange } from '../state/exchange';
import { priceText } from '../text/market-words';
import { odds } from '../text/odds';
import type { OrderTicket } from '../ticket/order-ticket';
import { SingleBet } from './single-bet';

@customElement('bet-slip')
export class BetSlip extends View {
  /** A single bet leaves the slip when it is sent, so that the next pick makes no parlay with it. Its ticket stays. */
  #sent?: Leg;
  #opens = false;
  #wasOpen = false;
  #form?: OrderTicket | ParlaySlip | null;
  readonly #single = new SingleBet(this, {
    sent: (leg) => {
      this.#sent = leg;
      setLegs([]);
    },
    left: () => {
      this.#sent = undefined;
      redrawNow();
    },
    pick: (leg) => {
      this.#sent = undefined;
      setLegs([leg]);
    },
  });

  get choices(): Record<string, string> {
    return linkedChoices();
  }

  /** Adds a result of a match, or removes it. `ofMatch` are all markets of that match. */
  toggle(leg: Leg, market: CardMarket, ofMatch: number[]): void {
    dismiss('bet');
    this.#sent = undefined;
    if (isChosen(leg)) return removeLegs([leg]);
    const mayCombine = (one?: CardMarket): boolean =>
      Boolean(exchange.status?.parlays) && (one?.starts_at ?? Infinity) > now();
    const [only, another] = chosenLegs();
    // A single bet that no parlay can have is replaced. A parlay stays, and says why it cannot have a match.
    if (only && (another || (mayCombine(marketOf(only)) && mayCombine(market)))) return addLeg(leg, ofMatch);
    this.#opens = !mayCombine(market); // no other pick can follow
    setLegs([leg]);
  }

  protected override willUpdate(): void {
    if (!this.hasUpdated) this.#opens = followLink();
    this.#wasOpen = Boolean(this.querySelector('.ticket[data-open]'));
    learnMarkets(this.#legs);
    this.#single.follow(this.#isParlay ? undefined : this.#legs[0]);
  }

  /** The sheet stays open when a parlay loses its second leg, and so becomes a single bet. */
  protected override updated(): void {
    const form = this.querySelector<OrderTicket | ParlaySlip>('order-ticket, parlay-slip');
    this.#opens = this.#legs.length > 0 && (this.#opens || (this.#wasOpen && form !== this.#form));
    this.#form = form;
    if (!form || !this.#opens) return;
    this.#opens = false;
    void form.updateComplete.then(() => form.open());
  }

  get #legs(): Leg[] {
    return this.#sent ? [this.#sent] : chosenLegs();
  }

  get #isParlay(): boolean {
    return this.#legs.length > 1 || Boolean(requestOf('bet'));
  }

  protected override render(): TemplateResult {
    const [leg] = this.#legs;
    const unknown = this.#legs.filter(({ market }) => exchange.unknownMarkets.has(market));
    if (unknown.length) return unknownView(unknown);
    if (this.#isParlay) return this.#parlay();
    if (!leg)
      return placeholder(
        html`<p class="soft">
          ${exchange.status?.parlays ? msg('Pick a result to bet on it. Picks from several matches make a parlay.') : msg('Pick a result to bet on it.')}
        </p>`,
      );
    const market = marketOf(leg);
    return html`${this.#single.view(leg) ?? placeholder(this.#single.waitingView())}
    ${this.#bar(`${msg('Your bet')}: ${pickName(leg)}`, market ? priceText(exchange.fresh(market), leg.outcome) : '')}`;
  }

  #parlay(): TemplateResult {
    const offer = currentOffer(true);
    const price = offer.value && combinedPrice(offer.value);
    const name = requestOf('bet')?.report?.title ?? `${msg('Your parlay')} (${this.#legs.length})`;
    return html`${offer.value ? html`<parlay-slip .offer=${offer.value}></parlay-slip>` : placeholder(offer.show(() => bars(3), 3))}
    ${this.#bar(name, price ? odds(price) : '')}`;
  }

  /** On phones, it opens the sheet. */
  #bar(name: string, price: string): TemplateResult {
    const open = (): void => {
      this.#opens = true;
      this.requestUpdate();
    };
    const clear = (): void => {
      dismiss('bet');
      setLegs([]);
    };
    return html`<div class="buy">
      <button class="main" aria-busy=${this.#opens && !this.#form} @click=${open}>
        <span>${name}</span> <b>${price}</b>
      </button>
      <button @click=${clear}>${msg('Clear')}</button>
    </div>`;
  }
}

/** Stands in the slip, and on phones also in the bar that opens it. */
function unknownView(legs: Leg[]): TemplateResult {
  const notice = html`<p class="warning" role="alert">${msg('The bet in this link does not exist.')}</p>
    <button @click=${() => removeLegs(legs)}>${msg('Remove')}</button>`;
  return html`${placeholder(notice)}
    <div class="buy">${notice}</div>`;
}

const placeholder = (content: unknown): TemplateResult =>
  html`<section class="ticket" aria-label=${msg('Your bet')}>
    <h2>${msg('Your bet')}</h2>
    ${content}
  </section>`;
