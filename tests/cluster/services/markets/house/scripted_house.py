"""The real house between scripted nodes, odds and clocks, for cases that are hard to cause."""

import asyncio
import struct
from collections.abc import AsyncIterator, Awaitable, Callable
from types import SimpleNamespace
from typing import Any

import pytest

from quorumbook.client.event_types.private_events import ParlayChanged
from quorumbook.cluster.runtime.catalogue.parlay_legs import Offer
from quorumbook.cluster.services.markets.maker.house import house
from quorumbook.cluster.services.markets.maker.house.cash import CashError
from quorumbook.cluster.services.markets.maker.house.status import HouseStatus
from quorumbook.cluster.services.markets.maker.leg_values import LegValue
from quorumbook.cluster.services.markets.sports.odds_board import FairValue
from quorumbook.cluster.services.markets.sports.parlay_settings import parlay_settings
from quorumbook.node.domain.terms import DeclineReason, ParlayState
from tests.support.markets import USDC

HOUSE, OWNER = 4, 7
SECOND_NS = 10**9
PRICE = 2_704
"""That of two legs at 0.52."""
FILLED = "filled"


class ScriptedHouse:
    """Stands in for the client, the odds and the publisher. The house has 1,000 USDC."""

    def __init__(self, patch: pytest.MonkeyPatch, **settings: int) -> None:
        self._patch = patch
        self.now_ns, self.status = 1_000 * SECOND_NS, HouseStatus()
        self.named: Any = SimpleNamespace(account=HOUSE, most_open=10)
        self.cash_free, self.cash_locked, self.cash_trouble = 1_000 * USDC, 0, ""
        fair = FairValue(5_000, 400, is_live=False, until_ns=2**62)
        self.values = {one: LegValue(one, "", one, 0, fair, 400) for one in (1, 2)}
        self.values[3] = LegValue(3, "", 3, 0, None, 400)
        self.stored: dict[int, ParlayChanged] = {}
        self.error: Exception | None = None
        """What the next acceptance raises."""
        self.answers: list[str] = []
        self.pauses: list[object] = []
        self.events: asyncio.Queue[object] = asyncio.Queue()
        self.offer: Callable[[], Offer] = Offer
        self.trouble, self.looks = "", 0
        self.queries = self.market_data = self
        chosen = parlay_settings({"cash": 1_000, **settings})
        clock = SimpleNamespace(time_ns=lambda: self.now_ns, monotonic=lambda: self.now_ns / 1e9)
        patch.setattr(house, "time", clock)
        patch.setattr(house, "_LOOK_SECONDS", 0)
        patch.setattr(house, "move_cash", self._move_cash)
        patch.setattr(house, "moved_cash", lambda _: asyncio.sleep(0, (1, chosen.cash)))
        patch.setattr(house, "OfferPublisher", lambda _: self)
        client: Any = SimpleNamespace(queries=self, market_data=self)
        client.open = lambda: asyncio.sleep(0, client)
        client.parlays = SimpleNamespace(accept=self._accept, decline=self._decline)
        odds: Any = SimpleNamespace(
            of=lambda market, _: self.values.get(market), all=lambda _: list(self.values.values())
        )
        odds.event_of = lambda market: market
        self.real = house.House(client, chosen, odds, "", self.status)

    async def looks_after_slowing_down(self) -> int:
        """Make the pause between two looks a minute long. Return how many follow at once."""
        self._patch.setattr(house, "_LOOK_SECONDS", 60)
        await self.turns()
        before = self.looks
        await self.turns()
        return self.looks - before

    async def turns(self) -> None:
        """Let the house answer what it has got, and look at its account again."""
        for _ in range(30):
            await asyncio.sleep(0)

    def store(self, parlay: int, state: int, **fields: int) -> None:
        """Let the nodes have a parlay on markets 1 and 2 that pays 100 USDC."""
        header: Any = SimpleNamespace(stamp_ns=self.now_ns)
        legs, order = struct.pack("<4i48x", 1, 5_200, 2, 5_200), int(state == ParlayState.BID)
        event = ParlayChanged(
            header, parlay, OWNER, OWNER, HOUSE, state, PRICE, 10_000, 0, order, 0, 0, legs
        )
        changes: Any = fields
        self.stored[parlay] = event._replace(**changes)

    async def report(self, parlay: int, state: int = ParlayState.BID, **fields: int) -> list[str]:
        """Store a parlay, and send its event. Return the house's answers."""
        self.store(parlay, state, **fields)
        self.answers = []
        self.events.put_nowait(self.stored[parlay])
        await self.turns()
        return self.answers

    async def house(self) -> object:
        self.looks += 1
        return self.named

    async def subaccounts(self) -> list[object]:
        return [SimpleNamespace(account=HOUSE, owner=1)]

    async def account(self, _: int) -> object:
        return SimpleNamespace(cash_free=self.cash_free, cash_locked=self.cash_locked)

    async def market_restrictions(self) -> tuple[list[object], list[object]]:
        return self.pauses, []

    async def parlays(self, _: int) -> list[ParlayChanged]:
        return [one for one in self.stored.values() if one.state == ParlayState.OPEN]

    async def parlay(self, number: int, _: int) -> tuple[object, ...]:
        return tuple(self.stored[number][1:])

    async def executions(self, _: int) -> ScriptedHouse:
        return self

    async def __aiter__(self) -> AsyncIterator[object]:
        """Yield the events of the house's account. None ends them."""
        while (event := await self.events.get()) is not None:
            yield event

    def close(self) -> None:
        """End the subscription."""

    async def run(self, current: Callable[[], Offer]) -> None:
        """Keep what a publisher would ask for the offer."""
        self.offer = current

    async def _move_cash(self, *_: object) -> None:
        if self.cash_trouble:
            raise CashError(self.cash_trouble)

    async def _accept(self, *_: int, account: int) -> None:
        assert account == HOUSE
        error, self.error = self.error, None
        if error is not None:
            raise error
        self.answers.append(FILLED)

    async def _decline(self, _: int, __: int, reason: int, market: int, *, account: int) -> None:
        assert account == HOUSE
        self.answers.append(f"{DeclineReason(reason).name} {market}")


def with_house(
    prepare: Callable[[ScriptedHouse], None] = lambda _: None, **settings: int
) -> Callable[..., Callable[[], None]]:
    """Run an asynchronous test beside a house that has started. It must still run afterwards."""

    def decorate(test: Callable[[ScriptedHouse], Awaitable[None]]) -> Callable[[], None]:
        async def body() -> None:
            with pytest.MonkeyPatch.context() as patch:
                script = ScriptedHouse(patch, **settings)
                assert script.status.trouble == "starting"
                prepare(script)
                running = asyncio.create_task(script.real.run())
                await script.turns()
                await test(script)
                assert running.cancel(), running.exception()

        def run() -> None:
            asyncio.run(body())

        run.__name__, run.__doc__ = test.__name__, test.__doc__
        return run

    return decorate
