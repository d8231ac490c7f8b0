import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { askTerms, NEEDS_TERMS } from '../frame/access';
import { reason } from '../state/api';
import { askApproval, obtainApproval } from '../wallet/approval-dialog';
import { loadApprovals, pageApproval } from '../wallet/approvals';
import { elapsed } from '../state/clock';
import { connect } from '../wallet/connect-dialog';
import type { Market, NewOrder, Outcome, Preview, Side } from '../state/contract';
import { exchange } from '../state/exchange';
import { eventNameOf, nameOf, sideName } from '../text/market-words';
import { afterBet } from '../play/member-parts';
import { cents, dollars, fee, shortTime, typed } from '../text/numbers';
import { MISSING } from '../parts/on-demand';
import { type Draft, feeEach, firstPrice, type Kind, orderOf, type Unit, withSpareSize } from './order-draft';
import { joining, mayJoin } from '../play/play';
import { go } from '../frame/routes';
import { delayOf, detailsView, payoutView, sentence, totals } from './order-words';
import { forgetOrder, maySendAgain, type Report, reportOf, sendAgain, sendOrder, type SentOrder } from './sent-orders';
import { periodView } from '../event/series';
import { draftOf, keepDraft, stored } from '../state/storage';
import { choice } from '../parts/tabs';
import { readEdits } from '../event/text-changes';
import { amountField, type Entered, priceField, sidesField } from './ticket-fields';
import { needsApproval, TicketPreview, UNAPPROVED } from './ticket-preview';
import { noteOf, obstacleOf, offerOf, type Ticket } from './ticket-words';
import { redrawNow, View } from '../parts/view';
import { testWalletOnOffer, walletTrouble } from '../wallet/wallet';
import { estimate } from './estimate';
import { hasDelay } from '../state/overload';

const JOINING_MS = 60_000; // after a longer wait, the order needs a new tap

/** The order form: what an order would do, then what it has done. On phones it is a sheet from below. */
@customElement('order-ticket')
export class OrderTicket extends View {
  @property({ attribute: false }) market!: Market;
  @property({ attribute: false }) outcome: Outcome = 'yes';
  /** When the question's texts were last edited; 0 if never. */
  @property({ attribute: false }) lastEdit = 0;
  @state() private isDetailed = Boolean(stored.detailedTicket);
  @state() private side: Side = 'buy';
  @state() private kind: Kind = 'market';
  @state() private unit: Unit = 'money';
  @state() private amount = '100';
  @state() private price = '';
  @state() private joiningFor?: NewOrder;
  @state() private sent?: SentOrder;
  @state() private failure?: Report; // of a step before the order
  @state() private isSheet = false; // then its headings are the only ones that can be reached
  #isPriceFixed = false; // otherwise it follows the market
  #path = '';
  readonly #preview = new TicketPreview(
    () => this.requestUpdate(),
    () => this.kind === 'market' && !this.#isPriceFixed,
  );

  /** Shows the ticket, which is hidden on phones. */
  open(side: Side = 'buy'): void {
    this.#use();
    if (side !== this.side || this.kind !== 'limit' || this.answer) this.#turn(side); // a limit price stays
    const form = this.querySelector('form')!;
    if (getComputedStyle(form).display === 'none') form.showPopover();
    else form.querySelector<HTMLElement>('#amount')?.focus();
  }

  override connectedCallback(): void {
    super.connectedCallback();
    for (const name of ['focusin', 'pointerdown']) this.addEventListener(name, this.#use);
    this.#path = location.pathname;
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#preview.stop();
    this.#keepFocus(false);
    this.#release(location.pathname !== this.#path); // otherwise the market has closed under the ticket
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
    if (this.joiningFor) return 'Getting play money…';
    if (this.sent?.state !== 'sending') return '';
    if (hasDelay('busy')) return 'The exchange is busy. Trying again…';
    const takes = this.sent.order.time_in_force !== 'gtc' || Number(estimate(this.market, this.sent.order).filled);
    return takes && this.market.taker_delay_ms ? `Waiting ${delayOf(this.market)}…` : 'Sending…';
  }

  readonly #use = (): void => {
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
    };
  }

  /** Shares that can be sold. */
  get #held(): number {
    const position = exchange.position(this.market.id);
    return position ? Number(position[this.outcome]) - Number(position[`${this.outcome}_locked`]) : 0;
  }

  get #allHeld(): string {
    return this.#held ? typed(this.#held) : '';
  }

  #turn(side: Side): void {
    if (side !== this.side) {
      this.unit = side === 'buy' ? 'money' : 'shares';
      this.amount = side === 'buy' ? '100' : this.#allHeld;
    }
    this.side = side;
    this.#startAgain();
  }

  #startAgain(): void {
    this.#release();
    this.#isPriceFixed = false;
    this.requestUpdate();
  }

  get #hasUnreadEdit(): boolean {
    return this.lastEdit > readEdits.get(this.market.event)!;
  }

  get #draftName(): string {
    return `order ${this.market.series?.name ?? this.market.id} ${this.outcome}`;
  }

  readonly #enter = (changes: Entered): void => {
    Object.assign(this, changes);
    const { kind, unit, amount, price } = this;
    if (changes.kind) this.#startAgain();
    else this.#isPriceFixed ||= 'price' in changes || kind === 'limit'; // an order that waits must not move unnoticed
    const keepsPrice = kind === 'limit' && this.#isPriceFixed && !this.market.series;
    if (this.side === 'buy') keepDraft(this.#draftName, { kind, unit, amount, ...(keepsPrice && { price }) });
  };

  #restoreDraft(): void {
    const draft = draftOf<Entered>(this.#draftName);
    if (!draft) return;
    Object.assign(this, draft);
    this.#isPriceFixed = 'price' in draft;
    this.isDetailed ||= draft.kind === 'limit' || draft.unit === 'shares';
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
      const isNextPeriod = before?.series && before.event !== this.market.event;
      if (!isNextPeriod) this.#release();
      this.#isPriceFixed = false;
      if (this.side === 'sell') this.amount = this.#allHeld;
    }
    if (!this.hasUpdated) this.#restoreDraft();
    if (!readEdits.has(this.market.event)) readEdits.set(this.market.event, this.lastEdit);
    if (!this.#isPriceFixed) this.price = firstPrice(this.#draft);
  }

  protected override updated(): void {
    if (!this.answer && !this.sending && this.querySelector('form')?.getClientRects().length)
      this.#preview.ask(this.#draft);
  }

  protected override render(): TemplateResult {
    const { market, outcome, side, isDetailed, sending } = this;
    const order = orderOf(this.#draft);
    const preview = typeof order === 'string' ? undefined : this.#preview.of(order, market);

    const ticket: Ticket = { ...this.#draft, order, preview, held: this.#held, sending, isDetailed };
    return html`<form
      class="ticket ${outcome}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${Boolean(this.answer)}
      @submit=${(event: SubmitEvent) => this.#submit(event, ticket)}
      @toggle=${({ newState }: ToggleEvent) => this.#toggled(newState === 'open')}
    >
      <div class="bar">
        <div class="name">
          <small>${eventNameOf(market)}</small>
          <h2 aria-level=${this.isSheet ? 1 : nothing}>${nameOf(market)}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      ${market.series ? periodView(market, market) : ''} ${isDetailed || side === 'sell' ? this.#kinds() : ''}
      ${sidesField(ticket, (detail) => this.dispatchEvent(new CustomEvent('outcome', { detail })))}
      ${amountField(ticket, this.#enter)} ${isDetailed ? priceField(ticket, this.#enter) : ''}
      <div class="end">
        <div class="last" ?inert=${Boolean(this.answer)}>
          ${this.#hasUnreadEdit ? this.#editNotice() : this.#summary(ticket)}
        </div>
        <div class="answer" role="alert">${this.answer && this.#answerView(this.answer)}</div>
      </div>
      <button type="button" class="more" aria-expanded=${isDetailed} @click=${this.#toggleDetails}>
        ${isDetailed ? 'Fewer options' : 'More options'}
      </button>
    </form>`;
  }

  #submit(event: SubmitEvent, { order, preview }: Ticket): void {
    event.preventDefault();
    // Enter in a field submits, too.
    if (typeof order === 'string' || this.sending || this.answer || this.#hasUnreadEdit) return;
    const accepted = { ...withSpareSize(this.#preview.asShown(order), this.market), last_edit: this.lastEdit };
    if (!exchange.hasLostLogin && (testWalletOnOffer() || mayJoin())) void this.#sendWithPlayMoney(accepted);
    else if (!exchange.session?.address) this.dispatchEvent(new Event('connect', { bubbles: true }));
    else if (!exchange.session.account) go('/portfolio');
    else if (needsApproval(preview)) void this.#approve(preview!);
    else this.#show(sendOrder(accepted, this.market));
  }

  #kinds(): TemplateResult {
    const kinds = { market: 'Market', limit: 'Limit' };
    return html`<div class="bar">
      ${choice<Side>('side', 'Buy or sell', { buy: 'Buy', sell: 'Sell' }, this.side, (side) => this.#turn(side))}
      ${this.isDetailed ? choice<Kind>('kind', 'Kind of order', kinds, this.kind, (kind) => this.#enter({ kind })) : ''}
    </div>`;
  }

  #summary(ticket: Ticket): TemplateResult {
    const { market, outcome, side, order, preview, sending } = ticket;
    const [name, stop] = [sideName(market, outcome), obstacleOf(ticket)];
    const sum = typeof order === 'string' || !preview ? undefined : totals(market, order, preview);
    // While an order is on its way, the line keeps the price with which it was sent.
    const worst =
      (this.joiningFor ?? this.sent?.order)?.price ?? (typeof order === 'string' ? '' : this.#preview.show(order));
    const mayWinLess = sum && market.taker_delay_ms && typeof order !== 'string' && order.spend;
    const least = mayWinLess ? sum.total / (Number(worst) + feeEach(market, Number(worst))) : undefined;
    return html`${this.isDetailed ? detailsView(side, sum) : ''}
      ${payoutView(side, name, sum, exchange.position(market.id)?.average_price, least)}
      <p class="worst">Worst price <b>${worst ? cents(worst) : '–'}</b> · Fee <b>${fee(sum?.fee ?? 0)}</b></p>
      <button class="send" ?disabled=${Boolean(stop || sending)}>
        ${sending || stop || offerOf(ticket, `${side === 'buy' ? 'Buy' : 'Sell'} ${name} for ${dollars(sum?.total ?? 0)}`)}
      </button>
      <p class="note" role="status">${noteOf(ticket)}</p>`;
  }

  #editNotice(): TemplateResult {
    const confirm = (): void => {
      readEdits.set(this.market.event, this.lastEdit);
      this.requestUpdate();
      if (this.isSheet) this.querySelector('form')!.hidePopover();
      const changes = document.querySelector('.changes');
      changes?.setAttribute('open', '');
      changes?.scrollIntoView({ block: 'nearest' });
    };
    return html`<p class="warning" role="alert"><b>This question was just edited.</b> Read it again before you bet.</p>
      <button type="button" @click=${confirm}>Show what changed</button>`;
  }

  #answerView({ title, text, next = 'New order' }: Report): TemplateResult {
    const { sent } = this;
    const period = sent?.market.id !== this.market.id && sent?.market.series;
    const [label, act] =
      sent && maySendAgain(sent)
        ? ['Send again (it counts once)', () => sendAgain(sent)]
        : text === MISSING
          ? ['Load the page again', () => location.reload()]
          : [next, () => this.#startAgain()];
    return html`<h3 aria-level=${this.isSheet ? 2 : nothing}>${title}</h3>
      <p>${text} ${period ? `This order was for the period until ${shortTime(period.ends_at)}.` : ''}</p>
      ${/^[✓◐]/.test(title) ? afterBet() : ''}
      <button type="button" class="main" @click=${act}>${label}</button>`;
  }

  /** Asks for the approval that the order lacks. The order is not sent: its price may have moved meanwhile. */
  async #approve({ code }: Preview): Promise<void> {
    try {
      await loadApprovals();
      if (code === NEEDS_TERMS) await askTerms();
      else if (!UNAPPROVED.includes(code)) await askApproval();
      else if (!pageApproval()) await obtainApproval();
    } catch (error) {
      this.failure = { title: '✕ Not approved', text: sentence(reason(error)), next: 'Try again' };
    }
    this.#preview.forget();
  }

  /** Returns false if that took a dialog: prices may have moved meanwhile. A dialog closes the sheet. */
  async #join(): Promise<boolean> {
    const wasSheet = this.isSheet;
    const isReady = await (await joining()).joinAtOnce();
    if (wasSheet && this.isConnected) this.querySelector('form')?.togglePopover(true);
    return isReady;
  }

  /** Joins or makes a test wallet, and then places the order that was tapped, or says why not. */
  async #sendWithPlayMoney(order: NewOrder): Promise<void> {
    const [market, tappedAt, isTest] = [this.market, elapsed(), !mayJoin()];
    this.joiningFor = order;
    try {
      if (isTest) await connect(testWalletOnOffer()!);
      else if (!(await this.#join())) return;
      const hasMoved = this.market.event !== market.event && 'The period ended while you joined.';
      const hasLeft = (!this.isConnected || this.market.id !== market.id) && 'You left the order while you joined.';
      const isOld = elapsed() - tappedAt > JOINING_MS && 'You have joined, but prices may have moved meanwhile.';
      this.#show(sendOrder(order, market, hasMoved || hasLeft || isOld || ''));
    } catch (error) {
      this.failure = { title: '✕ Not placed', text: walletTrouble(error), next: 'Try again' };
    } finally {
      this.joiningFor = undefined;
    }
  }

  #show(sent: SentOrder): void {
    this.sent = sent;
    this.#preview.forget();
    keepDraft(this.#draftName);
    if (!this.querySelector('form')?.getClientRects().length) this.#release(false);
  }

  #toggled(open: boolean): void {
    this.#keepFocus(open);
    if (open || !this.sent) return;
    if (this.sent.state === 'done') forgetOrder(this.sent);
    else this.#release();
  }

  /** While the sheet is open, the rest of the page cannot be reached. */
  #keepFocus(open: boolean): void {
    this.isSheet = open;
    document
      .querySelectorAll('.top, demo-strip, .split > div, .buy')
      .forEach((part) => part.toggleAttribute('inert', open));
  }
}
