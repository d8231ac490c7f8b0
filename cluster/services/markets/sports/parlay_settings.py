"""The table `[parlays]` of the public file. A maker that runs without one has it in its markets."""

import re
from collections.abc import Callable, Iterator, Mapping
from decimal import Decimal
from typing import Any, Final, NamedTuple

from quorumbook.cluster.runtime.parsing.written_numbers import whole_number
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC

SIGNED_FILE: Final = "signed-parlays.toml"
"""On a launched server, this file beside the markets file has the public file's table."""
USDC_MAX: Final = 10**9 - 1
_DEFAULTS: Final = {
    "margin": "4%",
    "bet_payout": 500,
    "owner_payout": 1_000,
    "leg_payout": 2_500,
    "owner_parlays": 50,
    "open_parlays": 5_000,
    "match_loss": 0,
    "total_loss": 0,
}
"""They must never change, or the file of a running exchange would get another meaning."""
_AMOUNTS: Final = ("cash", "bet_payout", "owner_payout", "leg_payout", "match_loss", "total_loss")
_PERCENT_MAX: Final = 25


class ParlaySettings(NamedTuple):
    """What the house may risk. Money is in micro-USDC."""

    cash: int
    """What the maker moves to the house, in total. Losses are not replaced."""
    margin_bps: int
    bet_payout: int
    owner_payout: int
    leg_payout: int
    owner_parlays: int
    open_parlays: int
    match_loss: int = 0
    total_loss: int = 0
    """Each is 0 if there is no such limit."""


def _margin(value: object) -> str:
    found = re.fullmatch(r"\s*([0-9]{1,2}(?:\.[0-9]{1,2})?)\s*%\s*", str(value))
    if not found or not 1 <= Decimal(found[1]) <= _PERCENT_MAX:
        raise ValueError(f'write a percentage from "1%" to "{_PERCENT_MAX}%", in quotes')
    return f"{found[1]}%"


READERS: Final[Mapping[str, Callable[[object], object]]] = {
    "cash": whole_number(0, USDC_MAX),
    "margin": _margin,
    **dict.fromkeys(_AMOUNTS[1:], whole_number(2, USDC_MAX)),
    "owner_parlays": whole_number(1, 10**6),
    "open_parlays": whole_number(0, 10**6),
}
NO_CASH: Final = "it is missing: write the most that the house may lose"
IN_MARKETS_FILE: Final = "move [parlays] into exchange.toml, where `apply` can change it"
NO_ODDS: Final = "parlays need [[matches]] with `liquidity` and [matches.odds]"


def contradictions(table: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield each key that is missing or does not fit the others. All values have been read."""
    if "cash" not in table:
        yield "cash", NO_CASH
    for name in ("owner_payout", "leg_payout"):
        if table.get("bet_payout", 0) > (most := table.get(name, _DEFAULTS[name])):
            yield "bet_payout", f"it is above `{name}`, which is {most}: raise that too"


def parlay_settings(table: Mapping[str, object]) -> ParlaySettings:
    """Return what the table says. Raises ValueError, which names the key."""
    given: dict[str, Any] = {}
    for key, value in table.items():
        if key not in READERS:
            raise ValueError(f"there is no key {key!r}, only {', '.join(READERS)}")
        try:
            given[key] = READERS[key](value)
        except ValueError as error:
            raise ValueError(f"`{key}`: {error}") from None
    for key, reason in contradictions(given):
        raise ValueError(f"`{key}`: {reason}")
    found: dict[str, Any] = {**_DEFAULTS, **given}
    found["margin_bps"] = int(100 * Decimal(found.pop("margin").removesuffix("%")))
    return ParlaySettings(**found | {name: found[name] * MICRO_USDC_PER_USDC for name in _AMOUNTS})
