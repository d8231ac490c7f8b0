// Parts of the page that are loaded on demand. An upgrade renames them, and browsers remember a failed import.
// So only a reload helps. The user starts it, because it clears what was typed.
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { bars } from './loading';
import { redrawNow } from './view';

export const MISSING = msg('A part of this page did not load. Load the page again.');
const parts = new Map<string, 'loading' | 'loaded' | 'failed'>();
let isIncomplete = false;

/** Wraps every `import()`. If it fails, the page says so and offers a reload. */
export const onDemand = <T>(part: Promise<T>): Promise<T> =>
  part.catch((cause) => {
    isIncomplete = true;
    redrawNow();
    throw new Error(MISSING, { cause });
  });

/** Shows `view` once its code has come. */
export function lazyView(
  name: string,
  load: () => Promise<unknown>,
  view: () => TemplateResult,
): TemplateResult | string {
  if (!parts.has(name)) {
    parts.set(name, 'loading');
    onDemand(load())
      .then(
        () => parts.set(name, 'loaded'),
        () => parts.set(name, 'failed'),
      )
      .finally(redrawNow);
  }
  return parts.get(name) === 'loaded' ? view() : parts.get(name) === 'loading' ? bars(1) : '';
}

export const reloadNotice = (): TemplateResult | string =>
  isIncomplete
    ? html`<div class="panel">
        <p>
          <b>${msg('A part of this page did not load')}</b> ${msg('There is a new version, or the connection broke.')}
        </p>
        <button class="main" @click=${() => location.reload()}>${msg('Reload')}</button>
      </div>`
    : '';
