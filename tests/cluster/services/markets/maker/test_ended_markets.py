"""The maker keeps nothing about markets that are over."""

import pytest

from quorumbook.cluster.services.markets.directory import Directory
from quorumbook.cluster.services.markets.maker.memory import Memory
from quorumbook.cluster.services.markets.maker.quoting import Group, Quoter
from quorumbook.cluster.services.markets.maker_settings import MakerSettings
from tests.cluster.services.markets.maker.test_bound import Setup, markets_text
from tests.support.markets import USDC, Exchange, file_of, with_exchange

pytestmark = pytest.mark.integration


@with_exchange
async def test_only_the_market_that_is_over_is_forgotten(exchange: Exchange) -> None:
    file = file_of(markets_text(Setup([50])))
    await exchange.create(file)
    maker, directory = await exchange.trader(USDC), Directory(file)
    await directory.refresh(maker.queries)
    memory, record = Memory(), directory.listed[1].record
    for number in (1, 2):
        memory.note_fair_value(record._replace(number=number))
    quoter = Quoter(maker, MakerSettings(10), memory=memory)
    quoter._not_freed = {1, 2}
    await exchange.operator.admin.close_market(1)

    await quoter.requote([Group(tuple(directory.listed.values()))])

    assert memory._content.markets.keys() == quoter._not_freed == {2}
