// How numbers and times look and are read. Exact sums come from the server; what is computed here is only shown.
import { msg, str } from '@lit/localize';
import { now } from '../state/clock';
import { isChosen, language } from './language';
// The examples are those of an American visitor.
const BROWSER = browsersLocale();
/** Numbers and dates follow the page's language. An English page that nobody has chosen keeps the browser's formats. */
const LOCALE =
  language.split('-')[0] === BROWSER.language || (language === 'en' && !isChosen)
    ? BROWSER
    : new Intl.Locale(language, { numberingSystem: 'latn' });
type Amount = string | number;

/** With Latin digits, as in the English text around the numbers. */
function browsersLocale(): Intl.Locale {
  try {
    return new Intl.Locale(navigator.language, { numberingSystem: 'latn' });
  } catch {
    return new Intl.Locale('en-US'); // some systems report a name such as en-US@posix
  }
}

/** Marks for text from right to left would reorder an English sentence, so they are left out. */
function numberFormat(options: Intl.NumberFormatOptions): { format: (value: number) => string } {
  const { format } = new Intl.NumberFormat(LOCALE, options);
  return { format: (value) => format(value).replace(/[\u200e\u200f\u061c]/g, '') };
}

// In Latin America, a bare $ means pesos.
const USD = {
  style: 'currency',
  currency: 'USD',
  currencyDisplay: language === 'en' ? 'narrowSymbol' : 'symbol',
} as const;
const whole = numberFormat({ maximumFractionDigits: 0 });
const money = numberFormat(USD);
const parts = numberFormat({ minimumFractionDigits: 2, maximumFractionDigits: 2 });
const short = numberFormat({ notation: 'compact', maximumSignificantDigits: 3 });
const shortMoney = numberFormat({ ...USD, notation: 'compact', maximumSignificantDigits: 3 });
const percent = numberFormat({ style: 'percent' });
const markOf = (type: string, locale = LOCALE): string | undefined =>
  new Intl.NumberFormat(locale).formatToParts(12_345.6).find((part) => part.type === type)?.value;
const POINT = markOf('decimal') ?? '.';
/** The mark that makes "1,000" a thousand. There is none if the browser's locale begins its decimals with it. */
const GROUP = markOf('group') === markOf('decimal', BROWSER) ? undefined : markOf('group');

const minus = (text: string): string => text.replace('-', '−');

/** 1234.5: a number for a field that people edit. `read` gives it back. */
export const typed = (value: Amount): string => decimal(Number(value)).replace('.', POINT);

/** 12.0 */
export const fixed = (value: number, places: number): string => value.toFixed(places).replace('.', POINT);

/** The name of the play money; empty if the money is USDC. */
export let playCurrency = globalThis.document?.querySelector<HTMLMetaElement>('meta[name="play-money"]')?.content ?? '';
export const usePlayCurrency = (name = ''): void => void (playCurrency = name);

/** USDC, or the name of the play money. */
export const currencyName = (): string => playCurrency || 'USDC';

/** Play money has no cents. A price is the same number in percent. */
const priceSign = (): string => (playCurrency ? '%' : '¢');

/** $1,234.50, or 1,234.50 acorns */
export const dollars = (value: Amount): string =>
  playCurrency ? `${bare(value)} ${playCurrency}` : minus(money.format(Number(value)));

/** An amount without the name of play money, where room is short and the name is near. */
export const bare = (value: Amount): string => minus((playCurrency ? parts : money).format(Number(value)));

/** What somebody has or is promised is rounded down, so that the page never names more than there is. */
export const dollarsDown = (value: Amount): string => dollars(wholeCents(value));
export const bareDown = (value: Amount): string => bare(wholeCents(value));

/** 4,870 */
export const count = (value: number): string => whole.format(value);

/** 412 GB */
export const bytes = (value: number): string => `${whole.format(value / 1e9)} GB`;

/** A fee below a cent is not nothing. */
export const fee = (value: Amount): string =>
  Number(value) > 0 && Number(value) < 0.01 ? `<${dollars(0.01)}` : dollars(value);

/** +$7.20, −$9.00 or $0.00, and the class that colours it. A gain is rounded down. */
export const gain = (value: Amount, write = dollars): { text: string; tone: string } => {
  const cents = Number(value) > 0 ? wholeCents(value) : Math.round(Number(value) * 100) / 100;
  if (!cents) return { text: write(0), tone: '' };
  return { text: `${cents < 0 ? '' : '+'}${write(cents)}`, tone: cents < 0 ? 'down' : 'up' };
};

/** $845K. The YES and NO sides of each traded share together stake $1.00, so that is what a share counts. */
export const volume = (traded: Amount): string => {
  const value = Math.round(Number(traded));
  return playCurrency ? `${short.format(value)} ${playCurrency}` : shortMoney.format(value);
};

/** 1,200 or 160.07 */
export const shares = (value: Amount): string =>
  (Number(value).toFixed(2).endsWith('.00') ? whole : parts).format(Number(value));

/** Writes a column of shares: with decimals if one of them has some. */
export const sharesLike = (column: Amount[]): ((value: Amount) => string) =>
  column.every((value) => Number.isInteger(Number(value))) ? shares : (value) => parts.format(Number(value));

const inCents = (price: Amount): number => Number((Number(price) * 100).toFixed(2));

/** 62¢ or 62.5¢; with `places` decimals in columns. */
export const cents = (price: Amount, places?: number): string =>
  `${places ? fixed(inCents(price), places) : typed(inCents(price))}${priceSign()}`;

/** How many decimals a column of these prices needs. */
export const placesOf = (prices: Amount[]): number =>
  Math.max(0, ...prices.map((price) => (String(inCents(price)).split('.')[1] ?? '').length));

/** Averages have one decimal: 62.4¢ */
export const average = (price: Amount): string => `${fixed(Number(price) * 100, 1)}${priceSign()}`;

/** 62%, <1%, >99% */
export const chance = (price: Amount): string => {
  const share = Number(price);
  if (share > 0 && share < 0.01) return `<${percent.format(0.01)}`;
  return share > 0.99 && share < 1 ? `>${percent.format(0.99)}` : percent.format(share);
};

/** What NO costs where YES costs `price`. */
export const complement = (price: string): string => decimal(1 - Number(price));

/** The server's form of a number: no more than six decimals, without trailing zeros. */
export const decimal = (value: number): string => value.toFixed(6).replace(/\.?0+$/, '');

const PLAIN = /^(\d*)(?:[.,](\d*))?$/;
// "10,5" read as 105 would be an expensive order: only groups of three, or of two as in India, may be separated.
const GROUPED = /^([1-9]\d{0,2}([.,\s'’])(?:(?:\d{3}\2)*|(?:\d{2}\2)*)\d{3})(?:(?!\2)[.,](\d*))?$/;
const EASTERN_DIGIT = /[٠-٩۰-۹]/g;

/**
 * Reads what a person wrote; undefined if it is no clear number, or has more than `places` decimals. Both a point and
 * a comma can begin the decimals, because a phone's keyboard has only one of them.
 */
export const read = (text: string, places = 2): number | undefined => {
  const digits = text
    .normalize('NFKC')
    .replace(EASTERN_DIGIT, (digit) => String(digit.charCodeAt(0) % 16))
    .replace('٫', POINT)
    .replace(playCurrency, '')
    .trim()
    .replace(/^(?:US)?\$\s*|\s*(?:(?:US)?\$|¢|USDC?)$/gi, '');
  if (!/\d/.test(digits)) return undefined;
  const [plain, grouped] = [PLAIN.exec(digits), GROUPED.exec(digits)];
  if (grouped && plain && grouped[2] !== GROUP) return undefined; // "1.000" could be one, or a thousand
  const [units, decimals = ''] = grouped ? [grouped[1]!.replace(/\D/g, ''), grouped[3]] : [plain?.[1], plain?.[2]];
  return units === undefined || decimals.length > places ? undefined : Number(`${units}.${decimals}`);
};

/** What a field lacks whose text is no amount above 0. */
export const amountHint = (text: string): string =>
  text.trim() && read(text) === undefined
    ? msg(str`Write the amount like ${fixed(1234.5, 2)}`)
    : msg('Enter an amount');

/** Rounded down, so that the page never offers more than there is. */
export const wholeCents = (value: Amount): number => Math.floor(Number(value) * 100 + 1e-6) / 100;

const CENT_IN_MICROS = 10_000;

/** Money has six decimals, but people see and enter two. So an amount within a cent of all that there is means all. */
export const withRest = (amount: number, all: number): number =>
  amount && Math.round(Math.abs(all - amount) * 1e6) < CENT_IN_MICROS ? all : amount;

/** What stands in a field for all that there is, even if that is less than a cent. `withRest` gives it back. */
export const typedAll = (all: number): string => typed(all && Math.max(0.01, wholeCents(all)));

/** Reads a price in cents or percent, or in dollars if it has their sign; undefined if it is none. */
export const readPrice = (text: string): number | undefined => {
  const isInDollars = text.includes('$');
  const value = read(text.replace(/%\s*$/, ''), isInDollars ? 4 : 2);
  return value === undefined ? undefined : Number(decimal(isInDollars ? value : value / 100));
};

export const timeFormat = (options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat =>
  new Intl.DateTimeFormat(LOCALE, options);
const day = timeFormat({ day: 'numeric', month: 'short' });
const dayOfYear = timeFormat({ day: 'numeric', month: 'short', year: 'numeric' });
const clock = timeFormat({ timeStyle: 'short' });
const clockWithZone = timeFormat({ hour: 'numeric', minute: '2-digit', timeZoneName: 'short' });
const exactClock = timeFormat({ timeStyle: 'medium' });
const fullDay = timeFormat({ dateStyle: 'long' });
const isToday = (time: number): boolean => new Date(time).toDateString() === new Date(now()).toDateString();

/** 2:03:21 PM today, Dec 22 2:03 PM before. */
export const when = (time: number): string =>
  isToday(time) ? exactClock.format(time) : `${day.format(time)} ${clock.format(time)}`;

/** Mar 11, with the year if it is another one. */
export const date = (time: number): string =>
  (new Date(time).getFullYear() === new Date(now()).getFullYear() ? day : dayOfYear).format(time);

/** March 11, 2027, 2:15 PM EST. It names the zone, because a title or the rules may use another. */
export const closing = (time: number): string => `${fullDay.format(time)}, ${clockWithZone.format(time)}`;

/** 2:15 – 2:20 PM */
export const hourRange = (start: number, end: number): string => {
  const text = clock.formatRange(start, end);
  // A range within one day stays on one line.
  return text.length > 20 ? text : text.replace(/\s*–\s*/, '\u2060–\u2060').replace(/\s/g, '\u00a0');
};

/** 2:15 PM */
export const hour = (time: number): string => clock.format(time);

/** 2:15 PM today, Dec 22 2:15 PM on other days. */
export const shortTime = (time: number): string => `${isToday(time) ? '' : `${date(time)} `}${clock.format(time)}`;

/** 0:42, 1:05:00 or 3 d 4 h */
export function duration(ms: number): string {
  const all = Math.ceil(ms / 1_000);
  const [days, hours, minutes] = [Math.floor(all / 86_400), Math.floor(all / 3_600) % 24, Math.floor(all / 60) % 60];
  const two = (value: number): string => String(value).padStart(2, '0');
  return days ? msg(str`${days} d ${hours} h`) : `${hours ? `${hours}:${two(minutes)}` : minutes}:${two(all % 60)}`;
}

/** 1 minute, 3 hours: a length of time in its largest whole unit. */
export function timeSpan(seconds: number): string {
  const units = [
    ['day', 86_400],
    ['hour', 3_600],
    ['minute', 60],
  ] as const;
  const [unit, size] = units.find(([, each]) => seconds && seconds % each === 0) ?? ['second', 1];
  return (seconds / size).toLocaleString(LOCALE, { style: 'unit', unit, unitDisplay: 'long' });
}

/** 97,123.456: a reading of a source, with all its digits, and with at least `places` decimals. */
export function figure(text: string, places = 0): string {
  const [, sign, digits, decimals] = /^(-?)(\d+)(?:\.(\d+))?$/.exec(text) ?? [];
  if (!digits) return text;
  return `${sign && '−'}${whole.format(Number(digits))}${decimals || places ? POINT + (decimals ?? '').padEnd(Math.max(2, places), '0') : ''}`;
}

/** 0x71C4…09aE */
export const shortAddress = (address: string): string => `${address.slice(0, 6)}…${address.slice(-4)}`;
