// The parts of the money panel for money that moves without ETH. They are loaded where they are used.
import { msg, str } from '@lit/localize';
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { isBlocked } from '../frame/access';
import { Failure, get } from '../state/api';
import { exchange } from '../state/exchange';
import { networkName } from '../wallet/network';
import {
  amountHint,
  decimal,
  dollars,
  read,
  shortAddress,
  typed,
  typedAll,
  wholeCents,
  withRest,
  dollarsDown,
} from '../text/numbers';
import { hasSavedWords, showWords } from '../wallet/recovery-words';
import {
  isHeld,
  isPaying,
  lastNews,
  pay,
  type Payment,
  payments,
  readWallet,
  sendAgain,
  sentence,
  walletView,
} from './relays';
import { depositWait, steps } from './transfers';
import { View } from '../parts/view';
import { currentWallet, isTestWallet, passkeyWallet, type Wallet, wallets, walletTrouble } from '../wallet/wallet';
import './wallet-address';
import { checksummed, isAddress } from '../wallet/wallet-keys';
import { elapsed } from '../state/clock';
import { isInUse } from '../state/attention';
import { refusalWords } from '../text/rejections';
import { withMarkup } from '../text/language';
import { translatable } from '../text/translatable';

export { forgetNews, isPaying, pay, payments, readWallet, walletView } from './relays';

const EVERY_MS = 3_000;
const UNUSED_EVERY_MS = 15_000; // for a deposit that is on its way while nobody uses the page
const TEST_USDC = 100;
const TRANSFER = '0xa9059cbb';
const owner = (): string => exchange.session!.address!;
const network = (): string => networkName(exchange.status!.vault!.chain_id);
const confirming = (): string =>
  currentWallet() === passkeyWallet ? msg('Confirm with your passkey') : msg('Confirm in your wallet');
const held = (): string => dollars(wholeCents(walletView()?.usdc ?? 0));

/** Why no payment can be signed now. */
function obstacle(): string {
  const view = walletView();
  if (view && !view.relay)
    return msg('The exchange cannot pay for gas at the moment. Your money is safe in your wallet.');
  return view?.relay?.obstacle ? sentence(refusalWords('relayer_unavailable', view.relay.obstacle)) : '';
}

/** A form that does one thing at a time, and shows why it has failed. */
abstract class Form extends View {
  @state() protected works = '';
  @state() protected trouble = '';

  protected async attempt(works: string, work: () => Promise<unknown>): Promise<void> {
    if (this.works) return;
    this.works = works;
    this.trouble = '';
    await work().catch(
      (error) => (this.trouble = error instanceof Failure ? sentence(walletTrouble(error)) : walletTrouble(error)),
    );
    this.works = '';
    if (isPaying()) this.closest('.money')?.scrollIntoView(); // the progress is above the form
  }

  protected button(text: string, stop: string | undefined, click?: () => void): TemplateResult {
    const waits =
      this.works || (isPaying() ? msg('A payment is on its way') : walletView() ? stop : msg('Reading your wallet…'));
    return html`<button class="main" ?disabled=${Boolean(waits || obstacle())} @click=${click}>${waits || text}</button>
      <p role="alert">${this.trouble || (isPaying() ? '' : obstacle())}</p>`;
  }
}

/** A passkey wallet's address, and the button that deposits what has arrived there. */
@customElement('passkey-deposit')
export class PasskeyDeposit extends Form {
  @state() private access?: string;

  override connectedCallback(): void {
    super.connectedCallback();
    void this.#readAccess();
  }

  async #readAccess(): Promise<void> {
    this.access = (await get('/v1/access').catch(() => undefined))?.code;
    if (this.access === undefined && this.isConnected) setTimeout(() => this.#readAccess(), EVERY_MS);
  }

  protected override render(): TemplateResult {
    if (!exchange.status!.vault!.relays)
      return html`<p>
        ${translatable(msg('This exchange pays no gas, so a passkey wallet cannot deposit here. Use a wallet app.'))}
      </p>`;
    if (!hasSavedWords(owner()))
      return html`<h2>${msg('First, save your recovery words')}</h2>
        <p>
          ${translatable(msg('Nobody can reset a passkey. If you lose it, only these twelve words get your money back.'))}
        </p>
        <button class="main" ?disabled=${Boolean(this.works)} @click=${this.#words}>
          ${this.works || msg('Show my recovery words')}
        </button>
        <p role="alert">${translatable(this.trouble)}</p>`;
    const { usdc = '0', relay } = walletView() ?? {};
    const least = Number(relay?.minimum ?? 0);
    const stop = !Number(usdc)
      ? msg('Waiting for USDC to arrive')
      : Number(usdc) < least
        ? msg('Less than the minimum')
        : '';
    const tester = wallets().find(isTestWallet);
    // Money that could not be deposited would be stuck in a wallet without ETH.
    const isRefused = isBlocked(this.access ?? '');
    const canDeposit = relay && !relay.obstacle && this.access !== undefined && !isRefused;
    return html`${canDeposit ? this.#address() : ''}
      <p>
        ${withMarkup(str`Your wallet holds ${html`<b>${walletView() ? held() : '…'}</b>`}.`)}
        ${least ? msg(str`The minimum is ${dollars(least)}.`) : ''}
      </p>
      ${this.button(msg(str`Deposit ${held()}`), isRefused ? msg('You can’t deposit') : stop, () => this.attempt(confirming(), () => pay(passkeyWallet, usdc)))}
      <small>
        <button class="plain link" @click=${this.#words}>${msg('Show my recovery words')}</button>
        ${tester ? html` · <button class="plain link" @click=${() => this.#fill(tester)}>${msg(str`Get ${TEST_USDC} test USDC`)}</button>` : ''}
      </small>`;
  }

  #address(): TemplateResult {
    // The words were saved with this address's own passkey, so a server cannot put another address here.
    const address = checksummed(owner());
    return html`<p>
        ${translatable(network(), withMarkup(str`Send ${html`<b>${msg(str`USDC on ${network()}`)}</b>`} to your address. Nothing else counts here, and you need no ETH.`))}
      </p>
      <wallet-address address=${address}></wallet-address>`;
  }

  readonly #words = (): Promise<void> => this.attempt(confirming(), () => showWords(owner()));

  #fill(tester: Wallet): Promise<void> {
    const words = [owner().slice(2), (TEST_USDC * 1e6).toString(16)].map((word) => word.padStart(64, '0'));
    const transfer = { to: exchange.status!.vault!.usdc, data: TRANSFER + words.join('') };
    return this.attempt(msg('Getting test USDC…'), async () => {
      await tester.request({ method: 'eth_requestAccounts' });
      await tester.request({ method: 'eth_sendTransaction', params: [transfer] });
    });
  }
}

/** Sends USDC from the wallet to any address. */
@customElement('wallet-transfer')
export class WalletTransfer extends Form {
  @state() private to = '';
  @state() private amount?: string; // all, until it is edited

  protected override render(): TemplateResult {
    const { usdc = '0', relay } = walletView() ?? {};
    const [holds, least] = [Number(usdc), Number(relay?.minimum ?? 0)];
    const all = wholeCents(holds) ? typed(wholeCents(holds)) : typedAll(holds);
    const [to, text] = [this.to.trim(), this.amount ?? (holds ? all : '')];
    const wanted = withRest(read(text) ?? 0, holds);
    const stops: [boolean, string][] = [
      [!holds, msg('Your wallet is empty')],
      [!to, msg('Enter an address')],
      [!isAddress(to), msg('This is no valid address')],
      [!wanted, amountHint(text)],
      [wanted > holds, msg('Your wallet holds less')],
      [wanted < least && wanted < holds, msg('Less than the minimum')],
      [!currentWallet(), msg('Open the wallet first')],
    ];
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      void this.attempt(confirming(), async () => {
        await pay(currentWallet()!, decimal(wanted), to);
        [this.to, this.amount] = ['', undefined];
      });
    };
    const value = ({ target }: InputEvent): string => (target as HTMLInputElement).value;
    return html`<form @submit=${submit}>
      <p>
        ${withMarkup(str`Your wallet holds ${html`<b>${walletView() ? held() : '…'}</b>`}. To send your cash, withdraw it first.`)}
      </p>
      <label for="recipient"><b>${msg(str`Address on ${network()}`)}</b></label>
      <input
        type="text"
        id="recipient"
        autocomplete="off"
        autocapitalize="none"
        spellcheck="false"
        placeholder="0x…"
        .value=${this.to}
        ?disabled=${Boolean(this.works)}
        @input=${(event: InputEvent) => (this.to = value(event))}
      />
      ${isAddress(to) ? html`<small>${withMarkup(str`Check all of it: ${html`<code translate="no">${to}</code>`}`)}</small>` : ''}
      <label for="usdc"><b>${msg('Amount in USDC')}</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${text}
        ?disabled=${Boolean(this.works)}
        @input=${(event: InputEvent) => (this.amount = value(event))}
      />
      <small>
        ${msg(str`The address must accept USDC on ${network()}. This cannot be undone.`)}
        ${least ? msg(str`The minimum is ${dollars(least)}, or all that your wallet holds.`) : ''}
      </small>
      ${this.button(msg(str`Send ${dollars(wholeCents(wanted) || wanted)} to ${shortAddress(to)}`), stops.find(([applies]) => applies)?.[1])}
    </form>`;
  }
}

function progress(payment: Payment): TemplateResult {
  const { amount, to, wait } = payment;
  const names = [msg('Signed'), msg('The exchange sends it'), msg('The network confirms')];
  const hint = {
    waiting: msg('This takes a few seconds. Keep this page open.'),
    sent: msg('This takes a few seconds.'),
    unreachable: msg('The exchange cannot send it at the moment. This page keeps trying. It is sent once at most.'),
    booking: msg('It arrives by itself. You can close this page.'),
  }[wait];
  return html`<div class="payment">
    <h2>
      ${to ? msg(str`Sending ${dollarsDown(amount)} to ${shortAddress(to)}`) : msg(str`Depositing ${dollarsDown(amount)}`)}
    </h2>
    ${steps(to ? names : [...names, depositWait()], { waiting: 1, unreachable: 1, sent: 2, booking: 3 }[wait])}
    ${
      isHeld(payment)
        ? html`<p>
              ${translatable(msg('The exchange has not confirmed this. It is sent once at most, and expires ten minutes after you signed.'))}
            </p>
            <button @click=${() => sendAgain(payment)}>${msg('Send again')}</button>`
        : html`<small
            >${payment.refusal ? `${sentence(payment.refusal)} ${msg('It can still be sent until ten minutes after you signed.')}` : hint}</small
          >`
    }
  </div>`;
}

/** The payments that are on their way. It also keeps what the forms show of the wallet current. */
@customElement('relay-progress')
export class RelayProgress extends View {
  #timer?: ReturnType<typeof setTimeout>;
  #readAt = 0;
  @state() private isOld = false;

  override connectedCallback(): void {
    super.connectedCallback();
    void this.#look();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearTimeout(this.#timer);
  }

  async #look(): Promise<void> {
    // Each look costs a request to the operator's chain node.
    const hasForm = document.querySelector('passkey-deposit, wallet-transfer');
    const isDue = isInUse() || !walletView() || (payments().length && elapsed() > this.#readAt + UNUSED_EVERY_MS);
    const isWanted = isPaying() || (!document.hidden && isDue && (payments().length || hasForm));
    if (isWanted) this.#readAt = elapsed();
    this.isOld =
      Boolean(isWanted) &&
      (await readWallet().then(
        () => false,
        () => true,
      ));
    clearTimeout(this.#timer);
    if (this.isConnected) this.#timer = setTimeout(() => this.#look(), isWanted ? EVERY_MS : EVERY_MS / 10);
  }

  protected override render(): TemplateResult {
    return html`${payments().map(progress)}
      <p role="status"><b>${lastNews()}</b></p>
      ${this.isOld ? html`<small>${translatable(msg('Your wallet cannot be read at the moment.'))}</small>` : nothing}`;
  }
}
