// Tells the whole page that what it has loaded may be old: after sleep, a lost signal, or a correction of the clock.
import { redrawNow } from '../parts/view';

let count = 0;

/** A number that changes each time. What was loaded under another one is loaded again when it is rendered. */
export const resumptions = (): number => count;

export function resume(): void {
  count++;
  redrawNow();
}

/** Calls `look` when the device may have a network again, or its user has returned. */
export function onWake(look: () => void): void {
  addEventListener('online', look);
  addEventListener('pageshow', ({ persisted }) => persisted && look());
  document.addEventListener('visibilitychange', () => document.hidden || look());
}
