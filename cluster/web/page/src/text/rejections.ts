// Why the exchange said no, in a trader's words. The API's own messages are written for programmers.
const PAUSED = 'Trading is paused for the moment. Your shares and cash are safe.';
const ONLY_CANCELS = 'New orders are paused for the moment. You can still cancel yours.';
const TOO_FAST = 'That was too many requests in a short time. Wait a moment, then try again.';
const NO_ANSWER = 'The exchange does not answer at the moment. Try again shortly.';
const LOG_IN = 'Your login has ended. Log in again.';
const ABOVE_LIMIT = 'This is above the trading limit that you have set. Raise it in your portfolio.';
const SIGN_AGAIN = 'This signature is too old or was used before. Please sign again.';

/** By the API's code. */
export const REJECTIONS: Record<string, string> = {
  texts_changed: 'The question was edited a moment ago. Read it again before you bet.',
  // The account and its money
  account_missing: 'Make a first deposit to open your account.',
  account_stopped: 'Trading is blocked for your account. Contact this exchange to find out why.',
  account_leaving: 'Your account is being closed, and all its cash goes to your wallet. It cannot trade meanwhile.',
  insufficient_funds: 'You do not have enough cash. Cash that is set aside in open orders does not count.',
  insufficient_shares: 'You do not have that many shares. Shares that you offer in open orders do not count.',
  amount_out_of_range: 'This amount is too small or too large.',
  too_many_withdrawals: 'You have many withdrawals on their way. Wait until one has arrived.',
  too_many_open_orders: 'You have as many open orders as an account may have. Cancel one first.',
  too_many_positions: 'You hold shares in as many markets as an account may. Sell all of one first.',
  reduce_only: 'Your account may only sell shares that it holds at the moment.',
  order_too_large: 'This order is larger than your account may place. Try a smaller amount.',
  position_limit_exceeded: 'With this order you would hold more shares than your account may. Try a smaller amount.',
  settlement_behind: 'The exchange is catching up with the network. Try again in a few minutes.',

  // The trading limit
  approval_missing: 'Set a trading limit first. Your wallet signs it once.',
  approval_ended: 'Your trading limit has ended. Set a new one in your portfolio.',
  approval_not_on_chain: 'The network has not confirmed your trading limit yet. Try again in a few minutes.',
  agent_expired: 'Your trading limit has ended. Set a new one in your portfolio.',
  agent_spend_exceeded: ABOVE_LIMIT,
  agent_order_too_large: ABOVE_LIMIT,
  agent_exposure_exceeded: ABOVE_LIMIT,
  agent_market_not_allowed: 'The trading limit that you have set does not include this market.',
  agent_action_not_allowed: 'The trading limit that you have set does not allow this.',
  agent_time_in_force_not_allowed: 'The trading limit that you have set does not allow this kind of order.',
  agent_not_its_order: 'This order was placed by another program. Cancel it there.',
  agent_rate_exceeded: TOO_FAST,
  registration_expired: SIGN_AGAIN,
  nonce_used: SIGN_AGAIN,

  // The market
  unknown_market: 'This market does not exist.',
  market_not_open: 'This market is not open for trading.',
  market_stopped: 'Trading in this market is paused. Your shares are safe.',
  market_sweeping: 'The open orders of this market are being cancelled. Try again in a moment.',
  market_in_auction: 'Trading has not begun. Choose Limit: such orders wait for the start.',
  market_uncrossing: 'Trading is just beginning. Try again in a moment.',
  outcome_unnamed: 'This answer has no name yet, so it cannot be traded.',
  paused_post_only: 'Only orders that wait in the book are taken at the moment. Choose Limit, and a price that waits.',
  paused_cancel_only: ONLY_CANCELS,
  paused_halted: PAUSED,
  venue_stopped: PAUSED,
  key_stopped: 'Trading through this site is paused for the moment. Your shares and cash are safe.',
  key_revoked: 'This site cannot place orders at the moment. Your shares and cash are safe.',

  // The order
  price_out_of_range: 'A price is above nothing, and below what a winning share pays.',
  price_off_tick: 'This market does not have prices in such small steps.',
  price_outside_band: 'This price is too far from the present one. Choose one that is closer.',
  size_out_of_range: 'This order is too small or too large.',
  size_below_minimum: 'This order has fewer shares than this market takes. Try a larger amount.',
  value_below_minimum: 'This order is worth less than this market takes. Try a larger amount.',
  spend_invalid: 'This amount does not buy a share at this price.',
  accept_by_passed: 'Your order arrived too late, so it was not placed. Try again.',
  would_cross: 'This order would fill at once, but it may only wait in the book. Change its price.',
  cannot_fill: 'Not enough shares are offered at this price.',
  order_waiting: 'This order is in the market’s short delay, and cannot be cancelled until that ends.',
  order_cannot_wait: 'This price reaches another order of yours. Cancel that one, or change the price.',
  too_many_waiting_orders: TOO_FAST,
  nothing_to_reduce: 'You have no shares to sell here.',
  unknown_order: 'This order is no longer open: it has filled or was cancelled.',

  // The server
  overloaded: 'The exchange is busy. Try again in a moment.',
  history_behind: 'The history is catching up, so the newest trades are missing. This page keeps trying.',
  rate_exceeded: TOO_FAST,
  too_many_requests: TOO_FAST,
  too_many_connections: NO_ANSWER,
  database_unavailable: NO_ANSWER,
  command_refused: NO_ANSWER,
  challenge_expired: SIGN_AGAIN,
  challenge_used: SIGN_AGAIN,
  not_payable_yet: 'This withdrawal cannot be collected yet. Its waiting time is not over.',
  exchange_unavailable: NO_ANSWER,
  unavailable: NO_ANSWER,
  history_unavailable: 'Past trades cannot be shown at the moment.',
  request_too_late: 'The connection was too slow, so this was not done.',
  login_required: LOG_IN,
};
