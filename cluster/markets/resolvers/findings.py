"""The result of a market by its rule, with evidence that is the same for every resolver."""

import json
from decimal import Decimal
from typing import NamedTuple

from quorumbook.cluster.markets.model import Rule, evidence_hash
from quorumbook.cluster.markets.resolvers.reading import Reading, number_text
from quorumbook.cluster.markets.source import JsonAddress, Simulated, parse_source
from quorumbook.cluster.output.times import at_text
from quorumbook.node.domain.units import PRICE_SCALE


class Finding(NamedTuple):
    """What YES pays, and the text that says why."""

    price: int
    text: str

    @property
    def evidence(self) -> bytes:
        """The hash that is attested."""
        return evidence_hash(self.text)


def find_result(rule: Rule, end: Reading, start: Reading | None) -> Finding:
    """Return the result. `start` is the reading at the rule's start, if it has no threshold.

    Attestations agree only if their texts are equal. So the text has no raw answer, no time of a
    request, and nothing that resolvers may set differently, such as the depth.
    """
    source = parse_source(rule.source)
    facts = {"source": source.label, "time": at_text(rule.end_ns), **end.facts}
    threshold = rule.above
    if threshold is None:
        assert start is not None
        threshold = start.value
        facts["start_time"] = at_text(rule.start_ns)
        facts |= {f"start_{name}": fact for name, fact in start.facts.items()}
    price = rule.tie_price if end.value == threshold else PRICE_SCALE * (end.value > threshold)
    facts |= {
        "value": number_text(end.value),
        "price_to_beat": number_text(threshold),
        "rule": f"YES pays 1 above the price to beat, 0 below, {_pays(rule.tie_price)} at it",
        "result": _pays(price),
    }
    if isinstance(source, JsonAddress):
        facts["field"] = source.value
    if isinstance(source, Simulated):
        facts["simulated"] = "yes"
    return Finding(price, json.dumps(facts, sort_keys=True, separators=(",", ":")))


def _pays(price: int) -> str:
    return number_text(Decimal(price) / PRICE_SCALE)
