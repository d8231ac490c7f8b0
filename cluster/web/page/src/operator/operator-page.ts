import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { get, post, reason } from '../state/api';
import type { List, Market, Outcome, Overview, Pause } from '../state/contract';
import { exchange, seesEverything } from '../state/exchange';
import { Loading } from '../parts/loading';
import { answerOf, eventNameOf, sideName } from '../text/market-words';
import { bytes, closing, count, dollars, fixed, when } from '../text/numbers';
import './operator-revenue';
import './operator-support';
import { entitle } from '../frame/routes';
import { View } from '../parts/view';

const EVERY_MS = 5_000;
const MANY_BEHIND = 1_000;
const LEVELS = {
  post_only: 'takes only orders that rest in the book',
  cancel_only: 'takes only cancels',
  halted: 'takes nothing',
  stopped: 'was stopped by a kill switch',
};
const LOOKS: Partial<Record<string, TemplateResult>> = {
  signed: html`<b>● Signed</b>`,
  proposed: html`<span>○ Proposed</span>`,
  out: html`<span>○ Out</span>`,
  disputed: html`<b class="down">▲ Disputed</b>`,
};
const BATCH_STATES = { sealed: 'Waits for signatures or the chain', posted: 'On the chain', safe: 'Safe, not final' };

/** How the exchange is, and which markets wait for a decision. It changes nothing: it shows the commands that do. */
@customElement('operator-page')
export class OperatorPage extends View {
  @state() private trouble = '';
  @state() private copied = '';
  #timer?: ReturnType<typeof setTimeout>;
  readonly #overview = new Loading(() => get('/v1/operator'));
  readonly #markets = new Loading(stoppedMarkets);

  readonly #opened = (): void => void this.#logIn();

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener('hashchange', this.#opened); // the address was opened where the page already was
    this.#opened();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearTimeout(this.#timer);
    removeEventListener('hashchange', this.#opened);
  }

  /** The address that `quorumbook web login` prints ends with a token, which works once. */
  async #logIn(): Promise<void> {
    await exchange.loadSession().catch(() => undefined);
    const token = location.hash.slice(1);
    if (token) {
      history.replaceState(history.state, '', location.pathname);
      await post('/v1/operator/login', { token })
        .then((session) => exchange.enter(session))
        .catch((error) => (this.trouble = reason(error)));
    }
    await this.#load();
  }

  /** Asks again some time after the answers, which take longer while nodes are silent. */
  async #load(): Promise<void> {
    clearTimeout(this.#timer);
    if (seesEverything()) await Promise.all([this.#overview.start(), this.#markets.start()]);
    if (this.isConnected) this.#timer = setTimeout(() => this.#load(), EVERY_MS);
  }

  protected override render(): TemplateResult {
    entitle('Operator');
    if (!exchange.session) return html`<h1>Operator</h1>`;
    if (!seesEverything()) {
      return html`<h1>Operator</h1>
        <p role="alert">${this.trouble}</p>
        <p>Run <code>quorumbook web login</code> on the exchange’s machine, and open the address that it prints.</p>
        <p>
          With a key that has the role reader, run
          <code>quorumbook --as KEY web login --url ${location.origin}</code> anywhere.
        </p>`;
    }
    let hasHeading = false;
    const content = this.#overview.show((overview) => {
      hasHeading = true;
      return this.#view(overview);
    });
    // These stay while the overview fails, so that a search is not lost.
    const reports = html`<operator-support></operator-support><operator-revenue></operator-revenue>`;
    return html`${hasHeading ? '' : html`<h1>Operator</h1>`}${content}${exchange.status?.history ? reports : ''}`;
  }

  #view({
    is_up: isUp,
    nodes,
    batches,
    pauses,
    alerts,
    findings,
    challenge_seconds: challenge,
    ...now
  }: Overview): TemplateResult {
    const markets = undecided(this.#markets.value ?? []);
    const open = markets.filter(({ proposal }) => !proposal || proposal.disputed).length;
    const silent = nodes.filter(({ node }) => node === null).length;
    const alarms = [...findings, ...(alerts ?? [])];
    const need = open + silent + pauses.length + alarms.length;
    // The page is calm only about what it has seen.
    const unseen =
      (!this.#overview.isKnown && 'This page is out of date.') ||
      (!this.#markets.isKnown && 'The markets to decide are unknown.') ||
      (!alerts && 'Alerts are not connected.');
    const calm = isUp ? unseen || 'Nothing needs you.' : '';
    const isPaused = pauses.some(({ what }) => what === 'exchange');
    const ms = (value: number | null): string => (value === null ? '–' : `${fixed(value, 1)} ms`);
    const seconds = now.latency_seconds;
    const span = now.p50_ms === null ? '' : seconds ? `in the last ${count(seconds)} s` : 'since the leader started';
    const total = (name: string, value: string, note = ''): TemplateResult =>
      html`<div>
        <dt>${name}</dt>
        <dd class="live">${value}</dd>
        ${note && html`<dd class="note">${note}</dd>`}
      </div>`;
    return html`<h1>
        Trading is ${isUp ? (isPaused ? 'paused' : 'up') : 'down'}.
        ${need ? `${need} ${need === 1 ? 'thing needs' : 'things need'} you.` : calm}
      </h1>
      ${
        alerts
          ? ''
          : html`<p>
              Alerts about disks, backups and the other programs are missing here until <code>prometheus</code> is set
              in <code>web.toml</code>.
            </p>`
      }
      <dl class="totals">
        ${total('Commands a second', count(now.commands_per_second))} ${total('Typical answer', ms(now.p50_ms), span)}
        ${total('Slowest 1%', ms(now.p99_ms), span)} ${total('Open orders', count(now.open_orders))}
      </dl>
      ${
        alarms.length || pauses.length
          ? html`<section>
              <h2>Alerts and pauses</h2>
              <ul>
                ${alarms.map(alertView)} ${pauses.map((pause) => this.#pause(pause))}
              </ul>
            </section>`
          : ''
      }
      <section>
        <h2>Markets to decide</h2>
        ${
          markets.length
            ? html`<ul>
                ${markets.map((market) => this.#decision(market))}
              </ul>`
            : html`<p class="empty">${this.#markets.isKnown ? 'No market waits for a decision.' : 'Unknown.'}</p>`
        }
      </section>
      <div class="halves">
        <section>
          <h2>Nodes</h2>
          <table class="wide named">
            <thead>
              <tr>
                <th>Node</th>
                <th>Role</th>
                <th>Entries behind</th>
                <th class="far">Disk write</th>
                <th class="far">Disk free</th>
              </tr>
            </thead>
            <tbody class="live">
              ${nodes.map(
                (node) =>
                  html`<tr>
                    <td><b>${node.node ?? node.address}</b></td>
                    <td>${node.role ?? html`<span class="down">▲ No answer</span>`}</td>
                    <td class=${(node.behind ?? 0) > MANY_BEHIND ? 'down' : ''}>
                      ${node.behind === null ? '–' : count(node.behind)}
                    </td>
                    <td class="far">${ms(node.sync_ms)}</td>
                    <td class="far">${node.disk_free === null ? '–' : bytes(node.disk_free)}</td>
                  </tr>`,
              )}
            </tbody>
          </table>
        </section>
        <section>
          <h2>Settlement batches</h2>
          ${
            batches.length
              ? html`<table class="wide named">
                  <thead>
                    <tr>
                      <th>Batch</th>
                      <th>State</th>
                      <th>Signatures</th>
                      <th>Sealed</th>
                    </tr>
                  </thead>
                  <tbody>
                    ${batches.map(
                      ({ number, signatures, state, time }) =>
                        html`<tr>
                          <td><b>${count(number)}</b></td>
                          <td>${BATCH_STATES[state]}</td>
                          <td>${signatures}</td>
                          <td>${when(time)}</td>
                        </tr>`,
                    )}
                  </tbody>
                </table>`
              : html`<p class="empty">${challenge === null ? 'Unknown.' : 'All batches are final.'}</p>`
          }
        </section>
      </div>`;
  }

  /** A command, with a button that copies it. */
  #command(text: string, purpose: string): TemplateResult {
    const act = async ({ currentTarget }: Event): Promise<void> => {
      // Without https there is no clipboard: then the command is selected.
      getSelection()?.selectAllChildren((currentTarget as HTMLElement).previousElementSibling!);
      await navigator.clipboard?.writeText(text);
      this.copied = text;
    };
    const done = window.isSecureContext ? 'Copied' : 'Selected';
    return html`<p>
      <code>${text}</code>
      <button class="plain link" @click=${act}>${this.copied === text ? done : purpose}</button>
    </p>`;
  }

  #pause(pause: Pause): TemplateResult {
    const { what, name, level, command } = pause;
    const subject = {
      exchange: 'The exchange',
      event: name,
      market: name,
      account: `Account ${name}`,
      key: `Key ${name}`,
    };
    const event = eventNameOf(pause);
    return html`<li class="alarm">
      <b class="down">▲ ${level === 'stopped' ? 'Stopped' : 'Paused'}</b>
      <div>
        ${event && `${event}: `}${subject[what]} ${LEVELS[level]} ${this.#command(command, 'Copy, to end this')}
      </div>
    </li>`;
  }

  #decision({ id, name, proposal, stake, ...market }: Decision): TemplateResult {
    const command = proposal ? 'resolution decide' : 'resolution propose';
    const proposed = proposal && answerOf({ ...market, id, name, result: proposal.price });
    const look = LOOKS[market.stage ?? ''] ?? html`<b>● No answer</b>`;
    const event = eventNameOf({ ...market, name });
    const facts = [
      market.state === 'closed' && market.closes_at && `closed ${closing(market.closes_at)}`,
      market.stage === 'signed' && 'a result waits for a second person',
      proposed && `proposed ${proposed}`,
      proposal?.final_at && !proposal.disputed && `final at ${closing(proposal.final_at)}, unless disputed`,
      namesWinner({ ...market, proposal }) && 'this also decides the other answers of the event',
    ];
    const choice = (outcome: Outcome, price: number): TemplateResult =>
      this.#command(`quorumbook ${command} ${id} ${price}`, `Copy, if ${sideName(market, outcome)} is right`);
    const steps =
      market.stage === 'signed'
        ? this.#command('quorumbook todo', 'Copy, to see it')
        : proposal && !proposal.disputed
          ? this.#command(`quorumbook resolution dispute ${id}`, 'Copy, if this is wrong')
          : [choice('yes', 1), choice('no', 0)];
    return html`<li class="alarm">
      ${look}
      <div>
        ${event && `${event}: `}<a href="/events/${market.event}?market=${id}">${name}</a><br />
        <b>${dollars(stake)} at stake</b><br />
        <small>${facts.filter(Boolean).join(' · ')}</small>
        ${steps}
      </div>
    </li>`;
  }
}

async function stoppedMarkets(): Promise<Market[]> {
  const markets: Market[] = [];
  for (const state of ['halted', 'closed']) {
    for (let cursor: string | null = ''; cursor !== null;) {
      const page: List<Market> = await get(`/v1/markets?state=${state}&limit=500${cursor && `&cursor=${cursor}`}`);
      markets.push(...page.data);
      cursor = page.next_cursor;
    }
  }
  return markets;
}

const namesWinner = ({ event_kind: kind, proposal }: Pick<Market, 'event_kind' | 'proposal'>): boolean =>
  kind !== 'independent' && Number(proposal?.price) === 1;

type Decision = Market & { stake: number };

/**
 * The markets to decide, the highest stake first. Each YES share pays a dollar. A proposed winner also decides the
 * other markets of its event: they are left out, and it has the largest of their stakes, as only one of them pays.
 */
function undecided(markets: Market[]): Decision[] {
  const won = new Map(markets.filter(namesWinner).map(({ event }) => [event, 0]));
  for (const { event, open_interest: interest } of markets) {
    if (won.has(event)) won.set(event, Math.max(won.get(event)!, Number(interest)));
  }
  return markets
    .filter(({ state, stage }) => state === 'closed' || stage !== 'paused') // a mere halt is among the pauses
    .filter(({ log_name: name, proposal }) => name && !proposal?.follows_winner) // a spare place has no name
    .map((one) => ({ ...one, stake: namesWinner(one) ? won.get(one.event)! : Number(one.open_interest) }))
    .sort((one, other) => other.stake - one.stake);
}

const alertView = ({ name, severity, summary }: NonNullable<Overview['alerts']>[number]): TemplateResult =>
  html`<li class="alarm">
    ${severity === 'critical' ? html`<b class="down">▲ Critical</b>` : html`<b>● Warning</b>`}
    <div>${summary}<br /><small>${name}</small></div>
  </li>`;
