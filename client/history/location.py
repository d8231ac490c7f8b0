"""Where a cluster keeps its history."""

import os
from pathlib import Path
from typing import Final

from quorumbook.config.sealed_files import read_unsealed

FOLDER: Final = "history"
ADDRESS_FILE: Final = "address"
DATABASE_FILE: Final = "history.db"
VARIABLE: Final = "QUORUMBOOK_HISTORY"


def history_address(data: Path) -> str:
    """Return the address of the database for the cluster in the folder `data`.

    QUORUMBOOK_HISTORY comes first, then what `quorumbook up --history ADDRESS` has saved. Without
    both it is the SQLite file `history/history.db` in the folder.
    """
    given = os.environ.get(VARIABLE)
    if given:
        return given
    folder = data / FOLDER
    try:
        return read_unsealed(folder / ADDRESS_FILE).decode().strip()
    except FileNotFoundError:
        return str(folder / DATABASE_FILE)
