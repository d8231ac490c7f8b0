"""The final score or price behind a result. The catalogue keeps it with the evidence, for good."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Annotated, Any, NamedTuple

import msgspec
from msgspec import Meta

from quorumbook.cluster.runtime.catalogue.tables import FinalScore


class Ending(NamedTuple):
    """What a source said at the end."""

    score: FinalScore | None = None
    value: str | None = None


class _PriceEvidence(msgspec.Struct):
    """Some of the facts that a resolver attests about a price."""

    source: str
    value: Annotated[str, Meta(pattern=r"^-?[0-9]{1,40}(\.[0-9]{1,40})?$")]
    result: str
    second_result: str | None = None


def endings_in(kept: Mapping[str, Any]) -> Iterator[tuple[int, Ending]]:
    """Yield each ending in a market's evidence, the oldest first, after the price of YES."""
    for one in kept.values():
        if one.get("score"):
            yield one["price"], Ending(score=msgspec.convert(one["score"], FinalScore))
            continue
        with suppress(msgspec.DecodeError, RecursionError):  # Staff write their evidence in words.
            facts = msgspec.json.decode(one["text"], type=_PriceEvidence)
            if facts.second_result in {None, facts.result}:  # Else neither value has decided.
                yield one["price"], Ending(value=facts.value)
