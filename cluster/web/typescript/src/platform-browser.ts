// What `platform` has, for a page. The browser's own hashes are asynchronous, which would let commands overtake others.
import { hmac as keyedHash } from '@noble/hashes/hmac.js';
import { sha256 as hash } from '@noble/hashes/sha2.js';
import { bytesToHex, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { ApiError } from './errors.js';
import type * as node from './platform.js';
import { isTemporary } from './socket.js';

const ABNORMAL_CLOSURE = 1006;

export const pageOrigin: typeof node.pageOrigin = (globalThis as { location?: { origin: string } }).location?.origin;

export const hmac: typeof node.hmac = (secret, text) =>
  bytesToHex(keyedHash(hash, utf8ToBytes(secret), utf8ToBytes(text)));
export const sha256: typeof node.sha256 = (text) => bytesToHex(hash(utf8ToBytes(text)));
export const randomName: typeof node.randomName = () => bytesToHex(randomBytes(16));
export const byteLength: typeof node.byteLength = (text) => utf8ToBytes(text).length;
export const warn: typeof node.warn = (text) => console.warn(text);
export const keepProgram: typeof node.keepProgram = (timer) => timer;

// A tab in the background would delay a timer, and with it a cancel, by a second or more.
export const soon: typeof node.soon = (work) => {
  const { port1, port2 } = new MessageChannel();
  port1.addEventListener('message', () => (port1.close(), work()));
  port1.start();
  port2.postMessage(undefined);
};

/** Logs in with a message, because a browser puts no headers on a WebSocket. */
export const openSocket: typeof node.openSocket = ({ server, key, backendHeaders, isOrdered }, listener) => {
  if (Object.keys(backendHeaders).length) throw new TypeError("a backend's WebSockets need the client for Node.js");
  const url = new URL('/v1/stream', server);
  if (key) url.searchParams.set('login', 'true');
  if (isOrdered) url.searchParams.set('ordered', 'true');
  const socket = new WebSocket(url.href.replace('http', 'ws'));
  let [hasOpened, hasEnded, signature] = [false, false, ''];
  const open = (): void => ((hasOpened = true), listener.onOpen(signature));
  const end = (code: number): void => {
    if (hasEnded) return;
    hasEnded = true;
    socket.onopen = socket.onmessage = socket.onerror = null;
    socket.close();
    queueMicrotask(() => listener.onClose(code));
  };
  const logIn = (id: string, secret: string, text: string): void => {
    const { type, challenge, code, message, retry_after_ms } = JSON.parse(text);
    if (type === 'challenge') {
      signature = hmac(secret, `login ${challenge}`);
      socket.send(JSON.stringify({ op: 'login', key: id, signature }));
    } else if (type === 'logged_in') open();
    else if (type === 'error') {
      const status = retry_after_ms || isTemporary(code) ? 'refused' : 'rejected';
      listener.onFailure({ kind: 'problem', error: new ApiError({ status, code, message, retry_after_ms }) });
      end(ABNORMAL_CLOSURE);
    }
  };
  socket.onopen = () => key || open();
  socket.onmessage = ({ data }) => (key && !hasOpened ? logIn(key.id, key.secret, data) : listener.onMessage(data));
  socket.onerror = () => hasOpened || listener.onFailure({ kind: 'unexplained' });
  socket.onclose = ({ code }) => end(code);
  return {
    isOpen: () => hasOpened && socket.readyState === WebSocket.OPEN,
    send: (text) => socket.send(text),
    close: () => socket.close(),
    // On a dead network, the browser reports the end only after a long wait.
    abort: () => end(ABNORMAL_CLOSURE),
    keepProgram: () => undefined,
  };
};
