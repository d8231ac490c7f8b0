"""Follows the exchange's rate limit, and the owners for whom the operators have raised it."""

import asyncio
import math
from contextlib import suppress
from typing import Final

from quorumbook.client import ClientError
from quorumbook.client.queries import Queries
from quorumbook.cluster.services.web.transport.fairness.shares import Quota, Share, Shares
from quorumbook.cluster.services.web.transport.fairness.token_bucket import Rate, TokenBucket
from quorumbook.cluster.services.web.transport.http.problems import code_name, explain, refused
from quorumbook.config import clocks
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit

_READ_SECONDS: Final = 3.0
_RESERVE: Final = 0.2
"""Of an owner's burst."""
_TIERS: Final = {
    b"Elite": 600,
    b"Diamond": 525,
    b"Platinum": 450,
    b"Gold": 400,
    b"Silver": 200,
    b"Bronze": 80,
    b"Copper": 60,
}
"""Polymarket's tiers with their orders a second. Clients pace themselves by the name."""
_TIER_BURST_SECONDS: Final = 1.5


class OwnerRates:
    """Keeps the quotas of this process in step with the exchange."""

    def __init__(self, queries: Queries, shares: Shares) -> None:
        """Know of no limit yet."""
        self._queries, self._shares = queries, shares
        self._of_exchange = Rate(math.inf, math.inf)
        self.amend_cost = self.cancel_cost = 0.0
        """What each counts as, in new orders. The commands of groups cost as amendments do."""

    async def run(self) -> None:
        """Read both every few seconds. Without an answer, the last ones stay."""
        while True:
            with suppress(ClientError):
                await self.read()
            await asyncio.sleep(_READ_SECONDS)

    async def read(self) -> None:
        """Read both now. Raises ClientError."""
        status = await self._queries.status(linearizable=False)
        refill, cost = status.limits[Limit.RATE_REFILL], status.limits[Limit.RATE_COST_PLACE]
        tokens = Rate(refill, status.limits[Limit.RATE_BURST])
        self._of_exchange = tokens.times(1 / cost) if refill and cost else Rate(math.inf, math.inf)
        self.amend_cost, self.cancel_cost = (
            status.limits[name] / cost if cost else 0.0
            for name in (Limit.RATE_COST_AMEND, Limit.RATE_COST_CANCEL)
        )
        self._shares.set_factors(await self._queries.rate_factors(linearizable=False))

    def orders_of(self, share: Share) -> Rate:
        """Return the rate of new orders that both the exchange and this process allow an owner."""
        theirs, ours = self._of_exchange.times(share.factor), share.rate_of(Quota.WRITES)
        return Rate(min(theirs.a_second, ours.a_second), min(theirs.burst, ours.burst))

    def limit_of(self, share: Share) -> TokenBucket | None:
        """Return what is left of the exchange's limit; None if this process's quota is stricter."""
        bucket = self._bucket_of(share)
        return None if bucket.rate == share.rate_of(Quota.WRITES) else bucket

    def pace(self, bucket: TokenBucket, orders: float) -> None:
        """Count ordered commands against `limit_of`. Raises Problem if that might reject them.

        A reserve stays unused, because the nodes count each command a little later.
        """
        needed = min(orders + bucket.rate.burst * _RESERVE, bucket.rate.burst)
        if wait_seconds := bucket.take(needed, self._shares.clock()):
            code, wait_ms = Code.RATE_EXCEEDED, math.ceil(wait_seconds * 1_000)
            raise refused(code_name(code), explain(code), http_status=429, wait_ms=wait_ms)
        bucket.give_back(needed - orders)

    def count(self, share: Share, orders: float) -> TokenBucket:
        """Count commands that are sent anyway, and return what is left."""
        bucket = self._bucket_of(share)
        bucket.borrow(orders, self._shares.clock(), debt_seconds=0)
        return bucket

    def _bucket_of(self, share: Share) -> TokenBucket:
        rate = self.orders_of(share)
        if share.orders is None or share.orders.rate != rate:
            share.orders = TokenBucket(rate, self._shares.clock())
        return share.orders

    def polymarket_headers(self, share: Share, orders: int) -> list[tuple[bytes, bytes]]:
        """Count new orders, and return the `Poly-RateLimit` headers of their answer.

        What remains is an estimate from these orders alone. Asking the nodes would delay each one.
        """
        bucket = self.count(share, orders)
        rate = bucket.rate
        left, lasting = bucket.left, min(rate.a_second, rate.burst / _TIER_BURST_SECONDS)
        tier = next((name for name, needed in _TIERS.items() if needed <= lasting), b"Standard")
        reset = clocks.time() + max(0, 1 - left) / rate.a_second
        return [
            (b"poly-ratelimit-tier", tier),
            (b"poly-ratelimit-remaining", b"%d" % left),
            (b"poly-ratelimit-reset", b"%d" % (math.ceil(reset) if left < 1 else reset)),
        ]
