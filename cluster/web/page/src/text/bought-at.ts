import { msg, str } from '@lit/localize';
import type { Market } from '../state/contract';
import { averageOdds } from './odds';

/** A holding's price includes the fees, so it can differ from the price on the button and the receipt. */
export const boughtAt = (price: string | number, market?: Market): string =>
  market?.fee.taker_bps || market?.fee.maker_bps
    ? msg(str`bought at ${averageOdds(price)} with the fee`)
    : msg(str`bought at ${averageOdds(price)}`);
