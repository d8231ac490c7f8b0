"""The real maker with its house, a scheduler and a league, in skipped time."""

import asyncio
from contextlib import closing
from pathlib import Path

from quorumbook.client.event_types.private_events import OrderClosed, OrderFilled, ParlayDeclined
from quorumbook.client.history.database import open_database
from quorumbook.client.parlay_legs import ParlayLeg, parlay_price
from quorumbook.client.streams.subscription import Subscription
from quorumbook.client.wallet import Wallet
from quorumbook.cluster.runtime.catalogue.parlay_legs import Offer
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.markets.maker.maker import MakerStatus
from quorumbook.cluster.services.markets.maker.running import Exchange, make_markets
from quorumbook.node.domain.terms import DeclineReason
from quorumbook.node.wallet.registration import NO_VAULT
from tests.cluster.services.markets.resolvers.world import World, now
from tests.support.markets import USDC
from tests.support.node.single_node import OPERATOR
from tests.support.reference.league import MATCHES, LocalLeague, offer_in

WALLET = Wallet(b"\7" * 32)
MAKER, ALICE, BOB, HOUSE = 1, 2, 3, 4
FILLED = "filled"


async def answer_to(events: Subscription, parlay: int) -> str:
    """Wait for the end of a parlay's order. Return FILLED, "expired", or the reason and the leg."""
    async for event in events:
        if isinstance(event, ParlayDeclined) and event.market == parlay:
            return f"{DeclineReason(event.reason).name} {event.leg}"
        if isinstance(event, OrderFilled | OrderClosed) and event.market == parlay:
            return FILLED if isinstance(event, OrderFilled) else "expired"
    raise AssertionError("the events have ended")


class RunningHouse:
    """The operator bets for the accounts, as a broker would that checks nothing."""

    def __init__(self, world: World, folder: Path, matches: str = MATCHES) -> None:
        self.world, self._folder, self._matches = world, folder, matches
        self.league, self.status = LocalLeague(), MakerStatus()
        self.client, self.database = world.exchange.operator, str(folder / "legs.db")
        self._task: asyncio.Task[None] | None = None
        self.last = 0
        """The number of the newest parlay."""
        world.answer = self.league.answer
        with closing(Store(open_database(self.database))) as store:
            store.migrate()

    async def open(self, settings: str, *, is_named: bool = True) -> RunningHouse:
        """Fund the accounts, and start the programs."""
        for address in (WALLET.address, b"a" * 20, b"b" * 20):
            await self.world.exchange.trader(100_000 * USDC, address)
        if is_named:
            await self.client.admin.set_house(WALLET.address, 5_000)
        self.world.scheduler(self.world.file(self._matches))
        await self.restart(settings)
        return self

    async def restart(self, settings: str) -> None:
        """Replace the maker by one with these lines under [parlays]."""
        exchange, self.status = self.world.exchange, MakerStatus()
        if self._task:
            await exchange.stop(self._task)
        place = Exchange(exchange.addresses, None, (0, NO_VAULT), self.database)
        file = self.world.file(f"{self._matches}[parlays]\n{settings}")
        ledger = self._folder / "ledger.json"
        self._task = exchange.start(make_markets(place, WALLET, file, self.status, ledger))
        await self.wait(5)

    async def wait(self, seconds: float) -> None:
        """Let time pass."""
        await self.world.until(now() + seconds)

    @property
    def offer(self) -> Offer:
        """What the house has published."""
        return offer_in(self.database)

    def legs(self, *markets: int) -> list[ParlayLeg]:
        """Return legs at the published prices. A negative number stands for NO."""
        rows = self.offer.legs
        return [
            ParlayLeg(abs(one), one > 0, rows[one].yes_price if one > 0 else rows[-one].no_price)
            for one in markets
        ]

    async def bet(self, account: int, legs: list[ParlayLeg], payout: int) -> str:
        """Bid for a payout in USDC, and return the answer."""
        reader = self.world.exchange.client(OPERATOR)  # One client follows an account only once.
        with closing(await reader.market_data.executions(account)) as events:
            reply = await self.client.parlays.place(
                legs, parlay_price(legs), 100 * payout, account=account
            )
            self.last = reply.result
            return await answer_to(events, reply.result)

    async def cash_out(self, account: int, parlay: int, price: int) -> str:
        """Offer a parlay back, and return the answer."""
        with closing(await self.client.market_data.executions(account)) as events:
            await self.client.parlays.cash_out(parlay, price, account=account)
            return await answer_to(events, parlay)

    async def decide(self, market: int, price: int) -> None:
        """Give a market its final price."""
        await self.client.admin.close_market(market)
        await self.wait(1)
        await self.client.admin.propose_resolution(market, price, bytes(32))

    async def cash(self, account: int) -> int:
        """Return an account's free cash."""
        found = await self.client.queries.account(account)
        assert found is not None
        return found.cash_free
