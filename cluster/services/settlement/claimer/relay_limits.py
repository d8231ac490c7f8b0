"""How many payments the relayer has sent today and for whom, in a file that survives a crash."""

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


class RelayCounts:
    """Counts a payment before it is sent, whatever becomes of it. One thread writes."""

    def __init__(self, file: Path, limits: Limits) -> None:
        """Raise DeploymentError if the file is damaged."""
        self._file: Final = file
        self.limits: Final = limits
        try:
            self._saved = msgspec.json.decode(file.read_bytes(), type=_Saved)
        except FileNotFoundError:
            self._saved = _Saved()
        except msgspec.DecodeError as error:
            raise DeploymentError(
                f"{file} is damaged ({error}). Delete it to begin today's counts again"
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
        saved, day = self._saved, int(now // DAY_SECONDS)
        if day > saved.day:
            saved.day, saved.wallets, saved.networks = day, {}, {}
        saved.wallets[wallet.hex()] = saved.wallets.get(wallet.hex(), 0) + 1
        saved.networks[network] = saved.networks.get(network, 0) + 1
        recent = {name: end for name, end in saved.sent.items() if end + _KEPT_SECONDS > now}
        saved.sent = recent | {digest.hex(): ends}
        replace(self._file, msgspec.json.encode(saved))
