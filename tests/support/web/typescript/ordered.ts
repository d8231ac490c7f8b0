// Ordered writes: URL, a plain market, its event, a market with a taker delay, and ID and secret of an API key.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import net from 'node:net';
import { setTimeout } from 'node:timers/promises';

import { ApiError, Client, type ClientOptions, type Schemas } from 'quorumbook';

type Six = [string, string, string, string, string, string];
const [url, plain, event, delayed, id, secret] = process.argv.slice(2) as Six;
const [market, key] = [Number(plain), { id, secret }];
const client = new Client({ url, key });
const order = { market, side: 'buy', outcome: 'yes', price: '0.1', shares: '10' } as const;
const place = (terms: Partial<Schemas['OrderRequest']> = {}, from = client): Promise<Schemas['Placed']> =>
  from.post('/v1/orders', { body: { ...order, ...terms } });
const cancelAll = async (from = client): Promise<number> => (await from.delete('/v1/orders')).cancelled;
const openOrders = async (): Promise<Schemas['OpenOrder'][]> => (await client.get('/v1/orders')).data;
const failure = (call: Promise<unknown>): Promise<ApiError> =>
  call.then(
    () => assert.fail('it has succeeded'),
    (error: unknown) => (assert.ok(error instanceof ApiError), error),
  );
const ending = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'accepted',
    (error: ApiError) => `${error.status} ${error.code}`,
  );
const UNSENT = 'rejected cancelled_unsent';

/** A proxy in front of the exchange. It keeps no program from ending. */
class Proxy {
  /** Is left out of every request. */
  dropped = '';
  /** What happens to the next message with commands. */
  fault?: 'lost answer' | 'late request' | 'no answer';
  late?: Promise<unknown>;
  hasMessage = (): void => {};

  async client(options: Partial<ClientOptions> = {}): Promise<Client> {
    const server = net.createServer((near) => this.#serve(near)).unref();
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return new Client({ url: `http://127.0.0.1:${(server.address() as net.AddressInfo).port}`, key, ...options });
  }

  #serve(near: net.Socket): void {
    const far = net.connect(Number(new URL(url).port), '127.0.0.1');
    for (const one of [near, far]) one.on('error', () => undefined).unref();
    far.pipe(near);
    near.on('data', (data) => {
      const { fault } = this;
      this.fault = undefined;
      if (!fault) return void far.write(Buffer.from(data.toString('latin1').replace(this.dropped, ''), 'latin1'));
      far.unpipe(near);
      if (fault === 'late request') this.late = setTimeout(1_000).then(() => far.write(data));
      else far.write(data);
      if (fault !== 'no answer') near.destroy();
      this.hasMessage();
    });
    near.on('close', () => void setTimeout(1_500, undefined, { ref: false }).then(() => far.destroy()));
  }
}

async function connected(options: Partial<ClientOptions> = {}): Promise<[Client, Proxy]> {
  const proxy = new Proxy();
  const through = await proxy.client(options);
  await cancelAll(through);
  return [through, proxy];
}

async function eachCallHasItsOwnAnswerInItsOrder(): Promise<void> {
  const [first, poor, malformed, long, quote] = await Promise.all([
    place(),
    failure(place({ shares: '1000000' })),
    failure(place({ market: -1 })),
    failure(place({ shares: '1'.repeat(200_000) })),
    client.post('/v1/quotes', { body: { orders: [order, order] } }),
  ]);
  assert.deepEqual([poor.code, malformed.field, long.code], ['insufficient_funds', 'market', 'body_too_large']);
  assert.notEqual(poor.idempotencyKey, malformed.idempotencyKey);
  assert.ok(Number(first.order_id) < Number(quote.orders[0]!.order_id));
  const many = await Promise.all(Array.from({ length: 150 }, () => place()));
  const numbers = many.map(({ order_id }) => Number(order_id));
  assert.ok(numbers.every((number, at) => !at || number > numbers[at - 1]!));
  const misspelt = client.delete('/v1/orders', { query: { id: market } as object });
  assert.equal((await failure(misspelt)).field, 'id');
  assert.equal(await cancelAll(), 153);
}

async function cancelEndsWhatItCoversAndNothingLater(): Promise<void> {
  const elsewhere = { market: Number(delayed), price: '0.01' };
  const ofMarket = [place(), place(elsewhere), client.delete('/v1/orders', { query: { market } }), place()];
  assert.deepEqual(await Promise.all(ofMarket.map(ending)), [UNSENT, 'accepted', 'accepted', 'accepted']);
  assert.equal(await cancelAll(), 2);

  await Promise.allSettled([place(), client.delete('/v1/orders', { query: { event: Number(event) } })]);
  assert.deepEqual(await openOrders(), []);

  const [named, path] = [{ client_order_id: '7' }, { client_order_id: '7' }];
  const byName = () => client.delete('/v1/orders/by-client-id/{client_order_id}', { path });
  const ofName = await Promise.all([place(named), byName(), place(named)].map(ending));
  assert.deepEqual(ofName, [UNSENT, 'rejected unknown_order', 'accepted']);
  assert.equal((await byName()).is_ordered, true);

  const caller = new AbortController();
  const abandoned = client.post('/v1/orders', { body: order, signal: caller.signal });
  caller.abort(new Error('no longer wanted'));
  await assert.rejects(abandoned, /no longer wanted/);
  await place();
  assert.equal(await cancelAll(), 1);
}

async function groups(): Promise<void> {
  const path = { group: 1 };
  const limit = client.put('/v1/order-groups/{group}', { path, body: { shares: '100' } });
  await Promise.all([limit, place({ group: 1 })]);
  const calls = [
    place({ group: 1 }),
    client.post('/v1/order-groups/{group}/trigger', { path }),
    place({ group: 1 }),
    client.post('/v1/order-groups/{group}/reset', { path }),
    place({ group: 1, shares: '11' }),
  ];
  const [unsent, , triggered, ...others] = await Promise.all(calls.map(ending));
  assert.deepEqual([unsent, triggered, others], [UNSENT, 'rejected order_group_triggered', ['accepted', 'accepted']]);
  assert.deepEqual(
    (await openOrders()).map(({ remaining }) => remaining),
    ['11'],
  );
  await client.delete('/v1/order-groups/{group}', { path });
  assert.deepEqual((await client.get('/v1/order-groups')).data, []);
}

async function cancelWaitsForNoTakerDelay(): Promise<void> {
  const taker = place({ market: Number(delayed), price: '0.5', shares: '4' });
  await place(); // Its answer shows that the order before it has arrived.
  assert.equal((await client.delete('/v1/orders')).waiting, 1);
  assert.equal((await taker).filled, '4');
}

async function amendmentOfAWaitingOrderHoldsNothingUp(): Promise<void> {
  const taker = place({ market: Number(delayed), price: '0.5', shares: '2' });
  await place();
  const { order_id } = (await openOrders()).find(({ waits_until }) => waits_until)!;
  const amendment = ending(client.patch('/v1/orders/{order_id}', { path: { order_id }, body: { shares: '3' } }));
  await place();
  assert.equal(await amendment, 'refused order_waiting');
  assert.equal((await taker).filled, '2');
  assert.equal(await cancelAll(), 2);
}

async function lostMessages(): Promise<void> {
  const [through, proxy] = await connected();
  proxy.fault = 'lost answer';
  await Promise.all([place({}, through), place({}, through)]);
  assert.equal(await cancelAll(), 2);

  // The order reaches the exchange after the cancel's first attempt.
  proxy.fault = 'late request';
  const written = new Promise<void>((resolve) => (proxy.hasMessage = resolve));
  const heldBack = ending(place({}, through));
  await written;
  await cancelAll(through);
  await Promise.all([proxy.late, heldBack]);
  assert.deepEqual(await openOrders(), []);
}

async function closeSaysWhatMayHaveRun(): Promise<void> {
  const [through, proxy] = await connected();
  proxy.fault = 'no answer';
  const written = new Promise<void>((resolve) => (proxy.hasMessage = resolve));
  const sent = failure(place({}, through));
  await written;
  const unsent = ending(place({}, through));
  through.close();
  const { status, idempotencyKey } = await sent;
  assert.deepEqual([status, await unsent], ['unknown', 'rejected client_closed']);
  assert.equal(await ending(through.post('/v1/orders', { body: order, idempotencyKey })), 'unknown outcome_unknown');
  await client.post('/v1/orders', { body: order, idempotencyKey });
  assert.equal(await cancelAll(), 1);
}

async function withoutAnOrderedSocket(): Promise<void> {
  const warnings: string[] = [];
  process.on('warning', ({ message }) => warnings.push(message));
  const sites = { websocket_refused: 'Upgrade: websocket\r\n', server_too_old: '&ordered=true' };
  for (const [code, dropped] of Object.entries(sites)) {
    const proxy = new Proxy();
    const through = await proxy.client({ retryMs: 600_000 });
    proxy.dropped = dropped;
    const [{ order_id }] = await Promise.all([place(), place()]);
    assert.equal(await ending(place({}, through)), `rejected ${code}`);
    const one = await through.delete('/v1/orders/{order_id}', { path: { order_id } });
    const all = await through.delete('/v1/orders');
    assert.deepEqual([one.is_ordered, all.is_ordered, all.cancelled], [false, false, 1]);
  }
  assert.equal(warnings.filter((one) => one.includes('cannot vouch')).length, 4);
}

async function wrongOrMissingKey(): Promise<void> {
  for (const wrong of [undefined, { id, secret: 'wrong' }])
    assert.equal((await failure(place({}, new Client({ url, key: wrong, retryMs: 600_000 })))).status, 'rejected');
}

await eachCallHasItsOwnAnswerInItsOrder();
await cancelEndsWhatItCoversAndNothingLater();
await groups();
await cancelWaitsForNoTakerDelay();
await amendmentOfAWaitingOrderHoldsNothingUp();
await lostMessages();
await closeSaysWhatMayHaveRun();
await withoutAnOrderedSocket();
await wrongOrMissingKey();
// The first client is still connected, and the program ends all the same.
