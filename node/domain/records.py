# Generated from node/schema/records. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""The layout of every record of state: what snapshots hold, digests cover and queries answer.

Little-endian, fixed size per kind. A *page* is up to 64 consecutive records of one kind (record
numbers `64 n` to `64 n + 63`), concatenated in order; its key is `kind i16, page number i64`,
big-endian so that keys sort. For pages with more records, see `WIDE_PAGE`.
"""

from typing import Final

VENUE: Final = 1
"""The exchange's own record: its position in the log, its counters and its limits."""
VENUE_CHAIN_DIGEST: Final = 0  # bytes 32
VENUE_LOG_INDEX: Final = 32  # i64
VENUE_STAMP: Final = 40  # i64
VENUE_RULES_VERSION: Final = 48  # i32
VENUE_SHARD: Final = 52  # i32
VENUE_STREAM_SEQUENCE: Final = 56  # i64
VENUE_CHECKPOINT_BYTES: Final = 64  # i64
VENUE_COMMANDS: Final = 72  # i64
VENUE_SWEEP_HEAD: Final = 80  # i64
VENUE_SWEEP_TAIL: Final = 88  # i64
VENUE_KEYS: Final = 96  # i64
VENUE_SESSIONS: Final = 104  # i64
VENUE_LIMITS: Final = 112  # i64[40]
VENUE_SIZE: Final = 432

TREASURY: Final = 2
"""The exchange's totals and counters. Money is in micro-USDC."""
TREASURY_DEPOSITS: Final = 0  # i64
TREASURY_FEES: Final = 8  # i64
TREASURY_DEPOSIT_CURSOR: Final = 16  # i64
TREASURY_COLLATERAL: Final = 24  # i64
TREASURY_ORDERS: Final = 32  # i64
TREASURY_FILLS: Final = 40  # i64
TREASURY_ACCOUNTS: Final = 48  # i32
TREASURY_EVENTS: Final = 52  # i32
TREASURY_MARKETS: Final = 56  # i32
TREASURY_FEE_ACCOUNT: Final = 64  # i32
TREASURY_SCHEDULES: Final = 68  # i32
TREASURY_WITHDRAWN: Final = 72  # i64
TREASURY_PENDING: Final = 80  # i64
TREASURY_WITHDRAWALS: Final = 88  # i64
TREASURY_POSITIONS: Final = 96  # i64
TREASURY_SIZE: Final = 104

EVENT: Final = 3
"""An event, which groups markets."""
EVENT_NUMBER: Final = 0  # i32
EVENT_EXCLUSIVE: Final = 4  # i32
EVENT_MARKETS: Final = 8  # i32
EVENT_SETTLED: Final = 12  # i32
EVENT_PRICE_SUM: Final = 16  # i32
EVENT_STARTED: Final = 20  # i32
EVENT_COLLATERAL: Final = 24  # i64
EVENT_NAME: Final = 32  # text 64
EVENT_SIZE: Final = 96

MARKET: Final = 4
"""A market and its trading figures.

Prices are those of YES and sizes in lots. Figures of fills are 0 before the first fill.
"""
MARKET_NUMBER: Final = 0  # i32
MARKET_EVENT: Final = 4  # i32
MARKET_STATE: Final = 8  # i32
MARKET_TICK: Final = 12  # i32
MARKET_TAKER_FEE_BPS: Final = 16  # i32
MARKET_MAKER_FEE_BPS: Final = 20  # i32
MARKET_PRICE: Final = 24  # i32
MARKET_SWEEPS: Final = 28  # i32
MARKET_COLLATERAL: Final = 32  # i64
MARKET_STREAM_SEQUENCE: Final = 40  # i64
MARKET_ORDERS: Final = 48  # i64
MARKET_VOLUME: Final = 56  # i64
MARKET_NAME: Final = 64  # text 64
MARKET_LAST_PRICE: Final = 128  # i32
MARKET_LAST_SIDE: Final = 132  # i32
MARKET_LOW: Final = 136  # i32
MARKET_HIGH: Final = 140  # i32
MARKET_LAST_LOTS: Final = 144  # i64
MARKET_LAST_FILL: Final = 152  # i64
MARKET_OPEN_INTEREST: Final = 160  # i64
MARKET_SIZE: Final = 168

ACCOUNT: Final = 5
"""An account; cash is in micro-USDC."""
ACCOUNT_NUMBER: Final = 0  # i32
ACCOUNT_MODE: Final = 4  # i32
ACCOUNT_ADDRESS: Final = 8  # bytes 20
ACCOUNT_POSITIONS: Final = 28  # i32
ACCOUNT_CASH_FREE: Final = 32  # i64
ACCOUNT_CASH_LOCKED: Final = 40  # i64
ACCOUNT_STREAM_SEQUENCE: Final = 48  # i64
ACCOUNT_ORDERS: Final = 56  # i64
ACCOUNT_BID_WATERMARK: Final = 64  # i64
ACCOUNT_ASK_WATERMARK: Final = 72  # i64
ACCOUNT_SIZE: Final = 80

POSITION: Final = 6
"""An account's shares in one market, in lots."""
POSITION_NUMBER: Final = 0  # i64
POSITION_ACCOUNT: Final = 8  # i32
POSITION_MARKET: Final = 12  # i32
POSITION_YES_FREE: Final = 16  # i64
POSITION_YES_LOCKED: Final = 24  # i64
POSITION_NO_FREE: Final = 32  # i64
POSITION_NO_LOCKED: Final = 40  # i64
POSITION_BID_WATERMARK: Final = 48  # i64
POSITION_ASK_WATERMARK: Final = 56  # i64
POSITION_PLACE: Final = 64  # i64
POSITION_SIZE: Final = 72

ORDER: Final = 7
"""An open order.

The price is that of its outcome, YES or NO. Its fee so far is `fee_whole`, plus 1 if `fee_rest` is
above 0, and at most the cap of its schedule.
"""
ORDER_ID: Final = 0  # i64
ORDER_CLIENT_ORDER_ID: Final = 8  # i64
ORDER_ACCOUNT: Final = 16  # i32
ORDER_MARKET: Final = 20  # i32
ORDER_PRICE: Final = 24  # i32
ORDER_INTENT: Final = 28  # i16
ORDER_TIME_IN_FORCE: Final = 30  # i16
ORDER_LOTS: Final = 32  # i64
ORDER_LEAVES: Final = 40  # i64
ORDER_FEE_WHOLE: Final = 48  # i64
ORDER_FEE_REST: Final = 56  # i32
ORDER_REBATE_REST: Final = 60  # i32
ORDER_EXPIRY: Final = 64  # i64
ORDER_KEY: Final = 72  # i32
ORDER_GROUP: Final = 76  # i32
ORDER_FLAGS: Final = 80  # i32
ORDER_SCHEDULE: Final = 84  # i32
ORDER_PRIORITY: Final = 88  # i64
ORDER_SIZE: Final = 96

TAKER_DELAY: Final = 56
"""The taker delay of a market that has ever had one."""
TAKER_DELAY_MARKET: Final = 0  # i32
TAKER_DELAY_DELAY: Final = 8  # i64
TAKER_DELAY_SIZE: Final = 16

WAITING_ORDER: Final = 57
"""An order that waits for its market's taker delay."""
# As in ORDER: id, client_order_id, account, market, price, intent, time_in_force, lots, leaves,
# fee_whole, fee_rest, rebate_rest, expiry, key, group, flags, schedule, priority.
WAITING_UNTIL: Final = 96  # i64
WAITING_SPEND: Final = 104  # i64
WAITING_REASON: Final = 112  # i32
WAITING_SIZING: Final = 116  # i32
WAITING_SIZE: Final = 120

DELAY_RESULT: Final = 58
"""What an order did at the end of its delay.

The last 65,536 results are kept, for at least 10 minutes.
"""
RESULT_ID: Final = 0  # i64
RESULT_CLIENT_ORDER_ID: Final = 8  # i64
RESULT_ACCOUNT: Final = 16  # i32
RESULT_MARKET: Final = 20  # i32
RESULT_REASON: Final = 24  # i64
RESULT_FILLED: Final = 32  # i64
RESULT_RESTED: Final = 40  # i64
RESULT_LOG_INDEX: Final = 48  # i64
RESULT_ENDED: Final = 56  # i64
RESULT_SIZE: Final = 64

GROUP: Final = 13
"""An order group of an account. The record number is the group's number << 32 plus the account."""
GROUP_NUMBER: Final = 0  # i32
GROUP_ACCOUNT: Final = 4  # i32
GROUP_LIMIT: Final = 8  # i64
GROUP_STATE: Final = 16  # i32
GROUP_RESETTER: Final = 20  # i32
GROUP_WATERMARK: Final = 24  # i64
GROUP_NEWEST: Final = 32  # i64
GROUP_BUCKETS: Final = 40  # i64[16]
GROUP_SIZE: Final = 168

SCHEDULE: Final = 14
"""A fee schedule. It never changes: a market gets another one."""
SCHEDULE_NUMBER: Final = 0  # i32
SCHEDULE_SHAPE: Final = 4  # i32
SCHEDULE_TAKER_BPS: Final = 8  # i32
SCHEDULE_MAKER_BPS: Final = 12  # i32
SCHEDULE_REBATE_BPS: Final = 16  # i32
SCHEDULE_CAP: Final = 24  # i64
SCHEDULE_SIZE: Final = 32

RULES: Final = 15
"""The trading rules of a market. The record number is the market's."""
RULES_MARKET: Final = 0  # i32
RULES_SCHEDULE: Final = 4  # i32
RULES_EDGE: Final = 8  # i32
RULES_EDGE_TICK: Final = 12  # i32
RULES_MIN_LOTS: Final = 16  # i64
RULES_MIN_VALUE: Final = 24  # i64
RULES_BAND: Final = 32  # i32
RULES_MOVE: Final = 36  # i32
RULES_WINDOW: Final = 40  # i64
RULES_PAUSE: Final = 48  # i64
RULES_SIZE: Final = 56

# LEVEL: A price level of a market's depth.
LEVEL_PRICE: Final = 0  # i32
LEVEL_SIDE: Final = 4  # i32
LEVEL_LOTS: Final = 8  # i64
LEVEL_SIZE: Final = 16

# CLEARING: The price at which an auction would trade, the lots that trade, and those left over.
CLEARING_PRICE: Final = 0  # i64
CLEARING_LOTS: Final = 8  # i64
CLEARING_SURPLUS: Final = 16  # i64
CLEARING_SIZE: Final = 24

# PREVIEWED: What an order would do. Its fills follow, 16 bytes each.
PREVIEWED_CODE: Final = 0  # i32
PREVIEWED_FILLS: Final = 4  # i32
PREVIEWED_STAMP: Final = 8  # i64
PREVIEWED_FILLED: Final = 16  # i64
PREVIEWED_RESTED: Final = 24  # i64
PREVIEWED_VALUE: Final = 32  # i64
PREVIEWED_FEE: Final = 40  # i64
PREVIEWED_CASH_FREE: Final = 48  # i64
PREVIEWED_RECORDS: Final = 56  # records
PREVIEWED_SIZE: Final = 56

TIMES: Final = 17
"""When a market opens, closes and has its game start, as log timestamps; 0 means never."""
TIMES_MARKET: Final = 0  # i64
TIMES_OPENS_AT: Final = 8  # i64
TIMES_CLOSES_AT: Final = 16  # i64
TIMES_STARTS_AT: Final = 24  # i64
TIMES_WATERMARK: Final = 32  # i64
TIMES_SIZE: Final = 40

TERMS: Final = 44
"""How a market is resolved.

An answer has the window and the quorum that apply now, also if the market has none of its own.
"""
TERMS_MARKET: Final = 0  # i32
TERMS_CHALLENGE_SECONDS: Final = 4  # i32
TERMS_QUORUM: Final = 8  # i32
TERMS_ARCHIVED: Final = 12  # i32
TERMS_KEY: Final = 16  # i64
TERMS_CLOSED_AT: Final = 24  # i64
TERMS_BATCH: Final = 32  # i64
TERMS_RULES_HASH: Final = 40  # bytes 32
TERMS_SIZE: Final = 72

EVENT_KEY: Final = 45
"""The key with which an event was created. The record number is the event's."""
EVENT_KEY_EVENT: Final = 0  # i64
EVENT_KEY_KEY: Final = 8  # i64
EVENT_KEY_SIZE: Final = 16

# TIMERS: When a market opens again after its circuit breaker, and when its auction begins; or 0.
TIMERS_REOPENS_AT: Final = 0  # i64
TIMERS_CALLS_AT: Final = 8  # i64
TIMERS_SIZE: Final = 16

# ATTESTATION: What the resolver with this key attested in the current round.
ATTESTATION_KEY: Final = 0  # i32
ATTESTATION_PRICE: Final = 4  # i32
ATTESTATION_EVIDENCE: Final = 8  # bytes 32
ATTESTATION_SIZE: Final = 40

RESOLUTION: Final = 19
"""The pending resolution of a market that is closed or halted.

The record number is the market's.
"""
RESOLUTION_MARKET: Final = 0  # i32
RESOLUTION_STAGE: Final = 4  # i32
RESOLUTION_ROUND: Final = 8  # i32
RESOLUTION_PRICE: Final = 12  # i32
RESOLUTION_FINAL_AT: Final = 16  # i64
RESOLUTION_EVIDENCE: Final = 24  # bytes 32
RESOLUTION_COUNT: Final = 56  # i64
RESOLUTION_ATTESTATIONS: Final = 64  # ATTESTATION[16]
RESOLUTION_SIZE: Final = 704

PAUSE: Final = 18
"""A pause. Its record stays in the state, with level 0, after the pause has ended."""
PAUSE_NUMBER: Final = 0  # i64
PAUSE_LEVEL: Final = 8  # i64
PAUSE_WATERMARK: Final = 16  # i64
PAUSE_SIZE: Final = 24

STOP: Final = 25
"""An active kill switch."""
STOP_NUMBER: Final = 0  # i64
STOP_REASON: Final = 8  # i32
STOP_BY: Final = 12  # i32
STOP_REFERENCE: Final = 16  # i64
STOP_SWEEP: Final = 24  # i64
STOP_SIZE: Final = 32

WITHDRAWAL: Final = 22
"""A pending withdrawal; `amount` is in micro-USDC."""
WITHDRAWAL_ID: Final = 0  # i64
WITHDRAWAL_ACCOUNT: Final = 8  # i64
WITHDRAWAL_AMOUNT: Final = 16  # i64
WITHDRAWAL_SIZE: Final = 24

WITHDRAWAL_TERMS: Final = 52
"""The terms of withdrawals, in micro-USDC. All are 0 before rules 4."""
WITHDRAWAL_TERMS_MINIMUM: Final = 0  # i64
WITHDRAWAL_TERMS_FEE: Final = 8  # i64
WITHDRAWAL_TERMS_PER_DAY: Final = 16  # i64
WITHDRAWAL_TERMS_SIZE: Final = 24

BOUNDS: Final = 24
"""The trading limits of an account, or of everybody in a market; 0 means no limit."""
BOUNDS_NUMBER: Final = 0  # i64
BOUNDS_REDUCE_ONLY: Final = 8  # i64
BOUNDS_OPEN_ORDERS: Final = 16  # i32
BOUNDS_POSITIONS: Final = 20  # i32
BOUNDS_ORDER_LOTS: Final = 24  # i64
BOUNDS_ORDER_VALUE: Final = 32  # i64
BOUNDS_POSITION_LOTS: Final = 40  # i64
BOUNDS_SIZE: Final = 48

AGENT: Final = 23
"""An agent's budget. Money is in micro-USDC. The record number is the key's."""
AGENT_KEY: Final = 0  # i32
AGENT_TIMES_IN_FORCE: Final = 4  # i32
AGENT_ORDER_VALUE: Final = 8  # i64
AGENT_SPEND: Final = 16  # i64
AGENT_WINDOW: Final = 24  # i64
AGENT_EXPOSURE: Final = 32  # i64
AGENT_EXPIRY: Final = 40  # i64
AGENT_RATE: Final = 48  # i32
AGENT_GRANTER: Final = 52  # i32
AGENT_ALLOWED: Final = 56  # i32[8]
AGENT_NEWEST: Final = 88  # i64
AGENT_BUCKETS: Final = 96  # i64[16]
AGENT_SIZE: Final = 224

KINSHIP: Final = 20
"""An owner with subaccounts (`owner` is 0), or one of its subaccounts."""
KINSHIP_ACCOUNT: Final = 0  # i32
KINSHIP_OWNER: Final = 4  # i32
KINSHIP_ORDINAL: Final = 8  # i32
KINSHIP_SUBACCOUNTS: Final = 12  # i32
KINSHIP_LAST_TRANSFER: Final = 16  # i64
KINSHIP_SIZE: Final = 24

# APPROVED: An approval, with what is used of its budget. Money is in micro-USDC.
APPROVED_KEY: Final = 0  # i32
APPROVED_ACCOUNT: Final = 4  # i32
APPROVED_BROKER: Final = 8  # bytes 32
APPROVED_SLOT: Final = 40  # i32
APPROVED_MAY_WITHDRAW: Final = 44  # i32
APPROVED_OWN_ACCOUNT: Final = 48  # i32
APPROVED_ENDED: Final = 52  # i32
APPROVED_EXPIRY: Final = 56  # i64
APPROVED_WINDOW: Final = 64  # i64
APPROVED_ORDER_VALUE: Final = 72  # i64
APPROVED_SPEND: Final = 80  # i64
APPROVED_ALLOWED: Final = 88  # i32[8]
APPROVED_SPENT: Final = 120  # i64
APPROVED_COMMITTED: Final = 128  # i64
APPROVED_DEPOSITED: Final = 136  # i64
APPROVED_RETURNED: Final = 144  # i64
APPROVED_SIZE: Final = 152

# RATE_LIMIT: The rate limit that all accounts of an owner share, in tokens.
RATE_LIMIT_OWNER: Final = 0  # i32
RATE_LIMIT_FACTOR: Final = 4  # i32
RATE_LIMIT_REFILL: Final = 8  # i32
RATE_LIMIT_BURST: Final = 12  # i32
RATE_LIMIT_AVAILABLE: Final = 16  # i32
RATE_LIMIT_PLACE_COST: Final = 20  # i32
RATE_LIMIT_AMEND_COST: Final = 24  # i32
RATE_LIMIT_CANCEL_COST: Final = 28  # i32
RATE_LIMIT_SIZE: Final = 32

KEY: Final = 8
"""A key of an account. `rights` are 0 unless a wallet registered it."""
KEY_NUMBER: Final = 0  # i32
KEY_ROLE: Final = 4  # i32
KEY_ACCOUNT: Final = 8  # i32
KEY_REVOKED: Final = 12  # i32
KEY_PUBLIC_KEY: Final = 16  # bytes 32
KEY_RIGHTS: Final = 48  # i64
KEY_EXPIRY: Final = 56  # i64
KEY_SIZE: Final = 64

PROTECTION: Final = 50
"""Whether the exchange is protected."""
PROTECTION_OPERATORS: Final = 0  # i32
PROTECTION_COMPLETE: Final = 4  # i32
PROTECTION_SIZE: Final = 8

SIGNING: Final = 55
"""Whether every write must be signed."""
SIGNING_REQUIRED: Final = 0  # i32
SIGNING_SINCE_INDEX: Final = 8  # i64
SIGNING_SINCE: Final = 16  # i64
SIGNING_SIZE: Final = 24

VOTE: Final = 51
"""An operator's vote for a command that waits for other operators."""
VOTE_NUMBER: Final = 0  # i64
VOTE_KEY: Final = 8  # i32
VOTE_COMMAND: Final = 12  # i32
VOTE_EXPIRY: Final = 16  # i64
VOTE_TOPIC: Final = 24  # i64
VOTE_LENGTH: Final = 32  # i32
VOTE_OVERTAKEN: Final = 36  # i32
VOTE_BODY: Final = 40  # bytes 128
VOTE_SIZE: Final = 168

LONG_VOTE: Final = 68
"""A VOTE with room for the longer commands of rules 9."""
LONG_VOTE_NUMBER: Final = 0  # i64
LONG_VOTE_KEY: Final = 8  # i32
LONG_VOTE_COMMAND: Final = 12  # i32
LONG_VOTE_EXPIRY: Final = 16  # i64
LONG_VOTE_TOPIC: Final = 24  # i64
LONG_VOTE_LENGTH: Final = 32  # i32
LONG_VOTE_OVERTAKEN: Final = 36  # i32
LONG_VOTE_BODY: Final = 40  # bytes 256
LONG_VOTE_SIZE: Final = 296

# PARLAY_LEG: One leg of a parlay.
PARLAY_LEG_OUTCOME: Final = 0  # i32
PARLAY_LEG_PRICE: Final = 4  # i16
PARLAY_LEG_RESULT: Final = 6  # i16
PARLAY_LEG_SIZE: Final = 8

HOUSE: Final = 62
"""The account that takes the other side of new parlays."""
HOUSE_ACCOUNT: Final = 0  # i32
HOUSE_SCHEDULE: Final = 4  # i32
HOUSE_MOST_OPEN: Final = 8  # i32
HOUSE_OPEN: Final = 12  # i32
HOUSE_CREATED: Final = 16  # i64
HOUSE_DELETED_EVENTS: Final = 24  # i64
HOUSE_SIZE: Final = 32

PARLAY: Final = 63
"""One bet on several legs, which pays if none of them loses."""
PARLAY_PARLAY: Final = 0  # i32
PARLAY_ACCOUNT: Final = 4  # i32
PARLAY_OWNER: Final = 8  # i32
PARLAY_HOUSE: Final = 12  # i32
PARLAY_STATE: Final = 16  # i32
PARLAY_PRICE: Final = 20  # i32
PARLAY_LOTS: Final = 24  # i64
PARLAY_PLACED: Final = 32  # i64
PARLAY_ORDER_ID: Final = 40  # i64
PARLAY_ORDER_PRICE: Final = 48  # i32
PARLAY_FINAL_PRICE: Final = 52  # i32
PARLAY_LEGS: Final = 56  # bytes 64
PARLAY_SIZE: Final = 120

STAFF: Final = 69
"""The limits of staff, what they have used of them, and the maker's wallet."""
STAFF_COLLATERAL: Final = 0  # i64
STAFF_MAKER_BUDGET: Final = 8  # i64
STAFF_MAKER: Final = 16  # bytes 20
STAFF_FUNDINGS_CHANGED: Final = 40  # i64
STAFF_ACTS: Final = 48  # i64
STAFF_DECIDED: Final = 56  # bytes 136
STAFF_FUNDED: Final = 192  # bytes 136
STAFF_SIZE: Final = 328

STAFF_NAME: Final = 70
"""The name of a person with the role STAFF. The record number is the key's."""
STAFF_NAME_KEY: Final = 0  # i64
STAFF_NAME_NAME: Final = 8  # text 64
STAFF_NAME_SIZE: Final = 72

STAFF_MARKET: Final = 71
"""Who has halted a market of staff, and who has given its result.

The record number is the market's.
"""
STAFF_MARKET_MARKET: Final = 0  # i32
STAFF_MARKET_HALTED_BY: Final = 4  # i32
STAFF_MARKET_KEY: Final = 8  # i32
STAFF_MARKET_SECOND_KEY: Final = 12  # i32
STAFF_MARKET_COUNTED: Final = 16  # i64
STAFF_MARKET_COUNTED_AT: Final = 24  # i64
STAFF_MARKET_SIZE: Final = 32

STAFF_ACT: Final = 72
"""Something that staff have done. The exchange keeps the newest 4,096."""
STAFF_ACT_NUMBER: Final = 0  # i64
STAFF_ACT_AT: Final = 8  # i64
STAFF_ACT_LOG_INDEX: Final = 16  # i64
STAFF_ACT_COMMAND: Final = 24  # i32
STAFF_ACT_EVENT: Final = 28  # i32
STAFF_ACT_MARKET: Final = 32  # i32
STAFF_ACT_COUNT: Final = 36  # i32
STAFF_ACT_KEY: Final = 40  # i32
STAFF_ACT_SECOND_KEY: Final = 44  # i32
STAFF_ACT_SIZE: Final = 48

FUNDING: Final = 73
"""How the exchange's maker quotes in a market. The record number is the market's."""
FUNDING_MARKET: Final = 0  # i32
FUNDING_EVENT: Final = 4  # i32
FUNDING_PRICE: Final = 8  # i32
FUNDING_PAUSED_BY: Final = 12  # i32
FUNDING_LIQUIDITY: Final = 16  # i64
FUNDING_SIZE: Final = 24

NOTE: Final = 74
"""A clarification of the rules. It stays when its event is archived."""
NOTE_NUMBER: Final = 0  # i64
NOTE_EVENT: Final = 8  # i32
NOTE_MARKET: Final = 12  # i32
NOTE_AT: Final = 16  # i64
NOTE_TEXT_HASH: Final = 24  # bytes 32
NOTE_SIZE: Final = 56

# STAFF_LIMITS: What staff may do in any 24 hours, and what they have used of that, in micro-USDC.
STAFF_LIMITS_COLLATERAL: Final = 0  # i64
STAFF_LIMITS_DECIDED: Final = 8  # i64
STAFF_LIMITS_MAKER_BUDGET: Final = 16  # i64
STAFF_LIMITS_FUNDED: Final = 24  # i64
STAFF_LIMITS_MAKER_CASH: Final = 32  # i64
STAFF_LIMITS_SIZE: Final = 40

# STAFF_MEMBER: A person who has, or had, the role STAFF.
STAFF_MEMBER_KEY: Final = 0  # i32
STAFF_MEMBER_STOPPED: Final = 4  # i32
STAFF_MEMBER_REVOKED: Final = 8  # i32
STAFF_MEMBER_PUBLIC_KEY: Final = 16  # bytes 32
STAFF_MEMBER_NAME: Final = 48  # text 64
STAFF_MEMBER_SIZE: Final = 112

# STAFF_EVENT: An event that staff have listed, and that is not archived.
STAFF_EVENT_EVENT: Final = 0  # i64
STAFF_EVENT_SIZE: Final = 8

# MAKER: The exchange's own market maker.
MAKER_ADDRESS: Final = 0  # bytes 20
MAKER_FUNDINGS_CHANGED: Final = 24  # i64
MAKER_SIZE: Final = 32

SESSION: Final = 9
"""A session of a client."""
SESSION_NUMBER: Final = 0  # i32
SESSION_KEY: Final = 4  # i32
SESSION_WINDOW: Final = 8  # i32
SESSION_ON_DISCONNECT: Final = 12  # i32
SESSION_NEXT_SEQUENCE: Final = 16  # i64
SESSION_LAST_USED: Final = 24  # i64
SESSION_SIZE: Final = 32

WINDOW: Final = 10
"""A stored reply of a session.

Its slot is its sequence mod the window, and its page number is the session << 10 plus the slot >>
6.
"""
STORED_CODE: Final = 0  # i64
STORED_LOG_INDEX: Final = 8  # i64
STORED_RESULT: Final = 16  # i64
STORED_FILLED: Final = 24  # i64
STORED_SIZE: Final = 32

SWEEP: Final = 11
"""A background job.

What its fields hold depends on its kind: see `node.engine.records.background_job`.
"""
SWEEP_NUMBER: Final = 0  # i64
SWEEP_KIND: Final = 8  # i32
SWEEP_ACCOUNT: Final = 12  # i32
SWEEP_MARKET: Final = 16  # i64
SWEEP_CURSOR: Final = 24  # i64
SWEEP_UNTIL: Final = 32  # i64
SWEEP_SIZE: Final = 40

TIMER: Final = 12
"""Something that happens at a time of the log."""
TIMER_NUMBER: Final = 0  # i64
TIMER_DUE: Final = 8  # i64
TIMER_SIZE: Final = 16

WATCH: Final = 16
"""Recent prices of a market with a price band or circuit breaker, by eighths of the window."""
WATCH_MARKET: Final = 0  # i32
WATCH_REFERENCE: Final = 4  # i32
WATCH_SLICE: Final = 8  # i64
WATCH_RANGES: Final = 16  # i32[16]
WATCH_SIZE: Final = 80

CONDUCT: Final = 21
"""The pending cancels and rate limits of an account or a key."""
CONDUCT_NUMBER: Final = 0  # i64
CONDUCT_WATERMARK: Final = 8  # i64
CONDUCT_REASON: Final = 16  # i32
CONDUCT_EXTRA_RATE: Final = 20  # i32
CONDUCT_OWED: Final = 24  # i64
CONDUCT_OWED_SINCE: Final = 32  # i64
CONDUCT_DRAWN: Final = 40  # i64
CONDUCT_DRAWN_SINCE: Final = 48  # i64
CONDUCT_SIZE: Final = 56

RECENT_IDS: Final = 26
"""The client order id of an order that has ended.

An account's oldest id is first. The number of a narrow page is the account. On a wide page, two i32
come before each account's ids: the account, and how many follow.
"""
RECENT_IDS_CLIENT_ORDER_ID: Final = 0  # i64
RECENT_IDS_SIZE: Final = 8

PAGE_MOVE: Final = 75
"""How far the move to wide pages has come.

It exists from the switch to rules 10 until no page is narrow.
"""
PAGE_MOVE_ORDER: Final = 0  # i64
PAGE_MOVE_ACCOUNT: Final = 8  # i64
PAGE_MOVE_SIZE: Final = 16

WALLET: Final = 27
"""What an owner's wallet has signed last. The record number is the owner's account."""
WALLET_ACCOUNT: Final = 0  # i64
WALLET_NONCE: Final = 8  # i64
WALLET_SIZE: Final = 16

ARCHIVE: Final = 46
"""What is left of the archived markets together. It exists once there is one."""
ARCHIVE_WIDEST_EVENT: Final = 0  # i64
ARCHIVE_SIZE: Final = 8

ARCHIVED_EVENT: Final = 47
"""An event whose markets are all archived."""
ARCHIVED_EVENT_NUMBER: Final = 0  # i32
ARCHIVED_EVENT_EXCLUSIVE: Final = 4  # i32
ARCHIVED_EVENT_MARKETS: Final = 8  # i32
ARCHIVED_EVENT_PRICE_SUM: Final = 12  # i32
ARCHIVED_EVENT_KEY: Final = 16  # i64
ARCHIVED_EVENT_NAME: Final = 24  # text 64
ARCHIVED_EVENT_SIZE: Final = 88

ARCHIVED_MARKET: Final = 48
"""A market that is completely paid out. The fields are those of MARKET, RULES and TERMS."""
ARCHIVED_MARKET_NUMBER: Final = 0  # i32
ARCHIVED_MARKET_EVENT: Final = 4  # i32
ARCHIVED_MARKET_SCHEDULE: Final = 8  # i32
ARCHIVED_MARKET_CHALLENGE_SECONDS: Final = 12  # i32
ARCHIVED_MARKET_QUORUM: Final = 16  # i16
ARCHIVED_MARKET_STATE: Final = 18  # i16
ARCHIVED_MARKET_PRICE: Final = 20  # i16
ARCHIVED_MARKET_TICK: Final = 22  # i16
ARCHIVED_MARKET_LAST_PRICE: Final = 24  # i16
ARCHIVED_MARKET_LAST_SIDE: Final = 26  # i16
ARCHIVED_MARKET_LOW: Final = 28  # i16
ARCHIVED_MARKET_HIGH: Final = 30  # i16
ARCHIVED_MARKET_LAST_LOTS: Final = 32  # i64
ARCHIVED_MARKET_LAST_FILL: Final = 40  # i64
ARCHIVED_MARKET_VOLUME: Final = 48  # i64
ARCHIVED_MARKET_STREAM_SEQUENCE: Final = 56  # i64
ARCHIVED_MARKET_KEY: Final = 64  # i64
ARCHIVED_MARKET_CLOSED_AT: Final = 72  # i64
ARCHIVED_MARKET_RULES_HASH: Final = 80  # bytes 32
ARCHIVED_MARKET_NAME: Final = 112  # text 64
ARCHIVED_MARKET_SIZE: Final = 176

APPROVAL: Final = 28
"""What makes an agent an approval. The record number is the key's."""
APPROVAL_KEY: Final = 0  # i32
APPROVAL_BROKER: Final = 4  # i32
APPROVAL_SLOT: Final = 8  # i32
APPROVAL_RIGHTS: Final = 12  # i32
APPROVAL_OWN_ACCOUNT: Final = 16  # i32
APPROVAL_ENDED: Final = 20  # i32
APPROVAL_NONCE: Final = 24  # i64
APPROVAL_DEPOSITED: Final = 32  # i64
APPROVAL_RETURNED: Final = 40  # i64
APPROVAL_SIZE: Final = 48

WITHDRAWAL_FEE: Final = 53
"""The fee of a pending withdrawal that has one. It is locked besides the amount."""
WITHDRAWAL_FEE_WITHDRAWAL: Final = 0  # i64
WITHDRAWAL_FEE_AMOUNT: Final = 8  # i64
WITHDRAWAL_FEE_SIZE: Final = 16

WITHDRAWAL_COUNT: Final = 54
"""How many withdrawals an owner has requested on the last day with any."""
WITHDRAWAL_COUNT_ACCOUNT: Final = 0  # i64
WITHDRAWAL_COUNT_DAY: Final = 8  # i32
WITHDRAWAL_COUNT_REQUESTS: Final = 12  # i32
WITHDRAWAL_COUNT_SIZE: Final = 16

LATE_LIMIT: Final = 59
"""The limit on late fills and cancels, once it was set."""
LATE_LIMIT_AMOUNT: Final = 0  # i64
LATE_LIMIT_SIZE: Final = 8

WINDOW_CLOCK: Final = 66
"""The clock of challenge windows, once an outage has stopped it.

A stored RESOLUTION has its `final_at` by this clock.
"""
WINDOW_CLOCK_BEHIND: Final = 0  # i64
WINDOW_CLOCK_RECOVERY_END: Final = 8  # i64
WINDOW_CLOCK_SIZE: Final = 16

ARRIVAL: Final = 60
"""What was decided about a waiting order when it arrived, since rules 6."""
ARRIVAL_ORDER: Final = 0  # i64
ARRIVAL_DUE: Final = 8  # i64
ARRIVAL_LOWEST: Final = 16  # i32
ARRIVAL_HIGHEST: Final = 20  # i32
ARRIVAL_HALT_PRICE: Final = 24  # i32
ARRIVAL_REASON: Final = 28  # i32
ARRIVAL_SIZE: Final = 32

ALLOCATION: Final = 61
"""The most that a waiting order may trade with one owner. A page has those of 64 order ids."""
ALLOCATION_ORDER: Final = 0  # i64
ALLOCATION_OWNER: Final = 8  # i32
ALLOCATION_FILLS: Final = 12  # i32
ALLOCATION_LOTS: Final = 16  # i64
ALLOCATION_CASH: Final = 24  # i64
ALLOCATION_SIZE: Final = 32

HEARTBEAT: Final = 64
"""The deadline that a KEEP_ALIVE has set. The page number is the account."""
HEARTBEAT_NUMBER: Final = 0  # i64
HEARTBEAT_DUE: Final = 8  # i64
HEARTBEAT_WATERMARK: Final = 16  # i64
HEARTBEAT_JOB: Final = 24  # i64
HEARTBEAT_SIZE: Final = 32

HANDOVER: Final = 65
"""The orders that a session's cancel on disconnect leaves to a newer session."""
HANDOVER_SESSION: Final = 0  # i64
HANDOVER_SEQUENCE: Final = 8  # i64
HANDOVER_WATERMARK: Final = 16  # i64
HANDOVER_UNTIL: Final = 24  # i64
HANDOVER_SIZE: Final = 32

FILLS_PER_PREVIEW: Final = 4_000
"""The most fills that one answer lists. The sums count the others, too."""

MOST_ATTESTATIONS: Final = 16
"""The slots of a RESOLUTION record. Unused ones are 0."""

LONG_VOTE_BODY_MOST: Final = 256
"""The longest body of a command that needs votes."""
VOTE_BODY_MOST: Final = 128
"""The longest body that fits into a VOTE record."""
VOTES_PER_KEY: Final = 256
"""The most votes of one operator that can wait."""
VOTE_SECONDS: Final = 3_600
"""How long a vote waits."""

MOST_STAFF_ACTS: Final = 4_096
"""The STAFF_ACT records that the exchange keeps."""

PAGE_SHIFT: Final = 6
"""A page holds 64 records."""
PAGE_SLOTS: Final = 1 << PAGE_SHIFT
PAGE_MASK: Final = PAGE_SLOTS - 1
WIDE_PAGE: Final = 1 << 59
"""This bit is set in the number of a wide page.

Only ORDER and RECENT_IDS have such pages, since rules 10.
"""
WIDE_ORDER_SHIFT: Final = 8
"""A wide page holds 256 orders. Orders end at random, so old pages are nearly empty."""
WIDE_RECENT_IDS_SHIFT: Final = 2
"""A wide page holds the recent ids of 4 accounts, up to 8 KiB by default.

With more, one active account would rewrite many idle ones.
"""
PAGE_KEY_SIZE: Final = 10
WINDOW_PAGE_SHIFT: Final = 10
"""A session has up to 1,024 pages of stored replies."""
WATCH_SLICES: Final = 8
"""The parts of the window in a WATCH record."""
LEDGER_KINDS: Final = (
    TREASURY,
    EVENT,
    MARKET,
    ACCOUNT,
    POSITION,
    ORDER,
    SCHEDULE,
    RULES,
    WITHDRAWAL,
)
"""The kinds that the ledger digest covers."""
