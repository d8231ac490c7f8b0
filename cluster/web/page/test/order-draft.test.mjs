import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readPrice } from '../src/text/numbers.ts';
import { firstPrice, largestFeeEach, orderOf, stepPrice } from '../src/ticket/order-draft.ts';

const MARKET = {
  id: 7,
  tick: '0.01',
  least_shares: '1',
  bid: '0.49',
  ask: '0.51',
  taker_delay_ms: 0,
  series: null,
  starts_at: null,
  fee: { shape: 'price_times_complement', taker_bps: 200, maker_bps: 0 },
};

function draft(changes = {}, market = {}) {
  const usual = { outcome: 'yes', side: 'buy', kind: 'market', unit: 'money', amount: '10', price: '53', held: 0 };
  return { ...usual, offers: [[0.51, 1_000]], ...changes, market: { ...MARKET, ...market } };
}

test('a purchase for an amount spends that amount, at once or not at all', () => {
  const order = { market: 7, side: 'buy', outcome: 'yes', price: '0.53', time_in_force: 'ioc', spend: '10' };
  assert.deepEqual(orderOf(draft()), order);
});

test('a limit order for an amount never costs more than that, with its fee', () => {
  for (let price = 1; price < 100; price++) {
    const order = orderOf(draft({ kind: 'limit', price: String(price) }));
    const each = price / 100 + largestFeeEach(MARKET, price / 100);
    assert.equal(order.time_in_force, 'gtc');
    assert.ok(order.shares * each <= 10 + 1e-9 && (Number(order.shares) + 0.01) * each > 10, String(price));
  }
});

test('a draft that is no order says what it lacks', () => {
  const mistakes = [
    { amount: '' },
    { amount: '1.000' },
    { price: '' },
    { price: '100' },
    { price: '53.5' },
    { unit: 'shares', amount: '0.5' },
  ];
  assert.deepEqual(
    mistakes.map((one) => orderOf(draft(one))),
    [
      'Enter an amount',
      'Write the amount like 1234.50',
      'Set a price',
      'Prices go from 1¢ to 99¢',
      'Prices go in steps of 1¢',
      'Trade 1 shares or more',
    ],
  );
});

test('a whole position can be sold although it is below the minimum', () => {
  assert.equal(orderOf(draft({ side: 'sell', unit: 'shares', amount: '0.5', held: 0.5 })).shares, '0.5');
});

test('the worst price allows two cents on either side of the book', () => {
  assert.equal(firstPrice(draft()), '53¢');
  assert.equal(firstPrice(draft({ outcome: 'no' })), '53¢');
  assert.equal(firstPrice(draft({ side: 'sell', unit: 'shares', offers: [[0.49, 1_000]] })), '47¢');
  assert.equal(firstPrice(draft({}, { ask: null })), '');
});

test('the worst price of a series stays within eight cents of the best offer, until its last second', () => {
  const worst = [86_400, 300, 60, 1].map((seconds) =>
    readPrice(firstPrice(draft({}, { taker_delay_ms: 1_000, series: { ends_at: Date.now() + 1_000 * seconds } }))),
  );
  assert.deepEqual(worst, [0.54, 0.59, 0.59, 0.59]);
});

test('a large amount reaches into the book, but not to a far offer', () => {
  assert.equal(
    firstPrice(
      draft({
        amount: '500',
        offers: [
          [0.51, 10],
          [0.55, 10],
          [0.9, 1_000],
        ],
      }),
    ),
    '57¢',
  );
});

test('steps of the price stay between the lowest and the highest', () => {
  assert.deepEqual(
    [stepPrice(draft({ price: '99' }), 1), stepPrice(draft({ price: '1' }), -1), stepPrice(draft(), 1)],
    ['99¢', '1¢', '54¢'],
  );
});
