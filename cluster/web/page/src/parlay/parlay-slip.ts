import { msg, str } from '@lit/localize';
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { accessCode, isBlocked, NEEDS_TERMS } from '../frame/access';
import { View } from '../parts/view';
import { joining, mayJoin } from '../play/play';
import { elapsed } from '../state/clock';
import { exchange } from '../state/exchange';
import { bare, dollars, typed, dollarsDown, read } from '../text/numbers';
import '../parts/share';
import { translatable } from '../text/translatable';
import { logInFrom } from '../ticket/first-steps';
import { JOINING_MS } from '../ticket/sent-orders';
import { frozenView, isFrozen } from '../frame/way-out';
import { Sheet } from '../ticket/sheet';
import { moneyUnit, quickAmounts } from '../ticket/ticket-fields';
import { READING_MS } from '../ticket/ticket-preview';
import { approvals, pageApproval } from '../wallet/approvals';
import { connect } from '../wallet/connect-dialog';
import { testWalletOnOffer, walletTrouble } from '../wallet/wallet';
import { type Leg, type Offer, termsOf } from './offer';
import { answerView, askPermission, dismiss, isSending, send } from './requests';
import {
  chosenAmount,
  chosenLegs,
  combinedPrice,
  largestStake,
  linkedChoices,
  type Quote,
  quoteOf,
  removeLegs,
  setAmount,
} from './slip';
import { learnMarkets, marketOf, pickName } from './words';
import { odds } from '../text/odds';
import type { Need } from '../wallet/limit-proposal';

/** What the button says, and what it does unless it is disabled. */
type Step = [label: string, act?: () => Promise<unknown>];

/** Cashing out counts up to the whole payout towards the trading limit. */
const needOf = ({ request, payout }: Quote): Need => ({ stake: Number(request.stake), sale: payout });
const missingCash = (): number => (read(chosenAmount()) ?? 0) - Number(exchange.balances?.cash ?? 0);

/** The chosen legs, what they pay, and the button that places them. On phones it is a sheet from below. */
@customElement('parlay-slip')
export class ParlaySlip extends View {
  @property({ attribute: false }) offer!: Offer;
  @state() private isDepositing = false;
  @state() private isJoining = false;
  @state() private trouble = '';
  readonly #sheet = new Sheet(this, () => dismiss('bet'));
  #replaced?: { offer: Offer; at: number };

  open(): void {
    this.#sheet.open();
  }

  protected override willUpdate(changes: Map<string, unknown>): void {
    if (changes.get('offer')) this.#replaced = { offer: changes.get('offer') as Offer, at: elapsed() };
    if (missingCash() <= 0 || !exchange.session?.address) this.isDepositing = false;
    learnMarkets(chosenLegs());
  }

  protected override render(): TemplateResult {
    const [quote, { isOpen, close }] = [quoteOf(this.offer), this.#sheet];
    const answer = answerView('bet', isOpen ? 2 : 3);
    return html`${isOpen ? html`<span class="backdrop" @click=${close}></span>` : ''}
      <section
        class="ticket slip"
        id="ticket"
        tabindex="-1"
        aria-label=${msg('Your parlay')}
        ?data-open=${isOpen}
        ?data-answer=${Boolean(answer)}
      >
        <div class="bar">
          <h2 aria-level=${isOpen ? 1 : nothing}>${msg('Your parlay')}</h2>
          <button type="button" class="close" aria-label=${msg('Close')} @click=${close}>✕</button>
        </div>
        ${answer || (isFrozen() ? frozenView() : this.isDepositing ? this.#deposit() : this.#form(quote))}
      </section>`;
  }

  #deposit(): TemplateResult {
    const missing = Math.ceil(missingCash());
    return html`<p><b>${msg(str`You need ${dollars(missing)} more.`)}</b></p>
      <button type="button" class="plain link" @click=${() => (this.isDepositing = false)}>
        ${msg('Back to your bet')}
      </button>
      <money-panel .needed=${missing} .markets=${chosenLegs().flatMap((leg) => marketOf(leg) ?? [])}></money-panel>`;
  }

  #form(quote: Quote | string): TemplateResult {
    const [label, act]: Step = typeof quote === 'string' ? [msg('Place parlay')] : this.#nextStep(quote);
    const [cash, obstacle] = [exchange.balances?.cash, typeof quote === 'string' ? quote : this.trouble];
    const [price, most] = [combinedPrice(this.offer), largestStake(this.offer, Number(cash ?? 0))];
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      this.trouble = '';
      act?.().catch((error) => (this.trouble = walletTrouble(error)));
    };
    return html`<form @submit=${submit}>
      <fieldset ?disabled=${this.isJoining || isSending('bet')}>
        <ul class="legs">
          ${chosenLegs().map((leg) => this.#leg(leg))}
        </ul>
        <p class="bar combined"><b>${msg('Combined odds')}</b> <b>${price ? odds(price) : '–'}</b></p>
        ${chosenLegs().some((leg) => marketOf(leg)?.line) ? html`<small>${msg('If one of these lines moves, you can no longer cash out this parlay.')}</small>` : ''}
        <div class="links own-odds">
          <span>${msg('A parlay has its own odds, which differ from those of single bets.')}</span>
          <share-button
            .name=${chosenLegs().map(pickName).join(' + ')}
            .path=${`/sports?legs=${linkedChoices().legs}`}
          ></share-button>
        </div>
        <div>
          <div class="bar">
            <label for="amount"><b>${msg('Amount')}</b></label
            ><small>${cash && msg(str`Cash ${dollarsDown(cash)}`)}</small>
          </div>
          <div class="amount">
            <input
              type="text"
              id="amount"
              inputmode="decimal"
              autocomplete="off"
              .value=${chosenAmount()}
              @input=${({ target }: InputEvent) => setAmount((target as HTMLInputElement).value)}
            />
            <span class="unit">${moneyUnit()}</span>
          </div>
          ${quickAmounts(setAmount, most ? () => setAmount(typed(most)) : undefined)}
        </div>
        <dl class="payout">
          <dt>${msg('If all win, you get')}</dt>
          <dd>${typeof quote === 'string' ? '–' : bare(quote.payout)}</dd>
        </dl>
        <button class="send" ?disabled=${!act}>${label}</button>
        <p class=${obstacle ? '' : 'note'} role="status">
          ${translatable(obstacle || msg('If one pick loses, you lose this amount. A cancelled match drops out, and the rest still count.'))}
        </p>
      </fieldset>
    </form>`;
  }

  #leg(leg: Leg): TemplateResult {
    const terms = termsOf(this.offer, leg);
    return html`<li>
      <p><b>${pickName(leg)}</b><small>${marketOf(leg)?.event_name}</small></p>
      ${terms ? html`<b>${odds(terms.price)}</b>` : html`<b class="down">${msg('No price')}</b>`}
      <button type="button" aria-label=${msg(str`Remove ${pickName(leg)}`)} @click=${() => removeLegs([leg])}>✕</button>
    </li>`;
  }

  #nextStep(quote: Quote): Step {
    const { session, status } = exchange;
    if (isSending('bet')) return [msg('Sending…')];
    if (this.isJoining) return [msg('Getting play money…')];
    if (exchange.stream.state !== 'live') return [msg('Waiting for live prices')];
    if (!status || exchange.isAccountUnknown || !chosenLegs().every(marketOf)) return [msg('One moment…')];
    if (exchange.hasLostLogin) return [msg('Log in to trade'), () => logInFrom(this)];
    if (testWalletOnOffer() || mayJoin())
      return [msg('Place parlay with play money'), () => this.#joinAndPlace(this.#asRead(quote))];
    if (!session?.address) return [msg('Connect a wallet to trade'), () => logInFrom(this)];
    if (isBlocked(accessCode())) return [msg('You can only sell')];
    if (missingCash() > 0)
      return status.vault
        ? [msg('Deposit cash to trade'), async () => (this.isDepositing = true)]
        : [msg('Not enough cash')];
    if (accessCode() === NEEDS_TERMS)
      return [msg('Read the terms to trade'), () => askPermission(NEEDS_TERMS, needOf(quote))];
    if (approvals()?.required && !pageApproval())
      return [msg('Set a limit to trade'), () => askPermission('approval_missing', needOf(quote))];
    return [msg(str`Place parlay for ${dollars(quote.request.stake)}`), () => place(this.#asRead(quote))];
  }

  /** A payout that has fallen under the finger does not count yet. */
  #asRead(quote: Quote): Quote {
    const before = this.#replaced && elapsed() - this.#replaced.at < READING_MS && quoteOf(this.#replaced.offer);
    return typeof before === 'object' && before.payout > quote.payout ? before : quote;
  }

  async #joinAndPlace(quote: Quote): Promise<void> {
    const tappedAt = elapsed();
    this.isJoining = true;
    try {
      if (!mayJoin()) await connect(testWalletOnOffer()!, needOf(quote));
      else if (!(await (await joining()).joinAtOnce())) return; // that took a dialog, and prices may have moved
      if (this.isConnected && elapsed() - tappedAt < JOINING_MS) await place(quote);
      else this.trouble = msg('You have joined, but prices may have moved meanwhile.');
    } finally {
      this.isJoining = false;
    }
  }
}

const place = (quote: Quote): Promise<void> =>
  send('bet', '/v1/parlays', quote.request, quote.request.legs, needOf(quote));
