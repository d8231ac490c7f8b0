"""Shows what late entries did, and who gains by them."""

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from quorumbook.cluster.runtime.output.console import price, shares, usdc
from quorumbook.node.domain.terms import Intent
from quorumbook.node.domain.units import PRICE_SCALE

if TYPE_CHECKING:
    from quorumbook.node.confirmation.late_effects import Effect
    from quorumbook.node.confirmation.late_entries import LateReport


def late_dict(report: LateReport) -> dict[str, Any]:
    """Return the report for programs. Money is in micro-USDC."""
    return {**report._asdict(), "effects": [one._asdict() for one in report.effects]}


def late_lines(report: LateReport) -> Iterator[str]:
    """Yield the report for people."""
    yield f"The late entries from index {report.first_index} to {report.last_index} have:"
    yield from (
        f"  market {one.market}: account {one.account} {_text(one)}" for one in report.effects
    )
    if report.effect_count > len(report.effects):
        yield f"  {report.effect_count - len(report.effects)} more changes to orders"
    yield from (f"  {one}, which no limit covers" for one in report.unbounded)
    if report.value:
        yield (
            f"Hindsight on these orders can gain up to {usdc(report.value)} USDC. This node has "
            f"{usdc(report.room)} USDC left of `quorumbook config late-limit`."
        )


def _text(effect: Effect) -> str:
    size = shares(effect.lots)
    if not effect.intent:
        return f"{effect.what} orders for {size} shares"
    verb, outcome = Intent(effect.intent).name.split("_")
    trade = f"{size} {outcome} at {price(effect.price)}"
    if effect.what != "filled":
        return f"offered to {verb.lower()} {trade}"
    if verb == "BUY":
        gain = (PRICE_SCALE - effect.price) * effect.lots
        return f"bought {trade}, and gains {usdc(gain)} USDC if {outcome} wins"
    return f"sold {trade}, and gains {usdc(effect.price * effect.lots)} USDC if {outcome} loses"
