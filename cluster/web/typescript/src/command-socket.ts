// One connection for ordered commands: it signs them, and gives each message a lifetime.
import type { Credentials } from './credentials.js';
import { ApiError, errorOf, type Status } from './errors.js';
import type { Json } from './ordered-call.js';
import { byteLength, hmac, keepProgram, openSocket, type Timer } from './platform.js';
import type { ApiKey } from './signing.js';
import type { Socket, SocketFailure } from './socket.js';

/** Of the commands in one message. The server takes 128 KiB. */
export const MESSAGE_BYTES_MAX = 100_000;
const COMMANDS_MAX = 100;
/** In a row. One alone may only show that this program has paused. */
const SILENT_CHECKS = 2;
/** The server could not check the key in time. */
const CONNECT_AGAIN = ['login_required', 'signature_reused'];
const BEGIN_ID = 0;

/** The site gives this client no ordered connection, but may answer its HTTP requests. */
export class NoSocketError extends ApiError {}

interface Message {
  type: string;
  id?: number;
  data?: Json;
  time?: number;
  code?: string;
  message?: string;
}

export interface Listener {
  /** The server has accepted the connection for commands. */
  onOpen(): void;
  onAnswer(id: number, answer: Json): void;
  /** Called once. With an error, the connection was never open. */
  onEnd(failure?: ApiError): void;
}

/** A connection from its handshake to its end. */
export class CommandSocket {
  readonly #server: URL;
  readonly #key: ApiKey | undefined;
  readonly #listener: Listener;
  readonly #socket: Socket;
  readonly #opening: Timer;
  /** Of the handshake or the login message. */
  #signature = '';
  #failure?: ApiError;
  #hasBegun = false;
  #askedAt = 0;
  #count = 0;
  #silentChecks = 0;
  /** The server's time less ours. It is never too high, because each reading comes late. */
  #clockOffset = 0;
  roundTripMs = 0;

  constructor(server: URL, { key, backendHeaders }: Credentials, timeoutMs: number, listener: Listener) {
    [this.#server, this.#key, this.#listener] = [server, key, listener];
    // Some proxies swallow a WebSocket's handshake.
    const silence = problem('refused', 'exchange_unreachable', `${server.origin} does not answer`);
    this.#opening = keepProgram(
      setTimeout(() => this.#refuse(new NoSocketError(silence)), timeoutMs),
      false,
    );
    this.#socket = openSocket(
      { server, key, backendHeaders, isOrdered: true },
      {
        onOpen: (signature) => this.#begin(signature),
        onMessage: (text) => this.#receive(text),
        onFailure: (failure) => this.#refuse(this.#errorOf(failure)),
        onClose: () => {
          clearTimeout(this.#opening);
          listener.onEnd(this.#hasBegun ? undefined : (this.#failure ?? this.#unreachable('the connection has ended')));
        },
      },
    );
  }

  /** Whether a message can leave. */
  get isOpen(): boolean {
    return this.#hasBegun && this.#socket.isOpen();
  }

  /** Says whether the connection may keep the program from ending. */
  keepAlive(isNeeded: boolean): void {
    this.#socket.keepProgram(isNeeded);
  }

  /** Ends a connection without heartbeats. Call this less often than they come. */
  checkSilence(): void {
    if (++this.#silentChecks > SILENT_CHECKS) this.abort();
  }

  /** Sends commands that the server passes on only until a time of `performance.now`. */
  send(commands: readonly string[], round: number, expiresAt: number, isLookUp: boolean): void {
    const terms = `"round":${round},"not_after":${Math.floor(expiresAt + this.#clockOffset)},"look_up":${isLookUp}`;
    for (const some of inMessages(commands)) {
      const content = `{${terms},"commands":[${some.join()}]}`;
      const signed = `${this.#signature} ${++this.#count}\n${content}`;
      const signature = this.#key ? hmac(this.#key.secret, signed) : '';
      this.#socket.send(`{"op":"commands","signature":"${signature}","content":${content}}`);
    }
  }

  /** Ends the connection at once. */
  abort(): void {
    this.#socket.abort();
  }

  #begin(signature: string): void {
    this.#signature = signature;
    this.#askedAt = performance.now();
    this.#socket.send(JSON.stringify({ op: 'begin', id: BEGIN_ID }));
  }

  #receive(text: string): void {
    const messages = messagesIn(text);
    if (!messages) return this.#refuse(this.#refusedByProxy('no WebSocket of the web API'));
    this.#silentChecks = 0;
    for (const message of messages) {
      if (!this.#hasBegun) this.#takeFirst(message);
      else if (message.data && message.id !== undefined) this.#listener.onAnswer(message.id, message.data);
      else if (message.type === 'heartbeat') this.#setClock(message.time!);
    }
  }

  #takeFirst({ type, data, code = '', message }: Message): void {
    if (this.#failure) return;
    const { origin } = this.#server;
    if (type === 'error') {
      const said = `${origin}: ${message}`;
      return this.#refuse(
        code === 'too_many_connections'
          ? new NoSocketError(problem('refused', code, said))
          : new ApiError(problem('rejected', code, said)),
      );
    }
    if (!data) return;
    const error = errorOf(data);
    if (error?.field === 'op') {
      const remedy = 'Ask its operator to upgrade it, or install the client of Quorumbook 0.9.0';
      const said = `${origin} is older than this client, and takes no ordered commands. ${remedy}`;
      return this.#refuse(new NoSocketError(problem('rejected', 'server_too_old', said)));
    }
    if (error) return this.#refuse(this.#key && CONNECT_AGAIN.includes(error.code) ? error.as('refused') : error);
    clearTimeout(this.#opening);
    this.#hasBegun = true;
    this.roundTripMs = performance.now() - this.#askedAt;
    this.#setClock(data.time as number);
    this.#listener.onOpen();
  }

  #setClock(time: number): void {
    this.#clockOffset = time - performance.now();
  }

  #refuse(failure: ApiError): void {
    this.#failure ??= failure;
    this.abort();
  }

  #errorOfStatus(httpStatus: number, retryAfterMs: number): ApiError {
    if (httpStatus < 500 && httpStatus !== 408 && httpStatus !== 429) return this.#refusedByProxy(`HTTP ${httpStatus}`);
    const said = `${this.#server.origin} answers HTTP ${httpStatus}`;
    const passing = { ...problem('refused', 'exchange_unreachable', said), retry_after_ms: retryAfterMs };
    return httpStatus < 500 ? new NoSocketError(passing) : new ApiError(passing);
  }

  #errorOf(failure: SocketFailure): ApiError {
    switch (failure.kind) {
      case 'status':
        return this.#errorOfStatus(failure.httpStatus, failure.retryAfterMs);
      case 'network':
        return this.#unreachable(failure.cause.message);
      case 'handshake':
        return this.#refusedByProxy('no WebSocket of the web API');
      case 'unexplained': // HTTP may still work, so that cancels should try it.
        return new NoSocketError(problem('refused', 'exchange_unreachable', `no WebSocket at ${this.#server.origin}`));
      case 'problem':
        return failure.error.code === 'too_many_connections'
          ? new NoSocketError(problem('refused', failure.error.code, failure.error.message))
          : failure.error;
    }
  }

  #unreachable(reason: string): ApiError {
    return new ApiError(problem('refused', 'exchange_unreachable', `no answer from ${this.#server.origin}: ${reason}`));
  }

  #refusedByProxy(reason: string): NoSocketError {
    const remedy = 'Check the address, and let each proxy on the way pass WebSockets (the header Upgrade)';
    const said = `orders need a WebSocket, but ${this.#server.origin}/v1/stream answers with ${reason}. ${remedy}`;
    return new NoSocketError(problem('rejected', 'websocket_refused', said));
  }
}

const problem = (status: Status, code: string, message: string) => ({ status, code, message });

function messagesIn(text: string): Message[] | undefined {
  try {
    const messages = [JSON.parse(text)].flat();
    return messages.every((one) => typeof one?.type === 'string') ? messages : undefined;
  } catch {
    return undefined;
  }
}

function* inMessages(commands: readonly string[]): Generator<readonly string[]> {
  let [first, size] = [0, 0];
  for (const [at, command] of commands.entries()) {
    const bytes = byteLength(command);
    size += bytes;
    if (size > MESSAGE_BYTES_MAX || at - first === COMMANDS_MAX) {
      yield commands.slice(first, at);
      [first, size] = [at, bytes];
    }
  }
  yield commands.slice(first);
}
