"""Compares the cash and the shares of every account."""

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable, Iterator
from functools import partial
from typing import Final

from quorumbook import Client, ClientError
from quorumbook.cluster.services.markets.maker.wallet import maker_address
from tests.released.installed import SECONDS_MAX, BrokenError, Cluster
from tests.released.kinds.member import until

_TRADED: Final = 1
_LOT_COST: Final = 5_000
"""The traders buy in that market, always at 0.50 and without a fee."""


def query[T](cluster: Cluster, ask: Callable[[Client], Awaitable[T]], key: str = "operator") -> T:
    """Ask the nodes until they answer. Raises BrokenError."""
    failures = ["no answer"]

    async def answer() -> T:
        while True:
            try:
                async with Client.local(cluster.data, key) as client:
                    return await ask(client)
            except ClientError as error:
                failures.append(str(error))
                await asyncio.sleep(1)

    try:
        return asyncio.run(asyncio.wait_for(answer(), SECONDS_MAX))
    except TimeoutError as error:
        raise BrokenError(f"a query has failed for {SECONDS_MAX} s: {failures[-1]}") from error


class Balances:
    """What all accounts have at a moment in which nobody trades."""

    def __init__(self, cluster: Cluster, *, at_cost: bool = False) -> None:
        """Read them. `at_cost` counts the traders' shares as cash, so that they may go on."""
        self._at_cost = at_cost
        self._maker = maker_address(cluster.data)
        self._before = query(cluster, self._read)

    def require_same(self, cluster: Cluster) -> None:
        """Raise BrokenError with each amount that stays different."""
        until(partial(self._differences, cluster))

    def _differences(self, cluster: Cluster) -> Iterator[str]:
        before, now = self._before, query(cluster, self._read)
        for name in sorted({*before, *now}):
            if before[name] != now[name]:
                yield f"{name}: {before[name]} before, and {now[name]} now"

    async def _read(self, client: Client) -> Counter[str]:
        treasury = await client.queries.treasury()
        found = Counter(fees=treasury.fees, withdrawn=treasury.withdrawn, pending=treasury.pending)
        for account in await client.queries.accounts():
            name = f"account {account.number} of 0x{account.address.hex()}"
            found[name] = account.cash_free + account.cash_locked
            if account.address == self._maker:  # `up` tops it up. Nobody else gets a deposit.
                found[name] -= treasury.deposits
            for one in await client.queries.positions(account.number):
                yes, no = one.yes_free + one.yes_locked, one.no_free + one.no_locked
                if self._at_cost and one.market == _TRADED:
                    found[name] += (yes + no) * _LOT_COST
                else:
                    found[f"{name}, YES in market {one.market}"] = yes
                    found[f"{name}, NO in market {one.market}"] = no
        return found
