"""Sign-In with Ethereum (EIP-4361): the text that a wallet signs, and who has signed it."""

import re
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime
from typing import Any, Final, NamedTuple

from quorumbook.cluster.services.web.settings.site.settings import DEFAULT_NAME
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid
from quorumbook.cluster.services.web.users.login.server_key import ServerKey
from quorumbook.config import clocks
from quorumbook.contracts.addresses import AddressError, checksummed, parse_address
from quorumbook.node.wallet.keccak import keccak
from quorumbook.node.wallet.registration import type_hash
from quorumbook.node.wallet.signature import V_FIRST, SignatureError, signer

CHALLENGE_SECONDS: Final = 300
_TEXT: Final = """\
{domain} wants you to sign in with your Ethereum account:
{address}

Log in to {site}. This moves no money and costs nothing.

URI: {uri}
Version: 1
Chain ID: {chain_id}
Nonce: {nonce}
Issued At: {issued}
Expiration Time: {expires}"""
MESSAGE_CHARACTERS_MAX: Final = 2_048
"""A challenge has about 350 characters, plus the site's name and twice its address."""
_FORM: Final = re.compile(
    r"[^\n]++\n(?P<address>0x[0-9a-fA-F]{40})\n\n[^\n]++\n\n"
    r"URI: (?P<uri>\S++)\nVersion: 1\nChain ID: [0-9]++\n"
    r"Nonce: (?P<random>[0-9a-f]{16})[0-9a-f]{16}\n"
    r"Issued At: (?P<issued>[0-9T:.Z-]{20,30})\n[^\n]++"
)
"""The lines of `_TEXT`. No part can match a line break, so matching takes linear time."""
_STATEMENT_CHARACTERS: Final = re.compile(r"[A-Za-z0-9 ._~:/?#\[\]@!$&'()*+,;=-]+")
"""All that EIP-4361 allows. With another one, wallets no longer check the domain."""
_DOMAIN: Final = {"name": "Quorumbook login", "version": "1"}
_TYPES: Final = {
    "EIP712Domain": (("name", "string"), ("version", "string")),
    "Login": (("message", "string"),),
}
"""For signers that sign only typed data. The text names the site and the chain."""
IsValidSignature = Callable[[bytes, bytes, bytes], Awaitable[bool]]
"""Asks a contract wallet (ERC-1271) whether it has signed a digest."""


class Challenge(NamedTuple):
    """What a wallet is to sign, until a time in seconds."""

    message: str
    expires_at: int


class SignedIn(NamedTuple):
    """Whose wallet it is; `nonce` must not be used twice."""

    address: bytes
    nonce: str
    has_key: bool = False
    """Whether the wallet's own key has signed, and no contract."""


def make_challenge(
    key: ServerKey,
    address: bytes,
    origin: str,
    chain_id: int,
    random: str,
    issued: int,
    *,
    site: str = DEFAULT_NAME,
) -> Challenge:
    """Return the text for a wallet. Its nonce proves that we have written it."""
    domain = origin.partition("://")[2]
    nonce = random + key.derive("login", random, address.hex(), origin, str(issued))[:16]
    expires = issued + CHALLENGE_SECONDS
    text = _TEXT.format(
        domain=domain,
        site=site if _STATEMENT_CHARACTERS.fullmatch(site) else domain,
        address=checksummed(address),
        uri=origin,
        chain_id=chain_id,
        nonce=nonce,
        issued=_moment(issued),
        expires=_moment(expires),
    )
    return Challenge(text, expires)


async def check_answer(
    key: ServerKey,
    message: str,
    signature: str,
    chain_id: int,
    is_valid: IsValidSignature | None,
    *,
    site: str = DEFAULT_NAME,
    is_typed: bool = False,
) -> SignedIn:
    """Return who has signed one of our texts. Raises Problem."""
    found = _FORM.fullmatch(message) if len(message) <= MESSAGE_CHARACTERS_MAX else None
    wrong = invalid(
        "message", "this is not a message of POST /v1/login/challenge, or it is changed"
    )
    if found is None:
        raise wrong
    address, random = bytes.fromhex(found["address"][2:]), found["random"]
    try:
        issued = int(datetime.fromisoformat(found["issued"]).timestamp())
    except ValueError as error:
        raise wrong from error
    own = make_challenge(key, address, found["uri"], chain_id, random, issued, site=site)
    if message != own.message:
        raise wrong
    if clocks.time() > own.expires_at:
        raise Problem(401, "challenge_expired", "the message has expired: ask for a new one")
    digest = typed_digest(message) if is_typed else text_digest(message)
    try:
        raw = bytes.fromhex(signature.removeprefix("0x"))
    except ValueError as error:
        raise invalid("signature", "a signature is written in hexadecimal digits") from error
    has_key = _is_by_key(address, digest, raw)
    if not has_key and not (is_valid and await is_valid(address, digest, raw)):
        raise Problem(401, "signature_invalid", "this wallet has not signed the message")
    return SignedIn(address, random, has_key)


def text_digest(text: str) -> bytes:
    """Return the 32 bytes that a wallet signs for a text, with `personal_sign` (EIP-191)."""
    content = text.encode()
    return keccak(f"\x19Ethereum Signed Message:\n{len(content)}".encode() + content)


def typed_data(text: str) -> dict[str, Any]:
    """Return a text as the argument of a wallet's `eth_signTypedData_v4`."""
    types = {
        title: [{"name": name, "type": kind} for name, kind in fields]
        for title, fields in _TYPES.items()
    }
    return {"types": types, "primaryType": "Login", "domain": _DOMAIN, "message": {"message": text}}


def typed_digest(text: str) -> bytes:
    """Return the 32 bytes that a wallet signs for `typed_data` (EIP-712)."""

    def hashed(title: str, *texts: str) -> bytes:
        words = (keccak(one.encode()) for one in texts)
        return keccak(type_hash(title, _TYPES[title]) + b"".join(words))

    return keccak(b"\x19\x01" + hashed("EIP712Domain", *_DOMAIN.values()) + hashed("Login", text))


def read_address(text: str) -> bytes:
    """Return the 20 bytes of an address. Raises Problem."""
    try:
        return parse_address(text)
    except AddressError as error:
        raise invalid("address", str(error)) from error


def _is_by_key(address: bytes, digest: bytes, signature: bytes) -> bool:
    if len(signature) == 65:
        last = signature[64] if signature[64] >= V_FIRST else signature[64] + V_FIRST
        try:
            if signer(digest, signature[:64] + bytes([last])) == address:
                return True
        except SignatureError, ValueError:
            pass  # A contract decides itself what its signatures are.
    return False


def _moment(seconds: int) -> str:
    return datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
