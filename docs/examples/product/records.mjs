// The product's own records, which it keeps from the exchange's webhooks.
import { Webhook } from 'standardwebhooks';
import { formatUnits, parseUnits } from 'viem';
import { database, Refusal, secret } from './store.mjs';

const verifier = new Webhook(secret('webhook.secret'));
const units = (text = '0') => parseUnits(text, 6);

/** For each type of event, how it changes a user's cash and shares. */
const CHANGES = {
  'deposit.credited': ({ amount }) => ({ cash: units(amount) }),
  'withdrawal.requested': ({ amount, fee }) => ({ cash: -units(amount) - units(fee) }),
  'withdrawal.rejected': ({ amount, fee }) => ({ cash: units(amount) + units(fee) }),
  'withdrawal.returned': ({ amount }) => ({ cash: units(amount) }),
  fill({ action, outcome, shares, amount, fee, rebate }) {
    const sign = action === 'buy' ? 1n : -1n;
    return { cash: -sign * units(amount) - units(fee) + units(rebate), [outcome]: sign * units(shares) };
  },
  'position.paid': (data) => ({ cash: units(data.amount), yes: -units(data.yes_shares), no: -units(data.no_shares) }),
};

export function receive(body, headers) {
  const { type, data } = verified(body, headers);
  const id = headers['webhook-id'];
  // An event can come twice. It then has the same ID.
  if (database.prepare('SELECT 1 FROM events WHERE id = ?').get(id)) return;
  if (type === 'exchange.restored') {
    const last = database.prepare('SELECT rowid FROM events WHERE id = ?').get(data.last_valid_event?.id ?? '');
    // This status holds the queue, until a person has repaired the records.
    if (!last) throw new Refusal(410, 'It is not known which records still count.');
    database.prepare('DELETE FROM events WHERE rowid > ?').run(last.rowid);
  }
  const { cash = 0, yes = 0, no = 0 } = CHANGES[type]?.(data) ?? {};
  const subject = [data.user?.wallet ?? null, data.market?.id ?? data.parlay ?? null];
  const row = [id, type, ...subject, cash, yes, no, data.result ?? null];
  database.prepare('INSERT INTO events VALUES (?, ?, ?, ?, ?, ?, ?, ?)').run(...row);
}

function verified(body, headers) {
  try {
    return verifier.verify(body, headers);
  } catch {
    throw new Refusal(401, 'The signature is wrong.');
  }
}

/** Returns a user's cash and positions. The exchange turns each pair of YES and NO into 1 USDC. */
export function recordsOf(wallet) {
  const sums = 'SELECT market, SUM(cash) cash, SUM(yes) yes, SUM(no) no FROM events WHERE wallet = ? GROUP BY market';
  const positions = [];
  let total = 0n;
  for (const { market, cash, yes, no } of database.prepare(sums, { readBigInts: true }).all(wallet)) {
    const pairs = yes < no ? yes : no;
    total += cash + pairs;
    if (yes !== no)
      positions.push({ market: Number(market), yes: formatUnits(yes - pairs, 6), no: formatUnits(no - pairs, 6) });
  }
  return { cash: formatUnits(total, 6), positions };
}

export function markets() {
  const result = 'SELECT result FROM events WHERE market = markets.market AND result IS NOT NULL';
  return database.prepare(`SELECT *, (${result}) result FROM markets ORDER BY market DESC LIMIT 100`).all();
}
