"""Whether every server of a launched exchange runs this release, and all its programs work."""

import time
from collections.abc import Iterator
from typing import Final

from quorumbook.cluster.operations.launch.upkeep.delivery import statuses_of
from quorumbook.cluster.operations.machines.units import REPORTER
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.runtime.output.visible_text import visible
from quorumbook.node.domain.entries import NEWEST_RULES

_RECENT_SECONDS: Final = 300
"""A timer renews each server's report every minute."""


def servers_obstacles(file: ExchangeFile) -> Iterator[str]:
    """Yield a sentence for each server that is silent, old or unhealthy."""
    statuses = statuses_of(file, file.hosts.all)
    for host in file.hosts.all:
        if (status := statuses.get(host)) is None:
            yield f"{host} does not answer at port {REPORTER.port_of(file.base_port)}"
        elif status.newest_rules < NEWEST_RULES:
            yield f"{host} runs an older release"
        elif time.time() - status.synced_at > _RECENT_SECONDS:
            yield f"`machine sync` has not run lately on {host}"
        elif troubles := [*status.unready, *status.failed]:
            names = visible(", ".join(troubles))
            yield f"{host} has trouble with {names}, which `quorumbook doctor` there explains"
