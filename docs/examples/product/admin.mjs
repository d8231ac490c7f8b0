// The product's admin tool. It calls `quorumbook desk --api`, which holds a staff key.
import { database, Refusal, secret } from './store.mjs';

const DESK = process.env.DESK_URL ?? 'http://127.0.0.1:8470';
const token = secret('desk-api.token');

async function desk(path, body) {
  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' };
  const response = await fetch(DESK + path, { method: 'POST', headers, body: JSON.stringify(body) });
  const answer = await response.json();
  if (!response.ok) throw new Refusal(409, answer.error.message);
  return answer;
}

/** Lists a market under the product's own ID, so a second call lists no second one. */
export async function list({ id, title, rules, closes, challenge, liquidity }) {
  const event = await desk('/v1/events', { external_id: id, title, rules, closes, challenge, liquidity });
  database.prepare('INSERT OR REPLACE INTO markets VALUES (?, ?, ?)').run(id, event.markets[0].market, title);
  return event;
}

/** Gives the first signature. The answer's `id` is what a person confirms. */
export const giveResult = ({ id, winner, evidence }) =>
  desk(`/v1/events/${encodeURIComponent(id)}/steps`, { step: 'winner', winners: [winner], evidence });
