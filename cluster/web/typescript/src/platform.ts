// All that the client needs of Node.js. The bundle for pages has `platform-browser` in its place.
import { createHash, createHmac, randomUUID } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { Socket as Transport } from 'node:net';
import { json } from 'node:stream/consumers';
import WebSocket from 'ws';
import { errorOf } from './errors.js';
import { sign } from './signing.js';
import type { Socket, SocketFailure, SocketListener, SocketTerms } from './socket.js';

export type Timer = ReturnType<typeof setTimeout>;

/** Of the page that runs the client, if one does. */
export const pageOrigin: string | undefined = undefined;

export const hmac = (secret: string, text: string): string => createHmac('sha256', secret).update(text).digest('hex');
export const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
export const randomName = (): string => randomUUID();
export const byteLength = (text: string): number => Buffer.byteLength(text);
export const warn = (text: string): void => process.emitWarning(text, 'QuorumbookWarning');

/** Runs work after all that is ready now, promises included. */
export const soon = (work: () => void): void => void setImmediate(work);

/** Says whether a timer may keep the program from ending, and returns it. */
export const keepProgram = (timer: Timer, isNeeded: boolean): Timer => (isNeeded ? timer.ref() : timer.unref());

/** Signs the handshake. */
export function openSocket({ server, key, backendHeaders, isOrdered }: SocketTerms, listener: SocketListener): Socket {
  // Only the first connection with a signature may trade.
  const url = new URL(`/v1/stream?nonce=${randomName()}${isOrdered ? '&ordered=true' : ''}`, server);
  const headers = { ...backendHeaders, ...(key && sign(key, 'GET', url)) };
  let transport: Transport | undefined;
  let isNeeded = true;
  const apply = (): void => void (isNeeded ? transport?.ref() : transport?.unref());
  const finishRequest: WebSocket.ClientOptions['finishRequest'] = (request) =>
    request.on('socket', (opened) => ((transport = opened), apply())).end();
  const socket = new WebSocket(url.href.replace('http', 'ws'), { headers, finishRequest, perMessageDeflate: false })
    .on('open', () => listener.onOpen(headers['X-Signature'] ?? ''))
    .on('message', (data) => listener.onMessage(String(data)))
    .on('unexpected-response', async (_, response) => {
      listener.onFailure(await failureOf(response, 'X-Backend-Token' in headers));
      socket.terminate();
    })
    // Errors of the network have a code, and the library's complaints about a handshake have none.
    .on('error', (cause) => listener.onFailure({ kind: 'code' in cause ? 'network' : 'handshake', cause }))
    .on('close', (code) => listener.onClose(code));
  return {
    isOpen: () => socket.readyState === WebSocket.OPEN,
    send: (text) => socket.send(text),
    close: () => socket.close(),
    abort: () => socket.terminate(),
    keepProgram: (value) => ((isNeeded = value), apply()),
  };
}

async function failureOf(response: IncomingMessage, isBackend: boolean): Promise<SocketFailure> {
  const { statusCode: httpStatus = 0, headers } = response;
  if (isBackend && (httpStatus === 400 || httpStatus === 401)) {
    const error = errorOf(Object(await json(response).catch(() => undefined)));
    if (error) return { kind: 'problem', error };
  }
  return { kind: 'status', httpStatus, retryAfterMs: 1_000 * (Number(headers['retry-after']) || 0) };
}
