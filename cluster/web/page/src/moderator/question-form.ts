import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { get, post, reason } from '../state/api';
import { now } from '../state/clock';
import type { Event as Happening } from '../state/contract';
import { isOver, titleOf } from '../text/market-words';
import { Sender, sentence } from './moderator-requests';
import { count, playCurrency, read } from '../text/numbers';
import { draftOf, keepDraft } from '../state/storage';
import { choice } from '../parts/tabs';
import { View } from '../parts/view';

const ENDS_MINUTES = { '10 min': 10, '1 hour': 60, '1 day': 1_440, '1 week': 10_080 };
const WINDOWS_SECONDS = { '5 minutes': 300, '1 hour': 3_600, '1 day': 86_400 };
const PICTURE_PIXELS = 320;
const ANSWERS_MAX = 20;
const LIQUIDITY_MAX = 10_000_000;

/** A time as a field for date and time has it. */
const localTime = (time: number): string =>
  new Date(time - new Date(time).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/** The middle square of a picture, as a small JPEG file in base64. A phone's photo is too large to send. */
async function shrunk(file: File): Promise<string> {
  const image = await createImageBitmap(file).catch(() => {
    throw new Error('This browser cannot read that file. Choose a JPEG or PNG picture.');
  });
  const [side, size] = [Math.min(image.width, image.height), PICTURE_PIXELS];
  const canvas = Object.assign(document.createElement('canvas'), { width: size, height: size });
  const context = Object.assign(canvas.getContext('2d')!, { fillStyle: 'white', imageSmoothingQuality: 'high' });
  context.fillRect(0, 0, size, size);
  context.drawImage(image, (image.width - side) / 2, (image.height - side) / 2, side, side, 0, 0, size, size);
  return canvas.toDataURL('image/jpeg', 0.9).split(',')[1]!;
}

const earlierTexts = html`<small>Everybody sees what you changed, and which shares you hold.</small>
  <label class="hide-earlier"
    ><input type="checkbox" name="hide" />Hide what it said before, if that was abusive</label
  >`;

/** Asks a question, perhaps one like `about`, or edits `about`. The event `sent` has the request. */
@customElement('question-form')
export class QuestionForm extends View {
  @property({ attribute: false }) about?: Happening;
  @property({ type: Boolean }) edits = false;
  @state() private kind: 'single' | 'several' = 'single';
  @state() private picture = '';
  @state() private pictureNote = '';
  @state() private isUploading = false;
  @state() private leastWindow = 0;
  readonly #sender = new Sender();
  /** What the fields had at first. An edit sends only what differs, so it undoes no other moderator's edit. */
  #first = { title: '', description: '', category: '', picture: '', ends: '' };
  #answers: { market: number; title: string }[] = [];

  override connectedCallback(): void {
    super.connectedCallback();
    if (this.edits) return;
    get('/v1/limits').then(
      ({ exchange }) => (this.leastWindow = exchange.challenge_seconds ?? 0),
      () => {}, // the server then refuses a window that is too short, and names the least
    );
  }

  /** The times to correct a result that this exchange allows. */
  get #windows(): [name: string, seconds: number][] {
    const least = this.leastWindow;
    const allowed = Object.entries(WINDOWS_SECONDS).filter(([, seconds]) => seconds >= least);
    const lacksLeast = least > WINDOWS_SECONDS['5 minutes'] && allowed[0]?.[1] !== least;
    return lacksLeast ? [[`${count(Math.ceil(least / 60))} minutes`, least], ...allowed] : allowed;
  }

  protected override willUpdate(): void {
    const { about, edits } = this;
    if (this.hasUpdated || !about) return;
    const { name, description, category, markets, closes_at: end } = about;
    const title = edits ? name : titleOf(about);
    this.picture = about.picture?.split('/').pop() ?? '';
    this.#first = { title, description, category, picture: this.picture, ends: edits && end ? localTime(end) : '' };
    if (markets.length > 1 || (edits && markets[0]?.name !== name))
      this.#answers = markets.map((one) => ({ market: one.id, title: one.name }));
    if (markets.length > 1) this.kind = 'several';
  }

  /** The draft of an edit is only valid for the texts with which it began. */
  get #draftName(): string {
    return `question ${JSON.stringify([this.edits, this.about?.id, this.#first, this.#answers])}`;
  }

  readonly #keep = (): void =>
    keepDraft(this.#draftName, {
      ...Object.fromEntries(new FormData(this.querySelector('form')!)),
      picture: this.picture,
      key: this.#sender.key,
    });

  protected override firstUpdated(): void {
    const { kind, picture, key, ...texts } = draftOf<Record<string, string>>(this.#draftName) ?? {};
    if (kind === 'single' || kind === 'several') this.kind = kind;
    this.picture = picture ?? this.picture;
    this.#sender.key = key ?? this.#sender.key;
    for (const field of this.querySelectorAll<HTMLInputElement>('[name]:not([type=radio], [type=checkbox])'))
      field.value = texts[field.name] ?? field.value;
  }

  protected override render(): TemplateResult {
    const { title, description, category } = this.#first;
    return html`<form
      class="fields"
      @submit=${this.#submit}
      @input=${this.#keep}
      @click=${this.#keep}
      @invalid=${this.#reveal}
    >
      <label
        >Question<input name="title" dir="auto" required maxlength="300" autocomplete="off" .value=${title}
      /></label>
      ${this.edits ? this.#answerTitles() : this.#newAnswers()}
      ${this.edits && this.about!.markets.every(isOver) ? '' : this.#end()}
      <label
        >Details (optional)<textarea
          name="description"
          dir="auto"
          rows="2"
          maxlength="20000"
          .value=${description}
        ></textarea>
      </label>
      ${this.#pictureField()}
      <details>
        <summary>More options</summary>
        <div class="fields">
          <label>Category<input name="category" maxlength="100" .value=${category} /></label>
          ${this.edits ? '' : this.#terms()}
        </div>
      </details>
      ${this.edits ? earlierTexts : ''}
      <p role="status">${this.#sender.note}</p>
      <button class="main" ?disabled=${this.#sender.isBusy || this.isUploading}>${this.edits ? 'Save' : 'Ask'}</button>
    </form>`;
  }

  /** A browser cannot point at a wrong field that is folded away. */
  readonly #reveal = {
    capture: true,
    handleEvent: ({ target }: Event) => (target as Element).closest('details')?.setAttribute('open', ''),
  };

  #answerTitles(): TemplateResult[] {
    return this.#answers.map(
      ({ market, title }, index) =>
        html`<label
          >Answer ${index + 1}<input name="answer-${market}" dir="auto" required maxlength="300" .value=${title}
        /></label>`,
    );
  }

  #newAnswers(): TemplateResult {
    const [lines, isSingle] = [this.#answers.map(({ title }) => title).join('\n'), this.kind === 'single'];
    const kinds = { single: 'Yes or no', several: 'Several answers' };
    return html`${choice('kind', 'Kind', kinds, this.kind, (kind) => (this.kind = kind))}
      <label ?hidden=${isSingle}
        >Answers, one in each line<textarea
          name="answers"
          dir="auto"
          rows="4"
          required
          ?disabled=${isSingle}
          .value=${lines}
        ></textarea>
      </label>`;
  }

  #end(): TemplateResult {
    const fill = (minutes: number): void => {
      this.querySelector<HTMLInputElement>('[name="ends"]')!.value = localTime(now() + minutes * 60_000);
    };
    return html`<div>
      <label
        >Betting ends (optional)<input
          name="ends"
          type="datetime-local"
          max="2100-01-01T00:00"
          .value=${this.#first.ends}
      /></label>
      <p class="tools">
        ${Object.entries(ENDS_MINUTES).map(([name, minutes]) => html`<button type="button" @click=${() => fill(minutes)}>${name}</button>`)}
      </p>
    </div>`;
  }

  #pictureField(): TemplateResult {
    const chosen = html`<p class="tools">
      <img class="picture" src="/v1/pictures/${this.picture}" alt="Chosen" />
      <button type="button" @click=${() => (this.picture = '')}>Remove</button>
    </p>`;
    return html`<div>
      <label>Picture (optional)<input type="file" accept="image/*" @change=${this.#upload} /></label>
      ${this.picture && chosen}
      <p role="status">${this.pictureNote}</p>
    </div>`;
  }

  #terms(): TemplateResult {
    const isSingle = this.kind === 'single';
    const earlier = this.about?.markets[0]?.challenge_seconds;
    const usual = (this.#windows.find(([, seconds]) => seconds === earlier) ?? this.#windows[0]!)[1];
    return html`<label ?hidden=${!isSingle}
        >Starting chance of YES, in percent<input
          name="chance"
          inputmode="numeric"
          required
          value="50"
          ?disabled=${!isSingle}
      /></label>
      <label
        >Liquidity in ${playCurrency}: with more, bets move the price less<input
          name="liquidity"
          inputmode="numeric"
          required
          value="2000"
      /></label>
      <label
        >Time to correct a result<select name="window">
          ${repeat(
            this.#windows,
            ([, seconds]) => seconds,
            ([name, seconds]) => html`<option value=${seconds} ?selected=${seconds === usual}>${name}</option>`,
          )}
        </select></label
      >`;
  }

  readonly #upload = async ({ target }: Event): Promise<void> => {
    const field = target as HTMLInputElement;
    if (!field.files?.[0]) return;
    [this.isUploading, this.pictureNote] = [true, 'Sending the picture…'];
    try {
      const content = await shrunk(field.files[0]);
      this.picture = (await post('/v1/moderation/pictures', { content })).picture;
      this.pictureNote = '';
      this.#keep();
    } catch (error) {
      this.pictureNote = sentence(reason(error));
    }
    this.isUploading = false;
    field.value = ''; // so that the same file can be chosen again
  };

  readonly #submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const fields = Object.fromEntries(new FormData(event.currentTarget as HTMLFormElement)) as Record<string, string>;
    const mistake = this.edits ? '' : mistakeIn(fields);
    if (mistake) {
      this.#sender.note = mistake;
      return this.requestUpdate();
    }
    const { title, description, category, ends = this.#first.ends } = fields;
    const texts = Object.entries({ title, description, category, picture: this.picture });
    const first: Record<string, string> = this.edits ? this.#first : {};
    const body = {
      ...Object.fromEntries(texts.filter(([name, text]) => text !== first[name])),
      ...(ends !== first.ends && { closes_at: ends ? new Date(ends).getTime() : 0 }),
      ...(this.edits ? { ...this.#editedAnswers(fields), hide_earlier: 'hide' in fields } : newTerms(fields)),
    };
    this.#keep();
    const detail = await this.#sender.send(this.edits ? `/${this.about!.id}/edit` : '', body);
    if (detail) keepDraft(this.#draftName);
    else this.#keep(); // a failure may have used up the key
    if (detail && this.isConnected) this.dispatchEvent(new CustomEvent('sent', { detail }));
  };

  #editedAnswers(fields: Record<string, string>): object {
    const edited = this.#answers.filter(({ market, title }) => fields[`answer-${market}`] !== title);
    return { answers: edited.map(({ market }) => ({ market, title: fields[`answer-${market}`] })) };
  }
}

const linesOf = (text = ''): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);

function isWholeWithin(text: string, least: number, most: number): boolean {
  const value = read(text) ?? NaN;
  return Number.isInteger(value) && value >= least && value <= most;
}

/** What is wrong with the terms of a new question, if anything. */
function mistakeIn({ answers, chance, liquidity = '' }: Record<string, string>): string {
  const given = linesOf(answers).length;
  if (given > ANSWERS_MAX) return `A question can have up to ${ANSWERS_MAX} answers, and this one has ${given}.`;
  if (chance && !isWholeWithin(chance, 2, 98))
    return 'Under More options, give a starting chance in whole percent, from 2 to 98.';
  if (!isWholeWithin(liquidity, 10, LIQUIDITY_MAX))
    return `Under More options, give the liquidity as a whole number, from 10 to ${count(LIQUIDITY_MAX)}.`;
  return '';
}

const newTerms = ({ answers, chance, liquidity = '', window }: Record<string, string>): object => ({
  answers: linesOf(answers),
  ...(chance && { chance: read(chance) }),
  liquidity: read(liquidity),
  challenge_seconds: Number(window),
});
