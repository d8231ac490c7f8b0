// What the user has staked in markets and parlays, and what they paid. The history is asked while one is rendered.
import { redraw } from '../parts/view';
import { ascending, get } from './api';
import { elapsed } from './clock';
import type { Schemas } from './contract';
import { exchange, RECORDED_MS, RELOAD_MS } from './exchange';

export type PastBet = Schemas['PastBet'];

const AT_ONCE = 25;
let account: number | null | undefined;
let known = new Map<number, { bet?: PastBet; dueAt: number }>();
let wanted: number[] = [];

exchange.listeners.add((event) => {
  const entry = known.get(event.kind === 'payout' ? event.market : event.kind === 'other' ? (event.parlay ?? 0) : 0);
  if (!entry) return;
  entry.dueAt = 0;
  setTimeout(redraw, RECORDED_MS);
});

/** Those of the markets or parlays in which the account has traded. */
export async function loadPastBets(markets: number[]): Promise<PastBet[]> {
  const found: PastBet[] = [];
  for (let at = 0; at < markets.length; at += AT_ONCE)
    found.push(...(await get(`/v1/past-bets?markets=${ascending(markets.slice(at, at + AT_ONCE))}`)).data);
  return found;
}

/** Undefined until it has come, and if the account has not traded there. */
export function pastBetOf(market: number): PastBet | undefined {
  if (account !== exchange.session?.account) [account, known] = [exchange.session?.account, new Map()];
  if (!account || !exchange.status?.history) return undefined;
  const entry = known.get(market) ?? { dueAt: 0 };
  known.set(market, entry);
  if (elapsed() >= entry.dueAt) {
    entry.dueAt = Infinity;
    if (wanted.push(market) === 1) setTimeout(load);
  }
  return entry.bet;
}

async function load(): Promise<void> {
  const [entries, markets] = [known, wanted];
  wanted = [];
  try {
    for (const bet of await loadPastBets(markets)) Object.assign(entries.get(bet.market) ?? {}, { bet });
  } catch {
    for (const market of markets) entries.set(market, { ...entries.get(market), dueAt: elapsed() + RELOAD_MS });
    setTimeout(redraw, RELOAD_MS + 1);
  }
  redraw();
}
