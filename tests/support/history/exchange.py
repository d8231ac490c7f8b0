"""A small exchange with a history, for examples that people can follow."""

from itertools import count
from pathlib import Path

from quorumbook.client.history.database import open_database
from quorumbook.client.history.queries import History
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.node.domain.terms import AccountMode, EventKind, Intent
from quorumbook.node.engine.venue import Venue
from quorumbook.node.protocol.messages import VENUE
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import SECOND_NS, VenueDriver, address_of, key_of
from tests.support.history.venue_log import feeds_of

USDC = 1_000_000
SHARE = 100
ME, MAKER = 1, 2


class Exchange:
    """The real engine with two accounts: `ME`, in hold mode by default, and a market maker."""

    def __init__(
        self,
        folder: Path,
        *,
        markets: int = 1,
        mode: AccountMode = AccountMode.HOLD,
        taker_fee_bps: int = 0,
        conversion_fee_bps: int = 0,
        step_ns: int = SECOND_NS,
        begin_ns: int = 0,
    ) -> None:
        """Open the markets. Several markets form an exclusive event."""
        self._folder = folder
        self._names = count(1)
        self.driver = VenueDriver(step_ns=begin_ns or step_ns)
        self.driver.step_ns = step_ns
        self.execute(c.Configure(38, conversion_fee_bps))
        for number, chosen in ((ME, mode), (MAKER, AccountMode.HOLD)):
            self.execute(c.AccountOpen(address_of(number), key_of(number), chosen))
            self.execute(c.Deposit(number, 10_000 * USDC, number))
        kind = EventKind.EXCLUSIVE if markets > 1 else EventKind.INDEPENDENT
        self.execute(c.EventCreate(exclusive=kind))
        for _ in range(markets):
            self.execute(c.MarketCreate(1, taker_fee_bps=taker_fee_bps))
        for market in range(1, markets + 1):
            self.execute(c.MarketOpen(market))

    def execute(self, command: c.Command) -> None:
        """Execute a command, which must succeed."""
        self.driver.execute(command)

    def next_name(self) -> int:
        """Return a client order ID that was not used yet."""
        return next(self._names)

    def trade(
        self, intent: Intent, shares: int, price: float, *, market: int = 1, account: int = ME
    ) -> None:
        """Have an account trade against a matching order of the market maker."""
        other = {
            Intent.BUY_YES: Intent.BUY_NO,
            Intent.BUY_NO: Intent.BUY_YES,
            Intent.SELL_YES: Intent.BUY_YES,
            Intent.SELL_NO: Intent.BUY_NO,
        }[intent]
        own = round(price * 10_000)
        is_same = (intent in {Intent.BUY_YES, Intent.SELL_YES}) == (other == Intent.BUY_YES)
        lots = shares * SHARE
        maker_price = own if is_same else 10_000 - own
        self.execute(c.Place(MAKER, market, other, maker_price, lots, next(self._names)))
        self.execute(c.Place(account, market, intent, own, lots, next(self._names)))

    def history(self, address: str | Path = "") -> History:
        """Record everything that is not recorded yet, and return the history."""
        database = open_database(address or self._folder / "history.db")
        writer = HistoryWriter(database)
        venue = Venue(self.driver.genesis)
        new = b""
        for index, group in self.driver.log:
            venue.apply(index, group)
            if index > writer.positions[VENUE].complete_index:
                new += venue.events
        frames = feeds_of(new)
        writer.write(frames, dict.fromkeys(frames, venue.log_index))
        return History(database)
