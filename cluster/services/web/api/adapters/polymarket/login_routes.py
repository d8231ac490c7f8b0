"""The time, and API keys."""

from typing import Final

import msgspec

from quorumbook.cluster.services.web.api.adapters.polymarket.credentials import (
    Credentials,
    check_login,
    create_credentials,
    find_credentials,
)
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations, Weight
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.config import clocks

operations: Final = Operations("Polymarket: logins")


class ApiKeys(msgspec.Struct, frozen=True, rename="camel"):
    """The ids of an account's API keys."""

    api_keys: list[str]


class Geoblock(msgspec.Struct, frozen=True):
    """Where a request comes from. What is not known is empty."""

    blocked: bool
    ip: str
    country: str
    region: str


class BanStatus(msgspec.Struct, frozen=True):
    """Whether an account may only reduce its positions."""

    closed_only: bool


class Version(msgspec.Struct, frozen=True):
    """Which version of signed orders a client should use."""

    version: int


@operations.get("/polymarket/")
async def get_ok(call: Call) -> str:
    """Get a sign of life."""
    del call
    return "OK"


@operations.get("/polymarket/ok")
async def get_ok_again(call: Call) -> str:
    """Get the same, as newer clients ask for it."""
    return await get_ok(call)


@operations.get("/polymarket/time", skips_queue=True)
async def get_time(call: Call) -> int:
    """Get the time in seconds."""
    del call
    return int(clocks.time())


@operations.get("/polymarket/version", skips_queue=True)
async def get_version(call: Call) -> Version:
    """Get the version of signed orders. Those of the first are accepted, too."""
    del call
    return Version(2)


@operations.post("/polymarket/auth/api-key", Access.PUBLIC)
async def create_key(call: Call) -> Credentials:
    """Create an API key for the wallet that has signed the headers, or return the one it has."""
    login = check_login(call.headers)
    found = await find_credentials(call.services, login)
    return found or await create_credentials(call.services, login)


@operations.get("/polymarket/auth/derive-api-key", skips_queue=True)
async def derive_key(call: Call) -> Credentials:
    """Get the API key that a wallet has."""
    found = await find_credentials(call.services, check_login(call.headers))
    if found is None:
        raise Problem(400, "key_missing", "this wallet has no API key with this nonce: create one")
    return found


@operations.get("/polymarket/auth/api-keys", Access.READ, skips_queue=True)
async def list_keys(call: Call) -> ApiKeys:
    """List the account's API keys."""
    return ApiKeys([one.id for one in await call.services.logins.keys_of(call.account)])


@operations.delete("/polymarket/auth/api-key", Access.READ, Weight.WRITE)
async def delete_key(call: Call) -> str:
    """End the API key that signs this request."""
    await call.services.logins.revoke_key(call.account, call.caller.key)
    return "OK"


@operations.get("/polymarket/auth/ban-status/closed-only", Access.READ, skips_queue=True)
async def get_ban_status(call: Call) -> BanStatus:
    """Get whether the account may only reduce its positions."""
    found = await call.services.exchange.client.queries.trading_limits(call.account)
    is_refused = await call.services.admission.refusal(call) is not None
    return BanStatus(is_refused or any(one.reduce_only for one in found))


@operations.get("/polymarket/api/geoblock")
async def get_geoblock(call: Call) -> Geoblock:
    """Get whether purchases from the caller's country or network are refused."""
    admission = call.services.admission
    return Geoblock(bool(admission.blocked_origin(call)), call.peer, *admission.place_of(call))
