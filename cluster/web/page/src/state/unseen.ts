// The part of the account's record that this browser has not shown yet. It remembers that for each wallet.
import { type Cancellation, loadCancellations, paymentsOf } from './cancellations';
import type { Activity } from './contract';
import { exchange } from './exchange';
import { loadRecord } from './record';
import { listIn, stored } from './storage';
import { playCurrency } from '../text/numbers';

/** How far the record has been seen: a time, and the entries of that very time. */
type Mark = [time: number, ...ids: string[]];

export interface Unseen {
  entries: Activity[];
  /** A refund needs no entry: the shares may have been sold, or paid out days before. */
  cancellations: Cancellation[];
  /** Older entries are unseen too, and only the history has them. */
  isCut: boolean;
  /** Notes all of it as seen. */
  markSeen: () => void;
}

const MOST_PAGES = 5;
const MOST_TOLD = 200;

const nameOf = (what: string): string => `${what} ${exchange.session?.address}`;
const told = (): string[] => listIn(stored[nameOf('told')]);

/** Notes that a notice or the ticket has told something, so that it is no news later. */
export function noteTold(...keys: string[]): void {
  stored[nameOf('told')] = JSON.stringify([...new Set([...told(), ...keys])].slice(-MOST_TOLD));
}

export const payoutKey = (market: number): string => `payout ${market}`;
export const takenKey = (order: string): string => `taken ${order}`;
export const logKey = (logIndex: number): string => `log ${logIndex}`;

export const isPayout = ({ kind }: Activity): boolean => kind === 'redeem' || kind === 'parlay_payout';

/** The keys under which an entry may have been told. Nothing else tells of agents, ended orders or play money. */
function keysOf(entry: Activity): string[] {
  const { id, kind, agent, log_index: logIndex, order_id: order, liquidity } = entry;
  if (agent || logIndex === null || (playCurrency && ['deposit', 'withdrawal'].includes(kind))) return [id];
  if (isPayout(entry)) return [payoutKey((entry.parlay ?? entry.market)!)];
  return [logKey(logIndex), ...(order && liquidity === 'taker' ? [takenKey(order)] : [])];
}

/** Of a first visit, only the newest entries are needed. */
async function entriesSince([time, ...ids]: Mark, isFirst: boolean): Promise<[Activity[], isCut: boolean]> {
  const found: Activity[] = [];
  let cursor: string | null = null;
  for (let pages = 0; pages < MOST_PAGES; pages++) {
    const page = await loadRecord(cursor, { from: String(time), limit: '100' });
    found.push(...page.data.filter(({ id }) => !ids.includes(id)));
    cursor = page.next_cursor;
    if (!cursor || (isFirst && found.length)) break;
  }
  return [found, Boolean(cursor)];
}

/** The payment of a cancellation is told with that. Each is matched once, so that a later gift is not taken for it. */
function noteRefunds(cancellations: Cancellation[], entries: Activity[]): void {
  const [known, keyOf] = [told(), ({ time }: Cancellation): string => `refund ${time}`];
  const unpaid = cancellations.filter((one) => !known.includes(keyOf(one)));
  const open = entries.filter(({ id }) => !known.includes(id));
  for (const [{ id }, cancellation] of paymentsOf(unpaid, open)) noteTold(id, keyOf(cancellation));
}

/** On a first visit, nothing is unseen. Undefined if the record is still empty, or another wallet has logged in. */
export async function loadUnseen(): Promise<Unseen | undefined> {
  const [markName, refundsName] = [nameOf('record seen'), nameOf('refunds from')];
  const markNow = (): Mark => (stored[markName] ? (listIn(stored[markName]) as Mark) : [0]);
  const [isFirst, refundsFrom] = [!stored[markName], Number(stored[refundsName]) || 0];
  const [entries, isCut] = await entriesSince(markNow(), isFirst);
  // They are read after the entries, because each cancellation is noted before it is paid.
  const cancellations = playCurrency ? await loadCancellations(entries.length ? 0 : refundsFrom) : [];
  if (markName !== nameOf('record seen') || (isFirst && !entries.length && !isCut)) return undefined;
  noteRefunds(cancellations, entries);
  const markSeen = (): void => {
    const [time, ...ids] = markNow();
    const newest = Math.max(time, ...entries.map((entry) => entry.time));
    const seen = entries.filter((entry) => entry.time === newest).map(({ id }) => id);
    stored[markName] = JSON.stringify([newest, ...new Set([...(newest === time ? ids : []), ...seen])]);
    if (playCurrency)
      stored[refundsName] = String(
        Math.max(Number(stored[refundsName]) || 0, ...cancellations.map((one) => one.time + 1)),
      );
  };
  if (isFirst) return { entries: [], cancellations: [], isCut: false, markSeen };
  const known = new Set(told());
  return {
    entries: entries.filter((entry) => !keysOf(entry).some((key) => known.has(key))),
    cancellations: cancellations.filter(({ time }) => time >= refundsFrom),
    isCut,
    markSeen,
  };
}
