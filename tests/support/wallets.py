"""Deterministic test wallets that sign key registrations."""

from coincurve import PrivateKey

from quorumbook.cluster.settlement.signers.signatures import address, sign
from quorumbook.node.domain import rights
from quorumbook.node.protocol.encoding import encode_register
from quorumbook.node.wallet.registration import Registration, SigningDomain

LATER_NS = 1 << 62


class Wallet:
    """One owner's key, which is always the same for the same number."""

    def __init__(self, number: int) -> None:
        """Make the wallet."""
        self.key = PrivateKey(number.to_bytes(32, "big"))
        self.address = address(self.key)

    def register(
        self,
        domain: SigningDomain,
        public_key: bytes,
        nonce: int,
        right: int = rights.TRADE,
        expiry_ns: int = LATER_NS,
    ) -> bytes:
        """Return a signed REGISTER, as request 7."""
        registration = Registration(domain, self.address, public_key, right, expiry_ns, nonce)
        return encode_register(7, registration.said(), sign(self.key, registration.digest()))
