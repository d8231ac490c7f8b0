"""Replaces the keys that sign batches.

The current signers propose new keys; a day later they can be installed. Version 3 of the vault also
needs the guardian's consent.
"""

from collections.abc import Sequence
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.client.commands.depositing import Call
from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.typed_data import rotation_digest, rotation_digest_v2
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader, open_vault
from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet, opened
from quorumbook.cluster.services.settlement.procedures.multisig_message import (
    MessageFileError,
    MultisigMessage,
    from_hex,
    in_force,
    quorum,
)
from quorumbook.cluster.services.settlement.settler import rotation_watcher
from quorumbook.config import SettlerConfig
from quorumbook.contracts import deploy

_ANYBODY: Final = "0x" + 40 * "0"
_SECONDS_PER_DAY: Final = 86_400


class RotationError(MessageFileError):
    """The new keys cannot replace the current ones, or not yet."""


class Proposal(MultisigMessage, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """A proposal of new keys. A quorum of the current keys and every new key must sign it."""

    number: int
    threshold: int
    signers: tuple[str, ...]  # ascending
    deadline: int = 0
    """Until when they can be installed, in seconds since 1970. Version 1 of the vault has none."""
    proposer: str = ""
    """The guardian, if nobody else may send this proposal."""

    @property
    def digest(self) -> bytes:
        """Return the 32 bytes to sign."""
        signers = [from_hex(one) for one in self.signers]
        if not self.deadline:
            return rotation_digest(self.domain, self.number, self.threshold, signers)
        proposer = from_hex(self.proposer)
        return rotation_digest_v2(
            self.domain, proposer, self.number, self.threshold, signers, self.deadline
        )


class RotationStatus(NamedTuple):
    """The state of the vault's key rotation."""

    proposed: int
    """Number of rotations proposed so far."""
    ready_at: int
    """When the pending rotation can be installed, in seconds since 1970; 0 if there is none."""
    threshold: int
    signers: tuple[str, ...]
    """The signers of the pending rotation."""
    now: int
    """The chain's current time."""
    by_guardian: bool = False
    """Whether only the guardian can replace the pending rotation."""
    deadline: int = 0
    """Until when it can be installed; 0: for ever."""
    needs_consent: bool = False
    """Whether it still needs the guardian's consent."""
    stops_batches: bool = False
    """Whether the vault takes no batch until it is installed or vetoed."""


def prepare(
    url: str,
    vault: str,
    signers: Sequence[str],
    threshold: int | None,
    *,
    by_guardian: bool = False,
    days: int = 7,
) -> Proposal:
    """Return the vault's next proposal, valid for some days. Raises RotationError."""
    ascending = deploy.ascending(signers)
    enough = len(signers) // 2 + 1 if threshold is None else threshold
    if len(set(ascending)) < len(signers) or not len(signers) < 2 * enough <= 2 * len(signers):
        raise RotationError("signers must differ, and more than half of them must sign a batch")
    with open_vault(url, vault) as found:
        if not found.contract.names_proposers:
            if by_guardian:
                raise RotationError("version 1 of the vault accepts every proposal from anybody")
            number = found.call("rotations") + 1
            return Proposal(found.chain_id, vault, number, enough, ascending)
        proposer = found.call("guardian") if by_guardian else ""
        number = found.call("rotations", proposer or _ANYBODY) + 1
        deadline = found.now() + days * _SECONDS_PER_DAY
        return Proposal(found.chain_id, vault, number, enough, ascending, deadline, proposer)


def announce(config: SettlerConfig, proposal: Proposal) -> None:
    """Tell a settler to raise no alarm for a proposal. Raises RotationError, OSError."""
    chain = config.chain
    if (proposal.chain_id, from_hex(proposal.vault)) != (chain.chain_id, from_hex(chain.vault)):
        raise RotationError(f"this proposal is for {proposal.vault} on chain {proposal.chain_id}")
    rotation_watcher.announce(Path(config.announcements), proposal.digest)


def read_status(url: str, vault: str) -> RotationStatus:
    """Return the state of the vault's key rotation."""
    with open_vault(url, vault) as found:
        return standing_of(found)


def standing_of(vault: VaultReader) -> RotationStatus:
    """Return the state of the key rotation of an opened vault."""
    ready_at, threshold, signers = vault.call("rotationProposed")
    if not vault.contract.names_proposers:
        proposed = vault.call("rotations")
        return RotationStatus(proposed, ready_at, threshold, tuple(signers), vault.now())
    proposer = vault.call("rotationProposer")
    asks_guardian = vault.contract.needs_consent and ready_at != 0
    stops_batches = asks_guardian and proposer != _ANYBODY
    return RotationStatus(
        vault.call("rotations", proposer),
        ready_at,
        threshold,
        tuple(signers),
        vault.now(),
        by_guardian=proposer != _ANYBODY,
        deadline=0 if stops_batches else vault.call("rotationDeadline"),
        needs_consent=asks_guardian and not vault.call("rotationApproved"),
        stops_batches=stops_batches,
    )


def propose(
    url: str,
    proposal: Proposal,
    signatures: Sequence[str],
    key: bytes | None,
    gas: int | None = None,
) -> None:
    """Send a proposal with its signatures. `key` pays the gas, which is estimated unless given.

    Every new key must have signed too: an address whose key nobody has would leave the vault with
    one replica less. Raises MessageFileError, RefusedError, SenderBrokeError.
    """
    with opened(url, proposal.vault, key) as own:
        if proposal.proposer and from_hex(proposal.proposer) != own.address:
            raise RotationError(
                "only the guardian can send this proposal, with `quorumbook settlement guardian "
                "propose`"
            )
        own.send(proposal_call(own, proposal, signatures), gas)


def proposal_call(vault: VaultReader, proposal: Proposal, signatures: Sequence[str]) -> Call:
    """Return the call that proposes new keys. Fails if the vault would refuse it."""
    signed = proposal.signed(signatures)
    if vault.chain_id != proposal.chain_id:
        raise RotationError(f"this is chain {vault.chain_id}, not {proposal.chain_id}")
    proposer = [proposal.proposer or _ANYBODY] if vault.contract.names_proposers else []
    following = vault.call("rotations", *proposer) + 1
    if following != proposal.number:
        raise RotationError(f"the next proposal has number {following}: run `prepare` again")
    silent = {from_hex(one) for one in proposal.signers} - signed.keys()
    silent -= in_force(vault.web3, vault.vault, silent)
    if silent:
        raise RotationError(f"new keys that have not signed: {_named(silent)}")
    together = quorum(vault.web3, vault.vault, signed)
    deadline = [proposal.deadline] if vault.contract.names_proposers else []
    return vault.build_transaction(
        "proposeRotation", proposal.threshold, proposal.signers, *deadline, together
    )


def approval_call(vault: VaultReader, proposal: Proposal) -> Call:
    """Return the guardian's call that consents to a proposal. Fails unless that one waits."""
    if vault.call("rotationWaiting") != proposal.digest:
        raise RotationError(
            "this proposal is not the one that waits in the vault: compare it with "
            "`quorumbook settlement guardian show`"
        )
    return vault.build_transaction("approveRotation", proposal.digest)


def finish(
    url: str, vault: str, key: bytes | None, *, now: bool = False, gas: int | None = None
) -> None:
    """Install the pending keys; `now` skips the day of delay on a development chain.

    Anybody may install them, so `key` only pays the gas. Raises RotationError, RefusedError,
    SenderBrokeError.
    """
    with opened(url, vault, key) as own:
        standing = standing_of(own)
        if standing.ready_at == 0:
            raise RotationError(
                "no new keys are waiting to be installed: none were proposed, "
                "or the guardian vetoed them"
            )
        ahead = standing.ready_at - standing.now
        if ahead > 0 and not now:
            raise RotationError(f"these keys can be installed in {ahead // 60 + 1} minutes")
        if standing.needs_consent:
            _consent_for_development(own)
        if ahead > 0:
            wallet.pass_time(own.web3, ahead + 1)
        own.transact("rotate", gas=gas)


def _consent_for_development(own: VaultWallet) -> None:
    """Consent as the guardian of a development chain, if its key is known. Raises RotationError."""
    if own.chain_id in deploy.DEVELOPMENT_CHAINS:
        with opened(own.url, own.vault, None, as_guardian=True) as known:
            for sender in (own, known):
                if sender.address == from_hex(own.call("guardian")):
                    sender.transact("approveRotation", own.call("rotationWaiting"))
                    return
    raise RotationError(
        "these keys need the guardian's consent: `quorumbook settlement guardian approve`"
    )


def _named(addresses: set[bytes]) -> str:
    return ", ".join("0x" + one.hex() for one in sorted(addresses))
