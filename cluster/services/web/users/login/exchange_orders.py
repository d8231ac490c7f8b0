"""Orders as wallets sign them for exchanges of conditional tokens (EIP-712), such as Forkast's."""

from typing import Annotated, Final, NamedTuple

from msgspec import Meta

from quorumbook.node.wallet.keccak import keccak
from quorumbook.node.wallet.signature import V_FIRST, SignatureError, signer

_DOMAIN: Final = keccak(
    b"EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)"
)
_ORDER: Final = keccak(
    b"Order(uint256 salt,address maker,address signer,address taker,uint256 tokenId,"
    b"uint256 makerAmount,uint256 takerAmount,uint256 expiration,uint256 nonce,"
    b"uint256 feeRateBps,uint8 side,uint8 signatureType)"
)
BUY: Final = 0
SELL: Final = 1
Whole = Annotated[int, Meta(ge=0, le=(1 << 63) - 1)] | Annotated[str, Meta(pattern="^[0-9]{1,77}$")]
"""A number of an order. Clients write some as text; all of them fit into a uint256."""


class OrderDomain(NamedTuple):
    """For which exchange an order is signed."""

    name: str
    chain_id: int
    contract: bytes
    version: str = "1"

    def separator(self) -> bytes:
        """Return the hash that binds a signature to the exchange."""
        names = keccak(self.name.encode()) + keccak(self.version.encode())
        return keccak(_DOMAIN + names + _word(self.chain_id) + _word(self.contract))


class ExchangeOrder(NamedTuple):
    """The fields that are signed, in the order in which they are. Amounts are in micro-USDC."""

    salt: int
    maker: bytes
    signer: bytes
    taker: bytes
    token_id: int
    maker_amount: int
    taker_amount: int
    expiration: int
    nonce: int
    fee_rate_bps: int
    side: int
    signature_type: int

    def digest(self, domain: OrderDomain) -> bytes:
        """Return the 32 bytes that the wallet signs. They name the order."""
        said = keccak(_ORDER + b"".join([_word(one) for one in self]))
        return keccak(b"\x19\x01" + domain.separator() + said)


def signer_of(digest: bytes, signature: bytes) -> bytes | None:
    """Return the address that has signed; None for what is no signature.

    Some wallets write 0 and 1 for 27 and 28 at its end.
    """
    if len(signature) == 65 and signature[64] < V_FIRST:
        signature = signature[:64] + bytes([signature[64] + V_FIRST])
    try:
        return signer(digest, signature)
    except SignatureError:
        return None


def _word(value: int | bytes) -> bytes:
    return value.to_bytes(32, "big") if isinstance(value, int) else value.rjust(32, b"\0")
