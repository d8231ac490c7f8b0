"""Tickers: whoever follows them gets the newest state of a market, however slowly it reads.

What has changed is kept once for all followers, and of each follower only how far it has got: a
number. So one that does not read costs no memory beside what its socket holds.
"""

from collections import Counter
from typing import TYPE_CHECKING, Final

from quorumbook.node.domain.terms import FIRST_PARLAY

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop, TimerHandle

    from quorumbook.node.gateway.client_connection import ClientConnection
    from quorumbook.node.gateway.feeds.public_writes import PublicWrites, Work
    from quorumbook.node.gateway.gateway_limits import GatewayLimits
    from quorumbook.node.gateway.interfaces import VenueView

ALL: Final = 0
UNREAD_MOST: Final = 65_536
"""Bytes that wait for a reader; one that has more to read already gets nothing newer yet."""
TICKERS_A_WRITE: Final = 500
TICKERS_WORTH_A_WRITE: Final = 8
"""Number of tickers that take about as long to build as one write."""
NOTHING: Final = -(1 << 62)
"""The number before every change."""
CHANGES_BETWEEN_PURGES: Final = 1_024


class Tickers:
    """The followers of tickers, and the markets that have changed since their last ones."""

    def __init__(
        self,
        loop: AbstractEventLoop,
        limits: GatewayLimits,
        view: VenueView,
        writes: PublicWrites,
    ) -> None:
        """Create it without followers; `writes` schedules the turns."""
        self._loop = loop
        self._period = limits.ticker_ms / 1_000
        self._view = view
        self._writes = writes
        self._followers: dict[ClientConnection, _Follower] = {}
        self._timer: TimerHandle | None = None
        self._is_writing = False
        self._written_at = 0.0
        # The number of each market's last change, oldest first, since the first follower. Listing
        # all markets again for every new follower would be too slow.
        self._changes: dict[int, int] = {}
        self._newest = 0
        self._has_all = False
        self._purge_at = CHANGES_BETWEEN_PURGES
        # The followers of each parlay. Followers of all markets get no tickers of parlays.
        self._parlays: Counter[int] = Counter()

    def follow(self, connection: ClientConnection, market: int) -> None:
        """Send the market's ticker, or those of all that are not archived, now and on changes."""
        follower = self._followers.get(connection)
        if follower is None:
            follower = _Follower(self._newest)
            self._followers[connection] = follower
        follower.markets[market] = None
        if market >= FIRST_PARLAY:
            self._parlays[market] += 1
        if market != ALL:
            connection.send(self._view.ticker(market))
            return
        if not self._has_all:
            self._list_all()
        self._purge()
        follower.seen = NOTHING
        follower.left_out = self._view.archived_sequence
        self._schedule()

    def unfollow(self, connection: ClientConnection, market: int) -> None:
        """Stop sending these tickers."""
        follower = self._followers[connection]
        del follower.markets[market]
        if market >= FIRST_PARLAY:
            self._parlays[market] -= 1
            if not self._parlays[market]:
                del self._parlays[market]
                self._changes.pop(market, None)
        if not follower.markets:
            del self._followers[connection]

    def is_due(self, connection: ClientConnection, market: int) -> bool:
        """Return whether a ticker of that market, or with 0 of any, is still to be written."""
        seen = self._followers[connection].seen
        return seen < (self._newest if market == ALL else self._changes.get(market, NOTHING))

    def left_out(self, connection: ClientConnection) -> int:
        """Return the events of the markets that were archived before a follower of all began."""
        return self._followers[connection].left_out

    def restart(self) -> None:
        """Clear all changes: a snapshot has replaced the state, and nobody follows."""
        self._changes.clear()
        self._has_all = False

    def add_changes(self, changed: list[int]) -> None:
        """Record which markets had events in the entry that was just applied."""
        for market in changed:
            if market >= FIRST_PARLAY and market not in self._parlays:
                continue
            self._newest += 1
            self._changes.pop(market, None)
            self._changes[market] = self._newest
        if len(self._changes) > self._purge_at:
            self._purge()
        if changed and self._followers:
            self._schedule()

    def _purge(self) -> None:
        """Forget the archived markets whose last ticker every follower has got."""
        if self._view.archived_sequence:
            seen = min((one.seen for one in self._followers.values()), default=self._newest)
            current = set(self._view.current_markets)
            self._changes = {
                market: change
                for market, change in self._changes.items()
                if change > seen or market in current
            }
        self._purge_at = 2 * len(self._changes) + CHANGES_BETWEEN_PURGES

    def _list_all(self) -> None:
        """Add the markets without a recorded change, as changed before all others."""
        self._has_all = True
        markets = self._view.current_markets
        before = {market: place - len(markets) for place, market in enumerate(markets)}
        for market in self._changes:
            before.pop(market, None)
        self._changes = {**before, **self._changes}

    def _schedule(self) -> None:
        if self._timer is None and not self._is_writing:
            pause = self._written_at + self._period - self._loop.time()
            self._timer = self._loop.call_later(max(0.0, pause), self._begin)

    def _begin(self) -> None:
        self._timer = None
        self._is_writing = True
        self._written_at = self._loop.time()
        self._writes.add(self._write())

    def _write(self) -> Work:
        """Write the changes since its last turn to each follower, one at a time.

        Each ticker is built once for all of them.
        """
        newest = self._newest
        made: dict[int, bytes] = {}
        for connection, follower in list(self._followers.items()):
            if follower.seen >= newest or self._followers.get(connection) is not follower:
                continue
            if connection.waiting_bytes > UNREAD_MOST:
                yield 0
                continue
            markets = self._behind(follower)
            part = markets[:TICKERS_A_WRITE]
            last = newest if len(part) == len(markets) else self._changes[part[-1]]
            follower.seen = min(newest, last)
            if not part:
                yield 0
                continue
            known = len(made)
            for market in part:
                if market not in made:
                    made[market] = self._view.ticker(market)
            connection.send(b"".join(map(made.__getitem__, part)))
            yield 1 + (len(made) - known) // TICKERS_WORTH_A_WRITE
        self._is_writing = False
        if any(follower.seen < self._newest for follower in self._followers.values()):
            self._schedule()

    def _behind(self, follower: _Follower) -> list[int]:
        """Return the markets that have changed since the follower's last turn, oldest first."""
        changes = self._changes
        if ALL not in follower.markets:
            return [one for one in follower.markets if changes.get(one, NOTHING) > follower.seen]
        found = []
        for market, change in reversed(changes.items()):
            if change <= follower.seen:
                break
            if market < FIRST_PARLAY or market in follower.markets:
                found.append(market)
        return found[::-1]


class _Follower:
    """What a connection follows, and the number of the last change that it received."""

    __slots__ = ("left_out", "markets", "seen")

    def __init__(self, seen: int) -> None:
        self.markets: dict[int, None] = {}
        self.seen = seen
        self.left_out = 0
