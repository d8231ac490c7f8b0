// A wallet whose prompt is swiped away may never answer. A time-out would also hit people who read slowly, so the user
// decides when to stop waiting. A signature that comes later is not used.
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { Abandoned } from '../money/receipts';
import { redrawNow } from '../parts/view';
import { ABANDONED } from './network';
import type { Wallet, WalletCall } from './wallet';
import { callProvider } from './wallet-failure';

const PROMPTS = /^(eth_(requestAccounts|sendTransaction|signTypedData)|wallet_)/;
let abandon: (() => void) | undefined;

/** Passes a call to a wallet app. */
export function askWallet(provider: Wallet, call: WalletCall): Promise<unknown> {
  const answer = callProvider(provider, call);
  if (!PROMPTS.test(call.method)) return answer;
  let own: () => void;
  const abandoned = new Promise((_, reject) => {
    abandon = own = () => reject(call.method === 'eth_sendTransaction' ? new Abandoned() : { code: ABANDONED });
  });
  redrawNow();
  return Promise.race([answer, abandoned]).finally(() => {
    if (abandon === own) abandon = undefined;
    redrawNow();
  });
}

/** The button that ends the wait for the newest prompt. */
export const stopWaitingView = (): TemplateResult | string =>
  abandon ? html`<button class="plain link" @click=${abandon}>${msg('Stop waiting for the wallet')}</button>` : '';
