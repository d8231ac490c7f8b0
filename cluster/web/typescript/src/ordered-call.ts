// One call of a client that keeps its place among the others.
import type { ApiError } from './errors.js';

/**
 * What a call does, which decides how it is repeated.
 * `order` places orders. The exchange can tell later whether it has.
 * `change` changes an order or a group. Nothing shows later whether it has, so it is not repeated.
 * `cancel_one` cancels an order by the exchange's ID, which is right at any time.
 * `cancel_many` cancels whatever is in a scope, so no later call may leave before it has ended.
 */
export type Kind = 'order' | 'change' | 'cancel_one' | 'cancel_many';

/** The orders that a cancel covers, such as `market 7` or `group 1`. */
export type Scope = string;
export const EVERYTHING: Scope = 'all';

export type Json = Record<string, unknown>;

/** A call from its start to its result. Its times are those of `performance.now`. */
export class Call {
  readonly kind: Kind;
  readonly isCancel: boolean;
  /** Its place in the line. */
  readonly rank: number;
  readonly deadline: number;
  /** A later cancel of any of these ends it. */
  readonly scopes: readonly Scope[];
  /** The command. It is empty while the call looks something up. */
  message = '';
  /** Its idempotency key. */
  key = '';
  /** Why its last attempt did nothing. */
  refusal?: ApiError;
  /** Set while an attempt may have run. */
  doubt?: ApiError;
  /** Whether the exchange is known to have it, although its result is not. */
  hasRun = false;
  isLookingUp = false;
  /** Whether its caller has returned. */
  hasLeft = false;
  /** Whether `result` is settled. */
  isDone = false;
  writtenAt = 0;
  /** The server passes its last attempt on only until then. */
  expiresAt = 0;
  /** The time of the next attempt, of a cancel or of a call that waits for its market. */
  notBefore = 0;
  #result = newResult();

  constructor(kind: Kind, rank: number, deadline: number, scopes: readonly Scope[]) {
    this.kind = kind;
    this.isCancel = kind === 'cancel_one' || kind === 'cancel_many';
    this.rank = rank;
    this.deadline = deadline;
    this.scopes = scopes;
  }

  get result(): Promise<Json> {
    return this.#result.promise;
  }

  resolve(answer: Json): void {
    this.isDone = true;
    this.#result.resolve(answer);
  }

  reject(reason: unknown): void {
    this.isDone = true;
    this.#result.reject(reason);
  }

  /** Prepares a cancel for being sent a second time. */
  renew(): void {
    this.isDone = false;
    this.#result = newResult();
  }
}

function newResult(): PromiseWithResolvers<Json> {
  const result = Promise.withResolvers<Json>();
  result.promise.catch(() => undefined); // A call can end before its caller waits for it.
  return result;
}
