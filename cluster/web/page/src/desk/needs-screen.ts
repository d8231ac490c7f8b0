// The first screen: what needs a person now, with the buttons that settle it.
import { html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { ask, person, type Answer, type Need } from './desk-requests';
import { Screen } from './desk-views';
import { amount, eventLink, money, sentence, times } from './desk-words';
import { stepButton, waitingButtons } from './step-dialog';
import { STEPS, type StepForm } from './step-forms';

const KINDS: Record<Need['kind'], [name: string, ...steps: StepForm[]]> = {
  waiting: ['To confirm'],
  disputed: ['Disputed', STEPS.winner, STEPS.void],
  past_end: ['Past its end', STEPS.winner, STEPS.void],
  silent_feed: ['Silent feed', STEPS.winner, STEPS.void],
  halted: ['Halted', STEPS.open, STEPS.winner],
  maker_paused: ['No maker', STEPS.resume],
  maker_cash: ['Maker’s cash'],
};

function tools(need: Need): unknown {
  if (need.is_for_operators && person.is_staff) return html`<span class="soft">For operators</span>`;
  if (need.waiting) return waitingButtons(need.waiting);
  const [, ...steps] = KINDS[need.kind];
  return (need.has_eliminations ? [STEPS.out, STEPS.back, ...steps] : steps).map((step, index) =>
    stepButton(step, need.event, index ? '' : 'main'),
  );
}

/** Selects the command before the button and copies it. */
async function copy({ currentTarget }: Event): Promise<void> {
  const command = (currentTarget as HTMLElement).previousElementSibling!;
  getSelection()?.selectAllChildren(command);
  await navigator.clipboard.writeText(command.textContent);
}

/** The desk holds no wallet, so the money comes from an operator's own. */
function deposit(missing: string, maker: string): TemplateResult {
  if (person.is_staff) return html`<p>Ask an operator to deposit ${money(missing)}. Their desk shows how.</p>`;
  return html`<p>It needs a deposit of ${money(missing)}. Test and play money arrive by themselves. With real money:</p>
    <ol class="how">
      <li>Put that sum, and a little ETH for gas, into a wallet of your own whose key is in the file wallet.key.</li>
      <li>
        Run this, which pays for the maker’s wallet:
        <code>quorumbook account deposit ${maker} ${amount(missing).replaceAll(',', '')} --wallet wallet.key</code>
        <button @click=${copy}>Copy</button>
      </li>
      <li>Wait until the deposit is final on the chain. The maker then quotes, and this row goes away.</li>
    </ol>`;
}

const row = (need: Need, maker: string): TemplateResult =>
  html`<li class="need">
    <b>${KINDS[need.kind][0]}</b>
    <div>
      ${need.event ? eventLink(need.event, need.title) : ''}
      <p>${sentence(times(need.text))}</p>
      ${need.kind === 'maker_cash' ? deposit(need.missing_cash, maker) : ''}
    </div>
    <p class="tools">${tools(need)}</p>
  </li>`;

@customElement('needs-screen')
export class NeedsScreen extends Screen<Answer<'needs'>> {
  protected override load(): Promise<Answer<'needs'>> {
    return ask('needs');
  }

  protected override show({ needs, total, maker }: Answer<'needs'>): TemplateResult {
    const key = (need: Need): string => `${need.kind} ${need.event} ${need.waiting?.id}`;
    return html`<h1>What needs a person now</h1>
      <ul>
        ${repeat(needs, key, (need) => row(need, maker))}
      </ul>
      ${total ? '' : html`<p class="empty">Nothing needs a person now.</p>`}
      ${total > needs.length ? html`<p class="soft">These are the first ${needs.length} of ${total}.</p>` : ''}`;
  }
}
