// A user's own account: API keys; other devices with play money; a break and the statement with real money.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { ActingView } from '../parts/acting-view';
import { get, post, put } from '../state/api';
import { now } from '../state/clock';
import type { Schemas } from '../state/contract';
import { exchange } from '../state/exchange';
import { downloadCsv } from '../parts/download';
import { Loading } from '../parts/loading';
import { closing, playCurrency, typed } from '../text/numbers';
import '../parts/one-time-link';
import { hasStoredKey } from '../play/play';
import { entitle } from '../frame/routes';
import { View } from '../parts/view';
import { hasPasskeys, logIn, newPasskeyWallet } from '../wallet/wallet';
import { withMarkup } from '../text/language';
import { oddsChoice } from '../text/odds';
import './api-keys';
import './public-positions';

const DAY_MS = 86_400_000;
const LENGTHS = {
  1: msg('One day'),
  7: msg('One week'),
  30: msg('30 days'),
  183: msg('Six months'),
  365: msg('One year'),
  1826: msg('Five years'),
};

const newLink = (): Promise<Schemas['NewLink']> => post('/v1/play/links', {});

@customElement('account-page')
export class AccountPage extends View {
  protected override render(): TemplateResult {
    entitle(msg('Your account'));
    const { account, address } = exchange.session ?? {};
    const logIn = (): boolean => this.dispatchEvent(new Event('connect', { bubbles: true }));
    const keys = account ? html`<api-keys class="panel stack"></api-keys>` : '';
    const parts = playCurrency
      ? html`<device-panel class="panel stack"></device-panel>${keys}`
      : html`${account && exchange.status?.history ? html`<statement-panel class="panel stack"></statement-panel>` : ''}
          <break-panel class="panel stack"></break-panel>
          ${account ? html`<public-positions class="panel stack"></public-positions>` : ''} ${keys}`;
    return html`<section class="stack narrow">
      <h1>${msg('Your account')}</h1>
      <p class="panel bar odds"><b>${msg('Format of odds')}</b>${oddsChoice()}</p>
      ${(playCurrency ? account : address) ? keyed(address, parts) : html`<button class="main" @click=${logIn}>${msg('Log in to see it')}</button>`}
    </section>`;
  }
}

@customElement('device-panel')
export class DevicePanel extends ActingView {
  @state() private link?: Schemas['NewLink'];

  protected override render(): TemplateResult {
    const addPasskey = async (): Promise<void> => {
      const wallet = await newPasskeyWallet();
      this.link = undefined; // the next one replaces it
      await logIn(wallet, (await newLink()).path.split('#')[1]);
    };
    return html`<h2>${msg('Your devices')}</h2>
      <p>
        ${hasStoredKey() ? msg('This browser has your key, and loses it when the site’s data is cleared.') : ''}
        ${msg('Open a link on another phone, computer or browser to use your account there too.')}
        <b>${msg('Whoever opens it gets into your account.')}</b>
      </p>
      ${this.link ? html`<one-time-link .link=${this.link}></one-time-link>` : ''}
      ${this.button(this.link ? msg('Make a new link') : msg('Add a device'), async () => (this.link = await newLink()), this.link ? '' : 'main')}
      ${hasStoredKey() && hasPasskeys() ? this.button(msg('Add a passkey on this device'), addPasskey) : ''}
      ${this.alert()}
      <small
        >${withMarkup(str`If you lose a device, ask the founder for a recovery link. You have account ${exchange.session?.account}.`)}</small
      >`;
  }
}

async function downloadStatement(): Promise<void> {
  const parts = ['\ufeff']; // Excel takes a file for UTF-8 only with this mark
  const hasComma = typed(0.5).includes(',');
  for (let cursor: string | null = ''; cursor !== null;) {
    const after = cursor && `&cursor=${encodeURIComponent(cursor)}`;
    const page: Schemas['StatementLines'] = await get(`/v1/statement?decimal_comma=${hasComma}${after}`);
    parts.push(page.data.map((line) => `${line}\r\n`).join(''));
    cursor = page.next_cursor;
  }
  downloadCsv(`statement-${new Date(now()).toISOString().slice(0, 10)}.csv`, parts);
}

@customElement('statement-panel')
export class StatementPanel extends ActingView {
  protected override render(): TemplateResult {
    return html`<h2>${msg('Statement')}</h2>
      <p>
        ${msg('Every deposit, trade, fee, payout and withdrawal, also of your agents, as a CSV file for spreadsheets.')}
      </p>
      ${this.button(this.isBusy ? msg('Preparing…') : msg('Download the statement'), downloadStatement)} ${this.alert()}`;
  }
}

@customElement('break-panel')
export class BreakPanel extends ActingView {
  @state() private asked = 0; // the end that waits for a confirmation
  readonly #break = new Loading(() => get('/v1/break'));

  protected override firstUpdated(): void {
    void this.#break.start();
  }

  protected override render(): TemplateResult {
    return html`<h2>${msg('Take a break')}</h2>
      <p>
        ${msg('During a break, you and your agents cannot buy or deposit. You can still sell and withdraw. It holds for this wallet, on this site and its web APIs.')}
      </p>
      ${this.#break.show(({ ends_at: end }) => (this.asked ? this.#confirmation() : this.#choice(end)), 2)}
      ${this.alert()}`;
  }

  #choice(end: number | null): TemplateResult {
    const longer = Object.entries(LENGTHS).filter(([days]) => now() + Number(days) * DAY_MS > (end ?? 0));
    const ask = async (): Promise<number> =>
      (this.asked = Math.round(now()) + Number(this.field('length').value) * DAY_MS);
    return html`${end ? html`<p role="status"><b>${msg(str`Your break ends on ${closing(end)}.`)}</b></p>` : ''}
      <label for="length"><b>${msg('Length, from now')}</b></label>
      <select id="length">
        ${longer.map(([days, name]) => html`<option value=${days}>${name}</option>`)}
      </select>
      ${this.button(end ? msg('Extend the break') : msg('Take a break'), ask)}`;
  }

  /** "Back" comes first, where a double tap would land. */
  #confirmation(): TemplateResult {
    const take = async (): Promise<void> => {
      this.#break.value = await put('/v1/break', { ends_at: this.asked });
      this.asked = 0;
      dispatchEvent(new Event('access-changed'));
    };
    return html`<p role="alert">
        ${msg(str`It lasts until ${closing(this.asked)}, and cancels your open orders.`)}
        <b>${msg('It cannot be shortened or undone.')}</b>
      </p>
      ${this.button(msg('Back'), async () => (this.asked = 0))}
      ${this.button(this.isBusy ? msg('One moment…') : msg('Begin the break'), take, 'main')}`;
  }
}
