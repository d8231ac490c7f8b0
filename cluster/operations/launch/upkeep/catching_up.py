"""Finds the changes that were applied without an operator, so that this operator undoes none."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Final

from quorumbook.cluster.operations.launch.messages import is_signed
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.quoting import shortened
from quorumbook.cluster.operations.launch.safes import Safe
from quorumbook.cluster.operations.launch.signed_settings import (
    SignedSettings,
    parse_signed,
    version_of,
)
from quorumbook.cluster.operations.launch.upkeep.delivery import (
    Offer,
    SettingsBucket,
    machines_offers,
    newest_of,
)
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.services.backups.files import is_address
from quorumbook.cluster.services.backups.s3_settings import KEYS, MACHINE_ROLE

SIGN_AGAIN: Final = (
    "too few of today's operators have signed the newest settings, perhaps because a key was "
    "revoked since. First read and sign them with `quorumbook apply`. After a loss, `quorumbook "
    "safe open` gives you the folder for that command. If they were never agreed on, add "
    "--allow-older-settings"
)
_UNSEARCHED: Final = "the bucket cannot be searched for applied settings, such as a blocked country"
_ADVICE: Final = (
    "If you cannot repair that, ask the other operators for the date of the last change, and add "
    "--allow-older-settings"
)


def with_newest(own: Safe, buckets: Iterable[str], operator: Operator) -> Safe:
    """Return the files of `catch_up`. Raises RefusedError if newer settings may be in use."""
    own, doubtful = catch_up(own, buckets, operator)
    if doubtful:
        raise RefusedError(SIGN_AGAIN)
    return own


def catch_up(
    own: Safe, buckets: Iterable[str], operator: Operator
) -> tuple[Safe, SignedSettings | None]:
    """Return an operator's files with the changes that others have applied since.

    Also return a still newer change that too few of today's operators have signed. It may
    be in use, if a key was revoked or the quorum was raised after it.
    """
    person = operator.person
    stored = [one for bucket in dict.fromkeys(buckets) for one in _offers(bucket, own, operator)]
    # In a restore, the old addresses may belong to strangers.
    peers = [] if person.safe else machines_offers(own.file, "")
    known = version_of(own.applied)
    newest, refusals = newest_of(peers + stored, own.file, own.cluster_id, own.quorum, known)
    for refusal in refusals:
        person.warn(f"newer settings were {refusal}")
    own = own.with_applied(newest)
    if operator.allows_older_settings:
        return own, None
    for signed in _changes_since(stored, peers, version_of(own.applied)):
        with suppress(DeploymentError):
            if own.applied and signed.statement == own.applied.statement:
                if len(own.signers_of(signed)) > len(own.signers_of(own.applied)):
                    own = own.with_applied(signed)  # Another operator has countersigned it.
            elif _may_be_in_use(signed, own):
                return own, signed
    return own, None


def _offers(bucket: str, own: Safe, operator: Operator) -> list[Offer]:
    """Return the changes in a bucket. Raises RefusedError if it must be read, and cannot be."""
    person, reason = operator.person, "the AWS_ variables do not have its key"
    if not is_address(bucket) or any(map(person.environment.get, (*KEYS, MACHINE_ROLE))):
        try:
            return SettingsBucket(bucket, own.cluster_id, person.environment).offers()
        except (DeploymentError, OSError) as error:
            reason = reason_of(error)
    elif not person.safe:  # The exchange runs, and its machines have the settings too.
        return []
    if not operator.allows_older_settings:
        raise RefusedError(f"{_UNSEARCHED}. {_ADVICE}. {bucket}: {reason}")
    person.warn(shortened(f"{_UNSEARCHED}. {bucket}: {reason}"))
    return []


def _changes_since(
    stored: list[Offer], peers: list[Offer], version: int
) -> Iterator[SignedSettings]:
    """Yield the readable changes from a version on, the newest first. None is verified."""
    for offer in sorted(stored + peers, key=lambda one: -one.version):
        if offer.version < max(version, 1) or offer.is_from_the_future:
            continue
        try:
            content = offer.download()
        except (DeploymentError, OSError) as error:
            if offer in peers:
                continue
            # The bucket exists, so going on without it could lose a change needlessly.
            raise RefusedError(f"{_UNSEARCHED}: {reason_of(error)}") from error
        with suppress(DeploymentError):
            yield parse_signed(content)


def _may_be_in_use(signed: SignedSettings, own: Safe) -> bool:
    """Return whether a change is newer, and may have had a quorum when it was signed.

    Its signers could understate that quorum, so the one of the previous change counts too. Raises
    DeploymentError if it was altered, or is for another exchange.
    """
    own.signers_of(signed)
    claimed, previous = signed.settings.quorum, own.settings.quorum
    # A replaced key is no longer in the public file. With its successor, it counts only once.
    holders = {key: key for key in own.quorum.revoked} | {
        key: name for file in (own.settings.file, own.file) for name, key in file.operators.items()
    }
    signers = {
        holders[key]
        for key in holders.keys() - claimed.revoked - previous.revoked
        if is_signed(signed.statement.message, signed.signatures.get(key, b""), key)
    }
    needed = max(claimed.size, min(previous.size, own.quorum.size))
    return version_of(signed) > version_of(own.applied) and len(signers) >= needed
