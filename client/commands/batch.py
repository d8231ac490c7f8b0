"""Many orders at once: batches, and the legs of a quote."""

import asyncio
from collections.abc import Awaitable, Iterable
from dataclasses import InitVar, dataclass
from decimal import Decimal
from typing import TYPE_CHECKING

from quorumbook.client.errors import ClientError
from quorumbook.client.replies import Reply
from quorumbook.client.units import (
    MarketId,
    Money,
    Price,
    Shares,
    lots_of,
    money_units,
    price_units,
)
from quorumbook.node.domain.terms import Intent, SelfTrade, TimeInForce

_TEXT = (str, Decimal, float)
"""What is converted; a float is refused, with what to write."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NewOrder:
    """One order of a batch, with the same terms as `OrderEntry.place`.

    Prices, sizes and money that are text become integers here.
    """

    market: int
    intent: Intent
    price: int
    lots: int = 0
    shares: InitVar[Shares | None] = None
    time_in_force: TimeInForce = TimeInForce.GTC
    client_order_id: int | None = None
    expiry_ns: int = 0
    accept_by_ns: int = 0
    self_trade: SelfTrade = SelfTrade.CANCEL_RESTING
    spend: int = 0
    flags: int = 0
    group: int = 0

    if TYPE_CHECKING:

        def __init__(  # noqa: PLR0913 - an order has as many terms as it has
            self,
            *,
            market: MarketId,
            intent: Intent,
            price: Price,
            lots: int = 0,
            shares: Shares | None = None,
            time_in_force: TimeInForce = TimeInForce.GTC,
            client_order_id: int | None = None,
            expiry_ns: int = 0,
            accept_by_ns: int = 0,
            self_trade: SelfTrade = SelfTrade.CANCEL_RESTING,
            spend: Money = 0,
            flags: int = 0,
            group: int = 0,
        ) -> None: ...

    def __post_init__(self, shares: Shares | None) -> None:
        """Turn what was given as text into integers. Raises ArgumentError."""
        _convert(self, self.price, shares)
        if isinstance(self.spend, _TEXT):
            object.__setattr__(self, "spend", money_units(self.spend, "spend"))


@dataclass(frozen=True, slots=True, kw_only=True)
class QuoteLeg:
    """One order of a quote. It is always post-only.

    `replaces` is the client order ID of an order that is cancelled in the same step, or 0. The new
    order has the same expiry as that one, and the same group unless it names another. Its size does
    not depend on what the old order has filled. Without a `client_order_id` it gets a random one.
    """

    market: int
    intent: Intent
    price: int
    lots: int = 0
    shares: InitVar[Shares | None] = None
    client_order_id: int | None = None
    flags: int = 0
    replaces: int = 0
    group: int = 0

    if TYPE_CHECKING:

        def __init__(
            self,
            *,
            market: MarketId,
            intent: Intent,
            price: Price,
            lots: int = 0,
            shares: Shares | None = None,
            client_order_id: int | None = None,
            flags: int = 0,
            replaces: int = 0,
            group: int = 0,
        ) -> None: ...

    def __post_init__(self, shares: Shares | None) -> None:
        """Turn what was given as text into integers. Raises ArgumentError."""
        _convert(self, self.price, shares)


def _convert(order: NewOrder | QuoteLeg, price: Price, shares: Shares | None) -> None:
    if isinstance(price, _TEXT):
        object.__setattr__(order, "price", price_units(price))
    if shares is not None:
        object.__setattr__(order, "lots", lots_of(order.lots, shares))


async def run_all(commands: Iterable[Awaitable[Reply]]) -> list[Reply | ClientError]:
    """Run commands at the same time. Return the reply or the error of each, in their order.

    For commands of different kinds; `place_many` and `cancel_many` are faster for many orders.
    Any error that is not a ClientError is raised once all are done.
    """
    done = await asyncio.gather(*commands, return_exceptions=True)
    told: list[Reply | ClientError] = []
    for one in done:
        if isinstance(one, BaseException) and not isinstance(one, ClientError):
            raise one
        told.append(one)
    return told
