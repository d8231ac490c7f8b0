import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { parts } from '../frame/routes';
import { obtainApproval } from './approval-dialog';
import { loadApprovals, pageApproval } from './approvals';
import { exchange } from '../state/exchange';
import { chainNotice } from '../money/chain-notice';
import { View } from '../parts/view';
import { deposit } from '../money/transfers';
import { codeOf } from './network';
import { onDemand } from '../parts/on-demand';
import {
  hasPasskeys,
  isTestWallet,
  knowsPasskey,
  logIn,
  newPasskeyWallet,
  passkeyWallet,
  type Wallet,
  wallets,
  walletTrouble,
} from './wallet';
import { withJitter } from '../state/overload';

import type { Need } from './limit-proposal';
import { noWalletView } from './no-wallet';
import { translatable } from '../text/translatable';

const PLAY_MONEY = '1000';
const ASK_AGAIN_MS = 5_000;

/** Logs in. A test wallet is also made ready to trade, with a limit that suits the first bet's `need`. */
export async function connect(wallet: Wallet, need?: Need): Promise<void> {
  await logIn(wallet);
  if (!isTestWallet(wallet)) return;
  if (!exchange.session?.account) await deposit(wallet, PLAY_MONEY, () => undefined);
  if ((await loadApprovals()).required && !pageApproval()) await obtainApproval(need);
}

/** Why passkeys do not work in this browser, although the exchange offers them. */
function withoutPasskeys(): TemplateResult {
  const local = new URL(location.href);
  local.hostname = 'localhost';
  return ['127.0.0.1', '[::1]'].includes(location.hostname)
    ? html`<p>
        ${translatable(msg('Passkeys do not work at this address.'))}
        <a href=${local.href}>${msg('Open the page on localhost')}</a>
      </p>`
    : html`<p>
        ${translatable(msg('This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.'))}
      </p>`;
}

/** Lets a person choose a wallet and log in with it. */
@customElement('connect-dialog')
export class ConnectDialog extends View {
  @state() private waits = ''; // the name of the button that was pressed
  @state() private isUnsupported = false;
  @state() private trouble = '';

  #account?: number | null;
  #showedLimit = false;

  /** This part is on every page, so it reads the approvals of whoever logs in. That deletes old withdrawal keys. */
  protected override updated(): void {
    const account = exchange.session?.account;
    const showsLimit = parts()[0] === 'portfolio'; // bets on other pages have used some of it
    if (account && (account !== this.#account || (showsLimit && !this.#showedLimit)))
      loadApprovals().catch(() => setTimeout(() => (this.#account = undefined), withJitter(ASK_AGAIN_MS)));
    [this.#account, this.#showedLimit] = [account, showsLimit];
  }

  open(): void {
    this.requestUpdate();
    this.trouble = this.waits = ''; // a wallet may never answer
    // Loaded now, so that the device's question follows the tap at once.
    if (hasPasskeys()) onDemand(import('./passkey')).catch(() => undefined);
    this.querySelector('dialog')?.showModal();
  }

  protected override render(): TemplateResult {
    const [all, isOpen] = [wallets(), this.querySelector('dialog')?.open];
    return html`<dialog class="panel connect" aria-labelledby="connect" @click=${this.#leave}>
      <div class="bar">
        <h2 id="connect">${msg('Connect a wallet')}</h2>
        <button class="close" aria-label=${msg('Close')} @click=${this.#close}>✕</button>
      </div>
      <p>${translatable(msg('Your wallet proves who you are. Connecting it costs nothing and moves no money.'))}</p>
      ${hasPasskeys() ? this.#passkeys() : exchange.status?.passkeys ? withoutPasskeys() : ''}
      ${all.map((wallet) =>
        this.#button(
          wallet.name,
          isTestWallet(wallet) ? msg('Getting play money…') : msg('Waiting for the wallet…'),
          () => wallet,
          !hasPasskeys(),
        ),
      )}
      ${exchange.status?.test_wallet ? html`<small>${translatable(msg('The test wallet has play money of this development chain. This browser keeps it.'))}</small>` : ''}
      ${chainNotice()}
      <p class="note" role="alert">${translatable(this.trouble)}</p>
      ${isOpen && (this.isUnsupported || !all.length) ? noWalletView() : ''}
    </dialog>`;
  }

  #passkeys(): TemplateResult {
    const [waiting, isKnown] = [msg('Waiting for the passkey…'), knowsPasskey()];
    const signUp = this.#button(msg('Sign up with a passkey'), waiting, newPasskeyWallet, !isKnown);
    const back = this.#button(msg('Log in with your passkey'), waiting, () => passkeyWallet, isKnown);
    return html`${isKnown ? [back, signUp] : [signUp, back]}
      <small>
        ${isKnown ? msg('Signing up again makes another, empty wallet.') : msg('A passkey makes a wallet with your fingerprint, face or PIN. You need no app.')}
      </small>`;
  }

  #button(name: string, waiting: string, wallet: () => Wallet | Promise<Wallet>, isMain: boolean): TemplateResult {
    return html`<button
      class=${isMain ? 'main' : ''}
      ?disabled=${Boolean(this.waits)}
      @click=${() => this.#connect(name, wallet)}
    >
      ${this.waits === name ? waiting : name}
    </button>`;
  }

  readonly #close = (): void => this.querySelector('dialog')?.close();

  readonly #leave = (event: MouseEvent): void => {
    if (event.target === event.currentTarget) this.#close(); // a click beside the dialog
  };

  async #connect(name: string, wallet: () => Wallet | Promise<Wallet>): Promise<void> {
    this.waits = name;
    this.trouble = '';
    try {
      await connect(await wallet());
      this.#close();
    } catch (error) {
      this.trouble = walletTrouble(error);
      this.isUnsupported ||= codeOf(error) === 'passkey_unsupported';
    }
    this.waits = '';
  }
}
