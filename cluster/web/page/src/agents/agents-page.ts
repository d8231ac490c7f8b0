import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { repeat } from 'lit/directives/repeat.js';
import './agent-bets';
import './agent-form';
import './agent-setup';
import { type Agent, agents, hasShares, isRunning, nameOf, type NewKey, removeAgent, replaceKey } from './agents';
import { attemptWords, reasonWords } from './refusal-words';
import { askFirst } from '../parts/confirmation';
import { get, reason } from '../state/api';
import { endApproval, loadApprovals } from '../wallet/approvals';
import type { Schemas } from '../state/contract';
import { exchange } from '../state/exchange';
import { bars } from '../parts/loading';
import { closing, dollars, gain, playCurrency, shares, when, dollarsDown } from '../text/numbers';
import { sentence } from '../ticket/order-words';
import { entitle } from '../frame/routes';
import { View } from '../parts/view';
import { isInUse } from '../state/attention';
import { withMarkup } from '../text/language';

type Refusal = Schemas['RefusedAttempt'];

const EVERY_MS = 3_000;

/** The user's agents with their results, and the form for a new one. */
@customElement('agents-page')
export class AgentsPage extends View {
  @state() private made?: NewKey;
  @state() private ended?: Agent; // the one to start again
  @state() private busy = 0; // the slot that a button works on
  @state() private trouble = { slot: 0, text: '' };
  @state() private outdated = '';
  readonly #refusals = new Map<number, Refusal[]>();
  #account?: number | null;
  #timer?: ReturnType<typeof setTimeout>;

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearTimeout(this.#timer);
  }

  protected override willUpdate(): void {
    entitle(msg('Agents'));
    if (exchange.session?.account === this.#account) return;
    this.#account = exchange.session?.account;
    this.made = this.ended = undefined;
    this.#refusals.clear();
    void this.#look();
  }

  async #look(): Promise<void> {
    if (!this.#account) return;
    try {
      await loadApprovals();
      for (const agent of agents() ?? []) {
        if (!isRunning(agent) && this.#refusals.has(agent.slot)) continue;
        this.#refusals.set(agent.slot, (await get(`/v1/approvals/${agent.slot}/refusals`)).data);
      }
      this.outdated = '';
    } catch (error) {
      this.outdated = `${msg('This list is not up to date.')} ${sentence(reason(error))}`;
    }
    this.requestUpdate();
    this.#lookLater();
  }

  #lookLater(): void {
    clearTimeout(this.#timer);
    if (!this.isConnected) return;
    this.#timer = setTimeout(() => {
      if (isInUse()) return void this.#look();
      if (agents()?.some(isRunning)) this.outdated ||= msg('Tap anywhere to bring this list up to date.');
      this.#lookLater();
    }, EVERY_MS);
  }

  protected override render(): TemplateResult {
    return html`<h1>${msg('Agents')}</h1>
      <p class="agents-intro">
        ${msg('Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.')}
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${this.#content()}`;
  }

  #content(): TemplateResult {
    const [{ session }, all, { made }] = [exchange, agents(), this];
    const connect = (): boolean => this.dispatchEvent(new Event('connect', { bubbles: true }));
    if (session && !session.address)
      return html`<p class="empty">
        <button class="main" @click=${connect}>
          ${playCurrency ? msg('Join to create an agent') : msg('Connect a wallet to create an agent')}
        </button>
      </p>`;
    if (session && !session.account)
      return html`<p class="empty">
        ${withMarkup(str`${html`<a href="/portfolio">${playCurrency ? msg('Get your play money') : msg('Deposit cash')}</a>`} first. An agent gets a part of it.`)}
      </p>`;
    if (!all) return bars(4);
    return html`<div class="split agents">
      <div>
        ${made && keyed(made, html`<agent-setup .made=${made} @done=${() => (this.made = undefined)}></agent-setup>`)}
        ${all.length ? '' : html`<p class="panel empty">${msg('You have no agents yet.')}</p>`}
        ${repeat(
          all,
          (agent) => agent.slot,
          (agent) => this.#card(agent),
        )}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${() => (this.ended = undefined)}
        @key=${({ detail }: CustomEvent<NewKey>) => ([this.made, this.ended] = [detail, undefined])}
      ></agent-form>
    </div>`;
  }

  #card(agent: Agent): TemplateResult {
    const { slot, subaccount: money } = agent;
    const [name, result, runs] = [nameOf(agent), gain(money.result), isRunning(agent)];
    const figure = (term: string, value: string, tone = ''): TemplateResult =>
      html`<div>
        <dt>${term}</dt>
        <dd class=${tone}>${value}</dd>
      </div>`;
    return html`<article class="panel agent" aria-labelledby="agent-${slot}">
      <div class="bar">
        <div>
          <h2 id="agent-${slot}">${name}</h2>
          <small
            >${msg(str`${runs ? msg(str`Runs until ${closing(agent.expires_at)}`) : msg('Ended')} · got ${dollars(money.deposited)}`)}</small
          >
        </div>
        <div class="actions">${this.#buttons(agent, name)}</div>
      </div>
      <dl class="totals">
        ${figure(msg('Result'), result.text, result.tone)}
        ${runs ? figure(msg('Cash'), dollarsDown(money.cash)) : figure(msg('Returned to you'), dollarsDown(money.returned))}
        ${figure(msg('In shares'), dollarsDown(money.positions_value))}
        ${runs ? figure(msg('Budget left'), dollarsDown(agent.remaining)) : ''}
      </dl>
      ${Number(money.shares_without_bid) ? html`<p>${msg(str`Nobody else bids for ${shares(money.shares_without_bid)} of its shares now, so they count as nothing.`)}</p>` : ''}
      <agent-bets .agent=${agent}></agent-bets>
      ${this.#advice(agent)} ${this.#refused(this.#refusals.get(slot))}
      ${this.trouble.slot === slot ? html`<p role="alert">${this.trouble.text}</p>` : ''}
    </article>`;
  }

  #buttons(agent: Agent, name: string): TemplateResult {
    const { slot } = agent;
    const again = (): void => {
      this.ended = agent;
      this.querySelector<HTMLElement>('#agent-amount')?.focus();
    };
    const newKey = async (): Promise<void> => {
      const effect = msg(str`The key that ${name} has now will stop working.`);
      if (agent.keys.length && !(await askFirst({ title: msg('New key'), effect, action: msg('Replace the key') })))
        return;
      this.made = await replaceKey(agent, name);
    };
    const stop = async (): Promise<void> => {
      await endApproval(slot);
      if (this.made?.slot === slot) this.made = undefined;
    };
    const dismiss = async (): Promise<void> => {
      const rest = hasShares(agent) ? msg('Its card stays until its shares have paid out to you.') : '';
      const effect = `${msg('Its key is revoked, so it can no longer read anything.')} ${rest}`;
      if (!(await askFirst({ title: msg(str`Remove ${name}?`), effect, action: msg('Remove the agent') }))) return;
      await removeAgent(agent);
      if (this.ended?.slot === slot) this.ended = undefined;
    };
    if (!isRunning(agent))
      return html`<button @click=${again}>${msg('Start again')}</button>
        ${agent.keys.length ? html`<button ?disabled=${this.busy === slot} @click=${() => this.#run(slot, dismiss)}>${msg('Remove')}</button>` : ''}`;
    return html`<button ?disabled=${this.busy === slot} @click=${() => this.#run(slot, newKey)}>
        ${msg('New key')}
      </button>
      <button class="main" ?disabled=${this.busy === slot} @click=${() => this.#run(slot, stop)}>
        ${msg('Stop')}
      </button>`;
  }

  #advice(agent: Agent): TemplateResult | string {
    if (agent.state === 'other_broker')
      return html`<p>
        ${msg('It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.')}
      </p>`;
    if (isRunning(agent))
      return agent.keys.length
        ? ''
        : html`<p>
            <b>${msg('It has no key yet.')}</b> ${msg('Choose “New key” to finish, or “Stop” to get its cash back.')}
          </p>`;
    return hasShares(agent)
      ? html`<p>
          ${agent.keys.length ? '' : html`<b>${msg('It has no key any more.')}</b>`}
          ${msg('Its shares pay out to you when their markets resolve. Start it again to have it sell them.')}
        </p>`
      : '';
  }

  #refused(refusals?: Refusal[]): TemplateResult | string {
    if (!refusals) return '';
    if (!refusals.length) return html`<small>${msg('No refused attempts.')}</small>`;
    return html`<details>
      <summary>
        ${refusals.length === 1 ? msg('1 refused attempt') : msg(str`${refusals.length} refused attempts`)}
      </summary>
      <ul>
        ${refusals.map(
          (refusal) =>
            html`<li>
              <small>${when(refusal.at)}</small><br />${attemptWords(refusal)}
              ${html`<b>${sentence(reasonWords(refusal))}</b>`}
            </li>`,
        )}
      </ul>
    </details>`;
  }

  async #run(slot: number, work: () => Promise<void>): Promise<void> {
    this.busy = slot;
    this.trouble = { slot: 0, text: '' };
    await work().catch((error) => (this.trouble = { slot, text: `${sentence(reason(error))} ${msg('Try again.')}` }));
    this.busy = 0;
  }
}
