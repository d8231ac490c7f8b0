"""Checks that each machine of a cluster has the keys that it needs, and no others."""

import shlex
from collections.abc import Iterator
from typing import Final

from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.key_transfer import transfer_command, waiting_nodes
from quorumbook.cluster.runtime.service.finding import Finding
from quorumbook.config.sealed_files import is_sealed
from quorumbook.node.tls.files import CLIENTS, FOLDER, PEERS

_CHECK: Final = "keys here"
_OF_THE_OPERATOR: Final = ("operator.key", "authority/authority.pem")


def check_key_placement(deployment: Deployment) -> Iterator[Finding]:
    """Yield the findings for one machine of several."""
    problems = list(_problems(deployment))
    yield from problems or [Finding(_CHECK, "ok", "this machine has no key of another one")]


def _problems(deployment: Deployment) -> Iterator[Finding]:
    root = deployment.root
    copies = [
        str(file)
        for member in deployment.members_elsewhere()
        for name in (PEERS, CLIENTS)
        if (file := deployment.folder(member.number) / FOLDER / name).exists()
    ]
    if copies:
        found = "this machine has private TLS keys of nodes on other machines"
        yield Finding(_CHECK, "warning", found, f"`rm {shlex.join(copies)}`")
    for number in waiting_nodes(deployment):
        found = f"node {number} has not got its keys since the last rotation"
        yield Finding(_CHECK, "warning", found, f"`{transfer_command(deployment, number)}`")
    secrets = (root / name for name in ("authority/authority.pem", "backup.key"))
    is_plain = (one.exists() and not is_sealed(one) for one in secrets)
    if (root / "agreement.json").exists() and any(is_plain):
        found = "this operator's folder has secrets that are not encrypted"
        yield Finding(_CHECK, "warning", found, "`quorumbook safe write`")
    if not deployment.numbers_here():
        return
    if any(root.glob("web-*/web.toml")) and any(root.glob("settler-*/settler.toml")):
        found = "a web process, which faces the internet, runs beside a node and its signer"
        yield Finding(_CHECK, "warning", found, "move it to a machine without a node")
    if misplaced := [name for name in _OF_THE_OPERATOR if (root / name).exists()]:
        found = f"a node runs beside {' and '.join(misplaced)}"
        yield Finding(_CHECK, "warning", found, "move that to a machine without a node")
    elif not deployment.key_file("stopper").exists():
        advice = (
            "`quorumbook keys init stopper`, then on the operator's machine "
            "`quorumbook keys grant PUBLIC_KEY stopper`"
        )
        yield Finding(_CHECK, "warning", "no key here can stop trading in an emergency", advice)
