import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { getShared } from '../state/api';
import type { Card } from '../state/contract';
import { cardView } from './event-card';
import { Loading } from '../parts/loading';
import { moderatorBar } from '../moderator/moderator-parts';
import { dollars, playCurrency } from '../text/numbers';
import { changeParameters, entitle, parameter, parts } from '../frame/routes';
import { currentVisit } from '../frame/history';
import { site } from '../frame/site';
import { choice } from '../parts/tabs';
import { View } from '../parts/view';
import { categoryName } from '../text/generated';
import { CardList, type Cards, loadCards } from './card-list';

const STATES = { '': msg('Open'), closed: msg('Awaiting answer'), over: msg('Resolved') };
const ORDERS = { '': msg('Most traded'), closing: msg('Closing soon'), new: msg('New') };
const CARDS = 24; // fills rows of one to four
const TYPING_MS = 200;
const LOOK_MS = 5_000;
const LOOKS_APART = 6; // while there are cards

const state = (): string => parameter('state') || 'open';
/** A series is one card. Its resolved periods would crowd out all other events: they come only if asked for. */
const groupsSeries = (): boolean =>
  state() === 'open' || (state() === 'over' && !parameter('search') && !parameter('periods'));
const keyOf = ({ id, series }: Card): string | number => (series && state() === 'open' ? series.name : id);

function queryOf(): string {
  const sort = parameter('sort') || (state() === 'open' ? 'volume' : 'new');
  const query = new URLSearchParams({ state: state(), sort, periods: groupsSeries() ? 'current' : 'all' });
  for (const name of ['search', 'category']) if (parameter(name)) query.set(name, parameter(name));
  return `${query}&limit=${CARDS}`;
}

const hasOpenEvents = ({ query }: Cards): boolean => new URLSearchParams(query).get('state') === 'open';

/** The front page: cards of events, with search and categories. The address keeps what was chosen. */
@customElement('event-list')
export class EventList extends View {
  /** The search page is the same list, with its field in front. */
  @property({ type: Boolean }) isSearch = false;
  #typing?: ReturnType<typeof setTimeout>;
  #timer?: ReturnType<typeof setInterval>;
  #looks = 0;
  #hasNews = false;
  #visit = currentVisit();
  readonly #list = new CardList(queryOf, keyOf);
  readonly #categories = new Loading(async () => (await getShared('/v1/categories', 30)).data);
  readonly #open = (): void => {
    if (!['events', 'search'].includes(parts()[0] ?? 'events') || parts()[1]) return; // another page takes over
    if (this.#visit !== currentVisit()) this.#showSearch();
    this.#hasNews = false;
    this.#list.open();
    void this.#categories.start();
  };
  readonly #reload = (): void => {
    this.#hasNews = false;
    void this.#list.cards.start();
    void this.#categories.start();
  };

  /** Only another visit changes the field, so that no letter is lost while somebody types. */
  #showSearch(): void {
    this.#visit = currentVisit();
    clearTimeout(this.#typing);
    const field = this.querySelector('input');
    if (field) field.value = parameter('search');
  }

  protected override firstUpdated(): void {
    this.#showSearch();
    if (this.isSearch && !parameter('search')) this.querySelector('input')!.focus();
  }

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener('routed', this.#open);
    this.#timer = setInterval(() => this.#look(), LOOK_MS);
    this.#open();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener('routed', this.#open);
    clearInterval(this.#timer);
    clearTimeout(this.#typing);
  }

  /** Looks for new events. They fill an empty page at once; cards that are shown stay where they are. */
  async #look(): Promise<void> {
    const shown = this.#list.cards.value;
    if (!shown || !hasOpenEvents(shown) || document.hidden) return;
    if (shown.data.length && ++this.#looks % LOOKS_APART) return;
    const { data } = await loadCards(shown.query).catch(() => shown);
    if (shown !== this.#list.cards.value) return;
    if (data.length && !shown.data.length) return this.#reload();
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

  #select(name: string, label: string, values: Record<string, string>): TemplateResult {
    return html`<select
      aria-label=${label}
      @change=${({ target }: InputEvent) => changeParameters({ [name]: (target as HTMLSelectElement).value })}
    >
      ${Object.entries(values).map(([value, text]) => html`<option value=${value} .selected=${value === parameter(name)}>${text}</option>`)}
    </select>`;
  }

  protected override render(): TemplateResult {
    entitle(this.isSearch ? msg('Search') : '');
    const named = [...(this.#categories.current() ?? []).map(({ name }) => name), parameter('category')].filter(
      Boolean,
    );
    const categories = { '': msg('All'), ...Object.fromEntries(named.map((name) => [name, categoryName(name)])) };
    const search = ({ target }: InputEvent): void => {
      clearTimeout(this.#typing);
      this.#typing = setTimeout(
        () => changeParameters({ search: (target as HTMLInputElement).value.trim() }),
        TYPING_MS,
      );
    };
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      if (matchMedia('(pointer: coarse)').matches) this.querySelector('input')!.blur(); // the keyboard covers the results
    };
    return html`<form class="find" ?data-search=${this.isSearch} role="search" @submit=${submit}>
        <div class="intro">
          <h1>${this.isSearch ? msg('Search') : site.headline || msg('What will happen?')}</h1>
          <p class=${site.description ? '' : 'usual'}>
            ${site.description || (playCurrency ? msg(str`Bet ${playCurrency} on the answer you believe.`) : msg(str`Buy shares in the answer you believe. Each pays ${dollars(1)} if you are right.`))}
          </p>
        </div>
        <input type="search" placeholder=${msg('Search')} aria-label=${msg('Search events')} @input=${search} />
        <div class="scroll" tabindex="-1">
          ${named.length ? choice('category', msg('Category'), categories, parameter('category'), (category) => changeParameters({ category })) : ''}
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
              <button class="plain link" @click=${() => changeParameters({ periods: groupsSeries() ? 'all' : '' })}>
                ${groupsSeries() ? msg('Show the periods of series') : msg('Hide the periods of series')}
              </button>
            </p>`
          : ''
      }
      ${this.#list.cards.show((list) => this.#cards(list, hasOpenEvents(list)), 8)}`;
  }

  #cards(list: Cards, isOpen: boolean): TemplateResult {
    if (!list.data.length && !list.next_cursor) return this.#none(isOpen);
    return html`${this.#hasNews ? html`<p class="news"><button class="main" @click=${this.#reload}>${msg('Show new events')}</button></p>` : ''}
      ${list.lacksWords && list.data.length ? html`<p class="note" role="status">${msg('Nothing was found with all your words. These events have some.')}</p>` : ''}
      <ul class="cards">
        ${repeat(list.data, keyOf, (event) => cardView(event, isOpen))}
      </ul>
      ${this.#list.moreView(list, msg('Show more events'))}`;
  }

  #none(isOpen: boolean): TemplateResult {
    const [title, text] =
      parameter('search') || parameter('category')
        ? [isOpen ? msg('No open event matches') : msg('No event matches'), msg('Try other words, or all categories.')]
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
      ${isOpen ? html`<p><button @click=${() => changeParameters({ state: 'over', sort: '' })}>${msg('Look among resolved events')}</button></p>` : ''}
    </div>`;
  }
}
