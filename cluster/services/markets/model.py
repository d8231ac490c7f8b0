"""What a markets file says. Times are in ns, prices in units of 0.0001, money in micro-USDC."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Final

from blake3 import blake3

from quorumbook.cluster.runtime.catalogue.lines import LINES_SUFFIX, Line, line_of
from quorumbook.cluster.runtime.catalogue.price_ranges import PriceRange
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

HOUR_NS: Final = 3_600 * NANOSECONDS_PER_SECOND
SHORT_NS: Final = HOUR_NS
"""In a market that lasts no longer, a trader who is a second ahead takes much of a subsidy."""
SHORT_DELAY_NS: Final = 1_250_000_000
"""The taker delay that prevents it."""


class MarketsFileError(DeploymentError):
    """A markets file cannot be used; the message names the line and the column."""


class ExternalIdError(MarketsFileError):
    """An external ID belongs to something else than a row describes."""


@dataclass(frozen=True, slots=True)
class Place:
    """Where a row or a series stands in its file."""

    file: str = ""
    line: int = 0
    lines: Mapping[str, int] = field(default_factory=dict)
    """In TOML, each column has a line of its own."""

    def of(self, column: str) -> str:
        """Return the place of a cell as messages name it."""
        return f"{self.file}, line {self.lines.get(column, self.line)}, column {column}"

    def error(self, column: str, reason: str) -> MarketsFileError:
        """Return the error for a cell."""
        return MarketsFileError(f"{self.of(column)}: {reason}")

    def conflict(self, column: str, reason: str) -> ExternalIdError:
        """Return the error for a cell whose ID is taken."""
        return ExternalIdError(f"{self.of(column)}: {reason}")


@dataclass(frozen=True, slots=True)
class Texts:
    """What the catalogue shows besides the title."""

    category: str = ""
    description: str = ""
    rules: str = ""
    source: str = ""
    source_url: str = ""
    picture: str = ""
    """An absolute path, or an address."""


@dataclass(frozen=True, slots=True)
class Terms:
    """How a market trades and resolves."""

    tick: int = 100
    taker_fee_bps: int = 0
    maker_fee_bps: int = 0
    challenge_ns: int = HOUR_NS
    quorum: int = 0
    """How many resolvers must agree; 0 for the exchange's limit."""
    price: int | None = None
    """Where the market maker starts."""
    liquidity: int = 0
    """The most that the market maker may lose; with 0 it stays away."""
    is_challenge_given: bool = field(default=False, compare=False)
    """If not, the exchange's own window counts where that is longer."""
    taker_delay_ns: int = 0
    min_lots: int = 0
    """The smallest order; 0 for no minimum."""
    min_value: int = 0
    """The smallest value of an order that trades at once; 0 for no minimum."""
    is_minimum_given: bool = field(default=False, compare=False)
    """If not, a market with real money gets the usual smallest order."""


@dataclass(frozen=True, slots=True)
class Rule:
    """YES wins if the source's value at `end_ns` is above the threshold, and NO if it is below."""

    source: Mapping[str, object]
    above: Decimal | None
    """The threshold. With None, it is the source's value at `start_ns`."""
    tie_price: int
    """What YES pays if the value equals the threshold."""
    start_ns: int
    end_ns: int
    is_tie_given: bool = False
    """Whether the file names `ties`."""
    has_safeguards: bool = False
    """Whether the market was sold with the terms of `safeguards.py`."""
    give_up_ns: int = 0
    """So long after its end, a market without a value pays half. With 0, an operator decides."""
    earlier_end_ns: int = field(default=0, compare=False)
    """The end with which a period was sold without safeguards; see `Series.end`."""
    below: Decimal | None = None
    """With it, YES wins from `above` up to this value, which belongs to the next range."""

    @property
    def range(self) -> PriceRange | None:
        """The prices at which YES wins, if it is one range of several."""
        if self.above is None or self.below is None:
            return None
        return PriceRange(self.above, self.below)


@dataclass(frozen=True, slots=True)
class Period:
    """One period of a series."""

    series: str
    start_ns: int
    end_ns: int
    is_ladder: bool = False
    """Whether its markets are created only when it opens, around the price at that time."""


@dataclass(frozen=True, slots=True)
class Match:
    """What a market of a `[[matches]]` table is about."""

    table: str
    id: str
    """The provider's."""
    outcome: str
    """Who must win, or the code of a line."""
    deadline_ns: int
    """The match counts if it starts by then."""
    teams: tuple[str, str]
    """Digests of the home and the away team, as they were listed."""
    rule: str
    sides: tuple[str, ...] = ()
    """The names of YES and NO, if they are the teams."""
    names: tuple[str, ...] = field(default=(), compare=False)
    """Of the home and the away team."""
    names_digest: str = ""
    chances: tuple[int, ...] = ()
    """Of the home and the away team in percent, by the odds when it was listed."""
    listing: int = 1
    """A match that was paid as not played is listed again when it gets a new date."""
    has_old_wording: bool = False
    """Whether it has the rules of release 0.7.0, which name neither sides nor make-up games."""

    @property
    def line(self) -> Line | None:
        """The spread, total or map that it is about, if any."""
        return line_of(self.outcome)

    @property
    def event_name(self) -> str:
        """The name of its event in the log."""
        return self.winner_event_name + LINES_SUFFIX * bool(self.line)

    @property
    def winner_event_name(self) -> str:
        """That of the event on who wins the match."""
        return f"{self.table} #{self.id}" + f"/{self.listing}" * (self.listing > 1)


@dataclass(frozen=True, slots=True)
class MarketPlan:
    """A market as it should be. A time of 0 is none."""

    name: str
    """Its name in the log, by which it is found within its event."""
    title: str
    terms: Terms = Terms()
    opens_ns: int = 0
    closes_ns: int = 0
    starts_ns: int = 0
    texts: Texts = Texts()
    rule: Rule | None = None
    """None if no resolver reads a source for it."""
    place: Place = field(default_factory=Place, compare=False)
    match: Match | None = None
    spans: Mapping[str, str] = field(default_factory=dict, compare=False)
    """The times that count from the reading of the file, such as "in 30d", by column."""
    lacks_line: bool = field(default=True, compare=False)
    """Whether the rules still need the sentences that name the threshold and the tie."""
    omitted: frozenset[str] = field(default=frozenset(), compare=False)
    """The columns that its row leaves open, of those whose default is chosen at the listing."""
    external_id: str = ""
    """If it has one, that identifies it among all markets."""

    def taker_delay_ns(self, now_ns: int) -> int:
        """Return the delay with which it is listed now. A short market with a maker needs one."""
        is_short = 0 < self.closes_ns - max(self.opens_ns, now_ns) <= SHORT_NS
        if "taker_delay" in self.omitted and self.terms.liquidity and is_short:
            return SHORT_DELAY_NS
        return self.terms.taker_delay_ns


@dataclass(frozen=True, slots=True)
class EventPlan:
    """An event as it should be."""

    name: str
    """Its name in the log, by which it is found."""
    title: str
    exclusive: bool
    markets: tuple[MarketPlan, ...]
    texts: Texts = Texts()
    period: Period | None = None
    spares: tuple[MarketPlan, ...] = ()
    """The places for late teams. They have no title, and their names are not in the log."""
    external_id: str = ""
    """If it has one, it is found by that, and its title may be that of other events too."""
    fingerprint: str = ""
    """A digest of the request of a program, which may repeat that request but not change it."""

    @property
    def identity(self) -> tuple[str, str]:
        """What tells it from the other events of a file."""
        return name_key(self.name), self.external_id

    @property
    def with_spares(self) -> tuple[MarketPlan, ...]:
        """Its markets, and then its spare places."""
        return (*self.markets, *self.spares)


def evidence_hash(text: str) -> bytes:
    """Return what stands in the log for the evidence of a result."""
    return blake3(text.encode()).digest()
