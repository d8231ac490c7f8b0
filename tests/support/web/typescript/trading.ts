// What a program does with our TypeScript client: URL, market, and ID and secret of two API keys.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import net from 'node:net';
import { setTimeout } from 'node:timers/promises';

import { type AccountEvent, ApiError, Client, type Schemas } from 'quorumbook';

const [url, number, ...keys] = process.argv.slice(2) as [string, string, string, string, string, string];
const market = Number(number);
const key = { id: keys[0], secret: keys[1] };
const alice = new Client({ url, key });
const bob = new Client({ url, key: { id: keys[2], secret: keys[3] } });
const order = { market, side: 'buy', outcome: 'yes', price: '0.4', shares: '10' } satisfies Schemas['OrderRequest'];

/** Never called: the compiler must reject each line. */
export async function mistakes(): Promise<void> {
  // @ts-expect-error: no price
  await alice.post('/v1/orders', { body: { market, side: 'buy', outcome: 'yes', shares: '1' } });
  // @ts-expect-error: a price is a text
  await alice.post('/v1/orders', { body: { ...order, price: 0.4 } });
  // @ts-expect-error: no body
  await alice.post('/v1/orders');
  // @ts-expect-error: no such path
  await alice.get('/v1/order');
  // @ts-expect-error: no such method
  await alice.put('/v1/orders');
  // @ts-expect-error: no market
  await alice.get('/v1/markets/{market}/book');
  // @ts-expect-error: no such field
  (await alice.get('/v1/balances')).money;
  // @ts-expect-error: a book needs a market
  await (await alice.stream()).subscribe({ channel: 'book' }, () => undefined);
}

async function until(isDone: () => unknown): Promise<void> {
  while (!(await isDone())) await setTimeout(20);
}

const openOrders = async (): Promise<Schemas['OpenOrder'][]> => (await alice.get('/v1/orders')).data;

/** The way to the exchange, which can break. */
class Network {
  isDown = false;
  answersToLose = 0;
  /** A proxy answers the next connections with these HTTP statuses. */
  statuses: number[] = [];
  /** The next message of the exchange with this text is lost, and the connection stays. */
  textToLose = '';
  partialUpdates = 0;
  readonly #sockets = new Set<net.Socket>();
  readonly server = net.createServer((near) => {
    if (this.isDown) return void near.destroy();
    const status = this.statuses.shift();
    if (status) return void near.on('error', () => undefined).resume().end(`HTTP/1.1 ${status} Away\r\nContent-Length: 0\r\n\r\n`);
    const far = net.connect(Number(new URL(url).port), '127.0.0.1');
    for (const one of [near, far]) {
      this.#sockets.add(one);
      one.on('error', () => undefined).on('close', () => (near.end(), far.end()));
    }
    near.pipe(far);
    far.on('data', (data) => {
      if (data.includes('"changes_only":true')) this.partialUpdates++;
      if (this.textToLose && data.includes(this.textToLose)) this.textToLose = '';
      else if (this.answersToLose-- > 0) near.destroy();
      else near.write(data);
    });
  });

  async client(retries = 2): Promise<Client> {
    if (!this.server.listening) await once(this.server.listen(0, '127.0.0.1'), 'listening');
    return new Client({ url: `http://127.0.0.1:${(this.server.address() as net.AddressInfo).port}`, key, retries });
  }

  cut(): void {
    this.isDown = true;
    this.#sockets.forEach((one) => one.destroy());
  }
}

async function requests(): Promise<void> {
  const equal = await Promise.all(Array.from({ length: 5 }, () => alice.post('/v1/orders', { body: order })));
  assert.equal(new Set(equal.map(({ order_id: id }) => id)).size, 5);
  const listed = [];
  for await (const one of alice.list('/v1/orders', { query: { market, limit: 2 } })) listed.push(one.order_id);
  assert.equal(listed.length, 5);
  const path = { order_id: equal[0]!.order_id };
  await alice.patch('/v1/orders/{order_id}', { path, body: { price: '0.41' } });
  const { bids } = await new Client({ url }).get('/v1/markets/{market}/book', { path: { market } });
  assert.deepEqual(bids[0] satisfies [string, string] | undefined, ['0.41', '10']);
  await alice.get('/v1/events', { query: { search: "é & 'x' +y" } }); // The signature covers what is sent.
  const offTick = alice.post('/v1/orders', { body: { ...order, price: '0.40001' } });
  await assert.rejects(offTick, { status: 'rejected', field: 'price' });
  await assert.rejects(new Client({ url }).get('/v1/balances'), { status: 'rejected', code: 'login_required' });
  await assert.rejects(alice.delete('/v1/orders/{order_id}', { path: {} as typeof path }), /needs path.order_id/);
  assert.equal((await openOrders()).length, 5);
  await alice.delete('/v1/orders');
}

/** Writes other than orders go over HTTP. */
async function lostAnswers(network: Network): Promise<void> {
  const body = { orders: [order] };
  network.answersToLose = 1;
  await (await network.client()).post('/v1/orders/batch', { body });
  network.answersToLose = 1;
  const lost = (await network.client(1)).post('/v1/orders/batch', { body }).catch((error: unknown) => error);
  await until(() => network.answersToLose <= 0);
  network.cut();
  const error = await lost;
  assert.ok(error instanceof ApiError && error.status === 'unknown');
  await alice.post('/v1/orders/batch', { body, idempotencyKey: error.idempotencyKey });
  assert.equal((await openOrders()).length, 2);
  await alice.delete('/v1/orders');
  network.isDown = false;
}

async function streams(network: Network): Promise<void> {
  const stream = await (await network.client()).stream({ cancelOnDisconnectMs: 30_000 });
  const events: AccountEvent[] = [];
  const snapshots = { account: 0, book: 0 };
  await stream.subscribe({ channel: 'account' }, (message) => {
    if (message.type === 'update') events.push(...message.events);
    else snapshots.account++;
  });
  const levels: string[] = [];
  await stream.subscribe({ channel: 'book', market }, (message) => {
    if (message.type === 'update') levels.push(...message.changes.map(String));
    else snapshots.book++;
  });
  const unknown = stream.subscribe({ channel: 'trades', market: 999_999 }, () => undefined);
  await assert.rejects(unknown, { status: 'rejected', code: 'not_found' });
  await assert.rejects(stream.place({ ...order, shares: '1000000' }), { status: 'rejected' });
  const { order_id: id } = await stream.place(order);
  await stream.amend({ order_id: id, shares: '8' });
  await Promise.all([stream.place({ ...order, client_order_id: '7' }), stream.cancel({ client_order_id: '7' })]);
  await until(() => levels.includes('bid,0.4,8') && events.length >= 4);
  await alice.post('/v1/orders', { body: { ...order, price: '0.5' } });

  await until(() => stream.isLive); // Before the first heartbeat, `isLive` would not show the cut.
  network.cut();
  await until(async () => !stream.isLive && (await openOrders()).length === 1); // That of the stream is cancelled.
  await assert.rejects(stream.place(order), { status: 'refused', code: 'not_connected' });
  await bob.post('/v1/orders', { body: { ...order, outcome: 'no', price: '0.5' } });
  network.isDown = false;
  await until(() => stream.isLive && snapshots.book === 2 && events.some(({ kind }) => kind === 'order_filled'));
  assert.deepEqual(
    events.map(({ kind }) => kind.replace('order_', '')),
    ['opened', 'changed', 'opened', 'closed', 'opened', 'closed', 'filled'],
  );
  assert.equal(snapshots.account, 1);
  await stream.place(order); // The new connection cancels its orders too.
  stream.close();
  await until(async () => !(await openOrders()).length);
}

async function gaps(network: Network): Promise<void> {
  network.statuses = [403];
  await assert.rejects((await network.client()).stream(), { status: 'rejected', code: 'stream_refused' });
  network.statuses = [521, 502];
  const stream = await (await network.client()).stream();
  const prices: string[] = [];
  const held: string[] = [];
  let snapshots = 0;
  await stream.subscribe({ channel: 'account' }, (message) => {
    held.push(message.positions.map(({ yes }) => yes).join());
    if (message.type === 'snapshot') snapshots++;
    else for (const event of message.events) if (event.kind === 'order_opened') prices.push(event.price);
  });
  const place = (price: string): Promise<unknown> => alice.post('/v1/orders', { body: { ...order, price } });
  network.partialUpdates = 0;
  await place('0.11');
  await until(() => prices.length);
  assert.ok(network.partialUpdates);

  network.textToLose = 'order_opened';
  await place('0.12');
  await until(() => !network.textToLose);
  await place('0.13');
  await until(() => prices.includes('0.13'));
  network.statuses = [530];
  network.cut();
  network.isDown = false;
  await place('0.14');
  await until(() => prices.includes('0.14'));
  assert.deepEqual([prices, snapshots, network.statuses], [['0.11', '0.12', '0.13', '0.14'], 1, []]);
  assert.deepEqual(new Set(held), new Set(['10'])); // Every message has the position that has not changed.
  stream.close();
  await alice.delete('/v1/orders');
}

async function revocation(): Promise<void> {
  const errors: ApiError[] = [];
  const stream = await alice.stream({ onError: (error) => errors.push(error) });
  await stream.subscribe({ channel: 'account' }, () => undefined);
  await alice.delete('/v1/api-keys/{key}', { path: { key: key.id } });
  await until(() => errors.length); // The program ends only if the stream does not connect again.
  await assert.rejects(alice.stream({ cancelOnDisconnectMs: 5_000 }), { status: 'rejected' });
}

const network = new Network();
await requests();
await lostAnswers(network);
await streams(network);
await gaps(network);
await revocation();
network.cut();
network.server.close();
