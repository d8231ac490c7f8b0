import { html, svg, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { get } from './api';
import type { Candle, Event, List, Market } from './contract';
import { exchange } from './exchange';
import { Loading } from './loading';
import { priceText, chanceOf, chanceView, closingWords, isOver, subtitleOf, titleOf, tradedIn } from './market-words';
import { date } from './numbers';
import { entitle, eventPath, go, parameter } from './routes';
import { choice } from './tabs';
import { View } from './view';

const ORDERS = { volume: 'Most traded', closing: 'Closing soon', new: 'New' };
const TYPING_MS = 200;
const DAY_MS = 86_400_000;

/** All events, with search and categories. The address keeps what was chosen. */
@customElement('event-list')
export class EventList extends View {
  #events: Event[] = [];
  #next: string | null = null;
  #lines: Record<number, Candle[]> = {};
  #typing?: ReturnType<typeof setTimeout>;
  readonly #list = new Loading(() => this.#load(null));
  readonly #categories = new Loading(async () => (await get<List<{ name: string }>>('/v1/categories')).data);
  readonly #routed = (): void => void this.#list.start();

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener('routed', this.#routed);
    addEventListener('popstate', this.#routed);
    void this.#list.start();
    void this.#categories.start();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener('routed', this.#routed);
    removeEventListener('popstate', this.#routed);
  }

  async #load(cursor: string | null): Promise<true> {
    const query = new URLSearchParams({ state: 'open', sort: parameter('sort') || 'volume' });
    for (const name of ['search', 'category']) if (parameter(name)) query.set(name, parameter(name));
    if (cursor) query.set('cursor', cursor);
    const { data, next_cursor: next } = await get<List<Event>>(`/v1/events?${query}`);
    this.#events = cursor ? [...this.#events, ...data] : data;
    this.#next = next;
    void this.#draw(data);
    return true;
  }

  /** Small charts come after the list, and may be missing. */
  async #draw(events: Event[]): Promise<void> {
    const markets = events
      .map((event) => leader(event)?.id)
      .filter(Boolean)
      .join();
    if (!markets || exchange.status?.history === false) return;
    const from = Date.now() - 30 * DAY_MS;
    const { data } = await get<{ data: Record<number, Candle[]> }>(
      `/v1/candles?markets=${markets}&interval=1d&from=${from}`,
    ).catch(() => ({ data: {} }));
    this.#lines = { ...this.#lines, ...data };
    this.requestUpdate();
  }

  #choose(changes: Record<string, string>): void {
    const query = new URLSearchParams(location.search);
    for (const [name, value] of Object.entries(changes)) value ? query.set(name, value) : query.delete(name);
    go(`/${query.size ? `?${query}` : ''}`, true);
  }

  protected override render(): TemplateResult {
    entitle();
    const named = (this.#categories.value ?? []).map(({ name }) => [name, name]);
    const categories: Record<string, string> = { '': 'All', ...Object.fromEntries(named) };
    const search = ({ target }: InputEvent): void => {
      clearTimeout(this.#typing);
      this.#typing = setTimeout(() => this.#choose({ search: (target as HTMLInputElement).value.trim() }), TYPING_MS);
    };
    return html` <h1>What will happen?</h1>
      <p>Buy shares in the answer you believe. Each pays $1.00 if you are right, and nothing if you are wrong.</p>
      <form class="find" role="search" @submit=${(event: SubmitEvent) => event.preventDefault()}>
        <input
          type="search"
          placeholder="Search events"
          aria-label="Search events"
          value=${parameter('search')}
          @input=${search}
        />
        ${named.length ? html`<div class="scroll" tabindex="-1">${choice('category', 'Category', categories, parameter('category'), (category) => this.#choose({ category }))}</div>` : ''}
        <select
          aria-label="Order of the events"
          @change=${({ target }: InputEvent) => this.#choose({ sort: (target as HTMLSelectElement).value })}
        >
          ${Object.entries(ORDERS).map(([name, text]) => html`<option value=${name} ?selected=${name === parameter('sort')}>${text}</option>`)}
        </select>
      </form>
      ${this.#list.show(() => this.#rows(), 8)}`;
  }

  #rows(): TemplateResult {
    if (!this.#events.length) {
      return html`<p class="empty">
        ${parameter('search') || parameter('category') ? 'No event matches. Try fewer words, or all categories.' : 'No events yet. They appear here as soon as the operator opens one.'}
      </p>`;
    }
    const known = new Set(this.#events.flatMap(({ markets }) => markets.map(({ id }) => id)));
    const filtered = parameter('search') || parameter('category') || this.#next;
    return html` ${filtered || exchange.knows((id) => known.has(id)) ? '' : html`<p><button @click=${() => this.#list.start()}>Show new events</button></p>`}
      <ul class="events">
        ${repeat(
          this.#events,
          ({ id }) => id,
          (event) => this.#row(event),
        )}
      </ul>
      ${this.#next ? html`<p class="empty"><button @click=${() => this.#load(this.#next)}>Show more events</button></p>` : ''}`;
  }

  #row(event: Event): TemplateResult {
    const first = leader(event);
    const markets = event.markets.map((market) => exchange.fresh(market));
    const several = markets.length > 1;
    const facts = [
      several && first && chanceOf(first) && `${first.name} leads`,
      subtitleOf(event),
      event.category,
      closingWords(markets, event.closes_at, date),
      tradedIn(markets),
    ];
    const price = (outcome: 'yes' | 'no') =>
      html`<a class="button ${outcome}" href=${eventPath(event.slug, { side: outcome })}>
        ${outcome.toUpperCase()} <b class="live">${priceText(first!, outcome)}</b></a
      >`;
    return html`<li class="event">
      <div>
        <h2><a href=${eventPath(event.slug)}>${titleOf(event)}</a></h2>
        <small>${facts.filter(Boolean).join(' · ')}</small>
      </div>
      ${sparkline(first ? this.#lines[first.id] : undefined)} ${first ? chanceView(first) : html`<p></p>`}
      ${several || !first || isOver(first) ? html`<a class="button all" href=${eventPath(event.slug)}>${several ? `See all ${event.markets.length} answers` : 'See the answer'}</a>` : [price('yes'), price('no')]}
    </li>`;
  }
}

/** The market whose YES is most likely. */
function leader({ markets }: Event): Market | undefined {
  const fresh = markets.map((market) => exchange.fresh(market));
  return fresh.sort((a, b) => Number(chanceOf(b)) - Number(chanceOf(a)))[0];
}

function sparkline(candles: Candle[] = []): TemplateResult {
  // The first price gives a market of one day a line, too.
  const closes = candles.flatMap(([, open, , , close], index) => (index ? [close] : [open, close])).map(Number);
  const [low, high] = [Math.min(...closes), Math.max(...closes)];
  const point = (close: number, index: number): string =>
    `${((96 * index) / (closes.length - 1)).toFixed(1)} ${(high > low ? 26 - (24 * (close - low)) / (high - low) : 14).toFixed(1)}`;
  return html`<svg class="spark" viewBox="0 0 96 28" aria-hidden="true">
    ${closes.length > 1 ? svg`<path d="M${closes.map(point).join('L')}"/>` : ''}
  </svg>`;
}
