// Orders of the same moment: URL, a plain market, one with a taker delay, and ID and secret of an API key.
import assert from 'node:assert/strict';
import { setImmediate, setTimeout } from 'node:timers/promises';

import { ApiError, Client, type Schemas } from 'quorumbook';

const [url, plain, delayed, id, secret] = process.argv.slice(2) as [string, string, string, string, string];
const client = new Client({ url, key: { id, secret } });
const order = { market: Number(plain), side: 'buy', outcome: 'yes', price: '0.1', shares: '10' } as const;
const place = (terms: Partial<Schemas['OrderRequest']> = {}, from = client): Promise<Schemas['Placed']> =>
  from.post('/v1/orders', { body: { ...order, ...terms } });
const failure = (call: Promise<unknown>): Promise<ApiError> =>
  call.then(
    () => assert.fail('it has succeeded'),
    (error: unknown) => (assert.ok(error instanceof ApiError), error),
  );
const cancelAll = async (from = client): Promise<number> => (await from.delete('/v1/orders')).cancelled;

type Fault = (send: () => Promise<Response>) => Promise<Response>;
const realFetch = fetch;
let sent: string[] = [];
/** What happens to the next request to a path. */
const faults = new Map<string, Fault>();
globalThis.fetch = (address, options) => {
  const path = (address as URL).pathname;
  const fault = faults.get(path) ?? ((send) => send());
  faults.delete(path);
  sent.push(`${options?.method} ${path}`);
  return fault(() => realFetch(address, options));
};
const JOINED = '/v1/orders/joined';
const problem = (status: string, code: string, http: number) => async (): Promise<Response> =>
  Response.json({ status, code, message: code }, { status: http });
const loseAnswer: Fault = async (send) => (await send(), Promise.reject(new Error('lost')));

async function ownAnswers(): Promise<void> {
  const [first, poor, second] = await Promise.all([place(), failure(place({ shares: '1000000' })), place()]);
  assert.deepEqual(sent, [`POST ${JOINED}`]);
  assert.ok(Number(first.order_id) < Number(second.order_id));
  assert.equal(poor.status, 'rejected');
  const [, malformed] = await Promise.all([place(), failure(place({ market: -1 }))]);
  assert.equal(malformed.field, 'market');
  assert.equal(await cancelAll(), 3);
}

async function retries(): Promise<void> {
  for (const fault of [loseAnswer, problem('refused', 'overloaded', 503)]) {
    faults.set(JOINED, fault);
    const placed = await Promise.all([place(), place(), place()]);
    assert.deepEqual(new Set(placed.map(({ repeated }) => repeated)), new Set([fault === loseAnswer]));
    assert.equal(await cancelAll(), 3);
  }
  const impatient = new Client({ url, key: { id, secret }, retries: 0 });
  faults.set(JOINED, loseAnswer);
  for (const error of await Promise.all([failure(place({}, impatient)), failure(place({}, impatient))])) {
    assert.equal(error.status, 'unknown');
    assert.ok((await client.post('/v1/orders', { body: order, idempotencyKey: error.idempotencyKey })).repeated);
  }
  assert.equal(await cancelAll(), 2);
}

async function cancelsKeepTheirPlace(): Promise<void> {
  const old = new Client({ url, key: { id, secret } });
  faults.set(JOINED, async () => (await setTimeout(50), problem('rejected', 'method_not_allowed', 405)()));
  sent = [];
  await Promise.all([place({}, old), place({}, old), cancelAll(old), old.get('/v1/time'), place({}, old)]);
  const alone = 'POST /v1/orders';
  assert.deepEqual(sent, [`POST ${JOINED}`, alone, alone, 'DELETE /v1/orders', 'GET /v1/time', alone]);
  sent = [];
  await Promise.all([place({}, old), place({}, old)]);
  assert.deepEqual(sent, [alone, alone]);
  await cancelAll();
  assert.equal((await Promise.all([place(), place(), cancelAll()]))[2], 2);
}

async function waitsOfCancelsDoNotAddUp(): Promise<void> {
  const [realTimeout, usualFetch] = [globalThis.setTimeout, fetch];
  const limits: (() => void)[] = [];
  let answer = (): void => {};
  const answered = new Promise<void>((resolve) => (answer = resolve));
  globalThis.fetch = async (address, options) => (await Promise.all([usualFetch(address, options), answered]))[0];
  globalThis.setTimeout = ((work: () => void) => void limits.push(work)) as unknown as typeof realTimeout;
  sent = [];
  const calls = [1, 2, 3].flatMap(() => [place(), place(), cancelAll()]);
  globalThis.setTimeout = realTimeout;
  await setImmediate();
  assert.deepEqual(sent, [`POST ${JOINED}`]);
  for (const end of limits) end();
  await setImmediate();
  assert.deepEqual(sent, Array(3).fill([`POST ${JOINED}`, 'DELETE /v1/orders']).flat());
  globalThis.fetch = usualFetch;
  answer();
  await Promise.all(calls);
  await cancelAll();
}

async function takerDelay(): Promise<void> {
  const taker = { market: Number(delayed), price: '0.5' };
  const impatient = new Client({ url, key: { id, secret }, retries: 0 });
  faults.set('/v1/orders', problem('rejected', 'key_invalid', 401)); // The question for a result.
  const [hidden] = await Promise.all([failure(place({ ...taker, shares: '1' }, impatient)), place({}, impatient)]);
  assert.equal(hidden.status, 'unknown');
  faults.set('/v1/orders', problem('refused', 'overloaded', 503));
  const askedTwice = place({ ...taker, shares: '2' });
  const filled = place({ ...taker, shares: '4' });
  const killed = failure(place({ ...taker, shares: '5', time_in_force: 'fok' }));
  await place();
  const lone = place({ ...taker, shares: '1' });
  const realTimeout = globalThis.setTimeout;
  // Without its time limit, the cancel starts only because the lone order is written.
  globalThis.setTimeout = ((work: () => void, ms: number) =>
    realTimeout(work, ms === 1_000 ? 60_000 : ms).unref()) as typeof realTimeout;
  assert.ok((await client.delete('/v1/orders')).waiting);
  globalThis.setTimeout = realTimeout;
  assert.deepEqual([(await killed).status, (await killed).code], ['rejected', 'cannot_fill']);
  assert.deepEqual([(await filled).filled, (await filled).repeated, (await lone).filled], ['4', false, '1']);
  assert.equal((await askedTwice).filled, '2');
}

await ownAnswers();
await retries();
await cancelsKeepTheirPlace();
await waitsOfCancelsDoNotAddUp();
await takerDelay();
