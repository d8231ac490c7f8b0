// A wallet's own address as its deposit address. It is loaded where it is used, with the QR code's library.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { exchange } from '../state/exchange';
import { qrCode } from '../parts/qr-code';
import { View } from '../parts/view';

@customElement('wallet-address')
export class WalletAddress extends View {
  @property() address = '';
  @state() private isCopied = false;

  protected override render(): TemplateResult {
    const funding = exchange.status?.vault?.funding_url?.replaceAll('{address}', this.address);
    return html`${qrCode(this.address, msg('QR code of your address'))}
      <p class="address">
        <code translate="no">${this.address}</code>
        <button @click=${this.#copy}>${this.isCopied ? `✓ ${msg('Copied')}` : msg('Copy')}</button>
      </p>
      ${funding ? html`<p><a href=${funding} target="_blank" rel="noopener noreferrer">${msg(str`Get USDC at ${new URL(funding).hostname}`)}</a></p>` : ''}`;
  }

  readonly #copy = async (): Promise<void> => {
    getSelection()?.selectAllChildren(this.querySelector('code')!); // for browsers that refuse the clipboard
    this.isCopied = await navigator.clipboard?.writeText(this.address).then(
      () => true,
      () => false,
    );
  };
}
