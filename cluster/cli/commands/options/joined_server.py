"""Whether a command runs on a server that has joined an exchange, and what runs there."""

import os
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Final

from quorumbook.cluster.runtime.local.deployment import holds_cluster
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.service.finding import Finding
from quorumbook.config import ConfigError

if TYPE_CHECKING:
    from quorumbook.cluster.operations.launch.machine import Machine
    from quorumbook.cluster.operations.launch.system.units import UnitState
    from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile

_HOST: Final = Path("/etc/quorumbook/host")
_DATA: Final = Path("/var/lib/quorumbook")
"""Both are as in `launch.machine`, which is slow to import."""
_MISTAKES: Final = (DeploymentError, ConfigError, OSError, ValueError)


def is_joined_server(data: Path) -> bool:
    """Return whether this is one, and `data` is not the folder of some other cluster."""
    # Unlike Path.exists, this is false in a folder that the user may not open.
    return os.path.exists(_HOST) and (data.resolve() == _DATA.resolve() or not holds_cluster(data))  # noqa: PTH110


def refuse_joined_server(data: Path) -> None:
    """Raise DeploymentError for a server's data folder, whose programs belong to systemd."""
    if is_joined_server(data) and data.resolve() == _DATA.resolve():
        raise DeploymentError(
            f"{data} belongs to a launched server. To change the exchange, give `quorumbook apply` "
            "an operator's folder, such as --data ~/exchange"
        )


def units_here(data: Path) -> list[UnitState]:
    """Return all units of a joined server; none elsewhere, or for another user than root."""
    if os.geteuid() or not is_joined_server(data):
        return []
    from quorumbook.cluster.operations.launch.system.units import unit_states

    try:
        return unit_states(*_this_server())
    except _MISTAKES as error:  # In an outage, the nodes' states matter more.
        print_lines(f"warning: the units cannot be listed: {reason_of(error)}", err=True)
        return []


def findings_here(data: Path) -> Iterator[Finding]:
    """Yield what `doctor` finds on a joined server; nothing elsewhere."""
    if not is_joined_server(data):
        return
    if os.geteuid():
        yield Finding("units", "warning", "only root can check them", "run this as root")
        return
    from quorumbook.cluster.operations.launch.system.findings import server_findings
    from quorumbook.cluster.operations.launch.upkeep.reporter import read_status

    try:
        machine, file, upkeep = _this_server()
    except _MISTAKES as error:
        yield Finding("units", "error", f"cannot be checked: {reason_of(error)}", "repair that")
    else:
        yield from server_findings(machine, file, upkeep, read_status(machine.reported).failed)


def _this_server() -> tuple[Machine, ExchangeFile, list[str]]:
    from quorumbook.cluster.operations.launch.machine import Machine
    from quorumbook.cluster.operations.launch.upkeep.configuring import upkeep_units
    from quorumbook.cluster.operations.public_file.exchange_file import FILE, read_exchange

    machine = Machine()
    file = read_exchange(machine.settings / FILE)
    return machine, file, upkeep_units(machine, file)
