"""Annotations of answers that make the OpenAPI document more exact, for generated clients."""

from collections.abc import Iterable
from typing import Annotated

from msgspec import Meta

from quorumbook.cluster.runtime.venue.stages import Stage
from quorumbook.node.domain.terms import EventKind, MarketState


def one_of(names: Iterable[str]) -> Meta:
    """Return the annotation of a text in an answer. Unlike Literal, it takes names from an enum."""
    return Meta(extra_json_schema={"enum": [one.lower() for one in names]})


def row_of(description: str, *kinds: str | tuple[str, ...]) -> Meta:
    """Return the annotation of a list in which each place has its own JSON type, or its choices.

    The list keeps its `items`, for generators that do not know `prefixItems`.
    """
    places = {
        "prefixItems": [
            {"type": one} if isinstance(one, str) else {"enum": list(one)} for one in kinds
        ]
    }
    size = len(kinds)
    return Meta(min_length=size, max_length=size, description=description, extra_json_schema=places)


StateName = Annotated[str, one_of(MarketState.__members__)]
StageName = Annotated[str, one_of(Stage)]
KindName = Annotated[str, one_of(EventKind.__members__)]
SideName = Annotated[str, one_of(("buy", "sell"))]
