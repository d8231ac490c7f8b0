"""`quorumbook agent`: AI agents that trade within a budget."""

import time
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

import click

from quorumbook.client import ClientError
from quorumbook.client.agent import start
from quorumbook.client.agent.entries import instructions, mcp_servers
from quorumbook.client.approvals import ApprovalTerms
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.subjects import account_number
from quorumbook.cluster.cli.commands.options.values import USDC, owner_of
from quorumbook.cluster.cli.commands.reporting.currency import currency, money
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option, wide_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.node.domain.units import MAX_SUPPLY

if TYPE_CHECKING:
    from quorumbook.cluster.operations.agents import Agent, AgentReport, Owner

TURNOVER: Final = 5
"""The default budget, as a multiple of the agent's cash."""
_NAME_MAX: Final = 64
_REFUSALS_SHOWN: Final = 10
_real_money_option = click.option("--real-money", is_flag=True, help=start.REAL_MONEY_HELP)
_confirm_option = click.option("--confirm", is_flag=True, help=start.CONFIRM_HELP)


@click.group("agent", short_help="let AI agents trade within a budget")
def command() -> None:
    """Create, watch and stop AI agents, and serve their tools over MCP.

    Example: quorumbook agent create alice scout --spend 50 --hours 24
    """


@command.command("serve", short_help="run the MCP server")
@click.option("--url", help=start.URL_HELP)
@click.option("--http", metavar="[HOST:]PORT", help=start.HTTP_HELP)
@click.option("--allow-origin", "origins", metavar="ORIGIN", multiple=True, help=start.ORIGIN_HELP)
@_real_money_option
@_confirm_option
@json_option
def serve(
    url: str | None,
    http: str | None,
    *,
    origins: tuple[str, ...],
    real_money: bool,
    confirm: bool,
    as_json: bool,
) -> None:
    """Serve an agent's tools over MCP. It talks only to the web API.

    The agent's key is in QUORUMBOOK_AGENT_KEY. With --http, each client sends its key as a bearer
    token.

    Example: quorumbook agent serve --http 7600
    """
    run = partial(start.serve, url, http, real_money=real_money, confirm=confirm, origins=origins)
    with failures_explained(start.StartError):
        if as_json and http:  # Without --http, standard output is the protocol's.
            import structlog

            from quorumbook.cluster.runtime.service.logs import log_to_output

            log_to_output(as_json=True, takes_root=True)
            log = structlog.get_logger()
            run(announce=lambda at, own: log.info("agent_started", exchange=at, url=own))
        else:
            run()


@command.command("create", short_help="give an agent a subaccount, a budget and a key")
@click.argument("account")
@click.argument("name")
@click.option("--spend", type=USDC, required=True, help="USDC that it gets, and can lose at most.")
@click.option(
    "--hours",
    type=click.FloatRange(0.01, 24 * 366),
    default=24,
    show_default=True,
    help="When it ends, and its cash returns.",
)
@click.option(
    "--budget", type=USDC, help="USDC that it may buy for in a day. Default: 5 x --spend."
)
@click.option("--largest-order", type=USDC, help="USDC that one purchase may cost.")
@click.option(
    "--wallet",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="File with the owner's wallet key. Default: the one that `account create` has made.",
)
@_real_money_option
@_confirm_option
@data_option
@prints_result
def create(
    account: str,
    name: str,
    *,
    spend: int,
    hours: float,
    budget: int | None,
    largest_order: int | None,
    wallet: Path | None,
    real_money: bool,
    confirm: bool,
    data: Path,
) -> Result:
    """Create the agent NAME for ACCOUNT, and print what to paste into an MCP client.

    One approval opens its subaccount and moves --spend there. The key is shown once.

    The NAME of an agent that has ended starts it again, with its shares and a new key.

    Example: quorumbook agent create alice scout --spend 50 --hours 24
    """
    from quorumbook.cluster.operations.agents import create_agent, web_address
    from quorumbook.cluster.operations.deploy.web import broker_public_key

    if not 0 < len(name) <= _NAME_MAX or not name.isprintable() or name.strip().isdecimal():
        raise click.BadParameter(
            f"use 1 to {_NAME_MAX} characters, not only digits", param_hint="NAME"
        )
    if 0 in {spend, budget, largest_order}:
        raise click.UsageError("--spend, --budget and --largest-order must be above 0")
    own_wallet = data / "chain" / f"{account}.key"
    wallet = wallet or (own_wallet if own_wallet.is_file() else None)
    if wallet is None and owner_of(account).account:
        raise click.UsageError("only the owner approves an agent: name its key, or add --wallet")
    with failures_explained(ClientError, ValueError):
        url = web_address(data)
        terms = ApprovalTerms(
            broker_public_key(data),
            spend=budget or min(TURNOVER * spend, MAX_SUPPLY),
            expiry_ns=time.time_ns() + round(hours * 3_600) * 10**9,
            order_value=largest_order or MAX_SUPPLY,
            has_own_account=True,
            amount=spend,
        )
        key = create_agent(data, _owner(data, account), name, terms, wallet)
    servers = mcp_servers(url, key, real_money=real_money, confirm=confirm)
    return Result(
        {"mcpServers": servers},
        f"{name} has {money(spend)}, and may buy for {money(terms.spend)} a day.",
        f"It ends {at_text(terms.expiry_ns)}. Its key is shown only this once.",
        "",
        *instructions(servers),
    )


@command.command("report", short_help="show agents' results and refused attempts")
@click.argument("account")
@click.argument("name", required=False)
@wide_option
@data_option
@prints_result
def report(account: str, name: str | None, *, data: Path) -> Result:
    """Show the result, the budget and the refused attempts of ACCOUNT's agents, or of NAME.

    The result counts shares as what other owners bid for them, or as what a proposed result pays.

    Example: quorumbook agent report alice
    """
    from quorumbook.cluster.operations.agents import reports_on
    from quorumbook.cluster.services.web.views.amounts import shares_text

    with failures_explained(ClientError, ValueError):
        owner = _owner(data, account)
        records = [*map(_record, reports_on(data, owner, _named(data, owner, name)))]
    columns = ("agent", "state", "result", "cash", "in shares", "budget left", "ends")
    amounts = ("result", "cash", "positions_value", "remaining")
    rows = [
        (one["name"], one["state"], *(usdc(one[key]) for key in amounts), at_text(one["ends_ns"]))
        for one in records
    ]
    text = [Table(columns, rows, f"amounts in {currency()}"), *map(_refusals, records)]
    if not records:
        return Result({"agents": []}, f"{account} has no agents")
    notes = [
        f"{one['name']}: nobody else bids for {shares_text(one['lots_without_bid'])} of its "
        "shares now, so they count as 0"
        for one in records
        if one["lots_without_bid"]
    ]
    return Result({"agents": records}, text[0], *notes, *(one for one in text[1:] if one.rows))


@command.command("stop", short_help="end an agent, and return its cash")
@click.argument("account")
@click.argument("name")
@data_option
@prints_result
def stop(account: str, name: str, *, data: Path) -> Result:
    """End the agent NAME of ACCOUNT. Its orders are cancelled, and its cash returns.

    Its shares stay in its subaccount, and their payout returns when their markets resolve.
    To have it sell them, start it again with `agent create`.

    Example: quorumbook agent stop alice scout
    """
    from quorumbook.cluster.operations.agents import stop_agent

    with failures_explained(ClientError, ValueError):
        owner = _owner(data, account)
        for agent in _named(data, owner, name):
            stop_agent(data, owner, agent)
    return Result({"stopped": name}, f"{name} has ended, and its cash returns to {account}")


def _owner(data: Path, account: str) -> Owner:
    from quorumbook.cluster.operations.agents import Owner

    return Owner(account_number(data, account), owner_of(account).key)


def _named(data: Path, owner: Owner, name: str | None) -> list[Agent]:
    from quorumbook.cluster.operations.agents import agents_of

    agents = agents_of(data, owner)
    found = [one for one in agents if name in {None, one.name, str(one.approval.slot)}]
    if name is not None and not found:
        known = ", ".join(dict.fromkeys(one.name for one in agents)) or "none"
        raise click.ClickException(f"there is no agent {name!r}; the account has: {known}")
    return found


def _record(found: AgentReport) -> dict[str, Any]:
    approval = found.agent.approval
    return {
        "name": found.agent.name,
        "slot": approval.slot,
        "account": approval.account,
        "state": "ended" if approval.has_ended else "active",
        "result": found.result,
        "deposited": approval.deposited,
        "returned": approval.returned,
        "cash": found.cash,
        "positions_value": found.positions_value,
        "lots_without_bid": found.lots_without_bid,
        "budget": approval.spend,
        "remaining": approval.remaining,
        "ends_ns": approval.expiry_ns,
        "refusals": [
            {
                "at_ns": one.at * 10**6,
                "action": one.action,
                "code": one.code,
                "message": one.message,
            }
            for one in found.refusals
        ],
    }


def _refusals(record: dict[str, Any]) -> Table:
    newest = record["refusals"][:_REFUSALS_SHOWN]
    rows = [(at_text(one["at_ns"]), one["action"], one["message"]) for one in newest]
    title = f"{record['name']}: the last {len(rows)} of {len(record['refusals'])} refused attempts"
    return Table(("when", "it tried to", "why it was refused"), rows, title)
