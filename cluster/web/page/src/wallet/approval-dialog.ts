import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { approvals, approve, DAY_MS, isBudget, loadApprovals, pageApproval, pageTerms, PROPOSED } from './approvals';
import { amountHint, currencyName, dollars, read, shortTime, typed } from '../text/numbers';
import { View } from '../parts/view';
import { currentWallet, isTestWallet, passkeyWallet, signsByCode, walletTrouble } from './wallet';
import { chainApprovalView, isApprovalOnItsWay } from './chain-approvals';
import { translatable } from '../text/translatable';
import { now } from '../state/clock';
import { exchange } from '../state/exchange';
import { reason, remove } from '../state/api';
import {
  daysFor,
  LEAST_BUDGET,
  type Need,
  proposedBudget,
  proposedDays,
  rememberDays,
  WITHDRAWAL,
} from './limit-proposal';

const DAYS_MAX = 3_650;

function riskWords(budget: number, days: number): string {
  const [most, end] = [dollars(budget), shortTime(now() + days * DAY_MS)];
  if (budget === LEAST_BUDGET && days <= 1)
    return msg(
      str`This site may send your cash to your own wallet until ${end}, and a thief who breaks into it could take no more than ${most}.`,
    );
  return days > 1
    ? msg(
        str`This site may trade up to ${most} a day for you until ${end}, so a thief who breaks into it could take that much of your cash and shares each day.`,
      )
    : msg(
        str`This site may trade up to ${most} for you until ${end}, so a thief who breaks into it could take that much of your cash and shares.`,
      );
}

/** Asks for the budget and the end of the page's approval, and has the wallet sign it. */
@customElement('approval-dialog')
export class ApprovalDialog extends View {
  @state() private budget = typed(pageApproval()?.budget ?? PROPOSED.budget);
  /** Until it is edited, it follows the budget. */
  @state() private days?: string;
  @state() private waits = '';
  @state() private trouble = '';
  @state() private cancelsOrders = true;
  isForWithdrawal = false;
  closed: (isApproved: boolean) => void = () => undefined;
  #isApproved = false;
  #isForTrade = false;

  /** Proposes a limit for a trade that lacks room. */
  propose(need: Need): void {
    this.#isForTrade = true;
    this.budget = typed(proposedBudget(need));
  }

  get #days(): string {
    return this.days ?? typed(daysFor(read(this.budget) ?? 0));
  }

  /** What the open orders count, if the entered limit has no room for them. They would fill in spite of it. */
  get #ordersAbove(): number {
    const [spent, reserved] = [Number(pageApproval()?.spent ?? 0), Number(pageApproval()?.reserved ?? 0)];
    return spent + reserved > (read(this.budget) ?? Infinity) ? reserved : 0;
  }

  protected override firstUpdated(): void {
    this.querySelector('dialog')!.showModal();
    loadApprovals().catch(() => undefined); // orders may have been placed since they were read
  }

  protected override render(): TemplateResult {
    const [budget, days] = [read(this.budget), read(this.#days)];
    const stop = !currentWallet()
      ? msg('Open the wallet first')
      : isApprovalOnItsWay()
        ? msg('The network confirms, as for a deposit')
        : !budget
          ? amountHint(this.budget)
          : !isBudget(budget)
            ? msg('This amount is too small or too large.')
            : !days || days > DAYS_MAX
              ? msg(str`Enter up to ${DAYS_MAX} days`)
              : '';
    const field = (name: 'budget' | 'days', label: string): TemplateResult =>
      html`<label for="approval-${name}"><b>${label}</b></label>
        <input
          type="text"
          id="approval-${name}"
          inputmode="decimal"
          autocomplete="off"
          .value=${name === 'days' ? this.#days : this.budget}
          ?disabled=${Boolean(this.waits)}
          @input=${({ target }: InputEvent) => (this[name] = (target as HTMLInputElement).value)}
        />`;
    return html`<dialog class="panel" aria-labelledby="approval" @close=${this.#leave}>
      <form class="money" @submit=${this.#submit}>
        <div class="bar">
          <h2 id="approval">${this.isForWithdrawal ? msg('Allow withdrawals') : msg('Set your trading limit')}</h2>
          <button type="button" class="close" aria-label=${msg('Close')} @click=${this.#close}>✕</button>
        </div>
        <p>${translatable(riskWords(budget ?? 0, Math.min(days ?? 0, DAYS_MAX)))}</p>
        ${exchange.orders.length && days === 1 ? html`<p class="warning">${msg('Your open orders are cancelled when this limit ends.')}</p>` : ''}
        <details ?open=${!this.#isForTrade && Boolean(pageApproval())}>
          <summary>${msg('Change the limit')}</summary>
          ${field('budget', msg(str`Limit in ${currencyName()} a day`))} ${field('days', msg('Days until it ends'))}
          <small>
            ${msg(str`Purchases and sales both count, a sale with up to ${dollars(1)} a share. When the limit ends, your open orders are cancelled. The site may also send your cash to your own wallet.`)}
            ${signsByCode() ? '' : msg('Signing costs nothing.')}
          </small>
        </details>
        ${this.#ordersChoice()} ${chainApprovalView()}
        <div>
          <button class="main" ?disabled=${Boolean(this.waits || stop)}>
            ${this.waits || stop || msg('Approve in your wallet')}
          </button>
          <p class="note" role="alert">${translatable(this.trouble)}</p>
        </div>
      </form>
    </dialog>`;
  }

  #ordersChoice(): TemplateResult | string {
    if (!this.#ordersAbove) return '';
    return html`<label class="option"
      ><input
        type="checkbox"
        .checked=${this.cancelsOrders}
        ?disabled=${Boolean(this.waits)}
        @change=${() => (this.cancelsOrders = !this.cancelsOrders)}
      /><span
        ><b>${msg('Cancel my open orders')}</b><br /><small
          >${msg(str`They count ${dollars(this.#ordersAbove)}, and would still fill above this limit.`)}</small
        ></span
      ></label
    >`;
  }

  readonly #close = (): void => this.querySelector('dialog')!.close();

  readonly #leave = (): void => {
    this.remove();
    this.closed(this.#isApproved);
  };

  readonly #submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    this.waits = msg('Confirm in your wallet');
    this.trouble = '';
    const cancels = this.cancelsOrders && this.#ordersAbove > 0;
    let cancelling: Promise<string> | undefined;
    /** Returns why it has failed. It runs once the wallet has agreed, because a refusal must change nothing. */
    const cancelOrders = (): Promise<string> =>
      (cancelling ??= (
        cancels ? remove('/v1/orders').then(() => loadApprovals().catch(() => undefined)) : Promise.resolve()
      ).then(
        () => '',
        (error) =>
          `${msg('Your limit is set, but your orders are not cancelled yet. Cancel them in your portfolio.')} ${reason(error)}`,
      ));
    const sent = (): void => {
      this.waits = msg('The network confirms, as for a deposit');
      void cancelOrders(); // the user may close the page during this wait
    };
    try {
      const days = read(this.#days)!;
      const terms = pageTerms(read(this.budget)!, days);
      rememberDays(await approve(currentWallet()!, terms, sent), days);
      this.#isApproved = true;
      this.trouble = await cancelOrders();
      if (this.isConnected && !this.trouble) this.#close();
    } catch (error) {
      this.trouble = walletTrouble(error);
    }
    this.waits = '';
  };
}

/** Opens the dialog, and returns whether the wallet has approved when it closes. */
export const askApproval = (need?: Need, isForWithdrawal = false): Promise<boolean> =>
  new Promise((resolve) => {
    const dialog = new ApprovalDialog();
    dialog.closed = resolve;
    dialog.isForWithdrawal = isForWithdrawal;
    if (need) dialog.propose(need);
    document.body.append(dialog);
  });

/**
 * Gets an approval where there is none. It is the proposed one, without the dialog, for the test wallet, and where
 * only withdrawals need it. A passkey always gets the dialog, because it does not show what it signs. So does a
 * wallet that must pay for a transaction.
 */
export async function obtainApproval(need?: Need): Promise<boolean> {
  const wallet = currentWallet();
  if (!wallet || wallet === passkeyWallet || signsByCode() || (approvals()?.required && !isTestWallet(wallet)))
    return askApproval(need, need === WITHDRAWAL || !approvals()?.required);
  const budget = need ? proposedBudget(need) : PROPOSED.budget;
  await approve(wallet, pageTerms(budget, proposedDays(budget)));
  return true;
}
