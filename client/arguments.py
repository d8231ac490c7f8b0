"""Checks arguments before anything is sent, and says which values are allowed.

An argument that passes can still break a rule of the exchange, which then rejects the command.
"""

import re
from annotationlib import Format, get_annotations
from collections.abc import Awaitable, Callable, Coroutine, Iterable
from dataclasses import is_dataclass
from datetime import datetime
from decimal import Decimal
from enum import IntEnum
from functools import cache, wraps
from inspect import iscoroutinefunction
from typing import Any, NamedTuple, SupportsIndex

from quorumbook.client.errors import ArgumentError
from quorumbook.node.domain import terms
from quorumbook.node.domain.commands import MAX_SLOT
from quorumbook.node.domain.identifiers import (
    ADDRESS_SIZE,
    CLUSTER_ID_SIZE,
    EVIDENCE_SIZE,
    NAME_SIZE,
    OUTCOMES_SIZE,
    PUBLIC_KEY_SIZE,
    RULES_HASH_SIZE,
)
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.rights import Rights
from quorumbook.node.domain.vault_commands import CHAIN_SIGNATURE_SIZE, CHAIN_VALUE_SIZE
from quorumbook.node.protocol.command_encoders import AGENT_ENTRIES

_UNWRAPPED: set[object] = set()

_CHOICES: dict[str, type[IntEnum]] = {
    one.__name__: one
    for one in (
        terms.AccountMode,
        terms.DeclineReason,
        terms.FeeShape,
        terms.Intent,
        terms.LegResult,
        terms.PauseLevel,
        terms.PauseScope,
        terms.Role,
        terms.Scope,
        terms.SelfTrade,
        terms.Side,
        terms.StopReason,
        terms.TimeInForce,
        Limit,
        Rights,
    )
}
_SIZES = {
    "address": ADDRESS_SIZE,
    "broker": PUBLIC_KEY_SIZE,
    "cluster_id": CLUSTER_ID_SIZE,
    "digest": CHAIN_VALUE_SIZE,
    "entry_hash": CHAIN_VALUE_SIZE,
    "evidence": EVIDENCE_SIZE,
    "fee_owner": ADDRESS_SIZE,
    "owner": ADDRESS_SIZE,
    "text_hash": RULES_HASH_SIZE,
    "public_key": PUBLIC_KEY_SIZE,
    "rules_hash": RULES_HASH_SIZE,
    "signature": CHAIN_SIGNATURE_SIZE,
    "value": CHAIN_VALUE_SIZE,
    "vault": ADDRESS_SIZE,
}
"""In bytes."""
_UNITS = {
    "lots": 'hundredths of a share; or write shares="5"',
    "micro_usdc": "micro-USDC",
}
_EXACT = {
    "Price": "a whole number of units of 0.0001 USDC",
    "Money": "a whole number of micro-USDC",
    "Shares": "a whole number",
}
"""What an integer means where text or a decimal says it in USDC or shares."""
_WIDE = frozenset(
    {
        *("after", "cap", "chain_id", "client_order_id", "cursor", "exposure", "final", "index"),
        *("log_index", "lots", "micro_usdc", "min_lots", "min_value", "new_client_order_id"),
        *("order_id", "order_lots", "order_value", "position_lots", "posted", "replaces", "safe"),
        *("sequence", "spend", "value", "withdrawal", "collateral", "maker_budget", "liquidity"),
        *(
            "amount",
            "nonce",
            "transfer.number",
            "activate_kill_switch.reference",
            "lift_kill_switch.reference",
        ),
    }
)
"""Numbers of 64 bits, as times are; the others have 32."""
_NARROW = {"slot": MAX_SLOT, "vault_revision": (1 << 15) - 1}
"""The largest values of numbers that have less room."""
_SIGNED = frozenset({"begins_at_ns"})
_NO_TIME = frozenset({"NaTType", "NoneType"})
"""What a table has for an order that does not expire."""


_OR_TEXT = "or a decimal number as text"


class Rule(NamedTuple):
    """The allowed values of an argument: a test, and the same in words."""

    holds: Callable[[Any], bool]
    allowed: str
    usual: tuple[Any, int, int] = (None, 0, 0)
    """A type, and the least and the most of it that pass: most values need no call of `holds`."""

    def check(self, name: str, value: object) -> None:
        """Raise ArgumentError unless `value` may be the argument `name`."""
        if not self.holds(value):
            is_exact = isinstance(value, float) and self.allowed.endswith(_OR_TEXT)
            advice = f'exact: write {name}="{value:.10g}"' if is_exact else self.allowed
            raise ArgumentError(name, value, advice)

    def accepted(self, name: str, value: Any) -> Any:  # noqa: ANN401
        """Return `value`, or what it means if it comes from a table. Raises ArgumentError."""
        if self.holds(value):
            return value
        kind, meant = self.usual[0], None
        if isinstance(value, SupportsIndex) and not isinstance(value, int):  # One of NumPy's.
            meant = int(value)
        elif isinstance(value, str) and kind in _CHOICES.values() and value.islower():
            meant = kind.__members__.get(value.upper())
        elif name.partition(" ")[0] == "expiry_ns" and type(value).__name__ in _NO_TIME:
            meant = 0
        elif (
            isinstance(value, datetime) and value.tzinfo and name.partition(" ")[0].endswith("_ns")
        ):
            meant = round(value.timestamp() * 10**6) * 1_000
        if meant is None or not self.holds(meant):
            self.check(name, value)
        return meant


_OUTCOMES = 8 * OUTCOMES_SIZE
ORDINAL = Rule(
    lambda value: isinstance(value, int) and 0 <= value < _OUTCOMES,
    f"an outcome's place in its event, from 0 to {_OUTCOMES - 1}",
)


def checked[Checked: type](commands: Checked) -> Checked:
    """Make every public coroutine of a class check its arguments first."""
    for name, method in list(vars(commands).items()):
        if iscoroutinefunction(method) and not name.startswith("_") and method not in _UNWRAPPED:
            setattr(commands, name, _checked(method))
    return commands


def checks_itself[Method: Callable[..., object]](method: Method) -> Method:
    """Have `checked` leave a method as it is, which saves a coroutine. See `acceptor_of`."""
    _UNWRAPPED.add(method)
    return method


def acceptor_of(method: Callable[..., object]) -> Callable[..., Iterable[Any]]:
    """Return a function that checks some arguments of a method by name, and returns them."""
    rules = _rules_of_method(method)

    def check(**named: Any) -> Iterable[Any]:  # noqa: ANN401
        for name, value in named.items():
            kind, least, most = rules[name].usual
            if type(value) is not kind or not least <= value <= most:
                named[name] = rules[name].accepted(name, value)
        return named.values()

    return check


def annotation_texts(annotated: Callable[..., object]) -> dict[str, str]:
    """Return the annotations of a function's arguments, or of a record's fields, as text.

    Their values would not do, because an alias such as `MarketId` decides the rule. Only the text
    of a named tuple's field has the name of a module, which is left out.
    """
    texts = get_annotations(annotated, format=Format.STRING)
    return {
        name: re.sub(r"\w{1,64}\.", "", text) for name, text in texts.items() if name != "return"
    }


def _rules_of_method(method: Callable[..., object]) -> dict[str, Rule]:
    return {
        name: rule_of(name, annotation, method.__name__)
        for name, annotation in annotation_texts(method).items()
    }


def _checked[Result](
    method: Callable[..., Awaitable[Result]],
) -> Callable[..., Coroutine[Any, Any, Result]]:
    rules = _rules_of_method(method)
    in_order = list(rules)
    count = len(in_order)
    usual = {name: rule.usual for name, rule in rules.items()}
    usual_in_order = list(usual.values())

    @wraps(method)
    async def looking(self: object, *values: Any, **named: Any) -> Result:  # noqa: ANN401
        # Python itself says what is no argument at all.
        place = 0
        for value in values[:count]:
            kind, least, most = usual_in_order[place]
            if type(value) is not kind or not least <= value <= most:
                meant = rules[in_order[place]].accepted(in_order[place], value)
                values = (*values[:place], meant, *values[place + 1 :])
            place += 1  # noqa: SIM113 - faster than enumerate()
        if not named:
            return await method(self, *values)
        for name, value in named.items():
            if name in usual:
                kind, least, most = usual[name]
                if type(value) is not kind or not least <= value <= most:
                    named[name] = rules[name].accepted(name, value)
        return await method(self, *values, **named)

    return looking


def check_fields(record: object, kind: type, name: str = "") -> None:
    """Raise ArgumentError unless `record` is of `kind` and each field has an allowed value."""
    check_kind(record, kind, name)
    for field, rule in _rules_of(kind).items():
        value = getattr(record, field)
        usual, least, most = rule.usual
        if type(value) is not usual or not least <= value <= most:
            label = f"{field} of {name}" if name else field
            if is_dataclass(record):
                object.__setattr__(record, field, rule.accepted(label, value))
            else:
                rule.check(label, value)


def check_kind(record: object, kind: type, name: str) -> None:
    """Raise ArgumentError unless `record` is of `kind`."""
    if not isinstance(record, kind):
        raise ArgumentError(name, record, f"a {kind.__name__}")


@cache
def _rules_of(kind: type) -> dict[str, Rule]:
    return {
        field: rule_of(field, annotation)
        for field, annotation in annotation_texts(kind).items()
        if not annotation.startswith("InitVar")
    }


def rule_of(name: str, annotation: str, method: str = "") -> Rule:
    """Return the rule for the argument `name` of `method`, from its name and annotation."""
    kind, _, none = annotation.partition(" | ")
    rule = _rule(name, kind, is_wide=not _WIDE.isdisjoint({name, f"{method}.{name}"}))
    if not none:
        return rule
    return Rule(
        lambda value: value is None or rule.holds(value), f"{rule.allowed}, or None", rule.usual
    )


def _rule(name: str, kind: str, *, is_wide: bool) -> Rule:
    if kind in _EXACT:
        whole = _rule(name, "int", is_wide=is_wide)
        return Rule(
            lambda value: whole.holds(value) or isinstance(value, str | Decimal),
            f"{_EXACT[kind]}, {_OR_TEXT}",
            whole.usual,
        )
    if kind in {"MarketId", "EventId"}:
        number = _rule(name, "int", is_wide=False)
        return Rule(
            lambda value: number.holds(value) or _is_name(value),
            f"{number.allowed}, or a name",
            number.usual,
        )
    if kind == "int":
        most = (1 << (63 if is_wide or name.endswith("_ns") else 31)) - 1
        most = _NARROW.get(name, most)
        most -= name == "after"  # What follows has a number, too.
        least = -1 - most if name in _SIGNED else 0
        unit = f" ({_UNITS[name]})" if name in _UNITS else ""
        return Rule(
            lambda value: isinstance(value, int) and least <= value <= most,
            f"a whole number from {least} to {most}{unit}",
            (int, least, most),
        )
    if kind == "bytes":
        size = _SIZES[name]
        return Rule(lambda value: isinstance(value, bytes) and len(value) == size, f"{size} bytes")
    if kind == "str" and name == "key":
        return Rule(lambda value: isinstance(value, str) and bool(value), "a text")
    if kind == "str":
        return Rule(_is_name, f"a text of at most {NAME_SIZE} bytes in UTF-8")
    if kind == "bool" and name == "wait":  # Another number would be meant as seconds.
        return Rule(lambda value: isinstance(value, int) and value in {0, 1}, "True or False")
    if kind == "bool":
        return Rule(lambda value: isinstance(value, int), "True or False")
    if kind in _CHOICES:
        choice = _CHOICES[kind]
        return Rule(
            lambda value: isinstance(value, int) and value in choice.__members__.values(),
            f"a {kind}: {', '.join(choice.__members__)}",
            (choice, min(choice), max(choice)),
        )
    if kind == "tuple[int, ...]":
        return Rule(
            lambda value: (
                isinstance(value, tuple)
                and len(value) <= AGENT_ENTRIES
                and all(isinstance(one, int) and 0 <= one < 1 << 31 for one in value)
            ),
            f"a tuple of at most {AGENT_ENTRIES} whole numbers",
        )
    if kind.startswith("Iterable"):
        return Rule(lambda value: isinstance(value, Iterable), "a list or the like")
    return Rule(lambda _: True, kind)  # A record, whose fields are looked at one by one.


def _is_name(value: object) -> bool:
    try:
        return isinstance(value, str) and len(value.encode()) <= NAME_SIZE
    except UnicodeEncodeError:
        return False
