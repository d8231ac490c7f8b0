"""Has each finished day's files made, while this recorder is the one that records.

A day is made in a process of its own. In a thread, it would take the interpreter away from the
recording for minutes, and keep pyarrow's memory for ever.
"""

import asyncio
import sys
import time
from contextlib import closing, suppress
from importlib.util import find_spec
from typing import Final

import msgspec
import structlog

from quorumbook.client.history.database import Database, open_database
from quorumbook.client.history.day_files import day_of
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.history import day_store
from quorumbook.cluster.services.history.progress import Progress

MAKER: Final = "quorumbook.cluster.services.history.day_maker"
LOOK_SECONDS: Final = 15.0
FAILURES_TOLERATED: Final = 2
"""In a row. One more raises the alert."""
_RETRY_SECONDS_MAX: Final = 600.0
_TIDY_PAUSE_SECONDS: Final = 0.1
"""Between two steps, so that SQLite's recorder gets its turn."""
_log = structlog.get_logger()


class DayKeeper:
    """Goes on after every failure, because the recording must not end with it."""

    def __init__(self, address: str, progress: Progress) -> None:
        """Work on the database at `address` while `progress` says that this process records."""
        self._address = address
        self._progress = progress
        self.made = 0
        self.failures = 0
        self._failures_in_a_row = 0
        self._due_at: float | None = None
        """Since when the next day could be made, in seconds since 1970."""
        self._made_at = time.time()
        self._is_told = False

    @property
    def lag_seconds(self) -> float:
        """For how long a day has been over, without any day getting its files."""
        if self._due_at is None or not self._progress.is_recording:
            return 0.0
        return max(0.0, time.time() - max(self._due_at, self._made_at))

    @property
    def is_failing(self) -> bool:
        """Whether days get no files, although that is this recorder's job."""
        return self._failures_in_a_row > FAILURES_TOLERATED and self._progress.is_recording

    async def run(self) -> None:
        """Work until cancelled."""
        while True:
            doublings = min(self._failures_in_a_row, 10)
            await asyncio.sleep(min(LOOK_SECONDS * 2**doublings, _RETRY_SECONDS_MAX))
            await self.look()

    async def look(self) -> None:
        """Make all days that are due, and note a failure."""
        if not self._progress.is_recording:
            self._failures_in_a_row, self._made_at = 0, time.time()
            return
        try:
            with closing(await asyncio.to_thread(open_database, self._address)) as database:
                while await self._make_next(database) and self._progress.is_recording:
                    self._failures_in_a_row = 0
        except Exception as error:  # noqa: BLE001 - the recording goes on, whatever it is
            self.failures += 1
            self._failures_in_a_row += 1
            _log.warning("history_day_failed", reason=str(error) or type(error).__name__)
        else:
            self._failures_in_a_row = 0

    async def _make_next(self, database: Database) -> bool:
        """Return whether a day was made."""
        await _tidy(database)
        day_ns = await asyncio.to_thread(_next_day, database)
        self._due_at = None if day_ns is None else (day_ns + DAY_NS) / 1e9
        if day_ns is None or not await asyncio.to_thread(day_store.is_finished, database, day_ns):
            return False
        if find_spec("pyarrow") is None:  # An installation without the web API may do without.
            if not self._is_told:
                _log.warning("history_day_skipped", reason="pip install 'quorumbook[parquet]'")
            self._is_told = True
            return False
        try:
            await self._run_maker()
        except DeploymentError:
            with suppress(Exception):  # Its draft may be what has filled the disk.
                await _tidy(database)
            raise
        if await asyncio.to_thread(_next_day, database) == day_ns:
            return False
        self.made, self._made_at = self.made + 1, time.time()
        _log.info("history_day_made", day=str(day_of(day_ns)))
        return True

    async def _run_maker(self) -> None:
        """Raise DeploymentError if it fails. It ends when its input does, so also after a kill."""
        pipe = asyncio.subprocess.PIPE
        maker = await asyncio.create_subprocess_exec(
            *(sys.executable, "-P", "-m", MAKER),
            stdin=pipe,
            stdout=asyncio.subprocess.DEVNULL,
            stderr=pipe,
            start_new_session=True,  # Ctrl-C is for the recorder, which then ends this.
        )
        assert maker.stdin is not None
        assert maker.stderr is not None
        try:
            maker.stdin.write(msgspec.json.encode(self._address) + b"\n")
            said = (await maker.stderr.read()).decode(errors="replace").strip()
            await maker.wait()
        finally:
            maker.stdin.close()
            with suppress(ProcessLookupError):
                maker.kill()
            await maker.wait()
        if maker.returncode:
            ending = f"its process has ended with status {maker.returncode}"
            raise DeploymentError(said.rpartition("\n")[2] or ending)


async def _tidy(database: Database) -> None:
    while await asyncio.to_thread(day_store.tidy, database):  # noqa: ASYNC110 - each turn is work
        await asyncio.sleep(_TIDY_PAUSE_SECONDS)


def _next_day(database: Database) -> int | None:
    with database.transaction(read_only=True) as transaction:
        return day_store.next_day(transaction)
