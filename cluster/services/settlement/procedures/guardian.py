"""The actions of a vault's guardian, and their deadlines."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from quorumbook.client.commands.depositing import Call
from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.runtime.chain.withdrawal_queue import (
    Queued,
    cancelled,
    queued,
    queued_after,
    queued_until,
)
from quorumbook.cluster.services.settlement.procedures.final_prices import (
    ProposedPrice,
    waiting_prices,
)
from quorumbook.cluster.services.settlement.procedures.rotation import RotationStatus, standing_of


class GuardianStatus(NamedTuple):
    """The state of a vault that matters to its guardian. Times are in seconds since 1970."""

    guardian: str
    frozen: bool
    """A frozen vault stays frozen. The guardian can then only veto prices."""
    paused_until: int
    """0 if payments are not paused."""
    pause_from: int
    """When the next pause may begin; this may be in the past."""
    queued: list[Queued]
    rotation: RotationStatus
    cancelled: int = 0
    """How many withdrawals are cancelled, and not back in their owners' cash yet."""
    prices: tuple[ProposedPrice, ...] = ()
    recovering: bool = False
    """Whether the guardian has proposed keys after a theft, and they have settled no batch yet."""

    def return_before(self, one: Queued) -> int:
        """Return the deadline for returning a withdrawal.

        It is the end of the pause; without a pause, the time from which anybody may claim it.
        """
        return self.paused_until or one.payable_at

    def as_dict(self) -> dict[str, Any]:
        """Return the same as JSON types."""
        waiting = [
            {**one._asdict(), "return_before": self.return_before(one)} for one in self.queued
        ]
        return {
            **self._asdict(),
            "queued": waiting,
            "rotation": self.rotation._asdict(),
            "prices": [one._asdict() for one in self.prices],
        }


def read_status(vault: VaultReader) -> GuardianStatus:
    """Return the current state of the vault for its guardian."""
    returnable, unpaid = cancelled(vault), queued(vault)
    return GuardianStatus(
        guardian=vault.call("guardian"),
        frozen=vault.call("frozenAt") != 0,
        paused_until=vault.call("pausedUntil") if vault.call("paused") else 0,
        pause_from=vault.call("pauseAllowedAt"),
        queued=[one for one in unpaid if one.number not in returnable],
        rotation=standing_of(vault),
        cancelled=sum(one.number in returnable for one in unpaid),
        prices=tuple(waiting_prices(vault)),
        recovering=vault.contract.is_recovering(vault),
    )


def returns(vault: VaultReader, waiting: Sequence[Queued]) -> list[Call]:
    """Return the calls that credit withdrawals back to their owners.

    Raises RefusedError if there are none.
    """
    if not waiting:
        raise RefusedError("NothingQueued")
    return [vault.build_transaction("returnWithdrawal", one.number) for one in waiting]


def returns_after(vault: VaultReader, batch: int, first_block: int) -> list[Call]:
    """Return the calls that take back all withdrawals queued after a batch.

    From version 2 on, the vault cancels them in one call, however many there are. `claim` then
    credits each back to its owner. Raises RefusedError if there are none.
    """
    if not vault.contract.cancels_withdrawals:
        return returns(vault, queued_after(vault, batch, first_block))
    older = queued_until(vault, batch, first_block)
    if older == vault.call("withdrawalCount"):
        raise RefusedError("NothingQueued")
    return [vault.build_transaction("cancelWithdrawals", older)]
