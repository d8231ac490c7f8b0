import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { ApiError } from './errors.js';
import { JoinedOrders, ORDERS_PATH } from './joined.js';
import { type ApiKey, sign } from './signing.js';
import { Stream, type StreamOptions } from './stream.js';
import type { Answer, Input, Item, ListPath, Method, Path, Schemas } from './types.js';

export interface ClientOptions {
  /** The exchange's address, such as `http://127.0.0.1:7500`. */
  url: string;
  /** Without one, only public operations work. */
  key?: ApiKey;
  /** How often a request is sent again after the status `refused` or `unknown`. Default: 2. */
  retries?: number;
  /** For each attempt. Default: 15,000. */
  timeoutMs?: number;
}

interface Terms {
  path?: Record<string, unknown>;
  query?: Record<string, unknown>;
  body?: unknown;
  /** Of a write. By default each call has a new one. */
  idempotencyKey?: string;
}

/** The input can be left out if nothing in it is required. */
type Arguments<M extends Method, P extends Path<M>> =
  {} extends Input<M, P>
    ? [input?: Input<M, P> & Pick<Terms, 'idempotencyKey'>]
    : [input: Input<M, P> & Pick<Terms, 'idempotencyKey'>];

const PAUSE_MS = 250;

/** The web API. Each method returns the answer, or throws an ApiError. */
export class Client {
  readonly #url: URL;
  readonly #key: ApiKey | undefined;
  readonly #retries: number;
  readonly #timeoutMs: number;
  readonly #joined = new JoinedOrders((path, body, name) => this.#send('POST', new URL(path, this.#url), body, name));

  readonly get = this.#method('get');
  readonly post = this.#method('post');
  readonly put = this.#method('put');
  readonly patch = this.#method('patch');
  readonly delete = this.#method('delete');

  constructor({ url, key, retries = 2, timeoutMs = 15_000 }: ClientOptions) {
    if (!/^https?:\/\/[^/?#@]+\/?$/.test(url))
      throw new TypeError('url is an address without a path, such as http://127.0.0.1:7500');
    if (key && !(key.id && key.secret)) throw new TypeError('key needs an id and a secret');
    this.#url = new URL(url);
    this.#key = key;
    this.#retries = retries;
    this.#timeoutMs = timeoutMs;
  }

  /** Yields the items of all pages of a list. */
  async *list<P extends ListPath>(path: P, ...[input]: Arguments<'get', P>): AsyncGenerator<Item<P>> {
    const terms = (input ?? {}) as Terms;
    let cursor = terms.query?.cursor;
    do {
      const answer = await this.#request('GET', path, { ...terms, query: { ...terms.query, cursor } });
      const page = answer as { data: Item<P>[]; next_cursor: string | null };
      yield* page.data;
      cursor = page.next_cursor;
    } while (cursor);
  }

  /** Opens a WebSocket for channels and orders. */
  async stream(options: StreamOptions = {}): Promise<Stream> {
    for (let attempt = 0; ; attempt++) {
      try {
        return await Stream.open(this.#url, this.#key, this.#timeoutMs, options);
      } catch (error) {
        if (!(error instanceof ApiError) || error.status === 'rejected' || attempt >= this.#retries) throw error;
        await pauseAfter(error, attempt);
      }
    }
  }

  #method<M extends Method>(method: M) {
    return <P extends Path<M>>(path: P, ...[input]: Arguments<M, P>): Promise<Answer<M, P>> =>
      this.#request(method.toUpperCase(), path, (input ?? {}) as Terms) as Promise<Answer<M, P>>;
  }

  async #request(method: string, path: string, terms: Terms): Promise<unknown> {
    const url = addressOf(this.#url, path, terms);
    const body = terms.body === undefined ? undefined : JSON.stringify(terms.body);
    const name = method === 'GET' ? undefined : (terms.idempotencyKey ?? randomUUID());
    const isOrder = method === 'POST' && url.pathname + url.search === ORDERS_PATH;
    const again = (): Promise<unknown> => this.#send(method, url, body, name);
    const first = (): Promise<unknown> =>
      isOrder && body && name ? this.#joined.send(body, name) : this.#joined.afterOrders(method, url.pathname, again);
    let mayHaveRun = false;
    for (let attempt = 0; ; attempt++) {
      try {
        return await (attempt ? again() : first());
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        if (error.status === 'rejected' || attempt >= this.#retries) {
          // Only the engine's rejection of an order shows that an earlier attempt did nothing either.
          const { code, message } = error;
          throw mayHaveRun && !(isOrder && error.isFromEngine)
            ? new ApiError({ status: 'unknown', code, message }, name, error)
            : error;
        }
        mayHaveRun ||= name !== undefined && error.status === 'unknown';
        await pauseAfter(error, attempt);
      }
    }
  }

  async #send(method: string, url: URL, body: string | undefined, name: string | undefined): Promise<unknown> {
    const headers = new Headers(this.#key && sign(this.#key, method, url, body, name));
    if (body) headers.set('Content-Type', 'application/json');
    if (name) headers.set('Idempotency-Key', name);
    const status = name ? 'unknown' : 'refused';
    let response: Response, text: string;
    try {
      const signal = AbortSignal.timeout(this.#timeoutMs);
      response = await fetch(url, { method, headers, body, signal, redirect: 'manual' });
      text = await response.text();
    } catch (cause) {
      throw new ApiError({ status, code: 'connection_lost', message: `no answer from ${url.origin}` }, name, cause);
    }
    const answer = parse(text);
    if (response.ok && answer) return answer;
    if (answer?.status && answer.code) throw new ApiError(answer, name);
    const message = `${url.origin} answered with HTTP status ${response.status}, but not as the exchange does`;
    throw new ApiError({ status, code: `http_${response.status}`, message }, name);
  }
}

function pauseAfter(error: ApiError, attempt: number): Promise<void> {
  return sleep(Math.max(error.retryAfterMs, PAUSE_MS * 2 ** Math.min(attempt, 4)) * (1 + Math.random() / 2));
}

function addressOf(server: URL, template: string, { path, query }: Terms): URL {
  const filled = template.replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = String(path?.[name] ?? '');
    // These would name another operation: an order without an ID must not cancel all orders.
    if (/^\.*$/.test(value)) throw new TypeError(`${template} needs path.${name}`);
    return encodeURIComponent(value);
  });
  const url = new URL(filled, server);
  for (const [name, value] of Object.entries(query ?? {}))
    if (value !== undefined && value !== null) url.searchParams.set(name, String(value));
  return url;
}

function parse(text: string): Schemas['ProblemAnswer'] | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined; // A proxy may answer in its own words.
  }
}
