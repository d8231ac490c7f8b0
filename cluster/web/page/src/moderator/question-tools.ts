import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { Event as Happening, Market } from '../state/contract';
import { exchange, RELOAD_MS } from '../state/exchange';
import { Loading } from '../parts/loading';
import { isOver, titleOf } from '../text/market-words';
import { type Request, requestsOf, requestView, Sender, summaryOf } from './moderator-requests';
import { shares } from '../text/numbers';
import './question-form';
import { go } from '../frame/routes';
import { choice } from '../parts/tabs';
import { View } from '../parts/view';

const ACTIONS = {
  resolve: 'Resolve',
  correct: 'Correct',
  close: 'Close betting',
  edit: 'Edit',
  cancel: 'Cancel and refund',
};
type Action = keyof typeof ACTIONS;
const NEWS_MS = 1_200; // the server reads changed texts once a second

const UNITS = [
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
  ['second', 1],
] as const;

/** "in 5 minutes" */
function after(seconds: number): string {
  const [unit, size] = UNITS.find(([, size]) => seconds % size === 0)!;
  return new Intl.RelativeTimeFormat('en').format(seconds / size, unit);
}

/** A moderator's buttons on an event's page. It dispatches `changed` when the event should be read again. */
@customElement('question-tools')
export class QuestionTools extends View {
  @property({ attribute: false }) about!: Happening;
  @property({ attribute: false }) market!: Market;
  @state() private action?: Action;
  @state() private winner = '';
  /** The time of the newest action that was on the screen when the dialog opened. */
  @state() private seenAt = 0;
  #sender = new Sender();
  #subject = '';
  #timer?: ReturnType<typeof setInterval>;
  readonly #requests = new Loading(() => requestsOf(this.about.id));

  override connectedCallback(): void {
    super.connectedCallback();
    const waits = () => this.#requests.value?.some(({ state }) => state === 'waiting');
    this.#timer = setInterval(() => (waits() ? this.#reload() : document.hidden || this.#requests.start()), RELOAD_MS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearInterval(this.#timer);
  }

  /** Whether the chosen market gets its result apart from the event's other markets. */
  get #isPart(): boolean {
    return this.about.kind === 'independent' && this.about.markets.length > 1;
  }

  /** What moderators did to this question, the newest first. */
  get #actions(): Request[] {
    return (this.#requests.value ?? []).filter(
      ({ subject }) => subject === this.#subject || subject.endsWith(' texts'),
    );
  }

  /** What a colleague has done since the dialog opened. */
  get #news(): Request | undefined {
    return this.#actions.find((one) => one.asked_at > this.seenAt && one.state !== 'failed' && !one.is_own);
  }

  get #markets(): Market[] {
    return this.#isPart ? [this.market] : this.about.markets.map((market) => exchange.fresh(market));
  }

  protected override willUpdate(): void {
    const subject = `event ${this.about.id}${this.#isPart ? ` market ${this.market.id}` : ''}`;
    if (subject === this.#subject) return;
    this.#subject = subject;
    this.action = this.#requests.value = undefined; // a dialog must not act on the next period of a series
    void this.#requests.start();
  }

  protected override render(): TemplateResult {
    const [markets, requests] = [this.#markets, this.#actions.filter(({ subject }) => subject === this.#subject)];
    const unpaid = markets.filter(({ result }) => result === null);
    const cancels = requests.filter(({ action }) => action === 'cancel').map(({ state }) => state);
    const isCancelled = cancels.includes('waiting') || (cancels.includes('done') && !unpaid.length); // a restore undoes it
    const button = (action: Action, isShown = true) =>
      isShown && (!isCancelled || action === 'edit')
        ? html`<button ?disabled=${!this.#requests.value} @click=${() => this.#open(action)}>
            ${ACTIONS[action]}
          </button>`
        : '';
    const again = `/moderate/new?like=${this.about.id}${this.#isPart ? `&market=${this.market.id}` : ''}`;
    return html`<section class="panel" aria-label="For moderators">
      ${this.#isPart ? html`<b>${this.market.name}</b>` : ''}
      <p class="tools">
        ${button(unpaid.some(({ proposal }) => proposal) ? 'correct' : 'resolve', unpaid.length > 0)}
        ${button('close', !markets.every(isOver))} ${button('edit')}
        <button @click=${() => go(again)}>Ask again</button>
        ${button('cancel')}
      </p>
      ${this.about.lines.length ? html`<small>These buttons leave the match’s lines as they are. Choose a line to act on it.</small>` : ''}
      ${
        requests[0]
          ? html`<ul class="record">
              ${requestView(requests[0])}
            </ul>`
          : ''
      }
      ${this.action ? this.#dialog(this.action) : ''}
    </section>`;
  }

  async #open(action: Action): Promise<void> {
    [this.action, this.winner, this.#sender] = [action, '', new Sender()];
    this.seenAt = this.#actions[0]?.asked_at ?? 0;
    await this.updateComplete;
    this.querySelector('dialog')?.showModal();
  }

  #dialog(action: Action): TemplateResult {
    const news = this.#news;
    return html`<dialog class="panel" aria-labelledby="tools-title" @close=${() => (this.action = undefined)}>
      <div class="bar">
        <h2 id="tools-title">${ACTIONS[action]}</h2>
        <button class="close" aria-label="Back" @click=${() => this.querySelector('dialog')?.close()}>✕</button>
      </div>
      ${news ? html`<p class="warning" role="alert"><b>Meanwhile,</b> <bdi>${news.asked_by}</bdi> ${summaryOf(news)}.</p>` : ''}
      ${action === 'edit' ? html`<question-form edits .about=${this.about} @sent=${this.#done}></question-form>` : news ? html`<button class="main" @click=${this.#done}>Look at the question again</button>` : this.#form(action)}
    </dialog>`;
  }

  #form(action: Action): TemplateResult {
    const decides = action === 'resolve' || action === 'correct';
    // A space keeps the order: an object sorts keys that are whole numbers.
    const answers =
      this.about.kind === 'independent'
        ? { [` ${this.market.id}`]: 'Yes', ' 0': 'No' }
        : Object.fromEntries(this.#markets.map(({ id, name }) => [` ${id}`, name]));
    const result = html`<div class="winners">
        ${choice('winner', 'Result', answers, this.winner, (one) => (this.winner = one))}
      </div>
      <label>How do you know? (optional)<input name="evidence" dir="auto" autocomplete="off" /></label>`;
    return html`<form class="fields" @submit=${this.#submit}>
      <b dir="auto">${this.#isPart ? this.market.name : titleOf(this.about)}</b>
      ${decides ? result : ''}
      <p>${this.#consequence(action)}</p>
      ${action === 'close' ? '' : this.#ownStake()}
      <p role="status">${this.#sender.note}</p>
      <button class="main read-first" ?disabled=${this.#sender.isBusy || (decides && !this.winner)}>Confirm</button>
    </form>`;
  }

  #consequence(action: Action): string {
    if (action === 'close') return 'Nobody can bet after this, and betting cannot open again.';
    const seconds = Math.max(...this.#markets.map((one) => (one.result === null && one.challenge_seconds) || 0));
    const when = seconds ? after(seconds) : 'at once';
    if (action === 'cancel') return `Losses are returned and gains are taken back ${when}. You cannot undo this.`;
    const end = this.#markets.every(isOver) ? '' : 'Betting ends now. ';
    return `${end}Winners are paid ${when}. ${seconds ? 'Until then, you can correct the result.' : ''}`;
  }

  #ownStake(): TemplateResult | string {
    const held = this.#markets.flatMap(({ id, name }, _, all) =>
      exchange.positions
        .filter(({ market }) => market === id)
        .flatMap((one) => Object.entries({ YES: Number(one.yes), NO: Number(one.no) }))
        .filter(([, count]) => count)
        .map(([side, count]) => `${shares(count)} ${side}${all.length > 1 ? ` of ${name}` : ''}`),
    );
    return held.length
      ? html`<p><b>You hold ${held.join(' and ')}.</b> Everybody will see that in the question’s history.</p>`
      : '';
  }

  readonly #submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const evidence = new FormData(event.currentTarget as HTMLFormElement).get('evidence');
    const body = {
      market: this.market.id,
      seen_at: this.seenAt,
      ...(this.winner && { winner: Number(this.winner), evidence }),
    };
    const sender = this.#sender;
    const request = await sender.send(`/${this.about.id}/${this.action!}`, body);
    if (request && sender === this.#sender) this.#done();
    else this.#reload();
  };

  readonly #done = (): void => {
    this.querySelector('dialog')?.close();
    this.#reload();
    setTimeout(() => this.isConnected && this.#reload(), NEWS_MS);
  };

  #reload(): void {
    void this.#requests.start();
    this.dispatchEvent(new Event('changed'));
  }
}
