// Finds the results that a frozen vault's signers have proposed. They count only once somebody makes them final.
import { decode, PROPOSED_TOPIC, type Vault } from './vault';
import { ask, mapSome } from './wallet';

const COUNT_SIZE = 2;
const ENTRY_SIZE = 6;

/** The arguments of `settlePrices`: a list of prices, and its deadline. */
type Signed = [Uint8Array, bigint];

export interface Proposal {
  values: Signed;
  /** From when anybody can make it final. */
  readyAt: bigint;
  /** Of YES, by market. */
  prices: Map<bigint, bigint>;
}

/** Returns the valid proposals for some markets, the newest first, or undefined if the wallet's node does not show them. */
export async function findProposals(vault: Vault, markets: bigint[], now: bigint): Promise<Proposal[] | undefined> {
  const signed = await (vault.hasFallbackPrices ? stored(vault) : inEvents(vault));
  if (!signed?.length) return signed && [];
  const [delay, vetoedAt] = [await vault.read('PRICES_DELAY'), await vault.read('pricesVetoedAt')];
  const keysInForce = await vault.read('keySet');
  const check = async (values: Signed): Promise<Proposal | undefined> => {
    const prices = pricesIn(values[0]);
    if (!markets.some((market) => prices.has(market))) return undefined;
    const digest = await vault.read<Uint8Array>('pricesDigest', ...values);
    const [proposedAt, keySet] = await vault.read<[bigint, bigint]>('pricesProposed', digest);
    const [[, deadline], readyAt] = [values, proposedAt + delay];
    const hasExpired = deadline < readyAt || (deadline < now && !vault.hasFallbackPrices);
    if (hasExpired || proposedAt <= vetoedAt || keySet !== keysInForce) return undefined;
    return { values, readyAt, prices };
  };
  const valid = (await mapSome(signed.reverse(), check)).filter((proposal) => proposal !== undefined);
  if (vault.hasFallbackPrices) removeCorrected(valid);
  return valid;
}

/** Removes the prices that a later list has corrected, which the vault passes over since revision 3. */
function removeCorrected(newestFirst: Proposal[]): void {
  const latest = new Map<bigint, bigint>();
  for (const { prices } of newestFirst)
    for (const [market, price] of prices) {
      if (!latest.has(market)) latest.set(market, price);
      if (latest.get(market) !== price) prices.delete(market);
    }
}

async function stored(vault: Vault): Promise<Signed[]> {
  const numbers = Array.from({ length: Number(await vault.read('proposalCount')) }, (_, at) => BigInt(at));
  return mapSome(numbers, (number) => vault.read<Signed>('proposals', number));
}

async function inEvents(vault: Vault): Promise<Signed[] | undefined> {
  const filter = { address: vault.place.vault, fromBlock: '0x0', toBlock: 'latest', topics: [PROPOSED_TOPIC] };
  const events = await ask<{ data: string }[]>(vault.provider, 'eth_getLogs', filter).catch(() => undefined);
  return events?.map(({ data }) => decode<[...Signed, bigint]>('proposedEvent', data).slice(0, 2) as Signed);
}

function pricesIn(list: Uint8Array): Map<bigint, bigint> {
  const [view, prices] = [new DataView(list.buffer, list.byteOffset, list.length), new Map<bigint, bigint>()];
  for (let at = COUNT_SIZE; at + ENTRY_SIZE <= list.length; at += ENTRY_SIZE)
    prices.set(BigInt(view.getUint32(at)), BigInt(view.getUint16(at + 4)));
  return prices;
}
