"""Hides a node's keys from programs that face the internet on the same machine.

New exchanges cannot place them there, but those of version 0.5.0 could. The units hide single key
files, which become visible again when they are replaced, as certificates are. These drop-ins hide
whole folders instead, and show only the node's public files.
"""

from typing import Final

from quorumbook.cluster.operations.deploy.programs import MAKER, NODE, RESOLVER, SCHEDULER, WEB
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.releases.services import numbers_of, program_of
from quorumbook.config.durable_files import write_whole

DROP_IN: Final = "hide-node.conf"
_EXPOSED: Final = (WEB, SCHEDULER, RESOLVER, MAKER)
"""The claimer's unit hides the whole data folder."""
_HEAD: Final = """\
# Written by Quorumbook, because this program faces the internet and runs beside a node.
[Service]
InaccessiblePaths=-/var/lib/quorumbook/backup.key -/var/lib/quorumbook/keys/stopper.key
"""
_OF_A_NODE: Final = """\
InaccessiblePaths=-/var/lib/quorumbook/settler-{number}
TemporaryFileSystem={node}:ro
BindReadOnlyPaths={node}/node.toml {node}/genesis.bin
BindReadOnlyPaths=-{node}/members.toml -{node}/tls/authorities.pem
"""


def exposed_units(machine: Machine) -> list[str]:
    """Return the units that face the internet, if the machine also has a node."""
    units = machine.units if numbers_of(NODE, machine.units) else []
    return [unit for unit in units if program_of(unit)[0] in _EXPOSED]


def hide_nodes(machine: Machine) -> None:
    """Write a drop-in for each of these units. It takes effect when the unit starts."""
    text = _HEAD + "".join(
        _OF_A_NODE.format(number=number, node=f"/var/lib/quorumbook/node-{number}")
        for number in numbers_of(NODE, machine.units)
    )
    for unit in exposed_units(machine):
        folder = machine.root / f"etc/systemd/system/{unit}.service.d"
        folder.mkdir(parents=True, exist_ok=True)
        write_whole(folder / DROP_IN, text.encode(), 0o644)
