import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { askTerms, isBlocked, NEEDS_TERMS } from './access';
import { Failure, newKey, post, reason } from './api';
import { askApproval, obtainApproval } from './approval-dialog';
import { loadApprovals, pageApproval } from './approvals';
import { connect } from './connect-dialog';
import type { Market, NewOrder, Outcome, PlacedOrder, Preview, Side } from './contract';
import { exchange } from './exchange';
import { eventNameOf, isOver, priceText, sideName } from './market-words';
import { afterBet } from './member-parts';
import { dollars, playCurrency, shares, typed } from './numbers';
import { type Draft, firstPrice, type Kind, orderOf, stepPrice, type Unit } from './order-draft';
import { joining, mayJoin } from './play';
import { REJECTIONS } from './rejections';
import { go } from './routes';
import { accepted, delayOf, previewRows, sentence, totals } from './order-words';
import { periodView } from './series';
import { choice } from './tabs';
import { linkReferrer } from './rewards';
import { View } from './view';
import { testWalletOnOffer, walletTrouble } from './wallet';

interface Answer {
  title: string;
  text: string;
  next: string;
  act: () => void;
}

const PREVIEW_EVERY_MS = 1_000; // while only the market changes
const UNUSED_PREVIEW_MS = 30_000; // most visitors only watch, and no cache can answer a preview
const ASK_AGAIN_MS = 2_000;
const UNAPPROVED = ['approval_missing', 'approval_ended'];
const ABOVE_LIMIT = ['agent_spend_exceeded', 'agent_order_too_large', 'agent_market_not_allowed'];
const SENT = 'sent-order'; // survives that the page is loaded again before the answer came

const needsApproval = (preview?: Preview): boolean =>
  [...UNAPPROVED, ...ABOVE_LIMIT, NEEDS_TERMS].includes(preview?.code ?? '');

/** A preview holds for one order of one account. */
const previewKey = (order: NewOrder): string => JSON.stringify([order, exchange.session?.account ?? null]);

const approvalKey = (): number | undefined => pageApproval()?.expires_at;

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
  @state() private sending = '';
  @state() private answer?: Answer;
  @state() private isSheet = false; // then its headings are the only ones that can be reached
  #isPriceFixed = false; // otherwise it follows the market
  #preview?: { order: string; approval?: number; price: string; value: Preview };
  #isUsed = false;
  #trouble = '';
  #asked = { order: '', state: '', time: 0, waits: false };
  #timer?: ReturnType<typeof setTimeout>;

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
    const sent = JSON.parse(sessionStorage.getItem(SENT) ?? 'null') as { order: NewOrder; key: string } | null;
    if (sent && sent.order.market === this.market.id) void this.#send(sent.order, sent.key);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearTimeout(this.#timer);
    this.#keepFocus(false);
  }

  readonly #use = (): void => {
    this.#isUsed = true;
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
    this.answer = undefined;
    this.#isPriceFixed = false;
    this.requestUpdate();
  }

  protected override willUpdate(changes: PropertyValues<this>): void {
    const before = changes.get('market');
    if ((before && before.id !== this.market.id) || changes.has('outcome')) {
      if (!this.sending) this.answer = undefined;
      this.#isPriceFixed = false;
      if (this.side === 'sell') this.amount = this.#allHeld;
    }
    if (!this.#isPriceFixed) this.price = firstPrice(this.#draft);
  }

  protected override updated(): void {
    this.#askPreview();
  }

  /** Has the exchange say what the order would do, whenever the order or the market is another. */
  #askPreview(): void {
    const order = orderOf(this.#draft);
    if (typeof order === 'string' || this.#asked.waits || this.answer) return;
    const about = { order: previewKey(order), approval: approvalKey(), price: order.price };
    const text = JSON.stringify(about);
    const now = `${exchange.books.get(this.market.id)?.version} ${exchange.balances?.cash} ${this.market.state}`;
    if (text === this.#asked.order && now === this.#asked.state) return;
    const isOnlyWatched = !this.#isUsed && !exchange.session?.address && this.#previewOf(order);
    const everyMs = isOnlyWatched ? UNUSED_PREVIEW_MS : text === this.#asked.order ? PREVIEW_EVERY_MS : 0;
    const pause = everyMs && this.#asked.time + everyMs - Date.now();
    if (pause > 0) {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.requestUpdate(), pause);
      return;
    }
    this.#asked = { order: text, state: now, time: Date.now(), waits: true };
    post<Preview>('/v1/orders/preview', order)
      .then((value) => {
        this.#preview = { ...about, value };
        this.#trouble = '';
      })
      .catch((error) => {
        this.#trouble = reason(error);
        // The sums on the screen must not be those of another price than the order has.
        if (this.#isUsed && this.#preview?.price !== order.price) this.#preview = undefined;
        if ((error as Failure).status !== 'rejected') this.#asked.state = ''; // asks again
      })
      .finally(() => {
        this.#asked.waits = false;
        this.requestUpdate();
      });
  }

  /**
   * A preview stays until the next one comes, or the button would blink: while the worst price follows the market, and
   * under a new approval unless it asked for one.
   */
  #previewOf(order: NewOrder): Preview | undefined {
    const known = this.#preview;
    if (!known || (needsApproval(known.value) && known.approval !== approvalKey())) return undefined;
    const price = this.kind === 'market' && !this.#isPriceFixed ? known.price : order.price;
    return known.order === previewKey({ ...order, price }) ? known.value : undefined;
  }

  /** The sum on the button is that of the preview. An order for shares has no other bound than the price of then. */
  #asShown(order: NewOrder): NewOrder {
    return order.shares && this.#previewOf(order) ? { ...order, price: this.#preview!.price } : order;
  }

  protected override render(): TemplateResult {
    const { market, outcome, side } = this;
    const name = sideName(market, outcome);
    const order = orderOf(this.#draft);
    const preview = typeof order === 'string' ? undefined : this.#previewOf(order);
    const sum = typeof order === 'string' || !preview ? undefined : totals(market, order, preview);
    const stop = this.#obstacle(order, preview);
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      if (testWalletOnOffer() || mayJoin()) void this.#sendWithPlayMoney();
      else if (!exchange.session?.address) this.dispatchEvent(new Event('connect', { bubbles: true }));
      else if (!exchange.session.account) go('/portfolio');
      else if (needsApproval(preview)) void this.#approve(preview!);
      else if (typeof order !== 'string') void this.#send(this.#asShown(order));
    };
    return html`<form
      class="ticket ${outcome}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${Boolean(this.answer)}
      @submit=${submit}
      @toggle=${({ newState }: ToggleEvent) => this.#keepFocus(newState === 'open')}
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
          <p class="note" role="status">${this.#note(order, preview)}</p>
          <button class="send" ?disabled=${Boolean(stop) || Boolean(this.sending)}>
            ${this.sending || stop || this.#offer(preview, `${side === 'buy' ? 'Buy' : 'Sell'} ${name} for ${dollars(sum?.total ?? 0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">
          ${
            this.answer &&
            html`<h3 aria-level=${this.isSheet ? 2 : nothing}>${this.answer.title}</h3>
              <p>${this.answer.text}</p>
              ${this.answer.title.startsWith('✓') ? afterBet() : ''}
              <button type="button" class="main" @click=${this.answer.act}>${this.answer.next}</button>`
          }
        </div>
      </div>
    </form>`;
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

  /** What the button does. */
  #offer(preview: Preview | undefined, order: string): string {
    if (preview?.code === NEEDS_TERMS) return 'Read the terms to trade';
    if (needsApproval(preview)) return UNAPPROVED.includes(preview!.code) ? 'Set a limit to trade' : 'Raise your limit';
    if (testWalletOnOffer() || mayJoin()) return `Buy ${sideName(this.market, this.outcome)} with play money`;
    if (!exchange.session?.address) return 'Connect a wallet to trade';
    return exchange.session.account ? order : 'Deposit cash to trade';
  }

  /** Why the order cannot be sent now, in the few words that a button has room for. */
  #obstacle(order: NewOrder | string, preview?: Preview): string {
    const { state } = this.market;
    if (exchange.stream.state !== 'live') return 'Waiting for live prices';
    if (isOver(this.market)) return 'Trading is over';
    if (state === 'halted') return 'Trading is paused';
    if (state === 'created' || state === 'uncrossing') return 'Trading has not begun';
    if (typeof order === 'string')
      return order === 'Set a price' && this.kind === 'market'
        ? `Nobody ${this.side === 'buy' ? 'sells' : 'buys'} now`
        : order;
    if (!exchange.session?.account) return this.side === 'sell' ? 'You hold no shares' : '';
    if (this.side === 'sell' && Number(order.shares) > this.#held)
      return `You hold ${shares(this.#held)} ${sideName(this.market, this.outcome)}`;
    if (!preview) return this.#trouble ? 'Waiting for the exchange' : 'One moment…';
    if (preview.code === 'insufficient_funds') return 'Not enough cash';
    if (needsApproval(preview)) return '';
    if (isBlocked(preview.code)) return 'You can only sell';
    if (preview.code !== 'ok') return 'Not possible now';
    return Number(preview.filled) || Number(preview.rests) ? '' : 'Nothing at this price';
  }

  #note(order: NewOrder | string, preview?: Preview): TemplateResult | string {
    if (exchange.stream.state !== 'live') return 'The connection broke. Your open orders stay as they are.';
    // A preview would count the money that the waiting order has locked.
    if (this.sending.startsWith('Waiting')) return 'Orders wait briefly here, so that speed gives nobody an advantage.';
    if (typeof order === 'string')
      return order === 'Set a price' && this.kind === 'market'
        ? 'Choose Limit, and set a price that others can accept.'
        : '';
    if (!preview) return this.#trouble;
    if (mayJoin() && ['ok', 'insufficient_funds', 'account_missing'].includes(preview.code)) return this.#joinNote();
    if (preview.code === 'insufficient_funds' && exchange.session?.address)
      return playCurrency
        ? 'Buy less, or sell some shares.'
        : html`<a href="/portfolio">Deposit</a> first, or buy less.`;
    if (preview.code === NEEDS_TERMS) return 'Accept the exchange’s terms before you buy.';
    if (UNAPPROVED.includes(preview.code)) return 'Your wallet signs once. After that, orders need no signature.';
    if (ABOVE_LIMIT.includes(preview.code)) return 'This order and your open ones are above your trading limit.';
    if (preview.code !== 'ok') return REJECTIONS[preview.code] ?? sentence(preview.message);
    if (testWalletOnOffer())
      return `You get a test wallet with ${dollars(1000)} of play money, and this order is placed.`;
    if (this.market.state === 'auction') return 'Orders are collected now, and fill together when trading begins.';
    const [filled, rests] = [Number(preview.filled), Number(preview.rests)];
    const short = order.spend ? Number(preview.total) < Number(order.spend) - 0.01 : filled < Number(order.shares);
    if (filled && this.market.taker_delay_ms) {
      const rest = rests ? ' The rest waits in the book.' : short ? ' The rest is dropped.' : '';
      return `Fills after ${delayOf(this.market)} if still on offer. You cannot cancel meanwhile.${rest}`;
    }
    if (rests)
      return `${filled ? `${shares(filled)} fill now. The rest waits` : 'Waits'} in the book until it fills. You can cancel it at any time.`;
    return filled && short
      ? `Only this much fills at ${this.price} or better. The rest is dropped.`
      : filled
        ? 'Fills now, from the best price on.'
        : '';
  }

  #joinNote(): TemplateResult {
    const logIn = (): boolean => this.dispatchEvent(new Event('connect', { bubbles: true }));
    return html`You join with free ${playCurrency}, and this order is placed.
      <button type="button" class="plain link" @click=${logIn}>I have an account</button>`;
  }

  /** Asks for the approval that the order lacks. The order is not sent: its price may have moved meanwhile. */
  async #approve({ code }: Preview): Promise<void> {
    try {
      await loadApprovals();
      if (code === NEEDS_TERMS) await askTerms();
      else if (!UNAPPROVED.includes(code)) await askApproval();
      else if (!pageApproval()) await obtainApproval();
    } catch (error) {
      this.answer = {
        title: '✕ Not approved',
        text: sentence(reason(error)),
        next: 'Try again',
        act: () => this.#startAgain(),
      };
    }
    if (needsApproval(this.#preview?.value)) this.#preview = undefined;
    this.#asked.order = ''; // asks for the preview again, at once
    this.requestUpdate();
  }

  /** Returns false if that took a dialog: prices may have moved meanwhile. A dialog closes the sheet. */
  async #join(): Promise<boolean> {
    const wasSheet = this.isSheet;
    const isReady = await (await joining()).joinAtOnce();
    if (wasSheet && this.isConnected) this.querySelector('form')?.togglePopover(true);
    return isReady;
  }

  /** Joins or makes a test wallet, and places the order at the prices of then, unless the next period has begun. */
  async #sendWithPlayMoney(): Promise<void> {
    const market = this.market.id;
    this.sending = 'Getting play money…';
    try {
      const isReady = mayJoin() ? await this.#join() : await connect(testWalletOnOffer()!).then(() => true);
      const order = isReady ? orderOf(this.#draft) : '';
      if (typeof order !== 'string' && order.market === market && this.isConnected) await this.#send(order);
    } catch (error) {
      this.answer = {
        title: '✕ Not placed',
        text: walletTrouble(error),
        next: 'Try again',
        act: () => this.#startAgain(),
      };
    }
    this.sending = '';
  }

  /** Sends a new order, or asks again for the one that was sent with `earlierKey`. */
  async #send(order: NewOrder, earlierKey?: string): Promise<void> {
    const key = earlierKey ?? newKey();
    const takes = order.time_in_force !== 'gtc' || Number(this.#preview?.value.filled);
    this.sending = takes && this.market.taker_delay_ms ? `Waiting ${delayOf(this.market)}…` : 'Sending…';
    sessionStorage.setItem(SENT, JSON.stringify({ order, key }));
    const done = { next: 'New order', act: () => this.#startAgain() };
    try {
      await linkReferrer(); // after the first trade, it is too late
      const placed = await post<PlacedOrder>('/v1/orders', order, key);
      this.answer = { ...done, ...accepted(order, placed, this.market) };
      sessionStorage.removeItem(SENT);
    } catch (error) {
      const failure = error as Failure;
      // That a repetition is refused says nothing about the first request.
      if (failure.status === 'unknown' || (earlierKey && failure.status === 'refused')) {
        clearTimeout(this.#timer);
        this.#timer = setTimeout(() => this.#send(order, key), ASK_AGAIN_MS);
        this.answer = {
          title: '? We don’t know yet',
          text: 'The connection broke before the answer came. Your order may have gone through, so don’t send it again. We keep asking until we know.',
          next: 'Ask now',
          act: () => void this.#send(order, key),
        };
      } else {
        sessionStorage.removeItem(SENT);
        const text = `${sentence(reason(error))} Nothing was traded and no money moved.`;
        this.answer = {
          ...done,
          title: '✕ Not placed',
          text,
          next: failure.status === 'refused' ? 'Try again' : 'Change the order',
        };
      }
    }
    this.sending = '';
  }

  /** While the sheet is open, the rest of the page cannot be reached. */
  #keepFocus(open: boolean): void {
    this.isSheet = open;
    document.querySelectorAll('.top, .split > div, .buy').forEach((part) => part.toggleAttribute('inert', open));
  }
}
