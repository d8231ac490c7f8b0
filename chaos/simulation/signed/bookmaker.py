"""Parlays in a protected exchange, where each of their commands needs another key."""

import asyncio
from collections.abc import Awaitable, Callable
from functools import partial
from random import Random
from typing import Final

from quorumbook.chaos.simulation.client_host import ClientHost
from quorumbook.chaos.simulation.cluster import TRADERS, Cluster
from quorumbook.chaos.simulation.setting import trader_key
from quorumbook.chaos.workloads.lifecycle import OUTCOMES_EVENT
from quorumbook.chaos.workloads.vaults import address_of
from quorumbook.node.domain import commands, rights, terms
from quorumbook.node.protocol.command_frames import CommandFrames

Vote = Callable[[Callable[[CommandFrames], None]], Awaitable[None]]
_MATCHES: Final = 8
_MATCH_SECONDS: Final = 0.2
_HOUSE_CASH: Final = 10_000_000
_BUDGET: Final = 10**9
_DAY_NS: Final = 86_400 * 10**9


class Bookmaker:
    """A broker bets for the traders, the last trader has the house, and operators give results."""

    def __init__(self, cluster: Cluster, broker: ClientHost, house: ClientHost, vote: Vote) -> None:
        """Take two clients that are not open yet."""
        self.broker, self.house = broker, house
        self._cluster, self._vote = cluster, vote
        self._random = Random(cluster.random.random())
        self._broker_key = bytes(trader_key(broker.number).verify_key)
        self._legs = broker.knowledge.legs
        for client in (broker, house):
            cluster.follow_parlays(client)
            client.bursts = (1, 1, 2)

    async def set_up(self, operator: ClientHost) -> None:
        """Name the broker and the house, and open the matches. The traders have accounts."""
        await self._vote(lambda frames: frames.key_grant(terms.BROKER, 0, self._broker_key))
        await self._vote(lambda frames: frames.house_set(address_of(TRADERS), 100, 0))
        self.house.knowledge.house = self._cluster.replay.venue.state.parlays.house.account

        def create(frames: CommandFrames) -> None:
            for _ in range(_MATCHES):
                operator.knowledge.learn(frames.next_sequence, self._legs.append)
                frames.market_create(OUTCOMES_EVENT + 1, 1, 0, 0, "match")

        def open_all(frames: CommandFrames) -> None:
            for market in self._legs:
                frames.lifecycle(commands.MARKET_OPEN, market, 0)

        await operator.execute(create)
        await operator.execute(open_all)

    def prepare(self, trader: ClientHost) -> None:
        """Write a bettor's approval of the broker, or the transfer that funds the house."""
        frames, known = trader.session.frames, trader.knowledge
        if trader.number < TRADERS:
            now_ns = known.now_ns()
            grant = (known.account, rights.TRADE, self._broker_key, now_ns + _DAY_NS, now_ns)
            frames.approval_set(*grant, 0, 0, 0, _DAY_NS, _BUDGET, _BUDGET, ())
        elif trader.number == TRADERS:
            known.transfers += 1
            frames.transfer(TRADERS, self.house.knowledge.house, _HOUSE_CASH, known.transfers)

    async def end_matches(self) -> None:
        """Give one match after the other a result, until the clients stop."""
        await asyncio.sleep(_MATCH_SECONDS)
        while len(self._legs) > 2 and not self._cluster.closing:
            price = self._random.choice((0, 3_333, 10_000, 10_000))
            await self._vote(partial(_write_result, self._legs.pop(0), price))
            await asyncio.sleep(_MATCH_SECONDS)


def _write_result(market: int, price: int, frames: CommandFrames) -> None:
    frames.lifecycle(commands.MARKET_CLOSE, market, 0)
    frames.lifecycle(commands.MARKET_RESOLVE, market, price)
    frames.propose(market, price, bytes(32))  # For an exchange with a challenge window.
