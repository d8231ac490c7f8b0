"""Reads what a launched exchange has, as far as one operator's computer can see it."""

import time
from collections.abc import Mapping
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.operations.launch import signed_settings
from quorumbook.cluster.operations.launch.changes.unfinished import Unfinished, read_unfinished
from quorumbook.cluster.operations.launch.letters import Progress, saved_progress
from quorumbook.cluster.operations.launch.safes import (
    AGREEMENT,
    FINISHED,
    PUBLIC_FILE,
    Safe,
    files_in,
)
from quorumbook.cluster.operations.launch.settings import markets_of
from quorumbook.cluster.operations.launch.upkeep import delivery
from quorumbook.cluster.operations.launch.upkeep.reporter import SILENT_SECONDS_MAX, Status
from quorumbook.cluster.operations.reconcile.exchange_log import LogState, observe_log
from quorumbook.cluster.operations.reconcile.scheduled_markets import count_unlisted
from quorumbook.cluster.operations.reconcile.steps import Unknown
from quorumbook.cluster.runtime.output.failure import DeploymentError

_PUBLIC: Final = (AGREEMENT, PUBLIC_FILE, FINISHED, signed_settings.FILE)
_SILENT: Final = Unknown("it does not answer")
_NOT_SYNCED: Final = Unknown("its `quorumbook machine sync` has not run for 15 minutes")


class Observed(NamedTuple):
    """What the exchange has."""

    own: Safe
    """The public files of the operator's folder: the agreement and the signed settings."""
    last: Progress | None
    """The last change that this operator has led."""
    unfinished: Unfinished
    log: LogState | Unknown
    servers: Mapping[str, Status | Unknown]
    """What each has found at its last sync."""
    unlisted_markets: int | Unknown


def observe(data: Path, *, has_key: bool = True) -> Observed:
    """Read an operator's folder, ask nodes and servers, and change nothing.

    Only the last change is encrypted for the operator's key, so `has_key=False` leaves it out.
    """
    own, last = Safe(files_in(data, *_PUBLIC), data), saved_progress(data) if has_key else None
    log, hosts = observe_log(data, own.agreement.maker), own.file.hosts.all
    statuses = delivery.statuses_of(own.file, hosts)
    return Observed(
        own,
        last if last and last.agreement.proposal.only_hosts else None,
        read_unfinished(data),
        log,
        {host: _if_recent(statuses.get(host)) for host in hosts},
        _unlisted_markets(data, own, log),
    )


def _if_recent(status: Status | None) -> Status | Unknown:
    if status is None:
        return _SILENT
    return _NOT_SYNCED if time.time() - status.synced_at > SILENT_SECONDS_MAX else status


def _unlisted_markets(data: Path, own: Safe, log: LogState | Unknown) -> int | Unknown:
    try:
        markets = markets_of(own.agreement.proposal)
    except DeploymentError as error:
        return Unknown(str(error))
    if markets is None:
        return 0
    return log if isinstance(log, Unknown) else count_unlisted(data, markets)
