import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { Event, Market, TextChange } from '../state/contract';
import { closing } from '../text/numbers';
import { withMarkup } from '../text/language';

const NAMES = {
  title: msg('title'),
  description: msg('description'),
  rules: msg('rules'),
  source: msg('source'),
  source_url: msg('address of the source'),
} as const;

/** When a text of an event or of any of its answers was last edited, or got a note; 0 if never. */
export const lastEditOf = (event: Event): number =>
  Math.max(
    0,
    ...[event, ...event.markets, ...event.lines].flatMap((one) => one.text_changes.map(({ changed_at: at }) => at)),
    ...[...event.markets, ...event.lines].flatMap(({ notes }) => notes.map(({ added_at: at }) => at)),
  );

/** The last edit that the user has read, on a card or on the event's page, by the event's number. */
export const readEdits = new Map<number, number>();

/** The changes of an event and of all its answers, without those that only repeat the event's. */
function allChanges({ text_changes: own, ...event }: Event): (TextChange & { answer?: string })[] {
  const markets = [...event.markets, ...event.lines];
  const isNew = (one: TextChange): boolean =>
    !own.some(
      ({ field, before, previous }) => field === one.field && before === one.before && previous === one.previous,
    );
  const ofAnswers = markets.flatMap(({ name, text_changes: changes }) =>
    changes.filter(isNew).map((one) => ({ ...one, answer: markets.length > 1 ? name : '' })),
  );
  return [...own, ...ofAnswers];
}

/** Tells traders which texts were edited after trading began, and what they were. */
export function changesView(event: Event, market: Market): TemplateResult | string {
  const changes = allChanges(event);
  const fields = new Set(changes.map(({ field }) => NAMES[field]));
  if (market.rules_changed) fields.add('rules');
  if (!fields.size) return '';
  return html`<details class="changes">
    <summary>${msg(str`Changed since trading began: ${[...fields].join(', ')}`)}</summary>
    ${changes.map(
      ({ field, before, previous, restored, changed_at: at, answer }) =>
        html`<small
            >${withMarkup(str`The ${NAMES[field]} ${answer && html`${withMarkup(str`of ${html`<bdi>${answer}</bdi>`}`)}`} at first, ${restored ? msg('changed back') : msg('last changed')} ${closing(at)}:`)}</small
          >
          <p class="text">${before || msg('None.')}</p>
          ${
            previous === null || previous === before
              ? ''
              : html`<small>${msg('In between:')}</small>
                  <p class="text">${previous || msg('None.')}</p>`
          }`,
    )}
    ${changes.length ? '' : html`<p>${msg('These rules differ from those that were recorded before the market opened.')}</p>`}
  </details>`;
}

/** The rules of an event and of its market. An import gives both one text: after a correction, the old copy is left out. */
export function rulesOf(event: Event, market: Market): string {
  if (market.line) return market.rules; // The event's rules are about who wins the match.
  const changes = [...event.text_changes, ...market.text_changes];
  const replaced = changes.filter(({ field, restored }) => field === 'rules' && !restored).map(({ before }) => before);
  const current = [...new Set([event.rules, market.rules])].filter((text) => text && !replaced.includes(text));
  return (event.markets.length > 1 ? current.join('\n\n') : current.at(-1)) || market.rules || event.rules;
}
