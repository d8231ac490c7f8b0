import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { View } from '../parts/view';
import { currentOffer, type Leg, termsOf } from './offer';
import { dismiss } from './requests';
import { addLeg } from './slip';
import { oddsOf } from './words';

/** In the order ticket: puts its outcome on the slip, and leads to the other matches. */
@customElement('add-to-parlay')
export class AddToParlay extends View {
  @property({ attribute: false }) leg!: Leg;

  protected override render(): TemplateResult | string {
    const offer = currentOffer().value;
    const terms = termsOf(offer, this.leg);
    if (!terms) return '';
    const add = (): void => {
      dismiss('bet');
      addLeg(offer!, this.leg);
    };
    return html`<a class="button" href="/parlay" @click=${add}>${msg('Add to parlay')} · ${oddsOf(terms.price)}</a>`;
  }
}
