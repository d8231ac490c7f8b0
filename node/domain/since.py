"""Names for the changes of the trading rules. Each is the first version that has the change.

Code reads `if state.rules_version >= since.TAKER_DELAY`, and never compares the version with a bare
number. The older branch stays, because released logs must replay to the same state. Which rules
allow a command is part of its layout: see `COMMAND_SINCE`.
"""

from typing import Final

# Rules 2
SWITCHING_RULES: Final = 2
"""An operator can switch to newer rules with RULES_SET."""
GRADUAL_REFERENCE_PRICE: Final = 2
"""The reference price follows trades gradually, instead of jumping to the last fill."""
OWN_TRADES_MOVE_NO_PRICE: Final = 2
"""A trade between accounts of one owner does not move the reference price."""
SELF_TRADE_COVERS_OWNER: Final = 2
"""Self-trade prevention covers all accounts of an owner, unless an order asks otherwise."""
FILL_OR_KILL_KEEPS_SIZE: Final = 2
"""A fill-or-kill order with both a size and a budget fills all of its size or nothing."""
MARKET_ORDERS_IN_AUCTIONS: Final = 2
"""Auctions accept market orders, and choose a price between the limits of the other orders."""
FULL_GAS_ESTIMATE: Final = 2
"""The estimate of a batch's gas counts everything, so every batch fits into a transaction."""
MORE_WITHDRAWALS_PER_BATCH: Final = 2
"""A batch looks at 8,192 withdrawal requests instead of 1,024."""
NEW_DATES_REACH_VAULT: Final = 2
"""A batch tells the vault when a market's closing time has changed."""
SIGNATURES_NAME_VAULT_VERSION: Final = 2
"""A settler's signature of a batch names the version of the vault."""
ONE_EXIT_PER_OWNER: Final = 2
"""An exit makes one withdrawal request for all accounts of an owner."""

# Rules 3
PROTECTION: Final = 3
"""An exchange can be protected, and has the roles reader, stopper and creator."""
APPROVALS: Final = 3
"""A broker's command can name the slot of an approval that the account's owner has signed."""
MEMBER_CHANGES: Final = 3
"""The log may contain member lists, so nodes can be added and removed."""
BINDING_NAMES_VAULT_VERSION: Final = 3
"""The command that binds a vault names its version."""
BATCH_PIECES: Final = 3
"""Batches for version 3 of the vault consist of pieces, so they can be large."""
WINNER_OVERRULES_RIVALS: Final = 3
"""Proposing a winner overrules the proposals for the event's other outcomes."""
CLOSING_TIME_IS_KEPT: Final = 3
"""A market remembers when it has closed."""
ARCHIVED_MARKETS: Final = 3
"""A market is archived after its payout."""

# Rules 4
SIGNED_COMMANDS: Final = 4
"""An exchange can require a signature on every command."""
WITHDRAWAL_LIMITS: Final = 4
"""Withdrawals have a minimum, a fee and a limit for each day."""
CANCELS_USE_APPROVALS: Final = 4
"""A broker's cancel or reduction that names an approval is checked against that approval."""
AGENTS_KEEP_TO_OWN_ORDERS: Final = 4
"""An agent, or a key with a budget, can cancel and change only the orders that it has placed."""
REMAINDERS_CAN_BE_SOLD: Final = 4
"""All free shares can be sold at once, even if they are below the market's minimum."""
OPERATORS_HOLD_DISPUTES: Final = 4
"""Resolvers cannot overrule an operator's dispute or decision."""
NEW_RESULT_RESTARTS_WINDOW: Final = 4
"""A decision that changes a disputed result starts a new challenge window."""
MOVABLE_MARKETS: Final = 4
"""A single key can move the start of a movable market, such as a match, or close it sooner."""
PLANNED_MARKETS_ARE_FIXED: Final = 4
"""A single key cannot postpone a planned market's close, or change its fees, delay or terms."""
KEY_LIMITS_ONLY_FOR_TRADERS: Final = 4
"""The limits on keys and sessions spare other roles, so a stolen key can always be replaced."""

# Rules 5
TAKER_DELAY: Final = 5
"""A market can delay orders that would trade at once."""
ATTESTED_TERMS: Final = 5
"""An attestation must come from its resolver, or include a hash of the market's terms.

Only an operator of an unprotected exchange may still pass on any attestation.
"""
SIGNED_MEMBER_CHANGES: Final = 5
"""An exchange with signed commands accepts only signed requests to change its members."""

# Rules 6
DELAYED_ORDERS_KEEP_MAKERS: Final = 6
"""A delayed order is divided among the makers that were in the book when it arrived."""
DELAYS_RESTART: Final = 6
"""Taker delays begin again after a change of leader or a stall."""
EXPIRING_QUOTES: Final = 6
"""The orders of a quote can have an expiry."""
TINY_ORDER_LIMIT: Final = 6
"""An account can have only a limited number of tiny orders on each side of a market."""
LIMITS_BY_OWNER: Final = 6
"""All accounts of an owner share one rate limit, and limits on orders and positions."""
KEY_NUMBERS_ARE_RATIONED: Final = 6
"""Replacing a key costs more of the owner's quota once many key numbers are used."""
SESSION_NUMBERS_WRAP: Final = 6
"""Session numbers begin at 1 again after the largest."""
GROWING_SNAPSHOT_INTERVAL: Final = 6
"""The interval between snapshots grows with the state."""

# Rules 7
PARLAYS: Final = 7
"""The house can sell bets on several markets at once."""
RATE_FACTORS: Final = 7
"""An operator can multiply an owner's rate limit."""
HEARTBEATS: Final = 7
"""The engine keeps the deadline of a heartbeat, and cancels the orders when it passes."""
SESSIONS_TAKE_OVER_ORDERS: Final = 7
"""A session with cancel on disconnect takes the orders over from a silent one."""
DELAYS_RESTART_WITHOUT_PAUSE: Final = 7
"""Restarting the taker delays does not make the exchange post-only."""
DELAYED_ORDERS_REPORT_CANCELS: Final = 7
"""A delayed order that its owner has cancelled ends with that reason."""
ARCHIVING_WAITS_FOR_BATCH: Final = 7
"""Archiving waits for the batch with a market's last changes, also if no timer runs for it yet."""

# Rules 8
EXITS_ARE_ANSWERED_AGAIN: Final = 8
"""An exit gets another payment, if only of 0, whenever a payment has left cash in the vault."""

# Rules 9
OUTAGES_EXTEND_WINDOWS: Final = 9
"""A challenge window does not run during an outage."""
WHOLE_EVENTS: Final = 9
"""One command, and so one vote, closes all markets of an event or proposes all their results."""
DISPUTES_END_DECISION_VOTES: Final = 9
"""A key's dispute deletes the waiting votes to decide or void a market of the same event."""
STUCK_EXITS_END: Final = 9
"""The switch to these rules answers every exit again, because rules 5 to 7 could leave one open."""
SILENT_SETTLERS_STOP_ORDERS: Final = 9
"""Orders are refused when no settler has reported for two days."""
FALLBACK_PRICES: Final = 9
"""Pieces for a vault of revision 3 have the prices that it pays for open markets once frozen."""
STAFF: Final = 9
"""Market staff run the events that they list. The log has notes, and the terms of the maker."""
ELIMINATIONS: Final = 9
"""An outcome can lose while the others trade, and conversions and merges go on among those."""
FILLS_NAME_THE_LIMIT: Final = 9
"""ORDER_FILLED has the order's limit, which no other event has if the order fills at once."""

# Rules 10
CLOSED_POOLS_HAVE_DATES: Final = 10
"""A frozen vault pays a market that has closed before its first batch after 30 days, not 395."""
FIRST_TRADES_LOWER_SHARES: Final = 10
"""An outcome's first trade lowers its fallback price at once, in favour of untraded outcomes."""
SIGNED_RESULTS_HALT: Final = 10
"""A market whose result is signed or proposed does not trade, whoever or whatever would open it."""
RESULTS_CAN_BE_WITHDRAWN: Final = 10
"""A result only halts its markets until it is final, and can be withdrawn until then."""
SIGNATURES_END_BY_MARKET: Final = 10
"""A result, a dispute or the signer's next signature ends only the votes for the same markets.

Staff never end an operator's vote. The switch to these rules ends the waiting votes about events.
"""
VOIDS_LEAVE_OUT_LOSERS: Final = 10
"""A void can pay 0 for the outcomes that are eliminated, while the others share."""
LATE_OUTCOMES_WAIT_FOR_RIVALS: Final = 10
"""One member of staff cannot open an outcome for the first time while a rival is halted."""
APPROVALS_RESET_OWN_GROUPS: Final = 10
"""An approval may reset an order group that it made, until anybody else triggers or lowers it."""
CANCELS_REACH_WAITING_ORDERS: Final = 10
"""A cancel with EVEN_IF_WAITING keeps the remainder of an order in a taker delay from resting."""
WIDE_PAGES: Final = 10
"""Orders and recent ids are on wider pages, so a snapshot has fewer. No trade depends on it."""
