import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { getShared, reason } from '../state/api';
import type { Card, List, Schemas } from '../state/contract';
import { cardView } from './event-card';
import { Loading } from '../parts/loading';
import { moderatorBar } from '../moderator/moderator-parts';
import { dollars, playCurrency } from '../text/numbers';
import { entitle, go, parameter } from '../frame/routes';
import { site } from '../frame/site';
import { choice } from '../parts/tabs';
import { View } from '../parts/view';

const STATES = { '': msg('Open'), closed: msg('Awaiting answer'), over: msg('Resolved') };
const ORDERS = { '': msg('Most traded'), closing: msg('Closing soon'), new: msg('New') };
const CARDS = 24; // fills rows of one to four
const MOST_REQUESTS = 10; // a search of the archive goes on in steps, which may find nothing
const TYPING_MS = 200;
const LOOK_MS = 5_000;
const LOOKS_APART = 6; // while there are cards

const state = (): string => parameter('state') || 'open';
/** A series is one card. Its resolved periods would crowd out all other events: they come only if asked for. */
const groupsSeries = (): boolean =>
  state() === 'open' || (state() === 'over' && !parameter('search') && !parameter('periods'));
const keyOf = ({ id, series }: Card): string | number => (series && state() === 'open' ? series.name : id);

type Found = List<Card>;

async function loadEvents(from: string | null): Promise<Found> {
  const sort = parameter('sort') || (state() === 'open' ? 'volume' : 'new');
  const query = new URLSearchParams({ state: state(), sort, periods: groupsSeries() ? 'current' : 'all' });
  for (const name of ['search', 'category']) if (parameter(name)) query.set(name, parameter(name));
  const found: Found = { data: [], next_cursor: from };
  for (let requests = 0; requests < MOST_REQUESTS; requests++) {
    if (found.next_cursor) query.set('cursor', found.next_cursor);
    const page = await getShared<List<Card>>(`/v1/cards?${query}&limit=${CARDS}`, 5);
    Object.assign(found, page);
    if (page.data.length || !page.next_cursor) break;
  }
  return found;
}

/** The front page: cards of events, with search and categories. The address keeps what was chosen. */
@customElement('event-list')
export class EventList extends View {
  #typing?: ReturnType<typeof setTimeout>;
  #timer?: ReturnType<typeof setInterval>;
  #looks = 0;
  #hasNews = false;
  #trouble = '';
  readonly #list = new Loading(async () => ({ state: state(), ...(await loadEvents(null)) }));
  readonly #categories = new Loading(async () => (await getShared<Schemas['Categories']>('/v1/categories', 30)).data);
  readonly #start = (): void => {
    this.#hasNews = false;
    void this.#list.start();
    void this.#categories.start();
  };

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener('routed', this.#start);
    addEventListener('popstate', this.#start);
    this.#timer = setInterval(() => this.#look(), LOOK_MS);
    this.#start();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener('routed', this.#start);
    removeEventListener('popstate', this.#start);
    clearInterval(this.#timer);
    clearTimeout(this.#typing);
  }

  /** Looks for new events. They fill an empty page at once; cards that are shown stay where they are. */
  async #look(): Promise<void> {
    const shown = this.#list.value;
    if (!shown || shown.state !== 'open' || document.hidden) return;
    if (shown.data.length && ++this.#looks % LOOKS_APART) return;
    const { data } = await loadEvents(null).catch(() => shown);
    if (shown !== this.#list.value) return;
    if (data.length && !shown.data.length) return this.#start();
    const newest = new Map(data.map((event) => [keyOf(event), event]));
    for (const event of shown.data) {
      const { volume, name, markets } = newest.get(keyOf(event)) ?? event;
      Object.assign(event, { volume, name }); // a moderator may have edited the words
      for (const market of event.markets) market.name = markets.find(({ id }) => id === market.id)?.name ?? market.name;
      newest.delete(keyOf(event));
    }
    this.#hasNews = newest.size > 0;
    this.requestUpdate();
  }

  async #more(shown: Found): Promise<void> {
    this.#trouble = '';
    try {
      const { data, ...rest } = await loadEvents(shown.next_cursor);
      const known = new Set(shown.data.map(keyOf)); // the order may have changed meanwhile
      shown.data.push(...data.filter((event) => !known.has(keyOf(event))));
      Object.assign(shown, rest);
    } catch (error) {
      this.#trouble = reason(error);
    }
    this.requestUpdate();
  }

  #choose(changes: Record<string, string>): void {
    const query = new URLSearchParams(location.search);
    for (const [name, value] of Object.entries(changes)) value ? query.set(name, value) : query.delete(name);
    go(`/${String(query) ? `?${query}` : ''}`, true);
  }

  #select(name: string, label: string, values: Record<string, string>): TemplateResult {
    return html`<select
      aria-label=${label}
      @change=${({ target }: InputEvent) => this.#choose({ [name]: (target as HTMLSelectElement).value })}
    >
      ${Object.entries(values).map(([value, text]) => html`<option value=${value} .selected=${value === parameter(name)}>${text}</option>`)}
    </select>`;
  }

  protected override render(): TemplateResult {
    entitle();
    const named = [...(this.#categories.current() ?? []).map(({ name }) => name), parameter('category')].filter(
      Boolean,
    );
    const categories = { '': msg('All'), ...Object.fromEntries(named.map((name) => [name, name])) };
    const search = ({ target }: InputEvent): void => {
      clearTimeout(this.#typing);
      this.#typing = setTimeout(() => this.#choose({ search: (target as HTMLInputElement).value.trim() }), TYPING_MS);
    };
    return html`<form class="find" role="search" @submit=${(event: SubmitEvent) => event.preventDefault()}>
        <div class="intro">
          <h1>${site.headline || msg('What will happen?')}</h1>
          <p class=${site.description ? '' : 'usual'}>
            ${site.description || (playCurrency ? msg(str`Bet ${playCurrency} on the answer you believe.`) : msg(str`Buy shares in the answer you believe. Each pays ${dollars(1)} if you are right.`))}
          </p>
        </div>
        <input
          type="search"
          placeholder=${msg('Search')}
          aria-label=${msg('Search events')}
          value=${parameter('search')}
          @input=${search}
        />
        <div class="scroll" tabindex="-1">
          ${named.length ? choice('category', msg('Category'), categories, parameter('category'), (category) => this.#choose({ category })) : ''}
        </div>
        <div class="selects">
          ${this.#select('state', msg('Which events'), STATES)}
          ${state() === 'open' ? this.#select('sort', msg('Order of the events'), ORDERS) : ''}
        </div>
      </form>
      ${moderatorBar()}
      ${
        state() === 'over' && !parameter('search')
          ? html`<p class="periods">
              <button class="plain link" @click=${() => this.#choose({ periods: groupsSeries() ? 'all' : '' })}>
                ${groupsSeries() ? msg('Show the periods of series') : msg('Hide the periods of series')}
              </button>
            </p>`
          : ''
      }
      ${this.#list.show((list) => this.#cards(list, list.state === 'open'), 8)}`;
  }

  #cards(list: Found, isOpen: boolean): TemplateResult {
    if (!list.data.length && !list.next_cursor) return this.#none(isOpen);
    return html`${this.#hasNews ? html`<p class="news"><button class="main" @click=${this.#start}>${msg('Show new events')}</button></p>` : ''}
      <ul class="cards">
        ${repeat(list.data, keyOf, (event) => cardView(event, isOpen))}
      </ul>
      ${
        list.next_cursor
          ? html`<p class="empty">
              <button @click=${() => this.#more(list)}>${msg('Show more events')}</button>
              <small role="alert">${this.#trouble}</small>
            </p>`
          : ''
      }`;
  }

  #none(isOpen: boolean): TemplateResult {
    const [title, text] =
      parameter('search') || parameter('category')
        ? [isOpen ? msg('No open event matches') : msg('No event matches'), msg('Try fewer words, or all categories.')]
        : isOpen
          ? [
              msg('No events are open'),
              playCurrency
                ? msg('They appear here as soon as a moderator asks a question.')
                : msg('They appear here as soon as one opens.'),
            ]
          : [msg('Nothing here yet'), msg('Events move here when their trading has ended.')];
    return html`<div class="empty panel">
      <h2>${title}</h2>
      <p>${text}</p>
      ${isOpen ? html`<p><button @click=${() => this.#choose({ state: 'over', sort: '' })}>${msg('Look among resolved events')}</button></p>` : ''}
    </div>`;
  }
}
