"""A protected venue with three members of staff, and a tournament that one of them has listed."""

from itertools import count

from quorumbook.contracts.artefacts import DEFAULT_VERSION
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import EventKind, Intent, MarketState, ResolutionStage, Role
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import staff as s
from tests.support.engine.protected_venue import KEYS, ProtectedVenue
from tests.support.engine.venue_driver import SECOND_NS, USDC, key_of

WINDOW = 6
LIMIT, BUDGET = 100 * USDC, 50 * USDC
STAFF = (KEYS[Role.STAFF], b"sue".ljust(32, b"."), b"sid".ljust(32, b"."))
FEED_EVENT, FEED_MARKET = 1, 1
"""An operator has listed them, as a scheduler would."""


class StaffedVenue(ProtectedVenue):
    """Staff may decide LIMIT a day, and give the maker BUDGET. Accounts 2 and 3 trade."""

    def __init__(self, version: int = DEFAULT_VERSION, **limits: int) -> None:
        """Appoint the staff, and protect the venue."""
        super().__init__(version=version, **{"challenge_seconds": WINDOW, **limits})
        for key in STAFF[1:]:
            self.execute(s.StaffAppoint(key))
        self.execute(s.StaffLimitsSet(LIMIT, BUDGET))
        self.protect()
        self.sam, self.sue, self.sid = map(self.open_session, STAFF)
        self.stopper = self.open_session(KEYS[Role.STOPPER])
        self.traders = {number: self.open_session(key_of(number)) for number in (2, 3)}
        self.order_ids = count(1_000_000)
        self._listed = 0

    def list_event(self, size: int, kind: EventKind = EventKind.EXCLUSIVE) -> tuple[int, list[int]]:
        """Let one member of staff list and open an event. Return it and its markets."""
        self._listed += 1
        key = 1_000 * self._listed
        event = self.execute(life.EventCreateOnce(exclusive=kind, key=key), self.sam).result
        markets = [
            self.execute(life.MarketCreateOnce(event, key=key + place), self.sam).result
            for place in range(size)
        ]
        for market in markets:
            self.execute(c.MarketOpen(market), self.sam)
        return event, markets

    def bet(self, market: int, usdc: int) -> None:
        """Let account 2 buy YES from account 3, so that so many USDC are at stake."""
        for account, intent in ((2, Intent.BUY_YES), (3, Intent.BUY_NO)):
            order = c.Place(account, market, intent, 5_000, 100 * usdc, next(self.order_ids))
            self.execute(order, self.traders[account])

    def together(self, command: c.Command) -> Code:
        """Let two members of staff send a command. Return the first code that is no vote."""
        code = self.code_of(command, self.sam)
        return self.code_of(command, self.sue) if code == Code.VOTES_MISSING else code

    def pass_window(self) -> None:
        """Let a challenge window pass, and the payouts run."""
        self.run_until(self.venue.stamp_ns + (WINDOW + 1) * SECOND_NS)
        self.apply_records([])

    def is_disputed(self, market: int) -> bool:
        """Return whether a market's result is disputed."""
        found = self.venue.market(market)
        resolution = found.resolution if found else None
        return resolution is not None and resolution.stage == ResolutionStage.DISPUTED

    def is_paid(self, market: int) -> bool:
        """Return whether a market has its final price."""
        return self.state_of(market) == MarketState.RESOLVED
