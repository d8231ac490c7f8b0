"""What is made of files that somebody may replace while the node runs."""

from collections.abc import Callable
from pathlib import Path

import structlog

log = structlog.get_logger("tls")


class Current[T]:
    """An object built from files. It is built again when one of them changes."""

    def __init__(
        self,
        files: tuple[Path, ...],
        make: Callable[[], T],
        unusable: tuple[type[Exception], ...] = (OSError, ValueError),
    ) -> None:
        """Build it. Exceptions of `make` are passed on: `unusable` for files that are not valid."""
        self._files = files
        self._make = make
        self._unusable = unusable
        self._seen = self._look()
        self._made = make()

    def _look(self) -> list[tuple[int, int, int]]:
        try:
            states = [file.stat() for file in self._files]
        except OSError:
            return []  # A file is missing: `make` reports which one.
        return [(state.st_ino, state.st_mtime_ns, state.st_size) for state in states]

    def get(self) -> T:
        """Return the current object. Invalid files change nothing and are reported once."""
        seen = self._look()
        if seen != self._seen:
            self._seen = seen
            try:
                self._made = self._make()
                log.info("credentials_replaced", file=str(self._files[0]))
            except self._unusable as error:
                log.warning("credentials_unusable", file=str(self._files[0]), reason=str(error))
        return self._made
