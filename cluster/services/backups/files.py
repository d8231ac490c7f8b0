"""Where backups are kept: named files that appear whole or not at all, in a folder or in S3."""

import os
import re
from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator
from contextlib import suppress
from datetime import timedelta
from pathlib import Path
from typing import Final, Literal, NamedTuple

from quorumbook.cluster.runtime.local.secret_files import make_folder, sync_folder
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups.mounts import require_mounted
from quorumbook.node.audit.archive import write_in_steps

Content = bytes | Path | Iterable[bytes]
"""Bytes, a local file, or parts that can be iterated more than once."""
_ADDRESS: Final = re.compile(r"[A-Za-z][\w+]*:/")


class StoreError(DeploymentError):
    """The store cannot be used now; the message says why."""


class MissingFileError(StoreError):
    """The store answers, and has no file of that name."""


class DamagedFileError(StoreError):
    """A file of the store differs from what was written."""


class ForgedFileError(DamagedFileError):
    """A file of a signed store is not from the key's holder. Damage looks the same."""

    def __init__(self, place: str, key: str) -> None:
        super().__init__(f"{place} is forged or damaged: the backup key {key} did not write it")


class LockedFileError(StoreError):
    """The store keeps a file from being deleted or replaced for some time, as Object Lock does."""


class StoredFile(NamedTuple):
    """A file, with its name from the root of the store."""

    name: str
    size: int
    written_ns: int


class Files(ABC):
    """Files by names such as `log/1-9`. All methods block, and raise StoreError or OSError."""

    address: str

    @abstractmethod
    def below(self, folder: str) -> list[StoredFile]:
        """Return all files below a folder, sorted by name."""

    def scan(self, folder: str) -> Iterator[StoredFile]:
        """Yield the same one by one, for large folders. Not every S3 server sorts them."""
        return iter(self.below(folder))

    @abstractmethod
    def parts(self, name: str) -> Iterator[bytes]:
        """Yield the content of a file of any size. Raises MissingFileError."""

    def read(self, name: str) -> bytes:
        """Return a file's content. Raises MissingFileError."""
        return b"".join(self.parts(name))

    @abstractmethod
    def write(self, name: str, content: Content) -> None:
        """Write or replace a file durably."""

    @abstractmethod
    def delete(self, names: Iterable[str]) -> None:
        """Delete files, if they exist."""

    def link(self, method: Literal["GET", "PUT"], name: str, life: timedelta) -> str:
        """Return where somebody without the store's key reads or writes one file."""
        del method, life  # A folder has only its path.
        return f"{self.address}/{name}"

    def create(self) -> None:  # noqa: B027 - a bucket needs nothing
        """Prepare a new store for its first file."""


class FolderFiles(Files):
    """A folder of this machine, usually a mounted one."""

    def __init__(self, root: Path) -> None:
        self._root = root
        self.address = str(root)

    def create(self) -> None:
        """Create the folder. Nothing else does, so a disk that is no longer mounted is noticed."""
        require_mounted(self._root)
        self._root.mkdir(mode=0o700, parents=True, exist_ok=True)

    def below(self, folder: str) -> list[StoredFile]:
        """Return all files below a folder, sorted by name."""
        return sorted(self.scan(folder))

    def scan(self, folder: str) -> Iterator[StoredFile]:
        """Yield the same one by one. Only their names are in memory together."""
        self._root.stat()
        path, names = self._root / folder, []
        with suppress(FileNotFoundError), os.scandir(path) as entries:
            # Through a link, the expiry of a backup would delete files anywhere.
            names = sorted(
                f"{one.name}/" if one.is_dir(follow_symlinks=False) else one.name for one in entries
            )
        for name in names:
            with suppress(FileNotFoundError):  # Another node's program has deleted it.
                if name.endswith("/"):
                    yield from self.scan(f"{folder}/{name[:-1]}")
                else:
                    found = (path / name).stat()
                    yield StoredFile(f"{folder}/{name}", found.st_size, found.st_mtime_ns)

    def parts(self, name: str) -> Iterator[bytes]:
        """Yield a file's content."""
        if not (self._root / name).is_file():
            raise MissingFileError(f"{self._root / name} is missing")
        return parts_of(self._root / name)

    def write(self, name: str, content: Content) -> None:
        """Write under another name, and rename when it is durable."""
        self._refuse_links(name)
        for folder in reversed(Path(name).parents[:-1]):
            make_folder(self._root / folder)
        target = self._root / name
        draft = target.with_name(f"{target.name}.{os.urandom(4).hex()}.new")
        try:
            draft.touch(0o600)
            with draft.open("r+b") as file:
                write_in_steps(file, parts_of(content))
            draft.replace(target)
        finally:
            draft.unlink(missing_ok=True)
        sync_folder(target.parent)

    def delete(self, names: Iterable[str]) -> None:
        """Delete files, and the folders of a backup once they are empty."""
        for name in names:
            self._refuse_links(name)
            (self._root / name).unlink(missing_ok=True)
            with suppress(OSError):
                for folder in Path(name).parents[:-2]:
                    (self._root / folder).rmdir()

    def _refuse_links(self, name: str) -> None:
        for folder in (self._root / one for one in Path(name).parents[:-1]):
            if folder.is_symlink():
                raise StoreError(f"{folder} is a link, which may leave the store: make it a folder")


def parts_of(content: Content) -> Iterator[bytes]:
    """Yield a content, without reading a whole file into memory."""
    if not isinstance(content, Path):
        yield from [content] if isinstance(content, bytes) else content
        return
    with content.open("rb") as file:
        while part := file.read(1 << 20):
            yield part


def known_size(content: Content) -> int:
    """Return a content's size in bytes; 0 for parts that do not give it as their `size`."""
    if isinstance(content, Path):
        return content.stat().st_size
    return len(content) if isinstance(content, bytes) else int(getattr(content, "size", 0))


def is_address(text: str) -> bool:
    """Return whether a text begins like s3://, and so does not mean a folder."""
    return _ADDRESS.match(text) is not None
