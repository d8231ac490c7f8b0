"""One JSON object a line: a past-tense event, and facts as keys with units.

Never one line an order.
"""

import logging
import os
import signal
from collections.abc import Callable, MutableMapping
from contextlib import suppress
from pathlib import Path
from threading import Thread
from typing import Any, BinaryIO, Final, cast

import structlog

from quorumbook.config.durable_files import open_to_append, sync_folder
from quorumbook.node.telemetry.disk_reserve import room_for_others
from quorumbook.node.telemetry.json_lines import json_line

LOG_FILE: Final = "node.jsonl"
_ROTATED: Final = "node.jsonl.1"
ROTATE_AT_BYTES: Final = 64 << 20
_REOPEN_SIGNALS: Final = (signal.SIGHUP, signal.SIGUSR1)
"""Signals of programs that rotate logs. By default, they would end the process."""
_URGENT: Final = (b'"level":"critical"', b'"level":"error"')
"""Levels that are still written when the disk is almost full."""


def configure_logs(folder: Path, level: str, node: int) -> None:
    """Send this process's log, from `level` up, to `folder`/node.jsonl.

    Every line has the node's number. SIGHUP and SIGUSR1 reopen the file. Call it in the main
    thread, before anything that may take long.
    """
    folder.mkdir(parents=True, exist_ok=True)
    file = LogFile(folder)
    named, dated = _Named(node), structlog.processors.TimeStamper(fmt="iso", utc=True)

    def reopen(_number: int, _frame: object) -> None:
        event = {"event": "log_reopened", "level": "info"}
        file.begin_with(_dump(dated(None, "", named(None, "", event))) + b"\n")

    for number in _REOPEN_SIGNALS:
        signal.signal(number, reopen)
    structlog.configure(
        processors=[
            structlog.contextvars.merge_contextvars,
            structlog.processors.add_log_level,
            structlog.processors.format_exc_info,
            dated,
            named,
            structlog.processors.JSONRenderer(serializer=_dump),
        ],
        wrapper_class=structlog.make_filtering_bound_logger(
            logging.getLevelNamesMapping()[level.upper()]
        ),
        logger_factory=structlog.BytesLoggerFactory(cast("BinaryIO", file)),
        cache_logger_on_first_use=True,
    )


class LogFile:
    """The file that lines are appended to, under structlog's lock.

    At `rotate_at_bytes`, it becomes `node.jsonl.1`, which replaces the previous one, and a new file
    begins. So a node's log uses twice that size, however long it runs. Other programs may rename,
    delete or truncate the file at any time: the next line is written to a file with the right name.
    """

    def __init__(self, folder: Path, rotate_at_bytes: int = ROTATE_AT_BYTES) -> None:
        """Open `folder`/node.jsonl, which may be there already. Raises OSError."""
        self._path = folder / LOG_FILE
        self._rotated = folder / _ROTATED
        self._rotate_at_bytes = rotate_at_bytes
        self._is_new = False
        """Whether the file was created, and its folder is not synced yet."""
        self._descriptor = self._open()
        self._try_again_at = 0
        """The size at which to rotate again after that has failed."""
        self._dropped = 0

    def write(self, line: bytes) -> int:
        """Append `line`, to a new file if this one is full or was renamed.

        Never raises OSError: a line is lost if the disk does not accept it, or if the journal needs
        the remaining space. Errors are written as long as there is any space.
        """
        if not self._may_write(line):
            self._dropped += 1
            return len(line)
        if self._has_moved():
            self.reopen_if_possible()
        with suppress(OSError):
            size = os.fstat(self._descriptor).st_size  # It may have been truncated.
            if size >= max(self._rotate_at_bytes, self._try_again_at):
                self._rotate(size)
            said = self._told() + line
            if os.write(self._descriptor, said) == len(said):
                self._dropped = 0
                self._sync_name()
                return len(line)
            os.ftruncate(self._descriptor, size)  # The disk is full; half a line spoils the next.
        self._dropped += 1
        return len(line)

    def _may_write(self, line: bytes) -> bool:
        try:
            has_room = room_for_others(self._path.parent) > 0
            return has_room or any(level in line for level in _URGENT)
        except OSError:
            # For example, the folder was deleted. A program that has the old file open can still
            # read it.
            return True

    def _told(self) -> bytes:
        """Return a line about those that were dropped before this one, if there are any."""
        if not self._dropped:
            return b""
        facts = {"level": "warning", "event": "log_lines_dropped", "lines": self._dropped}
        return json_line(facts) + b"\n"

    def _has_moved(self) -> bool:
        try:
            return not os.path.samestat(self._path.stat(), os.fstat(self._descriptor))
        except OSError:
            return True

    def _open(self) -> int:
        descriptor, is_new = open_to_append(self._path)
        self._is_new |= is_new
        return descriptor

    def _sync_name(self) -> None:
        """Make the name of a new file durable, in a thread, so that no caller waits for it.

        It is not done where the file is opened, because a signal handler must not start a thread.
        """
        if self._is_new:
            self._is_new = False
            with suppress(RuntimeError):  # There is no thread left, or the process is ending.
                Thread(target=_sync, args=(self._path.parent,), daemon=True).start()

    def _rotate(self, size: int) -> None:
        self._try_again_at = size + self._rotate_at_bytes
        with suppress(OSError):  # Then this file continues, and the next attempt is as far away.
            self._path.replace(self._rotated)
            self.reopen()
            self._try_again_at = 0

    def reopen(self) -> None:
        """Continue in the file that has the log's name now. Raises OSError if there can be none.

        The descriptor keeps its number and is replaced at once, so that a signal may request this
        while a line is being written.
        """
        opened = self._open()
        try:
            os.dup2(opened, self._descriptor, inheritable=False)
        finally:
            os.close(opened)

    def reopen_if_possible(self) -> None:
        """Reopen, or go on with the file that is open."""
        with suppress(OSError):
            self.reopen()

    def begin_with(self, line: bytes) -> None:
        """Reopen, and write a line that shows where the log continues.

        A signal handler may call this: it takes no lock and starts no thread.
        """
        self.reopen_if_possible()
        with suppress(OSError):
            os.write(self._descriptor, line)

    def flush(self) -> None:
        """Do nothing: lines are not kept back."""

    def close(self) -> None:
        """Write nothing more."""
        os.close(self._descriptor)


def _sync(folder: Path) -> None:
    with suppress(OSError):
        sync_folder(folder)


class _Named:
    """Adds the node's number to every line, in any thread."""

    def __init__(self, node: int) -> None:
        self._node = node

    def __call__(
        self, _: object, __: str, event: MutableMapping[str, Any]
    ) -> MutableMapping[str, Any]:
        event["node"] = self._node
        return event


def _dump(event: MutableMapping[str, Any], default: Callable[[Any], Any] | None = None) -> bytes:
    return json_line(event, default)
