// The withdrawals of the money panel: their terms, a new request, and those that are on their way.
import { msg, str } from '@lit/localize';
import { html, type LitElement, type ReactiveController, type TemplateResult } from 'lit';
import { Failure, get, newKey, post, SETTLED_MS } from '../state/api';
import { isInUse } from '../state/attention';
import { elapsed } from '../state/clock';
import type { PaidWithdrawal, Schemas, Withdrawal } from '../state/contract';
import { exchange } from '../state/exchange';
import { withMarkup } from '../text/language';
import { amountHint, dollars, fee, read, typedAll, withRest, dollarsDown, wholeCents } from '../text/numbers';
import { obtainApproval } from '../wallet/approval-dialog';
import { loadApprovals, pageApproval } from '../wallet/approvals';
import { currentWallet, hasPasskey } from '../wallet/wallet';
import { WITHDRAWAL } from '../wallet/limit-proposal';
import { arrival } from './money-views';
import { agents } from '../agents/agents';

const UNUSED_EVERY_MS = 30_000; // for money that is on its way while nobody uses the page
const TERMS_EVERY_MS = 10_000;
export const UNSURE = msg(
  'The connection broke, and your withdrawal may have gone through. Check your cash before you try again.',
);

/** Until then, a withdrawal without an answer may still be executed. */
let unsureUntil = 0;

type Terms = Schemas['WithdrawalTerms'];

/**
 * Asks the exchange to pay `amount` to the wallet. Returns false if its owner gives no approval for that. `check` runs
 * at the last moment, and may throw.
 */
async function withdraw(amount: string, check: () => Promise<void>): Promise<boolean> {
  let tappedAt = elapsed();
  const { required } = await loadApprovals();
  if (!pageApproval()?.may_withdraw) {
    if (!(await obtainApproval(required && !pageApproval() ? WITHDRAWAL : undefined))) return false;
    tappedAt = elapsed();
  }
  await check();
  try {
    await post('/v1/withdrawals', { amount }, newKey(), tappedAt);
  } catch (error) {
    if (!(error instanceof Failure && error.status === 'unknown')) throw error;
    unsureUntil = elapsed() + SETTLED_MS;
    throw new Error(UNSURE, { cause: error });
  }
  return true;
}

export const cashNow = (): number => Number(exchange.balances?.cash ?? 0);

export class Withdrawals implements ReactiveController {
  isListOld = false;
  #listedFor?: number; // the account, until it has news of a withdrawal
  #terms?: Terms;
  #listDue = 0;
  #termsDue = 0;
  open: Withdrawal[] = [];
  paid: PaidWithdrawal[] = [];

  /** `arrived` is called when another withdrawal has reached the wallet. */
  constructor(
    private readonly host: LitElement,
    private readonly arrived: () => void,
  ) {
    host.addController(this);
  }

  readonly #heard = ({ kind }: { kind: string }): void => {
    if (kind.startsWith('withdraw')) this.#listedFor = undefined;
  };

  hostConnected(): void {
    exchange.listeners.add(this.#heard);
  }

  hostDisconnected(): void {
    exchange.listeners.delete(this.#heard);
  }

  get fee(): number {
    return Number(this.#terms?.fee ?? 0);
  }

  /** Withdraws at the fee that is shown. Returns false if the owner gives no approval. */
  async request(amount: string): Promise<boolean> {
    const shown = this.#terms!;
    const isRequested = await withdraw(amount, () => this.#checkFee(shown));
    if (isRequested) this.#listedFor = undefined;
    return isRequested;
  }

  async refreshTerms(areShown: boolean): Promise<void> {
    if (!this.#terms || (areShown && isInUse() && elapsed() >= this.#termsDue)) await this.readTerms();
  }

  async readTerms(): Promise<void> {
    if (!exchange.session?.account || !exchange.status?.vault) return;
    this.#termsDue = elapsed() + TERMS_EVERY_MS;
    this.#terms = await get('/v1/withdrawal-terms').catch(() => this.#terms);
    this.host.requestUpdate();
  }

  /** Throws if the fee is no longer the one that was shown. */
  async #checkFee(shown: Terms): Promise<void> {
    this.#terms = await get('/v1/withdrawal-terms');
    if (Number(this.#terms.fee) > Number(shown.fee))
      throw new Error(msg(str`The fee has just risen to ${fee(this.#terms.fee)}. Nothing was withdrawn.`));
  }

  /** Asks only while a withdrawal is open: the stream reports a new one, but not its way through the vault. */
  async readList(): Promise<void> {
    if (!exchange.session?.account || !exchange.status?.vault) return;
    const { account } = exchange.session;
    const isOpen = this.open.some((one) => isInUse() || one.automatic || one.state !== 'payable') || this.isListOld;
    const isDue = unsureUntil || (isOpen && (isInUse() || (!document.hidden && elapsed() >= this.#listDue)));
    if (account === this.#listedFor && !isDue) return;
    const askedAt = elapsed();
    [this.#listedFor, this.#listDue] = [account, askedAt + UNUSED_EVERY_MS];
    const list = await get('/v1/withdrawals').catch(() => undefined);
    this.open = list?.data ?? this.open;
    if (list?.paid[0] && list.paid[0].id !== this.paid[0]?.id) this.arrived();
    this.paid = list?.paid ?? this.paid;
    if (list && askedAt > unsureUntil) unsureUntil = 0;
    this.isListOld = !list;

    this.host.requestUpdate();
  }

  /** The terms for an amount, and the button. */
  view(entered: string, isBusy: boolean, enter: (text: string) => void): TemplateResult {
    const [cash, locked] = [cashNow(), Number(exchange.balances?.locked ?? 0)];
    const wanted = withRest(read(entered) ?? 0, cash);
    const [minimum, charge] = [Number(this.#terms?.minimum ?? 0), this.fee];
    const isAll = wanted >= cash && !locked;
    const obstacles: [boolean, string][] = [
      [unsureUntil > 0, msg('Checking your last withdrawal…')],
      [!wanted, amountHint(entered)],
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
    const enterAll = (): void => enter(typedAll(cash));
    return html`<p class="bar">
        <small>${msg(str`You can withdraw up to ${fee(wholeCents(cash) || cash)}.`)}</small>
        <button type="button" ?disabled=${isBusy || !cash} @click=${enterAll}>${msg('Max')}</button>
      </p>
      <small>
        ${locked ? msg(str`Another ${dollars(locked)} is set aside until your open orders fill or are cancelled.`) : ''}
        ${minimum ? msg(str`The minimum is ${fee(minimum)}, or all of your cash.`) : ''}
        ${cash > 0 && cash < minimum && agents()?.length ? msg('For that, your agents must have no cash.') : ''}
        ${arrival(Math.max(0, wanted - charge))}
      </small>
      ${charge ? html`<p>${msg(str`The fee is ${fee(charge)}.`)}${obstacle ? '' : html` ${withMarkup(str`You receive ${html`<b>${dollarsDown(wanted - charge)}</b>`}.`)}`}</p>` : ''}
      <button class="main" ?disabled=${isBusy || !this.#terms || Boolean(obstacle)}>
        ${isBusy ? msg('Confirm in your wallet') : (obstacle ?? msg(str`Withdraw ${dollarsDown(wanted)}`))}
      </button>`;
  }
}
