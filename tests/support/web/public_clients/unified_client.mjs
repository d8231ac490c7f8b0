// What traders do with @polymarket/client: URL, the key files of two accounts, a market.
import assert from 'node:assert/strict';
import fs from 'node:fs';

import { createSecureClient, forkEnvironmentConfig, production } from '@polymarket/client';
import { privateKey } from '@polymarket/client/viem';
import { http } from 'viem';

const [URL, ALICE, BOB, MARKET] = process.argv.slice(2);
const SOCKETS = URL.replace('http', 'ws');
const offline = JSON.parse(JSON.stringify(production), (_, value) =>
  /^https?:/.test(value) ? `${URL}/missing` : /^wss?:/.test(value) ? `${SOCKETS}/missing` : value,
);

/** Returns settings in which every address is that of this server. */
const environment = (headers) =>
  forkEnvironmentConfig({
    name: 'quorumbook',
    chainId: 80002,
    clob: { rest: URL, market: { ws: `${SOCKETS}/ws/market` }, user: { ws: `${SOCKETS}/ws/user` } },
    gamma: { rest: `${URL}/gamma` },
    data: { rest: `${URL}/data-api`, headers },
  }, offline);

/** Returns a client that can read its positions. */
async function trader(file) {
  const signer = privateKey(`0x${fs.readFileSync(file, 'utf8').trim()}`, { transport: http(offline.rpc) });
  const wallet = await signer.getAddress();
  const { credentials } = await createSecureClient({ signer, wallet, environment: environment() });
  const login = { Authorization: `Basic ${btoa(`${credentials.key}:${credentials.passphrase}`)}` };
  return createSecureClient({ signer, wallet, credentials, environment: environment(login) });
}

async function items(pages) {
  const found = [];
  for await (const page of pages) found.push(...page.items);
  return found;
}

/** Returns what waits for the content of a subscription's next event of a type. */
function reader(subscription) {
  const events = subscription[Symbol.asyncIterator]();
  return async (type) => {
    for (;;) {
      const { value } = await events.next();
      if (value.type === type) return value.payload;
    }
  };
}

async function find(client) {
  const markets = await items(client.listMarkets({ pageSize: 2 }));
  const market = markets.find(({ conditionId }) => conditionId === MARKET);
  assert.equal((await items(client.listMarkets({ conditionIds: [MARKET] })))[0].id, market.id);
  assert.equal((await client.fetchMarket({ slug: market.slug })).id, market.id);
  const event = await client.fetchEvent({ id: market.events[0].id });
  assert.ok((await items(client.listEvents({ closed: false }))).some(({ id }) => id === event.id));
  await items(client.listTags());
  assert.equal((await client.search({ q: 'weather' }).firstPage()).items.events[0].id, event.id);
  return market;
}

/** Makes one trade while both channels are open, and returns the order that rests. */
async function trade(alice, bob, yes, no) {
  const book = reader(await alice.subscribe([{ topic: 'market', tokenIds: [yes], customFeatureEnabled: true }]));
  const own = reader(await alice.subscribe([{ topic: 'user', markets: [MARKET] }]));
  await book('book');
  let isSubscribed = false; // The client does not wait for this subscription.
  void own('order').then(() => (isSubscribed = true));
  while (!isSubscribed) {
    const low = await alice.placeLimitOrder({ tokenId: no, price: 0.01, size: 1, side: 'BUY' });
    await alice.cancelOrder({ orderId: low.orderId });
  }
  const expiration = Math.floor(Date.now() / 1_000) + 3_600;
  const bid = await alice.placeLimitOrder({ tokenId: yes, price: 0.6, size: 10, side: 'BUY', expiration });
  while ((await book('best_bid_ask')).bestBid !== '0.6');
  const bought = await bob.placeMarketOrder({ tokenId: no, side: 'BUY', amount: 2 });
  assert.deepEqual([bought.status, bought.takingAmount], ['matched', '5']);
  assert.equal((await book('last_trade_price')).size, '5');
  assert.equal((await own('trade')).takerOrderId, bought.orderId);
  assert.equal((await own('order')).sizeMatched, '5');
  return bid;
}

async function readPrices(client, market, yes, no) {
  assert.equal((await client.fetchOrderBook({ tokenId: yes })).bids.at(-1).size, '5');
  assert.equal((await client.fetchOrderBooks([{ tokenId: yes }, { tokenId: no }])).length, 2);
  assert.equal((await client.fetchLastTradePrice({ tokenId: no })).price, '0.4');
  assert.equal(await client.fetchMidpoint({ tokenId: yes }), '0.8');
  assert.equal(await client.fetchSpread({ tokenId: yes }), '0.4');
  assert.equal(await client.fetchPrice({ tokenId: yes, side: 'BUY' }), '0.6');
  assert.equal((await client.fetchPriceHistory({ tokenId: yes, interval: 'max' })).length > 0, true);
  assert.equal((await items(client.listTrades({ market: [MARKET] })))[0].tokenId, no);
  assert.equal(Number((await client.listOpenInterest({ market: [MARKET] }))[0].value), 5);
  assert.equal((await client.fetchEventLiveVolume({ id: market.events[0].id })).length, 1);
}

async function readAccount(alice, yes, bid) {
  const [held] = await items(alice.listPositions({ market: [MARKET] }));
  assert.deepEqual([held.tokenId, Number(held.size), Number(held.avgPrice)], [yes, 5, 0.6]);
  assert.equal((await alice.fetchPortfolioValue())[0].value, held.currentValue);
  assert.equal((await items(alice.listActivity({ market: [MARKET] })))[0].type, 'TRADE');
  assert.equal((await items(alice.listActivity()))[0].type, 'TRADE');
  const [fill] = await items(alice.listAccountTrades({ market: MARKET }));
  assert.equal(fill.makerOrders[0].orderId, bid.orderId);
  const [resting] = await items(alice.listOpenOrders({ tokenId: yes }));
  assert.deepEqual(resting, await alice.fetchOrder({ orderId: bid.orderId }));
  assert.equal(await alice.fetchClosedOnlyMode(), false);
}

async function rejectAndCancel(alice, yes, bid) {
  const terms = { tokenId: yes, side: 'BUY' };
  const orders = [
    await alice.createLimitOrder({ ...terms, price: 0.5, size: 10_000 }),
    await alice.createMarketOrder({ ...terms, amount: 1, maxPrice: 0.5, orderType: 'FOK' }),
    await alice.createMarketOrder({ ...terms, amount: 1, maxPrice: 0.5, orderType: 'FAK' }),
  ];
  const codes = (await alice.postOrders(orders)).map(({ code }) => code);
  assert.deepEqual(codes, ['insufficient_balance_or_allowance', 'fok_not_filled', 'fak_not_filled']);
  assert.deepEqual((await alice.cancelMarketOrders({ market: MARKET, tokenId: yes })).canceled, [bid.orderId]);
  assert.deepEqual((await alice.cancelAll()).canceled, []);
}

const [alice, bob] = [await trader(ALICE), await trader(BOB)];
const market = await find(alice);
const [yes, no] = [market.outcomes.yes.tokenId, market.outcomes.no.tokenId];
const bid = await trade(alice, bob, yes, no);
await readAccount(alice, yes, bid);
await readPrices(alice, market, yes, no);
await rejectAndCancel(alice, yes, bid);
await assert.rejects(items(bob.listPositions({ user: alice.account.wallet })), /not public/);
await alice.closeSubscriptions();
