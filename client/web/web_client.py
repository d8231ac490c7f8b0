"""The asynchronous client of the web API: orders, parlays and the account."""

import asyncio
import logging
from collections.abc import AsyncGenerator, Callable, Coroutine, Iterable, Mapping
from contextlib import aclosing, suppress
from dataclasses import dataclass
from datetime import date
from functools import wraps
from inspect import markcoroutinefunction, signature
from typing import Any, Concatenate, Final, Literal, NamedTuple, Self

from quorumbook.client.errors import ArgumentError
from quorumbook.client.search_words import fold
from quorumbook.client.tracing import current_traceparent
from quorumbook.client.web import answers
from quorumbook.client.web.command_socket import NoSocketError
from quorumbook.client.web.market_data import MarketData, MarketName
from quorumbook.client.web.ordered_calls import EVERYTHING, Call, Kind, Scope
from quorumbook.client.web.ordered_line import OrderedLine
from quorumbook.client.web.own_account import OwnAccount, own_accounts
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
    period,
    read,
    whole,
)
from quorumbook.config import chance

Side = Literal["buy", "sell"]
TimeInForce = Literal["gtc", "gtd", "ioc", "fok", "post_only"]
Leg = tuple[MarketName, str] | answers.PricedLeg
"""A market and an outcome, or a leg of a preview."""
HEARTBEAT_SECONDS: Final = 2.0
"""The exchange waits ten. More frequent ones leave more of that time for an outage."""
_OVER_HTTP: Final = (
    "this cancel goes over HTTP, so it cannot vouch for earlier orders without an answer: %s"
)
_log = logging.getLogger(__name__)


class Quote(NamedTuple):
    """One post-only order of a quote. `replaces` is the `client_order_id` of an open order."""

    market: MarketName
    side: Side
    outcome: str
    price: Amount
    shares: Amount
    replaces: str | None = None
    group: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Cancellation(answers.CancelledAll):
    """What a cancel has done. `waiting` counts orders in a taker delay, which can still trade."""

    is_ordered: bool = True
    """False if it had to go over HTTP. An earlier order without an answer can then still appear."""


def _numbered[**Arguments, Result](
    method: Callable[Concatenate[WebClient, int, Arguments], Coroutine[Any, Any, Result]],
) -> Callable[Concatenate[WebClient, Arguments], Coroutine[Any, Any, Result]]:
    """Give a method the number of its call as the first argument.

    A coroutine begins only when its task does, which can be after a later call has begun.
    """

    @wraps(method)
    def call(
        client: WebClient, /, *values: Arguments.args, **named: Arguments.kwargs
    ) -> Coroutine[Any, Any, Result]:
        return method(client, client._line.announce(), *values, **named)  # noqa: SLF001 - a method of it

    whole = signature(method)
    client, _, *others = whole.parameters.values()
    call.__dict__["__signature__"] = whole.replace(parameters=[client, *others])
    return markcoroutinefunction(call)


class WebClient(MarketData):
    """A client of an exchange's web API, for asyncio. It needs the site's address and an API key.

    Wherever it takes an `outcome`, that is "yes", "no" or the name of a side, such as a team.
    A write is executed once, however often the client has to send it. If an ApiError has the
    `status` "unknown", repeat the call with its `idempotency_key` within two minutes.

    Orders, quotes, amendments and the commands of groups reach the exchange in the order of their
    calls. A cancel ends the earlier ones that it covers, and never a later one.
    """

    _heartbeats: asyncio.Task[None] | None = None

    def __init__(self, url: str, key: str | None = None, *, retry_seconds: float = 30) -> None:
        """Use the site at `url`, with an API key as `ID:SECRET`. Public data needs no key.

        A request is sent again for up to `retry_seconds` while that is safe and may help.
        """
        super().__init__(url, key, retry_seconds=retry_seconds)
        self._line = OrderedLine(self._api)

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
        await self._line.close()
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
        name = "" if method == "GET" else idempotency_key or str(chance.new_uuid())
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
        query = period(since, None)
        return read(await self.request("GET", "/v1/profit", query=query), answers.Profit)

    async def statement(self, *, since: Moment | None = None, until: Moment | None = None) -> str:
        """Return every change of the account's cash and shares as CSV, the oldest first.

        Each line has the balance and the profit afterwards. The period ends before `until`.
        """
        lines, _ = await self._api.items("/v1/statement", period(since, until), None, None)
        return "".join(f"{line}\r\n" for line in lines)

    @_numbered
    async def place(  # noqa: PLR0913 - an order has as many terms as it has
        self,
        made: int,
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
        group: int | None = None,
        heartbeat: bool = False,
        idempotency_key: str = "",
    ) -> answers.Placed:
        """Place a limit order. `price` is that of `outcome`. `spend` buys at once for that much.

        With `heartbeat`, the exchange cancels it within 12 seconds after this client has stopped.
        During an outage the order is sent again for `retry_seconds`, even an IOC order. With an
        `expires_at`, it cannot trade later than that. `group` is the number of an order group.
        """
        shares, spend, expires_at = or_none(shares), or_none(spend), or_none(expires_at)
        usual = "ioc" if spend is not None else "gtc" if expires_at is None else "gtd"
        body = {
            "side": side,
            "price": amount("price", price),
            "shares": None if shares is None else amount("shares", shares),
            "spend": None if spend is None else amount("spend", spend),
            "time_in_force": or_none(time_in_force) or usual,
            "expires_at": None if expires_at is None else milliseconds("expires_at", expires_at),
            "client_order_id": None if is_missing(client_order_id) else str(client_order_id),
            "reduce_only": bool(reduce_only) or None,
            "group": _optional_group(group),
            "heartbeat": self._beats(is_wanted=heartbeat) or None,
        }
        call = self._line.enter(Kind.ORDER, made, (EVERYTHING,))
        try:
            order = await self._outcome(market, outcome) | given(body)
            call.scopes = _scopes_of([order])
            answer = await self._send(call, {"op": "place", "order": order}, idempotency_key)
        finally:
            self._line.leave(call)
        return self._read(answer, answers.Placed, call.key)

    @_numbered
    async def quote(
        self,
        made: int,
        orders: Iterable[Quote],
        *,
        heartbeat: bool = False,
        idempotency_key: str = "",
    ) -> list[answers.Placed]:
        """Place or replace up to 8 post-only orders in one step: all of them, or none."""
        call = self._line.enter(Kind.ORDER, made, (EVERYTHING,))
        try:
            terms = [
                await self._outcome(one.market, one.outcome) | _terms_of(one) for one in orders
            ]
            call.scopes = _scopes_of(terms)
            body = {"orders": terms, "heartbeat": self._beats(is_wanted=heartbeat)}
            answer = await self._send(call, {"op": "quote", "quote": body}, idempotency_key)
        finally:
            self._line.leave(call)
        return self._read(answer.get("orders"), list[answers.Placed], call.key)

    @_numbered
    async def amend(
        self,
        made: int,
        order_id: str | int,
        *,
        price: Amount | None = None,
        shares: Amount | None = None,
        idempotency_key: str = "",
    ) -> answers.Placed:
        """Change the price or the size of an open order."""
        command = {"op": "amend", "order_id": str(whole("order_id", order_id))} | {
            name: amount(name, one)
            for name, one in given({"price": or_none(price), "shares": or_none(shares)}).items()
        }
        answer, key = await self._change(made, command, idempotency_key, (EVERYTHING,))
        return self._read(answer, answers.Placed, key)

    @_numbered
    async def cancel(self, made: int, order_id: str | int) -> Cancellation:
        """Cancel an open order. The code `unknown_order` means that it is no longer open.

        An order in a taker delay still trades, but its remainder does not rest.
        """
        number = whole("order_id", order_id)
        command = {"op": "cancel", "order_id": str(number), "even_if_waiting": True}
        call = self._line.enter(Kind.CANCEL_ONE, made)
        try:
            return await self._cancel(call, command, ("DELETE", f"/v1/orders/{number}"))
        finally:
            self._line.leave(call)

    @_numbered
    async def cancel_all(self, made: int, market: MarketName | None = None) -> Cancellation:
        """Cancel all open orders, or those in one market.

        Earlier calls for such orders that are still unsent end with the code `cancelled_unsent`.
        """
        call = self._line.enter(Kind.CANCEL_MANY, made)
        try:
            number = await self._optional_number(market)
            self._line.cover(call, EVERYTHING if number is None else ("market", number))
            path = "/v1/orders" if number is None else f"/v1/orders?market={number}"
            command = given({"op": "cancel_all", "market": number})
            return await self._cancel(call, command, ("DELETE", path))
        finally:
            self._line.leave(call)

    async def order_groups(self) -> Listing[answers.OrderGroup]:
        """Return the account's order groups, each `active` or `triggered`."""
        return Listing.of(answers.OrderGroup, (await self._api.get("/v1/order-groups"))["data"])

    @_numbered
    async def limit_group(
        self, made: int, group: int, shares: Amount, *, idempotency_key: str = ""
    ) -> None:
        """Create an order group, or change how many shares its orders may fill in 15 seconds.

        The fill that reaches the limit triggers the group. A key with a budget cannot raise it.
        """
        terms = {"group": whole("group", group), "shares": amount("shares", shares)}
        await self._change(made, {"op": "limit_group", **terms}, idempotency_key)

    @_numbered
    async def reset_group(self, made: int, group: int, *, idempotency_key: str = "") -> None:
        """Let a group take orders again, and fill up to its limit.

        A key with a budget can reset its own groups, until anybody else triggers or lowers them.
        """
        number = whole("group", group)
        command = {"op": "reset_group", "group": number}
        await self._change(made, command, idempotency_key, (("group", number),))

    @_numbered
    async def trigger_group(self, made: int, group: int) -> Cancellation:
        """Cancel the orders of a group, without counting them. It takes no more until a reset."""
        number = whole("group", group)
        call = self._line.enter(Kind.CANCEL_MANY, made)
        try:
            self._line.cover(call, ("group", number))
            request = ("POST", f"/v1/order-groups/{number}/trigger")
            return await self._cancel(call, {"op": "trigger_group", "group": number}, request)
        finally:
            self._line.leave(call)

    @_numbered
    async def delete_group(self, made: int, group: int, *, idempotency_key: str = "") -> None:
        """Delete a group, and cancel its orders. A key with a budget cannot."""
        command = {"op": "delete_group", "group": whole("group", group)}
        await self._change(made, command, idempotency_key)

    async def queue_positions(self, market: MarketName) -> Listing[answers.QueuePosition]:
        """Return how many shares fill before each open order in a market, at its price."""
        found = await self._api.get("/v1/queue-positions", market=await self._number(market))
        return Listing.of(answers.QueuePosition, found["data"])

    async def split(
        self, market: MarketName, shares: Amount, *, idempotency_key: str = ""
    ) -> answers.Exchanged:
        """Split cash into pairs of YES and NO. Only an account in the mode `hold` keeps pairs."""
        path, body = f"{await self._path(market)}/split", {"shares": amount("shares", shares)}
        return await self._write("POST", path, body, answers.Exchanged, idempotency_key)

    async def merge(
        self, market: MarketName, shares: Amount, *, idempotency_key: str = ""
    ) -> answers.Exchanged:
        """Merge pairs of YES and NO into cash."""
        path, body = f"{await self._path(market)}/merge", {"shares": amount("shares", shares)}
        return await self._write("POST", path, body, answers.Exchanged, idempotency_key)

    async def rewards(self) -> answers.OwnRewards:
        """Return what the wallet has earned by day, and what it was paid."""
        return read(await self._api.get("/v1/rewards/me"), answers.OwnRewards)

    async def market_rewards(self, day: date | str | None = None) -> Listing[answers.MarketReward]:
        """Return the liquidity rewards of a day in UTC by market, by default today's so far."""
        text = f"{day:%Y-%m-%d}" if isinstance(day, date) else day
        found = await self._api.get("/v1/rewards/me/markets", day=text)
        return Listing.of(answers.MarketReward, found["data"])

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

    async def watch_own_account(self) -> AsyncGenerator[OwnAccount]:
        """Yield the account's open orders, positions and cash, now and after each change."""
        async with aclosing(own_accounts(self.watch_account())) as states:
            async for state in states:
                yield state

    def _send(self, call: Call, command: Json, key: str = "") -> asyncio.Future[Json]:
        if traceparent := current_traceparent():
            command["traceparent"] = traceparent
        return self._line.send(call, command, key or self._line.new_key())

    async def _change(
        self, made: int, command: Json, key: str, scopes: tuple[Scope, ...] = ()
    ) -> tuple[Json, str]:
        """Return the answer to a command that changes an order or a group, and its key."""
        call = self._line.enter(Kind.CHANGE, made, scopes)
        try:
            return await self._send(call, command, key), call.key
        finally:
            self._line.leave(call)

    async def _cancel(self, call: Call, command: Json, request: tuple[str, str]) -> Cancellation:
        """Send a cancel. Without a WebSocket, it is that request of HTTP."""
        loop, line, cancelled = asyncio.get_running_loop(), self._line, 0
        while True:
            began = max(loop.time(), call.not_before)
            try:
                answer = await self._send(call, command)
            except NoSocketError as error:
                _log.warning(_OVER_HTTP, error)
                return await self._cancel_over_http(call, request)
            cancelled += _count_of(call, answer)
            if call.kind is Kind.CANCEL_ONE or began >= line.in_doubt_until:
                return self._read(answer | {"cancelled": cancelled}, Cancellation, call.key)
            # An order of a lost connection may still arrive, so this is sent again after it.
            call.not_before = line.in_doubt_until

    async def _cancel_over_http(self, call: Call, request: tuple[str, str]) -> Cancellation:
        answer = await self.request(*request)
        fields = {"cancelled": _count_of(call, answer), "is_ordered": False}
        return self._read(answer | fields, Cancellation, "")

    async def _write[Form](
        self, method: str, path: str, body: Json, form: type[Form], key: str
    ) -> Form:
        """Send a write over HTTP, and read its answer. Every error has its key."""
        key = key or str(chance.new_uuid())
        return self._read(await self.request(method, path, body, idempotency_key=key), form, key)

    def _read[Form](self, answer: object, form: type[Form], key: str) -> Form:
        try:
            return read(answer, form)
        except ApiError as error:
            self._api.note_unknown(error, key)
            raise

    async def _past(
        self, market: MarketName | None, since: Moment | None, until: Moment | None
    ) -> Json:
        times = period(since, until)
        return {"market": await self._optional_number(market), **times}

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
            await asyncio.sleep(HEARTBEAT_SECONDS / 4 if failure else HEARTBEAT_SECONDS)
            try:
                # One that hangs must not keep back the next, which may reach another process.
                with suppress(TimeoutError):
                    async with asyncio.timeout(HEARTBEAT_SECONDS):
                        await api.send("POST", "/v1/heartbeats")
                failure = ""
            except ApiError as error:
                if error.code != failure:
                    _log.warning("a heartbeat has failed, so orders may expire: %s", error)
                failure = error.code


def _optional_group(group: int | None) -> int | None:
    return None if is_missing(group) else whole("group", group)


def _count_of(cancel: Call, answer: Json) -> int:
    """Return how many orders a cancel has taken from the book."""
    is_one = cancel.kind is Kind.CANCEL_ONE and not answer.get("waiting")
    return int(answer.get("cancelled", is_one))


def _terms_of(order: Quote) -> Json:
    return given(
        {
            "side": order.side,
            "price": amount("price", order.price),
            "shares": amount("shares", order.shares),
            "replaces": None if is_missing(order.replaces) else str(order.replaces),
            "group": _optional_group(order.group),
        }
    )


def _scopes_of(orders: Iterable[Json]) -> tuple[Scope, ...]:
    """Return the scopes of the cancels that cover any of these orders."""
    named = ((name, one[name]) for one in orders for name in ("market", "group") if name in one)
    return (EVERYTHING, *named)


class SharedPoolClient(WebClient):
    """A client on the connections of a server that has many keys. Only that server closes them.

    It reads and cancels over HTTP, because a WebSocket for each key would outlive its request.
    """

    def __init__(self, api: WebApi) -> None:
        """Use the address, the key and the patience of `api`."""
        self._api, self._line = api, OrderedLine(api)

    async def _cancel(self, call: Call, command: Json, request: tuple[str, str]) -> Cancellation:
        del command
        return await self._cancel_over_http(call, request)
