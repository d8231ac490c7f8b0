"""Operations about who is logged in, and about API keys."""

import secrets
from functools import partial
from typing import Annotated, Any, Final, Literal

import msgspec
from msgspec import UNSET, Meta, UnsetType

from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.catalogue import key_wallets
from quorumbook.cluster.runtime.catalogue.key_uses import last_uses
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Call,
    Caller,
    Operations,
    Quota,
    require_wallet,
)
from quorumbook.cluster.services.web.api.trading.approvals import (
    approval_in,
    approvals_of,
    end_slot,
)
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid, not_found
from quorumbook.cluster.services.web.users.login import readers
from quorumbook.cluster.services.web.users.login.forkast_texts import revoke_texts
from quorumbook.cluster.services.web.users.login.logins import (
    COOKIE,
    LOGIN_SECONDS,
    TOKEN_HEADER,
    ApiKey,
    read_networks,
)
from quorumbook.cluster.services.web.users.login.tables import slot_of
from quorumbook.cluster.services.web.users.login.wallet_kinds import has_key
from quorumbook.cluster.services.web.users.login.wallet_login import (
    MESSAGE_CHARACTERS_MAX,
    check_answer,
    make_challenge,
    read_address,
    typed_data,
)
from quorumbook.cluster.services.web.users.members import links
from quorumbook.cluster.services.web.views.approval_views import Slot
from quorumbook.config import clocks

operations: Final = Operations("Login")
Scope = Literal["read", "trade"]
SessionScope = Literal["read", "trade", "operator", "reader"]
_SCOPES: Final[dict[Access, list[Scope]]] = {
    Access.READ: ["read"],
    Access.TRADE: ["read", "trade"],
}
_DEFAULT_CHAIN: Final = 1
_Network = Annotated[str, Meta(max_length=100)]


class Session(msgspec.Struct, frozen=True):
    """Who is logged in. Send `csrf_token` as X-CSRF-Token with every write."""

    account: int | None
    address: str | None
    scopes: list[SessionScope]
    csrf_token: str | None
    expires_at: int | None


class LoggedIn(Session, frozen=True):
    """With `signed_by_code`, the wallet has not signed with its address's own key.

    The nodes cannot check such signatures, so it approves with a transaction. A login without a
    cookie has a `token`: send it as X-Login-Token.
    """

    signed_by_code: bool = False
    token: str | UnsetType = UNSET


class ChallengeRequest(msgspec.Struct, forbid_unknown_fields=True):
    """The address of a wallet."""

    address: str


class ChallengeText(msgspec.Struct, frozen=True):
    """A text that the wallet is to sign (EIP-4361), and the same as typed data (EIP-712)."""

    message: str
    expires_at: int
    typed_data: dict[str, Any]


class LoginRequest(msgspec.Struct, forbid_unknown_fields=True):
    """The text, and what the wallet made of it.

    With play money, `link` is what follows the `#` of a link that works once. Pages of other
    origins set `cookie` to false. Only backends may sign the `typed_data` instead of the text.
    """

    message: Annotated[str, Meta(max_length=MESSAGE_CHARACTERS_MAX)]
    signature: str
    link: Annotated[str, Meta(max_length=200)] = ""
    cookie: bool = True
    signed: Literal["text", "typed_data"] = "text"


class OperatorLogin(msgspec.Struct, forbid_unknown_fields=True):
    """A token that works once."""

    token: Annotated[str, Meta(max_length=300)]


class KeyRequest(msgspec.Struct, forbid_unknown_fields=True):
    """What an API key may do, until when, and from which networks (all, if none is given).

    With a `slot` above 0, it trades within the budget of that approval, and in its subaccount.
    """

    label: Annotated[str, Meta(max_length=100)] = ""
    scopes: list[Scope] = msgspec.field(default_factory=lambda: ["read"])
    expires_at: Annotated[int, Meta(ge=1, le=1 << 42)] | None = None
    networks: Annotated[list[_Network], Meta(max_length=20)] = msgspec.field(default_factory=list)
    slot: Slot = 0


class KeyView(msgspec.Struct, frozen=True):
    """An API key.

    `last_used_at` is exact to a minute. It is null if no use is recorded, and missing while the
    database does not answer.
    """

    id: str
    label: str
    scopes: list[Scope]
    networks: list[str]
    created_at: int
    expires_at: int | None
    slot: int
    last_used_at: int | UnsetType | None = UNSET


class NewKey(msgspec.Struct, frozen=True):
    """A new API key. The secret is shown only now."""

    key: KeyView
    secret: str
    status: str = "accepted"


class Keys(msgspec.Struct, frozen=True):
    """The API keys of an account."""

    data: list[KeyView]


class Ended(msgspec.Struct, frozen=True):
    """A login or a key has ended."""

    status: str = "accepted"


@operations.get(
    "/v1/session", for_strangers=True, for_play_money=True, reads_cookie=True, fast_path=True
)
async def get_session(call: Call) -> Session:
    """Get who is logged in. Without a login all fields are null."""
    return _shown(await call.services.logins.of_cookie(call.headers))


@operations.post("/v1/login/challenge", Access.PUBLIC, for_strangers=True, for_play_money=True)
async def create_challenge(call: Call, body: ChallengeRequest) -> ChallengeText:
    """Get a text that a wallet signs to log in, with `personal_sign`."""
    address, issued = read_address(body.address), int(clocks.time())
    settings = call.services.settings
    found = make_challenge(
        call.services.key,
        address,
        _origin(call, settings.public_origins, settings.other_origins),
        await _chain_id(call),
        secrets.token_hex(8),
        issued,
        site=settings.site.name,
    )
    return ChallengeText(found.message, found.expires_at * 1_000, typed_data(found.message))


@operations.post("/v1/login", Access.PUBLIC, for_strangers=True, for_play_money=True)
async def log_in(call: Call, body: LoginRequest) -> LoggedIn:
    """Log a wallet in: sets a cookie, or returns a token.

    A wallet that is a contract signs as in ERC-1271.
    """
    _check_login(call, body)
    signed = await check_answer(
        call.services.key,
        body.message,
        body.signature,
        await _chain_id(call),
        partial(_is_signed_by_contract, call),
        site=call.services.settings.site.name,
        is_typed=body.signed == "typed_data",
    )
    await call.services.owners.current()  # A login names its cluster.
    account = call.services.owners.last_account_of(signed.address)
    call.services.take(Quota.ROWS, 1, account, call.headers, call.hop)
    if signed.has_key:
        await call.services.store.write(partial(key_wallets.note, address=signed.address))
    if call.services.owners.play_currency and await call.services.play_currency():
        token, caller = await _log_member_in(call, signed.address, signed.nonce, body.link)
    elif body.link:
        raise invalid("link", "links work only with play money")
    else:
        token, caller = await call.services.logins.log_in(signed.address, signed.nonce)
    if body.cookie:
        call.response_headers.append((b"set-cookie", _cookie(call, token, LOGIN_SECONDS)))
    return LoggedIn(
        **msgspec.structs.asdict(_shown(caller)),
        signed_by_code=not signed.has_key,
        token=UNSET if body.cookie else token,
    )


def _check_login(call: Call, body: LoginRequest) -> None:
    """Raise Problem unless the caller's origin may log in this way, and with this message."""
    settings = call.services.settings
    origin = _origin(call, settings.public_origins, settings.other_origins)
    is_foreign = origin not in settings.public_origins
    if is_foreign and body.cookie:
        message = "pages of other sites get no cookie: set `cookie` to false"
        raise Problem(403, "origin_not_allowed", message)
    # A wallet may have signed a text for localhost for any program on its user's machine.
    origins = {origin} if is_foreign else settings.public_origins
    if not any(f"\nURI: {one}\n" in body.message for one in origins):
        raise invalid("message", "this is not a message of POST /v1/login/challenge of this server")
    # A wallet warns if a text names another site than the one that asks. Typed data gets no such
    # warning, and a phishing site's server can send any Origin.
    if body.signed != "text" and not call.services.backends.name_of(call.headers):
        raise invalid("signed", "only backends log in with typed data")


async def _log_member_in(call: Call, wallet: bytes, nonce: str, link: str) -> tuple[str, Caller]:
    """Log in as the account that a link has given the wallet, or else as the wallet itself."""
    services, address_of = call.services, partial(links.address_of, wallet=wallet)
    if link:
        has_account = bool(await services.owners.account_of(wallet))
        await services.play.write(
            partial(links.use_link, token=link, wallet=wallet, has_account=has_account)
        )
        await services.permissions.refresh()  # A recovery has ended logins.
    login = await services.logins.log_in(await services.store.read(address_of), nonce)
    await services.store.write(partial(links.confirm_wallet, wallet=wallet))
    return login


async def _is_signed_by_contract(
    call: Call, wallet: bytes, digest: bytes, signature: bytes
) -> bool:
    services = call.services
    if services.chain is None:
        return False
    account = await services.owners.account_of(wallet)
    if await has_key(services.store, services.exchange.client, wallet, account):
        return False
    return await services.chain.is_valid_signature(wallet, digest, signature)


@operations.post("/v1/operator/login", Access.PUBLIC, for_strangers=True, for_play_money=True)
async def log_operator_in(call: Call, body: OperatorLogin) -> Session:
    """Log the operator's browser in, with the token that `quorumbook web login` prints."""
    _origin(call)
    logins, origins = call.services.logins, call.services.settings.public_origins
    if body.token.startswith(readers.PREFIX):
        token, caller = await logins.log_reader_in(body.token, origins)
    else:
        token, caller = await logins.log_operator_in(body.token)
    call.response_headers.append((b"set-cookie", _cookie(call, token, LOGIN_SECONDS)))
    return _shown(caller)


@operations.post("/v1/logout", Access.PUBLIC, for_strangers=True, for_play_money=True)
async def log_out(call: Call) -> Ended:
    """End the login of a cookie or a token."""
    if TOKEN_HEADER not in call.headers:
        call.response_headers.append((b"set-cookie", _cookie(call, "", 0)))  # Checks the origin.
    caller = await call.services.logins.of_cookie(call.headers)
    if caller.session:
        await call.services.logins.log_out(caller)
    return Ended()


@operations.delete("/v1/forkast-login", for_play_money=True)
async def revoke_forkast_login(call: Call) -> Ended:
    """Revoke the wallet's logins of Forkast's client, with their tokens. Needs a wallet's login."""
    require_wallet(call.caller)
    await revoke_texts(call.services.permissions, call.caller.address)
    return Ended()


@operations.get("/v1/api-keys", Access.READ, for_play_money=True)
async def list_keys(call: Call) -> Keys:
    """List the API keys of the account.

    Those of its approvals' subaccounts are listed with the approvals. A key with a budget sees
    only itself.
    """
    caller, keys = call.caller, await call.services.logins.keys_of(call.account)
    shown = [key for key in keys if not caller.slot or key.id == caller.key]
    try:
        uses = await call.services.store.read(partial(last_uses, [key.id for key in shown]))
    except DatabaseError:  # The owner must still find a stolen key, to revoke it.
        return Keys([_key_view(key, UNSET) for key in shown])
    return Keys([_key_view(key, uses.get(key.id)) for key in shown])


@operations.post("/v1/api-keys", for_play_money=True)
async def create_key(call: Call, body: KeyRequest) -> NewKey:
    """Create an API key. Needs a wallet's login."""
    require_wallet(call.caller)
    if not body.scopes:
        raise invalid("scopes", "a key needs a scope: read, or read and trade")
    if "\0" in body.label:  # PostgreSQL cannot store it.
        raise invalid("label", "a label cannot contain the character U+0000")
    try:
        networks = read_networks(body.networks)
    except ValueError as error:
        raise invalid("networks", str(error)) from error
    access = Access.TRADE if "trade" in body.scopes else Access.READ
    account = (await approval_in(call, body.slot)).account if body.slot else call.account
    terms = (body.label, access, networks, body.expires_at or 0, body.slot)
    found, secret = await call.services.logins.create_key(
        account, *terms, is_sealed=call.caller.is_sealed
    )
    return NewKey(_key_view(found, None), secret)


@operations.delete("/v1/api-keys/{key}", Access.READ, takes_budget_keys=True, for_play_money=True)
async def revoke_key(call: Call) -> Ended:
    """Revoke an API key.

    Every key may revoke itself. Within five seconds all processes refuse it and end its streams.
    No rate limit applies, so whoever has stolen the key cannot prevent this. The approval of a slot
    above 0 ends with its last key.
    """
    if call.caller.key != call.path["key"]:
        require_wallet(call.caller)
    name, logins = call.path["key"], call.services.logins
    slot, account = slot_of(name), call.account
    if slot and not call.caller.slot:
        account = next(
            (one.account for one in await approvals_of(call) if one.slot == slot), account
        )
    if not await logins.revoke_key(account, name):
        raise not_found("API key")
    if slot and all(one.slot != slot for one in await logins.keys_of(account)):
        await end_slot(call, slot)
    return Ended()


def _origin(
    call: Call, allowed: frozenset[str] | None = None, others: frozenset[str] = frozenset()
) -> str:
    """Return the origin of the page that the caller has open.

    Raises Problem for another site's, unless that is one of `others`.
    """
    allowed = allowed or call.services.settings.origins
    given = call.headers.get(b"origin")
    host = call.headers.get(b"host", b"").decode("latin-1").lower()
    origin = given.decode("latin-1").lower() if given else ""
    if not origin:
        origin = next((one for one in allowed if one.partition("://")[2] == host), "")
    if origin not in allowed and origin not in others:
        message = "this address is none of the server's: add it to `urls`"
        if given:
            message += ", or to `cors_origins` if it is another site's"
        raise Problem(403, "origin_not_allowed", message)
    return origin


async def _chain_id(call: Call) -> int:
    vault = await call.services.vault()
    return vault.chain_id if vault else _DEFAULT_CHAIN


def _cookie(call: Call, token: str, seconds: int) -> bytes:
    secure = "; Secure" if _origin(call).startswith("https://") else ""
    text = f"{COOKIE}={token}; Path=/; Max-Age={seconds}; HttpOnly; SameSite=Strict{secure}"
    return text.encode("latin-1")


def _shown(caller: Caller) -> Session:
    scopes: list[SessionScope] = [*_SCOPES.get(caller.access, ())]
    if caller.sees_everything:
        scopes = ["reader" if caller.reader_key else "operator"]
    return Session(
        caller.account or None,
        "0x" + caller.address.hex() if caller.address else None,
        scopes,
        caller.csrf_token or None,
        caller.expires_at or None,
    )


def _key_view(key: ApiKey, last_used_at: int | UnsetType | None) -> KeyView:
    return KeyView(
        key.id,
        key.label,
        _SCOPES[Access(key.access)],
        key.networks.split(),
        key.created_at,
        key.expires_at or None,
        key.slot,
        last_used_at,
    )
