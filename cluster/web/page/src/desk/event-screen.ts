// One event, or a match with its lines, and every step that can be taken there.
import { html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { ask, person, type Answer, type Market } from './desk-requests';
import { Screen } from './desk-views';
import {
  amount,
  capital,
  counted,
  differenceList,
  outcome,
  price,
  evidenceList,
  ruleList,
  table,
  times,
} from './desk-words';
import { stepButton, waitingButtons } from './step-dialog';
import { STEPS } from './step-forms';

const HEADINGS = ['Market', 'Stage', 'Result', 'Last price', 'Maker may lose', 'Next'];

function next({ final, starts, closes }: Market): string {
  if (final) return `paid ${times(final)}`;
  return [starts && `starts ${times(starts)}`, closes && `closes ${times(closes)}`].filter(Boolean).join(', ');
}

const row = (market: Market): unknown[] => [
  market.title,
  ['paused', 'final'].includes(market.stage) && market.state !== 'resolved'
    ? `${market.stage} (${market.state})`
    : market.stage,
  market.result === null ? '' : outcome(market.result, market.sides),
  market.last_price ? price(market.last_price) : '',
  market.is_maker_out ? 'is out' : amount(market.liquidity),
  next(market),
];

@customElement('event-screen')
export class EventScreen extends Screen<Answer<'event'>> {
  event!: number;

  protected override load(): Promise<Answer<'event'>> {
    return ask('event', { event: this.event });
  }

  protected override show(question: Answer<'event'>): TemplateResult {
    const { event, spare, of_staff: ofStaff } = question;
    const mayAct = ofStaff || !person.is_staff;
    const steps = Object.values(STEPS).filter((step) => mayAct && step.isOffered(question));
    return html`<header>
        <h1 dir="auto">${question.title}</h1>
        <p class="soft">
          Event #${event}, run by ${ofStaff ? 'staff' : 'operators'}.
          ${spare ? `It has ${counted(spare, 'hidden place')} for late teams.` : ''}
        </p>
      </header>
      ${differenceList(question.differences)}
      ${question.waiting.map(
        (waiting) =>
          html`<p class="bar panel">
            ${capital(waiting.purpose)} by ${waiting.people.join(' and ')} waits for a second person.
            <span class="tools">${waitingButtons(waiting)}</span>
          </p>`,
      )}
      <p class="tools">${steps.map((step) => stepButton(step, event, step === STEPS.winner ? 'main' : ''))}</p>
      <h2 class="hidden">Markets and rules</h2>
      ${table('Markets', HEADINGS, question.markets.map(row))} ${evidenceList(question)} ${ruleList(question.rules)}`;
  }
}
