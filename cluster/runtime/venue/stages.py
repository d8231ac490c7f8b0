"""The stage of each outcome, which every page, answer and valuation takes from here.

A market's state does not tell it: a halted market may wait for a note, for a second signature, or
for the end of a challenge window, and a proposed winner's rivals have no proposal of their own.
"""

from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from enum import StrEnum
from functools import partial
from typing import Final, NamedTuple

from quorumbook.client.pipelining import each
from quorumbook.client.queries import Queries
from quorumbook.client.record_types.key_records import VoteRecord
from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.venue.results import signed_markets
from quorumbook.node.domain.terms import MarketState, ResolutionStage
from quorumbook.node.domain.units import PRICE_SCALE

TRADING_STATES: Final = frozenset({MarketState.OPEN, MarketState.AUCTION, MarketState.UNCROSSING})
_STOPPED: Final = frozenset({MarketState.HALTED, MarketState.CLOSED})
_SETTLED: Final = frozenset({MarketState.RESOLVED, MarketState.VOIDED})


class Stage(StrEnum):
    """How far an outcome is on its way to a payout."""

    TRADING = "trading"
    PAUSED = "paused"
    """It does not trade, and has no result: it is new, halted or closed."""
    SIGNED = "signed"
    """A result waits for a second person. Which one stays private."""
    PROPOSED = "proposed"
    OUT = "out"
    """It is proposed to lose, whichever of its rivals wins."""
    DISPUTED = "disputed"
    FINAL = "final"


class Standing(NamedTuple):
    """An outcome's stage, and the result that it has there."""

    stage: Stage
    price: int | None = None
    """What YES pays by the final, the proposed or the disputed result."""
    resolution: ResolutionRecord | None = None
    """The pending result: its own, or that of the winner."""
    follows_winner: bool = False
    """Whether it loses only because a rival wins."""

    @property
    def counted_price(self) -> int | None:
        """What YES counts as; None without a result, or with a disputed one."""
        return None if self.stage is Stage.DISPUTED else self.price


def standings(
    markets: Sequence[MarketRecord],
    resolutions: Mapping[int, ResolutionRecord],
    signed: Collection[int],
    *,
    is_exclusive: bool,
) -> dict[int, Standing]:
    """Return the standing of each market. Of an exclusive event, `markets` must have all."""
    found = {
        market.number: _own_standing(market, resolutions.get(market.number), signed)
        for market in markets
    }
    if not is_exclusive:
        return found
    winner = next((own for own in found.values() if own.price == PRICE_SCALE), None)
    has_payout = any(own.price for own in found.values())
    for number, own in found.items():
        # Rules 9 do not mark an elimination. There, it is a 0 while no rival is to be paid.
        is_out = own.resolution and own.price == 0 and (own.resolution.eliminated or not has_payout)
        if is_out and own.stage is Stage.PROPOSED:
            found[number] = own._replace(stage=Stage.OUT)
        elif winner and own.stage in {Stage.PAUSED, Stage.SIGNED}:
            stage = Stage.DISPUTED if winner.stage is Stage.DISPUTED else Stage.PROPOSED
            found[number] = Standing(stage, 0, winner.resolution, follows_winner=True)
    return found


def _own_standing(
    market: MarketRecord, resolution: ResolutionRecord | None, signed: Collection[int]
) -> Standing:
    if market.state in _SETTLED:
        return Standing(Stage.FINAL, market.price)
    if market.state in TRADING_STATES:
        return Standing(Stage.TRADING)
    if resolution is None or resolution.stage == ResolutionStage.ATTESTING:
        return Standing(Stage.SIGNED if market.number in signed else Stage.PAUSED)
    is_disputed = resolution.stage == ResolutionStage.DISPUTED
    return Standing(Stage.DISPUTED if is_disputed else Stage.PROPOSED, resolution.price, resolution)


async def read_standings(
    queries: Queries,
    markets: Sequence[MarketRecord],
    read_votes: Callable[[], Awaitable[Sequence[VoteRecord]]] | None,
    *,
    is_exclusive: bool,
    linearizable: bool = True,
) -> dict[int, Standing]:
    """Ask for the results of the markets that have stopped trading. Raises ClientError.

    Without `read_votes`, a signed outcome counts as paused, which gives it the same value.
    """
    stopped = [market.number for market in markets if market.state in _STOPPED]
    # The votes come first: a confirmation in between then shows as a proposal, and not as a pause.
    signed = signed_markets(await read_votes(), markets) if stopped and read_votes else ()
    found = await each(partial(queries.resolution, linearizable=linearizable), stopped)
    resolutions = {resolution.market: resolution for resolution in found if resolution}
    return standings(markets, resolutions, signed, is_exclusive=is_exclusive)
