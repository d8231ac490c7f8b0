// Requests to the server, and the three ways in which one can fail.
import { msg } from '@lit/localize';
import type { AnswerTo, Known } from './answers';
import { elapsed, isClockSet, now, sleep } from './clock';
import type { List, Schemas } from './contract';
import { refusalWords, REJECTIONS, staffWords } from '../text/rejections';
import { visible } from '../text/visible-text';
import { noteDelay, withJitter } from './overload';

/**
 * `rejected`: nothing happened, and the same request will not do better.
 * `refused`: nothing happened; try again later.
 * `unknown`: it may have happened. The same request with the same key runs once.
 */
export class Failure extends Error {
  constructor(
    readonly status: 'rejected' | 'refused' | 'unknown',
    readonly code: string,
    message: string,
    readonly retryAfterMs = 0,
    readonly field = '',
  ) {
    super(message);
  }
}

const PATIENCE_MS = 10_000;
/** How long after its tap a write may reach the server. */
const WRITE_LASTS_MS = 20_000;
/** After this long, a write without an answer has been executed or never will be. */
export const SETTLED_MS = WRITE_LASTS_MS + 10_000;
const MOST_TRIES = 6;
const LONGEST_PAUSE_MS = { read: 30_000, write: 5_000 };
const CANCEL_PAUSE_MS = 300;
export const BUSY = ['overloaded', 'too_many_requests', 'http_429', 'http_503'];
let cancelledAllAt = -Infinity;
const OLD_LOGIN = ['login_required', 'csrf_token_invalid'];
const OF_BANS = ['account_stopped', 'members_only'];
const OF_STAFF = /^\/v1\/(moderation|operator)\//;
let token = '';
let checkLogin = async (): Promise<boolean> => false;

/** Sets what is called when the server doubts the login. It returns whether the same wallet is still logged in. */
export const checkLoginWith = (check: () => Promise<boolean>): void => void (checkLogin = check);

/** Sets what writes prove their origin with; the session has it. */
export const proveOriginWith = (csrfToken: string): void => void (token = csrfToken);

/** A key by which the server knows a request again. `crypto.randomUUID` is missing on plain http. */
export const newKey = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

/** Whether a request has failed only because the history has not caught up yet. */
export const isHistoryBehind = (error: unknown): boolean => error instanceof Failure && error.code === 'history_behind';

export const hasCancelledAllSince = (tappedAt: number): boolean => cancelledAllAt > tappedAt;

/** Asks a busy server again, later each time. No request waits for another, and a cancel hardly waits at all. */
async function request<T>(
  method: string,
  path: string,
  body?: object,
  key = newKey(),
  tappedAt = elapsed(),
  agent = 0,
): Promise<T> {
  const isCancel = method === 'DELETE' && path.startsWith('/v1/orders');
  if (isCancel && path === '/v1/orders') cancelledAllAt = elapsed();
  for (let tries = 1; ; tries++) {
    const usedToken = token;
    try {
      return await requestOnce<T>(method, path, body, key, tappedAt + WRITE_LASTS_MS - elapsed(), agent);
    } catch (error) {
      if (!(error instanceof Failure) || tries === MOST_TRIES) throw error;
      // Another tab may have logged in again.
      if (OLD_LOGIN.includes(error.code) && path !== '/v1/session' && (await checkLogin()) && token !== usedToken)
        continue;
      const longest = LONGEST_PAUSE_MS[method === 'GET' ? 'read' : 'write'];
      const leastMs = error.retryAfterMs || 1_000;
      if (isHistoryBehind(error)) noteDelay('history', 2 * leastMs);
      // A proxy's 503 leaves open whether a write has run. Only a cancel is harmless to repeat then.
      if (!BUSY.includes(error.code) || (error.status === 'unknown' && !isCancel)) throw error;
      const pauseMs = withJitter(isCancel ? CANCEL_PAUSE_MS * tries : Math.min(longest, leastMs * 1.5 ** (tries - 1)));
      noteDelay('busy', pauseMs);
      if ((leastMs > longest && !isCancel) || path === '/v1/orders/preview') throw error;
      await sleep(pauseMs);
      if (method === 'POST' && /^\/v1\/(orders|parlays)$/.test(path) && hasCancelledAllSince(tappedAt)) throw error;
    }
  }
}

/** Safari has a signal with a time-out only from version 16. */
function patience(): AbortSignal {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), PATIENCE_MS);
  return controller.signal;
}

async function requestOnce<T>(
  method: string,
  path: string,
  body: object | undefined,
  key: string,
  leftMs: number,
  agent: number,
): Promise<T> {
  const writes = method !== 'GET';
  const headers = new Headers({ Accept: 'application/json' });
  if (writes) {
    // A sleeping phone, or a network, can hold a request for hours.
    if (leftMs <= 0) throw new Failure('refused', 'request_too_late', REJECTIONS.request_too_late!);
    if (isClockSet()) headers.set('X-Not-After', String(Math.round(now() + leftMs)));
    headers.set('X-CSRF-Token', token);
    headers.set('Idempotency-Key', key);
  }
  if (agent) headers.set('X-Agent', String(agent));
  if (body) headers.set('Content-Type', 'application/json');
  const lost = writes ? 'unknown' : 'refused';
  let response: Response;
  try {
    response = await fetch(path, {
      method,
      headers,
      body: body && JSON.stringify(body),
      signal: patience(),
    });
  } catch {
    throw new Failure(lost, 'connection_lost', msg('The connection broke.'));
  }
  const answer = await response
    .text()
    .then((text) => JSON.parse(text, writes ? undefined : visible))
    .catch(() => null);
  if (response.ok && answer) return answer;
  if (OF_BANS.includes(answer?.code)) dispatchEvent(new Event('access-changed'));
  throw failureOf(response, answer, lost, OF_STAFF.test(path) ? staffWords : refusalWords);
}

/** A proxy in between may answer in its own words. */
function failureOf(
  { status, headers }: Response,
  answer: Schemas['ProblemAnswer'] | null,
  lost: Failure['status'],
  words: typeof refusalWords,
): Failure {
  const waitMs = answer?.retry_after_ms ?? (Number(headers.get('Retry-After')) * 1_000 || 0);
  const kind = (['rejected', 'refused', 'unknown'] as const).find((one) => one === answer?.status);
  if (answer && kind)
    return new Failure(kind, answer.code, words(answer.code, answer.message, answer.field), waitMs, answer.field);
  if (status === 429) return new Failure('refused', 'http_429', REJECTIONS.too_many_requests!, waitMs);
  return new Failure(lost, `http_${status}`, msg('The exchange did not answer.'), waitMs);
}

export const get = <A extends string>(path: Known<'get', A>): Promise<AnswerTo<'get', A>> => request('GET', path);

/** Gets a list page by page, to its end or until it has `most` entries. `path` has a query already. */
export async function getPages<A extends `${string}?${string}`>(
  path: Known<'get', A>,
  most = Infinity,
): Promise<AnswerTo<'get', A>> {
  let list = await request<List<unknown>>('GET', path);
  while (list.next_cursor && list.data.length < most) {
    const page = await request<List<unknown>>('GET', `${path}&cursor=${encodeURIComponent(list.next_cursor)}`);
    list = { ...page, data: [...list.data, ...page.data] };
  }
  return list as AnswerTo<'get', A>;
}

const asking = new Map<string, Promise<unknown>>();

/** Gets a public answer that may be some seconds old, so that a cache can give it to everybody. */
export function getShared<A extends string>(path: Known<'get', A>, seconds: number): Promise<AnswerTo<'get', A>> {
  if (!seconds) return request('GET', path);
  const address = `${path}${path.endsWith('?') ? '' : path.includes('?') ? '&' : '?'}max_age=${seconds}`;
  // Polls must not pile up while the server is overloaded.
  const answer = asking.get(address) ?? request('GET', address).finally(() => asking.delete(address));
  asking.set(address, answer);
  return answer as Promise<AnswerTo<'get', A>>;
}

/** Asks the process of `quorumbook demo`, which has an address of its own. It is never repeated. */
export async function askDemo<T>(method: 'GET' | 'POST', url: string, token = ''): Promise<T> {
  const headers = { Authorization: `Bearer ${token}` };
  const response = await fetch(url, { method, headers, signal: patience() });
  const answer = await response.json();
  if (!response.ok) throw new Error(answer.message);
  return answer;
}

/** Numbers as an address has them. Equal sets give equal addresses. */
export const ascending = (numbers: number[]): number[] => numbers.slice().sort((a, b) => a - b);

export const post = <A extends string>(
  path: Known<'post', A>,
  body: object,
  key?: string,
  tappedAt?: number,
): Promise<AnswerTo<'post', A>> => request('POST', path, body, key, tappedAt);
/** Acts as the agent in a slot, with its cash and shares. */
export const postAs = <A extends string>(
  agent: number,
  path: Known<'post', A>,
  body: object,
): Promise<AnswerTo<'post', A>> => request('POST', path, body, undefined, undefined, agent);
export const put = <A extends string>(path: Known<'put', A>, body: object): Promise<AnswerTo<'put', A>> =>
  request('PUT', path, body);
export const patch = <A extends string>(path: Known<'patch', A>, body: object): Promise<AnswerTo<'patch', A>> =>
  request('PATCH', path, body);
export const remove = <A extends string>(path: Known<'delete', A>): Promise<AnswerTo<'delete', A>> =>
  request('DELETE', path);

/** The words for an error of any kind. The browser's own errors, such as a TypeError, have no words for users. */
export const reason = (error: unknown): string =>
  (error instanceof Error && error.name === 'Error' && error.message) || msg('Something went wrong.');
