// The format in which the user reads the odds of a bet. Order books and limit prices always have cents.
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { redrawNow } from '../parts/view';
import { stored } from '../state/storage';
import { average, cents, fixed, playCurrency } from './numbers';

const ABOUT_ZERO = 1e-6;

/** Both round so that they never promise more than a price pays. */
const WRITERS: Record<string, (price: number) => string> = {
  decimal: (price) => fixed(Math.floor(100 / price + ABOUT_ZERO) / 100, 2),
  american: (price) =>
    price <= 0.5
      ? `+${Math.floor((100 * (1 - price)) / price + ABOUT_ZERO)}`
      : `−${Math.ceil((100 * price) / (1 - price) - ABOUT_ZERO)}`,
};

export const hasCents = (): boolean => !Object.hasOwn(WRITERS, stored.odds ?? '');

/** 40¢, 2.50 or +150. A price of 0 or 1 has no odds. */
export const odds = (price: string | number, inCents: (price: number) => string = cents): string =>
  hasCents() || !(Number(price) > 0 && Number(price) < 1)
    ? inCents(Number(price))
    : WRITERS[stored.odds!]!(Number(price));

/** The same for an average: 40.2¢ */
export const averageOdds = (price: string | number): string => odds(price, average);

/** A price that is entered in cents, with the chosen odds before it: 2.50 (40¢) */
export const limitOdds = (price: string | number): string =>
  hasCents() ? cents(price) : `${odds(price)} (${cents(price)})`;

export function oddsChoice(): TemplateResult {
  const names = {
    cents: playCurrency ? msg('Percent') : msg('Cents'),
    decimal: msg('Decimal'),
    american: msg('American'),
  };
  const choose = ({ target }: Event): void => {
    stored.odds = (target as HTMLSelectElement).value;
    redrawNow();
  };
  return html`<select aria-label=${msg('Format of odds')} @change=${choose}>
    ${Object.entries(names).map(([value, name]) => html`<option value=${value} .selected=${value === (stored.odds ?? 'cents')}>${name}</option>`)}
  </select>`;
}
