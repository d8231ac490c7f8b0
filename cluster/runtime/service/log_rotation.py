"""Log rotation of programs whose output goes to a file.

The process renames a file that is full. `logrotate` may do it, too, and may send SIGHUP. Either way
the process goes on in a new file of the old name.
"""

import asyncio
import os
import signal
import stat
from contextlib import suppress
from pathlib import Path
from typing import Final

import structlog

_OUTPUTS: Final = (1, 2)
_REOPEN: Final = (signal.SIGHUP, signal.SIGUSR1)
_APPENDING: Final = os.O_WRONLY | os.O_APPEND | os.O_CREAT | os.O_CLOEXEC
_FILE_MODE: Final = 0o600
ROTATE_AT_BYTES: Final = 64 << 20
_LOOK_EVERY_SECONDS: Final = 10.0
_log = structlog.get_logger()


def reopen_on_signal(
    rotate_at_bytes: int = ROTATE_AT_BYTES, look_every_seconds: float = _LOOK_EVERY_SECONDS
) -> None:
    """Open the file that this process writes to again, on SIGHUP and SIGUSR1.

    A file that reaches `rotate_at_bytes` is renamed to `NAME.1`, which replaces the one before, so
    that the log takes about twice that, however long the process runs. No line is lost.

    Without such a file both signals end the process, as a closed terminal should.
    """
    files = {output: _file_of(output) for output in _OUTPUTS}
    if not any(files.values()):
        return
    loop = asyncio.get_running_loop()
    for number in _REOPEN:
        loop.add_signal_handler(number, _reopen, files)

    def look() -> None:
        for file in {file for file in files.values() if file is not None}:
            _rotate(file, rotate_at_bytes)
        if any(file is not None and not _is_at(output, file) for output, file in files.items()):
            _reopen(files)
        loop.call_later(look_every_seconds, look)

    look()


def _rotate(file: Path, at_bytes: int) -> None:
    """Rename a file that is full. Several processes may write to it: each reopens it by itself."""
    with suppress(OSError):
        if file.stat().st_size >= at_bytes:
            file.replace(f"{file}.1")


def _is_at(output: int, file: Path) -> bool:
    """Return whether an output still writes to the file of that name."""
    try:
        return os.path.samestat(os.fstat(output), file.stat())
    except OSError:
        return False


def _file_of(output: int) -> Path | None:
    """Return the file behind an output; None for a terminal, a pipe or a closed output."""
    try:
        if stat.S_ISREG(os.fstat(output).st_mode):
            return Path(f"/proc/self/fd/{output}").readlink()
    except OSError:
        pass
    return None


def _reopen(files: dict[int, Path | None]) -> None:
    for output, file in files.items():
        if file is None:
            continue
        try:
            opened = os.open(file, _APPENDING, _FILE_MODE)
        except OSError as error:  # What is there will do.
            _log.warning("log_not_reopened", file=str(file), reason=error.strerror)
            continue
        os.dup2(opened, output)
        os.close(opened)
