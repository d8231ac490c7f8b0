"""The commands of `quorumbook risk` for agents: keys that trade within a budget."""

from pathlib import Path
from typing import Any, Final

import click

from quorumbook.client import Client
from quorumbook.client.commands.accounts import Budget
from quorumbook.client.record_types.key_records import KeyRecord
from quorumbook.client.record_types.owner_records import AgentRecord
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.durations import Seconds
from quorumbook.cluster.cli.commands.options.market_names import MARKET_OR_ALL
from quorumbook.cluster.cli.commands.options.subjects import public_key
from quorumbook.cluster.cli.commands.options.timestamps import TIME_OR_NEVER
from quorumbook.cluster.cli.commands.options.values import NUMBER, USDC, owner_of
from quorumbook.cluster.cli.commands.reporting.output_options import wide_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.node.domain.commands import EVENT_ENTRY
from quorumbook.node.domain.terms import TimeInForce
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

KINDS: Final = {kind.name.lower().replace("_", "-"): kind for kind in TimeInForce}
_ENTRIES_MAX: Final = 8
_CHOICE: Final = click.Choice(list(KINDS))


@click.command("agent", short_help="create an agent or change its budget")
@click.argument("account")
@click.argument("key")
@click.option("--order-value", type=USDC, help="Largest order, in USDC.")
@click.option("--spend", type=USDC, help="Most that it may spend within any window, in USDC.")
@click.option(
    "--window",
    type=Seconds(1),
    help="Length of the window: seconds, or like 6h. A new agent has one day.",
)
@click.option("--exposure", type=USDC, help="Most that its open orders may lock, in USDC.")
@click.option("--rate", type=click.IntRange(1), help="Orders per second. A new agent has 1,000.")
@click.option("--expires", type=TIME_OR_NEVER, help="When the agent expires, or `never`.")
@click.option("--type", "types", type=_CHOICE, multiple=True, help="Order types that it may use.")
@click.option(
    "--market",
    "markets",
    type=MARKET_OR_ALL,
    multiple=True,
    help="Markets in which it may trade; 0 means all.",
)
@click.option(
    "--event", "events", type=NUMBER, multiple=True, help="Events in whose markets it may trade."
)
@data_option
@prints_result
def set_agent(account: str, key: str, *, data: Path, **chosen: Any) -> Result:  # noqa: ANN401 - the options above
    """Let KEY trade for ACCOUNT within a budget, or change that budget.

    The venue enforces the budget. KEY is the name of a key in the cluster's folder, or the 64
    hexadecimal digits of a public key.

    A new agent has no limits except the ones you set. For an existing agent, options that you leave
    out keep their values. --type, --market and --event can be repeated; together they list
    everything that is allowed.

    Example: quorumbook risk agent alice $(cat agent.pub) --spend 50 --market 1 --market 2
    """
    owner, public = owner_of(account), public_key(data, key)
    changes = changes_of(**chosen)

    async def work(client: Client) -> tuple[int, Budget]:
        budget = (await budget_of(client, owner.number, public))._replace(**changes)
        reply = await client.accounts.set_agent(public, budget, account=owner.account)
        return reply.result, budget

    number, budget = trade(data, work, owner.key)
    return Result({"key": number, **budget._asdict()}, f"key {number} may trade for {account}")


@click.command("revoke", short_help="revoke an agent permanently")
@click.argument("account")
@click.argument("key")
@data_option
@prints_result
def revoke_agent(account: str, key: str, *, data: Path) -> Result:
    """Revoke an agent of ACCOUNT permanently. Its open orders stay.

    KEY is the name of a key in the cluster's folder, or the 64 hexadecimal digits of a public key.

    Example: quorumbook risk revoke alice $(cat agent.pub)
    """
    owner, public = owner_of(account), public_key(data, key)
    reply = trade(
        data,
        lambda client: client.accounts.revoke_agent(public, account=owner.account),
        owner.key,
    )
    return Result(
        {"key": reply.result, "revoked": True, "log_index": reply.log_index},
        f"key {reply.result} is revoked as of log index {reply.log_index}",
    )


@click.command("agents", short_help="list an account's agents")
@click.argument("account")
@wide_option
@data_option
@prints_result
def list_agents(account: str, *, data: Path) -> Result:
    """List the agents of ACCOUNT: their limits, what they have spent, and when they expire.

    Example: quorumbook risk agents alice
    """
    owner = owner_of(account)

    async def work(client: Client) -> tuple[list[AgentRecord], dict[int, KeyRecord], int]:
        agents = await client.queries.agents(owner.number)
        known = {key.number: key for key in await client.queries.keys(owner.number)}
        return agents, known, (await client.queries.status(linearizable=True)).stamp_ns

    agents, known, now_ns = read(data, work, owner.key)
    rows = [_as_dict(one, known[one.key], now_ns) for one in agents]
    columns = (
        *("key", "state", "ends", "an order", "spends", "filled", "within s", "locks", "a second"),
        *("types", "where", "public key"),
    )
    return Result(rows, Table(columns, map(_as_row, rows)))


COMMANDS: Final = (set_agent, list_agents, revoke_agent)


async def budget_of(client: Client, account: int, public: bytes) -> Budget:
    """Return an agent's current budget; a budget without limits if the key is no agent yet."""
    numbers = {key.number for key in await client.queries.keys(account) if key.public_key == public}
    for one in await client.queries.agents(account):
        if one.key in numbers:
            return Budget._make(getattr(one, name) for name in Budget._fields)
    return Budget()


def _as_dict(agent: AgentRecord, key: KeyRecord, now_ns: int) -> dict[str, Any]:
    state = "expired" if agent.expiry_ns <= now_ns else "active"
    return {
        "key": agent.key,
        "public_key": key.public_key.hex(),
        "state": "revoked" if key.revoked else state,
        "ends": "never" if agent.expiry_ns == Budget().expiry_ns else at_text(agent.expiry_ns),
        "order_value": agent.order_value,
        "spend": agent.spend,
        "spent": agent.spent(now_ns),
        "window_ns": agent.window_ns,
        "exposure": agent.exposure,
        "rate": agent.rate,
        "types": [name for name, kind in KINDS.items() if agent.times_in_force >> kind & 1],
        "markets": [one for one in agent.allowed if not one & EVENT_ENTRY],
        "events": [one & ~EVENT_ENTRY for one in agent.allowed if one & EVENT_ENTRY],
    }


def _as_row(agent: dict[str, Any]) -> tuple[object, ...]:
    """Return an agent as a row of the table; `any` means no limit."""
    most = Budget()
    amounts = {name: usdc(agent[name]) for name in ("order_value", "spend", "exposure")}
    for name in amounts:
        if agent[name] == getattr(most, name):
            amounts[name] = "any"
    where = [*agent["markets"], *(f"event {one}" for one in agent["events"])]
    return (
        agent["key"],
        agent["state"],
        agent["ends"],
        amounts["order_value"],
        amounts["spend"],
        usdc(agent["spent"]),
        agent["window_ns"] // NANOSECONDS_PER_SECOND,  # Rounds down.
        amounts["exposure"],
        agent["rate"],
        "any" if len(agent["types"]) == len(KINDS) else " ".join(agent["types"]),
        ", ".join(map(str, where)) or "any",
        agent["public_key"],
    )


def changes_of(
    *,
    window: int | None,
    expires: int | None,
    types: tuple[str, ...],
    markets: tuple[int, ...],
    events: tuple[int, ...],
    **amounts: int | None,
) -> dict[str, Any]:
    """Return the budget fields that the options set; a usage error if a list is too long."""
    changes: dict[str, Any] = {name: one for name, one in amounts.items() if one is not None}
    if window is not None:
        changes["window_ns"] = window * NANOSECONDS_PER_SECOND
    if expires is not None:
        changes["expiry_ns"] = expires or Budget().expiry_ns
    if types:
        changes["times_in_force"] = sum(1 << KINDS[one] for one in set(types))
    if markets or events:
        allowed = (*markets, *(event | EVENT_ENTRY for event in events))
        if len(allowed) > _ENTRIES_MAX or (0 in allowed and len(allowed) > 1):
            raise click.UsageError(f"give at most {_ENTRIES_MAX} markets and events, or --market 0")
        changes["allowed"] = tuple(one for one in allowed if one)
    return changes
