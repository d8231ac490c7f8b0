"""When its node stops, a web process does not make requests wait until it has read all accounts."""

import asyncio
from collections.abc import Iterator
from random import Random
from secrets import token_bytes
from typing import Any

import pytest
from nacl.signing import SigningKey

from quorumbook.client import Client, load_key
from quorumbook.client.streams.answers import Answer
from quorumbook.client.streams.reader import Reader
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.services.web.exchange.venue.owners import Owners
from quorumbook.node.protocol.messages import ACCOUNTS
from tests.support.terminal import running_cluster
from tests.support.waiting import eventually

pytestmark = pytest.mark.slow

COUNT = 2_000
"""A node lists these accounts in three pages."""


class CountingReader(Reader):
    """Counts how often the whole list of accounts is read at once."""

    whole_readings = 0

    async def ask_all(
        self, subject: int, number: int = 0, identifier: int = 0, **options: Any
    ) -> Answer:
        self.whole_readings += subject == ACCOUNTS
        return await super().ask_all(subject, number, identifier, **options)


async def open_account(client: Client, address: bytes) -> int:
    key = bytes(SigningKey.generate().verify_key)
    return (await client.admin.open_account(address, key)).result


@pytest.fixture(scope="module")
def deployment(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Deployment]:
    async def fill() -> None:
        async with Client.local(terminal.data) as client:
            await asyncio.gather(*(open_account(client, token_bytes(20)) for _ in range(COUNT)))

    with running_cluster(tmp_path_factory.mktemp("owners") / "cluster") as terminal:
        asyncio.run(fill())
        yield terminal.deployment


@pytest.mark.parametrize(
    ("outage_seconds", "false_account", "whole_readings"),
    [(1, 0, 1), (3, 0, 2), (1, COUNT // 2, 1)],
)
def test_only_a_long_outage_needs_the_whole_list_and_a_difference_is_still_found(
    deployment: Deployment, outage_seconds: int, false_account: int, whole_readings: int
) -> None:
    nodes = [Address(*one.client) for one in deployment.members]
    key, newcomer, now = load_key(deployment.root / "operator.key"), token_bytes(20), [0]

    async def fail_over() -> None:
        reader = CountingReader(nodes, key, timing=ClientTiming(), random=Random(1))
        async with Client.local(deployment.root) as client:
            owners = Owners(reader, lambda: now[0], client)
            following = asyncio.create_task(owners.run())
            await eventually(
                lambda: owners.is_current and owners.last_address_of(COUNT), 60, every=0.02
            )
            if false_account:  # The first node has lied about it.
                owners._addresses[false_account] = token_bytes(20)
            now[0] += outage_seconds
            reader._move_on()
            account = await open_account(client, newcomer)

            await eventually(
                lambda: owners.readings > 1 and owners.last_account_of(newcomer) == account,
                60,
                every=0.02,
            )
            await eventually(lambda: not owners._compared_up_to, 60, every=0.02)
            assert owners.restored.is_set() == bool(false_account)
            assert reader.whole_readings == whole_readings
            following.cancel()
            await asyncio.wait([following])
        assert [one._connection for one in client.two_nodes._readers.values()] == [None] * 3

    asyncio.run(fail_over())
