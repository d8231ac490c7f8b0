// Play money: the notice on every page, and the way to joining, which is loaded on demand.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { exchange, seesEverything } from '../state/exchange';
import { playCurrency } from '../text/numbers';
import { onDemand } from '../parts/on-demand';
import { currentWallet, storedWallet } from '../wallet/wallet';

/** Whether this visitor can still get the grant, or log in to an account that has had it. */
export const mayJoin = (): boolean =>
  Boolean(playCurrency && exchange.session && !exchange.session.account) && !seesEverything();

export const hasStoredKey = (): boolean => Boolean(exchange.session?.address) && currentWallet() === storedWallet;

let loading: Promise<typeof import('./play-join')> | undefined;

/** Call it before the tap that joins: Safari asks for a passkey only right after a tap. */
export const joining = (): Promise<typeof import('./play-join')> =>
  (loading ??= onDemand(import('./play-join')).catch((error) => {
    loading = undefined;
    throw error;
  }));

export function playNotice(): TemplateResult | string {
  if (!playCurrency) return '';
  return html`<p class="play-notice">
    <b>${msg('Play money.')}</b> ${msg(str`Nobody can buy or cash out ${playCurrency}.`)}
    ${hasStoredKey() ? html`<a href="/account">${msg('Only this browser has your key.')}</a>` : ''}
  </p>`;
}
