// A small product in front of an exchange. docs/start/own-product.md explains how to run it.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { ApiError, Client } from 'quorumbook';
import { giveResult, list } from './admin.mjs';
import { markets, receive, recordsOf } from './records.mjs';
import { Refusal, secret } from './store.mjs';
import { keepKey, logIn, sessionOf, signUp, walletOf } from './users.mjs';

const { EXCHANGE_URL = 'http://127.0.0.1:7500', PORT = 8080, IP_HEADER, COUNTRY_HEADER } = process.env;
const BUDGET = '1000'; // USDC a day, which is also the most that a stolen API key can lose.
const BODY_BYTES = 65_536;
const backendToken = secret('backend.token');

/** Gives a user an approval and an API key, after a deposit if there is an amount. It is safe to repeat. */
async function onboard(request, session, { amount, id, terms: acceptTerms, renew }) {
  // Name only headers that your own proxy or CDN sets, or users choose their country.
  const ip = IP_HEADER ? request.headers[IP_HEADER.toLowerCase()] : request.socket.remoteAddress;
  const user = { ip, country: COUNTRY_HEADER && request.headers[COUNTRY_HEADER.toLowerCase()] };
  const exchange = new Client({ url: EXCHANGE_URL, backendToken, user });
  const key = { label: 'page', expires_at: session.ends };
  const terms = { deposit: amount, depositId: id, acceptTerms, budget: BUDGET, replaceApproval: Boolean(renew), key };
  keepKey(session, (await exchange.onboard({ signer: walletOf(session.name), ...terms })).key);
}

async function startSession(response, input) {
  response.setHeader('Set-Cookie', `session=${await logIn(input)}; HttpOnly; Secure; SameSite=Strict; Path=/`);
}

function requireAdmin(session) {
  if (session.name !== 'admin') throw new Refusal(403, 'Only the administrator may do that.');
}

async function answer(request, response) {
  const route = `${request.method} ${request.url}`;
  if (route === 'GET /api/markets') return { exchange: EXCHANGE_URL, markets: markets() };
  const body = await bodyOf(request);
  if (route === 'POST /webhooks') return receive(body, request.headers);
  // A form on another site cannot send this type.
  if (body && request.headers['content-type'] !== 'application/json') throw new Refusal(415, 'Send JSON.');
  const input = JSON.parse(body || '{}');
  if (route === 'POST /api/sign-up') return signUp(input).then(() => startSession(response, input));
  if (route === 'POST /api/log-in') return startSession(response, input);

  const session = sessionOf(/(?:^|; )session=(\w+)/.exec(request.headers.cookie ?? '')?.[1]);
  const { name, wallet, key } = session;
  switch (route) {
    case 'GET /api/me':
      return { name, wallet, key, records: recordsOf(wallet) };
    case 'POST /api/start':
      return onboard(request, session, input);
    case 'POST /api/markets':
      requireAdmin(session);
      return list(input);
    case 'POST /api/results':
      requireAdmin(session);
      return giveResult(input);
    default:
      throw new Refusal(404, 'There is no such route.');
  }
}

async function bodyOf(request) {
  if (request.headers['transfer-encoding'] || request.headers['content-length'] > BODY_BYTES)
    throw new Refusal(413, 'The request is too large, or does not name its length.');
  return Buffer.concat(await request.toArray()).toString();
}

const file = (type, address) => ({ type, content: readFileSync(new URL(address, import.meta.url)) });
const FILES = new Map([
  ['/', file('text/html; charset=utf-8', 'page.html')],
  ['/page.mjs', file('text/javascript', 'page.mjs')],
  ['/quorumbook.js', file('text/javascript', import.meta.resolve('quorumbook/browser'))],
]);
// The page holds an API key, so it runs no foreign script.
const POLICY = "script-src 'self'; object-src 'none'; base-uri 'none'; frame-ancestors 'none'";

createServer(async (request, response) => {
  const send = (status, type, content) => {
    const headers = { 'Content-Type': type, 'Cache-Control': 'no-store', 'Content-Security-Policy': POLICY };
    response.writeHead(status, headers).end(content);
  };
  const found = FILES.get(request.url);
  if (found) return send(200, found.type, found.content);
  try {
    send(200, 'application/json', JSON.stringify((await answer(request, response)) ?? {}));
  } catch (error) {
    const isForUser = error instanceof Refusal || error instanceof ApiError;
    if (!isForUser) console.error(error);
    const message = isForUser ? error.message : 'That has failed. Try again.';
    send(error instanceof Refusal ? error.httpStatus : 502, 'application/json', JSON.stringify({ message }));
  }
}).listen(PORT, '127.0.0.1', () => console.log(`Open http://localhost:${PORT}`));
