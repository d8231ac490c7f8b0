// The desk of market staff and operators. `quorumbook desk` serves it on their own computer.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { logIn, person } from './desk-requests';
import { failure, WorkingView } from './desk-views';
import './event-screen';
import './listing-screen';
import './log-screen';
import './needs-screen';
import './search-screen';

/** An address only chooses a screen. Other sites can link here, so it never fills a form. */
const SCREENS: Record<string, [name: string, view: TemplateResult]> = {
  '#/': ['To do', html`<needs-screen></needs-screen>`],
  '#/markets': ['Markets', html`<search-screen></search-screen>`],
  '#/list': ['List markets', html`<listing-screen></listing-screen>`],
  '#/log': ['Log', html`<log-screen></log-screen>`],
};

@customElement('market-desk')
export class MarketDesk extends WorkingView {
  /** A click on the current screen's name loads it again. */
  #visit = 0;

  readonly #turn = (): void => {
    this.#visit++;
    this.requestUpdate();
  };

  protected override firstUpdated(): void {
    addEventListener('hashchange', this.#turn);
    void this.work(logIn);
  }

  protected override render(): TemplateResult {
    if (!person.name) return html`<main>${failure(this.trouble)}</main>`;
    const event = /^#\/events\/(\d{1,9})$/.exec(location.hash)?.[1];
    const current = event ? '#/markets' : location.hash in SCREENS ? location.hash : '#/';
    const view = event ? html`<event-screen .event=${Number(event)}></event-screen>` : SCREENS[current]![1];
    return html`<header class="top">
        <span class="brand">Desk</span>
        <nav>
          ${Object.entries(SCREENS).map(
            ([address, [name]]) =>
              html`<a
                href=${address}
                aria-current=${address === current ? 'page' : nothing}
                @click=${() => address === location.hash && this.#turn()}
                >${name}</a
              >`,
          )}
        </nav>
        <span class="soft">${person.name}</span>
      </header>
      <main>${keyed(this.#visit, view)}</main>`;
  }
}
