import { html, type TemplateResult } from 'lit';
import { state } from 'lit/decorators.js';
import { sentence } from '../ticket/order-words';
import { View } from './view';
import { walletTrouble } from '../wallet/wallet';

/** A part of the page that does one thing at a time, and says why it has failed. */
export abstract class ActingView extends View {
  @state() protected isBusy = false;
  @state() protected trouble = '';

  /** Returns a listener for a button or a form. */
  protected act(work: () => Promise<unknown>): (event: Event) => Promise<void> {
    return async (event) => {
      event.preventDefault();
      if (this.isBusy) return;
      [this.isBusy, this.trouble] = [true, ''];
      await work().catch((error) => (this.trouble = sentence(walletTrouble(error))));
      this.isBusy = false;
    };
  }

  protected button(name: string, work: () => Promise<unknown>, look = ''): TemplateResult {
    return html`<button type="button" class=${look} ?disabled=${this.isBusy} @click=${this.act(work)}>${name}</button>`;
  }

  protected alert(): TemplateResult | string {
    return this.trouble && html`<p class="failure" role="alert">${this.trouble}</p>`;
  }

  protected field(id: string): HTMLInputElement {
    return this.querySelector(`#${id}`)!;
  }
}
