"""The client of the web API for programs without asyncio, and for notebooks."""

from collections.abc import AsyncGenerator, Callable, Coroutine, Iterator
from contextlib import suppress
from functools import wraps
from typing import Any, Concatenate

from quorumbook.client.errors import ClientError
from quorumbook.client.loop_thread import LoopThread
from quorumbook.client.web.web_client import WebClient


def _blocking[**Arguments, Result](
    method: Callable[Concatenate[WebClient, Arguments], Coroutine[Any, Any, Result]],
) -> Callable[Concatenate[SyncWebClient, Arguments], Result]:
    @wraps(method, updated=())  # Or it would take over the mark of a coroutine function.
    def done(self: SyncWebClient, /, *values: Arguments.args, **named: Arguments.kwargs) -> Result:
        return self.run(method(self.client, *values, **named))

    return done


def _iterating[**Arguments, Result](
    method: Callable[Concatenate[WebClient, Arguments], AsyncGenerator[Result]],
) -> Callable[Concatenate[SyncWebClient, Arguments], Iterator[Result]]:
    @wraps(method)
    def items(
        self: SyncWebClient, /, *values: Arguments.args, **named: Arguments.kwargs
    ) -> Iterator[Result]:
        stream = method(self.client, *values, **named)
        try:
            yield from self.iterate(stream)
        finally:
            # After Ctrl-C, its step is being cancelled, which also ends it.
            with suppress(ClientError, RuntimeError):
                self.run(_close(stream))

    return items


async def _close(stream: AsyncGenerator[Any]) -> None:
    await stream.aclose()


class SyncWebClient(LoopThread):
    """A `WebClient` whose methods block. It runs in a thread, so heartbeats go on meanwhile."""

    def __init__(self, url: str, key: str | None = None, *, retry_seconds: float = 30) -> None:
        """Use the site at `url`, with an API key as `ID:SECRET`. Public data needs no key."""
        self.client = WebClient(url, key, retry_seconds=retry_seconds)
        super().__init__()

    async def _close_client(self) -> None:
        await self.client.close()

    request = _blocking(WebClient.request)
    status = _blocking(WebClient.status)
    events = _blocking(WebClient.events)
    event = _blocking(WebClient.event)
    markets_in = _blocking(WebClient.markets_in)
    markets_by_number = _blocking(WebClient.markets_by_number)
    markets = _blocking(WebClient.markets)
    market = _blocking(WebClient.market)
    book = _blocking(WebClient.book)
    past_book = _blocking(WebClient.past_book)
    trades = _blocking(WebClient.trades)
    days = _blocking(WebClient.days)
    download_days = _blocking(WebClient.download_days)
    market_data = _blocking(WebClient.market_data)
    candles = _blocking(WebClient.candles)
    scores = _blocking(WebClient.scores)
    parlay_legs = _blocking(WebClient.parlay_legs)
    parlay_offer = _blocking(WebClient.parlay_offer)
    balances = _blocking(WebClient.balances)
    positions = _blocking(WebClient.positions)
    portfolio = _blocking(WebClient.portfolio)
    budget = _blocking(WebClient.budget)
    orders = _blocking(WebClient.orders)
    order = _blocking(WebClient.order)
    past_orders = _blocking(WebClient.past_orders)
    fills = _blocking(WebClient.fills)
    activity = _blocking(WebClient.activity)
    profit = _blocking(WebClient.profit)
    statement = _blocking(WebClient.statement)
    place = _blocking(WebClient.place)
    quote = _blocking(WebClient.quote)
    amend = _blocking(WebClient.amend)
    cancel = _blocking(WebClient.cancel)
    cancel_all = _blocking(WebClient.cancel_all)
    order_groups = _blocking(WebClient.order_groups)
    limit_group = _blocking(WebClient.limit_group)
    reset_group = _blocking(WebClient.reset_group)
    trigger_group = _blocking(WebClient.trigger_group)
    delete_group = _blocking(WebClient.delete_group)
    queue_positions = _blocking(WebClient.queue_positions)
    split = _blocking(WebClient.split)
    merge = _blocking(WebClient.merge)
    reward_terms = _blocking(WebClient.reward_terms)
    rewards = _blocking(WebClient.rewards)
    market_rewards = _blocking(WebClient.market_rewards)
    preview_parlay = _blocking(WebClient.preview_parlay)
    place_parlay = _blocking(WebClient.place_parlay)
    parlays = _blocking(WebClient.parlays)
    cash_out = _blocking(WebClient.cash_out)
    watch = _iterating(WebClient.watch)
    watch_book = _iterating(WebClient.watch_book)
    watch_books = _iterating(WebClient.watch_books)
    watch_own_account = _iterating(WebClient.watch_own_account)
    watch_account = _iterating(WebClient.watch_account)
