"""How many payments the relayer has sent today and for whom, in files that survive a crash.

A payment adds a line to a journal, so that it costs the same however many came before it. The
counts themselves are written again whenever the journal has grown as large as they are.
"""

import hashlib
import os
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

import msgspec

from quorumbook.cluster.runtime.chain.relaying import Obstacle
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.claimer.budget import DAY_SECONDS

_AGAIN: Final = "it begins again at 00:00 UTC"
_KEPT_SECONDS: Final = 3_600
"""After an authorization's end."""


class Limits(NamedTuple):
    """What the relayer pays for."""

    least: int
    """Micro-USDC."""
    per_wallet: int
    per_network: int
    """Both are payments in a day."""


class _Saved(msgspec.Struct, forbid_unknown_fields=True):
    day: int = 0
    wallets: dict[str, int] = {}
    networks: dict[str, int] = {}
    sent: dict[str, int] = {}
    """The ends of authorizations that a chain node may have got, by digest."""


class _Payment(msgspec.Struct, array_like=True):
    digest: str
    wallet: str
    network: str
    ends: int
    day: int


def _head_for(counts: bytes) -> bytes:
    """Return the first line of the journal that continues these counts, and no others."""
    return hashlib.sha256(counts).hexdigest().encode()


class RelayCounts:
    """Counts a payment before it is sent, whatever becomes of it. One thread writes."""

    def __init__(self, file: Path, limits: Limits) -> None:
        """Raise DeploymentError if the file is damaged."""
        self._file: Final = file
        self._journal: Final = file.with_name(file.name + ".journal")
        self._lines_left = 0
        """The first payment begins a new journal: a crash may have left half a line."""
        self.limits: Final = limits
        self._saved = _Saved()
        try:
            with suppress(FileNotFoundError):
                self._saved = msgspec.json.decode(content := file.read_bytes(), type=_Saved)
                head, *lines = self._journal.read_bytes().split(b"\n")
                for line in lines[:-1] if head == _head_for(content) else ():
                    self._count(msgspec.json.decode(line, type=_Payment))
        except msgspec.DecodeError as error:
            raise DeploymentError(
                f"{file} is damaged, or its journal ({error}). "
                "Delete it to begin today's counts again"
            ) from error

    def obstacle(self, wallet: bytes, network: str, now: float) -> Obstacle | None:
        """Return the limit that is reached. A clock that is set back begins no new day."""
        saved, limits = self._saved, self.limits
        for count, most, whose in (
            (saved.wallets.get(wallet.hex(), 0), limits.per_wallet, "this wallet"),
            (saved.networks.get(network, 0), limits.per_network, "your network"),
        ):
            if count >= most and now // DAY_SECONDS <= saved.day:
                text = f"the exchange pays the gas of {most} payments a day for {whose}; {_AGAIN}"
                return Obstacle("relay_limit_reached", text)
        return None

    def was_sent(self, digest: bytes) -> bool:
        """Return whether an authorization may have left this process, also before a restart."""
        return digest.hex() in self._saved.sent

    def add(self, digest: bytes, wallet: bytes, network: str, ends: int, now: float) -> None:
        """Count a payment, unless it is counted."""
        if self.was_sent(digest):
            return
        saved = self._saved
        payment = _Payment(digest.hex(), wallet.hex(), network, ends, int(now // DAY_SECONDS))
        # After a failed write, the next payment writes everything again.
        lines_left, self._lines_left = self._lines_left if payment.day <= saved.day else 0, 0
        self._count(payment)
        if lines_left:
            with self._journal.open("ab") as journal:
                journal.write(msgspec.json.encode(payment) + b"\n")
                journal.flush()
                os.fsync(journal.fileno())
            self._lines_left = lines_left - 1
            return
        saved.sent = {name: end for name, end in saved.sent.items() if end + _KEPT_SECONDS > now}
        replace(self._file, content := msgspec.json.encode(saved))
        replace(self._journal, _head_for(content) + b"\n")
        self._lines_left = len(saved.wallets)

    def _count(self, payment: _Payment) -> None:
        saved = self._saved
        if payment.digest in saved.sent:
            return
        if payment.day > saved.day:
            saved.day, saved.wallets, saved.networks = payment.day, {}, {}
        saved.wallets[payment.wallet] = saved.wallets.get(payment.wallet, 0) + 1
        saved.networks[payment.network] = saved.networks.get(payment.network, 0) + 1
        saved.sent[payment.digest] = payment.ends
