"""Creates the markets of the file that a launch or a change has given to the programs.

That needs only one operator's key, so the leader does it, as `up` does on one machine.
"""

import time
from collections.abc import Mapping
from contextlib import closing, suppress
from pathlib import Path
from typing import Final

from quorumbook.client.history.database import DatabaseError
from quorumbook.client.history.location import history_address
from quorumbook.cluster.operations.deploy.markets import import_rows, shut_removed
from quorumbook.cluster.operations.launch.messages import Proposal
from quorumbook.cluster.operations.launch.safes import write_files
from quorumbook.cluster.operations.launch.settings import MARKETS, scratch_in
from quorumbook.cluster.runtime.venue.clients import OPERATOR
from quorumbook.cluster.services.markets.file import MarketsFile, read_markets_file
from quorumbook.cluster.services.markets.texts import CatalogueAccess

_SCRATCH: Final = "agreed"
_TABLES_SECONDS: Final = 60


def preview_markets(data: Path, path: Path, agreed: Proposal) -> list[str]:
    """Return what the import of a changed markets file would do. Raises DeploymentError.

    Nobody is asked to approve a file that the import would refuse.
    """
    with scratch_in(data, _SCRATCH) as scratch:
        before = _read(agreed.markets, scratch)
        return import_rows(data, read_markets_file(path), before, OPERATOR, is_preview=True)


def create_markets(
    data: Path, folder: Path, agreed: Proposal, earlier: Mapping[str, bytes]
) -> list[str]:
    """Create what is missing, and return lines for the user. Raises DeploymentError, OSError.

    `folder` is that of the leader's public file. Only there are the pictures of single markets.
    """
    with scratch_in(data, _SCRATCH) as scratch:
        before, lines = _read(earlier, scratch / "earlier"), []
        file = _read(agreed.markets, scratch, (folder / agreed.file.markets).parent)
        if file:
            # Terms in the log let the maker go on quoting a row that is removed later. With real
            # money, whoever removes a row may want to end that risk.
            funds_maker = not agreed.file.has_real_money
            _await_tables(data)
            lines = import_rows(data, file, before, OPERATOR, funds_maker=funds_maker)
        return lines + shut_removed(data, file or MarketsFile(scratch), before, OPERATOR)


def _await_tables(data: Path) -> None:
    """Give web processes that have just started the time to create the catalogue's tables."""
    end = time.monotonic() + _TABLES_SECONDS
    while time.monotonic() < end:
        with suppress(DatabaseError), closing(CatalogueAccess(history_address(data))) as catalogue:
            catalogue.prepare()
            return
        time.sleep(1)


def _read(
    files: Mapping[str, bytes], scratch: Path, pictures: Path | None = None
) -> MarketsFile | None:
    write_files(scratch, files)
    name = next((name for name in MARKETS if name in files), None)
    return read_markets_file(scratch / name, is_in_use=True, folder=pictures) if name else None
