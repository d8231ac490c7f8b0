// Why the exchange said no, in a trader's words. The API's own messages are written for programmers.
import { msg, str } from '@lit/localize';
import { language } from './language';

const PAUSED = msg('Trading is paused for the moment. Your shares and cash are safe.');
const ONLY_CANCELS = msg('New orders are paused for the moment. You can still cancel yours.');
const TOO_FAST = msg('That was too many requests in a short time. Wait a moment, then try again.');
const NO_ANSWER = msg('The exchange does not answer at the moment. Try again shortly.');
const LOG_IN = msg('Your login has ended. Log in again.');
const ABOVE_LIMIT = msg('This is above the trading limit that you have set. Raise it in your portfolio.');
const TOO_MANY_AGENTS = msg('You have as many agents as an account may have. Start an ended one again.');
const SIGN_AGAIN = msg('This signature is too old or was used before. Please sign again.');

/** By the API's code. */
export const REJECTIONS: Record<string, string> = {
  texts_changed: msg('The question was edited a moment ago. Read it again before you bet.'),
  // The account and its money
  account_missing: msg('Make a first deposit to open your account.'),
  account_stopped: msg('Trading is blocked for your account. Contact this exchange to find out why.'),
  account_leaving: msg(
    'Your account is being closed, and all its cash goes to your wallet. It cannot trade meanwhile.',
  ),
  insufficient_funds: msg('You do not have enough cash. Cash that is set aside in open orders does not count.'),
  insufficient_shares: msg('You do not have that many shares. Shares that you offer in open orders do not count.'),
  amount_out_of_range: msg('This amount is too small or too large.'),
  too_many_withdrawals: msg('You have many withdrawals on their way. Wait until one has arrived.'),
  too_many_open_orders: msg('You have as many open orders as an account may have. Cancel one first.'),
  too_many_positions: msg('You hold shares in as many markets as an account may. Sell all of one first.'),
  reduce_only: msg('Your account may only sell shares that it holds at the moment.'),
  order_too_large: msg('This order is larger than your account may place. Try a smaller amount.'),
  position_limit_exceeded: msg(
    'With this order you would hold more shares than your account may. Try a smaller amount.',
  ),
  settlement_behind: msg('The exchange is catching up with the network. Try again in a few minutes.'),

  // The trading limit
  approval_missing: msg('Set a trading limit first. Your wallet signs it once.'),
  approval_ended: msg('Your trading limit has ended. Set a new one in your portfolio.'),
  approval_not_on_chain: msg('The network has not confirmed your trading limit yet. Try again in a few minutes.'),
  agent_expired: msg('Your trading limit has ended. Set a new one in your portfolio.'),
  agent_spend_exceeded: ABOVE_LIMIT,
  agent_order_too_large: ABOVE_LIMIT,
  agent_exposure_exceeded: ABOVE_LIMIT,
  agent_market_not_allowed: msg('The trading limit that you have set does not include this market.'),
  agent_action_not_allowed: msg('The trading limit that you have set does not allow this.'),
  agent_time_in_force_not_allowed: msg('The trading limit that you have set does not allow this kind of order.'),
  agent_not_its_order: msg('This order was placed by another program. Cancel it there.'),
  agent_rate_exceeded: TOO_FAST,
  registration_expired: SIGN_AGAIN,
  nonce_used: SIGN_AGAIN,

  // The market
  unknown_market: msg('This market does not exist.'),
  market_not_open: msg('This market is not open for trading.'),
  market_stopped: msg('Trading in this market is paused. Your shares are safe.'),
  market_sweeping: msg('The open orders of this market are being cancelled. Try again in a moment.'),
  market_in_auction: msg('Trading has not begun. Choose Limit: such orders wait for the start.'),
  market_uncrossing: msg('Trading is just beginning. Try again in a moment.'),
  outcome_unnamed: msg('This answer has no name yet, so it cannot be traded.'),
  paused_post_only: msg(
    'Only orders that wait in the book are taken at the moment. Choose Limit, and a price that waits.',
  ),
  paused_cancel_only: ONLY_CANCELS,
  paused_halted: PAUSED,
  venue_stopped: PAUSED,
  vault_frozen: msg('The vault is frozen, and this exchange has ended.'),
  key_stopped: msg('Trading through this site is paused for the moment. Your shares and cash are safe.'),
  key_revoked: msg('This site cannot place orders at the moment. Your shares and cash are safe.'),

  // The order
  price_out_of_range: msg('A price is above nothing, and below what a winning share pays.'),
  price_off_tick: msg('This market does not have prices in such small steps.'),
  price_outside_band: msg('This price is too far from the present one. Choose one that is closer.'),
  size_out_of_range: msg('This order is too small or too large.'),
  size_below_minimum: msg('This order has fewer shares than this market takes. Try a larger amount.'),
  value_below_minimum: msg('This order is worth less than this market takes. Try a larger amount.'),
  spend_invalid: msg('This amount does not buy a share at this price.'),
  accept_by_passed: msg('Your order arrived too late, so it was not placed. Try again.'),
  would_cross: msg('This order would fill at once, but it may only wait in the book. Change its price.'),
  cannot_fill: msg('Not enough shares are offered at this price.'),
  order_waiting: msg('This order is in the market’s short delay, and cannot be cancelled until that ends.'),
  order_cannot_wait: msg('This price reaches another order of yours. Cancel that one, or change the price.'),
  too_many_waiting_orders: TOO_FAST,
  nothing_to_reduce: msg('You have no shares to sell here.'),
  unknown_order: msg('This order is no longer open: it has filled or was cancelled.'),

  // The server
  overloaded: msg('The exchange is busy. Try again in a moment.'),
  history_behind: msg('The history is catching up, so the newest trades are missing. This page keeps trying.'),
  rate_exceeded: TOO_FAST,
  too_many_requests: TOO_FAST,
  too_many_connections: NO_ANSWER,
  database_unavailable: NO_ANSWER,
  command_refused: NO_ANSWER,
  challenge_expired: SIGN_AGAIN,
  challenge_used: SIGN_AGAIN,
  not_payable_yet: msg('This withdrawal cannot be collected yet. Its waiting time is not over.'),
  exchange_unavailable: NO_ANSWER,
  unavailable: NO_ANSWER,
  history_unavailable: msg('Past trades cannot be shown at the moment.'),
  request_too_late: msg('The connection was too slow, so this was not done.'),
  login_required: LOG_IN,
  login_revoked: LOG_IN,
  csrf_token_invalid: LOG_IN,
  wallet_login_required: LOG_IN,
  members_only: msg('Only members can see this.'),
  server_stopping: NO_ANSWER,
  request_timeout: NO_ANSWER,
  body_incomplete: msg('The connection broke.'),
  too_many_in_flight: TOO_FAST,
  too_many_joined: TOO_FAST,
  withdrawal_rate_exceeded: TOO_FAST,
  outcome_unknown: msg('It is not known yet whether this has worked.'),
  signature_invalid: msg('The signature is not valid.'),
  origin_not_allowed: msg('This exchange takes no logins at this address. Use its own address.'),
  terms_not_accepted: msg('Accept the exchange’s terms before you buy.'),
  settlers_silent: ONLY_CANCELS,
  too_many_subaccounts: TOO_MANY_AGENTS,
  too_many_agents: TOO_MANY_AGENTS,
};

const NO_GAS = msg('The exchange cannot pay the network’s fee for this.');
const CANNOT_BUY = msg('You can only sell');

const CHECK_ADDRESS = msg('Check the address.');

/** The server's English about these is written for users too, and may say more. Other languages get these words. */
const SUMMARIES: Record<string, string> = {
  below_relay_minimum: msg('Less than the minimum'),
  relay_blocked: NO_GAS,
  relay_refused: NO_GAS,
  recipient_invalid: CHECK_ADDRESS,
  wallet_holds_less: msg('More than your wallet holds'),
  authorization_invalid: SIGN_AGAIN,
  relay_budget_used: NO_GAS,
  relay_limit_reached: NO_GAS,
  relayer_missing: NO_GAS,
  relayer_unavailable: NO_GAS,
  contract_wallet_unsupported: NO_GAS,
  country_blocked: CANNOT_BUY,
  country_unknown: CANNOT_BUY,
  network_blocked: CANNOT_BUY,
  wallet_blocked: CANNOT_BUY,
  on_break: CANNOT_BUY,
  authorization_expired: SIGN_AGAIN,
  chain_unavailable: NO_ANSWER,
  field_invalid: msg('Check what you have entered.'),
  not_found: msg('Not found'),
  withdrawal_too_small: msg('Less than the minimum'),
  break_is_longer: msg('Your break already lasts longer than that.'),
  name_taken: msg('Somebody else has this name, or one that looks like it.'),
  invitation_required: msg('You need an invitation to join.'),
  invitation_unknown: msg('There is no invitation with this code.'),
  invitation_ended: msg('This invitation has ended. Ask for a new one.'),
  invitation_used: msg('This invitation is used up. Ask for a new one.'),
  link_unknown: msg('This link is incomplete, or a newer one has replaced it.'),
  link_used: msg('This link has been used. Ask for a new one.'),
  link_ended: msg('This link has expired. Ask for a new one.'),
  wallet_ended: msg('This key has ended. Its account has moved to another device, or was deleted.'),
  wallet_in_use: msg('This key has another account. Use a new passkey, or another browser.'),
  too_many_devices: msg('This account has too many devices. Ask the founder for a recovery link.'),
};

/** The same for `field_invalid`, by the field. */
const FIELDS: Record<string, string> = {
  name: msg(
    'This name cannot be used. It needs up to 24 visible characters, and must not look like a role or an account’s number.',
  ),
  to: CHECK_ADDRESS,
};

/** What the page says for an error of the API. It never shows words that were written for programmers. */
export function refusalWords(code: string, message: string, field = ''): string {
  if (REJECTIONS[code]) return REJECTIONS[code];
  // The code lets the exchange's staff find the cause.
  if (!SUMMARIES[code]) return msg(str`The exchange has not done this (code ${code}).`);
  return language === 'en' ? message : (code === 'field_invalid' && FIELDS[field]) || SUMMARIES[code];
}

/** The same on the pages of moderators and operators. They are English, and the server writes for their readers. */
export const staffWords = (code: string, message: string): string =>
  (code !== 'account_stopped' && REJECTIONS[code]) || message;
