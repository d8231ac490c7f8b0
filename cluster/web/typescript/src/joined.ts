// Sends the orders of one turn of the event loop in one request, and keeps requests in order.
// That request is only the first attempt of its orders: the exchange knows each by its own idempotency key.
import { randomUUID } from 'node:crypto';
import { ApiError } from './errors.js';
import type { Schemas } from './types.js';
import { whenWritten } from './written.js';

export const ORDERS_PATH = '/v1/orders';
const ORDERS_MAX = 100;
/** The longest wait of a cancel for earlier orders. One that hangs must not keep it back. */
const CANCEL_MS = 1_000;
/** After a server has not known joined orders, they go alone for so long. */
const ALONE_MS = 60_000;
const NO_ROUTE = ['not_found', 'method_not_allowed'];

type Result = Schemas['Placed'] | Schemas['Pending'] | Schemas['ProblemAnswer'];
type Post = (path: string, body: string, name: string) => Promise<unknown>;

interface Order {
  body: string;
  name: string;
  resolve: (answer: unknown) => void;
  reject: (error: unknown) => void;
}

/** The first attempts of a client's requests. They start in the order of the calls. */
export class JoinedOrders {
  readonly #post: Post;
  /** The orders that a new one joins. */
  #group: Order[] | undefined;
  /** Resolves when everything so far has started. */
  #line: Promise<void> = Promise.resolve();
  /** What a cancel could overtake. */
  readonly #unsent = new Set<Promise<unknown>>();
  #aloneUntil = 0;

  /** `post` makes one attempt of a request. */
  constructor(post: Post) {
    this.#post = post;
  }

  /** Makes the first attempt of an order. */
  send(body: string, name: string): Promise<unknown> {
    if (!this.#group || this.#group.length >= ORDERS_MAX) {
      const group: Order[] = (this.#group = []);
      // The next tick comes when no promise is ready any more, so all callers that one answer wakes have joined.
      this.#line = this.#line
        .then(() => new Promise((resolve) => process.nextTick(resolve)))
        .then(() => this.#start(group));
    }
    return new Promise((resolve, reject) => this.#group?.push({ body, name, resolve, reject }));
  }

  /**
   * Starts another request after the earlier orders. A cancel waits until they have left, unless it names an order
   * by an ID that only an answer can have told. Later requests stay behind it.
   */
  afterOrders(method: string, path: string, start: () => Promise<unknown>): Promise<unknown> {
    this.#group = undefined;
    const mayOvertake = method === 'DELETE' && !/^\/v1\/orders\/\d+$/.test(path);
    // The limit counts from the call, so that the waits of several cancels do not add up.
    let timer: NodeJS.Timeout | undefined;
    const limit = mayOvertake && new Promise((resolve) => (timer = setTimeout(resolve, CANCEL_MS)));
    return new Promise((resolve) => {
      this.#line = this.#line.then(async () => {
        if (limit && this.#unsent.size) {
          await Promise.race([Promise.all(this.#unsent), limit]);
          this.#unsent.clear();
        }
        clearTimeout(timer);
        resolve(start());
      });
    });
  }

  #start(group: Order[]): void {
    if (this.#group === group) this.#group = undefined;
    const joins = group.length > 1 && performance.now() >= this.#aloneUntil;
    const sent = joins ? this.#sendJoined(group) : this.#sendAlone(group);
    this.#unsent.add(sent);
    void sent.then(() => this.#unsent.delete(sent));
  }

  /** Resolves when all have left. An answer may wait for a taker delay. */
  #sendAlone(orders: Order[]): Promise<unknown> {
    const send = ({ body, name, resolve, reject }: Order): Promise<void> =>
      whenWritten(name, () => this.#post(ORDERS_PATH, body, name).then(resolve, reject));
    return Promise.all(orders.map(send));
  }

  async #sendJoined(orders: Order[]): Promise<unknown> {
    const entries = orders.map(({ body, name }) => `{"idempotency_key":${JSON.stringify(name)},"order":${body}}`);
    let results: (Result | null)[] | undefined;
    try {
      const answer = await this.#post(`${ORDERS_PATH}/joined`, `{"orders":[${entries.join()}]}`, randomUUID());
      ({ results } = answer as { results?: Result[] });
    } catch (error) {
      if (!(error instanceof ApiError)) return orders.forEach((one) => one.reject(error));
      // A proxy may answer in its own words that it does not know the route.
      const isUnknownRoute = NO_ROUTE.includes(error.code) || /^http_40[345]$/.test(error.code);
      if (isUnknownRoute) this.#aloneUntil = performance.now() + ALONE_MS;
      if (isUnknownRoute || error.status === 'rejected') return this.#sendAlone(orders); // One malformed order rejects all.
      return orders.forEach((one) => one.reject(copyOf(error, error.status, one.name)));
    }
    const invalid = { status: 'unknown', code: 'answer_invalid', message: 'the answer is not understood' };
    return orders.forEach((order, at) => {
      const result = (results?.length === orders.length && results[at]?.status && results[at]) || invalid;
      if ('code' in result) order.reject(new ApiError(result, order.name));
      else order.resolve(result.status === 'pending' ? this.#afterDelay(order, result.repeated) : result);
    });
  }

  /** Asks for the result of an order that the exchange has, which waits for a taker delay. */
  async #afterDelay({ body, name }: Order, repeated: boolean): Promise<unknown> {
    try {
      const answer = (await this.#post(ORDERS_PATH, body, name)) as Schemas['Placed'];
      return repeated ? answer : { ...answer, repeated };
    } catch (error) {
      // "Nothing happened" holds only for this question.
      throw error instanceof ApiError && !error.isFromEngine ? copyOf(error, 'unknown', name) : error;
    }
  }
}

function copyOf(error: ApiError, status: string, name: string): ApiError {
  const { code, message, retryAfterMs } = error;
  return new ApiError({ status, code, message, retry_after_ms: retryAfterMs }, name, error);
}
