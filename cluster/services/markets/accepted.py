"""The last markets file that `up` has accepted. Programs use it while the edited file is refused.

DATA/accepted-markets/markets.*     a copy of the file
DATA/accepted-markets/removed.json  rows that have left the file while their markets trade
DATA/accepted-markets/refusal.json  why the last edit was refused
"""

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.runtime.local import secret_files
from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.cluster.services.markets.file import MarketsFile, read_markets_file
from quorumbook.cluster.services.markets.model import EventPlan, MarketsFileError
from quorumbook.cluster.services.markets.programs import is_remembered, record_of, remembered_file

_FOLDER: Final = "accepted-markets"
_REMOVED: Final = f"{_FOLDER}/removed.json"
_REFUSAL: Final = f"{_FOLDER}/refusal.json"


def _copy_of(root: Path, path: Path) -> Path:
    name = "markets.toml" if path.suffix.lower() == ".toml" else "markets.csv"
    return (root / _FOLDER / name).absolute()


def keep_copy(root: Path, path: Path, content: bytes, removed: Sequence[EventPlan]) -> None:
    """Keep an accepted file. Only the owner may read the copy: sources can have API keys."""
    secret_files.make_folder(root / _FOLDER)
    secret_files.replace(root / _REMOVED, msgspec.json.encode(removed))
    secret_files.replace(_copy_of(root, path), content)
    (root / _REFUSAL).unlink(missing_ok=True)


def accepted_file(root: Path) -> MarketsFile | None:
    """Return the remembered file if it is unedited, else its copy. Earlier releases kept none."""
    path = remembered_file(root)
    if path is None:
        return None
    for one in (path, _copy_of(root, path)):
        if is_remembered(root, record_of(path, one)):
            return read_file_in_use(root, one)
    return None


def is_copy(root: Path, file: Path) -> bool:
    """Return whether a file is a cluster's copy."""
    return file.resolve() == _copy_of(root, file).resolve()


def read_file_in_use(root: Path, file: Path) -> MarketsFile:
    """Read the file of a program. The pictures of a copy are beside the original."""
    original = remembered_file(root) if is_copy(root, file) else None
    return read_markets_file(file, is_in_use=True, folder=original.parent if original else None)


def is_accepted(root: Path, file: MarketsFile) -> bool:
    """Return whether a file is the one that a cluster has accepted, or its copy."""
    return is_copy(root, file.path) or is_remembered(root, file.record)


def with_removed_rows(root: Path, file: MarketsFile) -> MarketsFile:
    """Add the rows that the maker goes on quoting, if this is the file that a cluster uses."""
    if not is_accepted(root, file) or not (root / _REMOVED).exists():
        return file
    events = {one.identity: one for one in file.events}
    for old in msgspec.json.decode((root / _REMOVED).read_bytes(), type=list[EventPlan]):
        event = events.get(old.identity, replace(old, markets=()))
        names = {name_key(one.name) for one in event.markets}
        more = tuple(one for one in old.markets if name_key(one.name) not in names)
        events[old.identity] = replace(event, markets=event.markets + more)
    return replace(file, events=tuple(events.values()))


def note_refusal(root: Path, path: Path, reason: str) -> None:
    """Keep why a file, as it is now, was refused."""
    secret_files.make_folder(root / _FOLDER)
    secret_files.replace(root / _REFUSAL, msgspec.json.encode({record_of(path).decode(): reason}))


def markets_file_trouble(root: Path) -> str:
    """Return why a cluster does not use its markets file as it is now; "" if it does."""
    path = remembered_file(root)
    if path is None or is_remembered(root, record := record_of(path)):
        return ""
    try:
        read_markets_file(path)
        refusals = msgspec.json.decode((root / _REFUSAL).read_bytes(), type=dict[str, str])
        reason = refusals[record.decode()]
    except MarketsFileError as error:
        reason = str(error)
    except OSError, KeyError:
        return f"{path} has edits that are not imported: run `quorumbook up --detach`"
    return f"{reason}; the file is not imported: correct it, and run `quorumbook up --detach`"
