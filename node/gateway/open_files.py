"""How many clients the process has open files for: the node's own needs come first.

A node that runs out of them cannot write its journal or its next snapshot, and stops.
"""

import resource
import sys
from typing import Final

import msgspec
import structlog

from quorumbook.config import NodeConfig
from quorumbook.node.gateway.gateway_limits import GatewayLimits

RESERVED: Final = 160
"""Never for clients: journal, snapshots and copies of them, logs, audit, peers, connections at the
peer port that have not authenticated (64) and the HTTP page (16). A busy leader has some 40."""
_LEAST_CONNECTIONS: Final = 32

log = structlog.get_logger("gateway")


class TooFewFilesError(OSError):
    """The process may not open as many files as a node needs."""


def open_files_limit() -> int:
    """Return how many files this process may open, after raising the limit as far as allowed."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    if soft != hard:
        try:
            resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
            soft = hard
        except OSError, ValueError:
            log.info("open_files_not_raised", soft=soft, hard=hard)
    return sys.maxsize if soft == resource.RLIM_INFINITY else soft


def within_open_files(config: NodeConfig) -> NodeConfig:
    """Return `config` with no more connections than the process can open files for.

    Raises TooFewFilesError if almost no client could connect.
    """
    limit = open_files_limit()
    room = limit - RESERVED - GatewayLimits().connections_reserved
    if room < _LEAST_CONNECTIONS:
        least = limit - room + _LEAST_CONNECTIONS
        raise TooFewFilesError(
            f"this process may have {limit} open files, and a node needs at least {least}: "
            "raise the limit (`ulimit -n`, LimitNOFILE of systemd, `--ulimit nofile` of Docker)"
        )
    if room >= config.gateway.connections:
        return config
    log.warning(
        "connections_limited",
        connections=room,
        wanted=config.gateway.connections,
        open_files=limit,
    )
    gateway = msgspec.structs.replace(config.gateway, connections=room)
    return msgspec.structs.replace(config, gateway=gateway)
