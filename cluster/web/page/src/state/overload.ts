// What the server's refusals say about its state, so that every screen can tell its user.
import { redraw } from '../parts/view';
import { elapsed } from './clock';

type Delay = 'busy' | 'history';
const ANSWER_MS = 2_000; // the notice stays while the next request is on its way
const until = { busy: 0, history: 0 };

/** Notes a refusal after which the page asks again in `pauseMs`. */
export function noteDelay(kind: Delay, pauseMs: number): void {
  until[kind] = Math.max(until[kind], elapsed() + pauseMs + ANSWER_MS);
  setTimeout(redraw, pauseMs + ANSWER_MS + 50);
  redraw();
}

export const hasDelay = (kind: Delay): boolean => elapsed() < until[kind];

/** At least `ms`, and up to twice as long, so that browsers do not all ask at the same moment. */
export const withJitter = (ms: number): number => ms * (1 + Math.random());
