// Tells holders that the rules of their markets have got a note, until they dismiss it.
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { redrawNow } from '../parts/view';
import { exchange } from '../state/exchange';
import { listIn, stored } from '../state/storage';
import { eventPath } from './routes';

const SEEN = 'seen notes';
const MOST_REMEMBERED = 200;
const MOST_SHOWN = 3;

export function noteNotices(): TemplateResult[] {
  const held = exchange.positions.filter(({ yes, no }) => Number(yes) || Number(no)).map(({ market }) => market);
  void exchange.learn(held).catch(() => undefined);
  const seen = listIn<string>(stored[SEEN]);
  const notices = new Map<string, TemplateResult>();
  for (const market of held.map((id) => exchange.markets.get(id))) {
    const note = market?.result === null && market.notes.at(-1);
    const name = note && `${market.event} ${note.hash.slice(0, 16)}`;
    if (!name || seen.includes(name)) continue;
    const dismiss = (): void => {
      stored[SEEN] = JSON.stringify([...seen, name].slice(-MOST_REMEMBERED));
      redrawNow();
    };
    notices.set(
      name,
      html`<div class="panel">
        <p>
          <b>${msg('The rules of a question that you hold have a new note')}</b>
          <a href=${eventPath(String(market.event), { market: market.id })} @click=${dismiss}>${market.event_name}</a>
        </p>
        <button class="close" aria-label=${msg('Dismiss')} @click=${dismiss}>✕</button>
      </div>`,
    );
  }
  return [...notices.values()].slice(0, MOST_SHOWN);
}
