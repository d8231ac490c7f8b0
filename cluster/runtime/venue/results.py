"""What the log says about results that are not final: which are proposed, and which are signed."""

from collections import defaultdict
from collections.abc import Iterable
from typing import Final

from quorumbook.client.record_types.key_records import VoteRecord
from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.runtime.venue.votes import fields_of, number_in
from quorumbook.node.domain import commands
from quorumbook.node.domain.event_results import listed_markets
from quorumbook.node.domain.event_steps import parts_of
from quorumbook.node.domain.terms import ResolutionStage

_OF_ONE_MARKET: Final = frozenset(
    {commands.PROPOSE, commands.DECIDE, commands.MARKET_RESOLVE, commands.MARKET_VOID}
)


def proposed_price(found: ResolutionRecord | None) -> int | None:
    """Return the price that is proposed or disputed; None before any proposal."""
    return None if found is None or found.stage == ResolutionStage.ATTESTING else found.price


def signed_markets(votes: Iterable[VoteRecord], markets: Iterable[MarketRecord]) -> set[int]:
    """Return those of some markets to which a waiting vote gives a result."""
    by_event = defaultdict[int, list[int]](list)
    for market in markets:
        if market.state not in RESOLVED:
            by_event[market.event].append(market.number)
    signed: set[int] = set()
    for vote in votes:
        for kind, body in parts_of(vote.command, vote.body[: vote.length]):
            fields = fields_of(kind, body)
            if kind in {commands.EVENT_PROPOSE, commands.EVENT_RESOLVE}:
                signed.update(by_event.get(number_in(fields["event"]), ()))
            elif kind == commands.MARKETS_PROPOSE:
                signed.update(listed_markets(fields["markets"]))
            elif kind in _OF_ONE_MARKET:
                signed.add(number_in(fields["market"]))
    return signed & {number for numbers in by_event.values() for number in numbers}
