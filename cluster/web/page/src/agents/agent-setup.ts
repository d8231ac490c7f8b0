// What to paste into an MCP client. client/agent/entries.py prints the same for the command line.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { NewKey } from './agents';
import { exchange } from '../state/exchange';
import { tabs } from '../parts/tabs';
import { View } from '../parts/view';
import { LEAST_PYTHON, installCommand, referenceLink } from '../account/first-program';

const SERVER = ['-P', '-m', 'quorumbook.client.agent'];
const CLIENTS = { mcp: msg('Most clients'), openclaw: 'OpenClaw', shell: 'Shell' };
const PLACES: Record<keyof typeof CLIENTS, string> = {
  mcp: msg(
    'Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.',
  ),
  openclaw: msg('Run this in a terminal. The second command installs the skill.'),
  shell: msg('Run this in a terminal, for the example agents or your own program.'),
};

const quote = (word: string): string => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'"'"'`)}'`);

/** Shows a new key, once. Its event `done` says that the user has saved it. */
@customElement('agent-setup')
export class AgentSetup extends View {
  @property({ attribute: false }) made!: NewKey;
  @state() private client: keyof typeof CLIENTS = 'mcp';
  @state() private python = 'python3';
  @state() private realMoney = false;
  @state() private confirms = false;
  @state() private copied = '';

  protected override firstUpdated(): void {
    this.querySelector<HTMLElement>('h2')!.focus();
  }

  #text(): string {
    const command = this.python.trim() || 'python3';
    const args = [...SERVER, ...(this.realMoney ? ['--real-money'] : []), ...(this.confirms ? ['--confirm'] : [])];
    const env = { QUORUMBOOK_URL: location.origin, QUORUMBOOK_AGENT_KEY: this.made.key };
    const servers = { quorumbook: { command, args, env } };
    if (this.client === 'mcp') return JSON.stringify({ mcpServers: servers }, null, 2);
    if (this.client === 'shell')
      return Object.entries(env)
        .map(([name, value]) => `export ${name}=${quote(value)}`)
        .join('\n');
    return [
      "openclaw config patch --stdin <<'END'", // other users of a machine can read arguments
      JSON.stringify({ mcp: { servers } }),
      'END',
      `openclaw skills install "$(${quote(command)} ${SERVER.join(' ')} --skill)" --force`,
    ].join('\n');
  }

  protected override render(): TemplateResult {
    const text = this.#text();
    const option = (name: 'realMoney' | 'confirms', label: string, hint: string): TemplateResult =>
      html`<label class="option"
        ><input type="checkbox" .checked=${this[name]} @change=${() => (this[name] = !this[name])} /><span
          ><b>${label}</b><br /><small>${hint}</small></span
        ></label
      >`;
    const withoutSwitch =
      exchange.status?.test_wallet || exchange.status?.play
        ? msg('Not needed here: this exchange has play money.')
        : msg('This exchange has real money. Without this, the agent can only read.');
    return html`<section class="panel agent-setup" aria-labelledby="agent-setup">
      <div>
        <h2 id="agent-setup" tabindex="-1">${msg(str`Connect ${this.made.name}`)}</h2>
        <p>${msg('Its key is shown only this once. Whoever has it can trade with the agent’s cash.')}</p>
      </div>
      <div>
        <label for="agent-python"><b>${msg('Python on the agent’s computer')}</b></label>
        <input
          type="text"
          id="agent-python"
          aria-describedby="agent-python-hint"
          autocomplete="off"
          spellcheck="false"
          .value=${this.python}
          @input=${({ target }: InputEvent) => (this.python = (target as HTMLInputElement).value)}
        />
        <small id="agent-python-hint">
          ${msg(str`Version ${LEAST_PYTHON} or later. For a virtual environment, give the full path of its Python. First install the client:`)}
        </small>
        <p class="command"><code>${installCommand(quote(this.python.trim() || 'python3'), '[agent]')}</code></p>
        ${referenceLink()}
      </div>
      ${option('realMoney', msg('Allow orders with real money'), withoutSwitch)}
      ${option('confirms', msg('Ask me before each order'), msg('If the client cannot ask, such as OpenClaw, every order fails.'))}
      <div class="scroll">
        ${tabs('client', msg('Client'), CLIENTS, this.client, (client) => (this.client = client))}
      </div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${PLACES[this.client]}</small>
        <pre>${text}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${() => this.#copy(text)}>
          ${this.copied === text ? `✓ ${msg('Copied')}` : msg('Copy')}
        </button>
        <button @click=${() => this.dispatchEvent(new Event('done'))}>${msg('I have saved it')}</button>
      </div>
    </section>`;
  }

  /** Without HTTPS there is no clipboard, so the text is selected for the user to copy. */
  async #copy(text: string): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
      this.copied = text;
    } catch {
      getSelection()?.selectAllChildren(this.querySelector('pre')!);
    }
  }
}
