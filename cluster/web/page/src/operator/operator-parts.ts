// What the daily report and support's screens share.
import { html, type TemplateResult } from 'lit';
import type { Schemas } from '../state/contract';
import { count, dollars, when } from '../text/numbers';

type User = Schemas['UserView'];

export const figure = (name: string, value: unknown): TemplateResult =>
  html`<div>
    <dt>${name}</dt>
    <dd>${value}</dd>
  </div>`;

export const notesView = (notes: string[]): TemplateResult[] =>
  notes.map((note) => html`<p class="note" role="status">${note.charAt(0).toUpperCase()}${note.slice(1)}</p>`);

/** Anybody may choose any free name, so the number always stands before it. */
export const userName = ({ account, wallet, name }: User): TemplateResult =>
  html`<span
    >${account ? `Account ${account}` : `Wallet ${wallet.slice(0, 10)}… without an account`}${name && html` (<bdi>${name}</bdi>)`}</span
  >`;

/** A table that scrolls sideways on a phone. Without rows, it is left out. */
export function table(title: string, head: string[], rows: unknown[][]): TemplateResult | string {
  if (!rows.length) return '';
  return html`<h3>${title}</h3>
    <div class="revenue-table" role="region" aria-label=${title} tabindex="0">
      <table class="wide">
        <thead>
          <tr>
            ${head.map((name) => html`<th>${name}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${rows.map(
            (cells) =>
              html`<tr>
                ${cells.map((cell) => html`<td>${cell}</td>`)}
              </tr>`,
          )}
        </tbody>
      </table>
    </div>`;
}

/** Pairs of counterparties. Each name opens that user. */
export function pairsView(title: string, pairs: Schemas['PairView'][], withOwner: boolean): TemplateResult | string {
  const link = (user: User): TemplateResult => {
    const open = (): unknown => document.querySelector('operator-support')?.find(user.wallet);
    return html`<button class="plain link" @click=${open}>${userName(user)}</button>`;
  };
  const rows = pairs.map((pair) => [
    withOwner
      ? html`${link(pair.owner)} and ${link(pair.peer)}`
      : html`${link(pair.peer)} ${pair.is_flagged ? html`<b class="down">▲ Flagged</b>` : ''}`,
    dollars(pair.volume),
    `${pair.owner_percent}% and ${pair.peer_percent}%`,
    count(pair.trades),
    when(pair.last_at),
  ]);
  return table(title, ['Who', 'Volume', 'Of each one’s volume', 'Trades', 'Last trade'], rows);
}
