"""Operations that a program calls before it sends an order: may it trade, and has it done so."""

from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.exchange.venue.pauses import Level, Pause
from quorumbook.cluster.services.web.transport.http.periods import Time
from quorumbook.cluster.services.web.transport.http.problems import not_found
from quorumbook.cluster.services.web.views.about import MS
from quorumbook.cluster.services.web.views.order_views import Number, Placed
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent, TimeInForce

operations: Final = Operations("Orders")
_LEVELS: Final[dict[Code, Level]] = {
    Code.PAUSED_POST_ONLY: "post_only",
    Code.PAUSED_CANCEL_ONLY: "cancel_only",
    Code.PAUSED_HALTED: "halted",
    Code.ACCOUNT_STOPPED: "stopped",
    Code.KEY_STOPPED: "stopped",
}
_CLOCK_ERROR_MS: Final = 30_000
"""By how much the clock of a caller can differ, whose signature is accepted."""


class PausesQuery(msgspec.Struct, frozen=True):
    """With `market`, only what covers that market, and for a login also its own account."""

    market: Number | None = None


class PauseList(msgspec.Struct, frozen=True):
    """Of those that cover an order, the strictest counts."""

    data: list[Pause]


class PlacedQuery(msgspec.Struct, frozen=True, rename={"since": "from"}):
    """The Idempotency-Key of an order without a `client_order_id`, and when it was first sent."""

    idempotency_key: Annotated[str, Meta(pattern="^[!-~]{1,64}$")]
    since: Time

    @property
    def since_ns(self) -> int:
        """The earliest time at which it can have arrived."""
        return (self.since - _CLOCK_ERROR_MS) * MS


@operations.get("/v1/pauses", knows_caller=True, for_play_money=True)
async def list_pauses(call: Call, query: PausesQuery) -> PauseList:
    """List the pauses and kill switches of the exchange, of events and of markets.

    They are up to a second old. They do not change the `state` of a market.
    """
    services = call.services
    found = await services.pauses.current()
    if query.market is None:
        return PauseList(found)
    await services.markets.load_markets([query.market])
    market = services.markets.markets.get(query.market)
    if market is None:
        raise not_found("market")
    subjects = {("exchange", 0), ("event", market.event), ("market", market.number)}
    found = [one for one in found if (one.what, one.id) in subjects]
    own = await _own_level(call, market.number) if call.caller.account else None
    if own is not None and own not in {one.level for one in found}:
        found.append(Pause("account", call.account, own))
    return PauseList(found)


async def _own_level(call: Call, market: int) -> Level | None:
    """Ask with a preview: to list the pauses of one account, a node would look at all accounts."""
    preview = await call.services.exchange.client.queries.preview(
        *(market, Intent.SELL_YES, 1, 1),
        time_in_force=TimeInForce.IOC,
        account=call.account,
        slot=call.caller.slot,
        linearizable=False,
    )
    return _LEVELS.get(preview.code)


@operations.get("/v1/placed-order", Access.READ, for_play_money=True, skips_queue=True)
async def get_placed_order(call: Call, query: PlacedQuery) -> Placed:
    """Get the first answer to an order by its Idempotency-Key, without sending the order again.

    404 means that it was not placed since `from`.
    """
    found = await call.services.retries.order_of_key(
        call.account, query.idempotency_key, query.since_ns
    )
    if found is None:
        raise not_found("order")
    return found
