// The title of a series' period names its times in the operator's time zone. The page shows the visitor's everywhere.
import type { Card } from '../state/contract';
import { hourRange, shortTime } from './numbers';

const TIMES = /(?:\d{4}-\d\d-\d\d )?(\d\d?):(\d\d)(?: ?(?:to|and|[-–]) ?(\d\d?):(\d\d))? (UTC|[A-Z]{1,3}T)\b(?![+-]\d)/;
/** A day or another time elsewhere in the title could contradict the converted times. */
const OTHER_DATES =
  /\d[:/-]\d|\d\.\d+\.|day\b|\b(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|Mon|Tue|Wed|Thu|Fri|Sat|Sun)/;
const DAY_MINUTES = 1_440;

/** Converts only times that are clearly those of the period. Any other title stays, with its own zone. */
export function localTitle(title: string, period: Card['series']): string {
  const found = period && TIMES.exec(title);
  if (!found || OTHER_DATES.test(title.replace(TIMES, ''))) return title;
  const { starts_at: start, ends_at: end } = period;
  const [first, last] = [1, 3].map((at) => 60 * Number(found[at]) + Number(found[at + 1])) as [number, number];
  if (found[3]) {
    const isPeriod = (last - first + DAY_MINUTES) % DAY_MINUTES === (end - start) / 60_000;
    return isPeriod ? title.replace(TIMES, hourRange(start, end)) : title;
  }
  const meant = [start, end].filter((time) => found[5] === 'UTC' && (time / 60_000) % DAY_MINUTES === first);
  return meant.length === 1 ? title.replace(TIMES, shortTime(meant[0]!)) : title;
}
