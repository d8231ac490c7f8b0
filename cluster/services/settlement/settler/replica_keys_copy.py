"""Keeps the replica keys in the settler's folder, too.

A node that has lost its own folder takes them from there. Otherwise it would believe the leader's
first snapshot, and the settler would sign what follows from it.
"""

import asyncio
from pathlib import Path
from typing import Final

import structlog

from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.node.confirmation.replica_keys import FILE, encode_replica_keys
from quorumbook.node.confirmation.saved import read_saved

_EVERY_S: Final = 2.0
_log = structlog.get_logger()


async def keep_replica_keys(node: Path, settler: Path) -> None:
    """Copy them from the node's folder whenever they change, until cancelled."""
    trouble = ""
    while True:
        try:
            await asyncio.to_thread(_copy, node, settler / FILE)
        except (OSError, ValueError) as error:
            if str(error) != trouble:
                _log.warning("replica_keys_not_saved", reason=str(error))
            trouble = str(error)
        await asyncio.sleep(_EVERY_S)


def _copy(node: Path, file: Path) -> None:
    saved = read_saved(node)
    if saved is not None and saved.replicas:
        content = encode_replica_keys((one.public_key for one in saved.replicas), saved.restore)
        if not file.exists() or file.read_bytes() != content:
            replace(file, content)
