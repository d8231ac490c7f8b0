import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { reason } from '../state/api';
import { exchange } from '../state/exchange';
import { cashNotices } from './cash-notices';
import { noteNotices } from './note-notices';
import { reloadNotice } from '../parts/on-demand';
import { orderNotices } from '../ticket/sent-orders';
import { canStore } from '../state/storage';
import { redrawNow, View } from '../parts/view';
import { hasDelay } from '../state/overload';

/** Those of parts that are loaded on demand. */
export const moreNotices: (() => unknown)[] = [];

let logoutTrouble = '';

function tellOfLogout(trouble = ''): void {
  logoutTrouble = trouble;
  redrawNow();
}

/** Logs out, or says that it has failed. */
export const logOut = (): Promise<void> =>
  exchange.leave().then(
    () => tellOfLogout(),
    (error) => tellOfLogout(reason(error)),
  );

const logoutNotice = (): TemplateResult | string =>
  logoutTrouble &&
  html`<div class="panel">
    <p><b>${msg('You may still be logged in')}</b> ${logoutTrouble}</p>
    <button class="close" aria-label=${msg('Dismiss')} @click=${() => tellOfLogout()}>✕</button>
  </div>`;

function loginNotice(): TemplateResult | string {
  if (!exchange.hasLostLogin) return '';
  const dismiss = (): void => {
    exchange.hasLostLogin = false;
    redrawNow();
  };
  const logIn = ({ target }: Event): boolean => target!.dispatchEvent(new Event('connect', { bubbles: true }));
  return html`<div class="panel">
    <p>
      <b>${msg('Your login has ended')}</b>
      ${navigator.cookieEnabled && canStore() ? msg('Your cash and shares are safe.') : msg('Allow cookies for this site to stay logged in.')}
      <button class="plain link" @click=${logIn}>${msg('Continue')}</button>
    </p>
    <button class="close" aria-label=${msg('Dismiss')} @click=${dismiss}>✕</button>
  </div>`;
}

function delayNotice(): TemplateResult | string {
  if (hasDelay('busy'))
    return html`<div class="panel passing">
      <p><b>${msg('The exchange is busy')}</b> ${msg('This page keeps trying. You can still cancel orders.')}</p>
    </div>`;
  return hasDelay('history') && !exchange.status?.history_loading
    ? html`<div class="panel passing">
        <p>
          <b>${msg('The history is behind')}</b>
          ${msg('Lists and charts may lack the newest trades. You can still trade.')}
        </p>
      </div>`
    : '';
}

/** Stands above every page. */
export const historyNotice = (): TemplateResult | string =>
  exchange.status?.history_loading
    ? html`<p class="restriction" role="status">
        <b>${msg('The history is incomplete while it is being restored.')}</b>
        ${msg('Past trades and charts will return. Your cash and shares are safe, and you can still trade.')}
      </p>`
    : '';

/** What the user must learn on whichever page is open: results of orders, lost bets, and what needs a tap. */
@customElement('page-notices')
export class PageNotices extends View {
  protected override render(): TemplateResult {
    return html`<div class="notices" role="status">
      ${delayNotice()}${reloadNotice()}${loginNotice()}${logoutNotice()}${orderNotices()}${moreNotices.map((view) => view())}
      ${noteNotices()}${cashNotices()}
    </div>`;
  }
}
