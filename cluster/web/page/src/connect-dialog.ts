import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { obtainApproval } from './approval-dialog';
import { loadApprovals, pageApproval } from './approvals';
import { exchange } from './exchange';
import { View } from './view';
import { deposit } from './transfers';
import { isTestWallet, logIn, type Wallet, wallets, walletTrouble } from './wallet';

const PLAY_MONEY = '1000';

/** Logs in. A test wallet is also made ready to trade. */
export async function connect(wallet: Wallet): Promise<void> {
  await logIn(wallet);
  if (!isTestWallet(wallet)) return;
  if (!exchange.session?.account) await deposit(wallet, PLAY_MONEY, () => undefined);
  if ((await loadApprovals()).required && !pageApproval()) await obtainApproval();
}

/** Lets a person choose a wallet and log in with it. */
@customElement('connect-dialog')
export class ConnectDialog extends View {
  @state() private waits?: Wallet;
  @state() private trouble = '';

  #account?: number | null;

  /** This part is on every page, so it reads the approvals of whoever logs in. That deletes old withdrawal keys. */
  protected override updated(): void {
    const account = exchange.session?.account;
    if (account && account !== this.#account) loadApprovals().catch(() => undefined);
    this.#account = account;
  }

  open(): void {
    this.trouble = '';
    this.querySelector('dialog')?.showModal();
  }

  protected override render(): TemplateResult {
    const all = wallets();
    return html`<dialog class="panel connect" aria-labelledby="connect" @click=${this.#leave}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${this.#close}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${all.map(
        (wallet) =>
          html`<button class="main" ?disabled=${Boolean(this.waits)} @click=${() => this.#connect(wallet)}>
            ${this.waits?.id !== wallet.id ? wallet.name : isTestWallet(wallet) ? 'Getting play money…' : 'Waiting for the wallet…'}
          </button>`,
      )}
      ${all.length ? '' : html`<p>This browser has no wallet. Install one, such as an extension that supports Ethereum, and load this page again.</p>`}
      ${exchange.status?.test_wallet ? html`<small>The test wallet has play money of this development chain. This browser keeps it.</small>` : ''}
      <p class="note" role="alert">${this.trouble}</p>
    </dialog>`;
  }

  readonly #close = (): void => this.querySelector('dialog')?.close();

  readonly #leave = (event: MouseEvent): void => {
    if (event.target === event.currentTarget) this.#close(); // a click beside the dialog
  };

  async #connect(wallet: Wallet): Promise<void> {
    this.waits = wallet;
    this.trouble = '';
    try {
      await connect(wallet);
      this.#close();
    } catch (error) {
      this.trouble = walletTrouble(error);
    }
    this.waits = undefined;
  }
}
