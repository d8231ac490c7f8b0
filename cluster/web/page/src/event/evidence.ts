// Why a market has its answer: the text whose hash is in the exchange's log.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { Market } from '../state/contract';
import { sideName } from '../text/market-words';
import { dollars, figure } from '../text/numbers';
import { visible } from '../text/visible-text';
import { outcomeWords } from '../text/generated';
import { linkedText } from '../text/linked-text';

/** What resolvers write, in the order in which people read it. */
const NAMES: Record<string, string> = {
  price_to_beat: msg('Price to beat'),
  range: msg('Range'),
  value: msg('Final price'),
  start_time: msg('Start'),
  time: msg('End'),
  outcome: msg('Outcome'),
  source: msg('Source'),
  match: msg('Its number for the match'),
  rule: msg('Rule'),
  result: msg('A YES share pays'),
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
  if (key === 'outcome') return outcomeWords(value);
  if (key === 'value' || key === 'price_to_beat') return figure(value);
  return key.endsWith('time') ? value.replace(/^([\d-]+)T([\d:.]+)Z$/, '$1 $2 UTC') : value;
}

export function evidenceView(market: Market): TemplateResult | string {
  const { evidence, up_or_down: isUpOrDown, sides } = market;
  if (!evidence) return '';
  const fields = new Map(fieldsOf(evidence.text));
  const pays = sides?.length
    ? msg(str`A share of ${sideName(market, 'yes')} pays`)
    : isUpOrDown
      ? msg('An Up share pays')
      : msg('A YES share pays');
  const rows = Object.entries(NAMES).filter(([key]) => fields.has(key));
  return html`<section>
    <h2>${msg('Evidence')}</h2>
    ${
      rows.length
        ? html`<dl class="facts">
            ${rows.map(
              ([key, name]) =>
                html`<dt>${key === 'result' ? pays : name}</dt>
                  <dd>${linkedText(write(key, fields.get(key)!))}</dd>`,
            )}
          </dl>`
        : html`<p class="text">${linkedText(evidence.text)}</p>`
    }
    <details class="changes">
      <summary>${msg('Check it yourself')}</summary>
      <small>${msg('The exact text')}</small>
      <p class="text"><code>${evidence.text}</code></p>
      <small>${msg("Its BLAKE3 hash, as the exchange's log has it")}</small>
      <p class="text"><code>${evidence.hash}</code></p>
    </details>
  </section>`;
}
