import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { ActingView } from '../parts/acting-view';
import { Failure, post } from '../state/api';
import type { Schemas } from '../state/contract';
import { exchange } from '../state/exchange';
import { Loading } from '../parts/loading';
import { sentence } from '../ticket/order-words';
import { CHAT_APP, getGrant, knownWallet, newWallet, openDialog, STORED } from '../play/play-join';
import { entitle, go } from '../frame/routes';
import { stored } from '../state/storage';
import { hasPasskeys, logIn, passkeyWallet, storedWallet, type Wallet } from '../wallet/wallet';
import { withMarkup } from '../text/language';

type Offer = Schemas['LinkOffer'];

const TITLES = {
  device: msg('Add this device'),
  recovery: msg('Get your account back'),
  founder: msg('Become the founder'),
};
/** It stays in the address until it is used, so that it survives a chat app's "Open in browser". */
const token = (): string => location.hash.match(/[0-9a-f]+/)?.[0] ?? '';

/** Returns what the link offers, or why it does not work. */
async function check(): Promise<Offer | string> {
  if (!token()) return '';
  return post('/v1/play/links/check', { link: token() }).catch((error) => {
    if (error instanceof Failure && error.status === 'rejected') return sentence(error.message);
    throw error;
  });
}

function newStoredWallet(): Wallet {
  delete stored.storedSecret;
  return storedWallet;
}

/** The page of a link that works once. Only a tap uses the link. */
@customElement('login-page')
export class LoginPage extends ActingView {
  readonly #offer = new Loading(check);
  readonly #opened = (): void => void this.#offer.start();
  #isKeyTaken = false; // this browser's key has another account
  #unanswered?: Wallet; // the link may be used, and then works only with this wallet

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener('hashchange', this.#opened);
    this.#opened();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener('hashchange', this.#opened);
  }

  protected override render(): TemplateResult {
    entitle(msg('Log in'));
    return html`<section class="stack narrow">
      ${this.#offer.show((offer) => (typeof offer === 'string' ? this.#withoutLink(offer) : this.#view(offer)), 3)}
    </section>`;
  }

  #withoutLink(why: string): TemplateResult {
    return html`<h1>${msg('Log in')}</h1>
      ${why && html`<p class="failure" role="alert">${why}</p>`}
      ${
        exchange.session?.account
          ? html`<p>${msg('You are logged in.')} <a href="/portfolio">${msg('Open your portfolio')}</a>.</p>`
          : this.button(msg('Log in without a link'), () => openDialog('', true), 'main')
      }`;
  }

  #view({ kind, account, name }: Offer): TemplateResult {
    const [own, isFounder] = [exchange.session?.account, kind === 'founder'];
    const known = isFounder ? knownWallet() : undefined;
    const use = (wallet: () => Wallet | Promise<Wallet>) => () => this.#use(wallet, isFounder);
    const whose = name ? html`${msg('the account of')} <b><bdi>${name}</bdi></b>` : withMarkup(str`account ${account}`);
    return html`<h1>${TITLES[kind]}</h1>
      <p>
        ${isFounder ? msg('You become a member who also runs questions, appoints moderators and recovers accounts.') : html`${withMarkup(str`This device logs in to ${whose}.`)}`}
        ${kind === 'recovery' ? msg('All its other devices lose their access.') : ''}
      </p>
      ${own && account && own !== account ? html`<p><b>${msg('You are logged in to another account.')}</b> ${msg('This logs you out of it.')}</p>` : ''}
      ${this.alert()}
      ${
        this.#isKeyTaken
          ? html`<p>
                ${msg('You can also replace this browser’s key.')} <b>${msg('Its other account is then lost.')}</b>
              </p>
              ${this.button(msg('Replace the key'), use(newStoredWallet))}`
          : ''
      }
      ${this.button(
        known || !hasPasskeys() ? msg('Continue') : msg('Continue with a new passkey'),
        use(() => known ?? newWallet()),
        'main',
      )}
      ${
        !known && hasPasskeys() && isFounder
          ? this.button(
              msg('I have a passkey here already'),
              use(() => passkeyWallet),
            )
          : ''
      }
      ${
        !known && hasPasskeys()
          ? this.button(
              msg('Continue without a passkey'),
              use(() => storedWallet),
            )
          : ''
      }
      ${known ? '' : html`<small>${msg(str`Without a passkey: ${STORED} ${CHAT_APP}`)}</small>`}`;
  }

  async #use(choose: () => Wallet | Promise<Wallet>, isFounder: boolean): Promise<void> {
    const wallet = this.#unanswered ?? (await choose());
    await logIn(wallet, token()).catch((error) => {
      if (error instanceof Failure) this.#unanswered = error.status === 'rejected' ? undefined : wallet;
      this.#isKeyTaken = wallet === storedWallet && error.code === 'wallet_in_use';
      throw error;
    });
    await getGrant();
    go(isFounder ? '/members' : '/portfolio', true);
  }
}
