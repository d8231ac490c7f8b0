"""Limits `launch --add` and `launch --replace` to what their names say."""

from collections.abc import Collection
from typing import Final

from quorumbook.cluster.operations.deploy.programs import OF_MARKETS
from quorumbook.cluster.operations.launch.changes.planning import differing_keys
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.public_file.change_plans import Change, program_in
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile

MARKET_PROGRAMS: Final = frozenset(kind.name for kind in OF_MARKETS)
_HOSTS: Final = ("claimer", "payer", "audit", "scheduler", "maker", "resolvers")
KEYS: Final = ("markets", *(f"hosts.{name}" for name in _HOSTS))
"""What `--add` may change."""


def require_only(
    keys: Collection[str], old: ExchangeFile, new: ExchangeFile, option: str, *, moves_node: bool
) -> None:
    """Raise RefusedError if other keys differ. The file may name nodes that were moved by hand."""
    allowed = {*keys, *["hosts.nodes"] * (not moves_node)}
    if others := [name for name in differing_keys(old, new) if name not in allowed]:
        raise RefusedError(f"{option} alone cannot change {', '.join(others)}: use --change")


def require_addition(change: Change, nodes: Collection[str]) -> None:
    """Raise RefusedError unless a plan adds programs, and takes none away."""
    if lost := [p for host, parts in change.removed.items() if host not in nodes for p in parts]:
        raise RefusedError(f"the file removes or moves {', '.join(lost)}: use --change")
    names = {*map(program_in, change.new_programs)}
    if change.changes_markets and not names & MARKET_PROGRAMS:
        raise RefusedError(
            "the markets file has changed, but adds no program. Keep `markets` as it is, and move "
            "the edited markets file away: the agreed one then stays"
        )
