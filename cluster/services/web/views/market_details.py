"""What the views of a market are made from, beside its record and its ticker."""

from typing import Final, NamedTuple

from quorumbook.client.record_types.life_records import ResolutionRecord, TermsRecord, TimesRecord
from quorumbook.client.record_types.records import (
    RulesRecord,
)
from quorumbook.node.domain.terms import MarketState

CLOSED_STATES: Final = frozenset({MarketState.CLOSED, MarketState.RESOLVED, MarketState.VOIDED})


class Details(NamedTuple):
    """What is set for one market, and rarely changes."""

    rules: RulesRecord | None
    times: TimesRecord | None
    resolution: ResolutionRecord | None
    terms: TermsRecord | None = None
    taker_delay_ns: int = 0
