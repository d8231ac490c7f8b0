// A list of cards that grows with "Show more". After Back or a reload, it is as long as it was.
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { currentVisit, recall, remember } from '../frame/history';
import { Loading } from '../parts/loading';
import { redrawNow } from '../parts/view';
import { getShared, reason } from '../state/api';
import type { Card, List } from '../state/contract';

/** `query` is what the cards were asked for with. `lacksWords` is set if no event has all words of a search. */
export type Cards = List<Card> & { query: string; lacksWords: boolean };

const MOST_REQUESTS = 10; // a search of the archive goes on in steps, which may find nothing
const LISTS_KEPT = 5;
/** By visit. Back shows the same cards in the same order, which a new request would not. */
const kept = new Map<number, Cards>();

export async function loadCards(query: string, from: string | null = null, lacksWords = false): Promise<Cards> {
  const found: Cards = { query, lacksWords, data: [], next_cursor: from };
  const hasWords = /\s/.test(new URLSearchParams(query).get('search') ?? '');
  const match = hasWords && !lacksWords ? '&match=all' : '';
  for (let requests = 0; requests < MOST_REQUESTS; requests++) {
    const cursor = found.next_cursor ? `&cursor=${encodeURIComponent(found.next_cursor)}` : '';
    Object.assign(found, await getShared(`/v1/cards?${query}${match}${cursor}`, 5));
    if (found.data.length || !found.next_cursor) break;
  }
  return match && !from && !found.data.length ? loadCards(query, null, true) : found;
}

export class CardList {
  readonly cards = new Loading(() => this.#load());
  #trouble = '';

  /** `keyOf` tells which cards are the same. */
  constructor(
    private readonly query: () => string,
    private readonly keyOf: (card: Card) => unknown,
  ) {}

  /** Shows the list that the address names. */
  readonly open = (): void => {
    const known = kept.get(currentVisit());
    if (known?.query === this.query()) this.cards.take(known);
    else void this.cards.start();
  };

  async #load(): Promise<Cards> {
    const [visit, query, [lastQuery, pages = 1] = []] = [
      currentVisit(),
      this.query(),
      recall<[string, number]>('pages'),
    ];
    const found = await loadCards(query);
    for (let page = 1; query === lastQuery && page < pages && found.next_cursor; page++) await this.#extend(found);
    if (visit !== currentVisit() || query !== this.query()) return found;
    if (query !== lastQuery) remember('pages', [query, 1]);
    kept.delete(visit);
    kept.set(visit, found);
    if (kept.size > LISTS_KEPT) kept.delete(kept.keys().next().value!);
    return found;
  }

  async #extend(shown: Cards): Promise<boolean> {
    const from = shown.next_cursor;
    const { data, next_cursor: next } = await loadCards(shown.query, from, shown.lacksWords);
    if (shown.next_cursor !== from) return false; // a double tap
    const known = new Set(shown.data.map(this.keyOf)); // the order may have changed meanwhile
    shown.data.push(...data.filter((card) => !known.has(this.keyOf(card))));
    shown.next_cursor = next;
    return true;
  }

  async #more(shown: Cards): Promise<void> {
    this.#trouble = '';
    try {
      const isLonger = await this.#extend(shown);
      if (isLonger && kept.get(currentVisit()) === shown)
        remember('pages', [shown.query, (recall<[string, number]>('pages')?.[1] ?? 1) + 1]);
    } catch (error) {
      this.#trouble = reason(error);
    }
    redrawNow();
  }

  moreView(shown: Cards, name = msg('Show more')): TemplateResult | string {
    if (!shown.next_cursor) return '';
    return html`<p class="empty">
      <button @click=${() => this.#more(shown)}>${name}</button>
      <small role="alert">${this.#trouble}</small>
    </p>`;
  }
}
