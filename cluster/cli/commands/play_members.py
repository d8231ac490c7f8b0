"""The commands of `quorumbook play` about members."""

import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Final

import click

from quorumbook.client import ClientError
from quorumbook.client.history.database import MAINTENANCE_LIMITS, Transaction, open_database
from quorumbook.cluster.cli.commands.options.amounts import Amount
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.final_steps import confirm, yes_option
from quorumbook.cluster.cli.commands.options.member_names import account_named
from quorumbook.cluster.cli.commands.options.subjects import account_record, typed_address
from quorumbook.cluster.cli.commands.options.values import is_number
from quorumbook.cluster.cli.commands.options.web_settings import web_settings_option
from quorumbook.cluster.cli.commands.reporting.currency import money
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.venue_access import read
from quorumbook.cluster.operations.deploy.play import currency_of
from quorumbook.cluster.runtime.catalogue.moderation_tables import (
    FOUNDER,
    Request,
    find_request,
    requests_about,
)
from quorumbook.cluster.runtime.catalogue.store import Store, now_ms
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.web.settings.web_settings import origin_of
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.installation import find_installation, find_settings
from quorumbook.cluster.services.web.users.members import changes, links, listing
from quorumbook.cluster.services.web.users.members.dismissal import unsettled_in
from quorumbook.cluster.services.web.users.members.partners import find_partners
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC

AMOUNT: Final = Amount("amount", MICRO_USDC_PER_USDC, changes.GIFT_MAX)
_COLUMNS: Final = ("account", "name", "role", "invitation", "cash", "profit", "trades mostly with")
_LOOK_SECONDS: Final = 0.3
_LOOKS: Final = 30


@contextmanager
def play_transaction(data: Path) -> Iterator[tuple[str, Transaction]]:
    """Yield the currency, and a transaction in the database of the web processes."""
    with _play_store(data) as (currency, store), store.database.transaction() as transaction:
        yield currency, transaction


@contextmanager
def _play_store(data: Path) -> Iterator[tuple[str, Store]]:
    with failures_explained(ClientError, ValueError, Problem):
        currency = currency_of(data)
        if not currency:
            raise DeploymentError(
                "this exchange has no play money: `quorumbook up --play` makes one in a new folder"
            )
        address = find_installation(data).database
        database = open_database(address, create=False, limits=MAINTENANCE_LIMITS)
        with closing(Store(database)) as store:
            store.migrate()
            yield currency, store


def site_origin(data: Path) -> str:
    """Return how links to the page begin."""
    settings = find_settings(data)
    return origin_of(settings.url) if settings else ""


def await_granter(data: Path, request: Request, done: str) -> tuple[str, str]:
    """Wait a little for a request; return its state, and `done` or what it waits for."""
    with _play_store(data) as (_, store):
        for _look in range(_LOOKS):
            if request.state != "waiting":
                break
            time.sleep(_LOOK_SECONDS)
            with store.database.transaction(read_only=True) as transaction:
                request = find_request(transaction, request.id) or request
    if request.state == "failed":
        raise click.ClickException(request.reason)
    why = request.reason or "`quorumbook status` shows whether the granter runs"
    waits = f"this is saved and will run by itself, so do not repeat it; it still waits: {why}"
    done = done or request.progress.get("summary", "")
    return request.state, done if request.state == "done" else waits


@click.command("members", short_help="list the members")
@click.argument("search", default="")
@click.option(
    "--limit",
    type=click.IntRange(1, 10**9),
    default=1_000,
    show_default=True,
    help="List at most so many, the newest first.",
)
@web_settings_option
@data_option
@prints_result
def members(search: str, *, limit: int, data: Path) -> Result:
    """List the members, or those whose name contains SEARCH.

    The last column names the member who had the other side of most shares in somebody's 20 largest
    fills of the last 30 days. A large part can mean that one person has both accounts.

    Example: quorumbook play members
    """
    with _play_store(data) as (_, store), store.database.transaction(read_only=True) as reading:
        found = listing.list_members(reading, search, limit=limit + 1)
        found, has_more = found[:limit], len(found) > limit
        partners = find_partners(reading, [one.account for one in found], now_ms())
    records, rows = [], []
    for one in found:
        partner = partners.get(one.account)
        shown = {"address": f"0x{one.address.hex()}", "partner": partner and partner._asdict()}
        records.append(one._asdict() | shown)
        who = (one.account, one.name or "-", one.role if one.state == "active" else one.state)
        other = f"{partner.name or partner.account} ({partner.percent}%)" if partner else "-"
        rows.append((*who, one.invitation or "-", usdc(one.cash), usdc(one.profit), other))
    more = ["there are more: raise --limit, or search"] if has_more else []
    return Result({"members": records, "more": has_more}, Table(_COLUMNS, rows, "members"), *more)


@click.command("ban", short_help="stop a member's account, and hide its name")
@click.argument("member")
@click.option("--lift", is_flag=True, help="End the ban.")
@web_settings_option
@data_option
@prints_result
def ban(member: str, *, lift: bool, data: Path) -> Result:
    """Cancel the orders of MEMBER, refuse new ones, and take the name off the leaderboard.

    MEMBER is a name, or an account's number.

    Example: quorumbook play ban Mallory
    """
    if lift:
        return _change(data, member, "unban", "may trade again")
    return _change(data, member, "ban", "is banned")


@click.command("give", short_help="give a member play money")
@click.argument("member")
@click.argument("amount", type=AMOUNT)
@web_settings_option
@data_option
@prints_result
def give(member: str, amount: int, *, data: Path) -> Result:
    """Give MEMBER an AMOUNT of play money. It does not count as profit.

    Example: quorumbook play give Alice 500
    """
    return _change(data, member, "give", f"got {money(amount)}", amount)


@click.command("take-back", short_help="take back a member's last gift")
@click.argument("member")
@web_settings_option
@data_option
@prints_result
def take_back(member: str, *, data: Path) -> Result:
    """Take back the newest gift that MEMBER still has. Repeat it for earlier gifts.

    The member's orders are cancelled if the free cash is not enough. Shares are not sold.

    Example: quorumbook play take-back Alice
    """
    target = _target(data, member)
    with play_transaction(data) as (_, transaction):
        gifts = [
            one
            for one in requests_about(transaction, f"account {target.account}", "give")
            if one.arguments["address"] == target.address.hex()
            and changes.left_of_gift(transaction, one)
        ]
        if not gifts:
            raise click.ClickException(f"account {target.account} has no gift to take back")
        request = changes.take_gift_back(transaction, FOUNDER, gifts[-1].id)
    state, text = await_granter(data, request, "")
    return Result({"account": target.account, "state": state}, text)


@click.command("forget", short_help="delete a member's name and logins permanently")
@click.argument("member")
@yes_option
@web_settings_option
@data_option
@prints_result
def forget(member: str, *, yes: bool, data: Path) -> Result:
    """Stop the account of MEMBER, end its logins and keys, and delete its name and invitation.

    The log keeps the account's address and trades, and older backups keep everything.

    Example: quorumbook play forget Alice --yes
    """
    if not yes:
        confirm([], f"Forget account {_target(data, member).account}?")
    return _change(data, member, "forget", "is forgotten; the log keeps its address and trades")


@click.command("moderator", short_help="appoint or dismiss a moderator")
@click.argument("member")
@click.option("--dismiss", is_flag=True, help="Make a moderator or founder a member again.")
@web_settings_option
@data_option
@prints_result
def moderator(member: str, *, dismiss: bool, data: Path) -> Result:
    """Let MEMBER run questions and ban members on the page.

    Example: quorumbook play moderator Alice
    """
    if dismiss:
        return _change(data, member, "dismiss", "is not a moderator")
    return _change(data, member, "appoint", "is a moderator")


@click.command("recover", short_help="print a link for a member who has lost a device")
@click.argument("member")
@web_settings_option
@data_option
@prints_result
def recover(member: str, *, data: Path) -> Result:
    """Print a link that moves the account of MEMBER to the device that opens it.

    It works once, within a day. Its use ends the member's other devices, logins and API keys.

    Example: quorumbook play recover Alice
    """
    target = _target(data, member)
    with play_transaction(data) as (_, transaction):
        path, expires_at = changes.add_recovery_link(transaction, FOUNDER, target)
    return _link(data, path, expires_at)


@click.command("founder", short_help="print a link that makes you the founder on the page")
@web_settings_option
@data_option
@prints_result
def founder(*, data: Path) -> Result:
    """Print a link that works once, within a day. Open it on your phone.

    It makes you a member who also runs questions, appoints moderators and recovers accounts.

    Example: quorumbook play founder
    """
    with play_transaction(data) as (_, transaction):
        path, expires_at = links.add_link(transaction, "founder")
    return _link(data, path, expires_at)


COMMANDS: Final = (founder, members, moderator, give, take_back, ban, recover, forget)


def _link(data: Path, path: str, expires_at: int) -> Result:
    link = site_origin(data) + path
    return Result({"link": link, "expires_at": expires_at}, link)


def _target(data: Path, member: str) -> changes.Target:
    with _play_store(data):
        named = account_named(data, member)
    if is_number(member) or typed_address(member):
        record = account_record(data, member)
        if named not in {0, record.number}:
            raise click.ClickException(
                f"{member} is also the name of account {named}: give that number, or "
                f"0x{record.address.hex()} for account {member}"
            )
    elif named:
        record = account_record(data, str(named))
    else:
        raise click.ClickException(f"no member is called {member!r}: see `quorumbook play members`")
    return changes.Target(record.number, record.address)


def _change(data: Path, member: str, change: changes.Change, done: str, amount: int = 0) -> Result:
    target = _target(data, member)
    unsettled = unsettled_in(read(data, lambda client: client.queries.markets(archived=False)))
    with play_transaction(data) as (_, transaction):
        request = changes.change_member(
            transaction, FOUNDER, change, target, unsettled, amount=amount
        )
    state, text = await_granter(data, request, f"account {target.account} {done}")
    return Result({"account": target.account, "state": state}, text)
