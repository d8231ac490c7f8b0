// The history of an account: one row for each fill, ended order, payout, refund or transfer.
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { Activity } from '../state/contract';
import { grouped } from '../parts/grouped';
import { bare, gain, playCurrency, when, wholeCents } from '../text/numbers';
import { type Cancellation, paymentsOf } from '../state/cancellations';
import './profit-chart';
import './settlement-link';
import { entryView, refundView } from './entry-words';
import { joined } from '../state/record';

/** An order that meets several offers at once is one row. Its later fills have rows of their own. */
const rowsOf = (entries: Activity[]): Activity[] =>
  grouped(entries, (entry) =>
    entry.kind === 'fill' && entry.order_id ? `${entry.order_id} ${entry.time}` : entry,
  ).map(joined);

/** A withdrawal has the figure that arrives. An agent's entries change only the agent's cash. */
function changeView({ kind, amount, agent }: Activity): TemplateResult | string {
  if (kind === 'order_ended') return '';
  const { text } = gain(kind === 'withdrawal' && Number(amount) < 0 ? -wholeCents(-amount) : amount, bare);
  return agent ? html`${text}<small>${msg('agent’s cash')}</small>` : text;
}

export function activityView(entries: Activity[], cancellations: Cancellation[]): TemplateResult {
  const payments = paymentsOf(cancellations, entries);
  if (!entries.length)
    return html`<p class="empty">
      ${playCurrency ? msg('Nothing yet. Every trade, payout and grant is shown here.') : msg('Nothing yet. Every trade, payout, deposit and withdrawal is shown here.')}
    </p>`;
  return html`<table class="wide">
      <thead>
        <tr>
          <th>${msg('What')}</th>
          <th>${msg('Change')}</th>
        </tr>
      </thead>
      <tbody>
        ${rowsOf(entries).map(
          (entry) =>
            html`<tr>
              <td>
                ${payments.has(entry) ? refundView(payments.get(entry)!) : entryView(entry)}<small>${when(entry.time)}</small>${entry.kind === 'fill' && !entry.agent && entry.order_id ? html`<settlement-link order=${entry.order_id}></settlement-link>` : ''}
              </td>
              <td>${changeView(entry)}</td>
            </tr>`,
        )}
      </tbody>
    </table>
    <p class="links"><a href="/account">${msg('Download the statement on your account’s page')}</a></p>`;
}
