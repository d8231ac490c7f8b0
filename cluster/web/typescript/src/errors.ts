import type { Schemas } from './types.js';

/**
 * `rejected`: nothing happened, and the same request will not do better.
 * `refused`: nothing happened; try again later.
 * `unknown`: it may have happened. Send it again with the error's `idempotencyKey`.
 */
export type Status = 'rejected' | 'refused' | 'unknown';

/** A request that did not succeed, or of which that is not known. */
export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly status: Status;
  /** Why, such as `insufficient_funds`. */
  readonly code: string;
  /** The field that is wrong, if one is. */
  readonly field: string | undefined;
  readonly retryAfterMs: number;
  /** Whether the engine has rejected it, which is final for all attempts. */
  readonly isFromEngine: boolean;
  /** Of a write. */
  readonly idempotencyKey: string | undefined;

  constructor(problem: Schemas['ProblemAnswer'], idempotencyKey?: string, cause?: unknown) {
    super(problem.field ? `${problem.field}: ${problem.message}` : problem.message, cause ? { cause } : undefined);
    this.status = problem.status === 'rejected' || problem.status === 'refused' ? problem.status : 'unknown';
    this.code = problem.code;
    this.field = problem.field;
    this.retryAfterMs = problem.retry_after_ms ?? 0;
    this.isFromEngine = Boolean(problem.log_index);
    this.idempotencyKey = idempotencyKey;
  }
}
