# Generated from node/schema/events. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""The layout of every event: the bytes that `apply` writes are the bytes that subscribers receive.

An event belongs to the stream of an account (types 160..191), of a market (192..223) or of the
venue (224..255). Each stream has its own `stream_sequence` from 1, without gaps and the same on
every replica. Prices in private events are in the owner's terms (a NO price for a NO intent);
prices in public events are in YES terms.
"""

from enum import IntEnum
from typing import Final

from quorumbook.node.domain import vault_events

# HEADER: The fields that every event begins with. `log_index` and `ordinal` identify the event.
# `stream_sequence` numbers the events of a stream without gaps.
EVENT_LOG_INDEX: Final = 8  # i64
EVENT_ORDINAL: Final = 16  # i32
EVENT_STREAM: Final = 20  # i32
EVENT_STREAM_SEQUENCE: Final = 24  # i64
EVENT_STAMP: Final = 32  # i64

# OF_ORDER: The first fields of every event about an order.
ORDER_ID: Final = 40  # i64
ORDER_CLIENT_ORDER_ID: Final = 48  # i64
ORDER_MARKET: Final = 56  # i32

ORDER_RESTED: Final = 160
"""An order, or what is left of it, was added to the book."""
# As in OF_ORDER: order_id, client_order_id, market.
RESTED_PRICE: Final = 60  # i32
RESTED_LEAVES: Final = 64  # i64
RESTED_INTENT: Final = 72  # i16
RESTED_SIZE: Final = 80

ORDER_FILLED: Final = 161
"""An order filled. Price and intent are the owner's, and the fee is in micro-USDC."""
# As in OF_ORDER: order_id, client_order_id, market.
FILLED_PRICE: Final = 60  # i32
FILLED_LOTS: Final = 64  # i64
FILLED_LEAVES: Final = 72  # i64
FILLED_FILL_ID: Final = 80  # i64
FILLED_FEE: Final = 88  # i64
FILLED_INTENT: Final = 96  # i16
FILLED_LIMIT: Final = 98  # i16
FILLED_LIQUIDITY: Final = 100  # i32
FILLED_SIZE: Final = 104

ORDER_REDUCED: Final = 162
"""An order was reduced."""
# As in OF_ORDER: order_id, client_order_id, market.
REDUCED_BY: Final = 64  # i64
REDUCED_LEAVES: Final = 72  # i64
REDUCED_SIZE: Final = 80

ORDER_CLOSED: Final = 163
"""An order was closed before it had filled completely. `leaves` is what did not fill."""
# As in OF_ORDER: order_id, client_order_id, market.
CLOSED_REASON: Final = 60  # i32
CLOSED_LEAVES: Final = 64  # i64
CLOSED_SIZE: Final = 72

DEPOSITED: Final = 164
"""A deposit was credited."""
DEPOSITED_AMOUNT: Final = 40  # i64
DEPOSITED_CASH_FREE: Final = 48  # i64
DEPOSITED_CURSOR: Final = 56  # i64
DEPOSITED_SIZE: Final = 64

SETS_CHANGED: Final = 165
"""Cash was split into complete sets (lots above 0), or sets were merged (below 0)."""
SETS_CHANGED_MARKET: Final = 40  # i32
SETS_CHANGED_LOTS: Final = 48  # i64
SETS_CHANGED_CASH_FREE: Final = 56  # i64
SETS_CHANGED_SIZE: Final = 64

REDEEMED: Final = 166
"""Shares of a resolved market were paid."""
REDEEMED_MARKET: Final = 40  # i32
REDEEMED_PRICE: Final = 44  # i32
REDEEMED_YES: Final = 48  # i64
REDEEMED_NO: Final = 56  # i64
REDEEMED_AMOUNT: Final = 64  # i64
REDEEMED_SIZE: Final = 72

ORDER_AMENDED: Final = 167
"""An order has a new price or size. If it lost its time priority, it can fill next."""
# As in OF_ORDER: order_id, client_order_id, market.
AMENDED_PRICE: Final = 60  # i32
AMENDED_LOTS: Final = 64  # i64
AMENDED_LEAVES: Final = 72  # i64
AMENDED_KEEPS_PLACE: Final = 80  # i32
AMENDED_SIZE: Final = 88

ORDER_GROUP_CHANGED: Final = 168
"""An order group has a new state (`OrderGroupState`), limit or filled size."""
ORDER_GROUP_NUMBER: Final = 40  # i32
ORDER_GROUP_STATE: Final = 44  # i32
ORDER_GROUP_LIMIT: Final = 48  # i64
ORDER_GROUP_FILLED: Final = 56  # i64
ORDER_GROUP_SIZE: Final = 64

FEE_RECEIVED: Final = 169
"""A maker received its share of a fee. With order 0, the fee account received fees."""
FEE_RECEIVED_ORDER_ID: Final = 40  # i64
FEE_RECEIVED_CLIENT_ORDER_ID: Final = 48  # i64
FEE_RECEIVED_MARKET: Final = 56  # i32
FEE_RECEIVED_FILL_ID: Final = 64  # i64
FEE_RECEIVED_AMOUNT: Final = 72  # i64
FEE_RECEIVED_SIZE: Final = 80

CONVERTED: Final = 171
"""NO of some outcomes was converted into cash and YES of the others.

Bit n of `outcomes` stands for the outcome at position n of the event.
"""
CONVERTED_EVENT: Final = 40  # i32
CONVERTED_LOTS: Final = 48  # i64
CONVERTED_CASH: Final = 56  # i64
CONVERTED_CASH_FREE: Final = 64  # i64
CONVERTED_OUTCOMES: Final = 72  # bytes 128
CONVERTED_SIZE: Final = 200

OUTCOMES_MERGED: Final = 172
"""YES of all outcomes of an event was merged into cash."""
OUTCOMES_MERGED_EVENT: Final = 40  # i32
OUTCOMES_MERGED_LOTS: Final = 48  # i64
OUTCOMES_MERGED_CASH_FREE: Final = 56  # i64
OUTCOMES_MERGED_SIZE: Final = 64

OUTCOMES_LEFT_OUT: Final = 185
"""The next event converts or merges shares, but not those of these eliminated outcomes."""
OUTCOMES_LEFT_OUT_EVENT: Final = 40  # i32
OUTCOMES_LEFT_OUT_OUTCOMES: Final = 48  # bytes 128
OUTCOMES_LEFT_OUT_SIZE: Final = 176

TRANSFERRED: Final = 173
"""Cash was transferred from (above 0) or to (below 0) another account of the owner, `peer`."""
TRANSFERRED_PEER: Final = 40  # i32
TRANSFERRED_AMOUNT: Final = 48  # i64
TRANSFERRED_CASH_FREE: Final = 56  # i64
TRANSFERRED_TRANSFER: Final = 64  # i64
TRANSFERRED_SIZE: Final = 72

WITHDRAWAL: Final = 174
"""A withdrawal was requested, confirmed or rejected (`WithdrawalState`)."""
WITHDRAWAL_ID: Final = 40  # i64
WITHDRAWAL_AMOUNT: Final = 48  # i64
WITHDRAWAL_CASH_FREE: Final = 56  # i64
WITHDRAWAL_STATE: Final = 64  # i32
WITHDRAWAL_FEE: Final = 68  # i32
WITHDRAWAL_SIZE: Final = 72

ORDER_DELAYED: Final = 179
"""An order waits for its market's taker delay. Its funds are locked, and it is not in the book."""
# As in OF_ORDER: order_id, client_order_id, market.
DELAYED_PRICE: Final = 60  # i32
DELAYED_LOTS: Final = 64  # i64
DELAYED_UNTIL: Final = 72  # i64
DELAYED_INTENT: Final = 80  # i16
DELAYED_TIME_IN_FORCE: Final = 82  # i16
DELAYED_SIZE: Final = 88

DELAY_ENDED: Final = 180
"""An order waits no more. This sums up its other events in the same log entry."""
# As in OF_ORDER: order_id, client_order_id, market.
DELAY_ENDED_REASON: Final = 60  # i32
DELAY_ENDED_FILLED: Final = 64  # i64
DELAY_ENDED_RESTED: Final = 72  # i64
DELAY_ENDED_SIZE: Final = 80

PARLAY_CHANGED: Final = 181
"""A parlay was created or has changed. The bettor and the house each get this event."""
PARLAY_CHANGED_PARLAY: Final = 40  # i32
PARLAY_CHANGED_ACCOUNT: Final = 44  # i32
PARLAY_CHANGED_OWNER: Final = 48  # i32
PARLAY_CHANGED_HOUSE: Final = 52  # i32
PARLAY_CHANGED_STATE: Final = 56  # i32
PARLAY_CHANGED_PRICE: Final = 60  # i32
PARLAY_CHANGED_LOTS: Final = 64  # i64
PARLAY_CHANGED_PLACED: Final = 72  # i64
PARLAY_CHANGED_ORDER_ID: Final = 80  # i64
PARLAY_CHANGED_ORDER_PRICE: Final = 88  # i32
PARLAY_CHANGED_FINAL_PRICE: Final = 92  # i32
PARLAY_CHANGED_LEGS: Final = 96  # bytes 64
PARLAY_CHANGED_SIZE: Final = 160

PARLAY_DECLINED: Final = 182
"""The house has declined a parlay's bid or sale. The order's ORDER_CLOSED follows."""
# As in OF_ORDER: order_id, client_order_id, market.
PARLAY_DECLINED_REASON: Final = 60  # i32
PARLAY_DECLINED_LEG: Final = 64  # i32
PARLAY_DECLINED_SIZE: Final = 72

HOUSE_CHANGED: Final = 183
"""The operators have made this account the house, or changed its terms."""
HOUSE_CHANGED_SCHEDULE: Final = 40  # i32
HOUSE_CHANGED_MOST_OPEN: Final = 44  # i32
HOUSE_CHANGED_SIZE: Final = 48

RATE_CHANGED: Final = 184
"""The operators have set the rate factor of this owner."""
RATE_CHANGED_FACTOR: Final = 40  # i64
RATE_CHANGED_SIZE: Final = 48

FILL: Final = 192
"""A fill, without the accounts. The price is that of YES."""
FILL_ID: Final = 40  # i64
FILL_PRICE: Final = 48  # i32
FILL_KIND: Final = 52  # i32
FILL_LOTS: Final = 56  # i64
FILL_TAKER_SIDE: Final = 64  # i32
FILL_MAKER_ORDER_ID: Final = 72  # i64
FILL_TAKER_ORDER_ID: Final = 80  # i64
FILL_SIZE: Final = 88

DEPTH: Final = 193
"""A price level of the YES book has a new size, `lots`; 0 means that it is empty."""
DEPTH_PRICE: Final = 40  # i32
DEPTH_SIDE: Final = 44  # i32
DEPTH_LOTS: Final = 48  # i64
DEPTH_SIZE: Final = 56

MARKET_STATE: Final = 194
"""A market has a new state. `price` is its resolution."""
MARKET_STATE_STATE: Final = 40  # i32
MARKET_STATE_PRICE: Final = 44  # i32
MARKET_STATE_SIZE: Final = 48

MARKET_CREATED: Final = 195
"""A market was created."""
MARKET_CREATED_EVENT: Final = 40  # i32
MARKET_CREATED_TICK: Final = 44  # i32
MARKET_CREATED_TAKER_FEE_BPS: Final = 48  # i32
MARKET_CREATED_MAKER_FEE_BPS: Final = 52  # i32
MARKET_CREATED_NAME: Final = 56  # text 64
MARKET_CREATED_SIZE: Final = 120

SCHEDULE_CHANGED: Final = 196
"""A market has a new fee schedule, which applies to new orders."""
SCHEDULE_CHANGED_SCHEDULE: Final = 40  # i32
SCHEDULE_CHANGED_SHAPE: Final = 44  # i32
SCHEDULE_CHANGED_TAKER_BPS: Final = 48  # i32
SCHEDULE_CHANGED_MAKER_BPS: Final = 52  # i32
SCHEDULE_CHANGED_REBATE_BPS: Final = 56  # i32
SCHEDULE_CHANGED_CAP: Final = 64  # i64
SCHEDULE_CHANGED_SIZE: Final = 72

GRID_CHANGED: Final = 197
"""A market has new tick sizes and minimum order sizes."""
GRID_CHANGED_TICK: Final = 40  # i32
GRID_CHANGED_EDGE: Final = 44  # i32
GRID_CHANGED_EDGE_TICK: Final = 48  # i32
GRID_CHANGED_MIN_LOTS: Final = 56  # i64
GRID_CHANGED_MIN_VALUE: Final = 64  # i64
GRID_CHANGED_SIZE: Final = 72

MARKET_PAUSED: Final = 198
"""The circuit breaker halted a market, because of a fill at `price` that it prevented."""
MARKET_PAUSED_PRICE: Final = 40  # i32
MARKET_PAUSED_UNTIL: Final = 48  # i64
MARKET_PAUSED_SIZE: Final = 56

GUARDS_CHANGED: Final = 199
"""A market has a new price band or circuit breaker."""
GUARDS_CHANGED_REFERENCE: Final = 40  # i32
GUARDS_CHANGED_BAND: Final = 44  # i32
GUARDS_CHANGED_MOVE: Final = 48  # i32
GUARDS_CHANGED_WINDOW: Final = 56  # i64
GUARDS_CHANGED_PAUSE: Final = 64  # i64
GUARDS_CHANGED_SIZE: Final = 72

AUCTION_PRICED: Final = 200
"""An auction would trade at this YES price now; `surplus` lots would be left over."""
AUCTION_PRICED_PRICE: Final = 40  # i64
AUCTION_PRICED_LOTS: Final = 48  # i64
AUCTION_PRICED_SURPLUS: Final = 56  # i64
AUCTION_PRICED_SIZE: Final = 64

AUCTION_SCHEDULED: Final = 201
"""When a market's auction begins by itself; 0 means never."""
AUCTION_SCHEDULED_BEGINS_AT: Final = 40  # i64
AUCTION_SCHEDULED_SIZE: Final = 48

MARKET_PAUSE_SET: Final = 202
"""A market or its event was paused at a level; 0 ends the pause."""
MARKET_PAUSE_SET_SCOPE: Final = 40  # i32
MARKET_PAUSE_SET_LEVEL: Final = 44  # i32
MARKET_PAUSE_SET_SIZE: Final = 48

MARKET_TIMES_SET: Final = 203
"""A market has new times to open, to close and for its game start; 0 means none."""
MARKET_TIMES_SET_OPENS_AT: Final = 40  # i64
MARKET_TIMES_SET_CLOSES_AT: Final = 48  # i64
MARKET_TIMES_SET_STARTS_AT: Final = 56  # i64
MARKET_TIMES_SET_SIZE: Final = 64

OUTCOME_NAMED: Final = 204
"""A placeholder market was named."""
OUTCOME_NAMED_NAME: Final = 40  # text 64
OUTCOME_NAMED_SIZE: Final = 104

RESOLUTION_PROPOSED: Final = 205
"""A resolution was proposed.

It is final at `final_at_ns` if nobody disputes it. It is published again when an outage has
extended its window.
"""
RESOLUTION_PROPOSED_PRICE: Final = 40  # i32
RESOLUTION_PROPOSED_ROUND: Final = 44  # i32
RESOLUTION_PROPOSED_FINAL_AT: Final = 48  # i64
RESOLUTION_PROPOSED_EVIDENCE: Final = 56  # bytes 32
RESOLUTION_PROPOSED_SIZE: Final = 88

RESOLUTION_DISPUTED: Final = 206
"""A proposed resolution was disputed; key 0 is the exchange itself."""
RESOLUTION_DISPUTED_KEY: Final = 40  # i32
RESOLUTION_DISPUTED_ROUND: Final = 44  # i32
RESOLUTION_DISPUTED_EVIDENCE: Final = 48  # bytes 32
RESOLUTION_DISPUTED_SIZE: Final = 80

ATTESTED: Final = 207
"""A resolver attested the result of a market; `agreeing` resolvers have attested the same."""
ATTESTED_KEY: Final = 40  # i32
ATTESTED_ROUND: Final = 44  # i32
ATTESTED_PRICE: Final = 48  # i32
ATTESTED_AGREEING: Final = 52  # i32
ATTESTED_EVIDENCE: Final = 56  # bytes 32
ATTESTED_SIZE: Final = 88

MARKET_STOP_SET: Final = 208
"""A market's kill switch was activated for this reason, or lifted if it is 0."""
MARKET_STOP_SET_REASON: Final = 40  # i64
MARKET_STOP_SET_SIZE: Final = 48

MARKET_TERMS_SET: Final = 209
"""A market has its own challenge window, quorum and hash of its rules."""
MARKET_TERMS_SET_CHALLENGE_SECONDS: Final = 40  # i32
MARKET_TERMS_SET_QUORUM: Final = 44  # i32
MARKET_TERMS_SET_RULES_HASH: Final = 48  # bytes 32
MARKET_TERMS_SET_SIZE: Final = 80

MARKET_ARCHIVED: Final = 210
"""A market that is paid out was archived.

This is the last event of its stream; its pause, kill switch and trading limits have ended.
"""
MARKET_ARCHIVED_SIZE: Final = 40

TAKER_DELAY_CHANGED: Final = 212
"""The market has another delay for orders that take."""
TAKER_DELAY_CHANGED_DELAY: Final = 40  # i64
TAKER_DELAY_CHANGED_SIZE: Final = 48

CLARIFIED: Final = 213
"""The rules of the market or of its event have a new note. The event's time is its date."""
CLARIFIED_ABOUT: Final = 40  # i32
CLARIFIED_TEXT_HASH: Final = 48  # bytes 32
CLARIFIED_SIZE: Final = 80

RESOLUTION_WITHDRAWN: Final = 214
"""A result that was proposed or disputed is deleted. The market stays halted or closed."""
RESOLUTION_WITHDRAWN_KEY: Final = 40  # i32
RESOLUTION_WITHDRAWN_EVIDENCE: Final = 48  # bytes 32
RESOLUTION_WITHDRAWN_SIZE: Final = 80

ACCOUNT_OPENED: Final = 224
"""An account was opened. `mode` is its `AccountMode`, `address` its owner."""
ACCOUNT_OPENED_ACCOUNT: Final = 40  # i32
ACCOUNT_OPENED_MODE: Final = 44  # i32
ACCOUNT_OPENED_ADDRESS: Final = 48  # bytes 20
ACCOUNT_OPENED_SIZE: Final = 72

EVENT_CREATED: Final = 225
"""An event was created; `exclusive` is its `EventKind`."""
EVENT_CREATED_EVENT: Final = 40  # i32
EVENT_CREATED_EXCLUSIVE: Final = 44  # i32
EVENT_CREATED_NAME: Final = 48  # text 64
EVENT_CREATED_SIZE: Final = 112

KEY_GRANTED: Final = 226
"""A key was registered for a role."""
KEY_EVENT_KEY: Final = 40  # i32
KEY_EVENT_ROLE: Final = 44  # i32
KEY_EVENT_ACCOUNT: Final = 48  # i32
KEY_EVENT_PUBLIC_KEY: Final = 56  # bytes 32
KEY_EVENT_SIZE: Final = 88

KEY_REVOKED: Final = 227
"""A key was revoked."""
# As in KEY_GRANTED: key, role, account, public_key.

CONFIGURED: Final = 228
"""One of the exchange's limits has a new value."""
CONFIGURED_LIMIT: Final = 40  # i32
CONFIGURED_VALUE: Final = 48  # i64
CONFIGURED_SIZE: Final = 56

SESSION_OPENED: Final = 229
"""A session was opened, at the request with this nonce."""
SESSION_EVENT_SESSION: Final = 40  # i32
SESSION_EVENT_CODE: Final = 44  # i32
SESSION_EVENT_WINDOW: Final = 48  # i32
SESSION_EVENT_NONCE: Final = 56  # bytes 32
SESSION_EVENT_SIZE: Final = 88

SESSION_REFUSED: Final = 230
"""The request with this nonce opened no session, for the reason `code`."""
# As in SESSION_OPENED: session, code, window, nonce.

SESSION_EVICTED: Final = 231
"""A session was ended to make room for another. Its replies are no longer stored."""
SESSION_EVICTED_SESSION: Final = 40  # i32
SESSION_EVICTED_SIZE: Final = 48

CHECKPOINT_TAKEN: Final = 232
"""Every node takes a snapshot of the state at this log index."""
CHECKPOINT_TAKEN_SIZE: Final = 40

SUBACCOUNT_OPENED: Final = 233
"""The account that was just opened is subaccount number `ordinal` of `owner`."""
SUBACCOUNT_OPENED_ACCOUNT: Final = 40  # i32
SUBACCOUNT_OPENED_OWNER: Final = 44  # i32
SUBACCOUNT_OPENED_PLACE: Final = 48  # i64
SUBACCOUNT_OPENED_SIZE: Final = 56

STOPPED: Final = 234
"""The key `by` activated a kill switch."""
STOPPED_SCOPE: Final = 40  # i32
STOPPED_SUBJECT: Final = 44  # i32
STOPPED_REASON: Final = 48  # i32
STOPPED_BY: Final = 52  # i32
STOPPED_REFERENCE: Final = 56  # i64
STOPPED_SIZE: Final = 64

STOP_LIFTED: Final = 235
"""A kill switch was lifted."""
# As in STOPPED: scope, subject, reason, by, reference.

AGENT_CHANGED: Final = 236
"""An agent's key has a new budget. Amounts are in micro-USDC, and 0 means no limit."""
AGENT_CHANGED_KEY: Final = 40  # i32
AGENT_CHANGED_ACCOUNT: Final = 44  # i32
AGENT_CHANGED_ORDER_VALUE: Final = 48  # i64
AGENT_CHANGED_SPEND: Final = 56  # i64
AGENT_CHANGED_EXPOSURE: Final = 64  # i64
AGENT_CHANGED_EXPIRY: Final = 72  # i64
AGENT_CHANGED_SIZE: Final = 80

BOUNDS_CHANGED: Final = 237
"""An account or a market has new trading limits."""
BOUNDS_CHANGED_SUBJECT: Final = 40  # i32
BOUNDS_CHANGED_SCOPE: Final = 44  # i32
BOUNDS_CHANGED_REDUCE_ONLY: Final = 48  # i32
BOUNDS_CHANGED_SIZE: Final = 56

KEY_REGISTERED: Final = 238
"""An owner's wallet registered a key with these rights, or revoked it."""
REGISTRATION_KEY: Final = 40  # i32
REGISTRATION_CODE: Final = 44  # i32
REGISTRATION_OWNER: Final = 48  # bytes 20
REGISTRATION_ACCOUNT: Final = 68  # i32
REGISTRATION_PUBLIC_KEY: Final = 72  # bytes 32
REGISTRATION_EXPIRY: Final = 104  # i64
REGISTRATION_NONCE: Final = 112  # i64
REGISTRATION_RIGHTS: Final = 120  # i32
REGISTRATION_SIZE: Final = 128

REGISTRATION_REFUSED: Final = 239
"""A wallet's registration of a key was rejected, for the reason `code`."""
# As in KEY_REGISTERED: key, code, owner, account, public_key, expiry, nonce, rights.

PAUSE_SET: Final = 240
"""The venue, an event, a market or an account was paused at a level; 0 ends the pause."""
PAUSE_SET_SCOPE: Final = 40  # i32
PAUSE_SET_SUBJECT: Final = 44  # i32
PAUSE_SET_LEVEL: Final = 48  # i32
PAUSE_SET_SIZE: Final = 56

RULES_CHANGED: Final = 241
"""Other trading rules apply from the next log entry on."""
RULES_CHANGED_VERSION: Final = 40  # i32
RULES_CHANGED_SIZE: Final = 48

PROTECTION_SET: Final = 254
"""Protection has begun or is complete, or the quorum of operators has changed."""
PROTECTION_SET_OPERATORS: Final = 40  # i32
PROTECTION_SET_COMPLETE: Final = 44  # i32
PROTECTION_SET_SIZE: Final = 48

APPROVAL_CHANGED: Final = 242
"""An approval was set, tightened or ended.

It has ended if `expiry` is not after the event's time.
"""
# As in AGENT_CHANGED: key, account, order_value, spend, exposure, expiry.
APPROVAL_CHANGED_BROKER: Final = 80  # i32
APPROVAL_CHANGED_SLOT: Final = 84  # i32
APPROVAL_CHANGED_SIZE: Final = 88

APPROVAL_ANSWERED: Final = 243
"""A wallet's approval was accepted, or rejected for the reason `code`."""
# As in KEY_REGISTERED: key, code, owner, account, public_key, expiry, nonce, rights.

WITHDRAWAL_TERMS_CHANGED: Final = 251
"""Withdrawals have new terms."""
WITHDRAWAL_TERMS_CHANGED_MINIMUM: Final = 40  # i64
WITHDRAWAL_TERMS_CHANGED_FEE: Final = 48  # i64
WITHDRAWAL_TERMS_CHANGED_PER_DAY: Final = 56  # i64
WITHDRAWAL_TERMS_CHANGED_SIZE: Final = 64

SIGNATURES_REQUIRED: Final = 252
"""From the next log entry on, every write must be signed."""
SIGNATURES_REQUIRED_SINCE_INDEX: Final = 40  # i64
SIGNATURES_REQUIRED_SIZE: Final = 48

LATE_LIMIT_CHANGED: Final = 253
"""The limit on late fills and cancels was set."""
LATE_LIMIT_CHANGED_AMOUNT: Final = 40  # i64
LATE_LIMIT_CHANGED_SIZE: Final = 48

EVENT_HEADER_SIZE: Final = 40
"""The body of an event begins here."""
FIRST_PRIVATE_EVENT: Final = 160
"""The first type in an account's stream."""
FIRST_PUBLIC_EVENT: Final = 192
"""The first type in a market's stream."""
FIRST_VENUE_EVENT: Final = 224
"""The first type in the venue's stream."""


class EventType(IntEnum):
    """The events of the venue."""

    ORDER_RESTED = ORDER_RESTED
    ORDER_FILLED = ORDER_FILLED
    ORDER_REDUCED = ORDER_REDUCED
    ORDER_CLOSED = ORDER_CLOSED
    DEPOSITED = DEPOSITED
    SETS_CHANGED = SETS_CHANGED
    REDEEMED = REDEEMED
    ORDER_AMENDED = ORDER_AMENDED
    ORDER_GROUP_CHANGED = ORDER_GROUP_CHANGED
    FEE_RECEIVED = FEE_RECEIVED
    CONVERTED = CONVERTED
    OUTCOMES_MERGED = OUTCOMES_MERGED
    TRANSFERRED = TRANSFERRED
    WITHDRAWAL = WITHDRAWAL
    SHARES_MOVED = vault_events.SHARES_MOVED
    ORDER_DELAYED = ORDER_DELAYED
    DELAY_ENDED = DELAY_ENDED
    PARLAY_CHANGED = PARLAY_CHANGED
    PARLAY_DECLINED = PARLAY_DECLINED
    HOUSE_CHANGED = HOUSE_CHANGED
    RATE_CHANGED = RATE_CHANGED
    OUTCOMES_LEFT_OUT = OUTCOMES_LEFT_OUT
    FILL = FILL
    DEPTH = DEPTH
    MARKET_STATE = MARKET_STATE
    MARKET_CREATED = MARKET_CREATED
    SCHEDULE_CHANGED = SCHEDULE_CHANGED
    GRID_CHANGED = GRID_CHANGED
    MARKET_PAUSED = MARKET_PAUSED
    GUARDS_CHANGED = GUARDS_CHANGED
    AUCTION_PRICED = AUCTION_PRICED
    AUCTION_SCHEDULED = AUCTION_SCHEDULED
    MARKET_PAUSE_SET = MARKET_PAUSE_SET
    MARKET_TIMES_SET = MARKET_TIMES_SET
    OUTCOME_NAMED = OUTCOME_NAMED
    RESOLUTION_PROPOSED = RESOLUTION_PROPOSED
    RESOLUTION_DISPUTED = RESOLUTION_DISPUTED
    ATTESTED = ATTESTED
    MARKET_STOP_SET = MARKET_STOP_SET
    MARKET_TERMS_SET = MARKET_TERMS_SET
    MARKET_ARCHIVED = MARKET_ARCHIVED
    TAKER_DELAY_CHANGED = TAKER_DELAY_CHANGED
    CLARIFIED = CLARIFIED
    RESOLUTION_WITHDRAWN = RESOLUTION_WITHDRAWN
    ACCOUNT_OPENED = ACCOUNT_OPENED
    EVENT_CREATED = EVENT_CREATED
    KEY_GRANTED = KEY_GRANTED
    KEY_REVOKED = KEY_REVOKED
    CONFIGURED = CONFIGURED
    SESSION_OPENED = SESSION_OPENED
    SESSION_REFUSED = SESSION_REFUSED
    SESSION_EVICTED = SESSION_EVICTED
    CHECKPOINT_TAKEN = CHECKPOINT_TAKEN
    SUBACCOUNT_OPENED = SUBACCOUNT_OPENED
    STOPPED = STOPPED
    STOP_LIFTED = STOP_LIFTED
    AGENT_CHANGED = AGENT_CHANGED
    BOUNDS_CHANGED = BOUNDS_CHANGED
    KEY_REGISTERED = KEY_REGISTERED
    REGISTRATION_REFUSED = REGISTRATION_REFUSED
    PAUSE_SET = PAUSE_SET
    RULES_CHANGED = RULES_CHANGED
    APPROVAL_CHANGED = APPROVAL_CHANGED
    APPROVAL_ANSWERED = APPROVAL_ANSWERED
    VAULT_BOUND = vault_events.VAULT_BOUND
    INBOX_CONSUMED = vault_events.INBOX_CONSUMED
    INBOX_DISPUTED = vault_events.INBOX_DISPUTED
    BATCH_CUT = vault_events.BATCH_CUT
    BATCH_DISPUTED = vault_events.BATCH_DISPUTED
    BATCHES_SETTLED = vault_events.BATCHES_SETTLED
    WITHDRAWAL_TERMS_CHANGED = WITHDRAWAL_TERMS_CHANGED
    SIGNATURES_REQUIRED = SIGNATURES_REQUIRED
    LATE_LIMIT_CHANGED = LATE_LIMIT_CHANGED
    PROTECTION_SET = PROTECTION_SET
