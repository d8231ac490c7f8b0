"""On the real engine, a late team starts at its price, and the maker's limit still holds."""

import asyncio
import random
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from pathlib import Path

import pytest

from quorumbook.client import RejectedError
from quorumbook.cluster.services.markets import listing
from quorumbook.cluster.services.markets.file import read_form
from quorumbook.cluster.services.markets.maker.fundings import Fundings
from quorumbook.cluster.services.markets.maker.log_terms import (
    first_offers,
    first_teams,
    fund,
    starting_prices,
)
from quorumbook.cluster.services.markets.maker.memory import Memory
from quorumbook.cluster.services.markets.maker.quoting import Group, Quoter
from quorumbook.cluster.services.markets.maker.shortfall import missing_cash
from quorumbook.cluster.services.markets.maker_settings import MakerSettings
from quorumbook.node.domain.terms import Intent, MarketState, TimeInForce
from tests.cluster.services.markets.maker.test_maker import WALLET, book
from tests.support.markets import USDC, nodes_in_process

pytestmark = pytest.mark.integration
LIQUIDITY = 100 * USDC
TEAMS, LATE, SECOND_LATE = (1, 2, 3), 4, 5


class Cup:
    """The manual's tournament, with a maker that works when it is told to, and one trader."""

    async def start(self, exchange, spare, cash):
        shared = {"event": "Cup", "exclusive": "yes", "spare": str(spare), "liquidity": "100"}
        shared["challenge"] = "1s"
        file = read_form([shared | {"market": name} for name in ("Owls", "Bears", "Foxes")])
        self.plan, self.exchange, self.operator = file.events[0], exchange, exchange.operator
        cup = await listing.survey(self.operator, self.plan)
        await listing.create(self.operator, cup)
        await fund(self.operator, cup)
        await listing.finish(self.operator, cup)
        self.cash, self.limit, self.markets = cash, 3 * LIQUIDITY, range(1, 4 + spare)
        self.maker = await exchange.trader(cash, WALLET.address)
        self.trader = await exchange.trader(10**6 * USDC)
        await self.operator.admin.set_maker(WALLET.address)
        self.restart(Memory())

    def restart(self, memory):
        self.fundings = Fundings(WALLET.address)
        self.quoter = Quoter(self.maker, MakerSettings(), memory=memory, fundings=self.fundings)

    async def step(self):
        await self.fundings.refresh(self.maker.queries)
        (outcome,) = await self.quoter.requote([Group(tuple(self.fundings.listed.values()))])
        return outcome

    async def rest(self):
        for _ in range(20):
            if not (await self.step()).changed:
                return
        pytest.fail("the maker does not come to rest")

    async def add(self, market, price):
        await self.operator.admin.fund_maker(market, price, LIQUIDITY)
        self.limit += LIQUIDITY
        await self.rest()
        await self.operator.admin.add_outcome(market, f"Late {market}")
        await self.rest()

    async def eliminate(self, market):
        await self.operator.admin.propose_markets(1, [market], 0, bytes(32))
        await self.rest()

        async def is_out():
            return (await self.operator.queries.market(market)).state == MarketState.RESOLVED

        await self.exchange.until(is_out)
        await self.rest()

    async def buy(self, market, intent, lots, price=9_900):
        with suppress(RejectedError):
            orders = self.trader.orders
            reply = await orders.place(market, intent, price, lots, time_in_force=TimeInForce.IOC)
            return reply.filled
        return 0

    def profits(self):
        """Return the maker's profit if each outcome wins. The trader has the opposite."""
        account = self.exchange.nodes[0].venue.account(1)
        held = [account.positions.get(market) for market in self.markets]
        yes = [one.yes_free + one.yes_locked if one else 0 for one in held]
        no = [one.no_free + one.no_locked if one else 0 for one in held]
        base = account.cash_free + account.cash_locked - self.cash + 10_000 * sum(no)
        return [base + 10_000 * (one - other) for one, other in zip(yes, no, strict=True)]

    async def best(self, market):
        bids, asks = await book(self.exchange, market)
        return max(bids, default=0), min(asks, default=0)


@asynccontextmanager
async def running_cup(spare=2, cash=100_000 * USDC) -> AsyncIterator[Cup]:
    async with nodes_in_process(count=1, seconds=300) as exchange:
        cup = Cup()
        await cup.start(exchange, spare, cash)
        yield cup


def test_spare_places_leave_the_books_as_deep_as_the_preview_says() -> None:
    async def asks_with(spare):
        async with running_cup(spare) as cup:
            await cup.rest()
            _, asks = await book(cup.exchange, 2)
            return asks, first_offers(cup.plan)["Bears"]

    asks, promised = asyncio.run(asks_with(2))

    assert asks == asyncio.run(asks_with(0))[0]
    assert promised == (3_333, sum(price * lots for price, lots in asks.items()))
    assert promised[1] > 20 * USDC


def test_funded_place_without_a_team_moves_no_price() -> None:
    async def play():
        async with running_cup() as cup:
            await cup.rest()
            before = await book(cup.exchange, 1)
            await cup.operator.admin.fund_maker(LATE, 9_000, LIQUIDITY)
            await cup.rest()
            assert await book(cup.exchange, 1) == before

    asyncio.run(play())


def test_late_team_starts_at_its_price_also_after_trades_and_a_restart(tmp_path: Path) -> None:
    async def play():
        async with running_cup() as cup:
            cup.restart(Memory(tmp_path / "memory.json"))
            await cup.rest()
            await cup.buy(1, Intent.BUY_YES, 5_000)
            await cup.add(LATE, 2_050)
            await cup.rest()
            prices = [await cup.best(market) for market in (*TEAMS, LATE)]
            assert prices[-1] == (2_000, 2_100)
            assert sum(bid for bid, _ in prices) <= 10_000 <= sum(ask for _, ask in prices) < 10_400

            cup.restart(Memory(tmp_path / "memory.json"))
            assert not (await cup.step()).changed

            cup.restart(Memory())
            assert (await cup.step()).is_edited
            assert await cup.best(LATE) == (0, 0)

    asyncio.run(play())


@pytest.mark.parametrize("price", [500, 3_000, 9_000])
def test_holder_of_no_in_all_teams_gets_no_riskless_profit_from_a_late_team(price: int) -> None:
    """Such a holder has YES of the late team, and has paid only the spread for it."""

    async def play():
        async with running_cup(spare=1) as cup:
            for _ in range(3):
                await cup.rest()
                for team in TEAMS:
                    assert await cup.buy(team, Intent.BUY_NO, 1_000) == 1_000
            await cup.add(LATE, price)
            await cup.rest()
            assert abs((await cup.best(LATE))[1] - price) <= 100
            ways_out = [(LATE, Intent.BUY_NO), *((team, Intent.BUY_YES) for team in TEAMS)]
            for market, intent in [(LATE, Intent.BUY_YES), *ways_out[:1] * 3, *ways_out * 6]:
                await cup.buy(market, intent, 500)
                await cup.rest()
                assert max(cup.profits()) >= 0  # Some winner leaves the holder without a profit.

    asyncio.run(play())


@pytest.mark.parametrize("out", [(1,), (1, 2)])
def test_eliminations_let_a_holder_sell_only_what_the_maker_has_sold_of_a_late_team(out) -> None:
    async def play():
        async with running_cup(spare=1) as cup:
            for _ in range(3):
                await cup.rest()
                for team in TEAMS:
                    assert await cup.buy(team, Intent.BUY_NO, 1_000) == 1_000
            await cup.add(LATE, 2_000)
            for team in out:
                await cup.eliminate(team)
            assert (await cup.best(LATE))[0] == 0
            assert await cup.buy(LATE, Intent.BUY_YES, 3_000) == 3_000
            await cup.rest()
            assert 0 < await cup.buy(LATE, Intent.BUY_NO, 10**7) <= 3_000
            await cup.rest()
            left = [team for team in TEAMS if team not in out]
            ways_out = [(LATE, Intent.BUY_NO), *((team, Intent.BUY_YES) for team in left)]
            for market, intent in [*ways_out[:1] * 3, *ways_out[1:] * 3]:
                await cup.buy(market, intent, 1_000)
                await cup.rest()
                assert max(cup.profits()[team - 1] for team in (*left, LATE)) >= 0

    asyncio.run(play())


def test_maker_stays_within_its_limit_while_a_late_team_has_no_price() -> None:
    async def play():
        async with running_cup() as cup:
            for _ in range(25):
                await cup.rest()
                for team in TEAMS:
                    await cup.buy(team, Intent.BUY_NO, 10**7)
            return cup.profits()

    assert -3 * LIQUIDITY <= min(asyncio.run(play())) < -2 * LIQUIDITY


@pytest.mark.parametrize("seed", range(6))
def test_maker_stays_within_its_limit_whoever_wins_among_early_and_late_teams(seed: int) -> None:
    chance = random.Random(seed)

    async def play():
        async with running_cup() as cup:
            teams = [*TEAMS]
            for late in (LATE, SECOND_LATE, 0):
                favourite = teams[-1]
                for _ in range(30):
                    await cup.step()  # So trades also meet ladders that are half moved.
                    market = chance.choice([*teams, favourite, favourite])
                    is_yes = (market == favourite) == (chance.random() < 0.85)
                    intent = Intent.BUY_YES if is_yes else Intent.BUY_NO
                    await cup.buy(market, intent, chance.choice([500, 10**7]))
                    assert min(cup.profits()) >= -cup.limit
                    assert max(cup.profits()) >= 0
                if late:
                    await cup.add(late, chance.choice([100, 2_000, 9_000]))
                    teams.append(late)

    asyncio.run(play())


def test_trader_who_knows_that_the_late_team_wins_gets_at_most_the_liquidity() -> None:
    async def play():
        async with running_cup(spare=1) as cup:
            await cup.add(LATE, 200)
            for _ in range(25):
                await cup.rest()
                await cup.buy(LATE, Intent.BUY_YES, 10**7)
            return cup.profits()[-1]

    assert -4 * LIQUIDITY <= asyncio.run(play()) < -2.5 * LIQUIDITY


def test_limit_holds_for_a_team_that_joins_after_the_favourite_is_out() -> None:
    async def play():
        async with running_cup(spare=1) as cup:
            for _ in range(25):
                await cup.rest()
                for team in (1, 2):
                    await cup.buy(team, Intent.BUY_NO, 10**7)
            await cup.eliminate(3)
            await cup.add(LATE, 2_050)
            await cup.rest()
            assert (await cup.best(LATE))[1] == 2_100
            for _ in range(15):
                await cup.buy(LATE, Intent.BUY_YES, 10**7)
                await cup.rest()
            first, second, _, late = cup.profits()
            return min(first, second, late)

    assert asyncio.run(play()) >= -4 * LIQUIDITY


def test_missing_cash_is_the_same_before_and_after_the_maker_spends_what_it_has() -> None:
    async def play():
        async with running_cup(cash=166 * USDC) as cup:
            before = await missing_cash(cup.operator.queries)
            await cup.rest()
            assert (await cup.maker.queries.account()).cash_locked > 100 * USDC
            return before, await missing_cash(cup.operator.queries)

    assert asyncio.run(play()) == ((1_200 - 166) * USDC,) * 2


def test_no_cash_is_missing_where_the_maker_is_taken_out() -> None:
    async def play():
        async with running_cup(cash=USDC) as cup:
            assert await missing_cash(cup.operator.queries) > 0
            await cup.operator.admin.pause_maker(1, paused=True)
            assert await missing_cash(cup.operator.queries) == 0

    asyncio.run(play())


@pytest.mark.parametrize("wanted", [[None] * 3, [6_000, 5_000, None], [1, 9_999], [2_000] * 2])
def test_prices_separate_first_teams_from_late_ones(wanted) -> None:
    prices = dict(enumerate(starting_prices(wanted, is_exclusive=True), 1))

    assert first_teams(prices) == first_teams(prices | {9: 100}) == [*prices]
    assert first_teams(prices | {9: 10}) == []  # An earlier release has funded this spare place.
