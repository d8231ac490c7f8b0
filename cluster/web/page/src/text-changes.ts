import { html, type TemplateResult } from 'lit';
import type { Event, Market } from './contract';
import { closing } from './numbers';

const NAMES = {
  title: 'title',
  description: 'description',
  rules: 'rules',
  source: 'source',
  source_url: 'address of the source',
} as const;

/** Tells traders which texts are no longer those with which trading began, and what they were. */
export function changesView(event: Event, market: Market): TemplateResult | string {
  const changes = [...event.text_changes, ...market.text_changes];
  const fields = new Set(changes.map(({ field }) => NAMES[field]));
  if (market.rules_changed) fields.add('rules');
  if (!fields.size) return '';
  return html`<details class="changes">
    <summary>Changed since trading began: ${[...fields].join(', ')}</summary>
    ${changes.map(
      ({ field, before, changed_at: at }) =>
        html`<small>The ${NAMES[field]} at first, last changed ${closing(at)}:</small>
          <p class="text">${before || 'None.'}</p>`,
    )}
    ${changes.length ? '' : html`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`;
}

/** The rules of an event and of its market. An import gives both one text: after a correction, the old copy is left out. */
export function rulesOf(event: Event, market: Market): string {
  const changes = [...event.text_changes, ...market.text_changes];
  const replaced = changes.filter(({ field }) => field === 'rules').map(({ before }) => before);
  const current = [...new Set([event.rules, market.rules])].filter((text) => text && !replaced.includes(text));
  return (event.markets.length > 1 ? current.join('\n\n') : current.at(-1)) || market.rules || event.rules;
}
