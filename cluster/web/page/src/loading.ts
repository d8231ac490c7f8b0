import { html, type TemplateResult } from 'lit';
import { reason } from './api';
import { redraw } from './view';

/** Holds the place of what is on its way. */
export const bars = (rows: number): TemplateResult =>
  html`<div class="bars" role="status" aria-label="Loading">
    ${Array.from({ length: rows }, () => html`<span></span>`)}
  </div>`;

/** Something that was asked for: there, on its way, or failed. */
export class Loading<T> {
  value?: T;
  #trouble = '';
  #hasFailed = false;
  #latest = 0;

  constructor(private readonly load: () => Promise<T>) {}

  /** Whether the value is there, and the last request has not failed. */
  get isKnown(): boolean {
    return this.value !== undefined && !this.#hasFailed;
  }

  /** Asks, or asks again; what was there stays until the answer comes. An answer that was overtaken is dropped. */
  async start(): Promise<void> {
    const mine = ++this.#latest;
    this.#trouble = '';
    try {
      const value = await this.load();
      if (mine === this.#latest) this.value = value;
    } catch (error) {
      if (mine === this.#latest) this.#trouble = reason(error);
    }
    if (mine === this.#latest) this.#hasFailed = Boolean(this.#trouble);
    redraw();
  }

  /** Shows the value, grey bars in its place, or why it is not there. */
  show(view: (value: T) => TemplateResult, rows = 5): TemplateResult {
    if (this.#trouble) {
      return html`<div class="empty" role="alert">
        <p>This did not load. Your money and orders are safe.</p>
        <small>${this.#trouble}</small>
        <p><button type="button" @click=${() => this.start()}>Try again</button></p>
      </div>`;
    }
    if (this.value !== undefined) return view(this.value);
    return bars(rows);
  }
}
