"""A pending resolution: the proposed result of a market, and who has attested what."""

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain.identifiers import EVIDENCE_SIZE
from quorumbook.node.domain.records import ATTESTATION_SIZE, MOST_ATTESTATIONS
from quorumbook.node.domain.terms import ATTESTING, DISPUTED, PROPOSED
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.pages import Page, Record


class Attestation:
    """The attestation of one resolver in this round."""

    def __init__(self, key: i64, price: i64, evidence: bytes) -> None:
        """Store that the key with this number attests a price and its evidence."""
        self.key: i64 = key
        self.price: i64 = price
        self.evidence: bytes = evidence

    def encode(self, out: BytesWriter) -> None:
        """Append the attestation's bytes."""
        write_pair(out, self.key, self.price)
        out.write(self.evidence)


class Resolution(Record):
    """The resolution of one market, from the first attestation or proposal until it is final.

    A dispute begins a new round, in which earlier attestations do not count.
    """

    def __init__(self, market: i64) -> None:
        """Start in round 0 without a proposal."""
        self.market: i64 = market
        self.stage: i64 = ATTESTING
        self.round: i64 = 0
        self.price: i64 = 0
        # When the challenge window ends, or would have ended without the dispute. Like each
        # `now_ns` below, it is a time of the `WindowClock`.
        self.final_at: i64 = 0
        self.evidence: bytes = bytes(EVIDENCE_SIZE)
        self.attestations: list[Attestation] = []
        # The operator's or stopper's key that has taken the decision from resolvers; 0 for none.
        self.held_by: i64 = 0
        # Whether people have proposed 0 while the rivals went on. A later winner leaves that so.
        self.is_elimination: bool = False
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_pair(out, self.market, self.stage)
        write_pair(out, self.round, self.price)
        write_i64_le(out, self.final_at)
        out.write(self.evidence)
        write_i64_le(out, len(self.attestations))
        slots = self.attestations
        if self.held_by != 0 or self.is_elimination:
            # It has no attestations. Released clients read no slot beyond the count.
            slots = [
                Attestation(self.held_by, 1 if self.is_elimination else 0, bytes(EVIDENCE_SIZE))
            ]
        for attestation in slots:
            attestation.encode(out)
        out.write(bytes((MOST_ATTESTATIONS - len(slots)) * ATTESTATION_SIZE))

    def ending_at(self, final_at: i64) -> Resolution:
        """Return a copy with another end of the window, for the answer to a query."""
        copy = Resolution(self.market)
        copy.stage = self.stage
        copy.round = self.round
        copy.price = self.price
        copy.final_at = 0 if self.stage == ATTESTING else final_at
        copy.evidence = self.evidence
        copy.attestations = self.attestations
        copy.held_by = self.held_by
        copy.is_elimination = self.is_elimination
        return copy

    def clear_proposal(self) -> None:
        """Forget the proposal, but neither the round nor who holds the decision."""
        self.stage = ATTESTING
        self.price = 0
        self.final_at = 0
        self.evidence = bytes(EVIDENCE_SIZE)
        self.is_elimination = False

    def has_attestation_of(self, key: i64) -> bool:
        """Return whether a key has attested anything in this round."""
        return any(attestation.key == key for attestation in self.attestations)

    def is_over(self, now_ns: i64) -> bool:
        """Return whether the challenge window has ended, though the proposal is not final."""
        return self.stage == PROPOSED and self.final_at <= now_ns

    def may_be_decided(self, now_ns: i64) -> bool:
        """Return whether it is disputed, and the original challenge window has ended."""
        return self.stage == DISPUTED and self.final_at <= now_ns

    def is_for(self, price: i64, evidence: bytes) -> bool:
        """Return whether just this is proposed."""
        return self.price == price and self.evidence == evidence
