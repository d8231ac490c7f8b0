import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { get, put, reason } from '../state/api';
import { exchange } from '../state/exchange';
import { chainNotice } from '../money/chain-notice';
import { Loading } from '../parts/loading';
import { sentence } from '../ticket/order-words';
import { View } from '../parts/view';

const PATH = '/v1/privacy';

/** The choice whether everybody may read the wallet's positions. */
@customElement('public-positions')
export class PublicPositions extends View {
  @state() private trouble = '';
  /** What the box shows while the server is asked to store it. */
  @state() private asked?: boolean;
  #account?: number | null;
  readonly #privacy = new Loading(() => get(PATH));

  protected override willUpdate(): void {
    const account = exchange.session?.account;
    if (account === this.#account) return;
    this.#account = account;
    this.#privacy.value = undefined;
    if (account) void this.#privacy.start();
  }

  protected override render(): TemplateResult | string {
    const privacy = this.#privacy.value;
    if (!privacy) return '';
    const isPublic = this.asked ?? privacy.public_positions;
    return html`${chainNotice()}<label class="option"
        ><input
          type="checkbox"
          .checked=${live(isPublic)}
          ?disabled=${this.asked !== undefined}
          @change=${() => this.#choose(!isPublic)}
        /><span
          ><b>${msg('Make my positions public')}</b><br /><small
            >${msg('This site then shows your shares, their cost and their profit to anybody who knows your wallet’s address. Bots written for Polymarket need this.')}</small
          ></span
        ></label
      >
      ${this.trouble && html`<p class="down" role="alert">${this.trouble}</p>`}`;
  }

  async #choose(isPublic: boolean): Promise<void> {
    this.trouble = '';
    this.asked = isPublic;
    try {
      this.#privacy.value = await put(PATH, { public_positions: isPublic });
    } catch (error) {
      this.trouble = sentence(reason(error));
      await this.#privacy.start(); // It may have been stored.
    }
    this.asked = undefined;
  }
}
