// The legs and the amount that the user has chosen, and what they would pay. They survive a reload.
import { msg, str } from '@lit/localize';
import { redrawNow } from '../parts/view';
import type { Outcome, Schemas } from '../state/contract';
import { listIn, storedInTab } from '../state/storage';
import { amountHint, decimal, dollars, read, typed } from '../text/numbers';
import { hasRealMoney } from '../wallet/wallet';
import { type Leg, type Offer, termsOf } from './offer';
import { legName, missingPriceWords, namesReadAt, sameMatchWords } from './words';
import { replaceAddress } from '../frame/history';

export interface Quote {
  request: Schemas['ParlayRequest'];
  payout: number;
}

const SCALE = 10_000n;
const PLAY_AMOUNT = '10';

export const chosenLegs = (): Leg[] => listIn(storedInTab.parlayLegs);
export const chosenAmount = (): string => storedInTab.parlayAmount ?? (hasRealMoney() ? '' : PLAY_AMOUNT);
export const isChosen = (leg: Leg): boolean =>
  chosenLegs().some(({ market, outcome }) => market === leg.market && outcome === leg.outcome);

export function setLegs(legs: Leg[]): void {
  storedInTab.parlayLegs = JSON.stringify(legs);
  redrawNow();
}

export function setAmount(text: string): void {
  storedInTab.parlayAmount = text;
  redrawNow();
}

export const removeLegs = (legs: Leg[]): void =>
  setLegs(chosenLegs().filter((one) => !legs.some(({ market }) => market === one.market)));

/** It replaces any leg in one of the markets `ofMatch`. */
export const addLeg = (leg: Leg, ofMatch: number[]): void =>
  setLegs([...chosenLegs().filter(({ market }) => market !== leg.market && !ofMatch.includes(market)), leg]);

/** The query of a link to this slip. A link never sets a price. */
export function linkedChoices(): Record<string, string> {
  const amount = read(chosenAmount());
  const legs = chosenLegs().map(({ market, outcome }) => `${market}-${outcome}`);
  return { legs: legs.join('.'), amount: amount ? decimal(amount) : '' };
}

/** Takes over the choices in the address, and returns whether there were any. */
export function followLink(): boolean {
  const address = new URL(location.href);
  const legs = [...(address.searchParams.get('legs') ?? '').matchAll(/\b([1-9]\d{0,8})-(yes|no)\b/g)];
  if (!legs.length) return false;
  setLegs(legs.map(([, market, outcome]) => ({ market: Number(market), outcome: outcome as Outcome })));
  const amount = address.searchParams.get('amount') ?? '';
  if (/^\d{1,9}(\.\d+)?$/.test(amount)) setAmount(typed(amount));
  for (const name of ['legs', 'amount']) address.searchParams.delete(name);
  replaceAddress(address);
  return true;
}

/** The product of prices in units of 0.0001, rounded up once, exactly as the server does. */
function productOf(prices: string[]): number {
  const product = prices.reduce((all, one) => all * BigInt(Math.round(Number(one) * 1e4)), SCALE);
  const scale = SCALE ** BigInt(prices.length);
  return Number((product + scale - 1n) / scale);
}

/** The price of all legs together; undefined if the house does not sell one of them. */
export function combinedPrice(offer: Offer): number | undefined {
  const prices = chosenLegs().flatMap((leg) => termsOf(offer, leg)?.price ?? []);
  return prices.length && prices.length === chosenLegs().length ? productOf(prices) / 1e4 : undefined;
}

/** The largest stake that the house's limits and the cash allow. */
export function largestStake(offer: Offer, cash: number): number {
  const most = Math.min(Number(offer.max_payout), ...chosenLegs().map((leg) => termsOf(offer, leg)?.most ?? 0));
  return Math.floor(100 * Math.min(cash, most * (combinedPrice(offer) ?? 0))) / 100;
}

/** The slip at the house's prices, or a sentence that says what it lacks. */
export function quoteOf(offer: Offer): Quote | string {
  if (!Number(offer.max_payout)) return msg('The exchange cannot take this parlay at the moment.');
  const missing = chosenLegs().find((one) => !termsOf(offer, one));
  if (missing) return missingPriceWords(missing);
  const legs = chosenLegs().map((one) => ({ ...one, ...termsOf(offer, one)! }));
  const second = legs.find(({ match }, place) => legs.findIndex((one) => one.match === match) < place);
  if (second) return sameMatchWords(second);
  if (legs.length < 2 || legs.length > offer.max_legs) return msg(str`Choose 2 to ${offer.max_legs} matches.`);
  const [units, stake, least] = [
    productOf(legs.map(({ price }) => price)),
    read(chosenAmount()),
    Number(offer.min_stake),
  ];
  if (units / 1e4 < Number(offer.min_price))
    return msg(str`A parlay pays at most ${Math.round(1 / Number(offer.min_price))} times its amount. Remove a match.`);
  if (stake === undefined && chosenAmount().trim()) return amountHint(chosenAmount());
  if (!stake || stake < least) return msg(str`Enter ${dollars(least)} or more.`);
  const payout = Math.max(Math.floor(Math.round(stake * 1e6) / units), Math.ceil((least * 1e6) / units)) / 100;
  const tightest = legs.reduce((one, other) => (other.most < one.most ? other : one));
  const most = Math.min(tightest.most, Number(offer.max_payout));
  const largest = dollars(Math.floor((most * units) / 100) / 100);
  if ((most * units) / 1e4 < least) return msg(str`${legName(tightest)}: this pick takes no more bets.`);
  if (payout > most)
    return most < Number(offer.max_payout)
      ? msg(str`With ${legName(tightest)}, you can bet up to ${largest}.`)
      : msg(str`You can bet up to ${largest} on this parlay.`);
  const priced = legs.map(({ market, outcome, price }) => ({ market, outcome, price }));
  return { request: { legs: priced, stake: decimal(stake), last_edit: namesReadAt() }, payout };
}
