// What the vault's `settleEvenly` gives the open markets of a pool. LatePricesV3.sol has the same arithmetic.

export const PRICE_SCALE = 10_000n;
/** In a pool's leaf, an open market has this plus its fallback price. */
const FALLBACK_BASE = 20_000n;

export const sum = (amounts: bigint[]): bigint => amounts.reduce((total, amount) => total + amount, 0n);

/** Returns a pool's numbers once `settleEvenly` has taken the signed prices that fit. Revision 3 does that first. */
export function withSignedPrices(inLeaf: bigint[], signed: (bigint | undefined)[]): bigint[] {
  const final = inLeaf.filter((number) => number <= PRICE_SCALE);
  let [left, open] = [PRICE_SCALE - sum(final), inLeaf.length - final.length];
  return inLeaf.map((number, at) => {
    const price = signed[at];
    if (number <= PRICE_SCALE || price === undefined || price > left) return number;
    if (open === 1) return FALLBACK_BASE + price; // An event's last outcome gets what is left.
    [left, open] = [left - price, open - 1];
    return price;
  });
}

/** Takes a pool's numbers as its leaf has them, and returns a price for each market. */
export function fallbackPrices(inLeaf: bigint[], hasFallbackPrices: boolean): bigint[] {
  const isFinal = (number: bigint): boolean => number <= PRICE_SCALE;
  const fallbackOf = (number: bigint): bigint | undefined =>
    hasFallbackPrices && number >= FALLBACK_BASE && number <= FALLBACK_BASE + PRICE_SCALE
      ? number - FALLBACK_BASE
      : undefined;
  const open = inLeaf.filter((number) => !isFinal(number)).map(fallbackOf);
  if (inLeaf.length === 1 && open.length) return [open[0] ?? PRICE_SCALE / 2n];
  let left = PRICE_SCALE - sum(inLeaf.filter(isFinal));
  const known = sum(open.map((price) => price ?? 0n));
  const unknown = BigInt(open.filter((price) => price === undefined).length);
  // Markets without a fallback price share only what the others leave.
  const spare = left > known ? left - known : 0n;
  let weights = open.map((price) => (price === undefined ? spare : price * (unknown || 1n)));
  if (!sum(weights)) weights = open.map(() => 1n);
  let [rest, place] = [sum(weights), 0];
  return inLeaf.map((number) => {
    if (isFinal(number)) return number;
    const weight = weights[place++]!;
    const price = weight && (left * weight + rest - 1n) / rest; // rounds up
    [left, rest] = [left - price, rest - weight];
    return price;
  });
}
