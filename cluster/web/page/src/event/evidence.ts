// Why a market has its answer: the text whose hash is in the exchange's log.
import { html, type TemplateResult } from 'lit';
import type { Market } from '../state/contract';
import { dollars, figure } from '../text/numbers';
import { visible } from '../text/visible-text';

/** What resolvers write, in the order in which people read it. */
const NAMES: Record<string, string> = {
  price_to_beat: 'Price to beat',
  value: 'Final price',
  start_time: 'Start',
  time: 'End',
  outcome: 'Outcome',
  source: 'Source',
  match: 'Its number for the match',
  rule: 'Rule',
  result: 'A YES share pays',
};

/** The fields of a flat JSON object; none for any other text. */
function fieldsOf(text: string): [string, string][] {
  try {
    const fields: unknown = JSON.parse(text, visible);
    if (!fields || typeof fields !== 'object' || Array.isArray(fields)) return [];
    const entries = Object.entries(fields);
    return entries.every(([, value]) => typeof value === 'string') ? entries : [];
  } catch {
    return [];
  }
}

function write(key: string, value: string): string {
  if (key === 'result') return dollars(value);
  if (key === 'value' || key === 'price_to_beat') return figure(value);
  return key.endsWith('time') ? value.replace(/^([\d-]+)T([\d:.]+)Z$/, '$1 $2 UTC') : value;
}

export function evidenceView({ evidence, up_or_down: isUpOrDown, sides }: Market): TemplateResult | string {
  if (!evidence) return '';
  const fields = new Map(fieldsOf(evidence.text));
  const share = sides?.length ? `A share of ${sides[0]}` : isUpOrDown ? 'An Up share' : 'A YES share';
  const rows = Object.entries(NAMES).filter(([key]) => fields.has(key));
  return html`<section>
    <h2>Evidence</h2>
    ${
      rows.length
        ? html`<dl class="facts">
            ${rows.map(
              ([key, name]) =>
                html`<dt>${name.replace('A YES share', () => share)}</dt>
                  <dd>${write(key, fields.get(key)!)}</dd>`,
            )}
          </dl>`
        : html`<p class="text">${evidence.text}</p>`
    }
    <details class="changes">
      <summary>Check it yourself</summary>
      <small>The exact text</small>
      <p class="text"><code>${evidence.text}</code></p>
      <small>Its BLAKE3 hash, as the exchange's log has it</small>
      <p class="text"><code>${evidence.hash}</code></p>
    </details>
  </section>`;
}
