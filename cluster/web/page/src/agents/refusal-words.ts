// What an agent has tried in vain, and why, in the page's language.
import { msg, str } from '@lit/localize';
import type { Schemas } from '../state/contract';
import { dollars, shares } from '../text/numbers';
import { limitOdds } from '../text/odds';
import { refusalWords } from '../text/rejections';

type Refusal = Schemas['RefusedAttempt'];

const REASONS: Record<string, string> = {
  agent_spend_exceeded: msg('That is above its budget.'),
  agent_order_too_large: msg('That is above its largest order.'),
  agent_market_not_allowed: msg('It may not trade in that market.'),
  agent_may_only_tighten: msg('It cannot raise its own limits.'),
  agent_expired: msg('It had ended.'),
  approval_ended: msg('It had ended.'),
  insufficient_funds: msg('It has not enough cash.'),
  insufficient_shares: msg('It does not have that many shares.'),
  owner_required: msg('An agent may only trade.'),
  terms_not_accepted: msg('You have not accepted the exchange’s current terms. Any market’s order form shows them.'),
};

/** The server stores what was tried as an English text. cluster/services/web/api/trading/acting.py writes that of an order. */
const ORDER = /^(buy|sell) ([\d.]+)( worth of)? (yes|no) at ([\d.]+) in market (\d+)$/;
const OTHER_ATTEMPTS: [RegExp, string][] = [
  [/^cancel/, msg('Tried to cancel orders.')],
  [/^change order/, msg('Tried to change an order.')],
  [/^change its limits/, msg('Tried to change its limits.')],
  [/^quote/, msg('Tried to place orders.')],
  [/^(split|merge|convert) /, msg('Tried to split, merge or convert shares.')],
  [/^bet /, msg('Tried to bet on a parlay.')],
];

export function attemptWords({ action }: Refusal): string {
  const [, side, size = '', isAmount, outcome, price = '', market] = ORDER.exec(action) ?? [];
  if (!side)
    return OTHER_ATTEMPTS.find(([pattern]) => pattern.test(action))?.[1] ?? msg('Tried something other than trading.');
  const name = outcome === 'yes' ? msg('YES') : msg('NO');
  const what = isAmount ? `${name} (${dollars(size)})` : `${shares(size)} ${name}`;
  return side === 'buy'
    ? msg(str`Tried to buy ${what} at ${limitOdds(price)} in market ${market}.`)
    : msg(str`Tried to sell ${what} at ${limitOdds(price)} in market ${market}.`);
}

export const reasonWords = ({ code, message }: Refusal): string => REASONS[code] ?? refusalWords(code, message);
