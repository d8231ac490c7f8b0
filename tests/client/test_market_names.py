"""Markets and events called by their names."""

import pytest

from quorumbook import ArgumentError, Intent, NewOrder, QuoteLeg, RejectedError, Reply
from tests.client.test_client import client_of, with_nodes
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode

pytestmark = pytest.mark.integration


@with_nodes
async def test_market_can_be_referred_to_by_name_unless_the_name_is_ambiguous(
    nodes: list[SingleNode],
) -> None:
    async with client_of(nodes, OPERATOR) as operator, client_of(nodes, TRADERS[0]) as client:
        await operator.admin.create_event("Weather", exclusive=False)
        market = (await operator.admin.create_market("Weather", "Storm")).result
        await operator.admin.open_market("Storm")

        terms = {"intent": Intent.BUY_YES, "price": "0.40", "shares": "5"}
        await client.orders.place("Storm", **terms)  # type: ignore[arg-type]
        (placed,) = await client.orders.place_many([NewOrder(market="Storm", **terms)])  # type: ignore[arg-type]
        assert isinstance(placed, Reply)
        await client.orders.quote([QuoteLeg(market="Storm", **terms)])  # type: ignore[arg-type]
        book = await client.market_data.book("Storm")
        assert book.book.bids == {4_000: 1_500}
        assert len(await client.queries.open_orders(market="Storm")) == 3
        assert [one.name for one in await client.queries.markets("Weather")] == ["Storm"]
        with pytest.raises(RejectedError, match="The first argument is the market"):
            await client.orders.cancel(placed.result)
        assert (await client.orders.cancel_all("Storm")).filled == 3

        with pytest.raises(ArgumentError, match="market is 'storm', but must be the number or"):
            await client.orders.cancel_all("storm")
        second = (await operator.admin.create_market("Weather", "Storm")).result
        async with client_of(nodes, TRADERS[1]) as other:
            expected = rf"2 markets have this name: {market} \(OPEN\), {second} \("
            with pytest.raises(ArgumentError, match=expected):
                await other.queries.depth("Storm")
