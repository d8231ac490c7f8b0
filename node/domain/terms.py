"""The closed vocabularies of the venue: what a field that is an enumeration may hold.

Each has two forms that share one source: bare `Final` integers, which compiled code compares for
free, and an `IntEnum` for people (`Intent(1).name`).
"""

from enum import IntEnum
from typing import Final

BUY_YES: Final = 1
SELL_YES: Final = 2
BUY_NO: Final = 3
SELL_NO: Final = 4


class Intent(IntEnum):
    """The intent of an order. In the YES book, 1 and 4 are bids, 2 and 3 are asks."""

    BUY_YES = BUY_YES
    SELL_YES = SELL_YES
    BUY_NO = BUY_NO
    SELL_NO = SELL_NO


BID: Final = 1
ASK: Final = 2


class Side(IntEnum):
    """The side of the YES book that an order is on."""

    BID = BID
    ASK = ASK


GTC: Final = 1
IOC: Final = 2
FOK: Final = 3
POST_ONLY: Final = 4
GTD: Final = 5


class TimeInForce(IntEnum):
    """What happens to the part of an order that does not match at once.

    A GTD order rests until its expiry, which is a log timestamp. A POST_ONLY order may have one
    too.
    """

    GTC = GTC
    IOC = IOC
    FOK = FOK
    POST_ONLY = POST_ONLY
    GTD = GTD


NET: Final = 1
HOLD: Final = 2


class AccountMode(IntEnum):
    """NET: free YES/NO pairs become cash at once. HOLD: pairs stay until they are merged."""

    NET = NET
    HOLD = HOLD


INDEPENDENT: Final = 0
EXCLUSIVE: Final = 1
AUGMENTED: Final = 2


class EventKind(IntEnum):
    """How the outcomes of an event depend on each other.

    EXCLUSIVE: exactly one wins. AUGMENTED: exclusive, its first outcome is Other, and outcomes may
    be created without a name and named later: Other wins when no named one does.
    """

    INDEPENDENT = INDEPENDENT
    EXCLUSIVE = EXCLUSIVE
    AUGMENTED = AUGMENTED


CREATED: Final = 1
OPEN: Final = 2
HALTED: Final = 3
CLOSED: Final = 4
RESOLVED: Final = 5
VOIDED: Final = 6
AUCTION: Final = 7
UNCROSSING: Final = 8


class MarketState(IntEnum):
    """The state of a market.

    Orders are accepted when it is OPEN, and in an AUCTION, where they only rest until the market is
    UNCROSSING. Cancels are accepted in these states too, and when it is HALTED.
    """

    CREATED = CREATED
    OPEN = OPEN
    HALTED = HALTED
    CLOSED = CLOSED
    RESOLVED = RESOLVED
    VOIDED = VOIDED
    AUCTION = AUCTION
    UNCROSSING = UNCROSSING


NO_PAUSE: Final = 0
PAUSE_POST_ONLY: Final = 1
PAUSE_CANCEL_ONLY: Final = 2
PAUSE_HALTED: Final = 3


class PauseLevel(IntEnum):
    """The commands that a pause still accepts, from all to none.

    The strictest level that applies counts.

    POST_ONLY: orders that only rest, splits and conversions. CANCEL_ONLY: cancels, reductions,
    merges and redemptions. HALTED: nothing.
    """

    NONE = NO_PAUSE
    POST_ONLY = PAUSE_POST_ONLY
    CANCEL_ONLY = PAUSE_CANCEL_ONLY
    HALTED = PAUSE_HALTED


PAUSE_VENUE: Final = 1
PAUSE_EVENT: Final = 2
PAUSE_MARKET: Final = 3
PAUSE_ACCOUNT: Final = 4


class PauseScope(IntEnum):
    """The scope of a pause."""

    VENUE = PAUSE_VENUE
    EVENT = PAUSE_EVENT
    MARKET = PAUSE_MARKET
    ACCOUNT = PAUSE_ACCOUNT


REDUCE_ONLY: Final = 1
CANCEL_ON_PAUSE: Final = 2
MAY_WAIT: Final = 256
"""The sender understands the reply for an order that waits. The order does not keep this flag."""
EXPIRES_WITH_QUOTE: Final = 512
"""Since rules 6, for a leg: it expires at its quote's `accept_by`. The order does not keep this."""


class OrderFlag(IntEnum):
    """Options of an order besides its terms."""

    REDUCE_ONLY = REDUCE_ONLY
    CANCEL_ON_PAUSE = CANCEL_ON_PAUSE
    MAY_WAIT = MAY_WAIT
    EXPIRES_WITH_QUOTE = EXPIRES_WITH_QUOTE


ATTESTING: Final = 0
PROPOSED: Final = 1
DISPUTED: Final = 2


class ResolutionStage(IntEnum):
    """The stage of a closed market's resolution.

    ATTESTING: some resolvers have attested. PROPOSED: final when the challenge window ends.
    DISPUTED: an operator or a quorum of resolvers must decide.
    """

    ATTESTING = ATTESTING
    PROPOSED = PROPOSED
    DISPUTED = DISPUTED


TRADER: Final = 1
BROKER: Final = 2
OPERATOR: Final = 3
RESOLVER: Final = 4
REPLICA: Final = 5
READER: Final = 6
STOPPER: Final = 7
CREATOR: Final = 8
STAFF: Final = 9


class Role(IntEnum):
    """The role of a key.

    TRADER: its own account and its subaccounts. BROKER: orders of any account. OPERATOR: also
    administration. RESOLVER: only attestations and disputes about how markets resolve. REPLICA:
    only reports of a replica's settler about the vault, and signatures of batches.

    Since rules 3, READER: reads everything and sends nothing. STOPPER: stops trading and lifts
    nothing. CREATOR: creates markets and sets them up. Since rules 9, STAFF: runs the markets that
    staff have listed. `role_table` has the details.
    """

    TRADER = TRADER
    BROKER = BROKER
    OPERATOR = OPERATOR
    RESOLVER = RESOLVER
    REPLICA = REPLICA
    READER = READER
    STOPPER = STOPPER
    CREATOR = CREATOR
    STAFF = STAFF


TRANSFER: Final = 1
MINT: Final = 2
MERGE: Final = 3


class MatchKind(IntEnum):
    """How a fill changes the number of complete sets.

    Not at all, one more a lot, or one less a lot.
    """

    TRANSFER = TRANSFER
    MINT = MINT
    MERGE = MERGE


SHAPED: Final = 1
FLAT: Final = 2


class FeeShape(IntEnum):
    """The formula of a fee.

    SHAPED: a percentage of price x (1 - price) a share, smallest when the outcome is nearly
    certain. FLAT: a percentage of the price.
    """

    SHAPED = SHAPED
    FLAT = FLAT


CANCEL_RESTING: Final = 0
CANCEL_TAKER: Final = 1
CANCEL_BOTH: Final = 2
SAME_ACCOUNT: Final = 4
"""Added to one of the above: the order may trade with other accounts of its owner."""
# mypyc 2.4 compiles no sums as values of an enum.
SAME_ACCOUNT_CANCEL_RESTING: Final = 4
SAME_ACCOUNT_CANCEL_TAKER: Final = 5
SAME_ACCOUNT_CANCEL_BOTH: Final = 6


class SelfTrade(IntEnum):
    """What happens to an order that meets another one of its owner (under rules 1, its account).

    CANCEL_RESTING: the one in the book is cancelled, and the order continues. CANCEL_TAKER: the
    remainder of the order is cancelled; its fills stay. CANCEL_BOTH: both are cancelled.

    Since rules 2, the same with SAME_ACCOUNT in front only prevents trades within one account.
    """

    CANCEL_RESTING = CANCEL_RESTING
    CANCEL_TAKER = CANCEL_TAKER
    CANCEL_BOTH = CANCEL_BOTH
    SAME_ACCOUNT_CANCEL_RESTING = SAME_ACCOUNT_CANCEL_RESTING
    SAME_ACCOUNT_CANCEL_TAKER = SAME_ACCOUNT_CANCEL_TAKER
    SAME_ACCOUNT_CANCEL_BOTH = SAME_ACCOUNT_CANCEL_BOTH


MAKER: Final = 1
TAKER: Final = 2
CALLED: Final = 3


class Liquidity(IntEnum):
    """Whether an order rested (MAKER) or arrived (TAKER) when it filled, or both were CALLED.

    Orders that trade in an auction were all in the book, and pay maker fees.
    """

    MAKER = MAKER
    TAKER = TAKER
    CALLED = CALLED


CLOSE_BY_USER: Final = 1
CLOSE_BY_CANCEL_ALL: Final = 2
CLOSE_BY_REDUCE: Final = 3
CLOSE_BY_SELF_TRADE: Final = 4
CLOSE_BY_IMMEDIATE: Final = 5
CLOSE_BY_FILL_LIMIT: Final = 6
CLOSE_BY_MARKET: Final = 7
CLOSE_BY_EXPIRY: Final = 8
CLOSE_BY_AMEND: Final = 9
CLOSE_BY_REPLACE: Final = 10
CLOSE_BY_SPENDING: Final = 11
CLOSE_BY_ORDER_GROUP: Final = 12
CLOSE_BY_GRID: Final = 13
CLOSE_BY_HALT: Final = 14
CLOSE_BY_PAUSE: Final = 17
CLOSE_BY_GAME: Final = 18
CLOSE_BY_KEY_STOP: Final = 21
CLOSE_BY_ACCOUNT_STOP: Final = 22
CLOSE_BY_MARKET_STOP: Final = 23
CLOSE_BY_DEADLINE: Final = 24
CLOSE_BY_DISCONNECT: Final = 25
CLOSE_BY_REDUCE_ONLY: Final = 26
CLOSE_BY_LEAVING: Final = 27


class CloseReason(IntEnum):
    """Why an order left the book without filling."""

    USER = CLOSE_BY_USER
    CANCEL_ALL = CLOSE_BY_CANCEL_ALL
    REDUCED_TO_ZERO = CLOSE_BY_REDUCE
    SELF_TRADE = CLOSE_BY_SELF_TRADE
    IMMEDIATE = CLOSE_BY_IMMEDIATE
    FILL_LIMIT = CLOSE_BY_FILL_LIMIT
    MARKET_CLOSED = CLOSE_BY_MARKET
    EXPIRED = CLOSE_BY_EXPIRY
    AMENDED_TO_ZERO = CLOSE_BY_AMEND
    REPLACED = CLOSE_BY_REPLACE
    SPENT = CLOSE_BY_SPENDING
    ORDER_GROUP = CLOSE_BY_ORDER_GROUP
    OFF_GRID = CLOSE_BY_GRID
    MARKET_PAUSED = CLOSE_BY_HALT
    PAUSED = CLOSE_BY_PAUSE
    GAME_STARTED = CLOSE_BY_GAME
    KEY_STOPPED = CLOSE_BY_KEY_STOP
    ACCOUNT_STOPPED = CLOSE_BY_ACCOUNT_STOP
    MARKET_STOPPED = CLOSE_BY_MARKET_STOP
    DEADLINE_PASSED = CLOSE_BY_DEADLINE
    DISCONNECTED = CLOSE_BY_DISCONNECT
    REDUCE_ONLY = CLOSE_BY_REDUCE_ONLY
    OWNER_LEAVES = CLOSE_BY_LEAVING


GROUP_ACTIVE: Final = 1
GROUP_TRIGGERED: Final = 2
GROUP_DELETED: Final = 3


class OrderGroupState(IntEnum):
    """The state of an order group: accepts orders, rejects them until reset, or is deleted."""

    ACTIVE = GROUP_ACTIVE
    TRIGGERED = GROUP_TRIGGERED
    DELETED = GROUP_DELETED


REQUESTED: Final = 1
CONFIRMED: Final = 2
REJECTED: Final = 3


class WithdrawalState(IntEnum):
    """The state of a withdrawal: locked, paid, or returned."""

    REQUESTED = REQUESTED
    CONFIRMED = CONFIRMED
    REJECTED = REJECTED


SCOPE_KEY: Final = 1
SCOPE_ACCOUNT: Final = 2
SCOPE_MARKET: Final = 3
SCOPE_VENUE: Final = 4


class Scope(IntEnum):
    """The scope of a kill switch or of trading limits; 0 is invalid."""

    KEY = SCOPE_KEY
    ACCOUNT = SCOPE_ACCOUNT
    MARKET = SCOPE_MARKET
    VENUE = SCOPE_VENUE


STOP_ON_REQUEST: Final = 1
STOP_FOR_RISK: Final = 2
STOP_FOR_FAULT: Final = 3
STOP_FOR_SECURITY: Final = 4
STOP_BY_RULE: Final = 5


class StopReason(IntEnum):
    """Why a kill switch was activated or lifted.

    The owner's request; too large a loss; an error in a program or a feed; a stolen key; a rule or
    an authority.
    """

    REQUEST = STOP_ON_REQUEST
    RISK = STOP_FOR_RISK
    FAULT = STOP_FOR_FAULT
    SECURITY = STOP_FOR_SECURITY
    RULE = STOP_BY_RULE


DEPOSITED: Final = 1
KEY_BOUND: Final = 2
EXIT_REQUESTED: Final = 3
RETURNED: Final = 4


class EntryKind(IntEnum):
    """The kinds of entries in the vault's inbox.

    DEPOSITED: a deposit. KEY_BOUND: an owner has set its trading key. EXIT_REQUESTED: an owner
    requests an exit. RETURNED: the vault's guardian has returned a withdrawal.
    """

    DEPOSITED = DEPOSITED
    KEY_BOUND = KEY_BOUND
    EXIT_REQUESTED = EXIT_REQUESTED
    RETURNED = RETURNED


FIRST_PARLAY: Final = 1 << 29
"""Parlays have market numbers from here on."""
MOST_PARLAY_LEGS: Final = 8
LEAST_PARLAY_STAKE: Final = 1_000_000
"""In micro-USDC."""
PARLAY_OFFER_NS: Final = 5_000_000_000
"""How long a parlay's bid or sale waits for the house."""

PARLAY_BID: Final = 1
PARLAY_OPEN: Final = 2
PARLAY_WON: Final = 3
PARLAY_LOST: Final = 4
PARLAY_CASHED_OUT: Final = 5
PARLAY_UNSOLD: Final = 6


class ParlayState(IntEnum):
    """A parlay is a BID until the house fills it, and then OPEN. The other states are final."""

    BID = PARLAY_BID
    OPEN = PARLAY_OPEN
    WON = PARLAY_WON
    LOST = PARLAY_LOST
    CASHED_OUT = PARLAY_CASHED_OUT
    UNSOLD = PARLAY_UNSOLD


LEG_OPEN: Final = 0
LEG_WON: Final = 1
LEG_LOST: Final = 2
LEG_DROPPED: Final = 3


class LegResult(IntEnum):
    """The result of a parlay's leg. It is DROPPED if its market ends at neither 0 nor 1."""

    OPEN = LEG_OPEN
    WON = LEG_WON
    LOST = LEG_LOST
    DROPPED = LEG_DROPPED


LAST_DECLINE_REASON: Final = 6


class DeclineReason(IntEnum):
    """Why the house has declined a parlay's bid or sale."""

    STALE_PRICE = 1
    STARTED = 2
    SAME_MATCH = 3
    LIMIT = 4
    NOT_OFFERED = 5
    UNAVAILABLE = LAST_DECLINE_REASON
