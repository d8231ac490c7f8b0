"""Makes an API key with a budget from a wallet. Nothing is signed that was not asked for."""

from __future__ import annotations  # `inspect.signature` would look for Wallet, which is optional.

from contextlib import suppress
from typing import TYPE_CHECKING, Final
from urllib.parse import urlsplit

from quorumbook.client.errors import ArgumentError
from quorumbook.client.units import usdc
from quorumbook.client.web.addresses import origin_of
from quorumbook.client.web.requests import ApiError, Json, WebApi, connect
from quorumbook.client.web.values import Amount, amount, whole
from quorumbook.config import chance, clocks
from quorumbook.node.domain.commands import REGISTER_OWNER

if TYPE_CHECKING:
    from quorumbook.client.wallet import Wallet

_DAY_SECONDS: Final = 86_400


async def create_api_key(
    url: str,
    wallet: Wallet,
    budget: Amount,
    *,
    days: int = 30,
    label: str = "",
    slot: int | None = None,
) -> str:
    """Approve a budget in USDC a day, and return a new API key for it as `ID:SECRET`.

    The key can trade for `days`, and never withdraw. Each call takes a free slot for the approval,
    unless you name the `slot` to replace. Raises ApiError.
    """
    if (origin := origin_of(url)) is None:
        raise ArgumentError("url", url, "a site's address, such as https://trade.example")
    if slot is not None and not whole("slot", slot):
        raise ArgumentError("slot", slot, "above 0, which is the slot of the trading page")
    expires_at = (int(clocks.time()) + whole("days", days) * _DAY_SECONDS) * 1_000
    terms = {"budget": amount("budget", budget), "expires_at": expires_at, "slot": slot or "new"}
    async with connect(origin) as http:  # It keeps the login's cookie.
        api = WebApi(http, None)

        async def post(path: str, body: Json | None = None) -> Json:
            return await api.send("POST", path, body, idempotency_key=str(chance.new_uuid()))

        address = f"0x{wallet.address.hex()}"
        text = (await post("/v1/login/challenge", {"address": address}))["message"]
        site = urlsplit(origin).netloc
        first = f"{site} wants you to sign in with your ethereum account:\n{address}\n"
        if not text.lower().startswith(first.lower()):
            raise _not_signed(f"it is no login of this wallet at {origin}")
        login = {"message": text, "signature": f"0x{wallet.sign_text(text).hex()}"}
        http.headers["X-CSRF-Token"] = (await post("/v1/login", login))["csrf_token"]
        try:
            prepared = await post("/v1/approvals/prepare", terms)
            signature = _signature(wallet, prepared, terms)
            await post("/v1/approvals", {"approval": prepared["approval"], "signature": signature})
            key = {"label": label, "scopes": ["read", "trade"], "slot": prepared["slot"]}
            made = await post("/v1/api-keys", key | {"expires_at": expires_at})
        finally:
            with suppress(ApiError):  # The cookie ends with this function anyway.
                await api.without_retries().send("POST", "/v1/logout")
    return f"{made['key']['id']}:{made['secret']}"


def _signature(wallet: Wallet, prepared: Json, terms: Json) -> str:
    from quorumbook.node.wallet.approval import read_approval  # noqa: PLC0415 - needs the extra `wallet`

    approval = read_approval(bytes(REGISTER_OWNER) + bytes.fromhex(prepared["approval"]))
    is_as_asked = (
        approval.grant.owner == wallet.address
        and approval.spend == usdc(terms["budget"])
        and approval.window_ns == _DAY_SECONDS * 10**9
        and approval.grant.expiry_ns == terms["expires_at"] * 10**6
        and approval.slot > 0
        and terms["slot"] in {"new", approval.slot}
        and not (approval.may_withdraw or approval.amount)
    )
    if not is_as_asked:
        raise _not_signed("it has prepared an approval with other terms")
    return f"0x{wallet.sign(approval).hex()}"


def _not_signed(reason: str) -> ApiError:
    return ApiError("rejected", "not_signed", f"the site's text was not signed, because {reason}")
