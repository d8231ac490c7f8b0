"""Finds the scheduler, the resolvers and the market maker of a cluster on this machine."""

from collections.abc import Iterable
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import Final, NamedTuple

import orjson

from quorumbook.cluster.local.deployment import LOCAL_HOST
from quorumbook.cluster.local.process_table import tcp_ports
from quorumbook.cluster.local.side_processes import OF_MARKETS, found
from quorumbook.cluster.local.status import TIMEOUT_SECONDS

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
                return connection.getresponse().read().decode(errors="replace").strip()
        except (OSError, HTTPException):
            continue
    return "no answer"
