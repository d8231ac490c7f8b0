// The moderators' pages. Only they download this file and what it imports.
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { get, getPages, put, reason } from '../state/api';
import type { Card, Event as Happening, Schemas } from '../state/contract';
import { RELOAD_MS } from '../state/exchange';
import { askFirst } from '../parts/confirmation';
import { Loading } from '../parts/loading';
import { titleOf } from '../text/market-words';
import { sendOnce } from './member-dialog';
import { role } from './moderator-parts';
import { type Request, requestView, sentence } from './moderator-requests';
import { shortTime } from '../text/numbers';
import { PagedList } from '../parts/paged-list';
import './question-form';
import './question-tools';
import { entitle, eventPath, go, parameter, parts } from '../frame/routes';
import { choice } from '../parts/tabs';
import { View } from '../parts/view';

const WEBHOOK = '/v1/moderation/webhook';
/** By the actions that each shows. */
const FILTERS = { '': 'All', 'give,take_back': 'Gifts', 'resolve,correct,cancel,suspend': 'Results', edit: 'Edits' };
const PAGE = 20;

/** The questions whose betting has ended and that have no valid result yet, the oldest first. */
async function awaitingResult(): Promise<Card[]> {
  const { data } = await getPages('/v1/events?state=closed&periods=current&sort=closing&limit=100');
  return data.filter(
    ({ series, markets, lines }) =>
      !series &&
      [...markets, ...lines].some(
        ({ state, stage }) => stage === 'disputed' || (state === 'closed' && stage === 'paused'),
      ),
  );
}

@customElement('moderator-page')
export class ModeratorPage extends View {
  protected override render(): unknown {
    return parts()[1] === 'new'
      ? keyed(location.search, html`<new-question .like=${Number(parameter('like'))}></new-question>`)
      : html`<moderator-overview></moderator-overview>`;
  }
}

@customElement('new-question')
export class NewQuestion extends View {
  /** The event to ask again, or 0. */
  @property({ attribute: false }) like = 0;
  readonly #earlier = new Loading(async () => {
    const event = await get(`/v1/events/${this.like}`);
    const part = event.markets.find(({ id }) => id === Number(parameter('market')));
    return part ? { ...event, name: part.name, markets: [part] } : event;
  });

  protected override firstUpdated(): void {
    if (this.like) void this.#earlier.start();
  }

  protected override render(): TemplateResult {
    entitle('New question');
    const open = ({ detail }: CustomEvent<Request>): void => {
      go(`/events/${detail.subject.split(' ')[1]}`, true);
      scrollTo(0, 0);
    };
    const form = (about?: Happening) => html`<question-form .about=${about} @sent=${open}></question-form>`;
    return html`<h1>New question</h1>
      ${this.like ? this.#earlier.show(form) : form()}`;
  }
}

@customElement('moderator-overview')
export class ModeratorOverview extends View {
  @state() private note = '';
  @state() private filter: keyof typeof FILTERS = '';
  /** The gift whose button was tapped, and what has come of it. */
  @state() private gift?: { id: string; note: string };
  readonly #awaiting = new Loading(awaitingResult);
  readonly #requests = new PagedList<Request>((query) => {
    query.set('limit', String(PAGE));
    if (this.filter) query.set('action', this.filter);
    return get(`/v1/moderation/requests?${query}`);
  });
  readonly #webhook = new Loading(() => get(WEBHOOK));
  #timer?: ReturnType<typeof setInterval>;

  override connectedCallback(): void {
    super.connectedCallback();
    this.#load();
    this.#timer = setInterval(() => document.hidden || this.#load(), RELOAD_MS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearInterval(this.#timer);
  }

  #load(): void {
    this.#requests.load();
    void this.#awaiting.start();
    if (role() === 'founder') void this.#webhook.start();
  }

  protected override render(): TemplateResult {
    entitle('Moderate');
    return html`<h1>Moderate</h1>
      <p class="tools">
        <a class="button main" href="/moderate/new">New question</a><a class="button" href="/members">Members</a>
      </p>
      <h2>Awaiting a result</h2>
      ${this.#awaiting.show(awaitingView, 1)}
      <div class="bar">
        <h2>Who did what</h2>
        ${choice('filter', 'Which actions', FILTERS, this.filter, (filter) => {
          this.filter = filter;
          this.#requests.load([]);
        })}
      </div>
      ${this.#requests.isEmpty ? html`<p class="soft">Nothing yet.</p>` : this.#requests.show((one) => requestView(one, this.#takeBack(one)))}
      ${this.#webhook.value ? this.#chat(this.#webhook.value) : ''}`;
  }

  #takeBack({ id, can_take_back: isPossible }: Request): TemplateResult | string {
    if (!isPossible) return '';
    const ask = () => (this.gift = { id, note: 'The member’s orders are cancelled if the free cash is not enough.' });
    if (this.gift?.id !== id) return html`<p class="tools"><button @click=${ask}>Take back</button></p>`;
    const send = async (): Promise<void> => {
      this.gift = await sendOnce(`/v1/moderation/requests/${id}/take-back`, {}, '').then(
        () => undefined,
        (error) => ({ id, note: sentence(reason(error)) }),
      );
      this.#load();
    };
    return html`<p role="status">${this.gift.note}</p>
      <p class="tools">
        <button class="main" @click=${send}>Confirm</button
        ><button @click=${() => (this.gift = undefined)}>Keep the gift</button>
      </p>`;
  }

  #chat({ host, trouble }: Schemas['WebhookView']): TemplateResult {
    const submit = async (event: SubmitEvent): Promise<void> => {
      event.preventDefault();
      const form = event.currentTarget as HTMLFormElement;
      await this.#connect(String(new FormData(form).get('url')));
      if (!this.note) form.reset();
    };
    return html`<form class="panel fields" @submit=${submit}>
      <h2>Discord or Slack</h2>
      <p>
        ${host ? `New questions and results go to ${host}.` : 'Make a webhook for a channel there, and paste its address. New questions and results then appear in it.'}
      </p>
      <label>Address of the webhook<input name="url" type="url" required autocomplete="off" /></label>
      <p role="status">${this.note || (trouble && sentence(trouble))}</p>
      <p class="tools">
        <button>Connect</button>
        ${host && html`<button type="button" @click=${this.#disconnect}>Disconnect</button>`}
      </p>
    </form>`;
  }

  readonly #disconnect = async (): Promise<void> => {
    const effect = 'Its address is deleted here, and the channel gets no more news.';
    if (await askFirst({ title: 'Disconnect the webhook?', effect, action: 'Confirm' })) await this.#connect('');
  };

  async #connect(url: string): Promise<void> {
    this.note = await put(WEBHOOK, { url }).then(
      () => '',
      (error) => sentence(reason(error)),
    );
    this.#load();
  }
}

function awaitingView(events: Card[]): TemplateResult {
  if (!events.length)
    return html`<p class="soft">None. To resolve, edit or cancel an open question, go to its page.</p>`;
  return html`<ul class="record awaiting">
    ${events.map(
      (event) =>
        html`<li>
          <a href=${eventPath(event.slug)}>${titleOf(event)}</a>
          <small>Betting ended ${event.closes_at ? shortTime(event.closes_at) : ''}</small>
        </li>`,
    )}
  </ul>`;
}
