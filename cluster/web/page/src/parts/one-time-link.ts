import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { Schemas } from '../state/contract';
import { shortTime } from '../text/numbers';
import { qrCode } from './qr-code';
import { View } from './view';

/** A link to scan or to copy. */
@customElement('one-time-link')
export class OneTimeLink extends View {
  @property({ attribute: false }) link!: Schemas['NewLink'];
  @state() private copied = '';

  protected override render(): TemplateResult {
    const address = location.origin + this.link.path;
    const copy = (): void => {
      this.querySelector('input')!.select(); // without a clipboard, the user copies it
      navigator.clipboard?.writeText(address).then(
        () => (this.copied = address),
        () => undefined,
      );
    };
    return html`${qrCode(address, msg('QR code of the link'))}
      <p class="with-button">
        <input type="text" readonly aria-label=${msg('Link to copy')} .value=${address} />
        <button type="button" @click=${copy}>${this.copied === address ? `✓ ${msg('Copied')}` : msg('Copy')}</button>
      </p>
      <small>${msg(str`It works once, until ${shortTime(this.link.expires_at)}.`)}</small>`;
  }
}
