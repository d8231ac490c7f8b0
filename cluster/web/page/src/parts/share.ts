import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { exchange } from '../state/exchange';
import { onDemand } from './on-demand';
import { View } from './view';

const COPIED_MS = 4_000;
const EMBEDDABLE = /^\/(events|series)\//;

/** Passes a link on with the device's own sheet, or else copies it, or else shows it. Plain http allows only that. */
@customElement('share-button')
export class ShareButton extends View {
  @property({ attribute: false }) path = '';
  @property({ attribute: false }) name = '';
  /** The market that an embed shows alone, such as a line; 0 for the whole event. */
  @property({ attribute: false }) embedded = 0;
  @state() private outcome: '' | 'copied' | 'shown' = '';

  readonly #share = async (): Promise<void> => {
    const url = location.origin + this.path;
    try {
      return await navigator.share({ title: this.name, url });
    } catch (error) {
      if (error instanceof DOMException && error.name === 'AbortError') return; // the user has closed the sheet
    }
    try {
      await navigator.clipboard.writeText(url);
      this.outcome = 'copied';
      setTimeout(() => (this.outcome = ''), COPIED_MS);
    } catch {
      this.outcome = 'shown';
      await this.updateComplete;
      this.querySelector('input')?.select();
    }
  };

  readonly #embed = (): void =>
    void onDemand(import('./embed-dialog')).then(
      ({ offerEmbeds }) => offerEmbeds(this.path, this.name, this.embedded),
      () => undefined, // the page offers a reload
    );

  protected override render(): TemplateResult {
    const mayEmbed = EMBEDDABLE.test(this.path) && !exchange.status?.play?.members_only;
    return html`<button type="button" class="plain link" @click=${this.#share}>${msg('Share')}</button>
      ${mayEmbed ? html`<button type="button" class="plain link" @click=${this.#embed}>${msg('Embed')}</button>` : ''}
      <small aria-live="polite">${this.outcome === 'copied' ? msg('Link copied') : ''}</small>
      ${this.outcome === 'shown' ? html`<input type="text" readonly aria-label=${msg('Link to copy')} .value=${location.origin + this.path} />` : ''}`;
  }
}
