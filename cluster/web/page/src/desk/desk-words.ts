// Amounts, times and checked texts as the desk shows them. All times are in UTC, as in what people sign.
import { html, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { linkedText } from '../text/linked-text';
import { person, type Question, type RuleText } from './desk-requests';

export const WHOLE_PRICE = 10_000;

/** It drops only zeros, so the amount stays exact. */
export const amount = (text: string): string => text.replace(/(\.\d\d\d*?)0+$/, '$1');
export const isZero = (text: string): boolean => !/[1-9]/.test(text);
export const money = (text: string): string => `${amount(text)} ${person.currency}`;
export const price = (units: number): string => amount((units / WHOLE_PRICE).toFixed(4));
export const counted = (count: number, noun: string): string =>
  `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;
export const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
export const sentence = (text: string): string => capital(text).replace(/[^.?!]$/, '$&.');

/** Shortens the times in a text of the desk's process. */
export const times = (text: string): string =>
  text.replace(/(\d{4}-\d\d-\d\d)T(\d\d:\d\d):\d\d(\.\d+)?Z/g, '$1 $2 UTC');

/** Returns a text of the desk's process, which also writes for terminals, as a page shows it. */
export const worded = (text: string): unknown[] =>
  times(text)
    .split(/`([^`]+)`/)
    .map((part, index) =>
      index % 2 ? html`<code>${part}</code>` : part.replace(/\b\d+\.\d{4}(\d\d)?(?= |,|\.?$)/g, amount),
    );

export function duration(seconds: number): string {
  if (seconds % 60) return counted(seconds, 'second');
  return seconds % 3_600 ? counted(seconds / 60, 'minute') : counted(seconds / 3_600, 'hour');
}

export const outcome = (units: number, [yes = 'Yes', no = 'No']: string[]): string =>
  units === WHOLE_PRICE ? yes : units === 0 ? no : `${price(units)} for ${yes}`;

export const warningList = (
  heading: string,
  lines: string[],
  show: (line: string) => unknown = (line) => worded(capital(line)),
): TemplateResult | string =>
  lines.length
    ? html`<section class="warning" role="alert">
        <b>${heading}</b>
        <ul>
          ${lines.map((line) => html`<li>${show(line)}</li>`)}
        </ul>
      </section>`
    : '';

export const differenceList = (lines: string[]): TemplateResult | string =>
  warningList('The catalogue differs from the log', lines, String);

/** Other people's text, in a frame that it cannot leave. */
export const quotation = (heading: string, text: string): TemplateResult | string =>
  text &&
  html`<section>
    <h3>${heading}</h3>
    <blockquote dir="auto">${linkedText(text)}</blockquote>
  </section>`;

export const evidenceList = ({ evidence, reasons }: Question): unknown => [
  evidence.map((text) => quotation('Evidence of a result that is not final', text)),
  warningList('Reasons for disputes, from the catalogue and not confirmed by the log', reasons, String),
];

export const ruleList = (rules: RuleText[]): unknown =>
  rules.map(([label, text]) => quotation(capital(times(label)), text));

export const table = (label: string, headings: string[], rows: unknown[][]): TemplateResult =>
  html`<table aria-label=${label}>
    <thead>
      <tr>
        ${headings.map((heading) => html`<th scope="col">${heading}</th>`)}
      </tr>
    </thead>
    <tbody>
      ${rows.map(
        (cells) =>
          html`<tr>
            ${cells.map((cell, index) => html`<td data-label=${headings[index]!} class=${cell === '' ? 'blank' : ''}><bdi>${cell}</bdi></td>`)}
          </tr>`,
      )}
    </tbody>
  </table>`;

/** A link is replaced when its row gets another event, so that a click never lands on one that has just changed. */
export const eventLink = (event: number, title: string): unknown =>
  keyed(event, html`<a href="#/events/${event}" dir="auto">${title || `Event ${event}`}</a>`);
