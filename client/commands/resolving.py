"""Attests and disputes the resolutions of markets, with a resolver's key."""

from nacl.signing import SigningKey

from quorumbook.client.arguments import check_kind, checked, rule_of
from quorumbook.client.commands.order_entry import CommandSender
from quorumbook.client.errors import ArgumentError
from quorumbook.client.record_types.life_records import TermsRecord
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.client.replies import Reply
from quorumbook.client.units import MarketId, Price, price_units
from quorumbook.node.domain.identifiers import SIGNATURE_SIZE
from quorumbook.node.protocol.attestation import attestation_statement, is_attested, terms_digest
from quorumbook.node.protocol.command_frames import CommandFrames


@checked
class Resolving:
    """Attestations and disputes of resolutions."""

    def __init__(self, sender: CommandSender) -> None:
        """Send with `sender`, whose key has the role of a resolver or operator."""
        self._sender = sender

    async def attest(self, attestation: Attestation) -> Reply:
        """Send a resolver's signed attestation. Enough equal ones propose or decide the resolution.

        Each resolver attests once per market and round. Raises ArgumentError, and sends nothing, if
        the attestation was signed for another cluster.
        """
        check_kind(attestation, Attestation, "attestation")
        cluster_id = self._sender.cluster_id
        if not is_attested(cluster_id, attestation.frame()):
            signed_for = "the cluster that the attestation is signed for"
            raise ArgumentError(signed_for, attestation.cluster_id.hex(), cluster_id.hex())
        return await self._sender.execute(attestation.write)

    async def dispute(self, market: MarketId, evidence: bytes) -> Reply:
        """Dispute a proposed resolution. It is then decided in a new round of attestations.

        Since rules 4, only an operator decides the dispute of an operator or a stopper.
        """
        market = await self._sender.names.market(market)
        return await self._sender.execute(lambda f: f.dispute(market, evidence))


class Attestation:
    """A resolver's signed statement of the result of a market, for one cluster and round."""

    def __init__(
        self,
        key: SigningKey,
        cluster_id: bytes,
        market: int,
        price: Price,
        evidence: bytes,
        turn: int = 0,
        *,
        terms: bytes = b"",
    ) -> None:
        """Sign with `key` for the cluster with the ID `cluster_id` (see `Client.cluster_id`).

        `turn` is the round: how often the resolution was disputed before. `terms` is from
        `attested_terms`, and needs rules 5. Without it, a protected exchange under those rules
        takes the attestation only from the resolver itself.
        """
        price = price_units(price)
        for name, value in (("market", market), ("price", price), ("turn", turn)):
            rule_of(name, "int").check(name, value)
        for name, told in (("cluster_id", cluster_id), ("evidence", evidence)):
            rule_of(name, "bytes").check(name, told)
        if terms != b"":
            rule_of("digest", "bytes").check("terms", terms)
        self.cluster_id = cluster_id
        self.terms = terms
        self.fields = (market, turn, price, evidence, bytes(key.verify_key), bytes(SIGNATURE_SIZE))
        statement = attestation_statement(cluster_id, self.frame())
        self.fields = (*self.fields[:-1], key.sign(statement).signature)

    def frame(self) -> bytes:
        """Return the command."""
        frames = CommandFrames(1)
        self.write(frames)
        return frames.take()

    def write(self, frames: CommandFrames) -> None:
        """Write the command."""
        if self.terms:
            frames.attest_with_terms(*self.fields, self.terms)
        else:
            frames.attest(*self.fields)


def attested_terms(market: MarketRecord, terms: TermsRecord, event: EventRecord) -> bytes:
    """Return the digest of a closed market's event, name, rules, key and closing time."""
    names = (event.name.encode(), market.name.encode())
    return terms_digest(*names, terms.rules_hash, terms.key, terms.closed_at_ns)
