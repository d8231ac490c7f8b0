// Whether somebody is using the page. Thousands of pages that are merely open must cost the nodes nothing.
import { elapsed } from './clock';

const IN_USE_MS = 60_000;
let [touchedAt, seenAt] = [-Infinity, -Infinity];

for (const name of ['pointerdown', 'keydown', 'input'])
  addEventListener(name, () => (touchedAt = seenAt = elapsed()), true);
for (const name of ['wheel', 'visibilitychange'])
  addEventListener(name, () => (seenAt = elapsed()), { capture: true, passive: true });

/** The time since the last tap or key. */
export const untouchedMs = (): number => elapsed() - touchedAt;

/** What the stream does not report is read again only while this is true. Returning to the tab counts as use. */
export const isInUse = (): boolean => !document.hidden && elapsed() - seenAt < IN_USE_MS;
