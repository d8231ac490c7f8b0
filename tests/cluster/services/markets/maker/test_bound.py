"""On the real engine, the maker never loses more than its liquidity, whatever traders do."""

import asyncio
import math
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any, NamedTuple

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from quorumbook.client import Client, RejectedError
from quorumbook.cluster.services.markets.directory import Directory
from quorumbook.cluster.services.markets.maker.funding import cash_needed
from quorumbook.cluster.services.markets.maker.quoting import Group, Quoter
from quorumbook.cluster.services.markets.maker_settings import MakerSettings
from quorumbook.node.domain.terms import Intent, TimeInForce
from tests.support.example_counts import FEWER
from tests.support.markets import USDC, Exchange, file_of, nodes_in_process

pytestmark = [pytest.mark.integration, pytest.mark.slow]
PASSES_MAX = 20


class Setup(NamedTuple):
    """One market, or an exclusive event with a market for each price."""

    cents: list[int]
    liquidity: int = 100
    tick: int = 100
    fee_bps: tuple[int, int] = (0, 0)
    steps: int = 10
    min_lots: int = 0


class Order(NamedTuple):
    """A trader's order. `waits` says how many of the maker's requests pass before it."""

    outcome: int
    intent: Intent
    cents: int
    lots: int
    waits: int
    rests: bool = False


SETUPS = st.builds(
    Setup,
    cents=st.lists(st.integers(1, 99), min_size=1, max_size=1)
    | st.lists(st.integers(1, 24), min_size=2, max_size=4),
    liquidity=st.sampled_from([1, 100, 5_000]),
    tick=st.sampled_from([1, 10, 100, 100, 500]),
    fee_bps=st.tuples(*[st.sampled_from([0, 1, 100, 1_000])] * 2),
    steps=st.sampled_from([2, 10, 10, 40]),
    min_lots=st.sampled_from([0, 0, 500]),
)
ORDERS = st.builds(
    Order,
    outcome=st.integers(0, 3),
    intent=st.sampled_from([Intent.BUY_YES, Intent.BUY_NO]),
    cents=st.integers(1, 99) | st.just(99),
    lots=st.sampled_from([1, 77, 1_000, 10**7]),
    waits=st.sampled_from([0, 0, 1, 2, 3, 9]),
    rests=st.booleans(),
)


def shares_of(setup: Setup) -> list[float]:
    """Return the starting prices of all outcomes; a single market has two."""
    cents = setup.cents if len(setup.cents) > 1 else [setup.cents[0], 100 - setup.cents[0]]
    return [one / sum(cents) for one in cents]


def markets_text(setup: Setup) -> str:
    fees = "/".join(f"{bps / 100}%" for bps in setup.fee_bps)
    return "".join(
        f'[[markets]]\nevent = "e"\nmarket = "m{place}"\nliquidity = {setup.liquidity}\n'
        f'price = {cents / 100}\ntick = {setup.tick / 10_000}\nfees = "{fees}"\n'
        f"exclusive = {str(len(setup.cents) > 1).lower()}\n"
        for place, cents in enumerate(setup.cents)
    )


class Game:
    """A trader whose orders arrive between the maker's requests."""

    def __init__(self, exchange: Exchange, setup: Setup, trader: Client, cash: int) -> None:
        self._state: Any = exchange.nodes[0].venue
        self._setup = setup
        self._trader = trader
        self._cash = cash
        self.orders: list[Order] = []
        self._waited = 0

    def before(self, request: Callable[..., Awaitable[Any]]) -> Callable[..., Awaitable[Any]]:
        async def delayed(*arguments: object, **options: object) -> Any:
            while self.orders and self.orders[0].waits <= self._waited:
                self._waited = 0
                await self._send(self.orders.pop(0))
            self._waited += 1
            return await request(*arguments, **options)

        return delayed

    def results(self) -> list[int]:
        """Return the maker's profit if each outcome wins."""
        account = self._state.account(1)
        held = [account.positions.get(one + 1) for one in range(len(self._setup.cents))]
        yes = [one.yes_free + one.yes_locked if one else 0 for one in held]
        no = [one.no_free + one.no_locked if one else 0 for one in held]
        base = account.cash_free + account.cash_locked - self._cash + 10_000 * sum(no)
        wins = [base + 10_000 * (one - other) for one, other in zip(yes, no, strict=True)]
        return wins if len(wins) > 1 else [*wins, base]

    def check(self) -> None:
        """Check the bound, and that the maker never falls behind LMSR by a micro-USDC.

        The second finds a small leak, which would need thousands of trades to pass the bound.
        """
        bound = self._setup.liquidity * len(self._setup.cents) * USDC
        results, shares = self.results(), shares_of(self._setup)
        assert min(results) >= -bound
        depth = bound / -math.log(min(shares))
        pairs = zip(shares, results, strict=True)
        assert depth * math.log(sum(w * math.exp(-one / depth) for w, one in pairs)) < 1

    async def _send(self, order: Order) -> None:
        market, tick = order.outcome % len(self._setup.cents) + 1, self._setup.tick
        price = max(tick, order.cents * 100 // tick * tick)
        kind = TimeInForce.GTC if order.rests else TimeInForce.IOC
        with suppress(RejectedError):
            await self._trader.orders.place(
                market, order.intent, price, order.lots, time_in_force=kind
            )
        self.check()


async def play(setup: Setup, orders: list[Order]) -> list[int]:
    """Return the maker's results after all orders. The last one is that of a real payout."""
    async with nodes_in_process(count=1, seconds=300) as exchange:
        file, admin = file_of(markets_text(setup)), exchange.operator.admin
        await exchange.create(file)
        markets = range(1, len(setup.cents) + 1)
        for market in markets:
            await admin.set_grid(market, setup.tick, min_lots=setup.min_lots)
        cash = 10 * cash_needed(file)  # So that it is not the cash that limits the loss.
        maker: Any = await exchange.trader(cash)
        trader = await exchange.trader(10**14)
        game = Game(exchange, setup, trader, cash)
        directory = Directory(file)
        await directory.refresh(maker.queries)
        group = Group(tuple(directory.listed.values()))
        quoter = Quoter(maker, MakerSettings(setup.steps))
        await quoter.requote([group])
        game.orders = list(orders)
        for part, names in (
            (maker.queries, ("open_orders", "positions")),
            (maker.orders, ("place_many", "cancel_many", "convert", "merge_outcomes")),
        ):
            for name in names:
                setattr(part, name, game.before(getattr(part, name)))
        while game.orders:
            await quoter.requote([group])
        for count in range(PASSES_MAX):
            if count == PASSES_MAX // 4:  # Resting orders can offer profit for thousands of passes.
                await trader.orders.cancel_all()
            (outcome,) = await quoter.requote([group])
            game.check()
            if not outcome.changed:
                break
        else:
            pytest.fail("the maker does not come to rest")
        results = game.results()
        await pay_out(exchange, markets, results.index(min(results)) + 1)
        account = await maker.queries.account()
        assert (account.cash_free - cash, account.cash_locked) == (min(results), 0)
        return results


async def pay_out(exchange: Exchange, markets: range, winner: int) -> None:
    admin = exchange.operator.admin
    for market in markets:
        await admin.close_market(market)
    if len(markets) > 1:
        await admin.resolve_event(1, winner)
    else:
        await admin.resolve_market(1, 10_000 * (winner == 1))


def sweep(outcome: int, intent: Intent, waits: int) -> Order:
    return Order(outcome, intent, 99, 10**7, waits)


@settings(max_examples=max(1, FEWER // 2), deadline=None)
@given(SETUPS, st.lists(ORDERS, max_size=12))
@example(Setup([20, 20]), [sweep(0, Intent.BUY_YES, 0), sweep(1, Intent.BUY_NO, 0)])
@example(Setup([50], fee_bps=(0, 1_000)), [sweep(0, Intent.BUY_YES, 0), sweep(0, Intent.BUY_NO, 9)])
@example(Setup([50]), [sweep(0, Intent.BUY_YES, 1), sweep(0, Intent.BUY_YES, 9)])
def test_maker_never_loses_more_than_its_liquidity(setup: Setup, orders: list[Order]) -> None:
    asyncio.run(play(setup, orders))


async def orders_after_a_sweep() -> list[set[int]]:
    """Return the maker's orders after a trader's sweep, and after each of two passes."""
    async with nodes_in_process(count=1, seconds=300) as exchange:
        file = file_of(markets_text(Setup([20, 20, 20])))
        await exchange.create(file)
        maker, trader = await exchange.trader(cash_needed(file)), await exchange.trader(10**14)
        directory = Directory(file)
        await directory.refresh(maker.queries)
        group, quoter = Group(tuple(directory.listed.values())), Quoter(maker, MakerSettings(10))

        async def resting() -> set[int]:
            return {one.order_id for one in await maker.queries.open_orders()}

        await quoter.requote([group])
        await trader.orders.place(1, Intent.BUY_YES, 9_900, 10**7, time_in_force=TimeInForce.IOC)
        found = [await resting()]
        for _ in range(2):
            await quoter.requote([group])
            found.append(await resting())
        return found


def test_no_order_is_placed_while_another_has_to_go() -> None:
    """Otherwise steps of two ladders could fill, which together exceed the bound."""
    before, first, second = asyncio.run(orders_after_a_sweep())
    assert first < before
    assert second - before


@pytest.mark.parametrize("cents", [[50], [20], [20, 20, 20]])
def test_trader_who_knows_the_result_wins_most_of_the_liquidity(cents: list[int]) -> None:
    orders = [sweep(0, Intent.BUY_YES, 12)] * 6
    results = asyncio.run(play(Setup(cents, steps=100), orders))
    assert -1 <= min(results) / (100 * USDC * len(cents)) < -0.6
