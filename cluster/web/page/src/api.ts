// Requests to the server, and the three ways in which one can fail.
import { REJECTIONS } from './rejections';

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
  ) {
    super(message);
  }
}

const PATIENCE_MS = 10_000;
const OVERLOADED_TRIES = 6;
let token = '';

/** Sets what writes prove their origin with; the session has it. */
export const proveOriginWith = (csrfToken: string): void => void (token = csrfToken);

/** A key by which the server knows a request again. `crypto.randomUUID` is missing on plain http. */
export const newKey = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

// Names and descriptions may contain characters that hide or reverse what follows. Emoji and some scripts need joiners.
const HIDDEN = /(?![\n\t\u200c\u200d])[\p{Cc}\p{Cf}\p{Co}\p{Cs}\p{Zl}\p{Zp}]/gu;
const escape = (character: string): string => `\\u${character.codePointAt(0)!.toString(16).padStart(4, '0')}`;
export const visible = (_key: string, value: unknown): unknown =>
  typeof value === 'string' ? value.replace(HIDDEN, escape) : value;

/** Asks an overloaded server again: later each time, and not at the same moment as other browsers. */
async function request<T>(method: string, path: string, body?: object, key = newKey()): Promise<T> {
  for (let tries = 1; ; tries++) {
    try {
      return await requestOnce<T>(method, path, body, key);
    } catch (error) {
      if (!(error instanceof Failure) || error.code !== 'overloaded' || tries === OVERLOADED_TRIES) throw error;
      await new Promise((resolve) => setTimeout(resolve, error.retryAfterMs * (1 + tries * Math.random())));
    }
  }
}

async function requestOnce<T>(method: string, path: string, body: object | undefined, key: string): Promise<T> {
  const writes = method !== 'GET';
  const headers = new Headers({ Accept: 'application/json' });
  if (writes) {
    headers.set('X-CSRF-Token', token);
    headers.set('Idempotency-Key', key);
  }
  if (body) headers.set('Content-Type', 'application/json');
  const lost = writes ? 'unknown' : 'refused';
  let response: Response;
  try {
    response = await fetch(path, {
      method,
      headers,
      body: body && JSON.stringify(body),
      signal: AbortSignal.timeout(PATIENCE_MS),
    });
  } catch {
    throw new Failure(lost, 'connection_lost', 'The connection broke.');
  }
  const answer = await response
    .text()
    .then((text) => JSON.parse(text, writes ? undefined : visible))
    .catch(() => null);
  if (response.ok && answer) return answer;
  // A proxy in between may answer in its own words.
  throw new Failure(
    answer?.status ?? lost,
    answer?.code ?? `http_${response.status}`,
    REJECTIONS[answer?.code] ?? answer?.message ?? 'The exchange did not answer.',
    answer?.retry_after_ms,
  );
}

export const get = <T>(path: string): Promise<T> => request<T>('GET', path);
const asking = new Map<string, Promise<unknown>>();

/** Gets a public answer that may be some seconds old, so that a cache can give it to everybody. */
export function getShared<T>(path: string, seconds: number): Promise<T> {
  if (!seconds) return get<T>(path);
  const address = `${path}${path.includes('?') ? '&' : '?'}max_age=${seconds}`;
  // Polls must not pile up while the server is overloaded.
  const answer = asking.get(address) ?? get<T>(address).finally(() => asking.delete(address));
  asking.set(address, answer);
  return answer as Promise<T>;
}

/** Numbers as an address has them. Equal sets give equal addresses. */
export const ascending = (numbers: number[]): number[] => numbers.toSorted((a, b) => a - b);

export const post = <T>(path: string, body: object, key?: string): Promise<T> => request<T>('POST', path, body, key);
export const put = <T>(path: string, body: object): Promise<T> => request<T>('PUT', path, body);
export const remove = <T>(path: string): Promise<T> => request<T>('DELETE', path);

/** The words for an error of any kind. */
export const reason = (error: unknown): string => (error instanceof Error && error.message) || 'Something went wrong.';
