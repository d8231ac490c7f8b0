import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { put, reason } from '../state/api';
import type { Event as Happening, Market } from '../state/contract';
import { choice } from '../parts/tabs';
import { View } from '../parts/view';

type Kind = 'event' | 'market';
const LINES = { category: 'Category', source: 'Source', source_url: 'Address of the source' } as const;
const TEXTS = { description: 'Description', rules: 'Rules' } as const;

/** What the operator sees in place of the order ticket: the texts about an event and its markets. */
@customElement('catalogue-editor')
export class CatalogueEditor extends View {
  @property({ attribute: false }) about!: Happening;
  @property({ attribute: false }) market!: Market;
  @state() private kind: Kind = 'event';
  @state() private note = '';

  protected override render(): TemplateResult {
    const { kind, about, market } = this;
    const subject = kind === 'event' ? about : market;
    return html`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${choice('kind', 'Texts about', { event: 'The event', market: 'This market' }, kind, (chosen) => {
        this.kind = chosen;
        this.note = '';
      })}
      <small>${subject.name}</small>
      ${keyed(
        `${kind} ${subject.id}`,
        html`<form @submit=${this.#save} @input=${() => (this.note = '')}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${subject.name} /></label>
          ${(Object.entries(TEXTS) as [keyof typeof TEXTS, string][]).map(
            ([field, name]) =>
              html`<label>${name}<textarea name=${field} rows="4" .value=${subject[field]}></textarea></label>`,
          )}
          ${(Object.entries(LINES) as [keyof typeof LINES, string][]).map(
            ([field, name]) => html`<label>${name}<input type="text" name=${field} .value=${subject[field]} /></label>`,
          )}
          <button class="main">Save</button>
        </form>`,
      )}
      <p class="note" role="status">${this.note}</p>
    </section>`;
  }

  readonly #save = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const subject = this.kind === 'event' ? this.about : this.market;
    const texts = Object.fromEntries(new FormData(event.currentTarget as HTMLFormElement));
    try {
      await put(`/v1/operator/catalogue/${this.kind}/${subject.id}`, texts);
      this.note = 'Saved. Everybody sees it within ten seconds.';
      this.dispatchEvent(new Event('saved'));
    } catch (error) {
      this.note = reason(error);
    }
  };
}
