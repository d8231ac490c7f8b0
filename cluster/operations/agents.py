"""AI agents of an owner on this machine: each is an approval with a subaccount and an API key."""

import secrets
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from quorumbook.client import Client
from quorumbook.client.approvals import ApprovalTerms
from quorumbook.client.history.database import DatabaseError
from quorumbook.client.pipelining import each, together
from quorumbook.client.record_types.owner_records import ApprovalRecord
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import cluster_id_of, read, trade
from quorumbook.cluster.services.settlement.procedures.wallet_registration import approve
from quorumbook.cluster.services.web.api.administration import (
    create_key,
    key_label,
    list_keys,
    refusals_of,
    requires_signatures,
    revoke_named,
)
from quorumbook.cluster.services.web.api.serving.operations import Access
from quorumbook.cluster.services.web.exchange.venue.account_worth import Worth, worth_of
from quorumbook.cluster.services.web.exchange.venue.owners import owner_text
from quorumbook.cluster.services.web.settings.processes import find_web
from quorumbook.cluster.services.web.users.installation import existing_server_key
from quorumbook.cluster.services.web.users.login.refusals import RefusedAttempt
from quorumbook.node.domain.commands import MAX_SLOT


class Owner(NamedTuple):
    """An account, and the name of the key with which the command line acts for it."""

    account: int
    key: str


class Agent(NamedTuple):
    """An agent whose creation was interrupted has no API key, and its slot as its name."""

    name: str
    approval: ApprovalRecord


class AgentReport(NamedTuple):
    """What an agent has, in micro-USDC, and what it has tried in vain."""

    agent: Agent
    cash: int
    positions_value: int
    refusals: list[RefusedAttempt]
    lots_without_bid: int = 0
    """They count as 0."""

    @property
    def result(self) -> int:
        """Its profit if it sold its shares to other owners now."""
        approval = self.agent.approval
        return self.cash + self.positions_value + approval.returned - approval.deposited


def web_address(data: Path) -> str:
    """Return where agents reach the web API. Raises DeploymentError."""
    found = [one for one in find_web(open_deployment(data).root) if one.url]
    if not found:
        way = "`quorumbook up --web` starts it"
        if open_deployment(data).is_spread:
            way = "run this command on a machine that has the settings of a web process"
        raise DeploymentError(f"agents trade through the web API: {way}")
    return max(found, key=lambda one: bool(one.process)).url


def agents_of(data: Path, owner: Owner) -> list[Agent]:
    """Return the owner's agents, the oldest first. Raises DeploymentError."""
    return [
        Agent(key_label(data, one.account, one.slot) or str(one.slot), one)
        for one in _approvals(data, owner)
        if one.has_own_account
    ]


def create_agent(
    data: Path, owner: Owner, name: str, terms: ApprovalTerms, wallet: Path | None
) -> str:
    """Approve an agent, and return its key as ID:SECRET.

    Without a wallet, the owner's key approves. Raises DeploymentError, ClientError.
    """
    if requires_signatures(data):
        raise DeploymentError(
            "commands are signed in this exchange, so only a wallet's login gives a key that "
            f"trades. No money has moved. Create the agent at {web_address(data)}/agents"
        )
    existing_server_key(data)  # Before any money moves.
    terms = terms._replace(slot=_prepare_slot(data, owner, name, terms.broker))
    if wallet is None:
        trade(data, lambda client: client.accounts.approve(terms), owner.key)
    else:
        approve(data, wallet, terms, owner.account, 0)
    place = (terms.slot, terms.broker)
    (account,) = (one.account for one in _approvals(data, owner) if (one.slot, one.broker) == place)
    try:
        key, secret = create_key(data, account, name, Access.TRADE, [], 0, terms.slot)
    except (DeploymentError, OSError, DatabaseError) as error:
        raise DeploymentError(
            f"the agent has its cash, but no key: {error}. `quorumbook agent stop {owner.account} "
            f"{terms.slot}` returns the cash"
        ) from error
    return f"{key.id}:{secret}"


def _prepare_slot(data: Path, owner: Owner, name: str, broker: bytes) -> int:
    """Return the slot of the ended agent with this name, or else a free one.

    No subaccount is ever closed, and that of an ended agent may still have shares.
    """
    earlier = [one.approval for one in agents_of(data, owner) if one.name == name]
    if not all(one.has_ended for one in earlier):
        raise DeploymentError(
            f"the agent {name!r} exists, and no money has moved. Choose another name, or end it "
            "with `quorumbook agent stop`"
        )
    ended = next((one for one in reversed(earlier) if one.broker == broker), None)
    if ended is None:
        taken = {0, *(one.slot for one in _approvals(data, owner))}
        return secrets.choice([n for n in range(MAX_SLOT + 1) if n not in taken])
    # The new approval would revive the old key, which may be why the agent was stopped.
    revoke_named(data, [one.id for one in list_keys(data, ended.account) if one.slot == ended.slot])
    return ended.slot


def stop_agent(data: Path, owner: Owner, agent: Agent) -> None:
    """End an agent's approval. Its key still reads, so that it learns why it cannot trade."""
    key, account = agent.approval.key, agent.approval.account
    trade(data, lambda client: client.accounts.end_approval(key, account=account), owner.key)


def reports_on(data: Path, owner: Owner, agents: Sequence[Agent]) -> list[AgentReport]:
    """Return each agent's money and its refused attempts. Raises DeploymentError."""
    cluster = cluster_id_of(data)

    async def ask(client: Client) -> list[tuple[Worth, str]]:
        accounts = [one.approval.account for one in agents]
        worth, records = await together(
            worth_of(client.queries, accounts), each(client.queries.account, accounts)
        )
        names = [owner_text(cluster, one.address) if one else "" for one in records]
        return [(worth[account], name) for account, name in zip(accounts, names, strict=True)]

    reports = []
    for agent, (worth, name) in zip(agents, read(data, ask, owner.key), strict=True):
        refusals = refusals_of(data, name, agent.approval.account, agent.approval.slot)
        reports.append(
            AgentReport(agent, worth.cash, worth.value, refusals, worth.lots_without_bid)
        )
    return reports


def _approvals(data: Path, owner: Owner) -> list[ApprovalRecord]:
    found = read(data, lambda client: client.queries.approvals(owner.account), owner.key)
    return sorted(found, key=lambda approval: approval.key)
