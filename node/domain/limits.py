"""Every bound that `apply` reads.

Replicated, set by genesis, changed only by a logged `configure` command.
"""

from enum import IntEnum
from typing import Final, NamedTuple

from quorumbook.node.domain.records import MOST_ATTESTATIONS
from quorumbook.node.domain.units import MAX_LOTS, MAX_SUPPLY

SWEEP_ITEMS_PER_GROUP: Final = 0
CANCELS_PER_COMMAND: Final = 1
FILLS_PER_ORDER: Final = 2
OPEN_ORDERS_PER_ACCOUNT: Final = 3
POSITIONS_PER_ACCOUNT: Final = 4
LOTS_PER_ORDER: Final = 5
DEPOSIT_AMOUNT: Final = 6
FEE_BPS: Final = 7
ACCOUNTS: Final = 8
EVENTS: Final = 9
MARKETS: Final = 10
MARKETS_PER_EVENT: Final = 11
KEYS: Final = 12
SESSIONS: Final = 13
SESSIONS_PER_KEY: Final = 14
REPLIES_PER_SESSION: Final = 15
CHECKPOINT_BYTES: Final = 16
SCHEDULES: Final = 17
SUBACCOUNTS_PER_OWNER: Final = 18
WITHDRAWALS_PER_ACCOUNT: Final = 19
AGENTS_PER_ACCOUNT: Final = 20
RATE_REFILL: Final = 21
RATE_BURST: Final = 22
RATE_COST_PLACE: Final = 23
RATE_COST_AMEND: Final = 24
RATE_COST_CANCEL: Final = 25
DEADLINE_MS: Final = 26
DISCONNECT_MS: Final = 27
CHALLENGE_SECONDS: Final = 28
RESOLVER_QUORUM: Final = 29
ORDER_GROUPS_PER_ACCOUNT: Final = 30
AGENT_SESSIONS_PER_OWNER: Final = 31
SESSION_IDLE_SECONDS: Final = 32
RECENT_IDS_PER_ACCOUNT: Final = 33
BATCH_SECONDS: Final = 34
BATCH_GAS: Final = 35
BATCHES_PENDING: Final = 36
RESUME_SECONDS: Final = 37
CONVERSION_FEE_BPS: Final = 38
WALLET_KEYS_PER_OWNER: Final = 39


class Limit(IntEnum):
    """The names of the limits, as `configure` and genesis use them (in lower case)."""

    SWEEP_ITEMS_PER_GROUP = SWEEP_ITEMS_PER_GROUP
    CANCELS_PER_COMMAND = CANCELS_PER_COMMAND
    FILLS_PER_ORDER = FILLS_PER_ORDER
    OPEN_ORDERS_PER_ACCOUNT = OPEN_ORDERS_PER_ACCOUNT
    POSITIONS_PER_ACCOUNT = POSITIONS_PER_ACCOUNT
    LOTS_PER_ORDER = LOTS_PER_ORDER
    DEPOSIT_AMOUNT = DEPOSIT_AMOUNT
    FEE_BPS = FEE_BPS
    ACCOUNTS = ACCOUNTS
    EVENTS = EVENTS
    MARKETS = MARKETS
    MARKETS_PER_EVENT = MARKETS_PER_EVENT
    KEYS = KEYS
    SESSIONS = SESSIONS
    SESSIONS_PER_KEY = SESSIONS_PER_KEY
    REPLIES_PER_SESSION = REPLIES_PER_SESSION
    CHECKPOINT_BYTES = CHECKPOINT_BYTES
    SCHEDULES = SCHEDULES
    SUBACCOUNTS_PER_OWNER = SUBACCOUNTS_PER_OWNER
    WITHDRAWALS_PER_ACCOUNT = WITHDRAWALS_PER_ACCOUNT
    AGENTS_PER_ACCOUNT = AGENTS_PER_ACCOUNT
    RATE_REFILL = RATE_REFILL
    RATE_BURST = RATE_BURST
    RATE_COST_PLACE = RATE_COST_PLACE
    RATE_COST_AMEND = RATE_COST_AMEND
    RATE_COST_CANCEL = RATE_COST_CANCEL
    DEADLINE_MS = DEADLINE_MS
    DISCONNECT_MS = DISCONNECT_MS
    CHALLENGE_SECONDS = CHALLENGE_SECONDS
    RESOLVER_QUORUM = RESOLVER_QUORUM
    ORDER_GROUPS_PER_ACCOUNT = ORDER_GROUPS_PER_ACCOUNT
    AGENT_SESSIONS_PER_OWNER = AGENT_SESSIONS_PER_OWNER
    SESSION_IDLE_SECONDS = SESSION_IDLE_SECONDS
    RECENT_IDS_PER_ACCOUNT = RECENT_IDS_PER_ACCOUNT
    BATCH_SECONDS = BATCH_SECONDS
    BATCH_GAS = BATCH_GAS
    BATCHES_PENDING = BATCHES_PENDING
    RESUME_SECONDS = RESUME_SECONDS
    CONVERSION_FEE_BPS = CONVERSION_FEE_BPS
    WALLET_KEYS_PER_OWNER = WALLET_KEYS_PER_OWNER


class LimitRange(NamedTuple):
    """The valid range of a limit, and its default."""

    least: int
    most: int
    default: int


LIMIT_RANGES: Final[tuple[LimitRange, ...]] = (
    LimitRange(16, 100_000, 500),  # SWEEP_ITEMS_PER_GROUP: orders or positions
    LimitRange(1, 10_000, 256),  # CANCELS_PER_COMMAND: a background job cancels the remaining ones
    LimitRange(1, 10_000, 1_000),  # FILLS_PER_ORDER: makers touched on arrival
    # OPEN_ORDERS_PER_ACCOUNT: a dict that grows is copied, which blocks everybody.
    LimitRange(1, 1_000_000, 40_000),
    LimitRange(1, 100_000, 10_000),  # POSITIONS_PER_ACCOUNT: with shares or orders in them
    LimitRange(1, MAX_LOTS, 1_000_000_000),
    LimitRange(1, MAX_SUPPLY, 1_000_000_000_000_000),  # DEPOSIT_AMOUNT: micro-USDC
    LimitRange(0, 1_000, 1_000),
    LimitRange(1, 10_000_000, 1_000_000),
    LimitRange(1, 1_000_000, 100_000),
    LimitRange(1, 1_000_000, 100_000),
    LimitRange(1, 1_024, 256),
    LimitRange(1, 10_000_000, 1_000_000),
    LimitRange(1, 100_000, 10_000),
    LimitRange(1, 256, 16),
    LimitRange(16, 65_536, 8_192),
    LimitRange(65_536, 1 << 40, 64 << 20),  # CHECKPOINT_BYTES: log bytes between snapshots
    LimitRange(1, 1_000_000, 10_000),  # SCHEDULES: of fees
    LimitRange(0, 1_024, 64),  # SUBACCOUNTS_PER_OWNER
    LimitRange(1, 1_024, 16),  # WITHDRAWALS_PER_ACCOUNT: requests that wait for an answer
    LimitRange(0, 1_024, 64),  # AGENTS_PER_ACCOUNT: of an owner, for all its accounts
    LimitRange(0, 1_000_000, 0),  # RATE_REFILL: tokens an account gets a second; 0 for no limit
    LimitRange(1, 100_000_000, 1_000),  # RATE_BURST: tokens that an account can have
    LimitRange(0, 1_000, 10),  # RATE_COST_PLACE, in tokens
    LimitRange(0, 1_000, 5),  # RATE_COST_AMEND
    LimitRange(0, 1_000, 2),  # RATE_COST_CANCEL
    LimitRange(1, 3_600_000, 1_000),  # DEADLINE_MS: shortest time of a dead man's switch
    LimitRange(1, 3_600_000, 5_000),  # DISCONNECT_MS: grace period of cancel on disconnect
    LimitRange(0, 2_592_000, 0),  # CHALLENGE_SECONDS: 0 lets operators resolve at once
    LimitRange(1, MOST_ATTESTATIONS, 2),  # RESOLVER_QUORUM: resolvers that must attest the same
    LimitRange(0, 1_024, 63),  # ORDER_GROUPS_PER_ACCOUNT: their largest number
    LimitRange(1, 4_096, 64),  # AGENT_SESSIONS_PER_OWNER: all its agents together
    LimitRange(1, 2_592_000, 3_600),  # SESSION_IDLE_SECONDS: idle for this long, it can be evicted
    LimitRange(0, 1_024, 256),  # RECENT_IDS_PER_ACCOUNT: of its last ended orders
    LimitRange(1, 86_400, 60),  # BATCH_SECONDS: from the first change to the batch
    LimitRange(1, 20_000_000, 8_000_000),  # BATCH_GAS: at which a batch is sealed at once
    LimitRange(1, 4_096, 1_024),  # BATCHES_PENDING: sealed and not final on the chain
    LimitRange(0, 3_600, 0),  # RESUME_SECONDS: post-only after a change of leader
    LimitRange(0, 1_000, 0),  # CONVERSION_FEE_BPS: of 1 USDC for each share
    LimitRange(0, 1_024, 16),  # WALLET_KEYS_PER_OWNER: registered by its wallet, for all accounts
)
LIMIT_COUNT: Final = 40
