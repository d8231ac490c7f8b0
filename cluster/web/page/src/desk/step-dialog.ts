// One step from its form, through its review, to the signature.
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { ask, person, type Answer, type Question, type Review, type Waiting } from './desk-requests';
import { CHANGED, failure, WorkingView } from './desk-views';
import {
  amount,
  capital,
  counted,
  differenceList,
  duration,
  evidenceList,
  money,
  outcome,
  quotation,
  ruleList,
  table,
  times,
  warningList,
  worded,
} from './desk-words';
import type { StepForm } from './step-forms';

type Subject = { step: StepForm; event: number } | { waiting: Waiting } | { ending: Waiting };

const endName = (waiting: Waiting): string => (waiting.is_own ? 'Withdraw my signature' : 'Refuse');

function nameOf(subject: Subject): string {
  if ('step' in subject) return subject.step.name;
  return 'ending' in subject ? endName(subject.ending) : `Confirm ${subject.waiting.purpose}`;
}

/** The window starts with the last signature, so only the second person can be told a time. */
function payday({ window_seconds: seconds, paid_at: paidAt, people }: Review): TemplateResult | string {
  if (!seconds) return '';
  const when = people.length ? `from now, at about ${times(paidAt)}` : 'after the last signature';
  return html`<li>It is paid ${duration(seconds)} ${when}, unless somebody disputes it</li>`;
}

/** Names in quotes come from the log, and are shown exactly as they are. */
const effect = (line: string): unknown[] =>
  capital(line)
    .split(/(\B'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")/)
    .map((part, index) => (index % 2 ? html`<b><bdi>${part}</bdi></b>` : worded(part)));

function payoutTable({ payouts, total }: Review): TemplateResult | string {
  if (!payouts.length) return '';
  const rows = payouts.map(({ title, price, sides, to_yes: toYes, to_no: toNo }) => [
    `${title || 'An unnamed place'}${sides.length ? ` (Yes is ${sides[0]})` : ''}`,
    price ? html`<b>${outcome(price, sides)}</b>` : outcome(price, sides),
    amount(toYes),
    amount(toNo),
  ]);
  return html`<section>
    <h3>Holders are paid ${money(total)}</h3>
    ${table('Payouts', ['Market', 'Result', `To Yes, ${person.currency}`, `To No, ${person.currency}`], rows)}
  </section>`;
}

function precautions({ halts, disputes }: Review): TemplateResult | string {
  const parts = [halts && `halts ${counted(halts, 'market')}`, disputes && `disputes ${counted(disputes, 'result')}`];
  const words = parts.filter(Boolean).join(' and ');
  return words && html`<p>Your signature ${words} at once. The rest waits for a second person.</p>`;
}

function afterwards({ missing, expires = '', final }: Answer<'sign'>): string {
  const who = missing === 1 ? 'A second person' : `${missing} more operators`;
  if (missing) return `You have signed. ${who} must confirm it by ${times(expires)}.`;
  return final ? `Done. The result is paid at ${times(final)}, unless somebody disputes it.` : 'Done.';
}

@customElement('step-dialog')
export class StepDialog extends WorkingView {
  subject!: Subject;
  @state() private question?: Question;
  @state() private review?: Answer<'plan'>;
  @state() private signed?: Answer<'sign'>;
  @state() private knowsDifferences = false;

  get #step(): StepForm | undefined {
    return 'step' in this.subject ? this.subject.step : undefined;
  }

  protected override firstUpdated(): void {
    this.querySelector('dialog')!.showModal();
    void this.#begin();
  }

  readonly #begin = (): Promise<void> =>
    this.work(async () => {
      const { subject } = this;
      if ('ending' in subject) return;
      if ('waiting' in subject) return this.#show(await ask('read', { id: subject.waiting.id }));
      this.question = await ask('event', { event: subject.event });
      if (!subject.step.fields) await this.#plan(new FormData());
    });

  async #plan(form: FormData): Promise<void> {
    const question = this.question!;
    this.#show(await ask('plan', { wanted: { event: question.event, ...this.#step!.wanted(form, question) } }));
  }

  #show(review: Answer<'plan'>): void {
    [this.review, this.knowsDifferences] = [review, false];
    // Reading starts at the top, and a second Enter must not sign.
    void this.updateComplete.then(() => this.querySelector('h2')!.focus());
  }

  readonly #submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = new FormData(event.target as HTMLFormElement);
    void this.work(() => this.#plan(form));
  };

  readonly #sign = (): Promise<void> =>
    this.work(async () => {
      try {
        this.signed = await ask('sign', { ticket: this.review!.ticket });
      } finally {
        this.review = undefined; // its ticket is used
        dispatchEvent(new Event(CHANGED));
      }
    });

  readonly #close = (): void => this.querySelector('dialog')!.close();

  protected override render(): TemplateResult {
    const { subject, review, signed, question } = this;
    return html`<dialog
      class="panel"
      aria-labelledby="step"
      @cancel=${(event: Event) => this.isBusy && review && event.preventDefault()}
      @close=${() => this.remove()}
    >
      <div class="stack">
        <h2 id="step" tabindex="-1">${nameOf(subject)}</h2>
        <p class="subject" dir="auto">${review?.title || question?.title}</p>
        ${signed ? this.#outcome(signed) : 'ending' in subject ? this.#ending(subject.ending) : html`${this.#form()} ${review && this.#review(review)}`}
      </div>
    </dialog>`;
  }

  #ending({ id, is_own: isOwn, purpose, people }: Waiting): TemplateResult {
    const end = (): Promise<void> =>
      this.work(async () => {
        this.signed = await ask('end', { id, is_own: isOwn }).finally(() => dispatchEvent(new Event(CHANGED)));
      });
    return html`<p>This ends the signature of ${people.join(' and ')} for ${purpose}, so nobody can confirm it.</p>
      <p>Markets that it has halted stay halted until two people open them, because somebody may have read it.</p>
      ${failure(this.trouble)}
      <p class="tools read-first">
        <button @click=${this.#close}>Back</button>
        <button class="main" ?disabled=${this.isBusy} @click=${end}>End the signature</button>
      </p>`;
  }

  /** It stays in the page during the review, so that Back finds what was typed. */
  #form(): TemplateResult {
    const { question, isBusy } = this;
    const fields = question && this.#step?.fields?.(question);
    return html`<form class="fields" ?hidden=${!!this.review} @submit=${this.#submit}>
      ${fields && evidenceList(question)} ${fields} ${failure(this.trouble)}
      <p class="tools">
        <button type="button" @click=${this.#close}>Cancel</button>
        ${
          fields
            ? html`<button class="main" ?disabled=${isBusy}>Review</button>`
            : this.trouble && html`<button type="button" @click=${this.#begin}>Read it again</button>`
        }
      </p>
    </form>`;
  }

  #review(review: Answer<'plan'>): TemplateResult {
    const mustKnow = review.differences.length > 0 && !this.#step?.isUrgent;
    const back = this.#step?.fields ? () => (this.review = undefined) : this.#close;
    return html`${differenceList(review.differences)} ${warningList('Something is missing', review.warnings)}
      ${
        review.people.length
          ? html`<p>Signed by ${review.people.join(' and ')}. Confirm only what you have checked yourself.</p>`
          : ''
      }
      <ul class="effects">
        ${review.effects.map((line) => html`<li>${effect(line)}</li>`)} ${payday(review)}
      </ul>
      ${quotation('Evidence', review.evidence)} ${quotation('Note', review.note)} ${payoutTable(review)}
      ${ruleList(review.rules)} ${precautions(review)}
      ${
        mustKnow
          ? html`<label class="tick"
              ><input
                type="checkbox"
                @change=${({ target }: Event) => (this.knowsDifferences = (target as HTMLInputElement).checked)}
              />I know why the catalogue differs. Only the log counts.</label
            >`
          : ''
      }
      <p class="tools read-first">
        <button ?disabled=${this.isBusy} @click=${back}>Back</button>
        <button class="main" ?disabled=${this.isBusy || (mustKnow && !this.knowsDifferences)} @click=${this.#sign}>
          Sign
        </button>
      </p>`;
  }

  #outcome(signed: Answer<'sign'>): TemplateResult {
    return html`<p class="success" role="status">${afterwards(signed)}</p>
      ${warningList('Something is missing', signed.warnings)}
      <p class="tools"><button @click=${this.#close}>Close</button></p>`;
  }
}

const opening = (subject: Subject) => (): void => document.body.append(Object.assign(new StepDialog(), { subject }));

export const stepButton = (step: StepForm, event: number, look = ''): TemplateResult =>
  html`<button class=${look} @click=${opening({ step, event })}>${step.name}</button>`;

export function waitingButtons(waiting: Waiting): TemplateResult {
  const end = html`<button @click=${opening({ ending: waiting })}>${endName(waiting)}</button>`;
  return waiting.is_own
    ? html`<span class="soft">You have signed</span> ${end}`
    : html`<button class="main" @click=${opening({ waiting })}>Read and confirm</button>
        ${waiting.can_refuse ? end : ''}`;
}
