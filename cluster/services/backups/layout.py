"""The files of a store, and their names.

    store.json                    a random id, and the cluster's genesis
    ids/ID                        empty: a program has created the store with that id
    backups/TIME-INDEX/           what `backup create` writes; it counts once it has its manifest
    log/FIRST-LAST                committed entries, which are the same on every node
    statements/INDEX-HASH         what the replicas have signed about the log up to INDEX
    database/TIME-BLAKE3          the web tables, without pictures
    exchange/NUMBER-BLAKE3-SIGN   exchange.toml of an exchange on one machine, and its files
    trials/BACKUP                 empty: that backup has passed a trial
    writers/FINGERPRINT           empty: nodes with that cluster key have this log

No file is ever changed, so the programs of several nodes can write to one store. Each TIME is later
than all that the store had before, also if a clock is or was wrong: it gives the order of writing.

With a key, a backup has manifest.signature, a file of the log begins with its signature in place of
its hash, and the name of a copy of the tables ends with -SIGNATURE.
"""

import re
from datetime import UTC, datetime
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.parsing.written_times import moment_of, nanoseconds_of
from quorumbook.node.audit.archive import MANIFEST_NAME

BACKUPS: Final = "backups"
IDS: Final = "ids"
LOG: Final = "log"
STATEMENTS: Final = "statements"
DATABASE: Final = "database"
DESCRIPTIONS: Final = "exchange"
TRIALS: Final = "trials"
WRITERS: Final = "writers"
_TIME: Final = "%Y%m%dT%H%M%S.%fZ"
FOLDER_NAME: Final = re.compile(rf"({BACKUPS}/(\d{{8}}T\d{{6}}\.\d{{6}}Z)-(\d+))/")
BACKUP_NAME: Final = re.compile(FOLDER_NAME.pattern + MANIFEST_NAME)
SEGMENT_NAME: Final = re.compile(rf"{LOG}/(\d{{20}})-(\d{{20}})")
STATEMENTS_NAME: Final = re.compile(rf"{STATEMENTS}/(\d{{20}})-[0-9a-f]+")
DESCRIPTION_NAME: Final = re.compile(
    rf"{DESCRIPTIONS}/(\d{{8}})-([0-9a-f]{{64}})-((?:[0-9a-f]{{128}})?)"
)
TABLES_NAME: Final = re.compile(
    rf"{DATABASE}/(\d{{8}}T\d{{6}}\.\d{{6}}Z)-([0-9a-f]{{64}})(?:-([0-9a-f]{{128}}))?"
)


class Backup(NamedTuple):
    """A finished backup. `folder` is "" if it is all that the address names."""

    created_ns: int
    """The TIME in its name. `Store.made_ns` has its date."""
    snapshot_index: int
    folder: str

    def file(self, name: str) -> str:
        """Return the name of one of its files in the store."""
        return f"{self.folder}/{name}".lstrip("/")


class Segment(NamedTuple):
    """A file with the entries from `first` to `last`."""

    first: int
    last: int
    name: str


class TablesCopy(NamedTuple):
    """A copy of the web tables."""

    created_ns: int
    name: str
    blake3: str
    written_ns: int
    """By another clock than the TIME in its name, which is later after a clock was ahead."""


def is_of_backup(name: str) -> bool:
    """Return whether a file is in the folder of a backup, finished or not."""
    return FOLDER_NAME.match(name) is not None


def trial_name(folder: str) -> str:
    """Return the name of the file that records the trial of the backup in a folder."""
    return TRIALS + folder.removeprefix(BACKUPS)


def time_text(time_ns: int) -> str:
    """Return a time as the TIME of a name."""
    return moment_of(time_ns, UTC).strftime(_TIME)


def time_in(text: str) -> int:
    """Return the TIME of a name in nanoseconds; 0 for digits that are no time."""
    try:
        return nanoseconds_of(datetime.strptime(text, _TIME).replace(tzinfo=UTC))
    except ValueError:  # Such a file must not stop the listing. Its content is checked later.
        return 0
