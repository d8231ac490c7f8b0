"""The key `second` of a source: another source, which must give the same result."""

from collections.abc import Mapping
from dataclasses import replace

from quorumbook.cluster.services.markets.model import Rule
from quorumbook.cluster.services.markets.source import (
    JsonAddress,
    Source,
    check_source,
    parse_source,
    server_of,
    source_in_use,
)


def second_table(table: Mapping[str, object]) -> Mapping[str, object] | None:
    """Return the second source of a checked table, if it has one."""
    second = table.get("second")
    return second if isinstance(second, Mapping) else None


def second_rule(rule: Rule) -> Rule | None:
    """Return the same rule with only the second source, if it has one."""
    second = second_table(rule.source)
    return replace(rule, source=second) if second else None


def check_second(table: Mapping[str, object], *, needs_start: bool) -> None:
    """Raise ValueError if a second source cannot be read, or is the first one again."""
    if "second" not in table:
        return
    second = second_table(table)
    if second is None or second.keys() & {"second", "give_up", "stream", "simulated"}:
        raise ValueError("`second` is a json or chainlink source without second, give_up or stream")
    try:
        check_source(second, needs_start=needs_start)
    except ValueError as error:
        raise ValueError(f"`second`: {error}") from error
    if any(_origin(read(table)) == _origin(read(second)) for read in (parse_source, source_in_use)):
        raise ValueError("`second` is the same server or feed, so it is not another source")


def _origin(source: Source) -> str:
    return server_of(source.url) if isinstance(source, JsonAddress) else source.identity
