"""The client's vault commands and queries, as operators and settlers use them."""

import asyncio
from collections.abc import Awaitable, Callable

import pytest
from nacl.signing import SigningKey

from quorumbook.client import Client, QueryRefusedError
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import EntryKind, Intent, Role
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.protocol.refusals import Refusal
from tests.support.node.raw_client import RawClient
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode, single_node

pytestmark = pytest.mark.integration

HOUSE, ALICE = bytes([9]) * 20, bytes([1]) * 20
DEPOSIT = 10_000_000
REPLICA = TRADERS[7]


async def with_client(
    node: SingleNode, key: SigningKey, action: Callable[[Client], Awaitable[None]]
) -> None:
    """Run an action with a client that is logged in with `key`."""
    async with Client([("127.0.0.1", node.port)], key) as client:
        await action(client)


async def bind(operator: Client) -> None:
    """Bind a vault, grant a replica key, and open a market. Batches are sealed at once."""
    assert await operator.vault.state() is None
    assert await operator.vault.silent_at_ns() == 0
    assert (await operator.vault.bind(1, bytes([8]) * 20, HOUSE)).result == 1
    await operator.admin.grant_key(Role.REPLICA, bytes(REPLICA.verify_key))
    await operator.admin.configure(Limit.BATCH_GAS, 1)
    await operator.admin.create_event("event", exclusive=False)
    await operator.admin.create_market(1, "market")
    await operator.admin.open_market(1)


async def deposit(replica: Client) -> None:
    """Report deposits of the house and of alice."""
    for index, (holder, owner) in enumerate(((1, HOUSE), (2, ALICE)), start=1):
        value = DEPOSIT.to_bytes(32, "big")
        seen = (index, EntryKind.DEPOSITED, holder, owner, value, bytes([index]) * 32)
        assert (await replica.vault.report_inbox_entry(*seen)).result == index


async def trade(operator: Client) -> None:
    """Let the two trade."""
    for account, intent in ((1, Intent.BUY_YES), (2, Intent.BUY_NO)):
        await operator.orders.place(1, intent, 5_000, 100, account=account)


async def settle(replica: Client) -> None:
    """Sign the batch, and check every vault query."""
    vault = replica.vault
    state = await vault.state()
    assert state is not None
    assert (state.inbox_cursor, state.inbox_hash, state.holders) == (2, bytes([2]) * 32, 2)
    assert (await vault.sign_batch(1, bytes(32), bytes(65))).result == 1
    batch = await vault.batch(1)
    assert batch is not None
    assert batch.record == (await vault.batches())[0]
    assert len(batch.payload) == batch.record.payload_size
    assert [(one.digest, one.signature) for one in batch.signatures] == [(bytes(32), bytes(65))]
    assert [(one.owner, one.cash) for one in await vault.accounts()] == [
        (HOUSE, DEPOSIT - 500_000),
        (ALICE, DEPOSIT - 500_000),
    ]
    assert [(one.holder, one.before) for one in await vault.position_changes()] == [
        (1, 100),
        (2, -100),
    ]
    await vault.report_inbox_entry(4, EntryKind.DEPOSITED, 2, ALICE, bytes(32), bytes(32))
    (replica_record,) = await vault.replicas()
    assert [one.entry for one in await vault.reported_entries(replica_record.key)] == [4]
    silent_at_ns = await vault.silent_at_ns()
    assert (await vault.report_progress(1, 1, 1)).result == 1
    assert await vault.silent_at_ns() > silent_at_ns > 0
    assert await vault.batch(1) is not None  # The last one stays.
    assert await vault.batch(2) is None


async def peek(operator: Client) -> None:
    """Check that a trader may read the vault's state but not its accounts."""
    assert await operator.vault.state() is not None
    with pytest.raises(QueryRefusedError) as refused:
        await operator.vault.accounts()
    assert refused.value.reason == Refusal.NOT_PERMITTED


@pytest.mark.parametrize("answer_bytes", [GatewayLimits().answer_bytes, 1_024])
def test_client_reports_deposits_and_signs_and_confirms_a_settlement_batch(
    answer_bytes: int,
) -> None:
    async def body() -> None:
        limits = GatewayLimits(answer_bytes=answer_bytes)
        async with asyncio.timeout(60), single_node(limits=limits) as node:
            await with_client(node, OPERATOR, bind)
            await with_client(node, REPLICA, deposit)
            await with_client(node, OPERATOR, trade)
            await with_client(node, REPLICA, settle)
            async with Client([("127.0.0.1", node.port)], OPERATOR) as operator:
                await operator.admin.grant_key(Role.TRADER, bytes(TRADERS[0].verify_key), 2)
            await with_client(node, TRADERS[0], peek)
            await RawClient.close_all()

    asyncio.run(body())
