"""Finds the changes that were applied without an operator, so that this operator undoes none."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Final

from quorumbook.cluster.backups.files import is_address
from quorumbook.cluster.backups.s3_settings import KEYS, MACHINE_ROLE
from quorumbook.cluster.launch.people import Operator
from quorumbook.cluster.launch.quoting import shortened
from quorumbook.cluster.launch.safes import Safe
from quorumbook.cluster.launch.signed_settings import SignedSettings, parse_signed, version_of
from quorumbook.cluster.launch.upkeep.delivery import (
    Offer,
    SettingsBucket,
    machines_offers,
    newest_of,
)
from quorumbook.cluster.launch.waiting import RefusedError
from quorumbook.cluster.output.failure import DeploymentError, reason_of
from quorumbook.cluster.releases.quorum import Quorum

SIGN_AGAIN: Final = (
    "too few of today's operators have signed the newest settings, perhaps because a key was "
    "revoked since. First read and sign them with `quorumbook apply`. After a loss, `quorumbook "
    "safe open` gives you the folder for that command. If they were never agreed on, add "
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

    Also return a still newer change that some of today's operators have signed, but too few. It may
    be in use, if a key was revoked or the quorum was raised after it.
    """
    person = operator.person
    stored = [one for bucket in dict.fromkeys(buckets) for one in _offers(bucket, own, operator)]
    # In a restore, the old addresses may belong to strangers.
    offers = stored + ([] if person.safe else machines_offers(own.file, ""))
    known = version_of(own.applied)
    newest, refusals = newest_of(offers, own.file, own.cluster_id, own.quorum, known)
    for refusal in refusals:
        person.warn(f"newer settings were {refusal}")
    own = own.with_applied(newest)
    if operator.allows_older_settings:
        return own, None
    for signed in _changes_since(stored, version_of(own.applied)):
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
    text = "the bucket cannot be searched for applied settings, such as a blocked country"
    if not operator.allows_older_settings:
        raise RefusedError(
            f"{text}. If it is lost, ask the other operators for the date of the last change, and "
            f"add --allow-older-settings. {bucket}: {reason}"
        )
    person.warn(shortened(f"{text}. {bucket}: {reason}"))
    return []


def _changes_since(offers: list[Offer], version: int) -> Iterator[SignedSettings]:
    """Yield the readable changes from a version on, the newest first. None is verified."""
    for offer in sorted(offers, key=lambda one: -one.version):
        if offer.version >= version and not offer.is_from_the_future:
            content = offer.download()  # If the bucket fails, nobody goes on with older settings.
            with suppress(DeploymentError):
                yield parse_signed(content)


def _may_be_in_use(signed: SignedSettings, own: Safe) -> bool:
    """Return whether a change is newer, and may have had a quorum when it was signed.

    Its signers could understate that quorum, so the one of the previous change counts too.
    """
    claimed, previous = signed.settings.quorum, own.settings.quorum
    size = max(claimed.size, min(previous.size, own.quorum.size))
    then = Quorum(size, claimed.revoked | previous.revoked)
    return (
        version_of(signed) > version_of(own.applied)
        and len(signed.signers(own.file, own.cluster_id, then)) >= size
        and bool(own.signers_of(signed))
    )
