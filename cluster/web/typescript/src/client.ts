import { type Credentials, credentialsOf, type ForwardedUser, isBackend } from './credentials.js';
import { ApiError } from './errors.js';
import { onboard, type Onboarded, type Onboarding } from './onboarding.js';
import { orderedOf } from './ordered-commands.js';
import { OrderedLine } from './ordered-line.js';
import { writeInOrder } from './ordered-writes.js';
import { pause } from './pause.js';
import { pageOrigin, randomName } from './platform.js';
import { type ApiKey, sign } from './signing.js';
import { Stream, type StreamOptions } from './stream.js';
import type { Answer, Input, Item, ListPath, Method, Path, Schemas } from './types.js';
import { type Connection, logIn, type Signer } from './wallet-login.js';

export interface ClientOptions {
  /** The exchange's address, such as `http://127.0.0.1:7500`. */
  url: string;
  /** Without one, only public operations work. */
  key?: ApiKey;
  /** On your own backend: the content of the file that `quorumbook web backend` has written. Never in a page. */
  backendToken?: string;
  /** With `backendToken`: the user for whom this client asks. Quotas and blocks then judge that user. */
  user?: ForwardedUser;
  /** How often a request over HTTP is sent again after the status `refused` or `unknown`. Default: 2. */
  retries?: number;
  /** For how long an order, a change or a cancel is sent again. Default: 15,000, or 0 without `retries`. */
  retryMs?: number;
  /** For each attempt. Default: 15,000. */
  timeoutMs?: number;
}

interface Terms {
  path?: Record<string, unknown>;
  query?: Record<string, unknown>;
  body?: unknown;
  /** Of a write. By default each call has a new one. */
  idempotencyKey?: string;
  /** Ends the call with the signal's reason. A write that has left may still run. */
  signal?: AbortSignal;
}

type Options = Pick<Terms, 'idempotencyKey' | 'signal'>;
type Cancel =
  | `delete /v1/orders${'' | '/{order_id}' | '/by-client-id/{client_order_id}'}`
  | 'post /v1/order-groups/{group}/trigger';

/** `is_ordered` is false if a cancel had to go over HTTP. An earlier order without an answer can then still appear. */
type Result<M extends Method, P extends Path<M>> = `${M} ${P & string}` extends Cancel
  ? Answer<M, P> & { is_ordered: boolean }
  : Answer<M, P>;

/** The input can be left out if nothing in it is required. */
type Arguments<M extends Method, P extends Path<M>> =
  {} extends Input<M, P> ? [input?: Input<M, P> & Options] : [input: Input<M, P> & Options];

interface HttpRequest {
  method: string;
  url: URL;
  body?: string;
  /** The idempotency key of a write. */
  name?: string;
  signal?: AbortSignal;
  /** The headers of a wallet's login, which take the place of the key. */
  login?: Record<string, string>;
}

const PAUSE_MS = 250;
/** How long the cancel of an event waits to learn which unsent orders it covers. */
const LOOK_UP_MS = 1_000;

/**
 * The web API. Each method returns the answer, or throws an ApiError.
 *
 * Orders, quotes, amendments, cancels and the commands of order groups go over one WebSocket, and take effect in the
 * order of the calls. A cancel ends the earlier ones that it covers, and never a later one.
 */
export class Client {
  readonly #url: URL;
  readonly #credentials: Credentials;
  readonly #retries: number;
  readonly #timeoutMs: number;
  readonly #line: OrderedLine;
  /** The server's time less ours. Only a page sets it: nobody can ask its visitors to set their clocks. */
  #clockOffset = 0;

  readonly get = this.#method('get');
  readonly post = this.#method('post');
  readonly put = this.#method('put');
  readonly patch = this.#method('patch');
  readonly delete = this.#method('delete');

  constructor({
    url,
    key,
    backendToken,
    user,
    retries = 2,
    retryMs = retries ? 15_000 : 0,
    timeoutMs = 15_000,
  }: ClientOptions) {
    if (!/^https?:\/\/[^/?#@]+\/?$/.test(url))
      throw new TypeError('url is an address without a path, such as http://127.0.0.1:7500');
    this.#url = new URL(url);
    this.#credentials = credentialsOf(key, backendToken, user);
    this.#retries = retries;
    this.#timeoutMs = timeoutMs;
    this.#line = new OrderedLine({ server: this.#url, credentials: this.#credentials, timeoutMs, retryMs });
  }

  /** Ends the connection for orders, and each call that waits for it. A backend's also ends after 5 idle seconds. */
  close(): void {
    this.#line.close();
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

  /** Opens another WebSocket, for channels, and for orders that must end with it. */
  async stream(options: StreamOptions = {}): Promise<Stream> {
    for (let attempt = 0; ; attempt++) {
      try {
        return await Stream.open(this.#url, this.#credentials, this.#timeoutMs, options);
      } catch (error) {
        if (!(error instanceof ApiError) || error.status === 'rejected' || attempt >= this.#retries) throw error;
        await pauseAfter(error, attempt);
      }
    }
  }

  /**
   * Logs a wallet in, deposits without gas, approves this exchange's server, and returns an API key.
   *
   * After any failure, call it again with the same terms. It leaves out what is done, and never deposits twice.
   */
  onboard(terms: Onboarding): Promise<Onboarded> {
    return onboard(this.#connection(terms.signal), terms);
  }

  /** Logs a wallet in, for what a key may not do, such as withdrawing. End it with `post('/v1/logout')`. */
  async logIn(signer: Signer): Promise<Pick<Client, 'get' | 'post' | 'put' | 'patch' | 'delete'>> {
    const { headers } = await logIn(this.#connection(), signer);
    return {
      get: this.#method('get', headers),
      post: this.#method('post', headers),
      put: this.#method('put', headers),
      patch: this.#method('patch', headers),
      delete: this.#method('delete', headers),
    };
  }

  #connection(signal?: AbortSignal): Connection {
    return {
      send: (method, path, body, login) => this.#request(method, path, { body, signal }, login),
      origin: pageOrigin ?? this.#url.origin,
      isBackend: isBackend(this.#credentials),
    };
  }

  #method<M extends Method>(method: M, login?: HttpRequest['login']) {
    return <P extends Path<M>>(path: P, ...[input]: Arguments<M, P>): Promise<Result<M, P>> =>
      this.#request(method.toUpperCase(), path, (input ?? {}) as Terms, login) as Promise<Result<M, P>>;
  }

  async #request(method: string, path: string, terms: Terms, login?: HttpRequest['login']): Promise<unknown> {
    const { signal } = terms;
    signal?.throwIfAborted();
    const url = addressOf(this.#url, path, terms);
    const ordered = orderedOf(method, url, terms.body);
    const name = method === 'GET' ? undefined : (terms.idempotencyKey ?? randomName());
    const overHttp = (): Promise<unknown> => {
      const body = terms.body === undefined ? undefined : JSON.stringify(terms.body);
      return this.#withRetries({ method, url, body, name, signal, login });
    };
    if (ordered && login) throw new TypeError('send orders and cancels with an API key');
    if (!ordered || name === undefined) return overHttp();
    const marketsOf = async (event: string): Promise<number[]> => {
      const address = addressOf(this.#url, '/v1/events/{event}', { path: { event } });
      const found = await this.#send({ method: 'GET', url: address, signal: AbortSignal.timeout(LOOK_UP_MS) });
      return (found as Schemas['EventView']).markets.map(({ id }) => id);
    };
    return writeInOrder(this.#line, { ...ordered, key: name, signal, overHttp, marketsOf });
  }

  async #withRetries(request: HttpRequest): Promise<unknown> {
    let mayHaveRun = false;
    for (let attempt = 0; ; attempt++) {
      try {
        return await this.#sendOnTime(request);
      } catch (error) {
        request.signal?.throwIfAborted();
        if (!(error instanceof ApiError)) throw error;
        if (error.status === 'rejected' || attempt >= this.#retries) {
          const { code, message } = error;
          throw mayHaveRun ? new ApiError({ status: 'unknown', code, message }, request.name, error) : error;
        }
        mayHaveRun ||= request.name !== undefined && error.status === 'unknown';
        await pauseAfter(error, attempt, request.signal);
      }
    }
  }

  async #sendOnTime(request: HttpRequest): Promise<unknown> {
    try {
      return await this.#send(request);
    } catch (error) {
      if (!(pageOrigin && error instanceof ApiError && error.code === 'timestamp_invalid')) throw error;
    }
    const url = new URL('/v1/time', this.#url);
    const { time } = (await this.#send({ method: 'GET', url, signal: request.signal, login: {} })) as Answer<
      'get',
      '/v1/time'
    >;
    this.#clockOffset = time - Date.now();
    return this.#send(request);
  }

  async #send({ method, url, body, name, signal: own, login }: HttpRequest): Promise<unknown> {
    const { key, backendHeaders } = this.#credentials;
    const signed = login ?? (key && sign(key, method, url, body, name, Date.now() + this.#clockOffset));
    const headers = new Headers({ ...backendHeaders, ...signed });
    if (body) headers.set('Content-Type', 'application/json');
    if (name) headers.set('Idempotency-Key', name);
    const status = name ? 'unknown' : 'refused';
    let response: Response, text: string;
    try {
      const signal = AbortSignal.any([AbortSignal.timeout(this.#timeoutMs), ...(own ? [own] : [])]);
      response = await fetch(url, { method, headers, body, signal, redirect: 'manual', credentials: 'omit' });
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

async function pauseAfter(error: ApiError, attempt: number, signal?: AbortSignal): Promise<void> {
  const pauseMs = Math.max(error.retryAfterMs, PAUSE_MS * 2 ** Math.min(attempt, 4)) * (1 + Math.random() / 2);
  await pause(pauseMs, signal);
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
