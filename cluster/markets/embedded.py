"""The programs of a markets file, for a cluster on this machine.

DATA/markets.json   the path of the file, and the hash of what the running programs have read
DATA/keys/          creator.key, with which markets are imported and scheduled
DATA/scheduler/     the scheduler's log; resolvers and the market maker have such folders, too
"""

from collections.abc import Callable
from contextlib import closing
from typing import Final

import orjson
from blake3 import blake3

from quorumbook.client import Client
from quorumbook.client.history.location import history_address
from quorumbook.cluster.local.deployment import LOCAL_HOST, PORTS_PER_NODE, Deployment, ensure_key
from quorumbook.cluster.local.secret_files import replace
from quorumbook.cluster.local.side_processes import (
    OF_MARKETS,
    SideProcess,
    found,
    start,
    stop_side_processes,
)
from quorumbook.cluster.markets.file import MarketsFile
from quorumbook.cluster.markets.importing import plan_import, run_import
from quorumbook.cluster.markets.programs import CREATOR, RECORD
from quorumbook.cluster.markets.texts import CatalogueAccess
from quorumbook.cluster.venue.clients import read, trade
from quorumbook.cluster.venue.roles import grant_role, require_rules
from quorumbook.node.domain.terms import Role

_METRICS_PORT: Final = 6
"""From the cluster's base port."""


def start_markets(
    deployment: Deployment, file: MarketsFile, progress: Callable[[str], None]
) -> list[str]:
    """Import a file and start its programs; return what to tell the user. Somebody must lead."""
    root = deployment.root
    read(root, lambda client: require_rules(client, "a markets file"))
    grant_role(root, Role.CREATOR, bytes(ensure_key(deployment.key_file(CREATOR)).verify_key))

    async def work(client: Client) -> list[str]:
        with closing(CatalogueAccess(history_address(root))) as catalogue:
            planned = await plan_import(client, file, catalogue)
            summary = planned.summary("created")
            await run_import(client, planned, catalogue, progress)
        return [*(f"note: {one}" for one in planned.notes), f"{file.path.name}: {summary}"]

    lines = trade(root, work, CREATOR)
    record = orjson.dumps(
        {"file": str(file.path), "hash": blake3(file.path.read_bytes()).hexdigest()}
    )
    if not (root / RECORD).exists() or (root / RECORD).read_bytes() != record:
        stop_side_processes(root, found(root, OF_MARKETS))  # They read the file only once.
        replace(root / RECORD, record)
    if file.series:
        port = deployment.members[0].client_port - PORTS_PER_NODE + _METRICS_PORT
        words = ("series", "run", str(file.path), "--metrics", f"{LOCAL_HOST}:{port}")
        start(SideProcess(root / "scheduler", (*words, "--data", str(root), "--json")))
    return lines
