"""The log of a busy exchange, made by the real engine, as a recorder gets it."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from quorumbook.node.domain.terms import EventKind
from quorumbook.node.engine.venue import Venue
from quorumbook.node.protocol.event_routes import select_events
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA, VENUE
from tests.support.engine.venue_driver import VenueDriver
from tests.support.flows.busy_market import dense_steps
from tests.support.flows.strategies import Setting, Step

SETTING = Setting(
    outcomes=EventKind.EXCLUSIVE,
    tick=1,
    fees=((30, 10), (200, 0), (0, 0)),
    cash=10**9,
    fills_per_order=1_000,
    cancels_per_command=256,
    open_orders=100_000,
    positions=100,
    shard=0,
    schedule=None,
    fee_account=4,
    guards=None,
    challenge_seconds=0,
    conversion_fee_bps=7,
    group_lots=0,
    called=0,
)


class Holdings(NamedTuple):
    """What an account has: cash, and YES and NO by market."""

    cash: int
    shares: dict[int, tuple[int, int]]


class VenueLog:
    """All groups of a log, and the engine that replays them."""

    def __init__(self, seed: int, count: int, ending: tuple[Step, ...] = ()) -> None:
        """Make a log of `count` random commands, then those of `ending`."""
        flow = SETTING.start()
        for _ in flow.run([*dense_steps(seed, count), *ending]):
            pass
        driver: VenueDriver = flow.pair.engine
        self.genesis = driver.genesis
        self.groups = driver.log

    def replay(self) -> Iterator[tuple[int, bytes, Venue]]:
        """Yield each log index with its events, and the engine as it is then."""
        venue = Venue(self.genesis)
        for index, group in self.groups:
            venue.apply(index, group)
            yield index, venue.events, venue


def feeds_of(events: bytes) -> dict[int, bytes]:
    """Return events by feed, as subscribers get them."""
    return {feed: select_events(events, feed, 0, 0) for feed in (VENUE, MARKET_DATA, EXECUTIONS)}


def holdings_of(venue: Venue) -> dict[int, Holdings]:
    """Return what each account has according to the engine."""
    found = {}
    for number in range(1, venue.state.treasury.accounts + 1):
        account: Any = venue.account(number)
        shares = {
            market: (one.yes_free + one.yes_locked, one.no_free + one.no_locked)
            for market, one in account.positions.items()
        }
        held = {market: both for market, both in shares.items() if any(both)}
        found[number] = Holdings(account.cash_free + account.cash_locked, held)
    return found
