// What the desk's screens and its dialog have in common.
import { html, type TemplateResult } from 'lit';
import { state } from 'lit/decorators.js';
import { View } from '../parts/view';
import { sentence, warningList, worded } from './desk-words';

const REFRESH_MS = 10_000;
const PATIENCE_MS = 30_000;
/** The dialog sends this event to the window when something may have been signed. */
export const CHANGED = 'desk-changed';

export const failure = (reason: string): TemplateResult | string =>
  reason && html`<p class="failure" role="alert">${worded(sentence(reason))}</p>`;

/** It does one thing at a time, and says why that has failed. */
export abstract class WorkingView extends View {
  @state() protected isBusy = false;
  @state() protected trouble = '';

  protected async work(job: () => Promise<unknown>): Promise<void> {
    if (this.isBusy) return;
    [this.isBusy, this.trouble] = [true, ''];
    await job().catch((error: Error) => (this.trouble = error.message));
    this.isBusy = false;
  }
}

/** It keeps what it shows up to date, and says so if it cannot. */
export abstract class Screen<T extends { warnings: string[] }> extends View {
  @state() private value?: T;
  @state() private trouble = '';
  #latest = 0;
  #timer?: ReturnType<typeof setTimeout>;

  protected abstract load(): Promise<T>;
  protected abstract show(value: T): unknown;

  /** An answer that was overtaken is dropped. */
  protected readonly reload = async (): Promise<void> => {
    const mine = ++this.#latest;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => (this.trouble = 'the desk or the exchange is not answering'), PATIENCE_MS);
    const answer = await this.load().catch((error: Error) => error);
    if (mine !== this.#latest) return;
    clearTimeout(this.#timer);
    if (answer instanceof Error) this.trouble = answer.message;
    else [this.value, this.trouble] = [answer, ''];
    this.#timer = setTimeout(this.reload, REFRESH_MS);
  };

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener(CHANGED, this.reload);
    void this.reload();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener(CHANGED, this.reload);
    clearTimeout(this.#timer);
    this.#latest++;
  }

  protected override render(): unknown {
    const { value, trouble } = this;
    if (!value)
      return failure(trouble) || html`<div class="bars" role="status" aria-label="Loading"><span></span></div>`;
    return html`${failure(trouble && `what you see may be out of date: ${trouble}`)}
    ${warningList('Something is missing', value.warnings)} ${this.show(value)}`;
  }
}
