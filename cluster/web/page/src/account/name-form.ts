import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state, property } from 'lit/decorators.js';
import { ActingView } from '../parts/acting-view';
import { get, put } from '../state/api';
import { Loading } from '../parts/loading';
import { withMarkup } from '../text/language';

const OWN = '/v1/leaderboard/me';

/** Asks a member without a name for one. It stands inside the order's form, so it has no form of its own. */
@customElement('name-form')
export class NameForm extends ActingView {
  @property({ attribute: false }) label = msg('Your name on the public leaderboard (optional)');
  @state() private saved: string | null = null;
  readonly #own = new Loading(() => get(OWN));

  protected override firstUpdated(): void {
    void this.#own.start();
  }

  protected override render(): TemplateResult | string {
    if (this.saved)
      return html`<p>${withMarkup(str`You are on the leaderboard as ${html`<bdi>${this.saved}</bdi>`}.`)}</p>`;
    if (this.#own.value?.name !== null) return '';
    const save = async (): Promise<void> => {
      this.saved = (await put(OWN, { name: this.field('own-name').value })).name;
    };
    const keep = (event: Event): void => event.stopPropagation(); // the order has not changed
    return html`<label for="own-name" class="soft">${this.label}</label>
      <p class="with-button" @input=${keep} @change=${keep}>
        <input
          type="text"
          id="own-name"
          autocomplete="nickname"
          @keydown=${(event: KeyboardEvent) => event.key === 'Enter' && !event.isComposing && this.act(save)(event)}
        />
        ${this.button(msg('Save'), save)}
      </p>
      ${this.alert()}`;
  }
}
