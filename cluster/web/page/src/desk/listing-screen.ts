// Lists markets from a form or a file. Both become the rows of a markets file, and get the same preview.
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { choice } from '../parts/tabs';
import { ask, person, type Answer, type PlannedMarket, type Preview } from './desk-requests';
import { failure, WorkingView } from './desk-views';
import {
  amount,
  capital,
  counted,
  duration,
  isZero,
  money,
  price,
  quotation,
  sentence,
  table,
  times,
  warningList,
  worded,
} from './desk-words';
import { utcTime } from './step-forms';

const KINDS = { single: 'Yes or no', exclusive: 'One winner', independent: 'Several winners', file: 'From a file' };
const CELLS = ['event', 'rules', 'category', 'liquidity', 'price', 'fees', 'challenge', 'spare'];
const PRICED_ANSWER = /^(.+?)\s*=\s*([\d.]+\s*%?)\s*$/;
const FIELD_NAMES: Record<string, string> = {
  event: 'Question',
  market: 'Answers',
  price: 'Starting price',
  liquidity: 'The maker may lose',
  spare: 'Places for late teams',
  challenge: 'Challenge window',
};
const TIMES = ['opens', 'starts', 'closes'];
const HEADINGS = ['Market', 'Opens', 'Starts', 'Closes', 'Price', 'Maker may lose', 'Largest bet', 'Fees', 'Window'];

function rowsOf(form: FormData, isExclusive: boolean): Record<string, unknown>[] {
  const shared = {
    ...Object.fromEntries(CELLS.map((name) => [name, form.get(name) ?? ''])),
    ...Object.fromEntries(TIMES.map((name) => [name, utcTime(form, name)])),
    exclusive: isExclusive ? 'yes' : 'no',
    // A file means basis points by a bare number, and this field means percent.
    fees: String(form.get('fees')).replace(/(\d)\s*(?=\/|$)/g, '$1%'),
  };
  const answers = String(form.get('answers') ?? form.get('event')).split('\n');
  return answers
    .filter((answer) => answer.trim())
    .map((answer) => {
      const [, market = answer, price] = (form.has('answers') && PRICED_ANSWER.exec(answer)) || [];
      return { ...shared, market, ...(price && { price }) };
    });
}

/** Names a field where the desk's process names a cell of a file. */
const inWordsOfForm = (text: string): string =>
  text.replace(/the form, line \d+, column (\w+)/gi, (_, column: string) => FIELD_NAMES[column] ?? capital(column));

const inBase64 = (file: File): Promise<string> =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split(',').pop()!);
    reader.onerror = () => reject(new Error('the browser cannot read this file: choose it again'));
    reader.readAsDataURL(file);
  });

const row = (market: PlannedMarket): unknown[] => [
  market.title,
  times(market.opens) || 'now',
  times(market.starts),
  times(market.closes) || 'never',
  market.price ? price(market.price) : '',
  amount(market.liquidity),
  !isZero(market.largest_bet) ? amount(market.largest_bet) : 'no offers',
  market.fees_bps.map((bps) => `${bps / 100}%`).join(' / '),
  duration(market.challenge_seconds),
];

type TextField = 'rules' | 'source' | 'description' | 'terms';

/** Each text appears once, with the markets that have it unless all do. */
function textsOf(markets: PlannedMarket[], field: TextField, heading: string): unknown {
  return [...new Set(markets.map((market) => market[field]))].map((text) => {
    const titles = markets.filter((market) => market[field] === text).map((market) => market.title);
    return quotation(titles.length < markets.length ? `${heading} of ${titles.join(', ')}` : heading, text);
  });
}

const plannedEvent = ({
  title,
  joins,
  is_exclusive: isExclusive,
  spare,
  markets,
}: Preview['events'][number]): TemplateResult =>
  html`<section class="stack panel">
    <h2 dir="auto">${title}</h2>
    ${joins && html`<p class="warning">These markets join event #${joins[0]}, which the log calls “${joins[1]}”.</p>`}
    <p class="soft">
      ${isExclusive ? 'Exactly one answer wins.' : 'Each market is Yes or No by itself.'}
      ${spare ? `It has ${counted(spare, 'hidden place')} for late teams.` : ''}
    </p>
    ${table(title, HEADINGS, markets.map(row))} ${textsOf(markets, 'rules', 'Rules')}
    ${textsOf(markets, 'source', 'Source')} ${textsOf(markets, 'description', 'Description')}
    ${textsOf(markets, 'terms', 'Other terms')}
  </section>`;

const field = (name: string, label: string, hint = ''): TemplateResult =>
  html`<label>${label}<input name=${name} placeholder=${hint} autocomplete="off" /></label>`;

@customElement('listing-screen')
export class ListingScreen extends WorkingView {
  @state() private kind: keyof typeof KINDS = 'single';
  @state() private preview?: Answer<'form'>;

  readonly #submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = new FormData(event.target as HTMLFormElement);
    const file = form.get('file');
    void this.work(async () => {
      this.preview = await (file instanceof File
        ? ask('upload', { name: file.name, content: await inBase64(file) })
        : ask('form', { rows: rowsOf(form, this.kind === 'exclusive') }));
      history.pushState('preview', '');
      scrollTo(0, 0);
    });
  };

  /** The browser's Back leads from the preview to the form, which has kept what was typed. */
  readonly #back = (): void => void (this.preview = undefined);

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener('popstate', this.#back);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener('popstate', this.#back);
  }

  readonly #publish = (): Promise<void> =>
    this.work(async () => {
      try {
        const { events = [] } = await ask('sign', { ticket: this.preview!.ticket });
        location.hash = events.length === 1 ? `/events/${events[0]}` : '/markets';
      } catch (error) {
        this.preview = undefined;
        throw new Error(`${sentence((error as Error).message)} Preview it again: nothing is listed twice`);
      }
    });

  protected override render(): TemplateResult {
    const { kind, preview, isBusy } = this;
    return html`<h1>${preview ? 'Preview' : 'List markets'}</h1>
      <form class="fields" ?hidden=${!!preview} @submit=${this.#submit}>
        ${choice('kind', 'What to list', KINDS, kind, (chosen) => (this.kind = chosen))}
        ${
          kind === 'file'
            ? html`<label>A markets file, as CSV or TOML<input type="file" name="file" required /></label>
                <small>It has a row for each market, with columns such as event, market, closes and rules.</small>`
            : this.#fields()
        }
        ${failure(inWordsOfForm(this.trouble))}
        <p class="tools"><button class="main" ?disabled=${isBusy}>Preview</button></p>
      </form>
      ${preview && this.#preview(preview)}`;
  }

  #fields(): TemplateResult {
    const isSingle = this.kind === 'single';
    return html`<label>Question<input name="event" required autocomplete="off" /></label>
      ${isSingle ? '' : html`<label>Answers, one a line<textarea name="answers" rows="4" required></textarea></label><small>For a starting price, write a line such as “Owls = 40%”.</small>`}
      <label>Rules<textarea name="rules" rows="4" required></textarea></label>
      <div class="pairs">
        <label>Closes (UTC)<input type="datetime-local" name="closes" required /></label>
        <label>The match starts (UTC), if it is one<input type="datetime-local" name="starts" /></label>
        <label>Opens (UTC), if not now<input type="datetime-local" name="opens" /></label>
        ${field('category', 'Category')}
        ${field('liquidity', `The maker may lose, in ${person.currency} a market`, '0')}
        ${isSingle ? field('price', 'Starting price', '0.50') : ''}
        ${this.kind === 'exclusive' ? field('spare', 'Places for late teams, in a tournament') : ''}
        ${field('fees', 'Fees of takers / makers, in percent', '0 / 0')} ${field('challenge', 'Challenge window', '1h')}
      </div>`;
  }

  #preview({ summary, notes, warnings, events, cash }: Answer<'form'>): TemplateResult {
    return html`<p role="status">${worded(sentence(summary))}</p>
      ${!isZero(cash) ? html`<p>The maker needs ${money(cash)} of cash for these markets. The largest bet is what fills at once, and it moves the price by about 10 cents. More liquidity allows larger bets.</p>` : ''}
      ${warningList('Read this first', [...notes, ...warnings].map(inWordsOfForm))} ${events.map(plannedEvent)}
      <p>Rules cannot be changed later, and neither can the maker’s terms.</p>
      <p class="tools read-first">
        <button ?disabled=${this.isBusy} @click=${() => history.back()}>Back</button>
        <button class="main" ?disabled=${this.isBusy || !events.length} @click=${this.#publish}>
          ${this.isBusy ? 'Listing…' : 'Sign and list'}
        </button>
      </p>`;
  }
}
