"""Rotates the vault's signers to those of an agreement. The nodes' servers sign; the leader sends.

web3 loads slowly, so it is imported only when a change needs a rotation.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Final

from quorumbook.cluster.operations.launch.key_lists import ANEW
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import Agreement, Rotation
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import chain_time
from quorumbook.config import load_settler

if TYPE_CHECKING:
    from quorumbook.cluster.services.settlement.procedures.rotation import Proposal

FILE: Final = "rotation.json"
"""In the leader's folder: the proposal that the guardian approves."""
_DAYS: Final = 30
"""The servers may take a week to finish, and the guardian must be found."""


@contextmanager
def _explained() -> Iterator[None]:
    from quorumbook.cluster.runtime.chain.vault_chain import ChainError
    from quorumbook.cluster.services.settlement.procedures.multisig_message import MessageFileError
    from quorumbook.contracts.deploy import FAILURES

    try:
        yield
    except (ChainError, MessageFileError, *FAILURES) as error:
        raise DeploymentError(str(error)) from error


def prepare(urls: str, agreement: Agreement) -> Rotation:
    """Return the vault's next rotation. Raises DeploymentError."""
    from quorumbook.cluster.services.settlement.procedures import rotation

    signers, threshold = [*agreement.signers.values()], agreement.proposal.file.vault.threshold
    with _explained():
        found = rotation.prepare(urls, agreement.vault, signers, threshold, days=_DAYS)
    return Rotation(found.number, found.deadline)


def message_of(agreement: Agreement, chosen: Rotation) -> Proposal:
    """Return what the signers sign. Each server builds it from the approved agreement."""
    from quorumbook.cluster.services.settlement.procedures.rotation import Proposal
    from quorumbook.contracts.deploy import ascending

    vault, signers = agreement.proposal.file.vault, ascending([*agreement.signers.values()])
    place = vault.chain_id, agreement.vault
    return Proposal(*place, chosen.number, vault.threshold, signers, chosen.deadline)


def check(machine: Machine, providers: Sequence[str], message: Proposal) -> None:
    """Refuse a rotation that the vault does not need now. It could be kept for a later attack.

    Without `providers`, those of the server's settler are asked. Raises DeploymentError.
    """
    from quorumbook.cluster.runtime.chain.vault_reader import open_vault
    from quorumbook.cluster.services.settlement.procedures import rotation
    from quorumbook.cluster.services.settlement.procedures.multisig_message import (
        from_hex,
        in_force,
    )

    with machine.as_programs_user():
        settlers = [load_settler(one) for one in machine.data.glob("settler-*/settler.toml")]
    urls = " ".join(providers or [url for one in settlers for url in one.chain.urls])
    signers = {*map(from_hex, message.signers)}
    with _explained(), open_vault(urls, message.vault) as vault:
        wanted = rotation.prepare(urls, message.vault, message.signers, None, days=_DAYS + 1)
        is_needed = in_force(vault.web3, vault.vault, signers) != signers
    if not is_needed or message.number != wanted.number or message.deadline > wanted.deadline:
        raise FixedTextError(
            f"the letter's rotation is not the one that the vault needs now. {ANEW}"
        )


def announce(machine: Machine, message: Proposal) -> None:
    """Tell a server's settler to raise no alarm for a rotation. Raises DeploymentError, OSError."""
    from quorumbook.cluster.services.settlement.procedures import rotation

    with _explained(), machine.as_programs_user():
        for file in machine.data.glob("settler-*/settler.toml"):
            rotation.announce(load_settler(file), message)


def advance(urls: str, file: Path, signatures: Sequence[str], gas_key: bytes) -> str:
    """Propose or install the rotation in a file, and return what it waits for; "" at its end."""
    from quorumbook.cluster.services.settlement.procedures import rotation
    from quorumbook.cluster.services.settlement.procedures.multisig_message import read_message
    from quorumbook.contracts.deploy import ascending

    with _explained():
        message = read_message(file, rotation.Proposal)
        status = rotation.read_status(urls, message.vault)
        is_waiting = bool(status.ready_at) and ascending(status.signers) == message.signers
        if message.deadline and status.now > message.deadline:
            return "The rotation has expired. Repeat the change with --anew."
        if not is_waiting and status.proposed >= message.number:
            return "The rotation was vetoed or replaced. Repeat the change with --anew."
        if not is_waiting:
            rotation.propose(urls, message, signatures, gas_key)
            status = rotation.read_status(urls, message.vault)
        later = f"From {chain_time(status.ready_at)}, this command installs the new signers."
        if status.needs_consent:
            return (
                f"Send {file} to the guardian, who compares its addresses with the nodes' "
                f"administrators, and runs `quorumbook settlement guardian approve`. {later}"
            )
        if status.now < status.ready_at:
            return later
        rotation.finish(urls, message.vault, gas_key)
    return ""
