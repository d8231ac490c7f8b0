"""The reference of programs and ports, from the table of programs."""

from collections.abc import Iterator
from typing import Final

from generators.markup import markdown_table
from quorumbook.cluster.operations.deploy.programs import (
    BACKUP_DUMP,
    BACKUP_TRIAL,
    DESK,
    EXPORTER,
    PROGRAMS,
    ProgramKind,
)
from quorumbook.cluster.operations.machines.units import OF_A_MACHINE, unit_name
from quorumbook.cluster.runtime.local.deployment import DEFAULT_BASE_PORT

_HEAD: Final = ("program", "command", "folder", "role of its key", "port", "health check", "unit")


def programs() -> Iterator[str]:
    """Yield all programs that have a process or a unit."""
    for title, kinds in (
        ("The exchange's programs", PROGRAMS),
        ("Programs that look after a server", (*OF_A_MACHINE, BACKUP_TRIAL, BACKUP_DUMP)),
    ):
        yield from (f"## {title}", markdown_table(_HEAD, map(_row, kinds)))


def _row(kind: ProgramKind) -> tuple[str, ...]:
    port, health = "", kind.checked_by and f"that of its {kind.checked_by}"
    if kind.port is not None:
        port = str(kind.port_of(DEFAULT_BASE_PORT))
        port += f", {kind.port_of(DEFAULT_BASE_PORT, 2)}, ..." if kind.port_step else ""
        port += f" (unit: {kind.unit_port})" if kind.unit_port.isdecimal() else ""
        health = f"`{kind.health}`" if kind.health else "the port is open"
    start = kind.command.partition(" --")[0].replace("{chain}", "devchain")
    start += " --follow" * (kind is EXPORTER) + " --api" * (kind is DESK)
    return (
        f"[{kind.title}{' N' * kind.is_numbered}](../{kind.page})",
        f"`{start.format(n='N', markets='FILE', data='DATA')}`",
        kind.folder and f"`{kind.folder.format(n='N')}`",
        kind.role,
        port,
        health,
        "" if kind.unit is None else f"`{unit_name(kind, 'N')}`",
    )
