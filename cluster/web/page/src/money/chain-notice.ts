// What the chain makes public. The way out of a frozen vault needs that data, so no setting can hide it.
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { exchange } from '../state/exchange';

export const chainNotice = (): TemplateResult | string =>
  exchange.status?.vault
    ? html`<p>
        <small>${msg('Your cash and your positions are public on the blockchain, under your wallet’s address.')}</small>
      </p>`
    : '';
