"""`quorumbook group`: order groups.

They limit how much their orders fill within fifteen seconds.
"""

from pathlib import Path

import click

from quorumbook.client import Client
from quorumbook.client.record_types.records import OrderGroupRecord
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.values import NUMBER, SHARES, owner_of
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.output.console import shares
from quorumbook.node.domain.terms import OrderGroupState


@click.group("group", short_help="limit how much a group of orders fills within fifteen seconds")
def command() -> None:
    """Limit how many shares a group of orders fills within fifteen seconds.

    Add an order to a group when you place it: `quorumbook order place ... --group 1`. When the
    group reaches its limit, all its orders are cancelled and new ones are rejected until you reset
    it.

    Example: quorumbook group limit alice 1 100
    """


@command.command("limit", short_help="set a group's limit")
@click.argument("account")
@click.argument("number", type=NUMBER)
@click.argument("size", type=SHARES)
@data_option
@prints_result
def limit(account: str, number: int, size: int, *, data: Path) -> Result:
    """Let group NUMBER of ACCOUNT fill at most SIZE shares in fifteen seconds.

    The group is created if it does not exist.

    Example: quorumbook group limit alice 1 100
    """
    if not size:
        raise click.UsageError("SIZE must be above 0; `quorumbook group delete` deletes a group")
    owner = owner_of(account)
    trade(
        data,
        lambda client: client.order_groups.limit(number, size, account=owner.account),
        owner.key,
    )
    return Result(
        {"group": number, "limit_lots": size},
        f"group {number}: at most {shares(size)} shares in 15 s",
    )


@command.command("reset", short_help="let a group accept orders again")
@click.argument("account")
@click.argument("number", type=NUMBER)
@data_option
@prints_result
def reset(account: str, number: int, *, data: Path) -> Result:
    """Reset the filled amount of group NUMBER of ACCOUNT, so that it accepts orders again.

    Example: quorumbook group reset alice 1
    """
    owner = owner_of(account)
    trade(data, lambda client: client.order_groups.reset(number, account=owner.account), owner.key)
    return _say(number, "reset")


@command.command("trigger", short_help="cancel a group's orders")
@click.argument("account")
@click.argument("number", type=NUMBER)
@data_option
@prints_result
def trigger(account: str, number: int, *, data: Path) -> Result:
    """Cancel the orders of group NUMBER of ACCOUNT, and reject new ones until it is reset.

    Example: quorumbook group trigger alice 1
    """
    owner = owner_of(account)
    trade(
        data, lambda client: client.order_groups.trigger(number, account=owner.account), owner.key
    )
    return _say(number, "triggered")


@command.command("delete", short_help="delete a group and cancel its orders")
@click.argument("account")
@click.argument("number", type=NUMBER)
@data_option
@prints_result
def delete(account: str, number: int, *, data: Path) -> Result:
    """Cancel the orders of group NUMBER of ACCOUNT and delete the group.

    Example: quorumbook group delete alice 1
    """
    owner = owner_of(account)
    trade(data, lambda client: client.order_groups.delete(number, account=owner.account), owner.key)
    return _say(number, "deleted")


@command.command("list", short_help="list an account's groups")
@click.argument("account")
@data_option
@prints_result
def list_groups(account: str, *, data: Path) -> Result:
    """List the order groups of ACCOUNT and how much they have filled.

    Example: quorumbook group list alice --json
    """
    owner = owner_of(account)

    async def work(client: Client) -> tuple[list[OrderGroupRecord], int]:
        found = await client.queries.order_groups(owner.number)
        return found, (await client.queries.status(linearizable=True)).stamp_ns

    found, now_ns = read(data, work, owner.key)
    rows = [
        (one.number, OrderGroupState(one.state).name.lower(), one.filled(now_ns), one.limit)
        for one in found
    ]
    names = ("group", "state", "filled_lots", "limit_lots")
    columns = ("group", "state", "filled", "of")
    return Result(
        [dict(zip(names, row, strict=True)) for row in rows],
        Table(columns, [(*row[:2], shares(row[2]), shares(row[3])) for row in rows]),
    )


def _say(number: int, what: str) -> Result:
    return Result({"group": number, "done": what}, f"group {number}: {what}")
