import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import {
  chance,
  complement,
  decimal,
  dollars,
  dollarsDown,
  fee,
  figure,
  gain,
  read,
  readPrice,
  timeSpan,
  typed,
  typedAll,
  usePlayCurrency,
  wholeCents,
  withRest,
} from '../src/text/numbers.ts';

afterEach(() => usePlayCurrency());

test('what is promised is rounded down', () => {
  assert.equal(dollarsDown('92.239999'), '$92.23');
  assert.equal(dollarsDown('0.009'), '$0.00');
  assert.equal(gain('7.209').text, '+$7.20');
  assert.equal(gain('-9.996').text, '−$10.00');
});

test('rounding down takes nothing from a whole number of cents', () => {
  for (let cents = 0; cents < 100_000; cents++) assert.equal(wholeCents(decimal(cents / 100)), cents / 100);
});

test('Max names no more than there is, and means all of it', () => {
  for (const all of [92.236, 92.231, 92.23, 0.004, 1_234.999999]) {
    const entered = read(typedAll(all));
    assert.ok(entered <= Math.max(all, 0.01));
    assert.equal(withRest(entered, all), all);
  }
  assert.equal(withRest(92.22, 92.236), 92.22);
});

test('a field reads the amounts that the page writes, in every language', () => {
  for (const text of ['10', '10.00', '10,00', '$10.00', 'US$ 10,00', 'US$\u00a010,00', '10,00 US$', '10 USDC'])
    assert.equal(read(text), 10, text);
  for (const amount of [0.01, 999.99, 1_000, 1_234_567.8]) {
    assert.equal(read(dollars(amount)), amount);
    assert.equal(read(typed(amount)), amount);
  }
  usePlayCurrency('acorns');
  assert.equal(read(dollars(1_234.5)), 1_234.5);
});

test('an amount that could mean two things is refused', () => {
  for (const text of ['', '$', '1.000', '1,00,0', '-5', '1e3', '10.001', 'R$ 10', '1$0'])
    assert.equal(read(text), undefined, text);
  assert.equal(read('10,5'), 10.5);
  assert.equal(read('1,000'), 1_000);
});

test('a price is read in cents, unless it has the sign of dollars', () => {
  assert.deepEqual(['62', '62.5¢', '62%', '$0.62'].map(readPrice), [0.62, 0.625, 0.62, 0.62]);
  assert.equal(complement('0.57'), '0.43');
});

test('small fees and extreme chances do not look like nothing or like certainty', () => {
  assert.deepEqual([0, 0.001, 0.01].map(fee), ['$0.00', '<$0.01', '$0.01']);
  assert.deepEqual([0.004, 0.5, 0.996].map(chance), ['<1%', '50%', '>99%']);
});

test('a reading keeps its digits, and a length of time has a unit', () => {
  assert.deepEqual(
    [figure('97123.456'), figure('97123.5'), figure('97123', 3)],
    ['97,123.456', '97,123.50', '97,123.000'],
  );
  assert.deepEqual([60, 90, 10_800].map(timeSpan), ['1 minute', '90 seconds', '3 hours']);
});
