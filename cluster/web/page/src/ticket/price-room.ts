// How much worse than the present offers a market order may fill. The ticket shows the result as its worst price.
import { now } from '../state/clock';
import type { Market } from '../state/contract';

const USUAL_ROOM = 0.02;
const ROOM_IN_PLAY = 0.05;
/** An order that is not filled costs one more tap. One that fills far from the price on its button costs money. */
const MOST_ROOM = 0.08;
/** The age of a price on the screen, a person's reaction, and the order's way to the exchange. */
const REACTION_MS = 2_000;
/** Two standard deviations, in log odds: the logistic curve of 1.7 x is close to the normal distribution of x. */
const DEVIATIONS = 2 * 1.7;

/** `price` is what a share costs. For a sale, give the price of the other side. */
export function roomFor(market: Market, price: number): number {
  const { series, starts_at: start, taker_delay_ms: delay } = market;
  if (!delay) return USUAL_ROOM;
  if (!series) return start && start > now() ? USUAL_ROOM : ROOM_IN_PLAY;
  // If a coin's price is a random walk, the chance moves with the root of the share of the remaining time that passes.
  const waitMs = delay + REACTION_MS;
  const move = DEVIATIONS * Math.sqrt(waitMs / Math.max(waitMs, series.ends_at - now()));
  const odds = (price / (1 - price)) * Math.exp(move);
  return Math.min(MOST_ROOM, Math.ceil(100 * (odds / (1 + odds) - price)) / 100 + USUAL_ROOM);
}
