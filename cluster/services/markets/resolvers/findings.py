"""The result of a market by its rule, with evidence that is the same for every resolver."""

import json
from decimal import Decimal
from typing import NamedTuple

from quorumbook.cluster.runtime.catalogue.tables import FinalScore
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.markets.model import Rule, evidence_hash
from quorumbook.cluster.services.markets.resolvers.reading import (
    ContradictionError,
    Reading,
    number_text,
)
from quorumbook.cluster.services.markets.safeguards import HALF, pays_half_if_unmoved
from quorumbook.cluster.services.markets.source import (
    JsonAddress,
    Simulated,
    parse_source,
    repair_text,
    source_in_use,
)
from quorumbook.cluster.services.markets.sports.payouts import Payout
from quorumbook.node.domain.units import PRICE_SCALE


class Finding(NamedTuple):
    """What YES pays, and the text that says why."""

    price: int
    text: str
    score: FinalScore | None = None
    """Of a match, for display."""

    @property
    def evidence(self) -> bytes:
        """The hash that is attested."""
        return evidence_hash(self.text)


def find_result(rule: Rule, end: Reading, start: Reading | None) -> Finding:
    """Return the result. `start` is the reading at the rule's start, if it has no threshold.

    Attestations agree only if their texts are equal. So the text has no raw answer, no time of a
    request, and nothing that resolvers may set differently, such as the depth.
    """
    source = source_in_use(rule.source)
    facts = {"source": _source_text(rule), "time": at_text(rule.end_ns), **end.facts}
    if isinstance(source, JsonAddress):
        facts["field"] = source.value
    if isinstance(source, Simulated):
        facts["simulated"] = "yes"
    facts["value"] = number_text(end.value)
    if prices := rule.range:
        price = PRICE_SCALE * (prices.low <= end.value < prices.high)
        why = "YES pays 1 from the range's lower boundary on, and 0 from its upper one on"
        return _finding(price, facts | {"range": prices.title, "rule": why, "result": _pays(price)})
    threshold = rule.above
    if threshold is None:
        assert start is not None
        threshold = start.value
        facts["start_time"] = at_text(rule.start_ns)
        facts |= {f"start_{name}": fact for name, fact in start.facts.items()}
    price = rule.tie_price if end.value == threshold else PRICE_SCALE * (end.value > threshold)
    why = f"YES pays 1 above the price to beat, 0 below, {_pays(rule.tie_price)} at it"
    is_unmoved = start is not None and bool(end.update) and end.update == start.update
    if is_unmoved and end.value == threshold and pays_half_if_unmoved(rule):
        price, why = HALF, "both sides pay 0.5: the source has the same update for start and end"
    facts |= {
        "price_to_beat": number_text(threshold),
        "rule": why,
        "result": _pays(price),
    }
    return _finding(price, facts)


def agreed_result(rule: Rule, first: Finding, second: Finding, now_ns: int) -> Finding:
    """Return the result by two sources. Raises ContradictionError while they may still agree."""
    own, other = json.loads(first.text), json.loads(second.text)
    facts = own | {f"second_{name}": fact for name, fact in other.items() if name != "rule"}
    if first.price == second.price:
        return _finding(first.price, facts)
    if rule.give_up_ns and now_ns >= rule.end_ns + rule.give_up_ns:
        why = "both sides pay 0.5: the two sources do not agree"
        return _finding(HALF, facts | {"rule": why, "result": _pays(HALF)})
    said = (
        f"{one['source']} has {one['value']} against {one.get('range') or one['price_to_beat']}"
        for one in (own, other)
    )
    raise ContradictionError(f"the sources differ: {', and '.join(said)}")


def no_result(rule: Rule, reason: str) -> Finding:
    """Return the result of a market whose source has no value. All must give the same reason."""
    facts = {"source": _source_text(rule), "time": at_text(rule.end_ns), "result": _pays(HALF)}
    return _finding(HALF, facts | {"rule": f"both sides pay 0.5: {reason}"})


def match_finding(source: str, match: str, payout: Payout) -> Finding:
    """Return the result of a match. Its text has no score, which may change after the end."""
    facts = {"source": source, "match": match, "outcome": payout.reason}
    finding = _finding(payout.price, facts | {"result": _pays(payout.price)})
    return finding._replace(score=payout.score)


def _finding(price: int, facts: dict[str, str]) -> Finding:
    return Finding(price, json.dumps(facts, sort_keys=True, separators=(",", ":")))


def _source_text(rule: Rule) -> str:
    label, repair = parse_source(rule.source).label, repair_text(rule.source)
    return f"{label}, repaired: {repair}" if repair else label


def _pays(price: int) -> str:
    return number_text(Decimal(price) / PRICE_SCALE)
