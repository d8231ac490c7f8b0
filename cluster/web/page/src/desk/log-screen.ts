import { html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { ask, type Answer } from './desk-requests';
import { Screen } from './desk-views';
import { amount, eventLink, money, table, times } from './desk-words';

@customElement('log-screen')
export class LogScreen extends Screen<Answer<'log'>> {
  protected override load(): Promise<Answer<'log'>> {
    return ask('log');
  }

  protected override show(log: Answer<'log'>): TemplateResult {
    const totals = {
      'Decided by staff in 24 hours': `${amount(log.decided)} of ${money(log.collateral)}`,
      'Given to the maker in 24 hours': `${amount(log.funded)} of ${money(log.maker_budget)}`,
      'The maker’s free cash': money(log.maker_cash),
    };
    const rows = log.acts.map((act) => [
      eventLink(act.event, act.title),
      [act.deed, act.market && `: ${act.market}`, act.times > 1 ? `, ${act.times} times` : ''].join(''),
      act.people.join(' and '),
      times(act.at),
    ]);
    return html`<h1>Who did what</h1>
      <dl class="totals">
        ${Object.entries(totals).map(
          ([name, value]) =>
            html`<div>
              <dt>${name}</dt>
              <dd>${value}</dd>
            </div>`,
        )}
      </dl>
      ${table('The last acts of staff', ['Event', 'What', 'Who', 'When'], rows)}`;
  }
}
