import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { Failure, get, newKey, post, SETTLED_MS } from '../state/api';
import { obtainApproval } from '../wallet/approval-dialog';
import { approvals, loadApprovals, pageApproval } from '../wallet/approvals';
import { elapsed } from '../state/clock';
import type { PaidWithdrawal, Schemas, Withdrawal } from '../state/contract';
import { exchange } from '../state/exchange';
import { codeOf, networkName } from '../wallet/network';
import { decimal, dollars, fee, read, shares, shortAddress, typed } from '../text/numbers';
import { onDemand } from '../parts/on-demand';
import { tabs } from '../parts/tabs';
import { View } from '../parts/view';
import {
  areOnChain,
  unconfirmed,
  deposit,
  depositWait,
  noteBooked,
  send,
  Step,
  steps,
  unbooked,
  usdcOf,
} from './transfers';
import {
  currentWallet,
  hasRealMoney,
  isContract,
  isTestWallet,
  passkeyWallet,
  type Wallet,
  walletTrouble,
} from '../wallet/wallet';
import { withdrawWithKey } from './withdrawal-key';
import { isInUse } from '../state/attention';
import { Unconfirmed } from './receipts';
import { withMarkup } from '../text/language';
import { arrival, limitView, openWithdrawals, paidWithdrawals } from './money-views';
import { translatable } from '../text/translatable';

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
const UNUSED_EVERY_MS = 30_000; // for money that is on its way while nobody uses the page
const SERVER_EVERY_MS = 3_000;
const SERVER_EVERY_MS_MAX = 30_000;
const TERMS_EVERY_MS = 10_000;

const FAST_RISK = msg(
  'Deposits count before they are final. If the network ever removes one, all trades since then are undone.',
);
const UNSURE = msg(
  'The connection broke, and your withdrawal may have gone through. Check your cash before you try again.',
);

/** Until then, a withdrawal without an answer may still be executed. */
let unsureUntil = 0;

type Tab = 'deposit' | 'withdraw' | 'send';

type Terms = Schemas['WithdrawalTerms'];

/**
 * Asks the exchange to pay `amount` to the wallet. Returns false if its owner gives no approval for that. `check` runs
 * at the last moment, and may throw.
 */
async function withdraw(wallet: Wallet, owner: string, amount: string, check: () => Promise<void>): Promise<boolean> {
  let tappedAt = elapsed();
  const { available } = await loadApprovals();
  if (available && !pageApproval()?.may_withdraw) {
    if (!(await obtainApproval())) return false;
    tappedAt = elapsed();
  }
  await check();
  try {
    await (available
      ? post('/v1/withdrawals', { amount }, newKey(), tappedAt)
      : withdrawWithKey(wallet, owner, amount, tappedAt));
  } catch (error) {
    if (!(error instanceof Failure && error.status === 'unknown')) throw error;
    unsureUntil = elapsed() + SETTLED_MS;
    throw new Error(UNSURE, { cause: error });
  }
  return true;
}

const hasPasskey = (): boolean => currentWallet() === passkeyWallet;

/** Deposits and withdrawals, step by step, with the wallet that has logged in. */
@customElement('money-panel')
export class MoneyPanel extends View {
  @state() private tab: Tab = 'deposit';
  @state() private amount = '';
  /** In the ticket: the cash that a bet lacks. The panel then only deposits. */
  @property({ attribute: false }) needed = 0;
  #proposed = '';
  #isEdited = false;
  #awaitsAccount = false; // a first deposit may arrive although the page has lost sight of it
  @state() private step: Step | 0 = 0; // of a deposit that is under way
  @state() private works = false;
  @state() private trouble = '';
  @state() private done = '';
  #holds?: number;
  #isElsewhere = false; // the wallet is on another network
  #isListOld = false;
  #listedFor?: number; // the account, until it has news of a withdrawal
  #terms?: Terms;
  #isContract?: boolean;
  #approvalsAt?: string; // the cash when they were read
  #listDue = 0;
  #termsDue = 0;
  #serverDue = 0;
  #serverLooks = 0;
  #holdsByServer?: number;
  #loadTrouble = '';
  #forms?: typeof import('./relay-forms');
  #withdrawals: Withdrawal[] = [];
  #paid: PaidWithdrawal[] = [];
  #timer?: ReturnType<typeof setTimeout>;

  readonly #heard = ({ kind }: { kind: string }): void => {
    if (kind.startsWith('withdraw')) this.#listedFor = undefined;
  };

  override connectedCallback(): void {
    super.connectedCallback();
    exchange.listeners.add(this.#heard);
    void this.#look();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    exchange.listeners.delete(this.#heard);
    clearTimeout(this.#timer);
  }

  /** Reads what the wallet holds and which withdrawals are on their way, and does so again after the answers. */
  async #look(): Promise<void> {
    await Promise.all([
      this.#readWallet().then(() => this.#askServer()),
      this.#readWithdrawals(),
      this.#readApprovals(),
      this.#loadForms(),
      this.#awaitsAccount && !exchange.session?.account && isInUse() && exchange.checkLogin(),
      (!this.#terms || (this.tab === 'withdraw' && isInUse() && elapsed() >= this.#termsDue)) && this.#readTerms(),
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
    if (!this.#isElsewhere) this.#isContract ??= await isContract(wallet, owner).catch(() => undefined);
    this.requestUpdate();
  }

  /** Asks the server only for what the wallet cannot tell, because that costs a call to the chain. */
  async #askServer(): Promise<void> {
    const isWanted = (this.#holds === undefined && (isInUse() || !this.#serverLooks)) || unbooked().length;
    if (!isWanted || !this.#showsAddress() || this.works || document.hidden || elapsed() < this.#serverDue) return;
    this.#serverDue = elapsed() + Math.min(SERVER_EVERY_MS + 1_000 * this.#serverLooks++, SERVER_EVERY_MS_MAX);
    const view = await get<Schemas['WalletView']>('/v1/wallet').catch(() => undefined);
    this.#holdsByServer = view && Number(view.usdc);
    const isBooked = view && unbooked().some(({ entry }) => entry <= view.booked_entry);
    if (isBooked && !exchange.session?.account) await exchange.checkLogin();
    if (isBooked && exchange.session?.account) {
      const wallet = currentWallet();
      const isSure = wallet && (await areOnChain(wallet, view.booked_entry));
      const amount = dollars(noteBooked(view.booked_entry));
      this.done = isSure ? msg(str`${amount} is in your cash.`) : unconfirmed(amount);
    }
    this.requestUpdate();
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

  async #readTerms(): Promise<void> {
    if (!exchange.session?.account || !exchange.status?.vault) return;
    this.#termsDue = elapsed() + TERMS_EVERY_MS;
    this.#terms = await get<Terms>('/v1/withdrawal-terms').catch(() => this.#terms);
    this.requestUpdate();
  }

  /** Throws if the fee is no longer the one that was shown. */
  async #checkFee(shown: Terms): Promise<void> {
    this.#terms = await get<Terms>('/v1/withdrawal-terms');
    if (Number(this.#terms.fee) > Number(shown.fee))
      throw new Error(msg(str`The fee has just risen to ${fee(this.#terms.fee)}. Nothing was withdrawn.`));
  }

  /** Deposits with one signature if the exchange pays the gas for it. Returns whether it does. */
  async #relay(wallet: Wallet, amount: string): Promise<boolean> {
    await this.#loadForms();
    if (!this.#forms || !exchange.status?.vault?.relays || this.#isContract || isTestWallet(wallet)) return false;
    try {
      await this.#forms.pay(wallet, amount);
      return true;
    } catch (error) {
      if (NOT_RELAYED.includes(String(codeOf(error)))) return false;
      throw error;
    }
  }

  /** Asks only while a withdrawal is open: the stream reports a new one, but not its way through the vault. */
  async #readWithdrawals(): Promise<void> {
    if (!exchange.session?.account || !exchange.status?.vault) return;
    const { account } = exchange.session;
    const isOpen =
      this.#withdrawals.some((one) => isInUse() || one.automatic || one.state !== 'payable') || this.#isListOld;
    const isDue = unsureUntil || (isOpen && (isInUse() || (!document.hidden && elapsed() >= this.#listDue)));
    if (account === this.#listedFor && !isDue) return;
    const askedAt = elapsed();
    [this.#listedFor, this.#listDue] = [account, askedAt + UNUSED_EVERY_MS];
    const list = await get<Schemas['Withdrawals']>('/v1/withdrawals').catch(() => undefined);
    this.#withdrawals = list?.data ?? this.#withdrawals;
    if (this.tab === 'withdraw' && list?.paid[0] && list.paid[0].id !== this.#paid[0]?.id) this.done = '';
    this.#paid = list?.paid ?? this.#paid;
    if (list && askedAt > unsureUntil) unsureUntil = 0;
    this.#isListOld = !list;

    this.requestUpdate();
  }

  protected override willUpdate(): void {
    if (this.#isEdited || this.works || this.amount !== this.#proposed) return;
    // Below the relayer's minimum, the wallet would need ETH.
    const least = Number(this.#forms?.walletView()?.relay?.minimum ?? 0);
    this.amount = this.#proposed = this.needed
      ? typed(Math.max(this.needed, least))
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
    const names = {
      deposit: msg('Deposit'),
      withdraw: msg('Withdraw'),
      ...(status.vault.relays && { send: msg('Send') }),
    };
    return html`<section class="panel money" aria-label=${msg('Deposit and withdraw')}>
      ${
        this.needed
          ? ''
          : tabs('money', msg('Direction'), names as Record<Tab, string>, this.tab, (tab) => {
              this.tab = tab;
              if (tab === 'withdraw') void this.#readTerms();
              this.trouble = this.done = '';
              this.#forms?.forgetNews();
            })
      }
      ${status.vault.relays ? html`<relay-progress></relay-progress>` : ''}
      ${this.needed ? (this.#isCovered ? '' : this.#form()) : html`<div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">${this.#form()}</div>`}
      ${this.#isElsewhere ? html`<small>${msg(str`Your wallet is on another network. This exchange uses ${networkName(status.vault.chain_id)}.`)}</small>` : ''}
      ${this.#isContract && approvals()?.available === false ? html`<p>${withMarkup(str`A contract wallet cannot withdraw on this page. It withdraws all its cash by calling ${html`<code>requestExit</code>`} on the vault, ${status.vault.address}. Never send USDC to that address: it would be lost.`)}</p>` : ''}
      ${this.#isListOld ? html`<small>${msg('The state of your withdrawals cannot be read at the moment.')}</small>` : ''}
      ${this.tab === 'deposit' && status.vault.fast_deposits ? html`<small>${translatable(FAST_RISK)}</small>` : ''}
      ${this.#showsAddress() ? this.#receiving() : ''} ${this.needed ? '' : this.#overview()}
    </section>`;
  }

  /** Whether deposits that are on their way bring all that the bet lacks. */
  get #isCovered(): boolean {
    const coming = [...unbooked(), ...(this.#forms?.payments().filter(({ to }) => !to) ?? [])];
    return this.needed > 0 && !this.works && coming.reduce((sum, { amount }) => sum + Number(amount), 0) >= this.needed;
  }

  #overview(): unknown[] {
    return [
      openWithdrawals(this.#withdrawals, this.works, (one) => this.#claim(one)),
      paidWithdrawals(this.#paid),
      limitView((error) => (this.trouble = walletTrouble(error))),
    ];
  }

  #form(): TemplateResult {
    if (this.tab === 'send' || (this.tab === 'deposit' && hasPasskey())) {
      if (!this.#forms && this.#loadTrouble) return html`<p role="alert">${this.#loadTrouble}</p>`;
      if (!this.#forms) return html`<div class="bars"><span></span><span></span></div>`;
      return this.tab === 'send'
        ? html`<wallet-transfer></wallet-transfer>`
        : html`<passkey-deposit></passkey-deposit>`;
    }
    return html`<form @submit=${this.#submit}>
      <label for="usdc"><b>${msg('Amount in USDC')}</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.amount}
        ?disabled=${this.works}
        @input=${({ target }: InputEvent) => ([this.amount, this.#isEdited] = [(target as HTMLInputElement).value, true])}
      />
      ${this.tab === 'deposit' ? this.#deposit() : this.#withdraw()}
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
          : msg('Enter an amount');
    return html` <small
        >${this.#holds === undefined ? msg(str`Wallet ${shortAddress(address)}`) : msg(str`Wallet ${shortAddress(address)} holds ${shares(this.#holds)}`)}</small
      >
      ${this.step ? steps([...STEPS.slice(0, -1), depositWait()], this.step) : ''}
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
      this.amount = typed(holds!);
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
          ${relays && !this.#isContract ? '' : msg('Your wallet needs a little ETH for that.')}
        </p>
        <wallet-address address=${exchange.session!.address!}></wallet-address>
        <button ?disabled=${!holds || this.works || this.#forms?.isPaying() || !currentWallet()} @click=${moveAll}>
          ${holds ? msg(str`Move in all ${dollars(Math.floor(holds * 100 + 1e-6) / 100)}`) : holds === 0 ? msg('Waiting for USDC to arrive') : msg('Reading your wallet…')}
        </button>
      </div>`;
  }

  #withdraw(): TemplateResult {
    const cash = Number(exchange.balances?.cash ?? 0);
    const [minimum, charge] = [Number(this.#terms?.minimum ?? 0), Number(this.#terms?.fee ?? 0)];
    const wanted = read(this.amount) ?? 0;
    const isAll = wanted >= cash && !Number(exchange.balances?.locked);
    const obstacles: [boolean, string][] = [
      [unsureUntil > 0, msg('Checking your last withdrawal…')],
      [!wanted, msg('Enter an amount')],
      [wanted > cash, msg('More than your cash')],
      [wanted < minimum && !isAll, msg('Less than the minimum')],
      [wanted <= charge, msg('Not more than the fee')],
      // Such a withdrawal would wait for a claim, which needs ETH.
      [
        hasPasskey() && wanted - charge < Number(exchange.status!.vault!.claimed_from),
        msg('Too little to arrive by itself'),
      ],
      [!currentWallet(), msg('Open the wallet first')],
    ];
    const obstacle = obstacles.find(([applies]) => applies)?.[1];
    return html` <small>
        ${msg(str`You can withdraw up to ${dollars(Math.floor(cash * 100) / 100)}.`)}
        ${minimum ? msg(str`The minimum is ${fee(minimum)}, or all of your cash.`) : ''}
        ${cash > 0 && cash < minimum ? msg(str`For all of it, enter ${typed(cash)}. Your agents must have none.`) : ''}
        ${arrival(Math.max(0, wanted - charge))}
      </small>
      ${charge ? html`<p>${msg(str`The fee is ${fee(charge)}.`)}${obstacle ? '' : html` ${withMarkup(str`You receive ${html`<b>${dollars(wanted - charge)}</b>`}.`)}`}</p>` : ''}
      <button class="main" ?disabled=${this.works || !this.#terms || Boolean(obstacle)}>
        ${this.works ? msg('Confirm in your wallet') : (obstacle ?? msg(str`Withdraw ${dollars(wanted)}`))}
      </button>`;
  }

  readonly #submit = async (event: Event, amount = read(this.amount)): Promise<void> => {
    event.preventDefault();
    const wallet = currentWallet();
    const { session, status } = exchange;
    if (!wallet || !amount || !session?.address || !status?.vault) return;
    this.trouble = this.done = '';
    this.works = true;
    try {
      if (this.tab === 'withdraw') {
        const shown = this.#terms!;
        if (await withdraw(wallet, session.address, decimal(amount), () => this.#checkFee(shown))) {
          this.amount = ''; // or one more click would withdraw it again
          this.#listedFor = undefined;
          await this.#readWithdrawals();
          this.done = msg(str`${dollars(amount - Number(this.#terms?.fee ?? 0))} will be paid out.`);
        }
      } else if (!(await this.#relay(wallet, decimal(amount)))) {
        const sent = await deposit(wallet, decimal(amount), (step) => (this.step = step), BOOKING_PATIENCE_MS);
        await this.#readWallet();
        if (sent) this.done = msg(str`${dollars(sent)} is in your cash.`);
        else this.amount = ''; // or one more tap would deposit it again
      }
    } catch (error) {
      this.trouble = walletTrouble(error);
      this.#awaitsAccount ||= error instanceof Unconfirmed;
      if (this.trouble === UNSURE) this.amount = '';
    }
    this.step = 0;
    this.works = false;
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
