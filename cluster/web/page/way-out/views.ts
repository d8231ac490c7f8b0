// The parts of the page that only show something.
import { html, type TemplateResult } from 'lit';
import type { Holdings, Position } from './holdings';
import { linkTo, networkName, type Place } from './place';
import { fileName, type Wanted } from './proofs';
import { date, msg, shares, str, usdc } from './words';

const FIRST_PARLAY = 1n << 29n;
const POSITIONS_SHOWN = 50;

export const paragraphs = (lines: string[]): TemplateResult[] => lines.map((line) => html`<p>${line}</p>`);

export const placeView = ({ chain, vault }: Place, owner: string): TemplateResult =>
  html`<p>${str`Vault on ${networkName(chain)}`}<br /><code translate="no">${vault}</code></p>
    ${owner ? html`<p>${msg('Your wallet')}<br /><code translate="no">${owner}</code></p>` : ''}`;

/** What has become of the vault. */
export function vaultNews({ frozenAt, lastBatchAt, moveAt, successor }: Holdings, { chain }: Place): unknown {
  if (successor)
    return html`<p>
      ${msg('This vault was ended for a planned move. Your cash goes to the next vault, unless you take it out first.')}
      <a href=${linkTo({ chain, vault: successor })}>${msg('Look for your money in the next vault')}</a>
    </p>`;
  const lines = frozenAt
    ? [
        str`The vault has been frozen since ${date(frozenAt)}.`,
        lastBatchAt
          ? str`You get your balance of ${date(lastBatchAt)}, and later deposits. Later trades are void.`
          : '',
      ]
    : [
        lastBatchAt ? str`The exchange last settled with the vault on ${date(lastBatchAt)}.` : '',
        moveAt ? str`It plans to move all cash to another vault, from ${date(moveAt)}.` : '',
      ];
  return html`<p>${lines.join(' ')}</p>`;
}

export const proofsHelp = (wanted: Wanted, pick: (event: Event) => void): TemplateResult =>
  html`<p>
      ${msg('The vault needs a proof of your cash and positions. Anybody with a computer can write the proofs of all owners, with Quorumbook and this command:')}
    </p>
    <p><code translate="no">quorumbook settlement rescue way-out --vault ${wanted.place.vault} --rpc URL</code></p>
    <p>
      ${msg('Ask in the exchange’s community for the file below. This page checks it. Take only that file: never connect your wallet to a stranger’s page, even if it looks like this one.')}
    </p>
    <label>
      <b>${str`Choose the file proofs/${fileName(wanted)}`}</b>
      <input type="file" accept=".json,application/json" @change=${pick} />
    </label>`;

function positionNote({ splitAt, signed }: Position, hasFallbackPrices: boolean): string {
  if (signed) return str`Its signed result counts from ${date(signed.readyAt)}.`;
  if (!splitAt) return msg('It has its result.');
  return hasFallbackPrices
    ? str`No result yet. Its fallback price pays this from ${date(splitAt)}.`
    : str`No result yet. An even split pays this from ${date(splitAt)}.`;
}

function positionRow({ market, lots, payout }: Position, note: string): TemplateResult {
  const name =
    market >= FIRST_PARLAY
      ? str`Parlay ${market}`
      : lots > 0n
        ? str`Market ${market}: ${shares(lots)} YES`
        : str`Market ${market}: ${shares(-lots)} NO`;
  return row(name, payout, note);
}

const row = (name: string, amount: bigint, note = ''): TemplateResult =>
  html`<li><span>${name}</span><b>${usdc(amount)}</b>${note && html`<small>${note}</small>`}</li>`;

export function holdingsView({
  cash,
  withdrawals,
  positions,
  frozenAt,
  hasFallbackPrices,
}: Holdings): TemplateResult | string {
  if (!cash && !withdrawals.length && !positions.length) return '';
  const more = positions.length - POSITIONS_SHOWN;
  const noteOf = ({ isCancelled, payableAt }: Holdings['withdrawals'][number]): string =>
    isCancelled ? msg('Cancelled. The money is still yours.') : frozenAt ? '' : str`Payable from ${date(payableAt)}`;
  return html`<section>
    <h2>${msg('Yours in the vault')}</h2>
    <ul>
      ${cash ? row(msg('Cash'), cash) : ''} ${withdrawals.map((one) => row(msg('Withdrawal'), one.amount, noteOf(one)))}
      ${positions.slice(0, POSITIONS_SHOWN).map((position) => positionRow(position, positionNote(position, hasFallbackPrices)))}
    </ul>
    ${more > 0 ? html`<small>${str`More positions: ${more}`}</small>` : ''}
  </section>`;
}
