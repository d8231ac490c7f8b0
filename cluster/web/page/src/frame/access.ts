// Who may trade: the exchange's terms, and the notice for users who may only sell and withdraw.
import { msg, str } from '@lit/localize';
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { Failure, get, post, reason } from '../state/api';
import { exchange } from '../state/exchange';
import { Loading } from '../parts/loading';
import { redrawNow, View } from '../parts/view';
import { playCurrency } from '../text/numbers';

export const NEEDS_TERMS = 'terms_not_accepted';

const BLOCKED: Record<string, string> = {
  country_blocked: msg('You can’t buy or deposit from your location.'),
  country_unknown: msg('We can’t tell where you are, so you can’t buy or deposit. A VPN or Tor can cause this.'),
  network_blocked: msg('You can’t buy or deposit from this network.'),
  on_break: msg('You are taking a break, so you can’t buy or deposit.'),
  wallet_blocked: msg('You can’t buy or deposit with this wallet.'),
};

/** Whether a code says that this user may only cancel, sell and withdraw. */
export const isBlocked = (code: string): boolean => code in BLOCKED;

let standing = '';
/** Why the user may not buy, as the server has last said. */
export const accessCode = (): string => (isBlocked(standing) || standing === NEEDS_TERMS ? standing : '');

/** Whether a ban or a kill switch stops all of this user's orders, also sales. */
export const isStopped = (): boolean => standing === 'account_stopped';

const stopWords = (): [string, string] =>
  playCurrency
    ? [
        msg('You are banned.'),
        msg('You cannot buy or sell until a moderator lifts the ban. You keep your cash and shares.'),
      ]
    : [msg('Your account is blocked.'), msg('You cannot buy or sell. Contact this exchange to find out why.')];

/** Stands above every page while its user is blocked. */
@customElement('access-notice')
export class AccessNotice extends View {
  #askedFor?: string | null;
  #latest = 0;

  protected override firstUpdated(): void {
    addEventListener('access-changed', () => this.#ask());
    // A ban shows without a reload. The stream does not report it.
    addEventListener('routed', () => playCurrency && exchange.session?.account && this.#ask());
  }

  protected override updated(): void {
    const address = exchange.session?.address;
    if (address === this.#askedFor) return;
    this.#askedFor = address;
    standing = '';
    this.#ask();
  }

  #ask(): void {
    const mine = ++this.#latest;
    get('/v1/access').then(
      ({ code }) => {
        if (mine !== this.#latest) return;
        standing = code;
        redrawNow();
      },
      () => undefined, // an order's preview says it too
    );
  }

  protected override render(): TemplateResult | typeof nothing {
    if (!isBlocked(standing) && !isStopped()) return nothing;
    const [title, rest] = isStopped()
      ? stopWords()
      : [BLOCKED[standing], msg('You can still cancel orders, sell your shares and withdraw your cash.')];
    return html`<p class="restriction" role="status">${html`<b>${title}</b>`} ${rest}</p>`;
  }
}

/** Shows the terms, and records that they were accepted. */
@customElement('terms-dialog')
export class TermsDialog extends View {
  @state() private waits = false;
  @state() private trouble = '';
  closed: (isAccepted: boolean) => void = () => undefined;
  #isAccepted = false;
  readonly #terms = new Loading(() => get('/v1/terms'));

  protected override firstUpdated(): void {
    this.querySelector('dialog')!.showModal();
    void this.#terms.start();
  }

  protected override render(): TemplateResult {
    return html`<dialog class="panel terms" aria-labelledby="terms" @close=${this.#leave}>
      <div class="bar">
        <h2 id="terms">${msg('Terms of use')}</h2>
        <button class="close" aria-label=${msg('Close')} @click=${this.#close}>✕</button>
      </div>
      ${this.#terms.show(
        ({ version, text }) =>
          html`<p class="soft">${msg(str`Version ${version}. You need to accept them before you buy or deposit.`)}</p>
            <div
              class="text"
              role="region"
              aria-label=${msg('Text of the terms')}
              tabindex="0"
              translate="yes"
              .textContent=${text}
            ></div>
            <button class="main" ?disabled=${this.waits} @click=${() => this.#accept(version)}>
              ${msg('I accept the terms')}
            </button>`,
      )}
      <p class="soft" role="alert">${this.trouble}</p>
    </dialog>`;
  }

  readonly #close = (): void => this.querySelector('dialog')!.close();

  readonly #leave = (): void => {
    this.remove();
    this.closed(this.#isAccepted);
  };

  async #accept(version: string): Promise<void> {
    this.waits = true;
    try {
      await post('/v1/terms', { version });
      this.#isAccepted = true;
      standing = '';
      this.#close();
    } catch (error) {
      const hasChanged = error instanceof Failure && error.code === 'terms_changed';
      this.trouble = hasChanged ? msg('The terms have just changed. Please read them again.') : reason(error);
      if (hasChanged) await this.#terms.start();
    }
    this.waits = false;
  }
}

/** Opens the dialog, and returns whether the terms were accepted when it closes. */
export const askTerms = (): Promise<boolean> =>
  new Promise((resolve) => {
    const dialog = new TermsDialog();
    dialog.closed = resolve;
    document.body.append(dialog);
  });

/** Does something that may need the terms. If it does, shows them and tries again. */
export async function withTerms<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    if (isBlocked(error.code)) throw new Error(BLOCKED[error.code]);
    if (error.code !== NEEDS_TERMS) throw error;
    if (!(await askTerms())) throw new Error(msg('You have not accepted the terms. No money was moved.'));
    return work();
  }
}
