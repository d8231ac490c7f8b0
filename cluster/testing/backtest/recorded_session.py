"""The session in which a replay sends the commands of all other traders and of the operator."""

from collections import Counter
from collections.abc import Callable
from struct import Struct
from typing import Final

from librt.vecs import vec
from mypy_extensions import i64

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import LIMIT_RANGES, Limit
from quorumbook.node.domain.terms import AccountMode
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.venue import Venue
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_session_open

Commit = Callable[[list[bytes], int, int], None]
"""Applies records as one log entry. It gets their number, and the time at which they happened."""
_REPLY: Final = Struct("<12xi16xq8x")
"""Its code and its result."""
_WINDOW: Final = 16
_DEPOSITS: Final = 100
_RAISED: Final = (
    *(Limit.OPEN_ORDERS_PER_ACCOUNT, Limit.POSITIONS_PER_ACCOUNT, Limit.LOTS_PER_ORDER),
    *(Limit.DEPOSIT_AMOUNT, Limit.EVENTS, Limit.MARKETS, Limit.MARKETS_PER_EVENT, Limit.SCHEDULES),
)
_DEPOSIT: Final = LIMIT_RANGES[Limit.DEPOSIT_AMOUNT].default


class RecordedSession:
    """Collects commands, and applies them without the limits that hold for one trader.

    Two accounts stand for all traders, and a recorded size can be a part of an order, or the sum
    of many. What was recorded has also passed the checks and the taker delay already. So those
    rules are lifted in the engine's state for just these entries: commands that did the same would
    reach the bot as changes of the market's terms.
    """

    def __init__(self, venue: Venue, commit: Commit, stamp_ns: int) -> None:
        """Open the session and its accounts, with the key of the genesis."""
        self.frames: Final = CommandFrames(1)
        self.stamp_ns = stamp_ns
        """Of the newest command."""
        self.records: list[bytes] = []
        """Each command that waits, behind `prefix`."""
        self.guarded: Final[dict[int, Market]] = {}
        """The markets of those commands that have rules to lift."""
        self.rejections: Final = Counter[str]()
        self._venue, self._commit = venue, commit
        limits = [*venue.genesis.limits]
        for limit in _RAISED:
            limits[limit] = LIMIT_RANGES[limit].most
        limits[Limit.FILLS_PER_ORDER] = 10**7  # A tenth of it may be tiny orders.
        limits[Limit.RATE_REFILL] = limits[Limit.CHALLENGE_SECONDS] = 0
        self._lifted = vec[i64](limits)
        key = venue.genesis.operator_public_key
        commit([encode_session_open(key, _WINDOW, bytes(32), bytes(64))], 1, stamp_ns)
        self.prefix: Final = int(venue.state.session_count).to_bytes(8, "little")
        self.buyer_of_yes: Final = self._open_account(1)
        self.buyer_of_no: Final = self._open_account(2)

    def _open_account(self, number: int) -> int:
        name = b"recorded traders %d" % number
        self.frames.account_open(AccountMode.NET, name.ljust(20), name.ljust(32))
        account = self.execute()
        for _ in range(_DEPOSITS):
            self.frames.deposit(account, _DEPOSIT, self._venue.state.treasury.deposit_cursor + 1)
            self.execute()
        return account

    def execute(self) -> int:
        """Apply the command that `frames` has, after those that wait; return its result or 0."""
        self.records.append(self.prefix + self.frames.take())
        code, result = _REPLY.unpack(self.flush()[-_REPLY.size :])
        return 0 if code else int(result)

    def flush(self) -> bytes:
        """Apply the commands that wait and the jobs that they start; return their replies."""
        if not self.records:
            return b""
        venue, records, self.records = self._venue, self.records, []
        state, kept = venue.state, [_lift_rules(market) for market in self.guarded.values()]
        usual, state.limits = state.limits, self._lifted
        self._commit(records, len(records), self.stamp_ns)
        state.limits, replies = usual, venue.replies
        for market, *rules in kept:
            _set_rules(market, *rules)
        self.guarded.clear()
        if any(codes := memoryview(replies).cast("i")[3::12]):
            # An order is unknown if the bot or the engine has ended it in the same moment.
            failed = (code for code in codes if code and code != Code.UNKNOWN_ORDER)
            self.rejections.update(Code(code).name.lower() for code in failed)
        while venue.work_pending:
            self._commit([], 0, self.stamp_ns)
        return replies


def _lift_rules(market: Market) -> tuple[Market, int, int, int, int]:
    rules, delay = market.rules, market.taker_delay
    kept = market, rules.min_lots, rules.min_value, rules.band, delay.delay_ns if delay else 0
    _set_rules(market, 0, 0, 0, 0)
    return kept


def _set_rules(market: Market, min_lots: int, min_value: int, band: int, delay_ns: int) -> None:
    rules = market.rules
    rules.min_lots, rules.min_value, rules.band = min_lots, min_value, band
    if market.taker_delay is not None:
        market.taker_delay.delay_ns = delay_ns
