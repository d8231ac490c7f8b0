"""A settler on a machine that has neither backups nor a stopper's key."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

from quorumbook.client import Client
from quorumbook.client.errors import KeyFileError
from quorumbook.cluster.runtime.chain.watched_chain import WatchedChain
from quorumbook.cluster.services.settlement.settler.backup_wait import BackupFolders, BackupWait
from quorumbook.cluster.services.settlement.settler.root_verifier import Resources
from quorumbook.cluster.services.settlement.settler.settler import (
    Settler,
    SettlerMachine,
    SettlerSettings,
)
from quorumbook.cluster.services.settlement.settler.stopper import Stopper
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient
from quorumbook.cluster.services.settlement.signers.signers import Signer


def _without_key() -> Client:
    raise KeyFileError("this machine has no stopper's key")


def plain_settler(
    chain: WatchedChain,
    exchange: VenueClient,
    keys: Sequence[Signer],
    resources: Resources | None = None,
    **settings: Any,
) -> Settler:
    """Return the whole settler. `settings` are those of `SettlerSettings`."""
    backups = BackupWait(BackupFolders(Path()), limit_s=0)
    machine = SettlerMachine(resources or Resources(), backups, Stopper(_without_key))
    return Settler(chain, exchange, keys, machine, SettlerSettings(**settings))
