// The transaction that has settled a trade. It is asked for on a tap, because that costs calls to the chain.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { get } from '../state/api';
import type { Schemas } from '../state/contract';
import { exchange } from '../state/exchange';
import { shortAddress } from '../text/numbers';
import { View } from '../parts/view';
import { withMarkup } from '../text/language';

type Settlement = Schemas['FillSettlement'];

function shown({ state, batch, transaction, explorer_url: url }: Settlement): TemplateResult {
  if (!transaction)
    return html`${state === 'posted' || state === 'final' ? withMarkup(str`Settled in batch ${batch}.`) : msg('Not on the chain yet.')}`;
  return url
    ? html`<a href=${url} title=${transaction} target="_blank" rel="noopener noreferrer"
        >${msg(str`Transaction ${shortAddress(transaction)}`)}</a
      >`
    : html`${withMarkup(str`Transaction ${html`<code translate="no">${transaction}</code>`}`)}`;
}

@customElement('settlement-link')
export class SettlementLink extends View {
  @property() order = '';
  @property({ attribute: 'log-index' }) logIndex = '0';
  @state() private answer?: { path: string; batches?: Settlement[] };

  get #path(): `/v1/orders/${string}/settlements?${string}` {
    return `/v1/orders/${this.order}/settlements?log_index=${this.logIndex}`;
  }

  protected override render(): TemplateResult {
    if (!exchange.status?.vault) return html``;
    // A list reuses its rows for other trades.
    const answer = this.answer?.path === this.#path ? this.answer : undefined;
    const isSettled = answer?.batches?.length && answer.batches.every(({ transaction }) => transaction);
    return html`<small aria-live="polite">
      ${answer && (answer.batches?.map((one) => html`${shown(one)} `) ?? msg('It cannot be read at the moment.'))}
      ${isSettled ? '' : html`<button class="plain link" @click=${this.#read}>${answer ? msg('Check again') : msg('Transaction')}</button>`}
    </small>`;
  }

  readonly #read = async (): Promise<void> => {
    const path = this.#path;
    const fills = (await get(path).catch(() => undefined))?.data;
    this.answer = { path, batches: fills && [...new Map(fills.map((one) => [one.batch, one])).values()] };
  };
}
