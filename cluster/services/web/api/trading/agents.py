"""An owner's agents: their subaccounts and their names."""

from collections.abc import Collection
from typing import NamedTuple

from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Call


class AgentNames(NamedTuple):
    """An agent is named by the label of its key. A later agent may reuse the subaccount."""

    labels: list[tuple[int, str]]
    """When each key was made, and its label, the newest first."""

    def at(self, time: int) -> str:
        """Return the name at a time in ms; "" if the subaccount never had a key."""
        earlier = (label for created_at, label in self.labels if created_at <= time)
        return next(earlier, self.labels[-1][1] if self.labels else "")


async def agent_accounts(call: Call) -> list[int]:
    """Return the caller's subaccounts. A key with a budget of its own sees none."""
    if call.caller.slot:
        return []
    family = await call.services.exchange.client.queries.subaccounts(call.account)
    return sorted(one.account for one in family if one.owner == call.account)


async def names_of(services: Services, subaccounts: Collection[int]) -> dict[int, AgentNames]:
    """Return the names of some agents, also of removed ones."""
    found = {}
    for account in subaccounts:
        keys = await services.logins.keys_of(account, with_revoked=True)
        found[account] = AgentNames([(key.created_at, key.label) for key in keys])
    return found
