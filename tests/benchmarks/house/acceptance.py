"""How soon the house accepts a parlay: `python -m tests.benchmarks.house.acceptance`.

It runs on the reference exchange, with raised limits. A broker sends signed bids at a fixed rate.
The time runs from when a bid is due until the broker sees its fill, so it leaves out HTTP.
"""

import argparse
import asyncio
import sys
import time
from collections import defaultdict
from pathlib import Path
from random import Random
from statistics import quantiles
from tempfile import TemporaryDirectory
from typing import Final

from quorumbook.client import Client
from quorumbook.client.event_types.private_events import OrderClosed, OrderFilled
from quorumbook.client.parlay_legs import ParlayLeg, is_parlay, parlay_price
from quorumbook.client.streams.subscription import Subscription
from quorumbook.cluster.runtime.output.console import print_lines
from tests.support.reference.bettors import add_bettors, broker_of
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.reference.league import WAITS, local_league

_PARLAYS: Final = {
    **dict.fromkeys(("cash", "owner_payout", "leg_payout"), 2_000_000),
    **dict.fromkeys(("owner_parlays", "open_parlays"), 100_000),
}
_AT_ONCE: Final = 100
_P99_MAX_SECONDS: Final = 0.5


class Bettors:
    """They buy parlays of three random legs."""

    def __init__(self, client: Client, accounts: list[int], markets: list[int]) -> None:
        self._client, self._accounts, self._markets = client, accounts, markets
        self._random = Random(1)
        self._answers: dict[int, asyncio.Future[bool]] = defaultdict(asyncio.Future)

    async def follow(self, events: Subscription) -> None:
        """Note how each bid ends."""
        async for one in events:
            if (
                isinstance(one, OrderFilled | OrderClosed)
                and is_parlay(one.market)
                and one.header.stream in self._accounts
            ):
                self._answers[one.market].set_result(isinstance(one, OrderFilled))

    async def bet(self, due: float) -> float | None:
        """Bid at a time. Return the seconds from then until the fill; None without a fill."""
        await asyncio.sleep(due - time.monotonic())
        random = self._random
        # The price leaves room for a wider margin, so that no bid fails on its price.
        legs = [
            ParlayLeg(one, random.random() < 0.5, 5_600) for one in random.sample(self._markets, 3)
        ]
        account = random.choice(self._accounts)
        reply = await self._client.parlays.place(legs, parlay_price(legs), 1_000, account=account)
        is_filled = await self._answers[reply.result]
        del self._answers[reply.result]
        return time.monotonic() - due if is_filled else None


async def measure(
    exchange: ReferenceExchange,
    accounts: list[int],
    markets: list[int],
    options: argparse.Namespace,
) -> bool:
    """Print the times. Return whether all timed bids were filled, and soon enough."""
    async with broker_of(exchange) as client:
        bettors, opened, began = Bettors(client, accounts, markets), 0, time.monotonic()
        following = asyncio.create_task(bettors.follow(await client.market_data.executions()))
        while opened < options.open:
            opened += sum(map(bool, await asyncio.gather(*map(bettors.bet, [0] * _AT_ONCE))))
            if opened % 5_000 < _AT_ONCE:
                print_lines(f"{opened:,} are open after {time.monotonic() - began:.0f} s", err=True)
        began, count = time.monotonic() + 10, options.rate * options.seconds
        found = await asyncio.gather(
            *(bettors.bet(began + one / options.rate) for one in range(count))
        )
        following.cancel()
    times = [one for one in found if one is not None]
    shares = quantiles(times, n=100, method="inclusive")
    print_lines(
        f"{len(times):,} of {count:,} bids were accepted at {options.rate} a second, beside "
        f"{opened:,} open parlays: p50 {shares[49] * 1e3:.0f} ms, p99 {shares[98] * 1e3:.0f} ms, "
        f"at most {max(times) * 1e3:.0f} ms"
    )
    return len(times) == count and shares[98] <= _P99_MAX_SECONDS


def main() -> None:
    """Fail if a bid is not accepted, or the p99 is above half a second."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--open", type=int, default=50_000, help="parlays that are bought first")
    parser.add_argument("--rate", type=int, default=20, help="timed bids a second")
    parser.add_argument("--seconds", type=int, default=60)
    options = parser.parse_args()
    with TemporaryDirectory() as folder, local_league(Path(folder), [0.5] * 12) as league:
        limits = {"positions_per_account": 100_000, "rate_refill": 10_000}
        differences = Differences(markets=league.file, parlays=_PARLAYS, limits=limits, waits=WAITS)
        with reference_exchange(Path(folder, "exchange"), differences) as exchange:
            accounts = add_bettors(exchange, 10, 10**11)
            markets = [*league.await_legs(exchange.database).values()]
            sys.exit(not asyncio.run(measure(exchange, accounts, markets, options)))


if __name__ == "__main__":
    main()
