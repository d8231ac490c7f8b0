// Takes one order, change or cancel through the line, from the call to its answer.
import { NoSocketError } from './command-socket.js';
import { ApiError } from './errors.js';
import { type Call, EVERYTHING, type Json, type Scope } from './ordered-call.js';
import type { Ordered } from './ordered-commands.js';
import type { OrderedLine } from './ordered-line.js';
import { randomName, warn } from './platform.js';

export interface Write extends Ordered {
  key: string;
  signal: AbortSignal | undefined;
  /** Sends the same request over HTTP. */
  overHttp: () => Promise<unknown>;
  /** Returns the markets of `event`. */
  marketsOf: (event: string) => Promise<number[]>;
}

/** Returns the answer to a write. It takes its place in the line before this returns a promise. */
export async function writeInOrder(line: OrderedLine, write: Write): Promise<Json> {
  const { kind, scopes, signal } = write;
  const isCancel = kind === 'cancel_one' || kind === 'cancel_many';
  const call = line.enter(kind, isCancel ? [] : scopes);
  const abandon = (): void => line.leave(call, signal?.reason);
  signal?.addEventListener('abort', abandon);
  try {
    if (!isCancel) return await line.send(call, write.command, write.key);
    let covered = scopes;
    if (write.event) covered = line.hasOrdersBefore(call) ? await scopesOfEvent(write, write.event) : [];
    signal?.throwIfAborted();
    line.cover(call, covered);
    return await cancel(line, call, write);
  } finally {
    signal?.removeEventListener('abort', abandon);
    line.leave(call);
  }
}

/** If the event's markets cannot be read, it is safe to end all unsent orders. */
function scopesOfEvent({ marketsOf }: Write, event: string): Promise<Scope[]> {
  return marketsOf(event).then(
    (markets) => markets.map((market) => `market ${market}`),
    () => [EVERYTHING],
  );
}

async function cancel(line: OrderedLine, call: Call, write: Write): Promise<Json> {
  let done: Json | undefined;
  for (let key = write.key; ; key = randomName()) {
    write.signal?.throwIfAborted();
    const began = Math.max(performance.now(), call.notBefore);
    let missing: ApiError | undefined;
    try {
      const answer = await line.send(call, write.command, key);
      done = done && 'cancelled' in done ? { ...answer, cancelled: sum(done, answer) } : answer;
    } catch (error) {
      if (error instanceof NoSocketError) return await cancelOverHttp(write, error);
      // An order with this client order ID may be on its way, or the attempt before has cancelled it.
      if (!(error instanceof ApiError && error.code === 'unknown_order')) throw error;
      missing = error;
    }
    if (call.kind === 'cancel_one' || began >= line.inDoubtUntil) {
      if (!done) throw missing;
      return { ...done, is_ordered: true };
    }
    call.notBefore = line.inDoubtUntil; // An order of a lost connection may still arrive, so this is sent again.
  }
}

const sum = (one: Json, other: Json): number => Number(one.cancelled) + Number(other.cancelled);

async function cancelOverHttp({ overHttp }: Write, cause: ApiError): Promise<Json> {
  const warning = `this cancel goes over HTTP, and cannot vouch for earlier orders without an answer: ${cause.message}`;
  warn(warning);
  return { ...((await overHttp()) as Json), is_ordered: false };
}
