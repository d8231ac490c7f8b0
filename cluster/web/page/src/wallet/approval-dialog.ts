import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { approvals, approve, pageApproval, pageTerms, PROPOSED } from './approvals';
import { currencyName, dollars, read, typed } from '../text/numbers';
import { View } from '../parts/view';
import { currentWallet, isTestWallet, passkeyWallet, walletTrouble } from './wallet';
import { translatable } from '../text/translatable';

const DAYS_MAX = 3_650;

/** Asks for the budget and the end of the page's approval, and has the wallet sign it. */
@customElement('approval-dialog')
export class ApprovalDialog extends View {
  @state() private budget = typed(pageApproval()?.budget ?? PROPOSED.budget);
  @state() private days = String(PROPOSED.days);
  @state() private waits = '';
  @state() private trouble = '';
  closed: (isApproved: boolean) => void = () => undefined;
  #isApproved = false;
  #sufficient = 0;

  /** Proposes at least the budget that an order needs. */
  propose(sufficient: number): void {
    this.#sufficient = sufficient;
    this.budget = typed(Math.max(sufficient, read(this.budget) ?? 0));
  }

  protected override firstUpdated(): void {
    this.querySelector('dialog')!.showModal();
  }

  protected override render(): TemplateResult {
    const [budget, days] = [read(this.budget), read(this.days)];
    const stop = !currentWallet()
      ? msg('Open the wallet first')
      : !budget
        ? msg('Enter an amount')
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
          .value=${this[name]}
          ?disabled=${Boolean(this.waits)}
          @input=${({ target }: InputEvent) => (this[name] = (target as HTMLInputElement).value)}
        />`;
    return html`<dialog class="panel" aria-labelledby="approval" @close=${this.#leave}>
      <form class="money" @submit=${this.#submit}>
        <div class="bar">
          <h2 id="approval">${msg('Set your trading limit')}</h2>
          <button type="button" class="close" aria-label=${msg('Close')} @click=${this.#close}>✕</button>
        </div>
        <p>
          ${translatable(msg('With one signature, you let this site place your orders up to a daily limit, and send your cash to your own wallet. Purchases and sales both count. Signing costs nothing.'))}
        </p>
        ${this.#sufficient ? html`<p>${translatable(msg(str`A limit of ${dollars(this.#sufficient)} is enough to trade these shares and to sell them today. A sale counts up to ${dollars(1)} for each share, whatever it brings, so that a thief could not sell your shares cheaply.`))}</p>` : ''}
        <div>
          ${field('budget', msg(str`Limit in ${currencyName()} a day`))} ${field('days', msg('Days until it ends'))}
          <button class="main" ?disabled=${Boolean(this.waits || stop)}>
            ${this.waits || stop || msg('Approve in your wallet')}
          </button>
          <p class="note" role="alert">${translatable(this.trouble)}</p>
        </div>
      </form>
    </dialog>`;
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
    try {
      const terms = pageTerms(read(this.budget)!, read(this.days)!);
      await approve(currentWallet()!, terms, () => (this.waits = msg('The network confirms, as for a deposit')));
      this.#isApproved = true;
      this.#close();
    } catch (error) {
      this.trouble = walletTrouble(error);
    }
    this.waits = '';
  };
}

/** Opens the dialog, and returns whether the wallet has approved when it closes. */
export const askApproval = (sufficient = 0): Promise<boolean> =>
  new Promise((resolve) => {
    const dialog = new ApprovalDialog();
    dialog.closed = resolve;
    dialog.propose(sufficient);
    document.body.append(dialog);
  });

/**
 * Gets an approval where there is none. It is the proposed one, without the dialog, for the test wallet, and where
 * only withdrawals need it. A passkey always gets the dialog, because it does not show what it signs.
 */
export async function obtainApproval(sufficient = 0): Promise<boolean> {
  const wallet = currentWallet();
  if (!wallet || wallet === passkeyWallet || (approvals()?.required && !isTestWallet(wallet)))
    return askApproval(sufficient);
  await approve(wallet, pageTerms(Math.max(sufficient, PROPOSED.budget), PROPOSED.days));
  return true;
}
