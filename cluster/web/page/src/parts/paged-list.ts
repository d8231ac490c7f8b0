import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { List } from '../state/contract';
import { Loading } from './loading';

/** A record that is shown a page at a time, the newest entries first. */
export class PagedList<T> {
  #cursors: string[] = [];
  readonly #page: Loading<List<T>>;

  /** `load` gets the query that selects the page. */
  constructor(load: (query: URLSearchParams) => Promise<List<T>>) {
    this.#page = new Loading(() => load(new URLSearchParams(this.#cursors.slice(-1).map((one) => ['cursor', one]))));
  }

  /** Whether it is known to have no entry at all. */
  get isEmpty(): boolean {
    return this.#page.value?.data.length === 0 && !this.#page.value.next_cursor && !this.#cursors.length;
  }

  /** Reads the page again, or goes to the one after `cursors`. */
  load(cursors = this.#cursors): void {
    this.#cursors = cursors;
    void this.#page.start();
  }

  show(view: (entry: T) => TemplateResult): TemplateResult {
    const cursors = this.#cursors;
    return this.#page.show(
      ({ data, next_cursor: next }) =>
        html`<ul class="record">
            ${data.map(view)}
          </ul>
          ${
            next || cursors.length
              ? html`<p class="tools pages">
                  <button ?disabled=${!cursors.length} @click=${() => this.load(cursors.slice(0, -1))}>
                    ${msg('Newer')}
                  </button>
                  <button ?disabled=${!next} @click=${() => this.load([...new Set([...cursors, next!])])}>
                    ${msg('Older')}
                  </button>
                </p>`
              : ''
          }`,
      1,
    );
  }
}
