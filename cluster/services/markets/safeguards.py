"""The terms that end a market whose source decides nothing, and which markets have them.

Markets that were sold without these terms keep theirs. The log tells them apart: the key with which
a market is created has a digest of its rule. So every resolver knows a market's terms, and notices
an edited rule, without the catalogue.

The digest notices mistakes. It does not stop whoever can edit the files of a quorum of resolvers.
"""

from collections.abc import Collection
from dataclasses import replace
from decimal import Decimal
from typing import Final

from quorumbook.client.market_rules import KeyWithDetail, key_number
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan, Rule
from quorumbook.cluster.services.markets.second_source import second_table
from quorumbook.cluster.services.markets.source import give_up_ns, is_simulated, parse_source
from quorumbook.config.json_text import encode_json
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

HALF: Final = PRICE_SCALE // 2
TIE_WORDS: Final = {0: "NO wins", PRICE_SCALE: "YES wins", HALF: "both sides pay 0.50"}
_UNITS: Final = (("day", 86_400), ("hour", 3_600), ("minute", 60), ("second", 1))


def safeguarded(rule: Rule, *, is_exclusive: bool = False) -> Rule:
    """Return a rule as new markets have it.

    The outcomes of an exclusive event must add up to 1, so they cannot each pay half.
    """
    gives_up = not is_exclusive and rule.below is None and not is_simulated(rule.source)
    return replace(rule, has_safeguards=True, give_up_ns=give_up_ns(rule.source) * gives_up)


def pays_half_if_unmoved(rule: Rule) -> bool:
    """Return whether the same update of the source at both ends pays half."""
    return bool(rule.give_up_ns) and rule.above is None and not rule.is_tie_given


def with_safeguards(
    event: EventPlan, names: Collection[str] | None = None, without_line: Collection[str] = ()
) -> EventPlan:
    """Return an event in which the markets with these names, or all, have and state the terms.

    Those in `without_line` were listed before rules named the threshold and the tie.
    """
    markets = tuple(
        _stated(market, is_exclusive=event.exclusive, names_line=market.name not in without_line)
        if names is None or market.name in names
        else market
        for market in event.markets
    )
    # The page shows a text that the event and its markets share only once.
    pairs = zip(event.markets, markets, strict=True)
    shared = {new.texts.rules for old, new in pairs if old.texts.rules == event.texts.rules}
    rules = shared.pop() if len(shared) == 1 and event.texts.rules else event.texts.rules
    return replace(event, markets=markets, texts=replace(event.texts, rules=rules))


def sold_rules(event: EventPlan, market: MarketPlan, *, names_line: bool) -> str:
    """Return the rules of one market with the terms."""
    return _stated(market, is_exclusive=event.exclusive, names_line=names_line).texts.rules


def _line_words(rule: Rule) -> str:
    if prices := rule.range:
        low, high = (f"{bound.normalize():,f}" for bound in prices)
        limits = [f"at least {low}"] * prices.low.is_finite()
        limits += [f"below {high}"] * prices.high.is_finite()
        return (
            f"YES wins if the source's value is {' and '.join(limits)}, and NO wins otherwise. The "
            "value is not rounded. Exactly one range wins. If the source never has a valid value, "
            "the operator decides."
        )
    tie = TIE_WORDS[rule.tie_price]
    if rule.above is None:
        return (
            "YES wins if the source's value at the end is above its value at the start, and NO "
            f"wins if it is below. If they are equal, {tie}."
        )
    line = f"{rule.above.normalize():,f}"
    return (
        f"YES wins if the source's value is above {line}, and NO wins if it is below. If it is "
        f"exactly {line}, {tie}."
    )


def _stated(market: MarketPlan, *, is_exclusive: bool, names_line: bool) -> MarketPlan:
    if market.rule is None:
        return market
    rule, sentences = safeguarded(market.rule, is_exclusive=is_exclusive), []
    if names_line and market.lacks_line:
        sentences.append(_line_words(rule))
    if pays_half_if_unmoved(rule):
        sentences.append(
            "A source that has not moved decides nothing: if it has the same round or update at "
            "the start and at the end, both sides pay 0.50."
        )
    if rule.give_up_ns:
        sentences.append(
            "If the source can never have a valid value for a time that counts, or still has none "
            f"{span_words(rule.give_up_ns)} after the close, both sides pay 0.50."
        )
    if second := second_table(rule.source):
        otherwise = "both sides pay 0.50" if rule.give_up_ns else "the operator decides"
        when = f" {span_words(rule.give_up_ns)} after the close" if rule.give_up_ns else ""
        sentences.append(
            f"A result counts only if {parse_source(second).label} gives it too, by its own "
            f"values. If the two do not agree{when}, {otherwise}."
        )
    rules = "\n\n".join(filter(None, (market.texts.rules, " ".join(sentences))))
    return replace(market, rule=rule, texts=replace(market.texts, rules=rules))


def span_words(span_ns: int) -> str:
    """Return a duration of whole seconds, such as `7 days`."""
    seconds = span_ns // NANOSECONDS_PER_SECOND
    name, unit = next((name, unit) for name, unit in _UNITS if not seconds % unit)
    return f"{seconds // unit} {name}{'s' * (seconds != unit)}"


def rule_columns(rule: Rule) -> dict[str, str]:
    """Return what decides a market's result, by the columns of a file.

    The log has a digest of this for each market, so its form must never change.
    """
    source = parse_source(rule.source)
    columns = {
        "source": source.identity,
        "above": "" if rule.above is None else f"{rule.above.normalize():f}",
        "ties": f"{Decimal(rule.tie_price) / PRICE_SCALE:f}",
        "starts": at_text(rule.start_ns) if rule.above is None else "",
        "closes": at_text(rule.end_ns),
    }
    if prices := rule.range:
        columns["ranges"] = prices.code
    if rule.has_safeguards and not is_simulated(rule.source):
        columns["source"] += f"{source.checks} for {span_words(give_up_ns(rule.source))}"
        if rule.above is None and not rule.is_tie_given:
            columns["ties"] += " by default"
    if second := second_table(rule.source):
        other = parse_source(second)
        columns["source"] += f" and also {other.identity}{other.checks}"
    return columns


def key_with_rule(event: str, market: str, rule: Rule) -> str:
    """Return the key with which a new market is created, from the names in the log."""
    key = KeyWithDetail(_plain_key(event, market))
    key.detail = encode_json(rule_columns(safeguarded(rule))).decode()
    return key


def is_sold_with(key: int, event: str, market: str) -> bool:
    """Return whether the key of a market in the log says that it has the safeguards."""
    plain = key_number(_plain_key(event, market))
    return key != plain and key >> 32 == plain >> 32


def _plain_key(event: str, market: str) -> str:
    return f"{name_key(event)}\n{name_key(market)}"
