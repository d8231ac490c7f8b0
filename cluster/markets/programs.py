"""Finds the scheduler, the resolvers and the market maker of a cluster on this machine."""

from collections.abc import Iterable
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import Final, NamedTuple

import orjson
from blake3 import blake3

from quorumbook.cluster.local.deployment import LOCAL_HOST
from quorumbook.cluster.local.process_table import tcp_ports
from quorumbook.cluster.local.side_processes import OF_MARKETS, found
from quorumbook.cluster.local.status import TIMEOUT_SECONDS
from quorumbook.cluster.output.failure import DeploymentError

CREATOR: Final = "creator"
"""The name of the key with which markets are imported and scheduled."""
RECORD: Final = "markets.json"


class MarketsProgram(NamedTuple):
    """A program that `up --markets` has started."""

    name: str
    process: int | None
    health: str


def remembered_file(root: Path) -> Path | None:
    """Return the markets file with which a cluster was last started."""
    try:
        return Path(orjson.loads((root / RECORD).read_bytes())["file"])
    except FileNotFoundError:
        return None


def record_of(path: Path) -> bytes:
    """Return the record for a file as it is now; nothing if it cannot be read."""
    try:
        return orjson.dumps({"file": str(path), "hash": blake3(path.read_bytes()).hexdigest()})
    except OSError:
        return b""


def is_remembered(root: Path, record: bytes) -> bool:
    """Return whether a cluster's programs were last started with that record."""
    return (root / RECORD).exists() and (root / RECORD).read_bytes() == record


def require_unedited_file(root: Path) -> None:
    """Raise DeploymentError if restarted programs would read edits that `up` has not checked."""
    path = remembered_file(root)
    if path and any(found(root, OF_MARKETS).values()) and not is_remembered(root, record_of(path)):
        raise DeploymentError(
            f"{path} has changed since its programs were started: run `quorumbook up` first, which "
            "checks the edits, or restore the file"
        )


def find_programs(root: Path, patterns: Iterable[str] = OF_MARKETS) -> list[MarketsProgram]:
    """Return the programs, also those that are stopped, with what each says about itself."""
    return [
        MarketsProgram(name, process, _health(process) if process else "stopped")
        for name, process in found(root, patterns).items()
    ]


def _health(process: int) -> str:
    listening, _ = tcp_ports(process)
    for port in listening:
        try:
            with closing(HTTPConnection(LOCAL_HOST, port, timeout=TIMEOUT_SECONDS)) as connection:
                connection.request("GET", "/readyz")
                text = connection.getresponse().read().decode(errors="replace").strip()
                # A settler of 12dd9f1 answers every path with its metrics.
                return "unknown: it runs an older version" if text.startswith("# HELP") else text
        except (OSError, HTTPException):
            continue
    return "no answer"
