// What the vault says about itself and about one account. The page remembers no progress: it reads this again.
import { fallbackPrices, PRICE_SCALE, withSignedPrices } from './fallback';
import type { Leaf, Pool, Proofs } from './proofs';
import { findProposals, type Proposal } from './results';
import type { Vault } from './vault';
import { mapSome } from './wallet';
import type { Withdrawal, Withdrawals } from './withdrawals';

const PAIRS_A_LEAF = 128;
/** In place of the time of an exit: the exchange has served it. */
const LEFT = 2n ** 40n - 1n;

export interface Position {
  market: bigint;
  /** Of YES if positive, else of NO. */
  lots: bigint;
  /** In micro-USDC. Without a result, it is what the fallback price or an even split pays. */
  payout: bigint;
  /** From when the market can be settled without a result, while it has none. */
  splitAt?: bigint;
  /** The proposal with its result, until that is final. */
  signed?: Proposal;
  pool: Pool;
  isPoolLoaded: boolean;
  /** Its leaf, unless the vault has that. */
  leaf?: Leaf;
}

export interface Holdings {
  account: bigint;
  now: bigint;
  block: bigint;
  hasFallbackPrices: boolean;
  frozenAt: bigint;
  lastBatchAt: bigint;
  /** When a planned move can begin, if one is announced. */
  moveAt: bigint;
  /** The next vault, after a planned move. */
  successor?: string;
  pausedUntil: bigint;
  areKeysChanging: boolean;
  /** What the daily limit allows now. */
  available: bigint;
  leastCap: bigint;
  limitEndsAt: bigint;
  /** From when the account's open exit allows a freeze; 0 without one. */
  freezableAt: bigint;
  hasLeft: boolean;
  withdrawals: Withdrawal[];
  /** Otherwise older withdrawals may be missing. */
  areAllFound: boolean;
  /** Unknown before a freeze, and until there is a proof. */
  cash?: bigint;
  /** The leaf with the cash, unless the vault has it. */
  cashLeaf?: Leaf;
  positions: Position[];
  /** Proposals that anybody can make final now, the newest first, each with an open market of the owner's pools. */
  results: { proposal: Proposal; market: bigint }[];
  lacksProofs: boolean;
  /** A file could leave out some of the leaves of a large account. */
  mayLackLeaves: boolean;
  /** An older vault may have a signed result that this page cannot find, or cannot make final. */
  mayLackResults: boolean;
}

export const largest = (...values: bigint[]): bigint => values.reduce((one, other) => (one > other ? one : other));
export const smallest = (...values: bigint[]): bigint => values.reduce((one, other) => (one < other ? one : other));

const payoutOf = (lots: bigint, price: bigint): bigint => (lots > 0n ? lots * price : -lots * (PRICE_SCALE - price));

export async function readHoldings(
  vault: Vault,
  account: bigint,
  search: Withdrawals,
  proofs?: Proofs,
): Promise<Holdings> {
  const [successor, moveTo] = [await vault.read<string>('successor'), await vault.read<string>('moveTo')];
  const found: Holdings = {
    account,
    now: await vault.now(),
    block: await vault.blockNumber(),
    hasFallbackPrices: vault.hasFallbackPrices,
    frozenAt: await vault.read('frozenAt'),
    lastBatchAt: await vault.read('lastBatchAt'),
    moveAt: BigInt(moveTo) && (await vault.read('moveAt')),
    successor: BigInt(successor) ? successor : undefined,
    pausedUntil: await vault.read('pausedUntil'),
    areKeysChanging: await vault.read<boolean>('keysChanging'),
    available: await vault.read('available'),
    leastCap: await vault.read('leastCap'),
    limitEndsAt: await vault.read('limitEndsAt'),
    freezableAt: await vault.read('freezableAt', account),
    hasLeft: (await vault.read<[string, bigint]>('accounts', account))[1] === LEFT,
    withdrawals: await search.unpaid(proofs?.withdrawals),
    areAllFound: search.isComplete,
    positions: [],
    results: [],
    lacksProofs: false,
    mayLackResults: false,
    mayLackLeaves: Boolean(proofs && proofs.leaves[0]!.amounts.size >= PAIRS_A_LEAF),
  };
  if (!found.frozenAt) return found;
  // An account that is newer than the last batch has only deposits, which need no proof.
  found.lacksProofs = !proofs && account <= (await vault.read('accountsInRoot'));
  if (await vault.read<boolean>('isCashLoaded', account)) found.cash = await vault.read('cashOf', account);
  else if (proofs) {
    found.cashLeaf = proofs.leaves[0]!;
    found.cash = largest(0n, (await vault.read('creditsOf', account)) + found.cashLeaf.amounts.get(0n)!);
  }
  if (proofs) found.positions = await readPositions(vault, found, proofs);
  if (found.positions.some(({ splitAt }) => splitAt)) await addSignedResults(vault, found);
  return found;
}

async function readPositions(vault: Vault, { account, frozenAt }: Holdings, proofs: Proofs): Promise<Position[]> {
  const [delay, vetoedAt] = [await vault.read('EVEN_DELAY'), await vault.read('pricesVetoedAt')];
  const latest = frozenAt + (await vault.read('RESOLVE_WITHIN_MAX')); // the vault shortens dates
  const positions: (Position | undefined)[] = [];
  for (const leaf of proofs.leaves) {
    const isLoaded = await vault.read<boolean>('isLoaded', leaf.digest);
    const read = async ([market, proven]: [bigint, bigint]): Promise<Position | undefined> => {
      const lots = isLoaded ? await vault.read('positionOf', account, market) : proven;
      if (!lots) return undefined;
      const pool = proofs.poolOf.get(market)!;
      const { isPoolLoaded, price, isFinal } = await readPrice(vault, market, pool);
      const payout = payoutOf(lots, price);
      const splitAt = isFinal ? undefined : largest(smallest(pool.resolveBy, latest), frozenAt, vetoedAt) + delay;
      return { market, lots, payout, splitAt, pool, isPoolLoaded, leaf: isLoaded ? undefined : leaf };
    };
    const held = [...leaf.amounts].filter(([market]) => market);
    positions.push(...(await mapSome(held, read)));
  }
  return positions.filter((one) => one !== undefined);
}

/** Returns a market's final price, or else what `settleEvenly` would give it. */
async function readPrice(
  vault: Vault,
  market: bigint,
  pool: Pool,
  signed = new Map<bigint, bigint>(),
): Promise<{ isPoolLoaded: boolean; price: bigint; isFinal: boolean }> {
  const stored = (one: bigint): Promise<[bigint, bigint, bigint, boolean]> => vault.read('markets', one);
  const [number, , late, isSettled] = await stored(market);
  const [isPoolLoaded, place] = [number > 0n, pool.markets.indexOf(market)];
  const own = isSettled ? late : pool.prices[place]!;
  if (own <= PRICE_SCALE) return { isPoolLoaded, price: own, isFinal: true };
  const numbers = isPoolLoaded
    ? (await mapSome(pool.markets, stored)).map(([, , price, isFinal], at) => (isFinal ? price : pool.prices[at]!))
    : pool.prices;
  const taken = withSignedPrices(
    numbers,
    pool.markets.map((member) => signed.get(member)),
  );
  return { isPoolLoaded, price: fallbackPrices(taken, vault.hasFallbackPrices)[place]!, isFinal: false };
}

/** Finds the signed results for the pools of open positions. One for another outcome changes what these pay, too. */
async function addSignedResults(vault: Vault, held: Holdings): Promise<void> {
  const open = held.positions.filter(({ splitAt }) => splitAt);
  const markets = [
    ...new Set(open.flatMap(({ pool }) => pool.markets.filter((_, at) => pool.prices[at]! > PRICE_SCALE))),
  ];
  const proposals = await findProposals(vault, markets, held.now);
  held.mayLackResults = !proposals;
  const isReady = ({ readyAt }: Proposal): boolean => readyAt <= held.now;
  const isOpen = async (market: bigint): Promise<boolean> => !(await vault.read<unknown[]>('markets', market))[3];
  for (const proposal of [
    ...(proposals ?? []).filter(isReady),
    ...(proposals ?? []).filter((other) => !isReady(other)),
  ]) {
    const named = markets.filter((market) => proposal.prices.has(market));
    const market = named[(await mapSome(named, isOpen)).indexOf(true)];
    if (market === undefined) continue;
    const affected = open.filter(({ pool }) => pool.markets.some((member) => proposal.prices.has(member)));
    // Only a trial shows whether a list fits its pools, so these must be loaded first.
    if (isReady(proposal) && affected.every(({ isPoolLoaded }) => isPoolLoaded)) {
      const refusal = await vault.refusal('settlePrices', ...proposal.values);
      // An older vault needs the pools of the whole list, and an owner's file has only the owner's.
      held.mayLackResults ||= refusal === 'BadMarket' && !vault.hasFallbackPrices;
      if (refusal && refusal !== 'KeysChanging') continue;
    }
    if (isReady(proposal)) held.results.push({ proposal, market });
    for (const position of affected) {
      const price = proposal.prices.get(position.market);
      if (price !== undefined && !position.signed)
        Object.assign(position, { payout: payoutOf(position.lots, price), splitAt: undefined, signed: proposal });
    }
  }
  if (!vault.hasFallbackPrices || !proposals?.length) return;
  // Also of a list that cannot be made final, `settleEvenly` takes each market's latest price if that fits.
  const latest = new Map([...proposals].reverse().flatMap(({ prices }) => [...prices]));
  await mapSome(
    open.filter(({ splitAt }) => splitAt),
    async (position) => {
      const { price } = await readPrice(vault, position.market, position.pool, latest);
      position.payout = payoutOf(position.lots, price);
    },
  );
}
