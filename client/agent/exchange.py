"""The exchange as the caller of a tool reaches it."""

from dataclasses import dataclass, field

import httpx2
from mcp.server.auth.middleware.auth_context import get_access_token

from quorumbook.client.agent.answers import answer, utc
from quorumbook.client.agent.market_answers import halt_in, read_pauses
from quorumbook.client.agent.remainders import Remainders
from quorumbook.client.web.requests import ApiError, ApiKey, Json, WebApi
from quorumbook.client.web.web_client import SharedPoolClient, WebClient

NO_BUDGET = "key_without_budget"


@dataclass(frozen=True)
class Exchange:
    """A web API, and what the owner allows there."""

    http: httpx2.AsyncClient
    own_key: ApiKey | None
    """None over HTTP, where each request brings its key."""
    allows_real_money: bool = False
    requires_confirmation: bool = False
    remainders: Remainders = field(default_factory=Remainders, compare=False, repr=False)

    @property
    def key(self) -> ApiKey:
        """The key of the current caller."""
        token = get_access_token()
        key = self.own_key if token is None else ApiKey.parse(token.token)
        assert key is not None
        return key

    @property
    def api(self) -> WebApi:
        """The web API with the key of the current caller."""
        return WebApi(self.http, self.key)

    @property
    def client(self) -> WebClient:
        """The web client with the key of the current caller."""
        return SharedPoolClient(self.api)

    @property
    def hasty_client(self) -> WebClient:
        """The same without retries, for what an answer can do without."""
        return SharedPoolClient(self.api.without_retries())

    async def budget(self, *, with_subaccount: bool = False) -> Json:
        """Return the current caller's budget. Raises ApiError."""
        return await read_budget(self.api, with_subaccount=with_subaccount)

    async def has_real_money(self) -> bool:
        """Return false only if the exchange says that its money is not real. Raises ApiError."""
        return await self._money() == "real"

    async def _money(self) -> str:
        status = await SharedPoolClient(WebApi(self.http, None)).status()
        if play := status.play:
            return f"play: all amounts are in {play.currency}, which have no value, not in USDC"
        return "test" if status.test_wallet else "real"

    async def describe(self, budget: Json) -> str:
        """Return a budget as a tool's answer."""
        money = await self._money()
        own = budget["subaccount"] or {}
        without_bid = own.get("shares_without_bid", "0")
        return answer(
            state=budget["state"],
            remaining_usdc=budget["remaining"],
            budget_usdc=budget["budget"],
            period_hours=round(budget["period_seconds"] / 3_600, 2),
            reserved_by_orders_usdc=budget["reserved"],
            largest_order_usdc=budget["max_order"],
            only_markets=budget["markets"] or None,
            only_events=budget["events"] or None,
            ends=utc(budget["expires_at"]),
            cash_usdc=own.get("cash"),
            result_usdc=own.get("result"),
            shares_without_bid=None if without_bid == "0" else without_bid,
            halt=halt_in(await read_pauses(self.api)),
            money=money,
            orders_allowed=self.allows_real_money or money != "real",
            owner_confirms_orders=self.requires_confirmation,
        )


async def read_budget(api: WebApi, *, with_subaccount: bool = False) -> Json:
    """Return the budget of a key. Raises ApiError, also if it has none of its own.

    For the subaccount, the exchange must read the book of each market in which it has shares.
    """
    message = "this API key has no budget of its own"
    try:
        budget = await api.get("/v1/budget", brief=None if with_subaccount else "true")
    except ApiError as error:
        if error.code in {"not_found", "rules_too_old"}:
            raise ApiError("rejected", NO_BUDGET, message) from None
        raise
    if not budget["slot"]:
        raise ApiError("rejected", NO_BUDGET, message)
    return budget
