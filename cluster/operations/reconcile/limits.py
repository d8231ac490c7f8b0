"""Compares the limits in the log with those of a file, and knows which way a limit is looser."""

from collections.abc import Mapping
from typing import Final

from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.reconcile.steps import SetLimit
from quorumbook.cluster.runtime.local.deployment import genesis_limits
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC

type Limits = Mapping[str, int]
LATE_LIMIT: Final = "late_limit"
OPEN_PARLAYS: Final = "open_parlays"
_RATE: Final = "rate_refill"
_TIGHTER_IF_LOWER: Final = frozenset(
    {
        *("open_orders_per_account", "positions_per_account", "lots_per_order", "deposit_amount"),
        *("fee_bps", "subaccounts_per_owner", "withdrawals_per_account", "agents_per_account"),
        *("order_groups_per_account", "agent_sessions_per_owner", "wallet_keys_per_owner"),
        *("sessions_per_key", "fills_per_order", _RATE, "rate_burst", LATE_LIMIT, OPEN_PARLAYS),
    }
)
_TIGHTER_IF_HIGHER: Final = frozenset(
    {
        *("challenge_seconds", "resolver_quorum", "resume_seconds"),
        *("rate_cost_place", "rate_cost_amend", "rate_cost_cancel"),
    }
)


def limits_in(file: ExchangeFile, defaults: Limits | None = None) -> dict[str, int]:
    """Return all limits of a new exchange from a file, in the units of the log.

    `defaults` count for those that the file leaves out.
    """
    values = genesis_limits(file.profile, {**(defaults or {}), **file.limits})
    limits = {limit.name.lower(): values[limit] for limit in Limit}
    if file.release and file.has_vault:  # Only a launch sets it.
        limits[LATE_LIMIT] = file.late_limit * MICRO_USDC_PER_USDC
    if file.parlays:
        limits[OPEN_PARLAYS] = file.open_parlays
    return limits


def tightens(name: str, found: int, wanted: int) -> bool:
    """Return whether a change of a limit certainly allows less.

    No change of the remaining limits does. An emergency may have needed more room for accounts or
    markets as well as less, and smaller batches as well as larger ones.
    """
    if name == _RATE and 0 in {found, wanted}:  # 0 stands for no rate limit.
        return found == 0
    return (name in _TIGHTER_IF_LOWER and wanted < found) or (
        name in _TIGHTER_IF_HIGHER and wanted > found
    )


def limit_steps(found: Limits, recorded: Limits, wanted: Limits) -> list[SetLimit]:
    """Return a step for each limit that is `found` with another value than is `wanted`.

    `recorded` has those of the file that was applied last. A limit that differs from it was set by
    hand, or by an `apply` that did not finish.
    """
    steps = []
    for name, value in wanted.items():
        if found.get(name, value) == value:
            continue
        is_by_hand = found[name] != recorded.get(name, 0)
        needs_consent = is_by_hand and not tightens(name, found[name], value)
        old, new = (usdc(one) if name == LATE_LIMIT else one for one in (found[name], value))
        line = f"{name} is {old} in the log, and becomes {new}."
        if needs_consent:
            line = (
                f"{name} is {old} in the log, and {new} in the file. It may have been set in an "
                f"emergency, so it stays unless you agree, or add `--undo {name}`."
            )
        steps.append(SetLimit([line], name, found[name], value, needs_consent))
    return steps
