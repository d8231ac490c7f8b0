"""What wallets sign for Polymarket's API: logins and orders (EIP-712), and who has signed it."""

from collections.abc import Callable
from functools import lru_cache
from typing import Annotated, Final, NamedTuple

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.login.exchange_orders import (
    BUY,
    SELL,
    ExchangeOrder,
    OrderDomain,
    Whole,
    signer_of,
)
from quorumbook.contracts.addresses import AddressError, checksummed, parse_address
from quorumbook.node.wallet.keccak import keccak

POLYGON: Final = 137
AMOY: Final = 80_002
"""Polygon's test network: nobody can use what was signed for it at Polymarket."""
_STATEMENT: Final = "This message attests that I control the given wallet"
_LOGIN: Final = keccak(b"ClobAuth(address address,string timestamp,uint256 nonce,string message)")
_LOGIN_DOMAIN: Final = keccak(b"EIP712Domain(string name,string version,uint256 chainId)")
_SECOND_ORDER: Final = keccak(
    b"Order(uint256 salt,address maker,address signer,uint256 tokenId,uint256 makerAmount,"
    b"uint256 takerAmount,uint8 side,uint8 signatureType,uint256 timestamp,bytes32 metadata,"
    b"bytes32 builder)"
)
_CONTRACTS: Final = (
    ("1", AMOY, "dFE02Eb6733538f8Ea35D585af8DE5958AD99E40"),
    ("1", AMOY, "d91E80cF2E7be2e162c6513ceD06f1dD0dA35296"),
    ("1", AMOY, "C5d563A36AE78145C45a50134d48A1215220f80a"),
    ("1", POLYGON, "4bFb41d5B3570DeFd03C39a9A4D8dE6Bd8B8982E"),
    ("1", POLYGON, "C5d563A36AE78145C45a50134d48A1215220f80a"),
    ("2", AMOY, "E111180000d2663C0091e4f400237545B87B996B"),
    ("2", AMOY, "e2222d279d744050d28e00520010520000310F59"),
    ("3", AMOY, "9fE6e61422AdB6F610d8597F9684b16912D50C3D"),
    ("2", POLYGON, "E111180000d2663C0091e4f400237545B87B996B"),
    ("2", POLYGON, "e2222d279d744050d28e00520010520000310F59"),
    ("3", POLYGON, "e3333700cA9d93003F00f0F71f8515005F6c00Aa"),
)
"""The exchange contracts that the clients sign for. They only name the domain here."""
EXCHANGES: Final = [
    checksummed(bytes.fromhex(contract)) for _, chain_id, contract in _CONTRACTS if chain_id == AMOY
]
_ZERO: Final = "0x" + "0" * 64
_ADDRESS_SIZE_MAX: Final = 43
"""One character more than an address has."""
_parse: Final = lru_cache(maxsize=10_000)(parse_address)
Word = Annotated[str, Meta(pattern="^0x[0-9a-fA-F]{64}$")]


class SignedOrder(msgspec.Struct, frozen=True, rename="camel", forbid_unknown_fields=True):
    """An order as the clients send it. Those of the second version have a `timestamp`."""

    salt: Whole
    maker: str
    signer: str
    token_id: Whole
    maker_amount: Whole
    taker_amount: Whole
    side: str
    signature: str
    signature_type: int = 0
    taker: str = "0x" + "0" * 40
    expiration: Whole = "0"
    nonce: Whole = "0"
    fee_rate_bps: Whole = "0"
    timestamp: Whole | None = None
    metadata: Word = _ZERO
    builder: Word = _ZERO


class Signed(NamedTuple):
    """Who has signed an order, and the hash of its content."""

    owner: bytes
    digest: bytes


def login_digest(address: bytes, timestamp: str, nonce: int, chain_id: int) -> bytes:
    """Return what a wallet signs to log in."""
    domain = (_LOGIN_DOMAIN, keccak(b"ClobAuthDomain"), keccak(b"1"), _word(chain_id))
    content = (
        _LOGIN,
        address.rjust(32, b"\0"),
        keccak(timestamp.encode()),
        _word(nonce),
        keccak(_STATEMENT.encode()),
    )
    return keccak(b"\x19\x01" + keccak(b"".join(domain)) + keccak(b"".join(content)))


def read_signature(text: str) -> bytes:
    """Return the bytes of a signature. Raises Problem."""
    try:
        return bytes.fromhex(text.removeprefix("0x"))
    except ValueError as error:
        raise _invalid("a signature is written in hexadecimal digits") from error


def check_order(order: SignedOrder, *, accepts_polygon: bool = False) -> Signed:
    """Return who has signed an order, for a contract that clients know. Raises Problem."""
    owner, signature = read_address(order.signer), read_signature(order.signature)
    if read_address(order.maker) != owner or order.signature_type:
        raise _invalid(
            "the order's maker must be the wallet that signs it: use signature type 0, no funder"
        )
    if any(read_address(order.taker)):
        raise _invalid("orders here are for everybody: the taker is the zero address")
    sign = _first_content(order) if order.timestamp is None else _second_content(order)
    for domain in _DOMAINS:
        if (domain.version == "1") is not (order.timestamp is None):
            continue
        digest = sign(domain)
        if signer_of(digest, signature) == owner:
            if domain.chain_id == AMOY or accepts_polygon:
                return Signed(owner, digest)
            raise _invalid(
                f"the order is signed for chain {POLYGON}: set the client's chain id to {AMOY}, "
                "or ask the operators to set `polygon_signatures`"
            )
    raise _invalid(f"{order.signer} has not signed this order")


def read_address(text: str) -> bytes:
    """Return the 20 bytes of an address. Raises Problem."""
    try:
        return _parse(text[:_ADDRESS_SIZE_MAX])
    except AddressError as error:
        raise Problem(400, "address_invalid", str(error)) from error


def _first_content(order: SignedOrder) -> Callable[[OrderDomain], bytes]:
    """Return what gives the hash of an order for a contract."""
    return ExchangeOrder(
        salt=int(order.salt),
        maker=read_address(order.maker),
        signer=read_address(order.signer),
        taker=read_address(order.taker),
        token_id=int(order.token_id),
        maker_amount=int(order.maker_amount),
        taker_amount=int(order.taker_amount),
        expiration=int(order.expiration),
        nonce=int(order.nonce),
        fee_rate_bps=int(order.fee_rate_bps),
        side=BUY if order.side == "BUY" else SELL,
        signature_type=order.signature_type,
    ).digest


def _second_content(order: SignedOrder) -> Callable[[OrderDomain], bytes]:
    numbers = (order.token_id, order.maker_amount, order.taker_amount)
    words = (
        _SECOND_ORDER,
        _word(int(order.salt)),
        *(read_address(one).rjust(32, b"\0") for one in (order.maker, order.signer)),
        *(_word(int(one)) for one in numbers),
        _word(BUY if order.side == "BUY" else SELL),
        _word(order.signature_type),
        _word(int(order.timestamp or 0)),
        *(bytes.fromhex(one[2:]) for one in (order.metadata, order.builder)),
    )
    content = keccak(b"".join(words))
    return lambda domain: keccak(b"\x19\x01" + _separator(domain) + content)


@lru_cache(maxsize=len(_CONTRACTS))
def _separator(domain: OrderDomain) -> bytes:
    return domain.separator()


def _word(number: int) -> bytes:
    return number.to_bytes(32, "big")


def _invalid(why: str) -> Problem:
    return Problem(400, "signature_invalid", f"invalid signature: {why}")


_DOMAINS: Final = [
    OrderDomain("Polymarket CTF Exchange", chain_id, bytes.fromhex(contract), version)
    for version, chain_id, contract in _CONTRACTS
]
