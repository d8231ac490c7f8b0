"""What a resolver does about a closed market, once it knows the result.

Resolvers check proposals and settle their own disputes. An operator's correction is the last word:
it is needed when the source itself was wrong, and then all resolvers are.
"""

from enum import Enum, auto

from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.node.domain.terms import ResolutionStage


class Verdict(Enum):
    """A resolver's next step."""

    ATTEST = auto()
    DISPUTE = auto()
    AGREE = auto()
    LEAVE_TO_OPERATOR = auto()


def verdict(resolution: ResolutionRecord | None, price: int) -> Verdict:
    """Return the step of a resolver that has found `price`."""
    if resolution is None or resolution.stage == ResolutionStage.ATTESTING:
        return Verdict.ATTEST
    if resolution.stage == ResolutionStage.PROPOSED:
        if resolution.price == price:
            return Verdict.AGREE
        return Verdict.DISPUTE if resolution.round == 0 else Verdict.LEAVE_TO_OPERATOR
    # A resolver that disputes attests next. Without an attestation, a person has disputed.
    is_among_resolvers = resolution.price != price or bool(resolution.attestations)
    if resolution.round == 1 and is_among_resolvers:
        return Verdict.ATTEST
    return Verdict.LEAVE_TO_OPERATOR
