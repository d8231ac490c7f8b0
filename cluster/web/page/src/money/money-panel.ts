import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { get } from '../state/api';
import { loadApprovals } from '../wallet/approvals';
import { elapsed } from '../state/clock';
import type { Market, Withdrawal } from '../state/contract';
import { chainNotice } from './chain-notice';
import { exchange } from '../state/exchange';
import { codeOf, networkName } from '../wallet/network';
import {
  amountHint,
  decimal,
  dollars,
  read,
  shares,
  shortAddress,
  typed,
  wholeCents,
  withRest,
  dollarsDown,
} from '../text/numbers';
import { onDemand } from '../parts/on-demand';
import { tabs } from '../parts/tabs';
import { redrawNow, View } from '../parts/view';
import { deposit, depositWait, send, Step, steps, unbooked, usdcOf } from './transfers';
import {
  currentWallet,
  hasPasskey,
  hasRealMoney,
  hasCode,
  isTestWallet,
  type Wallet,
  walletTrouble,
} from '../wallet/wallet';
import { stopWaitingView } from '../wallet/prompts';
import { cashNow, UNSURE, Withdrawals } from './withdrawals';
import { isInUse } from '../state/attention';
import { Abandoned, Unconfirmed } from './receipts';
import { withMarkup } from '../text/language';
import { limitView, openWithdrawals, paidWithdrawals } from './money-views';
import { translatable } from '../text/translatable';
import { noteArrivals, pendingDeposits } from './arrivals';
import { frozenView, isFrozen } from '../frame/way-out';
import { amountsView, waitView } from './deposit-terms';

const STEPS = [
  msg('Wallet connected'),
  msg('Confirm in your wallet'),
  msg('The network confirms'),
  msg('The exchange books it'),
];
/** With these answers nothing is signed yet, and the wallet can still pay its own gas. */
const NOT_RELAYED = [
  'below_relay_minimum',
  'contract_wallet_unsupported',
  'relay_budget_used',
  'relay_limit_reached',
  'relayer_unavailable',
];
const BOOKING_PATIENCE_MS = 20_000;
const TEST_AMOUNT = '200';

const EVERY_MS = 2_000;
const SERVER_EVERY_MS = 3_000;
const SERVER_EVERY_MS_MAX = 30_000;

const FAST_RISK = msg(
  'Deposits count before they are final. If the network ever removes one, all trades since then are undone.',
);
type Tab = 'deposit' | 'withdraw' | 'send';

/** Deposits and withdrawals, step by step, with the wallet that has logged in. */
@customElement('money-panel')
export class MoneyPanel extends View {
  @state() private tab: Tab = 'deposit';
  @state() private amount = '';
  /** In the ticket: the cash that a bet lacks. The panel then only deposits. */
  @property({ attribute: false }) needed = 0;
  /** The markets of that bet. */
  @property({ attribute: false }) markets: Market[] = [];
  /** The header's dialog only deposits, too. */
  @property({ attribute: false }) isInDialog = false;
  #proposed = '';
  #isEdited = false;
  #awaitsAccount = false; // a first deposit may arrive although the page has lost sight of it
  @state() private step: Step | 0 = 0; // of a deposit that is under way
  @state() private works = false;
  @state() private trouble = '';
  @state() private done = '';
  #holds?: number;
  #isElsewhere = false; // the wallet is on another network
  #hasCode?: boolean;
  #approvalsAt?: string; // the cash when they were read
  #serverDue = 0;
  #serverLooks = 0;
  #holdsByServer?: number;
  #loadTrouble = '';
  #forms?: typeof import('./relay-forms');
  readonly #withdrawals = new Withdrawals(this, () => {
    if (this.tab === 'withdraw') this.done = '';
  });
  #timer?: ReturnType<typeof setTimeout>;

  override connectedCallback(): void {
    super.connectedCallback();
    void this.#look();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearTimeout(this.#timer);
  }

  /** Brings the deposit form onto the screen. */
  async showDeposit(): Promise<void> {
    this.#choose('deposit');
    await this.updateComplete;
    this.querySelector('.money')?.scrollIntoView();
    this.querySelector('input')?.focus({ preventScroll: true });
  }

  readonly #choose = (tab: Tab): void => {
    if (tab !== this.tab && this.#isEdited && !this.works) this.amount = ''; // it was meant for the other direction
    this.tab = tab;
    if (tab === 'withdraw') void this.#withdrawals.readTerms();
    this.trouble = this.done = '';
    this.#forms?.forgetNews();
  };

  readonly #enter = (text: string): void => void ([this.amount, this.#isEdited] = [text, true]);

  get #onlyDeposits(): boolean {
    return this.needed > 0 || this.isInDialog;
  }

  /** Reads what the wallet holds and which withdrawals are on their way, and does so again after the answers. */
  async #look(): Promise<void> {
    await Promise.all([
      this.#readWallet().then(() => this.#askServer()),
      this.#withdrawals.readList(),
      this.#readApprovals(),
      this.#loadForms(),
      this.#awaitsAccount && !exchange.session?.account && isInUse() && exchange.checkLogin(),
      this.#withdrawals.refreshTerms(this.tab === 'withdraw'),
    ]);
    clearTimeout(this.#timer);
    if (this.isConnected) this.#timer = setTimeout(() => this.#look(), EVERY_MS);
  }

  async #loadForms(): Promise<void> {
    const vault = exchange.status?.vault;
    if (vault) void onDemand(import('./wallet-address')).catch(() => undefined); // the form works without it
    if (this.#forms || !vault || !(vault.relays || hasPasskey())) return;
    this.#forms = await onDemand(import('./relay-forms')).catch(
      (error) => void (this.#loadTrouble = walletTrouble(error)),
    );
    if (this.needed) void this.#forms?.readWallet().catch(() => undefined);
    this.requestUpdate();
  }

  async #readWallet(): Promise<void> {
    const [wallet, owner] = [currentWallet(), exchange.session?.address];
    if (!wallet || hasPasskey() || !owner || !exchange.status?.vault) return;
    try {
      this.#holds = await usdcOf(wallet, owner);
      this.#isElsewhere = this.#holds === undefined;
    } catch {
      this.#holds = undefined;
      this.#isElsewhere = false;
    }
    if (!this.#isElsewhere) this.#hasCode ??= await hasCode(wallet, owner).catch(() => undefined);
    this.requestUpdate();
  }

  /** Asks the server only for what the wallet cannot tell, because that costs a call to the chain. */
  async #askServer(): Promise<void> {
    const lacksBalance = this.#holds === undefined && this.#showsAddress() && (isInUse() || !this.#serverLooks);
    const isWanted = lacksBalance || unbooked().length;
    if (!isWanted || this.works || document.hidden || elapsed() < this.#serverDue) return;
    this.#serverDue = elapsed() + Math.min(SERVER_EVERY_MS + 1_000 * this.#serverLooks++, SERVER_EVERY_MS_MAX);
    const view = await get('/v1/wallet').catch(() => undefined);
    this.#holdsByServer = view && Number(view.usdc);
    this.done = (view && (await noteArrivals(view.booked_entry))) || this.done;
    redrawNow();
  }

  #showsAddress(): boolean {
    return this.tab === 'deposit' && !hasPasskey() && Boolean(exchange.session?.address && exchange.status?.vault);
  }

  async #readApprovals(): Promise<void> {
    const cash = exchange.balances?.cash;
    this.#approvalsAt ??= cash;
    if (!cash || cash === this.#approvalsAt || !isInUse()) return;
    this.#approvalsAt = cash;
    await loadApprovals().catch(() => undefined);
  }

  /** Deposits with one signature if the exchange pays the gas for it. Returns whether it does. */
  async #relay(wallet: Wallet, amount: string): Promise<boolean> {
    await this.#loadForms();
    if (!this.#forms || !exchange.status?.vault?.relays || this.#hasCode || isTestWallet(wallet)) return false;
    try {
      await this.#forms.pay(wallet, amount);
      return true;
    } catch (error) {
      if (NOT_RELAYED.includes(String(codeOf(error)))) return false;
      throw error;
    }
  }

  /** Below it, the wallet would need ETH. */
  get #relayMinimum(): number {
    return Number(this.#forms?.walletView()?.relay?.minimum ?? 0);
  }

  protected override willUpdate(): void {
    if (this.#isEdited || this.works || this.amount !== this.#proposed) return;
    this.amount = this.#proposed = this.needed
      ? typed(Math.max(this.needed, Math.ceil(100 * this.#relayMinimum - 1e-6) / 100))
      : hasRealMoney()
        ? ''
        : TEST_AMOUNT;
  }

  protected override render(): TemplateResult {
    const { session, status } = exchange;
    if (!status || !session?.address)
      return html`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`;
    if (!status.vault)
      return html`<section class="panel money">
        <h2>${msg('Cash')}</h2>
        <p>${msg('This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.')}</p>
      </section>`;
    if (isFrozen()) return html`<section class="panel money">${frozenView()}</section>`;
    const names = {
      deposit: msg('Deposit'),
      withdraw: msg('Withdraw'),
      ...(status.vault.relays && { send: msg('Send') }),
    };
    return html`<section class="panel money" aria-label=${msg('Deposit and withdraw')}>
      ${this.#onlyDeposits ? '' : tabs('money', msg('Direction'), names as Record<Tab, string>, this.tab, this.#choose)}
      ${status.vault.relays ? html`<relay-progress></relay-progress>` : ''}
      ${this.#onlyDeposits ? (this.#isCovered ? '' : this.#form()) : html`<div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">${this.#form()}</div>`}
      ${stopWaitingView()}
      ${this.#isElsewhere ? html`<small>${msg(str`Your wallet is on another network. This exchange uses ${networkName(status.vault.chain_id)}.`)}</small>` : ''}
      ${this.#withdrawals.isListOld ? html`<small>${msg('The state of your withdrawals cannot be read at the moment.')}</small>` : ''}
      ${this.tab === 'deposit' && status.vault.fast_deposits ? html`<small>${translatable(FAST_RISK)}</small>` : ''}
      ${this.tab === 'deposit' ? chainNotice() : ''} ${this.#showsAddress() ? this.#receiving() : ''}
      ${this.#onlyDeposits ? '' : this.#overview()}
    </section>`;
  }

  /** Whether deposits that are on their way bring all that the bet lacks. */
  get #isCovered(): boolean {
    return this.needed > 0 && !this.works && pendingDeposits() >= this.needed;
  }

  #overview(): unknown[] {
    return [
      openWithdrawals(this.#withdrawals.open, this.works, (one) => this.#claim(one)),
      paidWithdrawals(this.#withdrawals.paid),
      limitView((error) => (this.trouble = walletTrouble(error))),
    ];
  }

  #form(): TemplateResult {
    if (this.tab === 'send' || (this.tab === 'deposit' && hasPasskey())) {
      if (!this.#forms && this.#loadTrouble) return html`<p role="alert">${this.#loadTrouble}</p>`;
      if (!this.#forms) return html`<div class="bars"><span></span><span></span></div>`;
      return this.tab === 'send'
        ? html`<wallet-transfer></wallet-transfer>`
        : html`${waitView(this.markets)}<passkey-deposit></passkey-deposit>`;
    }
    const id = this.isInDialog ? 'usdc-in-dialog' : 'usdc'; // a closed sheet may have the other
    return html`<form @submit=${this.#submit}>
      <label for=${id}><b>${msg('Amount in USDC')}</b></label>
      <input
        type="text"
        id=${id}
        inputmode="decimal"
        autocomplete="off"
        .value=${this.amount}
        ?disabled=${this.works}
        @input=${({ target }: InputEvent) => this.#enter((target as HTMLInputElement).value)}
      />
      ${this.tab === 'deposit' ? this.#deposit() : this.#withdrawals.view(this.amount, this.works, this.#enter)}
      <p class="note" role="status">${translatable(this.trouble || this.done)}</p>
    </form>`;
  }

  #deposit(): TemplateResult {
    const address = exchange.session!.address!;
    const wanted = read(this.amount);
    const much = wanted && this.#holds !== undefined && wanted > this.#holds;
    const text = !currentWallet()
      ? msg('Open the wallet first')
      : much
        ? msg('Your wallet holds less')
        : wanted
          ? msg(str`Deposit ${dollars(wanted)}`)
          : amountHint(this.amount);
    const lacking = this.needed && Math.ceil(Math.max(this.needed, this.#relayMinimum));
    return html`${amountsView(lacking, this.needed + Number(exchange.balances?.cash ?? 0), this.#holds ?? this.#holdsByServer, this.works, (chosen) => this.#enter(typed(wholeCents(chosen))))}
      <small
        >${this.#holds === undefined ? msg(str`Wallet ${shortAddress(address)}`) : msg(str`Wallet ${shortAddress(address)} holds ${shares(wholeCents(this.#holds))}`)}</small
      >
      ${this.step ? steps([...STEPS.slice(0, -1), depositWait()], this.step) : waitView(this.markets)}
      ${this.#hasCode && !this.step ? html`<p>${msg('Your wallet pays the network’s fee for a deposit itself, so it needs a little ETH.')}</p>` : ''}
      <button
        class="main"
        ?disabled=${this.works || this.#forms?.isPaying() || !wanted || Boolean(much) || !currentWallet()}
      >
        ${this.works ? STEPS[this.step || Step.Wallet] : text}
      </button>`;
  }

  /** Earlier deposits on their way, the wallet's address, and one tap for what has arrived there. */
  #receiving(): TemplateResult {
    const { chain_id: chain, relays } = exchange.status!.vault!;
    const holds = this.#holds ?? this.#holdsByServer;
    const moveAll = (event: Event): void => {
      this.#enter(typed(wholeCents(holds!)));
      this.querySelector('.money')?.scrollIntoView(); // the progress is above
      void this.#submit(event, holds);
    };
    return html`${(this.works ? [] : unbooked()).map(
        ({ amount }) =>
          html`<div class="under">
            <h2>${msg(str`Depositing ${dollars(amount)}`)}</h2>
            ${steps([...STEPS.slice(0, -1), depositWait()], Step.Exchange)}
          </div>`,
      )}
      <div class="under" ?hidden=${this.#isCovered}>
        <h2>${msg('From an exchange or another wallet')}</h2>
        <p>
          ${translatable(networkName(chain), withMarkup(str`Send ${html`<b>${msg(str`USDC on ${networkName(chain)}`)}</b>`} to your address, then move it in here.`))}
          ${relays && !this.#hasCode ? '' : msg('Your wallet needs a little ETH for that.')}
        </p>
        <wallet-address address=${exchange.session!.address!}></wallet-address>
        <button ?disabled=${!holds || this.works || this.#forms?.isPaying() || !currentWallet()} @click=${moveAll}>
          ${holds ? msg(str`Move in all ${dollars(wholeCents(holds))}`) : holds === 0 ? msg('Waiting for USDC to arrive') : msg('Reading your wallet…')}
        </button>
      </div>`;
  }

  readonly #submit = async (event: Event, amount = read(this.amount)): Promise<void> => {
    event.preventDefault();
    const wallet = currentWallet();
    const { session, status } = exchange;
    if (this.works || !wallet || !amount || !session?.address || !status?.vault) return;
    this.trouble = this.done = '';
    this.works = true;
    try {
      if (this.tab === 'withdraw') {
        const withdrawals = this.#withdrawals;
        const exact = withRest(amount, cashNow());
        if (await withdrawals.request(decimal(exact))) {
          this.#enter(''); // or one more click would withdraw it again
          await withdrawals.readList();
          this.done = msg(str`${dollarsDown(exact - withdrawals.fee)} will be paid out.`);
        }
      } else if (await this.#relay(wallet, decimal(amount))) {
        this.#enter('');
      } else {
        const sent = await deposit(wallet, decimal(amount), (step) => (this.step = step), BOOKING_PATIENCE_MS);
        this.#enter('');
        await this.#readWallet();
        if (sent) this.done = msg(str`${dollarsDown(sent)} is in your cash.`);
      }
    } catch (error) {
      this.trouble = walletTrouble(error);
      this.#awaitsAccount ||= error instanceof Unconfirmed;
      if (this.trouble === UNSURE || error instanceof Abandoned) this.#enter('');
    }
    this.step = 0;
    this.works = false;
    redrawNow(); // the header shows what is pending
  };

  async #claim({ id }: Withdrawal): Promise<void> {
    this.trouble = this.done = '';
    this.works = true;
    await send(currentWallet()!, `/v1/withdrawals/${id}/claim`, {}).catch(
      (error) => (this.trouble = walletTrouble(error)),
    );
    this.works = false;
    await this.#look();
  }
}
