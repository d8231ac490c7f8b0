// The dated notes on an event's rules. The rules themselves stay as they were.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { Event, Market } from '../state/contract';
import { linkedText } from '../text/linked-text';
import { allMarkets, nameOf } from '../text/market-words';
import { closing } from '../text/numbers';

export function notesView(event: Event, { notes }: Market): TemplateResult[] {
  const markets = allMarkets(event);
  return notes.map(({ market, added_at: at, text }) => {
    const answer = markets.length > 1 && markets.find(({ id }) => id === market);
    return html`<div class="changes note">
      <small><b>${msg(str`Note on the rules, added ${closing(at)}`)}</b>${answer ? ` · ${nameOf(answer)}` : ''}</small>
      <p class="text">${text === null ? msg('Its text cannot be shown at the moment.') : linkedText(text)}</p>
    </div>`;
  });
}
