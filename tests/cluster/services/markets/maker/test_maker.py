"""The maker's process against the real engine and gateway."""

import asyncio
import time
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from quorumbook.client.wallet import KeyRegistry, Wallet
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.deposits import credit
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.maker import maker, running
from quorumbook.cluster.services.markets.maker.funding import cash_needed
from quorumbook.cluster.services.markets.maker.maker import MakerStatus
from quorumbook.cluster.services.markets.maker.metrics import MakerMetrics
from quorumbook.cluster.services.markets.maker.running import make_markets
from quorumbook.cluster.services.markets.maker.wallet import MakerKeys
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent, Scope, TimeInForce
from quorumbook.node.wallet.registration import NO_VAULT
from tests.support.markets import USDC, Exchange, file_of, with_exchange

pytestmark = pytest.mark.integration
WALLET = Wallet(bytes([7]) * 32)
SECOND_NS = 10**9
IOC = TimeInForce.IOC


@pytest.fixture(autouse=True)
def _short_pauses(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(maker, "LOOK_SECONDS", 0.05)
    monkeypatch.setattr(maker, "_REST_SECONDS", 0)
    monkeypatch.setattr(maker, "_RETRY_SECONDS", (0.02, 0.05))
    monkeypatch.setattr(running, "RETRY_SECONDS", 0.02)


def row(market: str = "Rain", more: str = "liquidity = 100", event: str = "Weather") -> str:
    return f'[[markets]]\nevent = "{event}"\nmarket = "{market}"\n{more}\n'


def start(
    exchange: Exchange, file: MarketsFile, folder: Path | None = None
) -> tuple[MakerStatus, asyncio.Task[None]]:
    status, place = MakerStatus(), running.Exchange(exchange.addresses, None, (0, NO_VAULT))
    return status, exchange.start(
        make_markets(place, WALLET, file, status, folder and folder / "ledger.json")
    )


async def funded(exchange: Exchange, text: str, *, opens: bool = True) -> MarketsFile:
    """Create the markets, and the maker's account with number 1."""
    file = file_of(text)
    await exchange.create(file, opens=opens)
    await exchange.trader(cash_needed(file), WALLET.address)
    return file


async def book(exchange: Exchange, market: int = 1) -> tuple[dict[int, int], dict[int, int]]:
    depth = await exchange.operator.queries.depth(market)
    return {one.price: one.lots for one in depth.bids}, {one.price: one.lots for one in depth.asks}


async def until_best(exchange: Exchange, bid: int, ask: int, market: int = 1) -> None:
    async def is_there() -> bool:
        bids, asks = await book(exchange, market)
        is_deep = min(len(bids), len(asks)) >= 10
        return is_deep and (max(bids), min(asks)) == (bid, ask)

    await exchange.until(is_there)


def account(exchange: Exchange) -> Any:
    return exchange.nodes[0].venue.account(1)


@with_exchange
async def test_ladder_starts_at_the_price_and_follows_fills(exchange: Exchange) -> None:
    file = await funded(exchange, row(more="liquidity = 100\nprice = 0.3") + row("Snow", ""))
    status, _ = start(exchange, file)
    await until_best(exchange, 2_900, 3_100)
    before = await book(exchange)
    trader = await exchange.trader(1_000 * USDC)
    bought = await trader.orders.place(1, Intent.BUY_YES, 3_500, 10**5, time_in_force=IOC)
    await until_best(exchange, 3_400, 3_600)
    await trader.orders.place(1, Intent.SELL_YES, 100, bought.filled, time_in_force=IOC)
    await until_best(exchange, 2_900, 3_100)
    for old, new in zip(before, await book(exchange), strict=True):
        assert old.items() <= new.items()
    cash = account(exchange).cash_free + account(exchange).cash_locked
    (held,) = await exchange.operator.queries.positions(1)
    assert held.yes_shares == held.no_shares
    profit = cash + held.yes_shares * USDC - cash_needed(file)
    assert profit // bought.filled == 100  # A round trip earns a tick.
    assert await book(exchange, 2) == ({}, {})
    assert (status.quoted, MakerMetrics(status).trouble()) == (1, "")


@with_exchange
async def test_new_process_takes_over_at_the_same_price_and_ends_the_old_one(
    exchange: Exchange,
) -> None:
    file = await funded(exchange, row())
    _, old = start(exchange, file)
    await until_best(exchange, 4_900, 5_100)
    trader = await exchange.trader(1_000 * USDC)
    await trader.orders.place(1, Intent.BUY_NO, 5_500, 10**5, time_in_force=IOC)
    await until_best(exchange, 4_400, 4_600)
    before = await book(exchange)
    status, new = start(exchange, file)
    with pytest.raises(DeploymentError, match="another maker runs"):
        await exchange.until(lambda: False)
    assert (old.done(), new.done()) == (True, False)
    await exchange.until(lambda: status.quoted)
    assert await book(exchange) == before
    await exchange.stop(new)
    assert await book(exchange) == ({}, {})


@with_exchange
async def test_keys_of_killed_processes_do_not_use_up_the_wallets_places(
    exchange: Exchange,
) -> None:
    await funded(exchange, row())
    for _ in range(20):
        keys = MakerKeys(KeyRegistry(exchange.addresses), WALLET, (0, NO_VAULT))
        client = exchange.client(keys.key)
        await keys.register()
        await keys.revoke_others(client)
        await (await client.open()).orders.place(1, Intent.BUY_YES, 100, 1)
        await client.close()
    assert len(await exchange.operator.queries.open_orders(1)) == 2


@with_exchange
async def test_ladder_follows_fills_across_failovers(exchange: Exchange) -> None:
    start(exchange, await funded(exchange, row()))
    trader = await exchange.trader(1_000 * USDC)
    for price in (5_000, 5_200, 5_400):
        await until_best(exchange, price - 100, price + 100)
        await trader.orders.place(1, Intent.BUY_YES, price + 200, 10**5, time_in_force=IOC)
        exchange.fail_over()
    await until_best(exchange, 5_500, 5_700)


@with_exchange
async def test_maker_enters_at_the_opening_leaves_before_the_close_and_is_paid(
    exchange: Exchange,
) -> None:
    file = await funded(exchange, row(), opens=False)
    status, _ = start(exchange, file)
    await exchange.until(lambda: not status.trouble)
    now_ns, admin = time.time_ns(), exchange.operator.admin
    closes_ns = now_ns + 3_600 * SECOND_NS
    await admin.set_market_times(1, opens_at_ns=now_ns + SECOND_NS // 5, closes_at_ns=closes_ns)
    await until_best(exchange, 4_900, 5_100)
    trader = await exchange.trader(1_000 * USDC)
    await trader.orders.place(1, Intent.BUY_YES, 5_100, 100, time_in_force=IOC)
    exchange.ahead_ns = closes_ns - time.time_ns() - 59 * SECOND_NS
    await exchange.until(lambda: not status.quoted and not account(exchange).cash_locked)
    assert await book(exchange) == ({}, {})
    await admin.close_market(1)
    await admin.resolve_market(1, 0)
    assert account(exchange).cash_free == cash_needed(file) + 510_000


@with_exchange
async def test_order_in_the_way_of_the_ladder_is_taken(exchange: Exchange) -> None:
    file = await funded(exchange, row())
    trader = await exchange.trader(1_000 * USDC)
    await trader.orders.place(1, Intent.BUY_YES, 9_000, 1)
    start(exchange, file)
    await until_best(exchange, 5_000, 5_100)


@with_exchange
async def test_exclusive_prices_add_up_to_about_one_and_collateral_returns(
    exchange: Exchange,
) -> None:
    terms = "liquidity = 100\nexclusive = true"
    file = await funded(exchange, "".join(row(name, terms) for name in "ABCD"))
    status, _ = start(exchange, file)
    trader = await exchange.trader(100_000 * USDC)

    async def is_near_one() -> bool:
        books = [await book(exchange, market) for market in range(1, 5)]
        if not all(bids and asks for bids, asks in books):
            return False
        low, high = sum(max(bids) for bids, _ in books), sum(min(asks) for _, asks in books)
        return 9_500 < low < 10_000 < high < 10_500

    for _ in range(5):
        for market in range(1, 5):
            await exchange.until(is_near_one)
            await trader.orders.place(market, Intent.BUY_YES, 9_900, 10**4, time_in_force=IOC)
    await exchange.until(is_near_one)
    bought = sum(one.yes_free for one in await trader.queries.positions())
    assert bought * 7_500 > cash_needed(file) // 2
    assert Code.INSUFFICIENT_FUNDS not in status.rejections
    positions = await exchange.operator.queries.positions(1)
    assert sum(one.no_free + one.no_locked for one in positions) < bought // 3


@with_exchange
async def test_maker_is_unhealthy_until_it_has_an_account_and_enough_cash(
    exchange: Exchange,
) -> None:
    file = file_of(row())
    await exchange.create(file)
    status, _ = start(exchange, file)
    trouble = MakerMetrics(status).trouble
    await exchange.until(
        lambda: f"deposit 200.000000 USDC for 0x{WALLET.address.hex()}" in trouble()
    )
    await exchange.trader(10 * USDC, WALLET.address)
    await exchange.until(lambda: trouble() == "too little cash; markets: 1")
    await credit(exchange.operator, 1, 190 * USDC)
    await until_best(exchange, 4_900, 5_100)
    await exchange.until(lambda: not trouble())


@with_exchange
async def test_maker_is_unhealthy_while_a_kill_switch_stops_it(exchange: Exchange) -> None:
    status, _ = start(exchange, await funded(exchange, row()))
    await until_best(exchange, 4_900, 5_100)
    await exchange.operator.accounts.activate_kill_switch(Scope.ACCOUNT, 1)
    await exchange.until(lambda: "ACCOUNT_STOPPED" in MakerMetrics(status).trouble())
    await exchange.operator.accounts.lift_kill_switch(Scope.ACCOUNT, 1)
    await until_best(exchange, 4_900, 5_100)
    await exchange.until(lambda: not MakerMetrics(status).trouble())


@with_exchange
async def test_other_outcomes_add_up_to_one_after_one_is_eliminated(exchange: Exchange) -> None:
    terms = "liquidity = 100\nexclusive = true"
    start(exchange, await funded(exchange, "".join(row(name, terms) for name in "ABC")))
    await until_best(exchange, 3_300, 3_400)
    await exchange.operator.admin.close_market(3)
    await exchange.operator.admin.resolve_market(3, 0)
    for market in (1, 2):
        await until_best(exchange, 4_900, 5_100, market)


@with_exchange
async def test_tiny_fills_do_not_multiply_the_orders(exchange: Exchange) -> None:
    start(exchange, await funded(exchange, row()))
    await until_best(exchange, 4_900, 5_100)
    trader = await exchange.trader(1_000 * USDC)
    for lots in range(1, 10):
        await trader.orders.place(1, Intent.BUY_YES, 5_100, 1, time_in_force=IOC)

        async def is_replaced(lots: int = lots) -> bool:
            return (await book(exchange))[0].get(5_000) == lots

        await exchange.until(is_replaced)
    assert len(await exchange.operator.queries.open_orders(1)) <= 24


def _has_left(status: MakerStatus) -> bool:
    return bool(status.edited and not status.trouble)


CUP = row("Red", "exclusive = true\nliquidity = 100", "Cup") + row(
    "Blue", "exclusive = true\nliquidity = 101", "Cup"
)


@pytest.mark.parametrize(
    ("text", "old", "new"),
    [
        (row(), "liquidity = 100", "liquidity = 10"),
        (row(), "liquidity = 100", "liquidity = 100\nprice = 0.7"),
        (CUP, "liquidity = 101", "liquidity = 0"),
    ],
    ids=["liquidity", "price", "one outcome"],
)
@with_exchange
async def test_maker_leaves_a_traded_market_until_its_edit_is_undone(
    exchange: Exchange, tmp_path: Path, text: str, old: str, new: str
) -> None:
    file = await funded(exchange, text)
    _, process = start(exchange, file, tmp_path)
    await until_best(exchange, 4_900, 5_100)
    trader = await exchange.trader(1_000 * USDC)
    await trader.orders.place(1, Intent.BUY_YES, 5_500, 10**5, time_in_force=IOC)
    await exchange.stop(process)

    for _ in range(2):  # The refused terms are not remembered.
        status, process = start(exchange, file_of(text.replace(old, new)), tmp_path)
        await exchange.until(partial(_has_left, status))
        assert await book(exchange) == ({}, {})
        assert MakerMetrics(status).trouble().startswith("market 1 has traded with other terms")
        await exchange.stop(process)

    status, _ = start(exchange, file, tmp_path)
    await exchange.until(lambda: status.quoted)
    assert not status.edited


@with_exchange
async def test_market_that_has_not_traded_takes_new_terms(
    exchange: Exchange, tmp_path: Path
) -> None:
    _, process = start(exchange, await funded(exchange, row()), tmp_path)
    await until_best(exchange, 4_900, 5_100)
    await exchange.stop(process)

    start(exchange, file_of(row(more="liquidity = 50\nprice = 0.3")), tmp_path)

    await until_best(exchange, 2_900, 3_100)


@with_exchange
async def test_maker_stays_out_of_a_game_whose_start_was_set_by_hand_also_after_a_restart(
    exchange: Exchange, tmp_path: Path
) -> None:
    file = await funded(exchange, row() + row("Snow"))
    status, process = start(exchange, file, tmp_path)
    await exchange.until(lambda: status.quoted == 2)
    await until_best(exchange, 4_900, 5_100)

    await exchange.operator.admin.set_market_times(1, starts_at_ns=time.time_ns() + SECOND_NS)

    await exchange.until(lambda: status.quoted == 1)
    assert await book(exchange) == ({}, {})
    await exchange.stop(process)
    status, _ = start(exchange, file, tmp_path)
    await until_best(exchange, 4_900, 5_100, market=2)
    await exchange.until(lambda: not status.trouble)
    assert (status.quoted, await book(exchange)) == (1, ({}, {}))


@with_exchange
async def test_damaged_memory_is_named(exchange: Exchange, tmp_path: Path) -> None:
    (tmp_path / "ledger.memory.json").write_text("{")
    start(exchange, await funded(exchange, row()), tmp_path)

    with pytest.raises(DeploymentError, match=r"ledger\.memory\.json cannot be read"):
        await exchange.until(lambda: False)


@with_exchange
async def test_start_that_is_cleared_before_its_time_is_forgotten(
    exchange: Exchange, tmp_path: Path
) -> None:
    file, admin = await funded(exchange, row()), exchange.operator.admin
    await admin.set_market_times(1, starts_at_ns=time.time_ns() + 3_600 * SECOND_NS)
    _, process = start(exchange, file, tmp_path)
    await until_best(exchange, 4_900, 5_100)
    await exchange.stop(process)

    await admin.set_market_times(1)
    start(exchange, file, tmp_path)

    await until_best(exchange, 4_900, 5_100)
