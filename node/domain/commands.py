# Generated from node/schema/commands. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""The layout of every command: fixed offsets, little-endian, signed integers.

A command frame is `length i32, type i16, flags i16, sequence i64` and a body of fixed size.
`length` counts the whole frame, itself included; `flags` is 0, or the slot of an approval;
`sequence` is the session's client sequence. In the log each frame is preceded by the number of the
session that sent it. All reserved bytes are 0.
"""

from typing import Final

# FOR_ACCOUNT: The first field of every command for an account.
ACCOUNT: Final = 16  # i32

# FOR_MARKET: The first fields of a command about an account's orders or shares in a market.
# As in FOR_ACCOUNT: account.
MARKET: Final = 20  # i32

# FOR_ORDER: The first fields of a command about an existing order.
# As in FOR_MARKET: account, market.
TARGET_ORDER_ID: Final = 24  # i64
TARGET_CLIENT_ORDER_ID: Final = 32  # i64

PLACE: Final = 1
"""Places an order."""
# As in FOR_MARKET: account, market.
PLACE_CLIENT_ORDER_ID: Final = 24  # i64
PLACE_PRICE: Final = 32  # i32
PLACE_INTENT: Final = 36  # i16
PLACE_TIME_IN_FORCE: Final = 38  # i16
PLACE_LOTS: Final = 40  # i64
PLACE_SIZE: Final = 48

PLACE_WITH_TERMS: Final = 8
"""Places an order, with more options than PLACE."""
# As in PLACE: account, market, client_order_id, price, intent, time_in_force, lots.
TERMS_EXPIRY: Final = 48  # i64
TERMS_ACCEPT_BY: Final = 56  # i64
TERMS_SPEND: Final = 64  # i64
TERMS_FLAGS: Final = 72  # i32
TERMS_GROUP: Final = 76  # i32
TERMS_SELF_TRADE: Final = 80  # i16
TERMS_SIZE: Final = 88

CANCEL: Final = 2
"""Cancels an order.

Since rules 10, `client_order_id` can be -1, EVEN_IF_WAITING, beside an `order_id`: an order in a
taker delay then still trades, but its remainder does not rest.
"""
# As in FOR_ORDER: account, market, order_id, client_order_id.
CANCEL_SIZE: Final = 40

REDUCE: Final = 3
"""Makes an order smaller."""
# As in FOR_ORDER: account, market, order_id, client_order_id.
REDUCE_LOTS: Final = 40  # i64
REDUCE_SIZE: Final = 48

AMEND: Final = 9
"""Changes the price or the size of a resting order, or both."""
# As in FOR_ORDER: account, market, order_id, client_order_id.
AMEND_PRICE: Final = 40  # i32
AMEND_LOTS: Final = 48  # i64
AMEND_ACCEPT_BY: Final = 56  # i64
AMEND_SIZE: Final = 64

AMEND_WITH_EXPIRY: Final = 12
"""An AMEND that also changes the expiry."""
# As in AMEND: account, market, order_id, client_order_id, price, lots, accept_by.
AMEND_WITH_EXPIRY_EXPIRY: Final = 64  # i64
AMEND_WITH_EXPIRY_SIZE: Final = 72

REPLACE: Final = 10
"""Cancels a resting order and places a new one in one step, with the same intent, time in force,
flags and group.
"""
# As in FOR_ORDER: account, market, order_id, client_order_id.
REPLACE_PRICE: Final = 40  # i32
REPLACE_LOTS: Final = 48  # i64
REPLACE_ACCEPT_BY: Final = 56  # i64
REPLACE_NEW_CLIENT_ORDER_ID: Final = 64  # i64
REPLACE_EXPIRY: Final = 72  # i64
REPLACE_SIZE: Final = 80

QUOTE: Final = 11
"""Places up to 8 post-only orders, all or none."""
# As in FOR_ACCOUNT: account.
QUOTE_COUNT: Final = 20  # i32
QUOTE_LEG: Final = 24  # LEG[8]
QUOTE_ACCEPT_BY: Final = 344  # i64
QUOTE_SIZE: Final = 352

CANCEL_ALL: Final = 4
"""Cancels all orders of the account.

In one market, in all markets of an event or, if neither is named, everywhere.
"""
# As in FOR_MARKET: account, market.
CANCEL_ALL_EVENT: Final = 24  # i32
CANCEL_ALL_SIDE: Final = 28  # i32
CANCEL_ALL_SIZE: Final = 32

ORDER_GROUP_RESET: Final = 14
"""Sets what the group has filled to 0, so that it takes orders again."""
# As in FOR_ACCOUNT: account.
ORDER_GROUP_NUMBER: Final = 20  # i32
ORDER_GROUP_SIZE: Final = 24

ORDER_GROUP_TRIGGER: Final = 15
"""Triggers the group as if it had reached its limit."""
# As in ORDER_GROUP_RESET: account, number.

ORDER_GROUP_SET: Final = 13
"""Limits how many lots a group of the account's orders can fill together, as maker and taker,
within any 15 seconds of the log's time.
"""
# As in ORDER_GROUP_RESET: account, number.
ORDER_GROUP_SET_LOTS: Final = 24  # i64
ORDER_GROUP_SET_SIZE: Final = 32

SPLIT: Final = 5
"""Turns cash into complete sets: one YES and one NO share for 1 USDC."""
# As in FOR_MARKET: account, market.
SETS_LOTS: Final = 24  # i64
SETS_SIZE: Final = 32

MERGE_SETS: Final = 6
"""Turns complete sets into cash."""
# As in SPLIT: account, market, lots.

REDEEM: Final = 7
"""Turns all shares in a settled market into cash."""
# As in FOR_MARKET: account, market.
REDEEM_SIZE: Final = 24

# LEG: One order of a QUOTE.
LEG_MARKET: Final = 0  # i32
LEG_PRICE: Final = 4  # i32
LEG_INTENT: Final = 8  # i16
LEG_FLAGS: Final = 10  # i16
LEG_GROUP: Final = 12  # i32
LEG_LOTS: Final = 16  # i64
LEG_CLIENT_ORDER_ID: Final = 24  # i64
LEG_OLD_CLIENT_ORDER_ID: Final = 32  # i64
LEG_SIZE: Final = 40

SUBACCOUNT_OPEN: Final = 16
"""Opens a subaccount; `result` is the new account."""
# As in FOR_ACCOUNT: account.
SUBACCOUNT_OPEN_MODE: Final = 20  # i32
SUBACCOUNT_OPEN_SIZE: Final = 24

TRANSFER: Final = 17
"""Moves free cash between accounts of one owner."""
# As in FOR_ACCOUNT: account.
TRANSFER_TO: Final = 20  # i32
TRANSFER_AMOUNT: Final = 24  # i64
TRANSFER_ID: Final = 32  # i64
TRANSFER_SIZE: Final = 40

WITHDRAW_REQUEST: Final = 18
"""Locks free cash until an operator confirms that it was paid out, or rejects the request."""
# As in FOR_ACCOUNT: account.
WITHDRAW_REQUEST_AMOUNT: Final = 24  # i64
WITHDRAW_REQUEST_SIZE: Final = 32

WITHDRAW_CONFIRM: Final = 57
"""Confirms that the money of a withdrawal was paid out."""
WITHDRAW_ID: Final = 16  # i64
WITHDRAW_SIZE: Final = 24

WITHDRAW_REJECT: Final = 58
"""Rejects a withdrawal."""
# As in WITHDRAW_CONFIRM: id.

AGENT_SET: Final = 19
"""Grants a key to an agent, or changes its budget."""
# As in FOR_ACCOUNT: account.
AGENT_SET_PUBLIC_KEY: Final = 24  # bytes 32
AGENT_SET_ORDER_VALUE: Final = 56  # i64
AGENT_SET_SPEND: Final = 64  # i64
AGENT_SET_WINDOW: Final = 72  # i64
AGENT_SET_EXPOSURE: Final = 80  # i64
AGENT_SET_EXPIRY: Final = 88  # i64
AGENT_SET_RATE: Final = 96  # i32
AGENT_SET_TIMES_IN_FORCE: Final = 100  # i32
AGENT_SET_ALLOWED: Final = 104  # i32[8]
AGENT_SET_SIZE: Final = 136

AGENT_REVOKE: Final = 20
"""Ends an agent's key."""
# As in FOR_ACCOUNT: account.
AGENT_REVOKE_PUBLIC_KEY: Final = 24  # bytes 32
AGENT_REVOKE_SIZE: Final = 56

STOP: Final = 21
"""The kill switch.

Cancels the orders of a key, an account, a market or the venue, and blocks new risk.
"""
# As in FOR_ACCOUNT: account.
STOP_SCOPE: Final = 20  # i32
STOP_SUBJECT: Final = 24  # i32
STOP_REASON: Final = 28  # i32
STOP_REFERENCE: Final = 32  # i64
STOP_SIZE: Final = 40

STOP_LIFT: Final = 22
"""Lifts a stop, once the orders that it cancels are closed."""
# As in STOP: account, scope, subject, reason, reference.

DEADLINE_SET: Final = 23
"""The dead man's switch.

Cancels all orders of the account at this time of the log, unless a new deadline is set before.
"""
# As in FOR_ACCOUNT: account.
DEADLINE_SET_DEADLINE: Final = 24  # i64
DEADLINE_SET_SIZE: Final = 32

ON_DISCONNECT: Final = 28
"""Cancel on disconnect.

Chooses the orders that are cancelled when the client of this session is gone for the limit
`disconnect_ms`, or when its session is evicted.
"""
# As in FOR_ACCOUNT: account.
ON_DISCONNECT_SCOPE: Final = 20  # i32
ON_DISCONNECT_SIZE: Final = 24

BOUNDS_SET: Final = 59
"""Sets all trading limits of an account or a market at once; 0 is no limit."""
BOUNDS_SET_SCOPE: Final = 16  # i32
BOUNDS_SET_SUBJECT: Final = 20  # i32
BOUNDS_SET_REDUCE_ONLY: Final = 24  # i32
BOUNDS_SET_OPEN_ORDERS: Final = 28  # i32
BOUNDS_SET_POSITIONS: Final = 32  # i32
BOUNDS_SET_ORDER_LOTS: Final = 40  # i64
BOUNDS_SET_ORDER_VALUE: Final = 48  # i64
BOUNDS_SET_POSITION_LOTS: Final = 56  # i64
BOUNDS_SET_SIZE: Final = 64

APPROVAL_SET: Final = 97
"""Approves a broker with a key of the owner, or changes the approval in that slot.

`result` is the number of the approval's key.
"""
# As in FOR_ACCOUNT: account.
APPROVAL_SET_RIGHTS: Final = 20  # i32
APPROVAL_SET_BROKER: Final = 24  # bytes 32
APPROVAL_SET_EXPIRY: Final = 56  # i64
APPROVAL_SET_NONCE: Final = 64  # i64
APPROVAL_SET_SLOT: Final = 72  # i32
APPROVAL_SET_OWN_ACCOUNT: Final = 76  # i32
APPROVAL_SET_AMOUNT: Final = 80  # i64
APPROVAL_SET_WINDOW: Final = 88  # i64
APPROVAL_SET_ORDER_VALUE: Final = 96  # i64
APPROVAL_SET_SPEND: Final = 104  # i64
APPROVAL_SET_ALLOWED: Final = 112  # i32[8]
APPROVAL_SET_SIZE: Final = 144

APPROVAL_END: Final = 98
"""Ends an approval: cancels its orders, and returns the cash of its own subaccount."""
# As in FOR_ACCOUNT: account.
APPROVAL_END_KEY: Final = 20  # i32
APPROVAL_END_SIZE: Final = 24

APPROVAL_TIGHTEN: Final = 99
"""Gives an approval limits that allow nothing more than its present ones."""
# As in APPROVAL_END: account, key.
APPROVAL_TIGHTEN_EXPIRY: Final = 24  # i64
APPROVAL_TIGHTEN_ORDER_VALUE: Final = 32  # i64
APPROVAL_TIGHTEN_SPEND: Final = 40  # i64
APPROVAL_TIGHTEN_ALLOWED: Final = 48  # i32[8]
APPROVAL_TIGHTEN_SIZE: Final = 80

KEEP_ALIVE: Final = 116
"""A heartbeat: cancels the sender's own orders in the account, unless it is repeated in time."""
# As in FOR_ACCOUNT: account.
KEEP_ALIVE_TAG: Final = 20  # i32
KEEP_ALIVE_TIMEOUT: Final = 24  # i64
KEEP_ALIVE_UNLESS_RUNNING: Final = 32  # i64
KEEP_ALIVE_SIZE: Final = 40

RATE_SET: Final = 117
"""Multiplies the rate limit of one owner; `result` is the owner's account."""
RATE_SET_ADDRESS: Final = 16  # bytes 20
RATE_SET_FACTOR: Final = 36  # i32
RATE_SET_SIZE: Final = 40

MARKET_OPEN: Final = 36
"""Opens a market for trading."""
LIFECYCLE_MARKET: Final = 16  # i32
LIFECYCLE_PRICE: Final = 20  # i32
LIFECYCLE_SIZE: Final = 24

MARKET_HALT: Final = 37
"""Halts a market until it is opened again."""
# As in MARKET_OPEN: market, price.

MARKET_CLOSE: Final = 38
"""Ends trading in a market permanently and cancels its orders."""
# As in MARKET_OPEN: market, price.

MARKET_RESOLVE: Final = 39
"""Settles a closed market at a price."""
# As in MARKET_OPEN: market, price.

MARKET_VOID: Final = 40
"""Settles a market whose question has no answer."""
# As in MARKET_OPEN: market, price.

AUCTION_CALL: Final = 50
"""Starts an auction in a market that is CREATED or HALTED.

Orders rest and may cross, but do not trade until the market opens.
"""
AUCTION_CALL_MARKET: Final = 16  # i32
AUCTION_CALL_BEGINS_AT: Final = 24  # i64
AUCTION_CALL_SIZE: Final = 32

MARKET_TIMES: Final = 51
"""Sets when a market opens, closes and when its game starts, in the log's time."""
TIMES_MARKET: Final = 16  # i32
TIMES_OPENS_AT: Final = 24  # i64
TIMES_CLOSES_AT: Final = 32  # i64
TIMES_STARTS_AT: Final = 40  # i64
TIMES_SIZE: Final = 48

PAUSE: Final = 52
"""Restricts trading in the venue, an event, a market or an account."""
PAUSE_SCOPE: Final = 16  # i32
PAUSE_SUBJECT: Final = 20  # i32
PAUSE_LEVEL: Final = 24  # i32
PAUSE_SIZE: Final = 32

OUTCOME_NAME: Final = 54
"""Names a market of an augmented event that was created without a name."""
OUTCOME_NAME_MARKET: Final = 16  # i32
OUTCOME_NAME_NAME: Final = 24  # text 64
OUTCOME_NAME_SIZE: Final = 88

CONVERT: Final = 24
"""Turns NO of m outcomes of an exclusive event into (m - 1) USDC a share and YES of every other
outcome.

Since rules 9, outcomes that are settled at 0 are left out, except with a vault of version 1 or 2.
"""
# As in FOR_ACCOUNT: account.
CONVERT_EVENT: Final = 20  # i32
CONVERT_LOTS: Final = 24  # i64
CONVERT_OUTCOMES: Final = 32  # bytes 128
CONVERT_SIZE: Final = 160

MERGE_OUTCOMES: Final = 25
"""Turns YES of all outcomes of an exclusive event into 1 USDC a share.

It leaves out the same outcomes as CONVERT.
"""
# As in FOR_ACCOUNT: account.
OUTCOMES_EVENT: Final = 20  # i32
OUTCOMES_LOTS: Final = 24  # i64
OUTCOMES_SIZE: Final = 32

EVENT_RESOLVE: Final = 53
"""Settles every market of an exclusive event that is not settled.

The winner at 10,000, the others at 0.
"""
EVENT_RESOLVE_EVENT: Final = 16  # i32
EVENT_RESOLVE_WINNER: Final = 20  # i32
EVENT_RESOLVE_SIZE: Final = 24

PROPOSE: Final = 55
"""Proposes the result of a closed market."""
PROPOSE_MARKET: Final = 16  # i32
PROPOSE_PRICE: Final = 20  # i32
PROPOSE_EVIDENCE: Final = 24  # bytes 32
PROPOSE_SIZE: Final = 56

EVENT_CLOSE: Final = 118
"""Closes every market of an event that is not closed yet. `result` is their number."""
EVENT_CLOSE_EVENT: Final = 16  # i32
EVENT_CLOSE_LAST_MARKET: Final = 20  # i32
EVENT_CLOSE_SIZE: Final = 24

EVENT_PROPOSE: Final = 119
"""Proposes the results of all unsettled markets of an event, or changes nothing.

They are halted and lose their orders, and close when the result is final; under rules 9, they close
at once. It replaces proposals and decides disputes, like PROPOSE, DISPUTE and DECIDE. In an
exclusive event, all windows then end together.
"""
EVENT_PROPOSE_EVENT: Final = 16  # i32
EVENT_PROPOSE_LAST_MARKET: Final = 20  # i32
EVENT_PROPOSE_UNSETTLED: Final = 24  # i32
EVENT_PROPOSE_VOIDS: Final = 28  # i32
EVENT_PROPOSE_EVIDENCE: Final = 32  # bytes 32
EVENT_PROPOSE_WINNERS: Final = 64  # bytes 128
EVENT_PROPOSE_SIZE: Final = 192

DECIDE: Final = 56
"""Decides a dispute."""
# As in PROPOSE: market, price, evidence.

DISPUTE: Final = 26
"""Disputes the proposed result of a market, so that it does not become final by itself."""
DISPUTE_MARKET: Final = 16  # i32
DISPUTE_EVIDENCE: Final = 24  # bytes 32
DISPUTE_SIZE: Final = 56

ATTEST: Final = 27
"""Submits a resolver's signed statement about the result of a market.

See `node.protocol.attestation`.
"""
ATTEST_MARKET: Final = 16  # i32
ATTEST_ROUND: Final = 20  # i32
ATTEST_PRICE: Final = 24  # i32
ATTEST_EVIDENCE: Final = 32  # bytes 32
ATTEST_PUBLIC_KEY: Final = 64  # bytes 32
ATTEST_SIGNATURE: Final = 96  # bytes 64
ATTEST_SIZE: Final = 160

MARKET_TERMS: Final = 74
"""Sets how a market is resolved, while it is CREATED."""
MARKET_TERMS_MARKET: Final = 16  # i32
MARKET_TERMS_CHALLENGE_SECONDS: Final = 20  # i32
MARKET_TERMS_QUORUM: Final = 24  # i32
MARKET_TERMS_RULES_HASH: Final = 32  # bytes 32
MARKET_TERMS_SIZE: Final = 64

TAKER_DELAY_SET: Final = 108
"""Sets how long an order waits before it takes from a market's book.

Waiting orders keep their time.
"""
TAKER_DELAY_SET_MARKET: Final = 16  # i32
TAKER_DELAY_SET_DELAY: Final = 24  # i64
TAKER_DELAY_SET_SIZE: Final = 32

ATTEST_WITH_TERMS: Final = 109
"""An ATTEST that counts only for a market with these terms."""
# As in ATTEST: market, round, price, evidence, public_key, signature.
ATTEST_WITH_TERMS_DIGEST: Final = 160  # bytes 32
ATTEST_WITH_TERMS_SIZE: Final = 192

RULES_SET: Final = 31
"""Switches the venue to newer trading rules, from the next log entry on."""
RULES_SET_VERSION: Final = 16  # i32
RULES_SET_SIZE: Final = 24

ACCOUNT_OPEN: Final = 32
"""Opens an account; `result` is its number."""
ACCOUNT_OPEN_MODE: Final = 16  # i32
ACCOUNT_OPEN_ADDRESS: Final = 24  # bytes 20
ACCOUNT_OPEN_PUBLIC_KEY: Final = 48  # bytes 32
ACCOUNT_OPEN_SIZE: Final = 80

DEPOSIT: Final = 33
"""Credits a deposit."""
# As in FOR_ACCOUNT: account.
DEPOSIT_AMOUNT: Final = 24  # i64
DEPOSIT_CURSOR: Final = 32  # i64
DEPOSIT_SIZE: Final = 40

EVENT_CREATE: Final = 34
"""Creates an event; `result` is its number."""
EVENT_CREATE_EXCLUSIVE: Final = 16  # i32
EVENT_CREATE_NAME: Final = 24  # text 64
EVENT_CREATE_SIZE: Final = 88

MARKET_CREATE: Final = 35
"""Creates a market; `result` is its number."""
MARKET_CREATE_EVENT: Final = 16  # i32
MARKET_CREATE_TICK: Final = 20  # i32
MARKET_CREATE_TAKER_FEE_BPS: Final = 24  # i32
MARKET_CREATE_MAKER_FEE_BPS: Final = 28  # i32
MARKET_CREATE_NAME: Final = 32  # text 64
MARKET_CREATE_SIZE: Final = 96

EVENT_CREATE_ONCE: Final = 72
"""Creates an event unless one has this key.

`result` is its number, and `filled` is 1 if it existed.
"""
# As in EVENT_CREATE: exclusive, name.
EVENT_CREATE_ONCE_KEY: Final = 88  # i64
EVENT_CREATE_ONCE_SIZE: Final = 96

MARKET_CREATE_ONCE: Final = 73
"""Creates a market unless one has this key.

`result` is its number, and `filled` is 1 if it existed.
"""
# As in MARKET_CREATE: event, tick, taker_fee_bps, maker_fee_bps, name.
MARKET_CREATE_ONCE_KEY: Final = 96  # i64
MARKET_CREATE_ONCE_SIZE: Final = 104

KEY_GRANT: Final = 41
"""Grants a key a role; `result` is the key's number."""
KEY_ROLE: Final = 16  # i32
KEY_ACCOUNT: Final = 20  # i32
KEY_PUBLIC_KEY: Final = 24  # bytes 32
KEY_SIZE: Final = 56

KEY_REVOKE: Final = 42
"""Ends a key permanently."""
# As in KEY_GRANT: role, account, public_key.

CONFIGURE: Final = 43
"""Changes one of the limits of the venue."""
CONFIGURE_LIMIT: Final = 16  # i32
CONFIGURE_VALUE: Final = 24  # i64
CONFIGURE_SIZE: Final = 32

CHECKPOINT: Final = 44
"""Makes every node take a snapshot."""
CHECKPOINT_SIZE: Final = 16

SCHEDULE_CREATE: Final = 45
"""Creates a fee schedule, or finds an existing one with the same terms."""
SCHEDULE_CREATE_SHAPE: Final = 16  # i32
SCHEDULE_CREATE_REBATE_BPS: Final = 20  # i32
SCHEDULE_CREATE_TAKER_BPS: Final = 24  # i32
SCHEDULE_CREATE_MAKER_BPS: Final = 28  # i32
SCHEDULE_CREATE_CAP: Final = 32  # i64
SCHEDULE_CREATE_SIZE: Final = 40

SCHEDULE_ASSIGN: Final = 46
"""Gives a market a fee schedule, for new orders."""
SCHEDULE_ASSIGN_MARKET: Final = 16  # i32
SCHEDULE_ASSIGN_SCHEDULE: Final = 20  # i32
SCHEDULE_ASSIGN_SIZE: Final = 24

FEE_ACCOUNT_NAME: Final = 47
"""Names the account that receives all fees from now on."""
FEE_ACCOUNT_NAME_ACCOUNT: Final = 16  # i32
FEE_ACCOUNT_NAME_SIZE: Final = 24

GRID_SET: Final = 48
"""Sets which prices and sizes a market's orders may have."""
GRID_SET_MARKET: Final = 16  # i32
GRID_SET_TICK: Final = 20  # i32
GRID_SET_EDGE: Final = 24  # i32
GRID_SET_EDGE_TICK: Final = 28  # i32
GRID_SET_MIN_LOTS: Final = 32  # i64
GRID_SET_MIN_VALUE: Final = 40  # i64
GRID_SET_SIZE: Final = 48

GUARDS_SET: Final = 49
"""Sets the price band and the circuit breaker of a market together; 0 turns a guard off."""
GUARDS_SET_MARKET: Final = 16  # i32
GUARDS_SET_REFERENCE: Final = 20  # i32
GUARDS_SET_BAND: Final = 24  # i32
GUARDS_SET_MOVE: Final = 28  # i32
GUARDS_SET_WINDOW: Final = 32  # i64
GUARDS_SET_PAUSE: Final = 40  # i64
GUARDS_SET_SIZE: Final = 48

PROTECT: Final = 84
"""Protects the exchange permanently, or changes its quorum of operators.

That many operators must send it.
"""
PROTECT_OPERATORS: Final = 16  # i32
PROTECT_SIZE: Final = 24

VOTES_WITHDRAW: Final = 85
"""Withdraws all votes of the sender that wait for other operators."""
VOTES_WITHDRAW_SIZE: Final = 16

WITHDRAWAL_TERMS_SET: Final = 105
"""Sets the minimum, the fee and the daily limit of withdrawals.

Open requests keep their fee, and exits are exempt.
"""
WITHDRAWAL_TERMS_SET_MINIMUM: Final = 16  # i64
WITHDRAWAL_TERMS_SET_FEE: Final = 24  # i64
WITHDRAWAL_TERMS_SET_PER_DAY: Final = 32  # i64
WITHDRAWAL_TERMS_SET_SIZE: Final = 40

LATE_LIMIT_SET: Final = 110
"""Sets the value of late fills and cancels that a node confirms without a person."""
LATE_LIMIT_SET_AMOUNT: Final = 16  # i64
LATE_LIMIT_SET_SIZE: Final = 24

SIGNATURES_REQUIRE: Final = 106
"""Requires a signature on every write permanently, from the next log entry on.

The exchange must be protected.
"""
SIGNATURES_REQUIRE_SIZE: Final = 16

SESSION_OPEN: Final = 64
"""Opens a session."""
SESSION_OPEN_PUBLIC_KEY: Final = 16  # bytes 32
SESSION_OPEN_WINDOW: Final = 48  # i32
SESSION_OPEN_NONCE: Final = 56  # bytes 32
SESSION_OPEN_SIGNATURE: Final = 88  # bytes 64
SESSION_OPEN_SIZE: Final = 152

SESSION_GONE: Final = 65
"""Reports that a session has no client, or that its client has logged out."""
SESSION_GONE_SESSION: Final = 16  # i32
SESSION_GONE_NEXT_SEQUENCE: Final = 24  # i64
SESSION_GONE_SIZE: Final = 32

RESUME: Final = 66
"""Marks a change of leader, before any client's command.

Since rules 6, it begins the delay of every waiting order again, and a leader also writes it after
it has stalled. Since rules 7, it does nothing else if its frame has the flags 1.
"""
RESUME_SIZE: Final = 16

KEY_REGISTER: Final = 67
"""Registers a key for which the owner's wallet has signed a REGISTER.

An audit can verify the signature.
"""
REGISTER_OWNER: Final = 16  # bytes 20
REGISTER_ACCOUNT: Final = 36  # i32
REGISTER_PUBLIC_KEY: Final = 40  # bytes 32
REGISTER_EXPIRY: Final = 72  # i64
REGISTER_NONCE: Final = 80  # i64
REGISTER_RIGHTS: Final = 88  # i32
REGISTER_CHAIN_ID: Final = 96  # i64
REGISTER_VAULT: Final = 104  # bytes 20
REGISTER_CLUSTER_ID: Final = 128  # bytes 16
REGISTER_SIGNATURE: Final = 144  # bytes 65
REGISTER_SIZE: Final = 216

BROKER_APPROVE: Final = 96
"""Sets an approval for which the owner's wallet has signed an APPROVE.

An audit can verify the signature.
"""
# As in KEY_REGISTER: owner, account, public_key, expiry, nonce, rights, chain_id, vault,
# cluster_id, signature.
APPROVE_SLOT: Final = 216  # i32
APPROVE_OWN_ACCOUNT: Final = 220  # i32
APPROVE_AMOUNT: Final = 224  # i64
APPROVE_WINDOW: Final = 232  # i64
APPROVE_ORDER_VALUE: Final = 240  # i64
APPROVE_SPEND: Final = 248  # i64
APPROVE_ALLOWED: Final = 256  # i32[8]
APPROVE_SIZE: Final = 288

SIGNED: Final = 107
"""Begins a signed write.

The client sends it before the commands, and the leader copies it into the log.
"""
SIGNED_SESSION: Final = 16  # i32
SIGNED_LENGTH: Final = 20  # i32
SIGNED_TIME: Final = 24  # i64
SIGNED_PREVIOUS: Final = 32  # bytes 32
SIGNED_SIGNATURE: Final = 64  # bytes 64
SIGNED_SIZE: Final = 128

PARLAY_PLACE: Final = 111
"""Creates a parlay, and rests the account's bid for five seconds; `result` is the parlay's
number.
"""
# As in FOR_ACCOUNT: account.
PARLAY_PLACE_PRICE: Final = 20  # i32
PARLAY_PLACE_CLIENT_ORDER_ID: Final = 24  # i64
PARLAY_PLACE_LOTS: Final = 32  # i64
PARLAY_PLACE_ACCEPT_BY: Final = 40  # i64
PARLAY_PLACE_LEGS: Final = 48  # bytes 64
PARLAY_PLACE_SIZE: Final = 112

PARLAY_CASH_OUT: Final = 112
"""Offers a whole parlay back to its house for five seconds; `result` is the order's id."""
# As in FOR_MARKET: account, market.
PARLAY_CASH_OUT_CLIENT_ORDER_ID: Final = 24  # i64
PARLAY_CASH_OUT_PRICE: Final = 32  # i32
PARLAY_CASH_OUT_ACCEPT_BY: Final = 40  # i64
PARLAY_CASH_OUT_SIZE: Final = 48

PARLAY_ACCEPT: Final = 113
"""Fills a parlay's bid or sale completely, at its price. Only the parlay's house may send it."""
# As in FOR_ORDER: account, market, order_id, client_order_id.
PARLAY_ACCEPT_SIZE: Final = 40

PARLAY_DECLINE: Final = 114
"""Ends a parlay's bid or sale at once, and tells the bettor why.

Only the parlay's house may send it.
"""
# As in FOR_MARKET: account, market.
PARLAY_DECLINE_ORDER_ID: Final = 24  # i64
PARLAY_DECLINE_REASON: Final = 32  # i32
PARLAY_DECLINE_LEG: Final = 36  # i32
PARLAY_DECLINE_SIZE: Final = 40

HOUSE_SET: Final = 115
"""Names the house, which takes the other side of new parlays; `result` is its account."""
HOUSE_SET_ADDRESS: Final = 16  # bytes 20
HOUSE_SET_MOST_OPEN: Final = 36  # i32
HOUSE_SET_SCHEDULE: Final = 40  # i32
HOUSE_SET_SIZE: Final = 48

STAFF_APPOINT: Final = 120
"""Gives a person's key the role STAFF; `result` is the key's number. KEY_REVOKE ends it."""
STAFF_APPOINT_PUBLIC_KEY: Final = 16  # bytes 32
STAFF_APPOINT_NAME: Final = 48  # text 64
STAFF_APPOINT_SIZE: Final = 112

STAFF_LIMITS_SET: Final = 121
"""Sets what all staff together may do in any 24 hours. Both limits are 0 at first."""
STAFF_LIMITS_SET_COLLATERAL: Final = 16  # i64
STAFF_LIMITS_SET_MAKER_BUDGET: Final = 24  # i64
STAFF_LIMITS_SET_SIZE: Final = 32

MAKER_SET: Final = 122
"""Names the wallet of the exchange's own market maker, which follows MAKER_FUND and MAKER_PAUSE."""
MAKER_SET_ADDRESS: Final = 16  # bytes 20
MAKER_SET_SIZE: Final = 40

MAKER_FUND: Final = 123
"""Sets once where the exchange's maker starts in a market, and the most that it may lose there.

No money moves.
"""
MAKER_FUND_MARKET: Final = 16  # i32
MAKER_FUND_PRICE: Final = 20  # i32
MAKER_FUND_LIQUIDITY: Final = 24  # i64
MAKER_FUND_SIZE: Final = 32

MAKER_PAUSE: Final = 124
"""Takes the exchange's maker out of markets and cancels its orders there, or lets it quote
again.
"""
MAKER_PAUSE_EVENT: Final = 16  # i32
MAKER_PAUSE_MARKET: Final = 20  # i32
MAKER_PAUSE_PAUSED: Final = 24  # i32
MAKER_PAUSE_SIZE: Final = 32

MARKETS_PROPOSE: Final = 125
"""Proposes one price for some markets of an event, while the others go on.

Each is halted and loses its orders, and closes when its result is final; under rules 9, an
independent market closes at once. In an exclusive event, that eliminates outcomes, and two named
ones must remain.
"""
MARKETS_PROPOSE_EVENT: Final = 16  # i32
MARKETS_PROPOSE_PRICE: Final = 20  # i32
MARKETS_PROPOSE_EVIDENCE: Final = 24  # bytes 32
MARKETS_PROPOSE_MARKETS: Final = 56  # bytes 160
MARKETS_PROPOSE_WITHDRAWN: Final = 216  # bytes 48
MARKETS_PROPOSE_SIZE: Final = 264

EVENT_CLARIFY: Final = 126
"""Adds a dated note to the rules.

Markets that trade are halted, their orders are cancelled, and the exchange's maker is paused. An
event may have 32 notes.
"""
EVENT_CLARIFY_EVENT: Final = 16  # i32
EVENT_CLARIFY_MARKET: Final = 20  # i32
EVENT_CLARIFY_TEXT_HASH: Final = 24  # bytes 32
EVENT_CLARIFY_SIZE: Final = 56

EVENT_REOPEN: Final = 100
"""Opens every halted market of an event that has no proposed result.

`result` is their number. Since rules 10, it is rejected while a vote for a result waits in the
event.
"""
EVENT_REOPEN_EVENT: Final = 16  # i32
EVENT_REOPEN_SIZE: Final = 24

EVENT_TIMES: Final = 101
"""Moves the close and the game's start of every market of an event that has not closed, or of
none.
"""
EVENT_TIMES_EVENT: Final = 16  # i32
EVENT_TIMES_LAST_MARKET: Final = 20  # i32
EVENT_TIMES_CLOSES_AT: Final = 24  # i64
EVENT_TIMES_STARTS_AT: Final = 32  # i64
EVENT_TIMES_SIZE: Final = 40

OUTCOME_ADD: Final = 102
"""Names a placeholder, like OUTCOME_NAME, and opens it."""
# As in OUTCOME_NAME: market, name.

EVENT_HALT: Final = 75
"""Halts the named markets of an event that have not closed, until a command opens them.

That includes those that a timer or a circuit breaker would open. An auction loses its orders.
"""
EVENT_HALT_EVENT: Final = 16  # i32
EVENT_HALT_MARKET: Final = 20  # i32
EVENT_HALT_SIZE: Final = 24

RESULTS_WITHDRAW: Final = 76
"""Deletes results that are proposed or disputed.

Their markets stay halted, or closed if they have closed. If operators send it, resolvers and staff
have no more say about a closed one.
"""
RESULTS_WITHDRAW_EVENT: Final = 16  # i32
RESULTS_WITHDRAW_EVIDENCE: Final = 24  # bytes 32
RESULTS_WITHDRAW_MARKETS: Final = 56  # bytes 160
RESULTS_WITHDRAW_SIZE: Final = 216

VOTE_END: Final = 77
"""Withdraws one vote of the sender.

With another person's vote, it refuses a result or a note that the sender could confirm, which ends
all votes for it. Staff cannot end an operator's vote.
"""
VOTE_END_VOTE: Final = 16  # i64
VOTE_END_ID: Final = 24  # i64
VOTE_END_SIZE: Final = 32

EVENT_STEP: Final = 78
"""Executes 2 to 4 commands as one vote, such as the results of a match and of its lines.

All of them, or none.

Each is about another event, except that an independent event may have several MARKETS_PROPOSE for
different markets, and an EVENT_HALT.
"""
EVENT_STEP_PARTS: Final = 16  # bytes 256
EVENT_STEP_SIZE: Final = 272

FRAME_LENGTH: Final = 0
"""Every frame begins with `length i32, type i16, flags i16`."""
FRAME_TYPE: Final = 4
FRAME_FLAGS: Final = 6
FRAME_HEADER_SIZE: Final = 8
COMMAND_SEQUENCE: Final = 8
"""A command continues with `sequence i64`, then its body."""
COMMAND_BODY: Final = 16
RECORD_SESSION: Final = 0
"""A record of the log is `session i32, reserved i32`, then the frame."""
RECORD_FRAME: Final = 8
MAX_CLIENT_COMMAND: Final = 63
"""The last number of the first range of commands. The second ends at `MAX_COMMAND`."""
MAX_COMMAND: Final = 127
"""The highest number that a command can have."""

OWNER_IN_PERSON: Final = 1_073_741_824
"""Added to a group's number: the owner has sent this, and not a program with the same approval."""
EVEN_IF_WAITING: Final = -1
"""The `client_order_id` of a CANCEL that also reaches an order in a taker delay."""
QUOTE_LEGS: Final = 8
"""The most legs of a QUOTE."""

EVENT_ENTRY: Final = 1 << 30
"""An entry of an agent's list is a market's number, or an event's with this bit."""
MAX_SLOT: Final = 32_767
"""The highest slot of an approval."""
ORDER_TAGS: Final = 1_000_000
"""An order's tag is its expiry modulo this number."""
MAX_RATE_FACTOR: Final = 1_000
"""The highest factor of RATE_SET."""

MOST_NOTES: Final = 32
"""The most notes that an event can have."""
