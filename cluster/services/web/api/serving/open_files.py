"""How many connections the process has open files for. Its own needs come first."""

import errno
import resource
from contextlib import suppress
from typing import Final

import structlog

from quorumbook.cluster.services.web.api.serving.http_protocol import REFUSED_MAX

RESERVED: Final = REFUSED_MAX + 192
"""Also for the connections to nodes, the database and the chain, and for logs."""
_CONNECTIONS_MIN: Final = 10
_log = structlog.get_logger()


def connections_allowed(wanted: int) -> int:
    """Raise the limit of open files as far as permitted; return how many connections fit.

    Raises OSError if almost none do.
    """
    _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    with suppress(OSError, ValueError):
        resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
    limit, _ = resource.getrlimit(resource.RLIMIT_NOFILE)
    if limit == resource.RLIM_INFINITY or limit - RESERVED >= wanted:
        return wanted
    advice = "raise the limit (`ulimit -n`, LimitNOFILE of systemd, `--ulimit nofile` of Docker)"
    if limit - RESERVED < _CONNECTIONS_MIN:
        message = f"this process may open {limit} files, and needs {RESERVED + _CONNECTIONS_MIN}"
        raise OSError(errno.EMFILE, f"{message}: {advice}")
    allowed = limit - RESERVED
    _log.warning(
        "connections_limited", connections=allowed, wanted=wanted, open_files=limit, advice=advice
    )
    return allowed
