import { msg, str } from '@lit/localize';
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { reason } from '../state/api';
import { elapsed } from '../state/clock';
import { connect } from '../wallet/connect-dialog';
import type { Market, NewOrder, Outcome, Side } from '../state/contract';
import { exchange } from '../state/exchange';
import { afterBet } from '../play/member-parts';
import { decimal, read, typed } from '../text/numbers';
import { MISSING } from '../parts/on-demand';
import { type Draft, firstPrice, type Kind, orderOf, type Unit, withSpareSize } from './order-draft';
import { freeShares } from './own-shares';
import { joining, mayJoin } from '../play/play';
import { go } from '../frame/routes';
import { delayOf, sentence } from './order-words';
import {
  forgetOrder,
  JOINING_MS,
  maySendAgain,
  type Report,
  reportOf,
  sendAgain,
  sendOrder,
  type SentOrder,
} from './sent-orders';
import { periodView } from '../event/series';
import { draftOf, keepDraft, stored } from '../state/storage';
import { readEdits } from '../event/text-changes';
import {
  amountField,
  type Entered,
  headingView,
  kindsField,
  priceField,
  sendingView,
  sidesField,
} from './ticket-fields';
import { needsApproval, TicketPreview } from './ticket-preview';
import { needsDeposit, type Ticket } from './ticket-words';
import { redrawNow, View } from '../parts/view';
import { hasRealMoney, testWalletOnOffer, walletTrouble } from '../wallet/wallet';
import { estimate, offersFor } from './estimate';
import { hasDelay } from '../state/overload';
import { frozenView, isFrozen } from '../frame/way-out';
import { Sheet } from './sheet';
import { approveFor, costOf, depositStep, logInFrom } from './first-steps';
import { translatable } from '../text/translatable';
import type { MatchResult } from '../event/match';
import { type Need, needOf } from '../wallet/limit-proposal';

const OPEN = 'open ticket';
const PLAY_AMOUNT = '100';

type LeftOpen = { path: string; bet: string; side: Side; isGuiding: boolean; entered: Entered };

/** The market of the ticket that was open on this page before a reload; 0 if none was. */
export function marketLeftOpen(): number {
  const left = draftOf<LeftOpen>(OPEN);
  return left?.path === location.pathname ? parseInt(left.bet) : 0;
}

/** The slip of the sports page, whose single bets the ticket takes. */
export interface Slip {
  /** It stays from one bet to the next. */
  amount: string;
  enter: (amount: string) => void;
  sent: () => void;
  /** The user has closed the sheet, or has moved on from a bet that was placed. */
  left: () => void;
}

/** The order form: what an order would do, then what it has done. On phones it is a sheet from below. */
@customElement('order-ticket')
export class OrderTicket extends View {
  @property({ attribute: false }) market!: Market;
  @property({ attribute: false }) outcome: Outcome = 'yes';
  /** When the question's texts were last edited; 0 if never. */
  @property({ attribute: false }) lastEdit = 0;
  @property({ attribute: false }) results?: MatchResult[];
  @property({ attribute: false }) slip?: Slip;
  @state() private isDetailed = Boolean(stored.detailedTicket);
  @state() private side: Side = 'buy';
  @state() private kind: Kind = 'market';
  @state() private unit: Unit = 'money';
  @state() private amount = '';
  @state() private price = '';
  @state() private joiningFor?: NewOrder;
  @state() private sent?: SentOrder;
  @state() private failure?: Report; // of a step before the order

  /** The user has asked for the bet, so the ticket leads from one missing step to the next. */
  @state() private isGuiding = false;
  /** The page has moved on to the next period of a series, and the user has not yet chosen to bet on that. */
  @state() private isNewPeriod = false;
  #isTouched = false;
  #isAmountChosen = false; // otherwise it is the proposed one
  readonly #sheet = new Sheet(this, () => this.#closed());
  #isPriceFixed = false; // otherwise it follows the market
  #path = '';
  readonly #preview = new TicketPreview(
    () => this.requestUpdate(),
    () => this.kind === 'market' && !this.#isPriceFixed,
  );

  /** Whether the user is busy with this bet, so that the page must not move on to another. */
  get isInUse(): boolean {
    return this.#sheet.isOpen || this.#isTouched;
  }

  /** The page leaves by itself, so a notice takes over the last order. */
  handOver(): void {
    this.#release(false);
  }

  /** Shows the ticket, which is hidden on phones. */
  open(side: Side = 'buy', spend = 0): void {
    this.#use();
    this.isNewPeriod = false;
    if (side === 'sell' || side !== this.side) this.kind = 'market'; // a draft must not make an order wait unasked
    if (this.kind !== 'limit' || this.answer) this.#turn(side); // a limit price stays
    if (spend > 0 && side === 'buy') this.#enter({ kind: 'market', unit: 'money', amount: typed(spend) });
    this.#sheet.open();
    this.#keepOpen();
  }

  /** The query of a link to this bet. A link never sets a price. */
  get choices(): Record<string, string> {
    const spend = this.side === 'buy' && this.kind === 'market' && this.unit === 'money' && read(this.amount);
    return {
      market: String(this.market.id),
      side: this.outcome,
      deal: this.side,
      ...(spend && { amount: decimal(spend) }),
    };
  }

  /** A phone often reloads the page when its user returns from the wallet. */
  #keepOpen(): void {
    const { side, kind, amount, price, isGuiding } = this;
    const entered = { kind, ...(this.#isAmountChosen && { amount }), ...(this.#isPriceFixed && { price }) };
    keepDraft(OPEN, { path: this.#path, bet: this.#bet, side, isGuiding, entered } satisfies LeftOpen);
  }

  protected override firstUpdated(): void {
    const left = draftOf<LeftOpen>(OPEN);
    if (left?.path !== this.#path || marketLeftOpen() !== this.market.id) return;
    this.open(left.side);
    // A limit price of another side must be entered again.
    const entered =
      left.bet === this.#bet
        ? left.entered
        : left.entered.kind === 'limit'
          ? { kind: left.entered.kind, price: '' }
          : {};
    this.#restore(entered);
    this.#guide(left.isGuiding);
  }

  #guide(isGuiding: boolean): void {
    this.isGuiding = isGuiding;
    this.#keepOpen();
  }

  override connectedCallback(): void {
    super.connectedCallback();
    for (const name of ['focusin', 'pointerdown']) this.addEventListener(name, this.#use);
    this.#path = location.pathname;
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#preview.stop();
    keepDraft(OPEN);
    // Otherwise the market has closed under the ticket.
    this.#release(location.pathname !== this.#path || Boolean(this.slip));
  }

  /** Stops showing the last order. A notice takes over, unless the user has seen its result and moved on. */
  #release(isByUser = true): void {
    const { sent } = this;
    this.sent = this.failure = undefined;
    if (!sent) return;
    sent.isInTicket = false;
    if (isByUser && sent.state === 'done') forgetOrder(sent);
    else redrawNow();
  }

  private get answer(): Report | undefined {
    return this.sent ? reportOf(this.sent) : this.failure;
  }

  private get sending(): string {
    if (this.joiningFor) return msg('Getting play money…');
    if (this.sent?.state !== 'sending') return '';
    if (hasDelay('busy')) return msg('The exchange is busy. Trying again…');
    const takes = this.sent.order.time_in_force !== 'gtc' || Number(estimate(this.market, this.sent.order).filled);
    return takes && this.market.taker_delay_ms ? msg(str`Waiting ${delayOf(this.market)}…`) : msg('Sending…');
  }

  readonly #use = (): void => {
    this.#isTouched = true;
    if (mayJoin()) joining().catch(() => undefined);
  };

  get #draft(): Draft {
    return {
      market: this.market,
      outcome: this.outcome,
      side: this.side,
      kind: this.kind,
      unit: this.unit,
      amount: this.amount,
      price: this.price,
      held: this.#held,
      offers: offersFor(this.market.id, this.outcome, this.side),
    };
  }

  get #held(): number {
    return freeShares(this.market.id, this.outcome);
  }

  get #proposedAmount(): string {
    if (this.slip && this.side === 'buy' && this.unit === 'money') return this.slip.amount;
    if (this.side === 'buy') return hasRealMoney() ? '' : PLAY_AMOUNT;
    return this.#held ? typed(this.#held) : '';
  }

  #turn(side: Side): void {
    if (side !== this.side) {
      this.unit = side === 'buy' ? 'money' : 'shares';
      this.#isAmountChosen = this.isGuiding = false;
    }
    this.side = side;
    this.#startAgain();
    this.#keepOpen();
  }

  #startAgain(): void {
    this.#release();
    this.#isPriceFixed = false;
    this.requestUpdate();
  }

  get #hasUnreadEdit(): boolean {
    return this.lastEdit > readEdits.get(this.market.event)!;
  }

  get #bet(): string {
    return `${this.market.id} ${this.outcome}`;
  }

  get #draftName(): string {
    return `order ${this.market.series?.name ?? this.market.id} ${this.outcome}`;
  }

  readonly #enter = (changes: Entered): void => {
    Object.assign(this, changes);
    this.#isAmountChosen ||= 'amount' in changes;
    if ('amount' in changes && this.side === 'buy' && this.unit === 'money') this.slip?.enter(this.amount);
    this.isGuiding = false;
    if (changes.kind) this.#startAgain();
    else this.#isPriceFixed ||= 'price' in changes || this.kind === 'limit'; // an order that waits must not move unnoticed
    this.#keepDraft();
    this.#keepOpen();
  };

  #keepDraft(): void {
    const { kind, unit, amount, price } = this;
    const keepsPrice = kind === 'limit' && this.#isPriceFixed && !this.market.series;
    if (this.side === 'buy') keepDraft(this.#draftName, { kind, unit, amount, ...(keepsPrice && { price }) });
  }

  #restore(draft?: Entered): void {
    if (!draft) return;
    Object.assign(this, draft);
    this.#isAmountChosen ||= 'amount' in draft;
    this.#isPriceFixed = 'price' in draft;
    this.isDetailed ||= draft.kind === 'limit' || draft.unit === 'shares' || this.#isPriceFixed;
  }

  readonly #toggleDetails = (): void => {
    this.isDetailed = !this.isDetailed;
    stored.detailedTicket = this.isDetailed ? 'yes' : undefined;
    // No hidden field may have an effect, and a number of shares must not turn into an amount of money.
    const unit = this.side === 'buy' ? 'money' : 'shares';
    if (!this.isDetailed) this.#enter({ kind: 'market', unit, amount: unit === this.unit ? this.amount : '' });
  };

  protected override willUpdate(changes: PropertyValues<this>): void {
    const before = changes.get('market');
    if ((before && before.id !== this.market.id) || changes.has('outcome')) {
      this.isNewPeriod ||= Boolean(before?.series) && before!.event !== this.market.event;
      this.#release();
      this.#isPriceFixed = false;
      if (this.side === 'sell') this.#isAmountChosen = false;
      else if (this.#isAmountChosen) this.#keepDraft();
    }
    if (!this.hasUpdated && !this.slip) this.#restore(draftOf(this.#draftName));
    if (!this.#isAmountChosen && !this.sent) this.amount = this.#proposedAmount;
    if (!readEdits.has(this.market.event)) readEdits.set(this.market.event, this.lastEdit);
    if (!this.#isPriceFixed) this.price = firstPrice(this.#draft);
  }

  protected override updated(): void {
    if (this.answer || this.sending || !this.#sheet.isTicketShown) return;
    if (!this.isGuiding) return this.#preview.ask(this.#draft);
    const ticket = this.#ticket;
    if (!exchange.balances || !ticket.preview || this.#isDepositing(ticket)) return;
    this.#guide(false);
    if (needsApproval(ticket.preview)) void this.#approve(ticket);
  }

  get #ticket(): Ticket {
    const order = orderOf(this.#draft);
    const preview = typeof order === 'string' ? undefined : this.#preview.of(order, this.market);
    const { sending, isDetailed, results } = this;
    return { ...this.#draft, order, preview, sending, isDetailed, results, isInSlip: Boolean(this.slip) };
  }

  #isDepositing(ticket: Ticket): boolean {
    if (!this.isGuiding || !exchange.status?.vault || !exchange.session?.address || this.side === 'sell') return false;
    return !exchange.session.account || costOf(ticket) > Number(exchange.balances?.cash ?? Infinity);
  }

  protected override render(): TemplateResult {
    const [ticket, { isOpen, close }] = [this.#ticket, this.#sheet];
    const heading = headingView(this.market, this.#sheet);
    const content =
      isFrozen() || this.#isDepositing(ticket)
        ? html`<section class="ticket" id="ticket" tabindex="-1" aria-label=${msg('Order')} ?data-open=${isOpen}>
            ${heading}${isFrozen() ? frozenView() : depositStep(ticket, () => this.#guide(false))}
          </section>`
        : this.#form(ticket, heading);
    return html`${isOpen ? html`<span class="backdrop" @click=${close}></span>` : ''}${content}`;
  }

  #form(ticket: Ticket, heading: TemplateResult): TemplateResult {
    const { market, outcome, side, isDetailed } = ticket;
    return html`<form
      class="ticket ${outcome}"
      id="ticket"
      tabindex="-1"
      aria-label=${msg('Order')}
      ?data-open=${this.#sheet.isOpen}
      ?data-answer=${Boolean(this.answer)}
      @submit=${(event: SubmitEvent) => this.#submit(event, ticket)}
    >
      ${heading} ${market.series ? periodView(market, market) : ''}
      ${isDetailed || side === 'sell' ? kindsField(ticket, (one) => this.#turn(one), this.#enter) : ''}
      ${sidesField(ticket, (id, one) => this.dispatchEvent(new CustomEvent('pick', { detail: { market: id, outcome: one } })))}
      ${amountField(ticket, this.#enter)} ${isDetailed ? priceField(ticket, this.#enter) : ''}
      <div class="end">
        <div class="last" ?inert=${Boolean(this.answer)}>
          ${this.isNewPeriod ? this.#periodNotice() : this.#hasUnreadEdit ? this.#editNotice() : this.#summary(ticket)}
        </div>
        <div class="answer" role="alert">${this.answer && this.#answerView(this.answer)}</div>
      </div>
      <button type="button" class="more" aria-expanded=${isDetailed} @click=${this.#toggleDetails}>
        ${isDetailed ? msg('Fewer options') : msg('More options')}
      </button>
    </form>`;
  }

  #submit(event: SubmitEvent, ticket: Ticket): void {
    const { order, preview } = ticket;
    event.preventDefault();
    // Enter in a field submits, too.
    if (typeof order === 'string' || this.sending || this.answer || this.#hasUnreadEdit || this.isNewPeriod) return;
    const accepted = { ...withSpareSize(this.#preview.asShown(order), this.market), last_edit: this.lastEdit };
    if (!exchange.hasLostLogin && (testWalletOnOffer() || mayJoin()))
      void this.#sendWithPlayMoney(accepted, needOf(this.market, order, Number(order.shares ?? preview?.filled ?? 0)));
    else if (!exchange.session?.address) void this.#logIn();
    else if (needsDeposit(ticket)) this.#guide(true);
    else if (!exchange.session.account) go('/portfolio');
    else if (needsApproval(preview)) void this.#approve(ticket);
    else this.#show(sendOrder(accepted, this.market));
  }

  #summary(ticket: Ticket): TemplateResult {
    const { order } = ticket;
    // While an order is on its way, the line keeps the price with which it was sent.
    const sent = this.joiningFor ?? this.sent?.order;
    return sendingView(
      ticket,
      sent?.price ?? (typeof order === 'string' ? '' : this.#preview.show(order)),
      this.#enter,
    );
  }

  #periodNotice(): TemplateResult {
    return html`<p class="warning" role="status"><b>${msg('A new period has begun.')}</b></p>
      <button type="button" @click=${() => this.open(this.side)}>${msg('Bet on this period')}</button>`;
  }

  #editNotice(): TemplateResult {
    const confirm = (): void => {
      readEdits.set(this.market.event, this.lastEdit);
      this.requestUpdate();
      this.#sheet.close();
      if (this.slip) return go(`/events/${this.market.event}?market=${this.market.id}`);
      const changes = document.querySelector('.changes');
      changes?.setAttribute('open', '');
      changes?.scrollIntoView({ block: 'nearest' });
    };
    return html`<p class="warning" role="alert">
        <b>${msg('This question was just edited.')}</b> ${msg('Read it again before you bet.')}
      </p>
      <button type="button" @click=${confirm}>${msg('Show what changed')}</button>`;
  }

  #answerView({ title, text, next = msg('New order') }: Report): TemplateResult {
    const { sent } = this;
    const isPlaced = /^[✓◐]/.test(title);
    const [label, act] =
      sent && maySendAgain(sent)
        ? [msg('Send again (it counts once)'), () => sendAgain(sent)]
        : text === MISSING
          ? [msg('Load the page again'), () => location.reload()]
          : this.slip && isPlaced
            ? [msg('Done'), this.slip.left]
            : [next, () => this.#startAgain()];
    return html`<h3 aria-level=${this.#sheet.isOpen ? 2 : nothing}>${translatable(title)}</h3>
      <p>${translatable(text)}</p>
      ${isPlaced ? afterBet() : ''}
      <button type="button" class="main" @click=${act}>${label}</button>`;
  }

  /** The button stays usable meanwhile: a wallet whose prompt is swiped away may never answer. */
  async #logIn(): Promise<void> {
    this.#guide(true);
    await logInFrom(this).catch(
      (error) =>
        (this.failure = { title: `✕ ${msg('Not logged in')}`, text: walletTrouble(error), next: msg('Try again') }),
    );
  }

  async #approve({ market, order, preview }: Ticket): Promise<void> {
    try {
      await approveFor(market, order as NewOrder, preview!);
    } catch (error) {
      this.failure = { title: `✕ ${msg('Not approved')}`, text: sentence(reason(error)), next: msg('Try again') };
    }
    this.#preview.forget();
  }

  /** Joins or makes a test wallet, and then places the order that was tapped, or says why not. */
  async #sendWithPlayMoney(order: NewOrder, need: Need): Promise<void> {
    const [market, tappedAt, isTest] = [this.market, elapsed(), !mayJoin()];
    this.joiningFor = order;
    try {
      if (isTest) await connect(testWalletOnOffer()!, need);
      else if (!(await (await joining()).joinAtOnce())) return; // that took a dialog, and prices may have moved
      const hasLeft =
        (!this.isConnected || this.market.id !== market.id) && msg('You left the order while you joined.');
      const isOld = elapsed() - tappedAt > JOINING_MS && msg('You have joined, but prices may have moved meanwhile.');
      this.#show(sendOrder(order, market, hasLeft || isOld || ''));
    } catch (error) {
      this.failure = { title: `✕ ${msg('Not placed')}`, text: walletTrouble(error), next: msg('Try again') };
    } finally {
      this.joiningFor = undefined;
    }
  }

  #show(sent: SentOrder): void {
    this.sent = sent;
    if (this.isConnected) this.slip?.sent();
    this.#preview.forget();
    keepDraft(this.#draftName);
    keepDraft(OPEN);
    if (!this.isConnected || !this.#sheet.isTicketShown) this.#release(false);
  }

  #closed(): void {
    this.#isTouched = false;
    keepDraft(OPEN);
    if (this.sent?.state === 'done') forgetOrder(this.sent);
    else if (this.sent) this.#release();
    this.slip?.left();
  }
}
