// How numbers and times look and are read. Exact sums come from the server; what is computed here is only shown.
const US = 'en-US';
const whole = new Intl.NumberFormat(US, { maximumFractionDigits: 0 });
const money = new Intl.NumberFormat(US, { style: 'currency', currency: 'USD' });
const parts = new Intl.NumberFormat(US, { minimumFractionDigits: 2, maximumFractionDigits: 2 });
type Amount = string | number;

const minus = (text: string): string => text.replace('-', '−');

/** $1,234.50 */
export const dollars = (value: Amount): string => minus(money.format(Number(value)));

/** 4,870 */
export const count = (value: number): string => whole.format(value);

/** 412 GB */
export const bytes = (value: number): string => `${whole.format(value / 1e9)} GB`;

/** A fee below a cent is not nothing. */
export const fee = (value: Amount): string => (Number(value) > 0 && Number(value) < 0.01 ? '<$0.01' : dollars(value));

/** +$7.20, −$9.00 or $0.00, and the class that colours it. */
export const gain = (value: Amount): { text: string; tone: string } => {
  const cents = Math.round(Number(value) * 100) / 100;
  if (!cents) return { text: dollars(0), tone: '' };
  return { text: `${cents < 0 ? '' : '+'}${dollars(cents)}`, tone: cents < 0 ? 'down' : 'up' };
};

/** $845k, $1.24m: only for what was traded. */
export const volume = (value: Amount): string => {
  const sum = Number(value);
  if (sum < 1000) return `$${whole.format(sum)}`;
  return sum < 999_500 ? `$${whole.format(sum / 1000)}k` : `$${(sum / 1e6).toFixed(sum < 1e8 ? 2 : 0)}m`;
};

/** 1,200 or 160.07 */
export const shares = (value: Amount): string => parts.format(Number(value)).replace(/\.00$/, '');

/** Writes a column of shares: with decimals if one of them has some. */
export const sharesLike = (column: Amount[]): ((value: Amount) => string) =>
  column.every((value) => Number.isInteger(Number(value))) ? shares : (value) => parts.format(Number(value));

const inCents = (price: Amount): number => Number((Number(price) * 100).toFixed(2));

/** 62¢ or 62.5¢; with `places` decimals in columns. */
export const cents = (price: Amount, places?: number): string =>
  `${places ? inCents(price).toFixed(places) : inCents(price)}¢`;

/** How many decimals a column of these prices needs. */
export const placesOf = (prices: Amount[]): number =>
  Math.max(0, ...prices.map((price) => (String(inCents(price)).split('.')[1] ?? '').length));

/** Averages have one decimal: 62.4¢ */
export const average = (price: Amount): string => `${(Number(price) * 100).toFixed(1)}¢`;

/** 62%, <1%, >99% */
export const chance = (price: Amount): string => {
  const percent = Number(price) * 100;
  if (percent > 0 && percent < 1) return '<1%';
  return percent > 99 && percent < 100 ? '>99%' : `${Math.round(percent)}%`;
};

/** What NO costs where YES costs `price`. */
export const complement = (price: string): string => decimal(1 - Number(price));

/** The server's form of a number: no more than six decimals, without trailing zeros. */
export const decimal = (value: number): string => value.toFixed(6).replace(/\.?0+$/, '');

// "10,5" read as 105 would be an expensive order: only groups of three may be separated.
const NUMBER = /^(\d+|\d{1,3}(?:[,\s'’]\d{3})+)?(?:\.(\d*))?$/;

/** Reads what a person wrote; undefined if it is no clear number. */
export const read = (text: string): number | undefined => {
  const digits = text
    .normalize('NFKC')
    .trim()
    .replace(/^\$\s*/, '')
    .replace(/\s*¢$/, '');
  if (!/\d/.test(digits) || !NUMBER.test(digits)) return undefined;
  return Number(digits.replace(/[,\s'’]/g, ''));
};

/** Reads a price in cents, or in dollars if it has their sign; undefined if it is none. */
export const readPrice = (text: string): number | undefined => {
  const value = read(text);
  const price = value === undefined || text.includes('$') ? value : value / 100;
  return price === undefined ? undefined : Number(decimal(price));
};

const day = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short' });
const dayOfYear = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', year: 'numeric' });
const clock = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit' });
const exactClock = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit', second: '2-digit' });
const moment = new Intl.DateTimeFormat('en-GB', {
  day: 'numeric',
  month: 'long',
  year: 'numeric',
  hour: '2-digit',
  minute: '2-digit',
});
const isToday = (time: number): boolean => new Date(time).toDateString() === new Date().toDateString();

/** 14:03:21 today, 22 Dec 14:03 before. */
export const when = (time: number): string =>
  isToday(time) ? exactClock.format(time) : `${day.format(time)} ${clock.format(time)}`;

/** 11 Mar, with the year if it is another one. */
export const date = (time: number): string =>
  (new Date(time).getFullYear() === new Date().getFullYear() ? day : dayOfYear).format(time);

/** 11 March 2027, 14:15 */
export const closing = (time: number): string => moment.format(time).replace(' at ', ', ');

/** 14:15 */
export const hour = (time: number): string => clock.format(time);

/** 14:15 today, 22 Dec 14:15 on other days. */
export const shortTime = (time: number): string => `${isToday(time) ? '' : `${date(time)} `}${clock.format(time)}`;

/** 0:42, 1:05:00 or 3 d 4 h */
export function duration(ms: number): string {
  const all = Math.ceil(ms / 1_000);
  const [days, hours, minutes] = [Math.floor(all / 86_400), Math.floor(all / 3_600) % 24, Math.floor(all / 60) % 60];
  const two = (value: number): string => String(value).padStart(2, '0');
  return days ? `${days} d ${hours} h` : `${hours ? `${hours}:${two(minutes)}` : minutes}:${two(all % 60)}`;
}

/** 97,123.456: a reading of a source, with all its digits. */
export const figure = (text: string): string =>
  minus(text.replace(/\.\d$/, '$&0').replace(/^-?\d+/, (digits) => digits.replace(/\B(?=(\d{3})+$)/g, ',')));

/** 0x71C4…09aE */
export const shortAddress = (address: string): string => `${address.slice(0, 6)}…${address.slice(-4)}`;
