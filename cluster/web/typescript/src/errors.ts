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
  readonly #problem: Schemas['ProblemAnswer'];

  constructor(problem: Schemas['ProblemAnswer'], idempotencyKey?: string, cause?: unknown) {
    super(problem.field ? `${problem.field}: ${problem.message}` : problem.message, cause ? { cause } : undefined);
    this.status = problem.status === 'rejected' || problem.status === 'refused' ? problem.status : 'unknown';
    this.code = problem.code;
    this.field = problem.field;
    this.retryAfterMs = problem.retry_after_ms ?? 0;
    this.isFromEngine = Boolean(problem.log_index);
    this.idempotencyKey = idempotencyKey;
    this.#problem = problem;
  }

  /** Returns the same error with another status, or for another call. */
  as(status: Status, idempotencyKey?: string): ApiError {
    return new ApiError({ ...this.#problem, status }, idempotencyKey, this.cause);
  }
}

/** Returns the error that an answer describes, if it does. */
export function errorOf(answer: object): ApiError | undefined {
  const isProblem = 'status' in answer && 'code' in answer && 'message' in answer;
  return isProblem ? new ApiError(answer as Schemas['ProblemAnswer']) : undefined;
}

export const closedError = (): ApiError =>
  new ApiError({ status: 'rejected', code: 'client_closed', message: 'the client is closed' });
