import { html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { ask, type Answer } from './desk-requests';
import { Screen } from './desk-views';
import { counted, eventLink, table } from './desk-words';

/** The last search stays while an event is looked at. */
let text = '';

@customElement('search-screen')
export class SearchScreen extends Screen<Answer<'search'>> {
  protected override load(): Promise<Answer<'search'>> {
    return ask('search', { text });
  }

  readonly #search = (event: SubmitEvent): void => {
    event.preventDefault();
    text = this.querySelector('input')!.value;
    void this.reload();
  };

  protected override render(): TemplateResult {
    return html`<h1>Markets</h1>
      <form class="with-button" role="search" @submit=${this.#search}>
        <input type="search" aria-label="Search" maxlength="300" placeholder="A title, a team, or #12" value=${text} />
        <button>Search</button>
      </form>
      ${super.render()}`;
  }

  protected override show({ events, total }: Answer<'search'>): TemplateResult {
    if (!total)
      return html`<p class="empty">No event fits. One that is paid out is found by its number, such as #12.</p>`;
    const rows = events.map(({ event, title, of_staff: ofStaff, stages }) => [
      eventLink(event, title),
      `#${event}`,
      ofStaff ? 'Staff' : 'Operators',
      Object.entries(stages)
        .map(([stage, count]) => `${count} ${stage}`)
        .join(', '),
    ]);
    return html`<p class="soft" role="status">
        ${counted(total, 'event')}${total > events.length ? `, of which the first ${events.length} are shown` : ''}
      </p>
      ${table('Events', ['Event', 'Number', 'Run by', 'Markets'], rows)}`;
  }
}
