"""What a resolver does about a closed market, once it knows the result.

Resolvers check proposals and settle their own disputes. An operator's correction is the last word:
it is needed when the source itself was wrong, and then all resolvers are.
"""

from enum import Enum, auto

from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.cluster.services.markets.resolvers.cases import Case
from quorumbook.node.domain.terms import ResolutionStage


class Verdict(Enum):
    """A resolver's next step."""

    ATTEST = auto()
    DISPUTE = auto()
    AGREE = auto()
    LEAVE_TO_OPERATOR = auto()


def verdict(
    resolution: ResolutionRecord | None,
    price: int,
    *,
    has_disputed: bool = False,
    is_among_resolvers: bool = False,
    was_own_result: bool = False,
) -> Verdict:
    """Return the step of a resolver that has found `price`.

    It `has_disputed` for this price before. It may know that a dispute `is_among_resolvers`, or
    that what is proposed `was_own_result` before the source changed.
    """
    if resolution is None or resolution.stage == ResolutionStage.ATTESTING:
        return Verdict.ATTEST
    if resolution.stage == ResolutionStage.PROPOSED and resolution.price == price:
        return Verdict.AGREE
    if resolution.held_by:
        return Verdict.LEAVE_TO_OPERATOR
    if resolution.stage == ResolutionStage.PROPOSED:
        is_open = resolution.round == 0 or (is_attested(resolution) and not has_disputed)
        return Verdict.DISPUTE if is_open else Verdict.LEAVE_TO_OPERATOR
    # A resolver that disputes attests next. Without an attestation, a person may have disputed.
    is_outdated = resolution.price != price and (resolution.round == 1 or was_own_result)
    if is_among_resolvers or is_outdated or resolution.attestations:
        return Verdict.ATTEST
    return Verdict.LEAVE_TO_OPERATOR


def is_attested(resolution: ResolutionRecord) -> bool:
    """Return whether a proposal is one that resolvers have attested, and not an operator's."""
    proposed = (resolution.price, resolution.evidence)
    return any((one.price, one.evidence) == proposed for one in resolution.attestations)


def verdict_of(case: Case, resolution: ResolutionRecord | None) -> Verdict:
    """Return the step that follows from the last finding for a market."""
    assert case.finding is not None
    is_own_dispute = resolution is not None and resolution.round == case.disputed_round
    step = verdict(
        resolution,
        case.finding.price,
        has_disputed=case.has_disputed,
        is_among_resolvers=is_own_dispute or case.shows_holds,
        was_own_result=resolution is not None and resolution.evidence in case.found,
    )
    # Who has no value does not contradict those who have one.
    return Verdict.LEAVE_TO_OPERATOR if step is Verdict.DISPUTE and case.has_given_up else step


def next_command(case: Case, resolution: ResolutionRecord | None) -> Verdict | None:
    """Return ATTEST or DISPUTE if the last finding calls for one."""
    if case.is_loser:  # A 0 that is paid out first could not follow a correction.
        return None
    step, turn = verdict_of(case, resolution), resolution.round if resolution else 0
    is_missing = case.attested_round != turn or not (resolution and resolution.attestations)
    return step if step is Verdict.DISPUTE or (step is Verdict.ATTEST and is_missing) else None


def vouches_for(case: Case, resolution: ResolutionRecord, own_key: int) -> bool:
    """Return whether resolvers' result is proposed, and this one has ever read the source.

    Its attestation shows that also after a restart. One that never could must not delay others.
    """
    keys = (one.key for one in resolution.attestations)
    has_read = bool(case.found) or own_key in keys
    return has_read and resolution.stage == ResolutionStage.PROPOSED and is_attested(resolution)
