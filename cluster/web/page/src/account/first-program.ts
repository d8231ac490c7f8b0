// What to paste into a terminal to get from a key to a first request. The exchange itself serves the Python client.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { exchange } from '../state/exchange';

export const LEAST_PYTHON = '3.14';

export const installCommand = (python: string, extras = ''): string =>
  `${python} -m pip install "quorumbook-client${extras} @ ${location.origin}${exchange.status?.client_package}"`;

export const referenceLink = (): TemplateResult => html`<a href="/docs" target="_blank">${msg('API reference')}</a>`;

/** With a `market`, it orders there at the lowest price. Otherwise it only reads. */
export function firstProgram(key: string, market?: number): string {
  const request = market
    ? [`market = client.market(${market})`, 'print(client.place(market, "buy", "yes", price=market.tick, shares=100))']
    : ['print(client.balances())'];
  return [
    'python3 -m venv quorumbook-bot && . quorumbook-bot/bin/activate',
    installCommand('python'),
    `export QUORUMBOOK_URL=${location.origin}`,
    `export QUORUMBOOK_KEY=${key}`,
    "python - <<'END'",
    'import os',
    'from quorumbook import SyncWebClient',
    'with SyncWebClient(os.environ["QUORUMBOOK_URL"], os.environ["QUORUMBOOK_KEY"]) as client:',
    ...request.map((line) => `    ${line}`),
    'END',
  ].join('\n');
}

export const firstProgramWords = (marketName?: string): string =>
  `${msg(str`Paste this into a terminal with Python ${LEAST_PYTHON} or later.`)} ${
    marketName
      ? msg(
          str`It places a real order for 100 YES at the lowest price in “${marketName}”. You can cancel it in your portfolio.`,
        )
      : msg('It reads your cash.')
  }`;
