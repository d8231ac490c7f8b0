import { msg, str } from '@lit/localize';
import { html, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { type Agent, agents, type AgentTerms, isRunning, nameOf, startAgent, vacancy } from './agents';
import { isBudget, loadApprovals } from '../wallet/approvals';
import { exchange } from '../state/exchange';
import { amountHint, currencyName, dollars, read, typed } from '../text/numbers';
import { chainApprovalView } from '../wallet/chain-approvals';
import { View } from '../parts/view';
import { currentWallet, walletTrouble } from '../wallet/wallet';

const TURNOVER = 5;
const HOURS_MAX = 24 * 366;
const NAME_MAX = 64;

/** Creates an agent, or starts `ended` again. Its event `key` has the new key, and `cancel` says that `ended` stays so. */
@customElement('agent-form')
export class AgentForm extends View {
  @property({ attribute: false }) ended?: Agent;
  @state() private name = '';
  @state() private amount = '50';
  @state() private hours = '24';
  @state() private budget?: string; // follows the amount until it is changed
  @state() private waits = '';
  @state() private trouble = '';

  protected override willUpdate(changes: PropertyValues<this>): void {
    if (changes.has('ended')) this.name = this.ended ? nameOf(this.ended) : '';
  }

  get #budget(): string {
    const amount = read(this.amount);
    return this.budget ?? (amount ? typed(TURNOVER * amount) : '');
  }

  /** The terms, or what is missing. */
  #terms(): AgentTerms | string {
    const [name, amount, hours, budget] = [this.name.trim(), read(this.amount), read(this.hours), read(this.#budget)];
    if (!currentWallet()) return msg('Open the wallet first');
    if (!name) return msg('Enter a name');
    if (/^\d+$/.test(name)) return msg('Use a letter in the name');
    if (agents()?.some((one) => isRunning(one) && nameOf(one) === name)) return msg('An agent has this name');
    if (!amount) return amountHint(this.amount);
    if (amount > Number(exchange.balances?.cash ?? Infinity)) return msg('Not enough cash');
    if (!hours || hours > HOURS_MAX) return msg(str`Enter up to ${HOURS_MAX} hours`);
    if (!isBudget(amount) || (budget && !isBudget(budget))) return msg('This amount is too small or too large.');
    return budget ? { name, amount, hours, budget } : msg('Enter a budget');
  }

  protected override render(): TemplateResult {
    const terms = this.#terms();
    const field = (name: 'name' | 'amount' | 'hours' | 'budget', label: string, hint: string): TemplateResult =>
      html`<div>
        <label for="agent-${name}"><b>${label}</b></label>
        <input
          type="text"
          id="agent-${name}"
          aria-describedby="agent-${name}-hint"
          inputmode=${name === 'name' ? 'text' : 'decimal'}
          maxlength=${NAME_MAX}
          autocomplete="off"
          .value=${name === 'budget' ? this.#budget : this[name]}
          ?disabled=${Boolean(this.waits)}
          @input=${({ target }: InputEvent) => (this[name] = (target as HTMLInputElement).value)}
        />
        <small id="agent-${name}-hint">${hint}</small>
      </div>`;
    return html`<form class="panel money" aria-labelledby="agent-form" @submit=${this.#submit}>
      <h2 id="agent-form">${this.ended ? msg(str`Start ${nameOf(this.ended)} again`) : msg('New agent')}</h2>
      ${field('name', msg('Name'), msg('Such as “scout”. Other traders don’t see it.'))}
      ${field('amount', msg(str`Amount in ${currencyName()}`), msg('Moves from your cash to the agent. It cannot lose more.'))}
      ${field('hours', msg('Hours until it ends'), msg('Then its orders are cancelled, and its cash returns.'))}
      ${field('budget', msg(str`Budget in ${currencyName()} a day`), msg('The most that it may buy for. Selling never counts.'))}
      ${chainApprovalView()}
      <div>
        <button class="main" ?disabled=${Boolean(this.waits) || typeof terms === 'string'}>
          ${this.waits || (typeof terms === 'string' ? terms : msg(str`Sign and give it ${dollars(terms.amount)}`))}
        </button>
        ${this.ended ? html`<button type="button" @click=${() => this.dispatchEvent(new Event('cancel'))}>${msg('Cancel')}</button>` : ''}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`;
  }

  readonly #submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const terms = this.#terms();
    if (typeof terms === 'string' || this.waits) return;
    this.waits = msg('Confirm in your wallet');
    this.trouble = '';
    try {
      const ended = agents()?.find((one) => one.slot === this.ended?.slot) ?? vacancy(); // with the keys that it has now
      const sent = (): void => void (this.waits = msg('The network confirms, as for a deposit'));
      const detail = await startAgent(currentWallet()!, terms, ended, sent);
      this.name = '';
      this.budget = undefined;
      this.dispatchEvent(new CustomEvent('key', { detail }));
    } catch (error) {
      await loadApprovals().catch(() => undefined);
      const hasCash = agents()?.some((one) => isRunning(one) && nameOf(one) === terms.name);
      const next = hasCash
        ? ` ${msg(str`${terms.name} has its cash. Choose “New key” to finish, or “Stop” to get it back.`)}`
        : '';
      this.trouble = walletTrouble(error) + next;
    }
    this.waits = '';
  };
}
