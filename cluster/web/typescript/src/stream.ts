import type { Credentials } from './credentials.js';
import { ApiError } from './errors.js';
import { keepProgram, openSocket, randomName, type Timer } from './platform.js';
import { isTemporary, type Socket, type SocketFailure } from './socket.js';
import type { Answer, Channels, Schemas } from './types.js';

export interface StreamOptions {
  /** Has the server cancel a connection's orders when it ends, or is silent for so long: 1,000 to 60,000. */
  cancelOnDisconnectMs?: number;
  /** Told when the data stops or starts being current. */
  onLive?: (isLive: boolean) => void;
  /** Told of errors that belong to no call, such as a revoked key. By default they are printed. */
  onError?: (error: ApiError) => void;
}

/** A channel, with its market if it has one. */
export type Topic =
  | { channel: 'book' | 'trades'; market: number }
  | { channel: 'tickers'; market?: number }
  /** Updates have all positions. With `changes_only`, those that have this field name only the changed ones. */
  | { channel: 'account'; market?: never; changes_only?: boolean }
  | { channel: 'live_prices' | 'scores'; market?: never };

type Data = Channels[keyof Channels];
type Message =
  | Data
  | Schemas['Heartbeat']
  | (Schemas['ErrorMessage'] & { type: 'error' })
  | { type: 'answer'; id: number; data: Schemas['ProblemAnswer'] };
type Fields<Name extends keyof Schemas> = Omit<Schemas[Name], 'op' | 'id' | 'csrf_token'>;

interface Waiter {
  resolve: (value: never) => void;
  reject: (error: ApiError) => void;
}

interface Subscription {
  topic: Topic;
  receive: (message: never) => void;
  /** Until the first snapshot has come. */
  waiter?: Waiter;
  sequence?: number;
  /** Whether updates are left out until a snapshot comes. */
  needsSnapshot?: boolean;
  /** Whether updates are left out until the one after `sequence` comes. */
  isResuming?: boolean;
  /** Of the account, by market. The server sends only those that change. */
  positions?: Map<number, Schemas['Position']>;
  /** When the server last reported an error of it. */
  failedAt?: number;
}

const SILENCE_MS = 5_000; // a heartbeat comes every second
const FIRST_PAUSE_MS = 250;
const LONGEST_PAUSE_MS = 5_000;
const AGAIN_MS = 1_000;
const KEY_ENDED = 1008;

const nameOf = ({ channel, market }: { channel?: string | null; market?: number }): string =>
  `${channel} ${market || ''}`.trim();

/** A WebSocket that connects again by itself, and then continues its subscriptions. */
export class Stream {
  readonly #server: URL;
  readonly #credentials: Credentials;
  readonly #timeoutMs: number;
  readonly #options: StreamOptions;
  readonly #subscriptions = new Map<string, Subscription>();
  readonly #commands = new Map<number, Waiter & { name: string }>();
  #socket?: Socket;
  #retry?: Timer;
  #lastId = 0;
  #isReady = false;
  #isLive = false;
  #isClosed = false;

  private constructor(server: URL, credentials: Credentials, timeoutMs: number, options: StreamOptions) {
    this.#server = server;
    this.#credentials = credentials;
    this.#timeoutMs = timeoutMs;
    this.#options = options;
  }

  /** Use `Client.stream`. */
  static async open(server: URL, credentials: Credentials, timeoutMs: number, options: StreamOptions): Promise<Stream> {
    const stream = new Stream(server, credentials, timeoutMs, options);
    await stream.#connect();
    return stream;
  }

  /** Whether the stream is connected, and the server knows the exchange's present state. */
  get isLive(): boolean {
    return this.#isLive;
  }

  /** Calls `receive` with a snapshot, then with each update. Returns after the snapshot. */
  subscribe<T extends Topic>(topic: T, receive: (message: Channels[T['channel']]) => void): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#isClosed) throw notConnected();
      if (this.#subscriptions.has(nameOf(topic))) throw new TypeError(`${nameOf(topic)} has a subscription already`);
      const subscription = { topic, receive, waiter: { resolve, reject } };
      this.#subscriptions.set(nameOf(topic), subscription);
      this.#ask(subscription);
    });
  }

  unsubscribe(topic: Topic): void {
    const problem = { status: 'rejected', code: 'unsubscribed', message: 'unsubscribed before the snapshot came' };
    this.#subscriptions.get(nameOf(topic))?.waiter?.reject(new ApiError(problem));
    this.#subscriptions.delete(nameOf(topic));
    this.#send({ op: 'unsubscribe', channel: topic.channel, market: topic.market });
  }

  /** Commands run in the order of the calls, also if you do not await them. None is sent again. */
  place(order: Schemas['OrderRequest'], idempotencyKey?: string): Promise<Answer<'post', '/v1/orders'>> {
    return this.#command('place', { order, idempotency_key: idempotencyKey });
  }

  quote(quote: Schemas['QuoteRequest'], idempotencyKey?: string): Promise<Answer<'post', '/v1/quotes'>> {
    return this.#command('quote', { quote, idempotency_key: idempotencyKey });
  }

  amend(change: Fields<'StreamAmend'>): Promise<Answer<'patch', '/v1/orders/{order_id}'>> {
    return this.#command('amend', change);
  }

  cancel(order: Fields<'StreamCancel'>): Promise<Answer<'delete', '/v1/orders/{order_id}'>> {
    return this.#command('cancel', order);
  }

  cancelAll(scope: Fields<'StreamCancelAll'> = {}): Promise<Answer<'delete', '/v1/orders'>> {
    return this.#command('cancel_all', scope);
  }

  /** Ends the stream permanently. Commands without an answer fail with the status `unknown`. */
  close(): void {
    this.#isClosed = true;
    this.#isReady = false;
    clearTimeout(this.#retry);
    this.#socket?.close();
    for (const { waiter } of this.#subscriptions.values()) waiter?.reject(notConnected());
    this.#subscriptions.clear();
  }

  async #connect(): Promise<void> {
    const { promise: opened, resolve, reject } = Promise.withResolvers<unknown>();
    let silence: Timer | undefined;
    const abortAfter = (ms: number): void => {
      clearTimeout(silence);
      silence = setTimeout(() => socket.abort(), ms);
    };
    const { key, backendHeaders } = this.#credentials;
    const socket = openSocket(
      { server: this.#server, key, backendHeaders, isOrdered: false },
      {
        onOpen: resolve,
        onMessage: (text) => {
          abortAfter(SILENCE_MS);
          this.#receive(JSON.parse(text));
        },
        onFailure: (failure) => {
          const error = errorOf(failure);
          reject(error);
          // A page learns only here that its key has ended while it was away.
          if (this.#retry && error.code === 'key_invalid') (this.#report(error), this.close());
        },
        onClose: (code) => {
          clearTimeout(silence);
          reject(notConnected());
          if (this.#socket === socket) this.#disconnected(code);
        },
      },
    );
    this.#socket = socket;
    abortAfter(this.#timeoutMs);
    await opened;
    abortAfter(SILENCE_MS);
    const { cancelOnDisconnectMs } = this.#options;
    try {
      // No order may be placed without it.
      if (cancelOnDisconnectMs) await this.#write('cancel_on_disconnect', { timeout_ms: cancelOnDisconnectMs });
      if (!socket.isOpen()) throw notConnected();
    } catch (error) {
      socket.abort();
      throw error;
    }
    this.#isReady = true;
    this.#subscriptions.forEach((one) => this.#ask(one));
  }

  #disconnected(code: number): void {
    const wasReady = this.#isReady;
    this.#isReady = false;
    const problem = { status: 'unknown', code: 'connection_lost', message: 'the stream ended before the answer came' };
    for (const { reject, name } of this.#commands.values()) reject(new ApiError(problem, name));
    this.#commands.clear();
    if (code === KEY_ENDED) this.close();
    else if (wasReady) this.#connectLater(FIRST_PAUSE_MS);
    this.#setLive(false);
  }

  #connectLater(pauseMs: number): void {
    const again = (error: ApiError): void => {
      if (this.#isClosed) return;
      this.#connectLater(Math.min(LONGEST_PAUSE_MS, 2 * pauseMs));
      if (error.code !== 'not_connected') this.#report(error);
    };
    this.#retry = setTimeout(() => this.#connect().catch(again), pauseMs * (0.5 + Math.random()));
  }

  #send(message: object): void {
    if (this.#isReady) this.#socket?.send(JSON.stringify(message));
  }

  #ask(subscription: Subscription): void {
    const { topic, sequence } = subscription;
    // Only the account's channel can continue where it was.
    const after = topic.channel === 'account' ? sequence : undefined;
    subscription.needsSnapshot = after === undefined;
    subscription.isResuming = after !== undefined;
    this.#send({ op: 'subscribe', ...topic, after, ...(topic.channel === 'account' && { changes_only: true }) });
  }

  #command<T>(op: string, fields: object): Promise<T> {
    return this.#isReady ? this.#write(op, fields) : Promise.reject(notConnected());
  }

  #write<T>(op: string, fields: object): Promise<T> {
    return new Promise((resolve, reject) => {
      const id = ++this.#lastId;
      const name = (fields as { idempotency_key?: string }).idempotency_key ?? randomName();
      this.#socket?.send(JSON.stringify({ ...fields, op, id, idempotency_key: name }));
      this.#commands.set(id, { resolve, reject, name });
    });
  }

  #receive(message: Message): void {
    if (message.type === 'heartbeat') this.#setLive(message.live);
    else if (message.type === 'answer') this.#answer(message.id, message.data);
    else if (message.type === 'error') this.#fail(message);
    else this.#deliver(message);
  }

  #answer(id: number, answer: Schemas['ProblemAnswer']): void {
    const command = this.#commands.get(id);
    this.#commands.delete(id);
    if (answer.status === 'accepted') command?.resolve(answer as never);
    else command?.reject(new ApiError(answer, command.name));
    if (this.#credentials.key && answer.code === 'login_required') this.#socket?.abort(); // as in #askLater
  }

  #fail(problem: Schemas['ErrorMessage']): void {
    const name = nameOf(problem);
    const subscription = this.#subscriptions.get(name);
    const error = new ApiError({ ...problem, status: isTemporary(problem.code) ? 'refused' : 'rejected' });
    if (subscription?.waiter) {
      this.#subscriptions.delete(name);
      subscription.waiter.reject(error);
      return;
    }
    if (subscription) this.#askLater(name, subscription);
    this.#report(error);
  }

  /** A subscription that has worked is never given up: its reader would wait for ever. */
  #askLater(name: string, subscription: Subscription): void {
    const hasJustFailed = Date.now() - (subscription.failedAt ?? 0) < SILENCE_MS;
    subscription.failedAt = Date.now();
    // If the server could not check the key of a connection, only a new connection helps.
    if (hasJustFailed && name === 'account') this.#socket?.abort();
    else
      keepProgram(
        setTimeout(() => this.#subscriptions.get(name) === subscription && this.#ask(subscription), AGAIN_MS),
        false,
      );
  }

  #deliver(message: Data): void {
    const subscription = this.#subscriptions.get(nameOf(message));
    if (!subscription) return;
    if (message.type === 'update') {
      if (subscription.needsSnapshot) return;
      if (message.previous !== subscription.sequence)
        return subscription.isResuming ? undefined : this.#ask(subscription);
    }
    subscription.waiter?.resolve(undefined as never);
    Object.assign(subscription, {
      waiter: undefined,
      sequence: message.sequence,
      needsSnapshot: false,
      isResuming: false,
    });
    if (message.channel === 'account') this.#deliverAccount(subscription, message);
    else subscription.receive(message as never);
  }

  #deliverAccount(subscription: Subscription, message: Channels['account']): void {
    const { topic, receive } = subscription;
    if (message.type === 'snapshot' && message.events_missed) this.#report(eventsMissed());
    if (topic.channel === 'account' && topic.changes_only) return receive(message as never);
    if (message.type === 'snapshot' || !message.changes_only) {
      subscription.positions = new Map(message.positions.map((position) => [position.market, position]));
      return receive(message as never);
    }
    const held = (subscription.positions ??= new Map());
    for (const position of message.positions) {
      if (Number(position.yes) || Number(position.no)) held.set(position.market, position);
      else held.delete(position.market);
    }
    // An update without events only delivers an average price.
    if (message.events.length) receive({ ...message, positions: [...held.values()], changes_only: undefined } as never);
  }

  #setLive(isLive: boolean): void {
    if (this.#isLive === isLive) return;
    this.#isLive = isLive;
    this.#options.onLive?.(isLive);
  }

  #report(error: ApiError): void {
    (this.#options.onError ?? console.error)(error);
  }
}

function errorOf(failure: SocketFailure): ApiError {
  if (failure.kind === 'problem') return failure.error;
  return failure.kind === 'status' ? refusal(failure.httpStatus) : notConnected('cause' in failure && failure.cause);
}

/** A proxy answers with any status from 500 on while the exchange is away. */
function refusal(httpStatus: number): ApiError {
  const message = `the stream answers HTTP ${httpStatus}`;
  const isPassing = httpStatus >= 500 || httpStatus === 408 || httpStatus === 429;
  return isPassing
    ? new ApiError({ status: 'refused', code: 'not_connected', message })
    : new ApiError({ status: 'rejected', code: 'stream_refused', message: `${message}: check address, key and clock` });
}

const eventsMissed = (): ApiError =>
  new ApiError({
    status: 'rejected',
    code: 'events_missed',
    message: "the exchange cannot send some of the account's events: get the missed fills from /v1/fills",
  });

const notConnected = (cause?: unknown): ApiError =>
  new ApiError({ status: 'refused', code: 'not_connected', message: 'the stream is not connected' }, undefined, cause);
