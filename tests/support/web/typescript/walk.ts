// Makes the calls of one walk of the model. It reads the walk as JSON, and prints the result of each step.
import { json } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

import { ApiError, Client } from 'quorumbook';

interface Terms {
  market: number;
  price: string;
  shares: string;
}

interface Step extends Terms {
  op: string;
  group: number;
  target: number;
  ms: number;
  orders: Terms[];
}

interface Result {
  status: string;
  order_id?: string;
}

const walk = (await json(process.stdin)) as { url: string; key: string; retrySeconds: number; steps: Step[] };
const [id, secret] = walk.key.split(':') as [string, string];
const client = new Client({ url: walk.url, key: { id, secret }, retryMs: 1_000 * walk.retrySeconds });
const results: Result[] = walk.steps.map(() => ({ status: 'skipped' }));
const calls: Promise<unknown>[] = [];
const callers: AbortController[] = [];

const bid = ({ market, price, shares }: Terms) => ({ market, side: 'buy', outcome: 'yes', price, shares }) as const;

function callOf(step: Step, signal: AbortSignal): Promise<Result> | undefined {
  const { op, group, market, shares } = step;
  if (op === 'place') return client.post('/v1/orders', { body: { ...bid(step), group }, signal });
  if (op === 'quote') return client.post('/v1/quotes', { body: { orders: step.orders.map(bid) }, signal });
  if (op === 'cancel_all') return client.delete('/v1/orders', { query: { market }, signal });
  if (op === 'trigger') return client.post('/v1/order-groups/{group}/trigger', { path: { group }, signal });
  if (op === 'reset') return client.post('/v1/order-groups/{group}/reset', { path: { group }, signal });
  const { order_id } = results[step.target]!;
  if (!order_id) return undefined;
  return op === 'amend'
    ? client.patch('/v1/orders/{order_id}', { path: { order_id }, body: { shares }, signal })
    : client.delete('/v1/orders/{order_id}', { path: { order_id }, signal });
}

function failureOf(error: unknown, signal: AbortSignal): Result & { code?: string } {
  if (error instanceof ApiError) return { status: error.status, code: error.code };
  if (signal.aborted && error === signal.reason) return { status: 'abandoned' };
  throw error;
}

for (const [index, step] of walk.steps.entries()) {
  if (step.op === 'pause') await setTimeout(step.ms);
  else if (step.op === 'wait') await calls[step.target];
  else if (step.op === 'abandon') callers[step.target]?.abort();
  else {
    const { signal } = (callers[index] = new AbortController());
    const call = callOf(step, signal)?.catch((error: unknown) => failureOf(error, signal));
    if (call) calls[index] = call.then((result) => (results[index] = result));
  }
}
await Promise.all(calls);
console.log(JSON.stringify(results)); // The client is not closed: an idle one must let the program end.
