"""What a settler cannot mend by itself: what happened, and what somebody should do."""

from collections.abc import Sequence
from datetime import UTC, datetime
from pathlib import Path


class Alarm(Exception):  # noqa: N818 - it is raised to be told, and it ends nothing
    """A problem that needs a person.

    An alarm is active as long as its cause: the settler checks again and again, and nothing stays
    blocked because a chain node once gave a wrong answer.
    """

    name = "alarm"
    withholds = False
    """Whether nothing is signed while it is up."""
    is_certain = False
    """Whether one look is enough: no chain node can be wrong about it."""


class BatchRefusedAlarm(Alarm):
    """The venue has sealed a batch that breaks the vault's rules."""

    name = "batch_refused"

    def __init__(self, sequence: int, refusal: str) -> None:
        super().__init__(
            f"the vault would refuse batch {sequence} of this node: {refusal}. If other replicas "
            "signed it, this node has diverged: `quorumbook verify` its log. If none did, the "
            "venue and the vault disagree about a rule: keep the batch, pause the venue"
        )


class BadDataAlarm(Alarm):
    """The chunks or the tree of a batch do not give the ledger's state."""

    name = "bad_data"

    def __init__(self, sequence: int, reason: str) -> None:
        super().__init__(
            f"the data of batch {sequence} is wrong: {reason}. This is a bug, and after a freeze "
            "owners might not be able to prove their balances. Keep the settler's folder, pause "
            "the venue, and run `quorumbook settlement audit`"
        )


class BatchLostAlarm(Alarm):
    """The chain has dropped a batch whose pieces are deleted, and this settler has no copy."""

    name = "batch_lost"

    def __init__(self, sequence: int) -> None:
        super().__init__(
            f"batch {sequence} was posted, but neither the chain nor this settler's files have it. "
            "Another settler that has its file sends it again, which ends this alarm. If none "
            "does, copy the folder `batches` from another settler or from a backup"
        )


class BatchNotSavedAlarm(Alarm):
    """A batch cannot be written to the settler's disk, so it is not signed."""

    name = "batch_not_saved"
    is_certain = True

    def __init__(self, sequence: int, folder: Path, error: OSError) -> None:
        super().__init__(
            f"batch {sequence} cannot be saved in {folder}: {error.strerror}. This settler signs "
            "nothing until it can: free some space, or correct `batches` in its configuration"
        )


class UnconfirmedAlarm(Alarm):
    """A batch is not signed, because too few replicas have stated it."""

    name = "unconfirmed"
    is_certain = True

    def __init__(self, sequence: int, needed: int, replicas: int, slowest_key: int) -> None:
        advice = (
            f"the replica with key {slowest_key} has not. If its node is down, start it, or have "
            f"the operators run `quorumbook risk stop key {slowest_key}`. If it runs, do NOT stop "
            "its key: it may be the only witness of a false history"
            if slowest_key
            else "this settler's node has not. `quorumbook node accept` on this machine says why"
        )
        super().__init__(
            f"batch {sequence} waits until {needed} of {replicas} replicas have stated it, and "
            f"withdrawals wait with it: {advice}"
        )


class BackupsBehindAlarm(Alarm):
    """A batch is not signed, because the backups lack it."""

    name = "backups_behind"
    is_certain = True

    def __init__(self, sequence: int, reason: str) -> None:
        super().__init__(
            f"batch {sequence} waits until the backups have it, and withdrawals wait with it: "
            f"{reason}. Repair the backups, or run `quorumbook backup skip-wait` on this machine"
        )


class AheadOfBackupsAlarm(Alarm):
    """A batch was signed although the backups lack it."""

    name = "ahead_of_backups"
    is_certain = True

    def __init__(self, reason: str) -> None:
        super().__init__(
            f"this settler has stopped waiting for the backups: {reason}. Repair them now. If all "
            "nodes are lost before that, the exchange cannot go on with this vault"
        )


class VaultRefusesAlarm(Alarm):
    """The vault would revert on a batch that enough replicas have signed."""

    name = "vault_refuses"

    def __init__(self, sequence: int, refusal: str) -> None:
        super().__init__(
            f"the vault refuses batch {sequence}, which enough replicas have signed: {refusal}. "
            "BadInbox and BadPrevious mean that this chain has another history than the replicas "
            "saw: compare this settler's chain nodes with others. KeysChanging means that the "
            "guardian has proposed new signers after a theft. ExitPending means that an overdue "
            "exit stops batches: halt trading now, because trades since the last batch are void "
            "if the vault freezes. The guardian's change of keys, proposed within three days of "
            "that batch, lets batches settle again. If the batch is too large for a "
            "transaction, another provider's node may allow more, or `quorumbook settlement "
            "payouts` makes it smaller. Anything else is a rule that venue and vault disagree "
            "about: keep the batch, pause the venue"
        )


class OtherBatchAlarm(Alarm):
    """The vault has settled another batch than the one this node has sealed."""

    name = "other_batch"
    withholds = True

    def __init__(self, sequence: int, ours: bytes | None, theirs: bytes) -> None:
        mine = f"cut it as {ours.hex()[:16]}" if ours else "has a ledger that it does not fit"
        super().__init__(
            f"the vault settled batch {sequence} as {theirs.hex()[:16]}, this node {mine}: "
            "this node has diverged, or its chain node lies. Compare with another settler's "
            "`quorumbook settlement batches`, then `quorumbook verify`. But if every settler says "
            "so, a quorum's keys are stolen: have the vault's guardian say `quorumbook settlement "
            "guardian pause` at once"
        )


class ForeignBatchAlarm(Alarm):
    """The vault has settled a batch that the venue has never sealed."""

    name = "foreign_batch"
    withholds = True

    def __init__(self, sequence: int, ours: int) -> None:
        super().__init__(
            f"the vault has settled batch {sequence}, and the last one that this venue had cut was "
            f"{ours}: a quorum's keys are stolen, or another venue settles with this vault, or "
            "this one was restored from too old a copy, or the chain node lies. If other settlers "
            "say so, too, have the vault's guardian say `quorumbook settlement guardian pause` at "
            "once: what was taken out can be claimed ten minutes after its batch"
        )


class ForeignPartsAlarm(Alarm):
    """The vault has settled parts that are not those of a batch that the venue has sealed."""

    name = ForeignBatchAlarm.name
    withholds = True

    def __init__(self, sequence: int, reason: str) -> None:
        super().__init__(
            f"the vault has settled parts for batch {sequence} that are not this venue's "
            f"({reason}): a quorum's keys are stolen, or the chain node lies. If other settlers "
            "say so, too, have the vault's guardian say `quorumbook settlement guardian pause` at "
            f"once. The last correct batch is {sequence - 1} or an earlier one"
        )


class BatchInPartsAlarm(Alarm):
    """A batch settles in parts, which only operators should do."""

    name = "batch_in_parts"

    def __init__(self, sequence: int, state: str) -> None:
        super().__init__(
            f"batch {sequence} settles in parts, and {state}. If operators have run `quorumbook "
            "settlement split send`, repeat it until all parts have settled. If not, a quorum's "
            "keys are stolen: have the vault's guardian say `quorumbook settlement guardian pause`"
        )


class OutvotedAlarm(Alarm):
    """So many replicas have signed something else that the vault would accept it."""

    name = "outvoted"
    withholds = True

    def __init__(self, sequence: int, others: int) -> None:
        super().__init__(
            f"{others} replicas have signed another batch {sequence}: this node has diverged. "
            "`quorumbook verify` its log, then `quorumbook node start N --recover`"
        )


class DissentAlarm(Alarm):
    """A few replicas have signed something else."""

    name = "dissent"
    is_certain = True  # and it ends as soon as the batch settles

    def __init__(self, sequence: int, keys: list[int]) -> None:
        super().__init__(
            f"the replicas with keys {keys} have signed another batch {sequence}: look at them; "
            "the batch settles while enough others agree"
        )


class OtherHistoryAlarm(Alarm):
    """The chain shows another inbox than the replicas have agreed on."""

    name = "other_history"

    def __init__(self, index: int) -> None:
        super().__init__(
            f"entry {index} of the inbox is another here than a majority of replicas saw: the "
            "chain has reorganised deeper than entries wait, or this settler's chain nodes are on "
            "a fork or lie. Compare them with others, and give it other URLs"
        )


class RemovedEntryAlarm(Alarm):
    """The chain no longer has an entry that the exchange has credited."""

    name = OtherHistoryAlarm.name
    withholds = True

    def __init__(self, index: int, *, is_confirmed: bool) -> None:
        advice = (
            "Two providers agree on that, so the exchange must stay halted"
            if is_confirmed
            else "That is not proven yet. If another provider agrees, run `quorumbook pause halted`"
        )
        super().__init__(
            f"the chain has removed or changed the inbox up to entry {index}, which the exchange "
            f"has credited. {advice}. `quorumbook settlement repair` names the next steps"
        )
        self.is_confirmed = is_confirmed


class UncheckedCreditAlarm(Alarm):
    """No two providers say whether the chain still has a fast deposit."""

    name = "credit_unchecked"
    is_certain = True

    def __init__(self, index: int) -> None:
        super().__init__(
            f"entry {index} of the inbox is credited and may not be final, and no two providers "
            "show that the chain still has it. Repair them: `quorumbook doctor`. If all "
            "settlers say so, check with other providers: `quorumbook settlement repair`"
        )


class CannotHaltAlarm(Alarm):
    """The settler has no working key with which it could halt the exchange."""

    name = "cannot_halt"
    is_certain = True

    def __init__(self, reason: str) -> None:
        super().__init__(
            f"this settler cannot halt the exchange: {reason}. Give its machine a stopper's key. "
            "Until then it reports only final deposits, and after other_history or frozen you "
            "must run `quorumbook pause halted` yourself"
        )


class WrongVaultAlarm(Alarm):
    """The venue's money is in another vault than the one that is watched."""

    name = "wrong_vault"

    def __init__(self, bound: tuple[int, bytes], watched: tuple[int, bytes]) -> None:
        super().__init__(
            f"the venue is bound to vault 0x{bound[1].hex()} on chain {bound[0]}, this settler "
            f"watches 0x{watched[1].hex()} on chain {watched[0]}: correct its configuration"
        )


class WrongVersionAlarm(Alarm):
    """The venue was bound with a newer version than the vault has."""

    name = WrongVaultAlarm.name

    def __init__(self, bound: int, version: int) -> None:
        super().__init__(
            f"the venue was bound to a vault of version {bound}, and this vault has version "
            f"{version}: no deposit is credited. Make a new cluster, and bind that one"
        )


class WrongOwnerAlarm(Alarm):
    """The venue was bound with another fee owner than the vault has."""

    name = "wrong_owner"

    def __init__(self, bound: bytes, owner: bytes) -> None:
        super().__init__(
            f"the venue was bound with 0x{bound.hex()} as the owner of the fees, and the vault's "
            f"account 1 is 0x{owner.hex()}'s: nobody's deposit is credited, and that cannot be "
            "mended. Make a new cluster, and bind that one before anybody deposits"
        )


class NoSignerAlarm(Alarm):
    """The vault does not count this key."""

    name = "no_signer"

    def __init__(self, address: bytes, key_set: int) -> None:
        super().__init__(
            f"0x{address.hex()} is not among the vault's keys of set {key_set}: start this settler "
            "with the key that was installed, or rotate this one in"
        )


class UnannouncedKeysAlarm(Alarm):
    """A quorum has proposed new signers, and the operator has not announced that proposal."""

    name = "unannounced_keys"

    def __init__(self, signers: Sequence[bytes], ready_at: int, problem: str = "") -> None:
        addresses = ", ".join(f"0x{signer.hex()}" for signer in signers)
        ready = datetime.fromtimestamp(ready_at, UTC)
        super().__init__(
            f"new signers can be installed from {ready:%Y-%m-%d %H:%M} UTC, and nobody has "
            f"announced them to this settler{f' ({problem})' if problem else ''}: {addresses}. "
            "If you have signed this proposal, run `quorumbook settlement rotate announce`. If "
            "the operators have not, a quorum's keys are stolen: have the vault's guardian run "
            "`quorumbook settlement guardian pause` and `guardian veto` at once"
        )


class FrozenAlarm(Alarm):
    """The vault is frozen: no batch will ever settle again."""

    name = "frozen"

    def __init__(self) -> None:
        super().__init__(
            "the vault is frozen permanently, and owners withdraw from it themselves. Settlers "
            "halt the exchange once two providers agree: if it still trades, check with another "
            "provider, and run `quorumbook pause halted`"
        )


class ProvidersDifferAlarm(Alarm):
    """Chain providers have given different answers about the same block."""

    name = "providers_differ"
    is_certain = True

    def __init__(self, names: Sequence[str]) -> None:
        super().__init__(
            f"another chain provider has contradicted {' and '.join(names)}. Only what two agree "
            "on is credited. Compare them with `quorumbook doctor`, and replace the wrong one"
        )


class UsdcRefusesAlarm(Alarm):
    """USDC is paused, or blocks the vault."""

    name = "usdc_refuses"

    def __init__(self, reason: str) -> None:
        super().__init__(
            f"USDC refuses transfers of the vault: {reason}. No deposit or withdrawal works until "
            "Circle ends that. Tell your users, and ask Circle"
        )
