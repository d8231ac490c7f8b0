"""What the claimer has spent on gas today, in a file that survives a crash."""

import fcntl
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import DeploymentError

DAY_SECONDS: Final = 86_400


class _Saved(msgspec.Struct, forbid_unknown_fields=True):
    day: int = 0
    spent: int = 0
    """In wei, with the highest costs of transactions whose outcome is not known."""
    nonce: int = -1
    reserved: int = 0
    """This and `nonce` are not used. Older versions have written them."""
    begun: set[int] = set()
    """Withdrawals of which a part is paid. Their rest is claimed, however small it is."""


class Budget:
    """A sum for each day in UTC. A transaction counts at its highest cost before it is sent."""

    def __init__(self, file: Path, daily: int) -> None:
        """Allow `daily` wei a day. Raises DeploymentError if the file is damaged."""
        self._file: Final = file
        self.daily: Final = daily
        try:
            self._saved = msgspec.json.decode(file.read_bytes(), type=_Saved)
        except FileNotFoundError:
            self._saved = _Saved()
            self._save()  # A folder that cannot be written is a mistake now.
        except msgspec.DecodeError as error:
            raise DeploymentError(
                f"{file} is damaged ({error}). Delete it to begin today's budget again"
            ) from error
        self.begun: Final = self._saved.begun
        self._reserved: dict[int, int] = {}
        """What `spent` has for each nonce in flight. After a restart, that stays counted."""

    def spent(self, now: float) -> int:
        """Return today's cost in wei. A clock that is set back begins no new day."""
        return 0 if now // DAY_SECONDS > self._saved.day else self._saved.spent

    def reserve(self, costs: Mapping[int, int], now: float) -> int:
        """Count the first transactions that fit, given by nonce; return how many they are.

        Of several with one nonce only one is executed, so the most expensive one counts.
        """
        saved, day = self._saved, int(now // DAY_SECONDS)
        if day > saved.day:
            saved.day, saved.spent, self._reserved = day, 0, {}
        fitting = 0
        for nonce, cost in costs.items():
            counted = self._reserved.get(nonce, 0)
            more = max(0, cost - counted)
            if saved.spent + more > self.daily:
                break
            saved.spent += more
            self._reserved[nonce] = counted + more
            fitting += 1
        if fitting:
            self._save()
        return fitting

    def settle(self, costs: Mapping[int, int]) -> None:
        """Count transactions, given by nonce, at what they have cost."""
        for nonce, cost in costs.items():
            self._saved.spent += cost - self._reserved.pop(nonce, 0)
        if costs:
            self._save()

    def _save(self) -> None:
        replace(self._file, msgspec.json.encode(self._saved))


@contextmanager
def open_budget(file: Path, daily: int) -> Iterator[Budget]:
    """Open a budget for this process alone. Raises DeploymentError, OSError."""
    with file.with_name(file.name + ".lock").open("a") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError as error:
            raise DeploymentError(
                f"another claimer uses {file}: each needs its own key and --state"
            ) from error
        yield Budget(file, daily)
