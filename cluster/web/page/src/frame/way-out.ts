// Warns when trades no longer reach the vault, and leads to the page that works without the exchange.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { redraw } from '../parts/view';
import { getShared } from '../state/api';
import { isInUse } from '../state/attention';
import { exchange } from '../state/exchange';
import { language } from '../text/language';
import { shortTime } from '../text/numbers';
import { translatable } from '../text/translatable';
import { networkName } from '../wallet/network';
import { vault } from '../money/vault-address';

const FILE = '/way-out.html';
const EVERY_MS = 30_000;

// The stream does not report what the chain says, or when a restored history is back.
setInterval(async () => {
  if (!exchange.status?.vault || !isInUse()) return;
  const status = await getShared('/v1/status', 5).catch(() => undefined);
  if (!status?.vault) return;
  const { late_since, frozen_at, last_batch_at, successor } = status.vault;
  Object.assign(exchange.status.vault, { late_since, frozen_at, last_batch_at, successor });
  exchange.status.history_loading = status.history_loading;
  redraw();
}, EVERY_MS);

/** Only the chain says so. A halted exchange is not frozen. */
export const isFrozen = (): boolean => Boolean(exchange.status?.vault?.frozen_at);

const chain = (): number => exchange.status!.vault!.chain_id;
const link = (text: string, look = ''): TemplateResult =>
  html`<a class=${look} target="_blank" href="${FILE}#chain=${chain()}&vault=${vault()}&lang=${language}">${text}</a>`;

/** Stands above every page. */
export function vaultNotice(): TemplateResult | string {
  const { late_since: late, last_batch_at: last, successor } = exchange.status?.vault ?? {};
  if (!isFrozen() && !late) return '';
  const [title, ...words] = !isFrozen()
    ? [
        msg(str`Trades since ${shortTime(late!)} have not reached the vault.`),
        msg('Withdrawals wait, too. If this lasts for three days, the vault can be frozen, which undoes those trades.'),
      ]
    : [
        successor
          ? msg('This exchange has moved to another vault.')
          : msg('The vault is frozen, and this exchange has ended.'),
        last ? msg(str`Your balance of ${shortTime(last)} counts, and later trades are void.`) : '',
      ];
  return html`<p class="restriction" role="status">
    <b>${translatable(title)}</b> ${translatable(words.join(' '))} ${link(msg('Take your money out'))}
  </p>`;
}

/** Takes the place of the ticket and of the money panel after a freeze. */
export const frozenView = (): TemplateResult =>
  html`<div class="way-out">
    <p>
      ${exchange.status!.vault!.successor ? msg('This exchange has moved to another vault.') : msg('The vault is frozen, so nobody can trade, deposit or withdraw here. You take your money out with your wallet.')}
    </p>
    ${link(msg('Take your money out'), 'button main')}
  </div>`;

/** For the portfolio. The saved file finds its vault in its own name. */
export function wayOutView(): TemplateResult | string {
  if (!exchange.status?.vault) return '';
  return html`<details class="way-out">
    <summary>${msg('If this exchange is ever gone')}</summary>
    <p>
      ${msg('One page takes your money out with only your wallet. Save it now. Without results, an open bet then pays its recent average price, or in an older vault half of its possible payout.')}
    </p>
    <p class="links">
      ${link(msg('Open the way out'))}
      <a target="_blank" href=${FILE} download="way-out-${chain()}-${vault()}.html">${msg('Save that page')}</a>
    </p>
    <p>
      ${translatable(msg(str`Your money is in this vault on ${networkName(chain())}. Never send USDC or USDC.e there: it would be lost.`))}
      <code>${vault()}</code>
    </p>
  </details>`;
}
