// Support finds a user, and sees their money, their orders and with whom they trade.
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { get } from '../state/api';
import type { Schemas } from '../state/contract';
import { Loading } from '../parts/loading';
import { cents, dollars, fee, shares, when } from '../text/numbers';
import { View } from '../parts/view';
import { figure, notesView, pairsView, table, userName } from './operator-parts';

type Order = Schemas['RecordedOrder'];
const PLACES = {
  free: 'Free',
  in_orders: 'In orders',
  in_positions: 'In positions',
  on_its_way_in: 'On its way in',
  on_its_way_out: 'On its way out',
  total: 'Total',
};

@customElement('operator-support')
export class OperatorSupport extends View {
  @state() private wallet = '';
  @state() private order = '';
  @state() private searches = 0;
  #text = '';
  readonly #found = new Loading(() => get(`/v1/operator/users?text=${encodeURIComponent(this.#text)}`));

  /** Searches for a text, and opens the user if there is only one. */
  async find(text: string): Promise<void> {
    this.querySelector('input')!.value = this.#text = text;
    [this.wallet, this.order, this.#found.value] = ['', '', undefined];
    const search = ++this.searches;
    this.scrollIntoView({ block: 'nearest' });
    await this.#found.start();
    const matches = this.#found.current()?.data ?? [];
    if (matches.length === 1 && search === this.searches) this.#open(matches[0]!);
  }

  #open({ user, order_id: order }: Schemas['UserMatch']): void {
    [this.wallet, this.order] = [user.wallet, order ?? ''];
  }

  protected override render(): TemplateResult {
    const submit = (event: Event): void => {
      event.preventDefault();
      void this.find(this.querySelector('input')!.value.trim());
    };
    return html`<section aria-labelledby="support-title">
      <h2 id="support-title">Support</h2>
      <form class="support-search" @submit=${submit}>
        <label>Name, wallet, account, order or transaction hash<input type="text" required maxlength="100" /></label>
        <button class="main">Find</button>
      </form>
      ${this.searches ? this.#found.show((found) => this.#matches(found), 1) : ''}
      ${this.order && keyed(this.order, html`<support-order .order=${this.order}></support-order>`)}
      ${
        this.wallet &&
        keyed(
          this.wallet,
          html`<support-user
            .wallet=${this.wallet}
            @open-order=${({ detail }: CustomEvent<string>) => (this.order = detail)}
          ></support-user>`,
        )
      }
    </section>`;
  }

  #matches({ data, notes }: Schemas['UserMatches']): TemplateResult {
    const why = ({ by, order_id: order, detail }: Schemas['UserMatch']): string =>
      detail ?? (order ? `placed order ${order}` : `found by ${by}`);
    return html`<ul class="support-matches" aria-label="Matches">
        ${data.map(
          (match) =>
            html`<li>
              <button class="plain link" @click=${() => this.#open(match)}>${userName(match.user)}</button>:
              ${why(match)}
            </li>`,
        )}
      </ul>
      ${notesView(data.length || notes.length ? notes : ['Nobody was found.'])}`;
  }
}

@customElement('support-user')
export class SupportUser extends View {
  @property({ attribute: false }) wallet = '';
  readonly #user = new Loading(() => get(`/v1/operator/users/${this.wallet}`));

  override connectedCallback(): void {
    super.connectedCallback();
    void this.#user.start();
  }

  protected override render(): TemplateResult {
    return this.#user.show((report) => this.#view(report));
  }

  #view({ user, funds, in_wallet: inWallet, ...report }: Schemas['UserReport']): TemplateResult {
    const transfers = report.transfers.map(({ what, amount, stage, transaction, payable_at: payableAt }) => [
      what,
      dollars(amount),
      payableAt && stage === 'queued' ? `queued until ${when(payableAt)}` : stage,
      transaction ? html`<code>${transaction}</code>` : '–',
    ]);
    const orders = report.orders.map(({ order, title }) => [
      html`<button
        class="plain link"
        @click=${() => this.dispatchEvent(new CustomEvent('open-order', { detail: order.order_id }))}
      >
        ${title}
      </button>`,
      when(order.placed_at),
      actionOf(order),
      order.price ? cents(order.price) : '–',
      shares(order.filled),
      order.state,
    ]);
    const positions = report.positions.map(({ title, yes, no, cost, value }) => [
      title,
      shares(yes),
      shares(no),
      dollars(cost),
      dollars(value),
    ]);
    const changes = (title: string, all: Schemas['CashChange'][]): unknown =>
      table(
        title,
        ['Market', 'Time', 'What', 'Amount', 'Cash afterwards'],
        all.map((change) => [
          change.title ?? '–',
          when(change.time),
          change.what,
          dollars(change.amount),
          dollars(change.cash),
        ]),
      );
    return html`<h3>${userName(user)}</h3>
      <p><code>${user.wallet}</code></p>
      <dl class="totals">${Object.entries(PLACES).map(([place, name]) => figure(name, dollars(funds[place]!)))}</dl>
      ${
        Number(inWallet)
          ? html`<p><b>${dollars(inWallet!)} are in the user’s own wallet.</b> They trade only after a deposit.</p>`
          : ''
      }
      ${notesView(report.notes)}
      ${table('Deposits and withdrawals', ['What', 'Amount', 'Stage', 'Transaction'], transfers)}
      ${table('Positions', ['Market', 'YES', 'NO', 'Cost', 'Worth'], positions)}
      ${changes('Newest payouts', report.payouts)} ${changes('Newest changes of the cash', report.changes)}
      ${table('Newest orders', ['Market', 'Placed', 'What', 'Limit', 'Filled', 'State'], orders)}
      ${pairsView('Counterparties', report.counterparties, false)}`;
  }
}

@customElement('support-order')
export class SupportOrder extends View {
  @property({ attribute: false }) order = '';
  readonly #order = new Loading(() => get(`/v1/operator/orders/${this.order}`));

  override connectedCallback(): void {
    super.connectedCallback();
    void this.#order.start().then(() => this.scrollIntoView({ block: 'nearest' }));
  }

  protected override render(): TemplateResult {
    return this.#order.show(orderView);
  }
}

const actionOf = ({ side, outcome }: Order): string => (side && outcome ? `${side} ${outcome.toUpperCase()}` : '–');

function orderView({ order, title, fills, book, notes }: Schemas['OrderReport']): TemplateResult {
  const filled = fills.map((fill) => [
    when(fill.time),
    cents(fill.price),
    shares(fill.shares),
    fee(fill.fee),
    fill.liquidity,
  ]);
  const levels = (name: string, side: string[][]): string[][] =>
    side.map(([price, size]) => [name, cents(price!), shares(size!)]);
  const offers = book ? [...levels('For sale', book.asks).reverse(), ...levels('Bid', book.bids)] : [];
  return html`<h3>Order ${order.order_id}: ${actionOf(order)} in ${title}</h3>
    <dl class="totals">
      ${figure('Limit', order.price ? cents(order.price) : 'Unknown')}
      ${figure('Average price', order.average_price ? cents(order.average_price) : '–')}
      ${figure('Shares filled', shares(order.filled))} ${figure('Placed', when(order.placed_at))}
      ${figure('State', order.reason?.replaceAll('_', ' ') ?? order.state)}
    </dl>
    ${notesView(book && !offers.length ? [...notes, 'the book was empty'] : notes)}
    ${table('Fills', ['Time', 'Price', 'Shares', 'Fee', 'As'], filled)}
    ${table(`The book of ${book?.outcome.toUpperCase()} at that moment`, ['Side', 'Price', 'Shares'], offers)}`;
}

declare global {
  interface HTMLElementTagNameMap {
    'operator-support': OperatorSupport;
  }
}
