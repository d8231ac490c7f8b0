"""Who sends a request: a browser with a login's cookie, or a program with an API key."""

import asyncio
import hmac
import ipaddress
import re
import secrets
from binascii import hexlify
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache, partial
from typing import Final

import structlog
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.hmac import HMAC

from quorumbook.client import ClientError
from quorumbook.client.history.database import ConstraintError, DatabaseError
from quorumbook.cluster.runtime.catalogue.store import WAIT_SECONDS, now_ms
from quorumbook.cluster.services.web.exchange.venue.owners import Owners
from quorumbook.cluster.services.web.transport.fairness.shares import Quota, Shares
from quorumbook.cluster.services.web.transport.http.callers import Access, Caller, Weight
from quorumbook.cluster.services.web.transport.http.problems import UNKNOWN, Problem, refused
from quorumbook.cluster.services.web.users.login import seals
from quorumbook.cluster.services.web.users.login.key_quota import (
    KeysFullError,
    TooManyKeysError,
    check_key_quota,
)
from quorumbook.cluster.services.web.users.login.permissions import Permissions
from quorumbook.cluster.services.web.users.login.readers import Readers, read_reader_token
from quorumbook.cluster.services.web.users.login.server_key import ServerKey
from quorumbook.cluster.services.web.users.login.stream_watch import StreamWatch
from quorumbook.cluster.services.web.users.login.tables import (
    KEYS,
    LOGIN_SECONDS,
    LOGINS,
    ApiKey,
    Login,
    Table,
    slot_of,
)
from quorumbook.cluster.services.web.users.login.unused_keys import UnusedKeys
from quorumbook.config import chance, clocks
from quorumbook.node.domain.identifiers import PUBLIC_KEY_SIZE

__all__ = ["COOKIE", "LOGIN_SECONDS", "ApiKey", "Logins"]
COOKIE: Final = "quorumbook_login"
TOKEN_HEADER: Final = b"x-login-token"
_OWN_COOKIE: Final = re.compile(rb"(?:^|;)\s{0,8}%b=([^;]*)" % COOKIE.encode())
TOKEN_SECONDS: Final = 600
"""For the operator to open the address that the command line has printed."""
CLOCK_MS_MAX: Final = 30_000
"""How far the time in a signed request may be from ours."""
_TIME_DIGITS_MAX: Final = 20
_SIGNERS_KEPT: Final = 4_096
_KEY_NAME_MAX: Final = 64
_BEFORE_SEAL: Final = 40
_ACCEPTED_SECONDS: Final = 0.05
"""A busy key is looked up once in this time, and again after each revocation."""
NONCE_SIZE: Final = 16
"""Characters of a challenge's nonce that are random: they name the login."""
_log = structlog.get_logger()


class Logins:
    """Logins and API keys, shared by all web processes."""

    def __init__(
        self,
        permissions: Permissions,
        key: ServerKey,
        owners: Owners,
        adopt: Callable[[], Awaitable[None]],
        shares: Shares,
        unused: UnusedKeys | None = None,
        *,
        readers: Readers,
    ) -> None:
        """`adopt` finds the owners of keys that name only an account's number."""
        self._permissions = permissions
        self._key = key
        self._owners = owners
        self._adopt = adopt
        self._shares = shares
        self._unused = unused
        self._readers = readers
        self._signer = lru_cache(_SIGNERS_KEPT)(self._new_signer)
        self._derive = lru_cache(2 * _SIGNERS_KEPT)(key.derive)
        self._seal_of = lru_cache(_SIGNERS_KEPT)(partial(seals.login_seal, key))
        """Each request of a page is compared with three texts that never change for its login."""
        self._accepted: dict[tuple[str, str], Caller] = {}
        """By key and address."""
        self._accepted_until = 0.0
        self._accepted_changes = 0
        self.streams: Final = StreamWatch(self._check_streams)

    async def identify(
        self, headers: Mapping[bytes, bytes], method: str, target: bytes, body: bytes, peer: str
    ) -> Caller:
        """Return who sends a request; nobody if it says nothing. Raises Problem, ClientError."""
        if b"x-api-key" in headers:
            name = self._signed_by(headers, method, target, body)
            return self.just_accepted(name, peer) or await self.of_key(name, peer)
        caller = await self.of_cookie(headers)
        if caller.reader_key and not await self._readers.includes(caller.reader_key):
            return Caller()
        if caller.address:
            caller.account = await self._owners.account_of(caller.address)
        return caller

    def admit(self, caller: Caller, weight: Weight) -> None:
        """Raise Problem for all but a cancel if a revocation may have gone unnoticed for long."""
        is_stored = caller.key or caller.session
        if is_stored and self._permissions.is_outdated and weight is not Weight.CANCEL:
            raise _outdated()

    async def of_cookie(self, headers: Mapping[bytes, bytes]) -> Caller:
        """Return whose browser it is, also without the cluster. To permit things, `identify`."""
        token = cookie_of(headers)
        if not token:
            return Caller()
        name = token[:NONCE_SIZE]
        is_sealed = _is_same(token[:_BEFORE_SEAL], self._before_seal(name))
        if not is_sealed and (
            self._owners.requires_signatures or not _is_same(token, self._unsealed_token(name))
        ):
            return Caller()
        login = await self._permissions.find(LOGINS, name)
        if login is None or not self._is_valid(login):
            return Caller()
        if is_sealed and not _is_same(token[_BEFORE_SEAL:], self._seal_of(login)):
            return Caller()
        if login.address and not self._owners.cluster:
            await self._owners.current()  # The process has just started.
            return await self.of_cookie(headers)
        is_reader = len(login.address) == PUBLIC_KEY_SIZE
        return Caller(
            address=b"" if is_reader else login.address,
            reader_key=login.address if is_reader else b"",
            account=self._owners.last_account_of(login.address),
            access=Access(login.access),
            session=name,
            csrf_token=self._derive("csrf", name)[:32],
            expires_at=login.expires_at,
            is_sealed=is_sealed,
        )

    async def log_in(
        self, address: bytes, name: str, access: Access = Access.TRADE
    ) -> tuple[str, Caller]:
        """Return the token for the cookie, and who that is.

        `name` is the random part of the challenge's nonce, and works once.
        """
        expires_at = now_ms() + LOGIN_SECONDS * 1_000
        login = Login(name, address, expires_at, int(access), self._owners.cluster.hex(), 0)
        used = Problem(401, "challenge_used", "the message was used: ask for a new one")
        try:
            await self._permissions.add(LOGINS, login)
        except ConstraintError as error:
            raise used from error
        token = self._before_seal(name) + self._seal_of(login)
        caller = await self.of_cookie({b"cookie": f"{COOKIE}={token}".encode()})
        if not caller.session:
            raise used  # It has ended, and a restored database has forgotten it.
        return token, caller

    async def log_out(self, caller: Caller) -> None:
        """End a login. Raises Problem."""
        await self._end(LOGINS, caller.session)

    async def log_operator_in(self, token: str) -> tuple[str, Caller]:
        """Do the same for the operator, whose token works once. Raises Problem."""
        name, expires_at = token[:NONCE_SIZE], token[NONCE_SIZE:].partition("-")[0]
        is_ours = hmac.compare_digest(token.encode(), operator_token(self._key, name, expires_at))
        if not is_ours or int(expires_at) < now_ms():
            message = "`quorumbook web login` prints a new address"
            raise Problem(401, "token_invalid", message)
        return await self.log_in(b"", name, Access.OPERATOR)

    async def log_reader_in(self, token: str, origins: frozenset[str]) -> tuple[str, Caller]:
        """Do the same for a token that a reader's key has signed. Raises Problem, ClientError."""
        signed = read_reader_token(token, origins)
        # A later end would outlast the login's row, which makes the token work only once.
        if signed is None or not 0 <= signed.expires_at - now_ms() <= 2 * TOKEN_SECONDS * 1_000:
            message = "`quorumbook web login --url`, with this site's address, prints a new address"
            raise Problem(401, "token_invalid", message)
        if not await self._readers.includes(signed.public_key):
            raise Problem(403, "scope_missing", "this key has neither the role reader nor operator")
        await self._owners.current()  # A login names its cluster.
        return await self.log_in(signed.public_key, signed.name, Access.READ)

    # API keys.

    async def create_key(
        self,
        account: int,
        label: str,
        access: Access,
        networks: Sequence[str],
        expires_at: int,
        slot: int = 0,
        *,
        is_sealed: bool = False,
    ) -> tuple[ApiKey, str]:
        """Return a new key and its secret, which is shown once. Raises Problem beyond the quota.

        Seal it only if the account's wallet has certainly asked for it.
        """
        owner = await self._owners.owner_of(account)
        key = new_key(account, owner, label, access, networks, expires_at, slot=slot)
        if is_sealed:
            key = seals.sealed(self._key, key)
        share = self._shares.of_account(account)
        share.take(Quota.ROWS)
        try:
            await self._add_key(key)
        except TooManyKeysError as error:
            share.give_back(Quota.ROWS)  # Or a bot that retries would block its owner's login.
            raise share.refusal(Quota.API_KEYS, str(error), error.wait_seconds) from None
        return key, self.secret_of(key.id)

    async def _add_key(self, key: ApiKey) -> None:
        accounts, most = self._owners.accounts_with(key.account), self._shares.settings.api_keys
        check = partial(check_key_quota, key, accounts, most)
        try:
            await self._permissions.add(KEYS, key, check)
        except KeysFullError:
            if self._unused is not None:
                with suppress(ClientError, Problem):  # Then its open orders are not known.
                    await self._unused.make_room_for(key)
            await self._permissions.add(KEYS, key, partial(check, skips_unused=True))

    async def keys_of(self, account: int, *, with_revoked: bool = False) -> list[ApiKey]:
        """Return an account's keys, the newest first, and revoked ones only if they are wanted."""
        keys = await self._permissions.keys_of(account, with_revoked=with_revoked)
        if not all(one.owner or one.revoked_at for one in keys):
            await self._await_adoption()
            keys = await self._permissions.keys_of(account, with_revoked=with_revoked)
        owner = await self._owners.owner_of(account)
        own = [one for one in keys if one.owner and one.owner == owner and self._is_genuine(one)]
        return sorted(own, key=lambda one: (-one.created_at, one.id))

    async def revoke_key(self, account: int, name: str) -> bool:
        """End a key of an account; return False if there is none. Raises Problem."""
        if name not in {one.id for one in await self.keys_of(account)}:
            return False
        await self._end(KEYS, name)
        return True

    def secret_of(self, name: str) -> str:
        """Return the secret of a key, which is stored nowhere."""
        return key_secret(self._key, name)

    def _new_signer(self, name: str) -> HMAC:
        # Python's own class makes four interpreted calls for each request.
        return HMAC(self.secret_of(name).encode(), SHA256())

    def _signed_by(
        self, headers: Mapping[bytes, bytes], method: str, target: bytes, body: bytes
    ) -> str:
        """Return the API key that has signed a request. Raises Problem."""
        name = headers[b"x-api-key"].decode("latin-1")
        sent_at = headers.get(b"x-timestamp", b"")
        signature = headers.get(b"x-signature", b"")
        message = sent_at + method.encode() + target + body
        key = headers.get(b"idempotency-key")
        # No header can contain a line break, so nobody can move the key into another part.
        covers_key = key is not None and self.has_signed(name, key + b"\n" + message, signature)
        if not (covers_key or self.has_signed(name, message, signature)):
            raise Problem(
                401,
                "signature_invalid",
                "X-Signature is not the HMAC-SHA256, with the key's secret, of X-Timestamp, "
                "method, path with query, and body. Idempotency-Key and a line break may "
                "come first",
            )
        is_number = sent_at.isdigit() and len(sent_at) <= _TIME_DIGITS_MAX
        if not is_number or abs(int(sent_at) - clocks.time() * 1_000) > CLOCK_MS_MAX:
            raise Problem(
                401, "timestamp_invalid", "X-Timestamp is in ms, and within 30 s of GET /v1/time"
            )
        return name

    def has_signed(self, name: str, message: bytes, signature: bytes) -> bool:
        """Return whether a signature, in hexadecimal digits, is that of an API key's secret."""
        signer = self._signer(name[:_KEY_NAME_MAX]).copy()
        signer.update(message)
        return hmac.compare_digest(hexlify(signer.finalize()), signature.lower())

    def just_accepted(self, name: str, peer: str) -> Caller | None:
        """Return what `of_key` has returned a moment ago, if that still holds."""
        changes = self._permissions.changes
        if clocks.monotonic() < self._accepted_until and changes == self._accepted_changes:
            return self._accepted.get((name, peer))
        self._accepted, self._accepted_changes = {}, changes
        self._accepted_until = clocks.monotonic() + _ACCEPTED_SECONDS
        return None

    async def of_key(self, name: str, peer: str) -> Caller:
        """Return who has proved to own a key, if it still works. Raises Problem, ClientError."""
        accepted = self._accepted  # If it is replaced meanwhile, the result is too old to keep.
        found = await self._find_key(name)
        if found is None or found.owner != await self._owners.owner_of(found.account):
            raise _key_ended()
        if not self._is_genuine(found):
            raise _not_genuine(name)
        if found.networks and not _is_in(peer, found.networks):
            raise Problem(403, "address_not_allowed", f"this API key may not be used from {peer}")
        caller = Caller(account=found.account, access=Access(found.access), key=name)
        caller.slot = found.slot
        self._note_uses([name])
        if not 0 < found.expires_at < now_ms() + _ACCEPTED_SECONDS * 1_000:
            accepted[name, peer] = caller
        return caller

    async def _find_key(self, name: str) -> ApiKey | None:
        """Return a key with its owner; None if it has ended. Raises Problem, ClientError."""
        for _ in range(3):  # An adoption that runs already may not know the key.
            found = await self._permissions.find(KEYS, name)
            if found is None or _has_ended(found):
                return None
            if found.owner:
                return found
            await self._await_adoption()
        raise refused("unavailable", "the owner of this API key is not known yet")

    async def _await_adoption(self) -> None:
        try:
            async with asyncio.timeout(WAIT_SECONDS):
                await self._adopt()
        except TimeoutError as error:
            raise refused("unavailable", "the owners of API keys are not known yet") from error

    async def _end[Permission: (ApiKey, Login)](self, table: Table[Permission], name: str) -> None:
        try:
            await self._permissions.end(table, [name])
        except DatabaseError as error:
            message = (
                "it has ended on this machine, but the database does not answer: "
                "other machines may accept it until the database is back"
            )
            raise Problem(504, "outcome_unknown", message, status=UNKNOWN) from error

    def _is_genuine(self, key: ApiKey) -> bool:
        """Return whether a key is as it was sealed. Once commands are signed, it needs a seal."""
        if seals.has_seal(key.id):
            return seals.is_unchanged(self._key, key)
        return not self._owners.requires_signatures

    def _is_valid(self, login: Login) -> bool:
        cluster = self._owners.cluster.hex()
        is_foreign = login.cluster and cluster and login.cluster != cluster
        return not (is_foreign or login.ended_at or login.expires_at < now_ms())

    async def _check_streams(self, callers: Sequence[Caller]) -> list[Problem | None]:
        """Return for each caller why its stream must end, or None."""
        if not callers or self._permissions.is_outdated:
            return [_outdated() for _ in callers]
        find, owners = self._permissions.find_all, self._owners
        keys = await find(KEYS, list({one.key for one in callers if one.key}))
        logins = await find(LOGINS, list({one.session for one in callers if one.session}))
        valid_keys = {
            one.id
            for one in keys
            if self._is_genuine(one) and not _has_ended(one)
            if owners.last_owner_of(one.account) in {"", one.owner}
        }
        self._note_uses(valid_keys)
        valid_logins = {one.name for one in logins if self._is_valid(one)}

        def problem(caller: Caller) -> Problem | None:
            if caller.key:
                return None if caller.key in valid_keys else _key_ended()
            is_owner = caller.account in {0, owners.last_account_of(caller.address)}
            is_genuine = caller.is_sealed or not owners.requires_signatures
            is_over = caller.expires_at < now_ms()  # The row may name a later end by now.
            if caller.session in valid_logins and is_owner and is_genuine and not is_over:
                return None
            return Problem(401, "login_required", "this login has ended")

        return [problem(one) for one in callers]

    def _note_uses(self, keys: Iterable[str]) -> None:
        if self._unused is not None:
            for key in keys:
                self._unused.note_use(key)

    def _unsealed_token(self, name: str) -> str:
        """Return the token of a login from before rules 4, which may still be stored."""
        return name + self._derive("login token", name)[:48]

    def _before_seal(self, name: str) -> str:
        """Return the part of a sealed token that is checked before the database is asked."""
        return (name + self._derive("sealed login token", name))[:_BEFORE_SEAL]


def new_operator_token(key: ServerKey) -> str:
    """Return a token with which somebody can log in as the operator, once and soon."""
    expires_at = str(now_ms() + TOKEN_SECONDS * 1_000)
    return operator_token(key, secrets.token_hex(NONCE_SIZE // 2), expires_at).decode()


def operator_token(key: ServerKey, name: str, expires_at: str) -> bytes:
    """Return the token of that name and end."""
    return f"{name}{expires_at}-{key.derive('operator', name, expires_at)}".encode()


def cookie_of(headers: Mapping[bytes, bytes]) -> str:
    """Return the token of a request's login, "" for none. One without a cookie has a header."""
    if TOKEN_HEADER in headers:
        return headers[TOKEN_HEADER].decode("latin-1")
    found = _OWN_COOKIE.search(headers.get(b"cookie", b""))
    return found[1].decode("latin-1").rstrip() if found else ""


def read_networks(texts: Sequence[str]) -> list[str]:
    """Return addresses and networks in their usual form. Raises ValueError."""
    return [str(ipaddress.ip_network(text.strip(), strict=False)) for text in texts]


def _is_in(peer: str, networks: str) -> bool:
    address = ipaddress.ip_address(peer)
    return any(address in ipaddress.ip_network(one) for one in networks.split())


def new_key(
    account: int,
    owner: str,
    label: str,
    access: Access,
    networks: Sequence[str],
    expires_at: int,
    *,
    slot: int = 0,
) -> ApiKey:
    """Return the row of a new API key. With a slot above 0, it has that approval's budget."""
    name = chance.source().randbytes(8).hex() + (f"-{slot}" if slot else "")  # It is no secret.
    allowed = " ".join(networks)
    return ApiKey(name, account, label, access, allowed, now_ms(), expires_at, owner, 0)


def key_secret(key: ServerKey, name: str) -> str:
    """Return the secret of an API key."""
    # A process of an older version knows no slots, so it must not accept such a key.
    return key.derive("api key with budget" if slot_of(name) else "api key", name)


def _has_ended(key: ApiKey) -> bool:
    return bool(key.revoked_at) or 0 < key.expires_at < now_ms()


def _is_same(given: str, right: str) -> bool:
    return hmac.compare_digest(given.encode(), right.encode())


def _not_genuine(name: str) -> Problem:
    if seals.has_seal(name):
        _log.error("key_changed_in_database", key=name)
        return _key_ended()
    message = (
        "this API key has ended, because this exchange now takes only keys that a wallet has "
        "signed for: log in with the wallet, and create a new one"
    )
    return Problem(401, "key_invalid", message)


def _key_ended() -> Problem:
    return Problem(401, "key_invalid", "this API key has ended")


def _outdated() -> Problem:
    message = "the database has been gone for long: only cancels are accepted"
    return refused("database_unavailable", message)
