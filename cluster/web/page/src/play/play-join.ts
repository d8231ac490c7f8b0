// Joining an exchange with play money: a wallet, a login, and the grant.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { withTerms } from '../frame/access';
import { Failure, get, post, put } from '../state/api';
import { elapsed } from '../state/clock';
import { exchange } from '../state/exchange';
import { Loading } from '../parts/loading';
import { codeOf } from '../wallet/network';
import { dollars, playCurrency } from '../text/numbers';
import { onDemand } from '../parts/on-demand';
import { sentence } from '../ticket/order-words';
import { hasStoredKey } from './play';
import { site } from '../frame/site';
import { stored } from '../state/storage';
import { View } from '../parts/view';
import {
  currentWallet,
  hasPasskeys,
  knowsPasskey,
  logIn,
  newPasskeyWallet,
  passkeyWallet,
  storedWallet,
  type Wallet,
  wallets,
  walletTrouble,
} from '../wallet/wallet';

const GRANT_TRIES = 4; // the server waits five seconds in each
const SESSION_TRIES = 40;
const SESSION_PAUSE_MS = 250;
const AT_ONCE_MS = 60_000; // after that, the order needs a new tap
export const STORED = msg(
  'Only this browser has your key. If you clear this site’s data, you need a link from the founder.',
);
export const CHAT_APP = msg('In a chat app, first choose “Open in browser” in its menu.');
const OTHER_DEVICE = msg(
  'Joined on another device? Open Portfolio there, and choose “Add a device”. If it is lost, ask the founder for a link.',
);
const NO_ACCOUNT = msg('This key has no account here yet.');
const LATE = msg('Your play money is on its way, but takes longer than usual. Try again in a minute.');

const terms = new Loading(() => get('/v1/play'));
const firstTerms = terms.start();
if (hasPasskeys()) onDemand(import('../wallet/passkey')).catch(() => undefined);

const lacksInvitation = (): boolean => Boolean(terms.value?.invitation_only) && !stored.invitation;

/** A passkey if the device can make one that holds a wallet, and else a key in the browser. */
export async function newWallet(): Promise<Wallet> {
  if (!hasPasskeys()) return storedWallet;
  return newPasskeyWallet().catch((error) => {
    if (codeOf(error) === 'passkey_unsupported') return storedWallet;
    throw error;
  });
}

/** The wallet that this browser has used. A new one would be a second account. */
export const knownWallet = (): Wallet | undefined =>
  currentWallet() ?? (knowsPasskey() ? passkeyWallet : stored.storedSecret ? storedWallet : undefined);

async function askForGrant(): Promise<boolean> {
  const invitation: string = stored.invitation ?? '';
  try {
    const joined = await withTerms(() => post('/v1/play/join', { invitation }));
    return Boolean(joined.account);
  } catch (error) {
    if (!(error instanceof Failure && error.code.startsWith('invitation_'))) throw error;
    delete stored.invitation;
    await terms.start();
    if (invitation && terms.isKnown && !terms.value!.invitation_only) return false; // an old link does no harm
    throw error;
  }
}

/** Logs in, and opens an account only if `isNew`: a member who chose the wrong passkey must not get a second one. */
async function enter(wallet: () => Wallet | Promise<Wallet>, isNew: boolean): Promise<void> {
  if (!exchange.session?.address) await logIn(await wallet());
  if (!isNew && !exchange.session?.account) throw new Error(NO_ACCOUNT);
  await getGrant();
}

/** Returns when the wallet that is logged in has had its grant. */
export async function getGrant(): Promise<void> {
  if (hasStoredKey()) navigator.storage?.persist?.().catch(() => undefined);
  if (exchange.session?.account) return;
  for (let tries = 1; !(await askForGrant()); tries++) if (tries === GRANT_TRIES) throw new Error(LATE);
  delete stored.invitation;
  // Another web process may hear of the account a moment later.
  for (let tries = 1; !(await exchange.loadSession()).account; tries++) {
    if (tries === SESSION_TRIES) throw new Error(LATE);
    await new Promise((resolve) => setTimeout(resolve, SESSION_PAUSE_MS));
  }
}

/** Logs a known visitor in, and asks others whether they are new. Returns whether their order may follow without a tap. */
export async function joinAtOnce(): Promise<boolean> {
  const tappedAt = elapsed();
  await firstTerms;
  const known = knownWallet();
  const isDirect = known || !lacksInvitation();
  try {
    await (known ? enter(() => known, false) : openDialog());
  } catch (error) {
    await openDialog(sentence(walletTrouble(error)));
    return false;
  }
  return Boolean(isDirect && exchange.session?.account) && elapsed() - tappedAt < AT_ONCE_MS;
}

/** Returns when it has closed. With `isMember`, it offers only ways to log in. */
export async function openDialog(trouble = '', isMember = false): Promise<void> {
  if (document.querySelector('join-dialog')) return;
  const dialog = Object.assign(new JoinDialog(), { trouble, isMember });
  document.body.append(dialog);
  void terms.start();
  await new Promise((resolve) => dialog.addEventListener('close', resolve, { capture: true }));
}

/** All ways to join or to log in, and the field for an invitation. */
@customElement('join-dialog')
export class JoinDialog extends View {
  @state() trouble = '';
  @state() isMember = false;
  @state() private waits = ''; // the name of the button that was pressed
  /** Set once the account is open, but its name was not saved. */
  @state() private lacksName = false;
  #showsCode = false;
  #name = '';

  protected override firstUpdated(): void {
    this.querySelector('dialog')!.showModal();
  }

  protected override render(): TemplateResult {
    this.#showsCode ||= lacksInvitation();
    const hasKey = Boolean(exchange.session?.address);
    const mayBeNew = hasKey || !this.isMember;
    return html`<dialog class="panel connect" aria-labelledby="join" @close=${() => this.remove()}>
      <div class="bar">
        <h2 id="join">${mayBeNew ? msg(str`Join ${site.name}`) : msg(str`Log in to ${site.name}`)}</h2>
        <button class="close" aria-label=${msg('Close')} @click=${this.#close}>✕</button>
      </div>
      ${this.lacksName ? this.#nameAgain() : this.#ways(hasKey, mayBeNew)}
    </dialog>`;
  }

  #ways(hasKey: boolean, mayBeNew: boolean): TemplateResult {
    return html`${mayBeNew ? terms.show(({ grant }) => html`<p><b>${msg('New here?')}</b> ${msg(str`You get ${dollars(grant)} of play money. It costs nothing.`)}</p>`, 1) : ''}
      ${mayBeNew && this.#showsCode ? this.#codeField() : ''} ${mayBeNew ? this.#nameField() : ''}
      <p class="note" role="alert">${this.trouble}</p>
      ${hasKey ? this.#withoutAccount() : html`${mayBeNew ? this.#signUp() : ''}${this.#logIn()}`}
      <small>${OTHER_DEVICE}</small>
      ${mayBeNew ? '' : html`<button @click=${() => (this.isMember = false)}>${msg('Join as a new member')}</button>`}`;
  }

  #nameField(): TemplateResult {
    const keep = ({ target }: InputEvent): string => (this.#name = (target as HTMLInputElement).value.trim());
    return html`<p>
      <label for="member-name"><b>${msg('Your name on the public leaderboard (optional)')}</b></label>
      <input type="text" id="member-name" maxlength="24" autocomplete="nickname" .value=${this.#name} @input=${keep} />
    </p>`;
  }

  #nameAgain(): TemplateResult {
    return html`<p>${msg('You have joined, but your name was not saved.')}</p>
      ${this.#nameField()}
      <p class="note" role="alert">${this.trouble}</p>
      <button class="main" @click=${() => this.#saveName()}>${msg('Save')}</button>
      <button @click=${this.#close}>${msg('Go on without a name')}</button>`;
  }

  /** Closes the dialog, unless the name that was entered is refused. */
  async #saveName(): Promise<void> {
    try {
      if (this.#name) await put('/v1/leaderboard/me', { name: this.#name });
      this.#close();
    } catch (error) {
      [this.lacksName, this.trouble] = [true, sentence(walletTrouble(error))];
    }
  }

  #codeField(): TemplateResult {
    const keep = ({ target }: InputEvent): void => {
      stored.invitation = (target as HTMLInputElement).value.trim();
    };
    return html`<p>
      <label for="invitation"><b>${msg('Invitation code or link')}</b></label>
      <input type="text" id="invitation" autocomplete="off" spellcheck="false" @input=${keep} />
    </p>`;
  }

  #withoutAccount(): TemplateResult {
    const leave = (): Promise<string> =>
      exchange.leave().then(
        () => (this.trouble = ''),
        (error) => (this.trouble = walletTrouble(error)),
      );
    return html`${this.#button(msg('Get your play money'), () => storedWallet, true, true)}
      <button ?disabled=${Boolean(this.waits)} @click=${leave}>${msg('Log in another way')}</button>`;
  }

  #signUp(): TemplateResult {
    const isMain = !knownWallet();
    const name = hasPasskeys() ? msg('Sign up without a passkey') : msg('Sign up with a browser key');
    return html`${hasPasskeys() ? this.#button(msg('Sign up with a passkey'), newWallet, isMain, true) : ''}
      ${stored.storedSecret && !this.waits ? '' : this.#button(name, () => storedWallet, isMain && !hasPasskeys(), true)}
      <small>${hasPasskeys() ? `${msg('Without a passkey:')} ` : ''}${STORED} ${CHAT_APP}</small>
      <h3 class="under">${msg('Been here before?')}</h3>`;
  }

  #logIn(): TemplateResult {
    const main = knownWallet() ?? (this.isMember && passkeyWallet);
    return html`${hasPasskeys() ? this.#button(msg('Log in with your passkey'), () => passkeyWallet, main === passkeyWallet) : ''}
    ${stored.storedSecret ? this.#button(msg('Log in with this browser'), () => storedWallet, main === storedWallet) : ''}
    ${wallets().map((wallet) => this.#button(msg(str`Use ${wallet.name}`), () => wallet, false))}`;
  }

  #button(name: string, wallet: () => Wallet | Promise<Wallet>, isMain: boolean, isNew = false): TemplateResult {
    const press = async (): Promise<void> => {
      if (isNew && !exchange.session?.address && lacksInvitation()) {
        this.trouble = msg('You need an invitation to join.');
        return this.querySelector<HTMLElement>('#invitation')?.focus();
      }
      [this.waits, this.trouble] = [name, ''];
      await enter(wallet, isNew).then(
        isNew ? () => this.#saveName() : this.#close,
        (error) => (this.trouble = sentence(walletTrouble(error))),
      );
      this.waits = '';
    };
    return html`<button class=${isMain ? 'main' : ''} ?disabled=${Boolean(this.waits)} @click=${press}>
      ${this.waits === name ? msg('One moment…') : name}
    </button>`;
  }

  readonly #close = (): void => this.querySelector('dialog')?.close();
}

/** Stands in the portfolio in place of deposits and withdrawals. */
@customElement('play-panel')
export class PlayPanel extends View {
  protected override render(): TemplateResult {
    return html`<section class="panel money" aria-labelledby="play">
      <h2 id="play">${msg('Play money')}</h2>
      <p>
        ${msg(str`Each new user gets ${playCurrency}. Bet well to get more. There are no deposits and no withdrawals.`)}
      </p>
      ${exchange.session?.account ? html`<a class="button" href="/account">${msg('Add a device')}</a>` : html`<button class="main" @click=${() => openDialog()}>${msg('Get your play money')}</button>`}
      ${hasStoredKey() ? html`<p><b>${msg('You have no passkey.')}</b> ${STORED} ${msg('Safari clears it after a week without a visit.')}</p>` : ''}
    </section>`;
  }
}
