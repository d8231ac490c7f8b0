"""Deterministic test wallets that sign key registrations."""

from quorumbook.cluster.services.settlement.signers.signatures import address, sign
from quorumbook.config.secp256k1 import PrivateKey
from quorumbook.node.domain import rights
from quorumbook.node.protocol.encoding import encode_approve, encode_register
from quorumbook.node.wallet.approval import Approval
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

    def approve(self, domain: SigningDomain, broker: bytes, nonce: int, slot: int = 3) -> bytes:
        """Return a signed APPROVE with a subaccount and 5 USDC, as request 7."""
        grant = Registration(domain, self.address, broker, rights.TRADE, LATER_NS, nonce)
        approval = Approval(grant, slot, 1, 5 * 10**6, 86_400 * 10**9, 10**6, 25 * 10**6, (1, 2))
        return encode_approve(7, approval.body(sign(self.key, approval.digest())))
