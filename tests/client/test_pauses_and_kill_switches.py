"""An owner can query the pauses and kill switches that affect its account."""

import pytest

from quorumbook.client import QueryRefusedError
from quorumbook.node.domain.terms import PauseLevel, PauseScope, Scope
from tests.client.test_client import client_of, with_nodes
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode

pytestmark = pytest.mark.integration


@with_nodes
async def test_owner_sees_only_the_pauses_and_kill_switches_that_affect_it(
    nodes: list[SingleNode],
) -> None:
    async with (
        client_of(nodes, OPERATOR) as operator,
        client_of(nodes, TRADERS[0]) as first,
        client_of(nodes, TRADERS[1]) as second,
    ):
        await operator.admin.pause(PauseScope.ACCOUNT, PauseLevel.POST_ONLY, 1)
        await operator.admin.pause(PauseScope.MARKET, PauseLevel.CANCEL_ONLY, 1)
        await operator.accounts.activate_kill_switch(Scope.ACCOUNT, 2)
        keys = await second.queries.keys()
        await operator.accounts.activate_kill_switch(Scope.KEY, keys[0].number)

        pauses = [(one.scope, one.subject) for one in await first.queries.pauses()]
        assert pauses == [(PauseScope.MARKET, 1), (PauseScope.ACCOUNT, 1)]
        assert [one.scope for one in await second.queries.pauses()] == [PauseScope.MARKET]
        assert await first.queries.kill_switches() == []
        assert [one.scope for one in await second.queries.kill_switches()] == [
            Scope.KEY,
            Scope.ACCOUNT,
        ]
        assert len(await operator.queries.kill_switches()) == 2
        for account in (0, 2):
            with pytest.raises(QueryRefusedError):
                await first.queries.kill_switches(account)
