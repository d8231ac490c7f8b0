"""Who sends a request in Polymarket's form.

A wallet signs a login and gets an API key with a secret and a passphrase. Such a key reads and
cancels; each order is signed by the wallet itself. Elsewhere in this server the same key only
reads: what a wallet signs to log in names no exchange, so another one could use it here.
"""

import hmac
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Mapping
from typing import Final

import msgspec

from quorumbook.cluster.services.web.api.adapters.polymarket.typed_data import (
    AMOY,
    POLYGON,
    login_digest,
    read_address,
    read_signature,
)
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Access, Caller
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.login.exchange_orders import signer_of
from quorumbook.cluster.services.web.users.login.logins import ApiKey
from quorumbook.config import clocks
from quorumbook.contracts.addresses import checksummed

CLOCK_SECONDS_MAX: Final = 60
"""How far the time in a request may be from ours. One signature serves all pages of a list."""
_LABEL: Final = "Polymarket client, nonce "


class Credentials(msgspec.Struct, frozen=True, rename="camel"):
    """An API key with what goes with it."""

    api_key: str
    secret: str
    passphrase: str


class Login(msgspec.Struct, frozen=True):
    """The wallet that has signed a login, and the number that it chose for its key."""

    address: bytes
    nonce: int


def check_login(headers: Mapping[bytes, bytes]) -> Login:
    """Return whose wallet has signed the headers of a request. Raises Problem."""
    address = read_address(_text(headers, b"poly_address"))
    timestamp, nonce = _text(headers, b"poly_timestamp"), _text(headers, b"poly_nonce") or "0"
    _check_time(timestamp)
    if not nonce.isdecimal() or len(nonce) > 18:
        raise Problem(400, "nonce_invalid", "POLY_NONCE is a whole number")
    signature = read_signature(_text(headers, b"poly_signature"))
    digests = (login_digest(address, timestamp, int(nonce), one) for one in (AMOY, POLYGON))
    if not any(signer_of(one, signature) == address for one in digests):
        raise Problem(401, "signature_invalid", "invalid signature: this wallet has not signed it")
    return Login(address, int(nonce))


async def find_credentials(services: Services, login: Login) -> Credentials | None:
    """Return the key that a wallet has for its number. Raises Problem without an account."""
    account = await _account_of(services, login)
    for one in await services.logins.keys_of(account):
        if one.label == f"{_LABEL}{login.nonce}":
            return _shown(services, one)
    return None


async def create_credentials(services: Services, login: Login) -> Credentials:
    """Return a new key. Raises Problem without an account."""
    account = await _account_of(services, login)
    label, logins = f"{_LABEL}{login.nonce}", services.logins
    found, _ = await logins.create_key(account, label, Access.READ, (), 0, is_sealed=True)
    return _shown(services, found)


async def identify(
    services: Services, headers: Mapping[bytes, bytes], signed: bytes, peer: str
) -> Caller:
    """Return who sends a request. Raises Problem.

    `signed` is what the key's holder signs behind the time: method, path and body.
    """
    name, timestamp = _text(headers, b"poly_api_key"), _text(headers, b"poly_timestamp")
    secret = urlsafe_b64decode(services.logins.secret_of(name))
    content, said = timestamp.encode() + signed, headers.get(b"poly_signature", b"")
    # py-clob-client signs its body with other quotes than it sends.
    forms = {content, content.replace(b"'", b'"')}
    if not any(hmac.compare_digest(_signature(secret, one), said) for one in forms):
        raise unauthorized()
    _check_time(timestamp)
    caller = await identify_holder(services, name, _text(headers, b"poly_passphrase"), peer)
    caller.address = read_address(_text(headers, b"poly_address"))
    if await services.owners.account_of(caller.address) != caller.account:
        raise unauthorized()
    return caller


async def identify_holder(services: Services, name: str, passphrase: str, peer: str) -> Caller:
    """Return who holds a key, whose secret was checked before. Raises Problem."""
    if not hmac.compare_digest(_passphrase(services, name).encode(), passphrase.encode()):
        raise unauthorized()
    # Whether the key still counts is asked as for any request of the server's own API.
    now = str(clocks.time_ns() // 1_000_000).encode()
    secret = services.logins.secret_of(name).encode()
    headers = {
        b"x-api-key": name.encode("latin-1"),
        b"x-timestamp": now,
        b"x-signature": hmac.digest(secret, now, "sha256").hex().encode(),
    }
    return await services.logins.identify(headers, "", b"", b"", peer)


def unauthorized() -> Problem:
    """Return the problem of a request with a wrong key, secret, signature or passphrase."""
    return Problem(401, "key_invalid", "Unauthorized/Invalid api key")


async def _account_of(services: Services, login: Login) -> int:
    account = await services.owners.account_of(login.address)
    if not account:
        raise Problem(
            400,
            "account_missing",
            f"{checksummed(login.address)} has no account here: its first deposit opens it",
        )
    return account


def _shown(services: Services, key: ApiKey) -> Credentials:
    secret = services.logins.secret_of(key.id)  # Its digits are valid base64, as clients need it.
    return Credentials(key.id, secret, _passphrase(services, key.id))


def _passphrase(services: Services, name: str) -> str:
    return services.key.derive("api passphrase", name)


def _signature(secret: bytes, content: bytes) -> bytes:
    return urlsafe_b64encode(hmac.digest(secret, content, "sha256"))


def _check_time(timestamp: str) -> None:
    is_time = timestamp.isascii() and timestamp.isdigit() and len(timestamp) < 12
    if not is_time or abs(int(timestamp) - clocks.time()) > CLOCK_SECONDS_MAX:
        raise Problem(
            401,
            "timestamp_invalid",
            f"POLY_TIMESTAMP is in seconds, and within {CLOCK_SECONDS_MAX} s of GET /time",
        )


def _text(headers: Mapping[bytes, bytes], name: bytes) -> str:
    return headers.get(name, b"").decode("latin-1")
