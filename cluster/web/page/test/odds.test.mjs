import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stored } from '../src/state/storage.ts';
import { chanceOf, liveChance } from '../src/text/market-words.ts';
import { limitOdds, odds } from '../src/text/odds.ts';

const PRICES = Array.from({ length: 999 }, (_, at) => (at + 1) / 1_000);

test('each format writes the same price', () => {
  const written = ['cents', 'decimal', 'american'].map((format) => {
    stored.odds = format;
    return [odds(0.4), odds(0.8), limitOdds(0.4)];
  });
  assert.deepEqual(written, [
    ['40¢', '80¢', '40¢'],
    ['2.50', '1.25', '2.50 (40¢)'],
    ['+150', '−400', '+150 (40¢)'],
  ]);
});

test('decimal odds never promise more than a price pays, and at most a hundredth less', () => {
  stored.odds = 'decimal';
  for (const price of PRICES) {
    const short = 1 / price - Number(odds(price));
    assert.ok(short > -1e-9 && short < 0.01, String(price));
  }
});

test('American odds never promise more than a price pays', () => {
  stored.odds = 'american';
  for (const price of PRICES) {
    const line = Number(odds(price).replace('−', '-'));
    assert.ok(1 + (line > 0 ? line / 100 : -100 / line) <= 1 / price + 1e-9, String(price));
  }
});

test('a price of 0 or 1 has no odds', () => {
  stored.odds = 'decimal';
  assert.deepEqual([odds(0), odds(1)], ['0¢', '100¢']);
});

test('the chance is the last price, as far as the offers agree with it', () => {
  const between = (last) => chanceOf({ last_price: last, bid: '0.4', ask: '0.6' });
  assert.deepEqual([null, '0.1', '0.45', '0.9'].map(between), ['0.5', '0.4', '0.45', '0.6']);
});

test('a market without offers shows no chance', () => {
  assert.equal(liveChance({ last_price: '0.35', bid: null, ask: null }), null);
  assert.equal(liveChance({ last_price: '0.35', bid: null, ask: '0.2' }), '0.2');
});
