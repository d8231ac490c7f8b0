// The moderators' pages. Only they download this file and what it imports.
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { get, put, reason } from './api';
import type { Event as Happening, Schemas } from './contract';
import { RELOAD_MS } from './exchange';
import { Loading } from './loading';
import { role } from './moderator-parts';
import { lastRequests, type Request, requestView, sentence } from './moderator-requests';
import './question-form';
import './question-tools';
import { entitle, go, parameter, parts } from './routes';
import { View } from './view';

const WEBHOOK = '/v1/moderation/webhook';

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
    const event = await get<Happening>(`/v1/events/${this.like}`);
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
  readonly #requests = new Loading(() => lastRequests());
  readonly #webhook = new Loading(() => get<Schemas['WebhookView']>(WEBHOOK));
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
    void this.#requests.start();
    if (role() === 'founder') void this.#webhook.start();
  }

  protected override render(): TemplateResult {
    entitle('Moderate');
    return html`<h1>Moderate</h1>
      <p class="tools">
        <a class="button main" href="/moderate/new">New question</a><a class="button" href="/members">Members</a>
      </p>
      <p>To resolve, edit or cancel a question, open its page.</p>
      ${this.#webhook.value ? this.#chat(this.#webhook.value) : ''}
      <h2>Who did what</h2>
      ${this.#requests.show((all) =>
        all.length
          ? html`<ul class="record">
              ${all.map(requestView)}
            </ul>`
          : html`<p class="empty">Nothing yet.</p>`,
      )}`;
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
        ${host && html`<button type="button" @click=${() => this.#connect('')}>Disconnect</button>`}
      </p>
    </form>`;
  }

  async #connect(url: string): Promise<void> {
    this.note = await put(WEBHOOK, { url }).then(
      () => '',
      (error) => sentence(reason(error)),
    );
    this.#load();
  }
}
