import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { askTerms, NEEDS_TERMS } from './access';
import { reason } from './api';
import { askApproval, obtainApproval } from './approval-dialog';
import { loadApprovals, pageApproval } from './approvals';
import { elapsed } from './clock';
import { connect } from './connect-dialog';
import type { Market, NewOrder, Outcome, Preview, Side } from './contract';
import { exchange } from './exchange';
import { eventNameOf, priceText, sideName } from './market-words';
import { afterBet } from './member-parts';
import { dollars, playCurrency, shares, shortTime, typed } from './numbers';
import { MISSING } from './on-demand';
import { type Draft, firstPrice, type Kind, orderOf, stepPrice, type Unit } from './order-draft';
import { joining, mayJoin } from './play';
import { go } from './routes';
import { delayOf, previewRows, sentence, totals } from './order-words';
import { forgetOrder, maySendAgain, type Report, reportOf, sendAgain, sendOrder, type SentOrder } from './sent-orders';
import { periodView } from './series';
import { choice } from './tabs';
import { needsApproval, previewKey, TicketPreview, UNAPPROVED } from './ticket-preview';
import { noteOf, obstacleOf, offerOf } from './ticket-words';
import { redrawNow, View } from './view';
import { testWalletOnOffer, walletTrouble } from './wallet';

const JOINING_MS = 60_000; // after a longer wait, the order needs a new tap

/** The order form: what an order would do, then what it has done. On phones it is a sheet from below. */
@customElement('order-ticket')
export class OrderTicket extends View {
  @property({ attribute: false }) market!: Market;
  @property({ attribute: false }) outcome: Outcome = 'yes';
  @state() private side: Side = 'buy';
  @state() private kind: Kind = 'market';
  @state() private unit: Unit = 'money';
  @state() private amount = '100';
  @state() private price = '';
  @state() private isJoining = false;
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
    this.#turn(side);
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
    if (this.isJoining) return 'Getting play money…';
    if (this.sent?.state !== 'sending') return '';
    const takes = this.sent.order.time_in_force !== 'gtc' || Number(this.#preview.last?.filled);
    return takes && this.market.taker_delay_ms ? `Waiting ${delayOf(this.market)}…` : 'Sending…';
  }

  readonly #use = (): void => {
    this.#preview.isUsed = true;
    if (mayJoin()) joining().catch(() => undefined);
    this.requestUpdate();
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

  protected override willUpdate(changes: PropertyValues<this>): void {
    const before = changes.get('market');
    if ((before && before.id !== this.market.id) || changes.has('outcome')) {
      const isNextPeriod = before?.series && before.event !== this.market.event;
      if (!isNextPeriod) this.#release();
      this.#isPriceFixed = false;
      if (this.side === 'sell') this.amount = this.#allHeld;
    }
    if (!this.#isPriceFixed) this.price = firstPrice(this.#draft);
  }

  protected override updated(): void {
    if (!this.answer) this.#preview.ask(this.#draft);
  }

  protected override render(): TemplateResult {
    const { market, outcome, side } = this;
    const name = sideName(market, outcome);
    const order = orderOf(this.#draft);
    const preview = typeof order === 'string' ? undefined : this.#preview.of(order);
    const sum = typeof order === 'string' || !preview ? undefined : totals(market, order, preview);
    const { trouble } = this.#preview;
    const ticket = { ...this.#draft, order, preview, trouble, held: this.#held, sending: this.sending };
    const stop = obstacleOf(ticket);
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      if (typeof order === 'string' || this.sending || this.answer) return; // Enter in a field submits, too
      if (!exchange.hasLostLogin && (testWalletOnOffer() || mayJoin()))
        void this.#sendWithPlayMoney(this.#preview.asShown(order));
      else if (!exchange.session?.address) this.dispatchEvent(new Event('connect', { bubbles: true }));
      else if (!exchange.session.account) go('/portfolio');
      else if (needsApproval(preview)) void this.#approve(preview!);
      else this.#show(sendOrder(this.#preview.asShown(order), market));
    };
    return html`<form
      class="ticket ${outcome}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${Boolean(this.answer)}
      @submit=${submit}
      @toggle=${({ newState }: ToggleEvent) => this.#toggled(newState === 'open')}
    >
      <div class="bar">
        <div class="name">
          <small
            >${[market.taker_delay_ms && `${delayOf(market)} delay`, eventNameOf(market)].filter(Boolean).join(' · ')}</small
          >
          <h2 aria-level=${this.isSheet ? 1 : nothing}>${market.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      ${market.series ? periodView(market, market) : ''}
      <div class="bar">
        ${choice<Side>('side', 'Buy or sell', { buy: 'Buy', sell: 'Sell' }, side, (chosen) => this.#turn(chosen))}
        ${choice<Kind>('kind', 'Kind of order', { market: 'Market', limit: 'Limit' }, this.kind, (kind) => {
          this.kind = kind;
          this.#startAgain();
        })}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${(['yes', 'no'] as const).map(
          (each) =>
            html`<label class=${each}
              ><input
                type="radio"
                name="outcome"
                .checked=${each === outcome}
                @change=${() => this.dispatchEvent(new CustomEvent('outcome', { detail: each }))}
              /><span>${sideName(market, each)}</span><b class="live">${priceText(market, each, side)}</b></label
            >`,
        )}
      </fieldset>
      ${this.#amountView(name)} ${this.#priceView()}
      <div class="end">
        <div class="last" ?inert=${Boolean(this.answer)}>
          <dl class="preview">${previewRows(side, name, sum, exchange.position(market.id)?.average_price)}</dl>
          <p class="note" role="status">${noteOf(ticket)}</p>
          <button class="send" ?disabled=${Boolean(stop) || Boolean(this.sending)}>
            ${this.sending || stop || offerOf(ticket, `${side === 'buy' ? 'Buy' : 'Sell'} ${name} for ${dollars(sum?.total ?? 0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">${this.answer && this.#answerView(this.answer)}</div>
      </div>
    </form>`;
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

  #amountView(name: string): TemplateResult {
    const buys = this.side === 'buy';
    const cash = exchange.balances?.cash;
    const set = (amount: string): void => {
      this.amount = amount;
      if (this.kind === 'limit') this.#isPriceFixed = true; // an order that waits must not move unnoticed
    };
    const most = (): void => {
      this.unit = buys ? 'money' : 'shares';
      set(typed(buys ? Math.floor(Number(cash ?? 0) * 100) / 100 : this.#held));
    };
    return html`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${buys ? cash && `Cash ${dollars(cash)}` : `You hold ${shares(this.#held)} ${name}`}</small>
      </div>
      <div class="amount">
        <input
          type="text"
          id="amount"
          inputmode="decimal"
          autocomplete="off"
          .value=${this.amount}
          @input=${({ target }: InputEvent) => set((target as HTMLInputElement).value)}
        />
        ${
          buys
            ? choice<Unit>(
                'unit',
                'Amount in',
                { money: playCurrency || '$', shares: 'Shares' },
                this.unit,
                (unit) => (this.unit = unit),
              )
            : html`<span class="unit">Shares</span>`
        }
      </div>
      <div class="quick">
        ${['10', '50', '100'].map((text) => html`<button type="button" @click=${() => set(text)}>${text}</button>`)}<button
          type="button"
          @click=${most}
        >
          Max
        </button>
      </div>
    </div>`;
  }

  #priceView(): TemplateResult {
    const set = (price: string): void => {
      this.price = price;
      this.#isPriceFixed = true;
    };
    return html`<div class="price">
      <label for="price"
        ><b>${this.kind === 'market' ? 'Worst price' : 'Limit price'}</b><br /><small
          >${this.side === 'buy' ? 'pay this or less' : 'get this or more'}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${() => set(stepPrice(this.#draft, -1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({ target }: InputEvent) => set((target as HTMLInputElement).value)}
      />
      <button type="button" aria-label="Higher price" @click=${() => set(stepPrice(this.#draft, 1))}>+</button>
    </div>`;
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
    this.#preview.afterApproval();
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
    this.isJoining = true;
    try {
      if (isTest) await connect(testWalletOnOffer()!);
      else if (!(await this.#join())) return;
      const hasMoved = this.market.event !== market.event && 'The period ended while you joined.';
      const hasLeft = (!this.isConnected || this.market.id !== market.id) && 'You left the order while you joined.';
      const isOld = elapsed() - tappedAt > JOINING_MS && 'You have joined, but prices may have moved meanwhile.';
      // A test wallet's deposit takes some blocks, and the demo's prices move each second.
      const shown = isTest && orderOf(this.#draft);
      const isSame = typeof shown === 'object' && previewKey({ ...shown, price: order.price }) === previewKey(order);
      this.#show(sendOrder(isSame ? shown : order, market, hasMoved || hasLeft || isOld || ''));
    } catch (error) {
      this.failure = { title: '✕ Not placed', text: walletTrouble(error), next: 'Try again' };
    } finally {
      this.isJoining = false;
    }
  }

  #show(sent: SentOrder): void {
    this.sent = sent;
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
    document.querySelectorAll('.top, .split > div, .buy').forEach((part) => part.toggleAttribute('inert', open));
  }
}
