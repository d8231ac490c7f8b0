"""Lets an owner's login act in the place of an agent, for example to sell its shares."""

from dataclasses import replace
from typing import Final

from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Caller, require_wallet
from quorumbook.cluster.services.web.transport.http.problems import not_found

AGENT_HEADER: Final = b"x-agent"


async def as_agent(services: Services, owner: Caller, slot: bytes) -> Caller:
    """Return a wallet's login with only the rights of its agent's key. Raises Problem, ClientError.

    That adds no right, because the login could make such a key.
    """
    require_wallet(owner)
    queries = services.exchange.client.queries
    for one in await queries.approvals(owner.account) if owner.account else ():
        if one.has_own_account and one.broker == services.broker and b"%d" % one.slot == slot:
            return replace(owner, account=one.account, slot=one.slot)
    raise not_found("agent")
