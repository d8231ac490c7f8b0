import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { Failure, get, newKey, post, SETTLED_MS } from '../state/api';
import { askApproval, obtainApproval } from '../wallet/approval-dialog';
import { approvals, DAY_MS, endApproval, loadApprovals, pageApproval } from '../wallet/approvals';
import { elapsed } from '../state/clock';
import type { PaidWithdrawal, Schemas, Withdrawal } from '../state/contract';
import { exchange } from '../state/exchange';
import { codeOf, networkName } from '../wallet/network';
import { date, decimal, dollars, fee, hour, read, shares, shortAddress, typed } from '../text/numbers';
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
import { currentWallet, isContract, isTestWallet, passkeyWallet, type Wallet, walletTrouble } from '../wallet/wallet';
import { withdrawWithKey } from './withdrawal-key';
import { isInUse } from '../state/attention';

const STEPS = ['Wallet connected', 'Confirm in your wallet', 'The network confirms', 'The exchange books it'];
/** With these answers nothing is signed yet, and the wallet can still pay its own gas. */
const NOT_RELAYED = [
  'below_relay_minimum',
  'contract_wallet_unsupported',
  'relay_budget_used',
  'relay_limit_reached',
  'relayer_unavailable',
];
const PAID_SHOWN = 3;
const EVERY_MS = 2_000;
const UNUSED_EVERY_MS = 30_000; // for money that is on its way while nobody uses the page
const SERVER_EVERY_MS = 3_000;
const SERVER_EVERY_MS_MAX = 30_000;
const TERMS_EVERY_MS = 10_000;

const FAST_RISK =
  'Deposits count before they are final. If the network ever removes one, all trades since then are undone.';
const UNSURE = 'The connection broke, and your withdrawal may have gone through. Check your cash before you try again.';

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

/** When and how an amount reaches the wallet. A batch takes up to two minutes on top of the vault's wait. */
function arrival(amount: number | undefined): string {
  const { claimed_from: least, withdrawal_seconds: wait } = exchange.status!.vault!;
  const minutes = Math.round((wait ?? 600) / 60) + 2;
  const time = minutes < 3 ? 'a minute' : minutes < 120 ? `${minutes} minutes` : `${Math.round(minutes / 60)} hours`;
  const where = `wallet ${shortAddress(exchange.session!.address!)}`;
  if (least === null) return `It can be paid to ${where} about ${time} later.`;
  return amount && amount < Number(least)
    ? `Below ${dollars(least)}, you come back after about ${time} and have it paid to ${where}.`
    : `It arrives in ${where} by itself, about ${time} later.`;
}

/** Deposits and withdrawals, step by step, with the wallet that has logged in. */
@customElement('money-panel')
export class MoneyPanel extends View {
  @state() private tab: Tab = 'deposit';
  @state() private amount = '200';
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
      this.done = isSure ? `${amount} is in your cash.` : unconfirmed(amount);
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
      throw new Error(`The fee has just risen to ${fee(this.#terms.fee)}. Nothing was withdrawn.`);
  }

  /** Deposits with one signature if the exchange pays the gas for it. Returns whether it does. */
  async #relay(wallet: Wallet, amount: string): Promise<boolean> {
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

  protected override render(): TemplateResult {
    const { session, status } = exchange;
    if (!status || !session?.address)
      return html`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`;
    if (!status.vault)
      return html`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`;
    const names = { deposit: 'Deposit', withdraw: 'Withdraw', ...(status.vault.relays && { send: 'Send' }) };
    return html`<section class="panel money" aria-label="Deposit and withdraw">
      ${tabs('money', 'Direction', names as Record<Tab, string>, this.tab, (tab) => {
        this.tab = tab;
        if (tab === 'withdraw') void this.#readTerms();
        this.trouble = this.done = '';
        this.#forms?.forgetNews();
      })}
      ${status.vault.relays ? html`<relay-progress></relay-progress>` : ''}
      <div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">${this.#form()}</div>
      ${this.#isElsewhere ? html`<small>Your wallet is on another network. This exchange uses ${networkName(status.vault.chain_id)}.</small>` : ''}
      ${this.#isContract && approvals()?.available === false ? html`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${status.vault.address}. Never send USDC to that address: it would be lost.</p>` : ''}
      ${this.#isListOld ? html`<small>The state of your withdrawals cannot be read at the moment.</small>` : ''}
      ${this.tab === 'deposit' && status.vault.fast_deposits ? html`<small>${FAST_RISK}</small>` : ''}
      ${this.#showsAddress() ? this.#receiving() : ''} ${this.#onTheWay()} ${this.#arrived()} ${this.#limit()}
    </section>`;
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
      <label for="usdc"><b>Amount in USDC</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.amount}
        ?disabled=${this.works}
        @input=${({ target }: InputEvent) => (this.amount = (target as HTMLInputElement).value)}
      />
      ${this.tab === 'deposit' ? this.#deposit() : this.#withdraw()}
      <p class="note" role="status">${this.trouble || this.done}</p>
    </form>`;
  }

  #deposit(): TemplateResult {
    const address = exchange.session!.address!;
    const wanted = read(this.amount);
    const much = wanted && this.#holds !== undefined && wanted > this.#holds;
    const text = !currentWallet()
      ? 'Open the wallet first'
      : much
        ? 'Your wallet holds less'
        : wanted
          ? `Deposit ${dollars(wanted)}`
          : 'Enter an amount';
    return html` <small
        >Wallet ${shortAddress(address)}${this.#holds === undefined ? '' : ` holds ${shares(this.#holds)}`}</small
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
            <h2>Depositing ${dollars(amount)}</h2>
            ${steps([...STEPS.slice(0, -1), depositWait()], Step.Exchange)}
          </div>`,
      )}
      <div class="under">
        <h2>From an exchange or another wallet</h2>
        <p>
          Send <b>USDC on ${networkName(chain)}</b> to your address, then move it in here.
          ${relays && !this.#isContract ? '' : 'Your wallet needs a little ETH for that.'}
        </p>
        <wallet-address address=${exchange.session!.address!}></wallet-address>
        <button ?disabled=${!holds || this.works || this.#forms?.isPaying() || !currentWallet()} @click=${moveAll}>
          ${holds ? `Move in all ${dollars(Math.floor(holds * 100 + 1e-6) / 100)}` : holds === 0 ? 'Waiting for USDC to arrive' : 'Reading your wallet…'}
        </button>
      </div>`;
  }

  #withdraw(): TemplateResult {
    const cash = Number(exchange.balances?.cash ?? 0);
    const [minimum, charge] = [Number(this.#terms?.minimum ?? 0), Number(this.#terms?.fee ?? 0)];
    const wanted = read(this.amount) ?? 0;
    const isAll = wanted >= cash && !Number(exchange.balances?.locked);
    const obstacles: [boolean, string][] = [
      [unsureUntil > 0, 'Checking your last withdrawal…'],
      [!wanted, 'Enter an amount'],
      [wanted > cash, 'More than your cash'],
      [wanted < minimum && !isAll, 'Less than the minimum'],
      [wanted <= charge, 'Not more than the fee'],
      // Such a withdrawal would wait for a claim, which needs ETH.
      [
        hasPasskey() && wanted - charge < Number(exchange.status!.vault!.claimed_from),
        'Too little to arrive by itself',
      ],
      [!currentWallet(), 'Open the wallet first'],
    ];
    const obstacle = obstacles.find(([applies]) => applies)?.[1];
    return html` <small>
        You can withdraw up to ${dollars(Math.floor(cash * 100) / 100)}.
        ${minimum ? `The minimum is ${fee(minimum)}, or all of your cash.` : ''}
        ${cash > 0 && cash < minimum ? `For all of it, enter ${typed(cash)}. Your agents must have none.` : ''}
        ${arrival(Math.max(0, wanted - charge))}
      </small>
      ${charge ? html`<p>The fee is ${fee(charge)}.${obstacle ? '' : html` You receive <b>${dollars(wanted - charge)}</b>.`}</p>` : ''}
      <button class="main" ?disabled=${this.works || !this.#terms || Boolean(obstacle)}>
        ${this.works ? 'Confirm in your wallet' : (obstacle ?? `Withdraw ${dollars(wanted)}`)}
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
          this.done = `${dollars(amount - Number(this.#terms?.fee ?? 0))} will be paid out.`;
        }
      } else if (!(await this.#relay(wallet, decimal(amount)))) {
        await deposit(wallet, decimal(amount), (step) => (this.step = step));
        await this.#readWallet();
        this.done = `${dollars(amount)} is in your cash.`;
      }
    } catch (error) {
      this.trouble = walletTrouble(error);
      if (this.trouble === UNSURE) this.amount = '';
    }
    this.step = 0;
    this.works = false;
  };

  /** The page's approval, where there is one or orders need one. */
  #limit(): TemplateResult | string {
    const [approval, required] = [pageApproval(), approvals()?.required];
    if (!approval && !required) return '';
    const days = ((approval?.period_seconds ?? 0) * 1_000) / DAY_MS;
    const end = (): void => void endApproval(0).catch((error) => (this.trouble = walletTrouble(error)));
    return html`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${approval ? `${dollars(approval.budget)} ${days === 1 ? 'a day' : `in ${shares(days * 24)} hours`}, until ${date(approval.expires_at)}.` : 'None is set. Your first order asks for one.'}
        ${approval && (required ? `${dollars(approval.remaining)} is left now.` : 'This exchange does not enforce it yet.')}
      </p>
      <button @click=${askApproval}>${approval ? 'Change or renew' : 'Set a limit'}</button>
      ${approval && html`<button @click=${end}>${required ? 'End it and cancel its orders' : 'End it'}</button>`}
    </div>`;
  }

  #onTheWay(): TemplateResult | string {
    const open = this.#withdrawals;
    if (!open.length) return '';
    return html`<div class="under">
      <h2>On its way to you</h2>
      ${open.map((one) => {
        const step = { requested: 0, batched: 0, queued: 1, payable: 2 }[one.state];
        const names = [
          'In the next payout',
          one.payable_at ? `Safety wait until ${hour(one.payable_at)}` : 'Safety wait',
          'Paid to your wallet',
        ];
        return html`<p><b>${dollars(one.amount)}</b></p>
          ${steps(names, step)}
          ${one.automatic ? html`<small>It arrives by itself. You can close this page.</small>` : ''}
          ${one.state === 'payable' && !one.automatic ? html`<button class="main" ?disabled=${this.works || !currentWallet()} @click=${() => this.#claim(one)}>Have ${dollars(one.amount)} paid</button>` : ''}`;
      })}
    </div>`;
  }

  #arrived(): TemplateResult | string {
    if (!this.#paid.length) return '';
    return html`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${this.#paid
        .slice(0, PAID_SHOWN)
        .map(
          ({ amount, transaction }) =>
            html`<p>
              <b>${dollars(amount)}</b> <small title=${transaction}>Transaction ${shortAddress(transaction)}</small>
            </p>`,
        )}
    </div>`;
  }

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
