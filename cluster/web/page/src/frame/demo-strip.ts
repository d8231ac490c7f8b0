// The nodes of `quorumbook demo`, and the button that kills their leader. No other exchange loads this file.
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { askDemo, reason } from '../state/api';
import { sleep } from '../state/clock';
import { count, fixed, hour } from '../text/numbers';
import { sentence } from '../ticket/order-words';
import { stored } from '../state/storage';
import { View } from '../parts/view';

/** The answer of cluster/demo/load/demo_server.py. */
interface Cluster {
  nodes: { number: number; state: 'leader' | 'follower' | 'joining' | 'down' }[];
  latency_ms: number | null;
  failover: { old_leader: number; new_leader: number; pause_ms: number | null; time: number } | null;
  /** Why this visitor cannot kill the leader now; empty if they can. */
  obstacle: string;
}

const LOOK_MS = 700;
const milliseconds = (value: number): string => `${value < 10 ? fixed(value, 1) : count(value)} ms`;

@customElement('demo-strip')
export class DemoStrip extends View {
  @property({ attribute: false }) address = '';
  @state() private cluster?: Cluster;
  @state() private trouble = '';

  protected override async firstUpdated(): Promise<void> {
    while (this.isConnected) {
      if (!document.hidden) {
        this.cluster = await askDemo<Cluster>('GET', `${this.address}/cluster`, stored.demoToken).catch(
          () => undefined,
        );
        this.trouble = this.cluster ? '' : `the demo does not answer at ${this.address}`;
      }
      await sleep(this.trouble ? 5 * LOOK_MS : LOOK_MS);
    }
  }

  readonly #kill = async (): Promise<void> => {
    try {
      this.cluster = await askDemo<Cluster>('POST', `${this.address}/kill-leader`, stored.demoToken);
    } catch (error) {
      this.trouble = reason(error);
    }
  };

  protected override render(): TemplateResult {
    const { nodes = [], latency_ms: latency, failover, obstacle = '' } = this.cluster ?? {};
    const pause = failover?.pause_ms ? html`<b>${milliseconds(failover.pause_ms)}</b> pause` : 'not timed';
    return html`<section aria-label="The servers of this demo">
      <ul class="nodes">
        ${nodes.map(({ number, state }) => html`<li data-state=${state}><span class="far">Node</span> ${number} <small>${state}</small></li>`)}
      </ul>
      <p class="figures">
        <span>Order <span class="far">latency</span> <b>${latency ? milliseconds(latency) : '–'}</b></span>
        <span role="status"
          >Last failover
          ${failover ? html`${pause}<span class="far">, node ${failover.old_leader} → ${failover.new_leader} at ${hour(failover.time)}</span>` : html`<b>–</b>`}</span
        >
      </p>
      ${this.cluster && !obstacle && !this.trouble ? html`<button @click=${this.#kill}>Kill the leader</button>` : html`<p class="obstacle">${sentence(this.trouble || obstacle)}</p>`}
    </section>`;
  }
}
