// Translates the short English texts that the exchange, its examples and providers of scores generate.
// Whatever is not recognised stays as it is.
import { msg, str } from '@lit/localize';
import { language } from './language';
import { figure } from './numbers';

type Form = [pattern: RegExp, translate: (...values: string[]) => string];

function translated(text: string, forms: Form[]): string {
  if (language === 'en') return text;
  for (const [pattern, translate] of forms) {
    const found = pattern.exec(text);
    if (found) return translate(...found.slice(1));
  }
  return text;
}

const ANSWERS: Form[] = [[/^Draw$/, () => msg('Draw')]];
const SERIES: Form[] = [
  [/^Above ([\d,.]+)$/, (strike) => msg(str`Above ${figure(strike.replaceAll(',', ''))}`)],
  [/^(.+) price at (.+)\?$/i, (what, time) => msg(str`${what} price at ${time}?`)],
  [/^(.+) up or down, (.+)\?$/i, (what, times) => msg(str`${what} up or down, ${times}?`)],
];

export const generatedName = (name: string, isOfSeries: boolean): string =>
  translated(name, isOfSeries ? SERIES : ANSWERS);

const PERIODS: Form[] = [
  [/^(?:1st|first) half$/i, () => msg('1st half')],
  [/^(?:2nd|second) half$/i, () => msg('2nd half')],
  [/^half[- ]?time$/i, () => msg('Half-time')],
  [/^(?:overtime|extra time)$/i, () => msg('Overtime')],
  [/^(?:penalties|(?:penalty )?shoot-?out)$/i, () => msg('Penalties')],
  [/^in progress$/i, () => msg('In progress')],
  [/^end of (?:period|quarter)$/i, () => msg('End of period')],
  [/^(\d)(?:st|nd|rd|th) quarter$/i, (number) => msg(str`Quarter ${number}`)],
  [/^(\d)(?:st|nd|rd|th) period$/i, (number) => msg(str`Period ${number}`)],
  [/^(\d+)(?:st|nd|rd|th)(?: inning)?$/i, (number) => msg(str`Inning ${number}`)], // MLB sends only the ordinal
];

export const periodName = (period: string): string => translated(period, PERIODS);

const CATEGORIES: Form[] = [
  [/^Sports$/, () => msg('Sports')],
  [/^Football$/, () => msg('Football')],
  [/^Basketball$/, () => msg('Basketball')],
  [/^Baseball$/, () => msg('Baseball')],
  [/^Esports$/, () => msg('Esports')],
  [/^Crypto$/, () => msg('Crypto')],
];

export const categoryName = (category: string): string => translated(category, CATEGORIES);

/** The reasons of cluster/services/markets/sports/payouts.py. */
const OUTCOMES: Form[] = [
  [/^the match is cancelled$/, () => msg('the match is cancelled')],
  [/^the match was not played by the deadline$/, () => msg('the match was not played by the deadline')],
  [/^the match ended in a draw$/, () => msg('the match ended in a draw')],
  [/^the match was forfeited$/, () => msg('the match was forfeited')],
  [/^the map was not completed$/, () => msg('the map was not completed')],
  [/^(.+) won$/, (team) => msg(str`${team} won`)],
];

export const outcomeWords = (outcome: string): string => translated(outcome, OUTCOMES);
