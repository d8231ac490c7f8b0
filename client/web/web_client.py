"""The asynchronous client of the web API: orders, parlays and the account."""

import asyncio
import logging
from collections.abc import AsyncGenerator, Iterable, Mapping
from contextlib import aclosing, suppress
from typing import Any, Final, Literal, NamedTuple, Self
from uuid import uuid4

from quorumbook.client.errors import ArgumentError
from quorumbook.client.search_words import fold
from quorumbook.client.web import answers
from quorumbook.client.web.market_data import MarketData, MarketName
from quorumbook.client.web.requests import ApiError, Json, WebApi
from quorumbook.client.web.streams import whole_accounts
from quorumbook.client.web.values import (
    Amount,
    Listing,
    Moment,
    amount,
    given,
    is_missing,
    milliseconds,
    or_none,
    read,
    whole,
)

Side = Literal["buy", "sell"]
TimeInForce = Literal["gtc", "gtd", "ioc", "fok", "post_only"]
Leg = tuple[MarketName, str] | answers.PricedLeg
"""A market and an outcome, or a leg of a preview."""
_HEARTBEAT_SECONDS: Final = 2.0
"""The exchange waits ten. More frequent ones leave more of that time for an outage."""
_log = logging.getLogger(__name__)


class Quote(NamedTuple):
    """One post-only order of a quote. `replaces` is the `client_order_id` of an open order."""

    market: MarketName
    side: Side
    outcome: str
    price: Amount
    shares: Amount
    replaces: str | None = None


class WebClient(MarketData):
    """A client of an exchange's web API, for asyncio. It needs the site's address and an API key.

    Wherever it takes an `outcome`, that is "yes", "no" or the name of a side, such as a team.
    A write is executed once, however often the client has to send it. If an ApiError has the
    `status` "unknown", repeat the call with its `idempotency_key` within two minutes.
    """

    _heartbeats: asyncio.Task[None] | None = None

    async def __aenter__(self) -> Self:
        """Return the client. It connects when it is first used."""
        return self

    async def __aexit__(self, *_: object) -> None:
        """Close."""
        await self.close()

    async def close(self) -> None:
        """End the heartbeats and the connections. Orders with `heartbeat` then expire."""
        if self._heartbeats is not None:
            self._heartbeats.cancel()
            await asyncio.wait([self._heartbeats])
        await self._api.close()

    async def request(
        self,
        method: str,
        path: str,
        body: Json | None = None,
        *,
        query: Mapping[str, Any] | None = None,
        idempotency_key: str = "",
    ) -> Json:
        """Send any request of the web API, signed and with retries, and return its JSON."""
        method = method.upper()
        name = "" if method == "GET" else idempotency_key or str(uuid4())
        texts = {
            key: str(one).lower() if isinstance(one, bool) else str(one)
            for key, one in given(query or {}).items()
        }
        return await self._api.send(method, path, body, query=texts, idempotency_key=name)

    async def balances(self) -> answers.Balances:
        """Return the account's cash."""
        return read(await self._api.get("/v1/balances"), answers.Balances)

    async def positions(self) -> Listing[answers.Position]:
        """Return the shares that the account holds."""
        return Listing.of(answers.Position, (await self._api.get("/v1/positions"))["data"])

    async def portfolio(self) -> answers.Portfolio:
        """Return what the account has in all, its profit, and the most that it can win."""
        return read(await self._api.get("/v1/portfolio"), answers.Portfolio)

    async def budget(self) -> answers.Approval:
        """Return the approval under which this key trades, with what remains of its budget."""
        return read(await self._api.get("/v1/budget"), answers.Approval)

    async def orders(
        self,
        market: MarketName | None = None,
        *,
        limit: int | None = None,
        cursor: str | None = None,
    ) -> Listing[answers.OpenOrder]:
        """Return the open orders, the newest first."""
        query = {"market": await self._optional_number(market)}
        return await self._list("/v1/orders", answers.OpenOrder, limit, query, cursor)

    async def order(self, order_id: str | int) -> answers.OpenOrder:
        """Return an open order. The code `not_found` means that it is no longer open."""
        found = await self._api.get(f"/v1/orders/{whole('order_id', order_id)}")
        return read(found, answers.OpenOrder)

    async def past_orders(
        self,
        market: MarketName | None = None,
        *,
        since: Moment | None = None,
        until: Moment | None = None,
        limit: int | None = None,
        cursor: str | None = None,
    ) -> Listing[answers.RecordedOrder]:
        """Return open and closed orders from the history, the newest first."""
        query = await self._past(market, since, until)
        return await self._list("/v1/past-orders", answers.RecordedOrder, limit, query, cursor)

    async def fills(
        self,
        market: MarketName | None = None,
        *,
        since: Moment | None = None,
        until: Moment | None = None,
        limit: int | None = None,
        cursor: str | None = None,
    ) -> Listing[answers.OwnFill]:
        """Return the account's fills from `since` on and before `until`, the newest first."""
        query = await self._past(market, since, until)
        return await self._list("/v1/fills", answers.OwnFill, limit, query, cursor)

    async def activity(
        self,
        market: MarketName | None = None,
        *,
        kind: Literal["all", "redeem", "payout"] = "all",
        since: Moment | None = None,
        until: Moment | None = None,
        limit: int | None = None,
        cursor: str | None = None,
    ) -> Listing[answers.Activity]:
        """Return the changes of the account's cash and shares, the newest first.

        The `kind` "redeem" has only the payouts of markets, and "payout" those of parlays too.
        """
        query = await self._past(market, since, until) | {"kind": kind}
        return await self._list("/v1/activity", answers.Activity, limit, query, cursor)

    async def profit(self, *, since: Moment | None = None) -> answers.Profit:
        """Return the account's realized profit after fees, and its course since a time.

        Both count from the account's opening. `portfolio` adds the gain on what is still held.
        """
        query = {"from": _optional_time("since", since)}
        return read(await self.request("GET", "/v1/profit", query=query), answers.Profit)

    async def statement(self) -> str:
        """Return every change of the account's cash and shares as CSV, the oldest first.

        Each line has the balance and the profit afterwards. `activity` reads a shorter period.
        """
        lines, _ = await self._api.items("/v1/statement", {}, None, None)
        return "".join(f"{line}\r\n" for line in lines)

    async def place(  # noqa: PLR0913 - an order has as many terms as it has
        self,
        market: MarketName,
        side: Side,
        outcome: str,
        price: Amount,
        shares: Amount | None = None,
        *,
        spend: Amount | None = None,
        time_in_force: TimeInForce | None = None,
        expires_at: Moment | None = None,
        client_order_id: str | int | None = None,
        reduce_only: bool = False,
        heartbeat: bool = False,
        idempotency_key: str = "",
    ) -> answers.Placed:
        """Place a limit order. `price` is that of `outcome`. `spend` buys at once for that much.

        With `heartbeat`, the exchange cancels it within 12 seconds after this client has stopped.
        During an outage the order is sent again for `retry_seconds`, even an IOC order. With an
        `expires_at`, it cannot trade later than that. Calls at the same moment share one request,
        and each has its own answer, error and retries.
        """
        shares, spend, expires_at = or_none(shares), or_none(spend), or_none(expires_at)
        usual = "ioc" if spend is not None else "gtc" if expires_at is None else "gtd"
        body = await self._outcome(market, outcome) | {
            "side": side,
            "price": amount("price", price),
            "shares": None if shares is None else amount("shares", shares),
            "spend": None if spend is None else amount("spend", spend),
            "time_in_force": or_none(time_in_force) or usual,
            "expires_at": None if expires_at is None else milliseconds("expires_at", expires_at),
            "client_order_id": None if is_missing(client_order_id) else str(client_order_id),
            "reduce_only": bool(reduce_only),
            "heartbeat": self._beats(is_wanted=heartbeat),
        }
        return await self._write("POST", "/v1/orders", given(body), answers.Placed, idempotency_key)

    async def quote(
        self, orders: Iterable[Quote], *, heartbeat: bool = False, idempotency_key: str = ""
    ) -> list[answers.Placed]:
        """Place or replace up to 8 post-only orders in one step: all of them, or none."""
        terms = [
            await self._outcome(one.market, one.outcome)
            | {"side": one.side, "price": amount("price", one.price)}
            | {"shares": amount("shares", one.shares)}
            | ({} if is_missing(one.replaces) else {"replaces": str(one.replaces)})
            for one in orders
        ]
        body = {"orders": terms, "heartbeat": self._beats(is_wanted=heartbeat)}
        form = list[answers.Placed]
        return await self._write("POST", "/v1/quotes", body, form, idempotency_key, part="orders")

    async def amend(
        self,
        order_id: str | int,
        *,
        price: Amount | None = None,
        shares: Amount | None = None,
        idempotency_key: str = "",
    ) -> answers.Placed:
        """Change the price or the size of an open order."""
        body = {
            name: amount(name, one)
            for name, one in given({"price": or_none(price), "shares": or_none(shares)}).items()
        }
        path = f"/v1/orders/{whole('order_id', order_id)}"
        return await self._write("PATCH", path, body, answers.Placed, idempotency_key)

    async def cancel(self, order_id: str | int) -> None:
        """Cancel an open order. The code `unknown_order` means that it is no longer open."""
        await self.request("DELETE", f"/v1/orders/{whole('order_id', order_id)}")

    async def cancel_all(self, market: MarketName | None = None) -> answers.CancelledAll:
        """Cancel all open orders, or those in one market."""
        query = {"market": await self._optional_number(market)}
        return read(await self.request("DELETE", "/v1/orders", query=query), answers.CancelledAll)

    async def preview_parlay(self, legs: Iterable[Leg], stake: Amount) -> answers.ParlayPreview:
        """Return what a parlay would pay now. Each leg is a market and an outcome."""
        pairs = (
            (one.market, one.outcome) if isinstance(one, answers.PricedLeg) else one for one in legs
        )
        body = {
            "legs": [await self._outcome(*one) for one in pairs],
            "stake": amount("stake", stake),
        }
        return read(
            await self._api.send("POST", "/v1/parlays/preview", body), answers.ParlayPreview
        )

    async def place_parlay(
        self, preview: answers.ParlayPreview, *, idempotency_key: str = ""
    ) -> answers.ParlayTrade:
        """Buy the parlay of a preview, at its prices or better ones."""
        if not isinstance(preview, answers.ParlayPreview):
            raise ArgumentError("preview", preview, "what `preview_parlay` has returned")
        legs = [
            {"market": one.market, "outcome": one.outcome, "price": amount("price", one.price)}
            for one in preview.legs
        ]
        body = {"legs": legs, "stake": amount("stake", preview.stake)}
        return await self._write("POST", "/v1/parlays", body, answers.ParlayTrade, idempotency_key)

    async def parlays(
        self, *, past: bool = False, limit: int | None = None, cursor: str | None = None
    ) -> Listing[answers.Parlay]:
        """Return the open parlays with what cashing out would bring, or with `past` all."""
        path = "/v1/past-parlays" if past else "/v1/parlays"
        return await self._list(path, answers.Parlay, limit, {}, cursor)

    async def cash_out(
        self, parlay: int, least: Amount, *, idempotency_key: str = ""
    ) -> answers.ParlayTrade:
        """Sell an open parlay back to the house, for at least this amount."""
        path, body = (
            f"/v1/parlays/{whole('parlay', parlay)}/cash-out",
            {"amount": amount("least", least)},
        )
        return await self._write("POST", path, body, answers.ParlayTrade, idempotency_key)

    async def watch_account(
        self,
    ) -> AsyncGenerator[answers.AccountSnapshot | answers.AccountUpdate]:
        """Yield a snapshot, and then the account's events once each, also across lost connections.

        They wait for a slow program, however many it has missed. Only if the exchange cannot send
        some, a warning is logged and a snapshot with `events_missed` comes: read `fills` then.
        """
        if self._api.key is None:
            raise ArgumentError("key", None, "an API key, for the account's stream")
        channel = self._channel({"channel": "account", "changes_only": True})
        async with aclosing(whole_accounts(channel)) as messages:
            async for message in messages:
                yield message

    async def _write[Form](
        self, method: str, path: str, body: Json, form: type[Form], key: str, *, part: str = ""
    ) -> Form:
        """Send a write, and read its answer or one part of it. Every error has its key."""
        key = key or str(uuid4())
        answer = await self.request(method, path, body, idempotency_key=key)
        try:
            return read(answer.get(part) if part else answer, form)
        except ApiError as error:
            self._api.note_unknown(error, key)
            raise

    async def _past(
        self, market: MarketName | None, since: Moment | None, until: Moment | None
    ) -> Json:
        period = {"from": _optional_time("since", since), "to": _optional_time("until", until)}
        return {"market": await self._optional_number(market), **period}

    async def _outcome(self, market: MarketName, outcome: str) -> Json:
        """Return the fields that name one side of a market."""
        name = fold(str(outcome).strip())
        if name in {"yes", "no"}:
            return {"market": await self._number(market), "outcome": name}
        found = market if isinstance(market, answers.Market) else await self.market(market)
        sides = found.sides or (["Up", "Down"] if found.up_or_down else [])
        named = [side for side, one in zip(("yes", "no"), sides, strict=False) if fold(one) == name]
        if len(named) != 1:
            raise ArgumentError("outcome", outcome, " or ".join(map(repr, ["yes", "no", *sides])))
        return {"market": found.id, "outcome": named[0]}

    def _beats(self, *, is_wanted: bool) -> bool:
        """Start the heartbeats before the first order that needs them."""
        if is_wanted and (self._heartbeats is None or self._heartbeats.done()):
            self._heartbeats = asyncio.create_task(self._send_heartbeats())
        return bool(is_wanted)

    async def _send_heartbeats(self) -> None:
        api, failure = self._api.without_retries(), ""
        while True:
            await asyncio.sleep(_HEARTBEAT_SECONDS / 4 if failure else _HEARTBEAT_SECONDS)
            try:
                # One that hangs must not keep back the next, which may reach another process.
                with suppress(TimeoutError):
                    async with asyncio.timeout(_HEARTBEAT_SECONDS):
                        await api.send("POST", "/v1/heartbeats")
                failure = ""
            except ApiError as error:
                if error.code != failure:
                    _log.warning("a heartbeat has failed, so orders may expire: %s", error)
                failure = error.code


def _optional_time(name: str, value: Moment | None) -> int | None:
    value = or_none(value)
    return None if value is None else milliseconds(name, value)


class SharedPoolClient(WebClient):
    """A client on the connections of a server that has many keys. Only that server closes them."""

    def __init__(self, api: WebApi) -> None:
        """Use the address, the key and the patience of `api`."""
        self._api = api
