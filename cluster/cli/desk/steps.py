"""The steps that the page can ask for, each with its plan. The page never sends a command."""

from collections.abc import Callable
from datetime import datetime
from typing import Annotated, ClassVar

import msgspec

from quorumbook.cluster.runtime.parsing.written_times import nanoseconds_of
from quorumbook.cluster.services.markets import cells
from quorumbook.cluster.services.markets.life import changes, results
from quorumbook.cluster.services.markets.life.actions import Action
from quorumbook.cluster.services.markets.life.office import Office, RefusedError
from quorumbook.node.domain.units import PRICE_SCALE

Number = Annotated[int, msgspec.Meta(gt=0, lt=2**31)]
_Points = Annotated[int, msgspec.Meta(ge=0, le=9_999)]
_Time = Annotated[datetime, msgspec.Meta(tz=True)]


class _Step(msgspec.Struct, tag_field="step", tag=str.lower, forbid_unknown_fields=True):
    """Markets are named as at the command line, such as `#12`."""

    only_stops: ClassVar[bool] = False
    """Whether it is signed even if its review has changed, so that no thief can hold it up."""
    event: Number


class Winner(_Step):
    """Gives or corrects the result of an event, or of a match with its lines."""

    winners: list[str]
    evidence: str
    score: tuple[_Points, _Points] | None = None
    lines: dict[Number, bool] = {}

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        return await results.plan_winner(
            office, self.event, self.winners, self.evidence, self.score, self.lines
        )


class Out(_Step):
    """Eliminates teams, and takes back wrong eliminations."""

    out: list[str]
    back: list[str]
    evidence: str

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        return await results.plan_elimination(
            office, self.event, self.out, self.evidence, self.back
        )


class Settle(_Step):
    """Gives some markets of an independent event a result."""

    markets: Annotated[list[str], msgspec.Meta(min_length=1)]
    price: Annotated[int, msgspec.Meta(ge=0, le=PRICE_SCALE)]
    evidence: str

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        return await results.plan_markets(
            office, self.event, self.markets, self.price, self.evidence
        )


class Void(_Step):
    """Ends an event without a winner."""

    evidence: str

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        return await results.plan_void(office, self.event, self.evidence)


class Withdraw(_Step):
    """Takes back results that are not final."""

    reason: str
    markets: list[str] = []

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        return await results.plan_withdrawal(office, self.event, self.reason, self.markets)


class Dispute(_Step):
    """Stops proposed results."""

    only_stops = True
    reason: str
    markets: list[str] = []

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        return await results.plan_dispute(office, self.event, self.reason, self.markets)


class Halt(_Step):
    """Stops trading for now."""

    only_stops = True
    markets: list[str] = []

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        return await changes.plan_halt(office, self.event, self.markets)


class Open(_Step):
    """Opens the halted markets, or else those that wait for their time."""

    only_halted: bool

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        return await changes.plan_opening(office, self.event, only_halted=self.only_halted)


class Close(_Step):
    """Ends trading for good."""

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        return await changes.plan_close(office, self.event)


class Note(_Step):
    """Clarifies the rules."""

    text: str
    market: str = ""

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        return await changes.plan_note(office, self.event, self.text, self.market)


class Postpone(_Step):
    """Moves the start or the close."""

    starts: _Time | None = None
    closes: _Time | None = None

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        starts_ns, closes_ns = _nanoseconds(self.starts), _nanoseconds(self.closes)
        return await changes.plan_postponement(
            office, self.event, starts_ns=starts_ns, closes_ns=closes_ns
        )


class Add(_Step):
    """Gives a spare place to a late team."""

    name: str
    price: str = ""

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        price = _read(cells.read_price, self.price) if self.price else 0
        return await changes.plan_late_team(office, self.event, self.name, price)


class Fund(_Step):
    """Lets the maker quote. Amounts and prices are written as in a markets file."""

    liquidity: str
    prices: dict[str, str] = {}

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        liquidity = _read(lambda text: cells.read_money(text, ""), self.liquidity)
        prices = {market: _read(cells.read_price, text) for market, text in self.prices.items()}
        return await changes.plan_funding(office, self.event, liquidity, prices)


class Maker(_Step):
    """Takes the maker out, or lets it back in."""

    paused: bool
    only_stops = True  # Or a thief who keeps changing a title could keep the maker in.

    async def plan(self, office: Office) -> Action:
        """Return its action."""
        return await changes.plan_maker_pause(office, self.event, paused=self.paused)


Step = (
    Winner
    | Out
    | Settle
    | Void
    | Withdraw
    | Dispute
    | Halt
    | Open
    | Close
    | Note
    | Postpone
    | Add
    | Fund
    | Maker
)


def _read(reader: Callable[[str], int], text: str) -> int:
    try:
        return reader(text)
    except ValueError as error:
        raise RefusedError(str(error)) from error


def _nanoseconds(moment: datetime | None) -> int:
    time_ns = nanoseconds_of(moment) if moment else 0
    if moment and not 0 < time_ns < 2**63:
        raise RefusedError(f"the year {moment.year} is out of range")
    return time_ns
