"""`quorumbook play`: grants, invitations and seasons of an exchange with play money."""

import asyncio
from pathlib import Path
from typing import Final

import click

from quorumbook.client import ClientError
from quorumbook.client.history.location import history_address
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.cli.commands import play_webhook
from quorumbook.cluster.cli.commands.history.recorder import node_options
from quorumbook.cluster.cli.commands.options.addresses import metrics_option
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.durations import Seconds
from quorumbook.cluster.cli.commands.options.key_options import role_key_option
from quorumbook.cluster.cli.commands.options.web_settings import web_settings_option
from quorumbook.cluster.cli.commands.play_members import (
    AMOUNT,
    COMMANDS,
    await_granter,
    play_transaction,
    site_origin,
)
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.operations.deploy.play import key_file, terms_text
from quorumbook.cluster.runtime.catalogue import play_tables, seasons
from quorumbook.cluster.runtime.catalogue.moderation_tables import FOUNDER
from quorumbook.cluster.runtime.catalogue.play_tables import Invitation
from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.parsing.joiners import without_joiners
from quorumbook.cluster.services.web.users.members.changes import start_season

_YEAR_SECONDS: Final = 366 * 86_400


@click.group("play", short_help="grants, invitations and seasons of play money")
def command() -> None:
    """Manage an exchange that `quorumbook up --play` has started.

    Example: quorumbook play invite --places 30
    """


for _one in (*COMMANDS, play_webhook.command):
    command.add_command(_one)


def _time(ms: int) -> str:
    return at_text(ms * 1_000_000) if ms else "-"


def _end(invitation: Invitation) -> str:
    return "ended" if invitation.has_ended else _time(invitation.expires_at)


@command.command("show", short_help="show the grant, the invitations and the seasons")
@web_settings_option
@data_option
@prints_result
def show(*, data: Path) -> Result:
    """Show the grant, who may join and how many have, the invitations and the seasons.

    Example: quorumbook play show
    """
    with play_transaction(data) as (currency, transaction):
        settings = play_tables.read_settings(transaction)
        joined, waiting = play_tables.count_users(transaction)
        invitations = play_tables.all_invitations(transaction)
        periods = seasons.all_seasons(transaction)
    record = {
        "currency": currency,
        **settings._asdict(),
        "users": joined,
        "waiting": waiting,
        "invitations": [one._asdict() for one in invitations],
        "seasons": [one._asdict() for one in periods],
    }
    codes = [(one.code, one.used, one.places, _end(one), one.label) for one in invitations]
    times = [(one.name, _time(one.began_at), _time(one.ended_at)) for one in periods]
    tables = (
        Table(("code", "used", "places", "ends", "label"), codes, "invitations"),
        Table(("name", "began", "ended"), times, "seasons"),
    )
    users = f"users: {joined:,}; waiting for their grant: {waiting:,}"
    return Result(
        record, terms_text(settings, currency), users, *(one for one in tables if one.rows)
    )


@command.command("set", short_help="change the grant, or who may join")
@click.option("--grant", type=AMOUNT, help="What each user who joins from now on gets.")
@click.option(
    "--invitation-only/--everybody",
    default=None,
    help="Whether a new user needs an invitation. A new exchange admits everybody.",
)
@web_settings_option
@data_option
@prints_result
def change(*, grant: int | None, invitation_only: bool | None, data: Path) -> Result:
    """Change the grant, or who may join. Those who have joined are not affected.

    Example: quorumbook play set --grant 500
    """
    if grant == 0:
        raise click.UsageError("--grant must be above 0")
    if grant is None and invitation_only is None:
        raise click.UsageError("give --grant, --invitation-only or --everybody")
    with play_transaction(data) as (currency, transaction):
        now = play_tables.change_settings(transaction, grant=grant, invitation_only=invitation_only)
    return Result(now._asdict(), terms_text(now, currency))


@command.command("invite", short_help="print links with which people can join")
@click.option(
    "--places",
    type=click.IntRange(1, 100_000),
    default=1,
    show_default=True,
    help="How many wallets can join with each link.",
)
@click.option(
    "--links",
    type=click.IntRange(1, 10_000),
    default=1,
    show_default=True,
    help="How many links to make.",
)
@click.option(
    "--lasts",
    type=Seconds(1, _YEAR_SECONDS),
    help="How long they work, like 7d.  [default: always]",
)
@click.option("--label", default="", help="A note that says whom they are for.")
@web_settings_option
@data_option
@prints_result
def invite(*, places: int, links: int, lasts: int | None, label: str, data: Path) -> Result:
    """Print links with invitation codes, one a line. From now on, every new user needs one.

    Example: quorumbook play invite --links 30 --lasts 7d --label "Class of May"
    """
    if not without_joiners(label).isprintable():
        raise click.UsageError("--label has a character that cannot be seen")
    ends = now_ms() + lasts * 1_000 if lasts else 0
    with play_transaction(data) as (_, transaction):
        play_tables.change_settings(transaction, invitation_only=True)
        codes = [play_tables.add_invitation(transaction, label, places, ends) for _ in range(links)]
    origin = site_origin(data)
    addresses = [f"{origin}/?invitation={code}" for code in codes]
    return Result({"codes": codes, "links": addresses}, *addresses)


@command.command("revoke", short_help="end an invitation")
@click.argument("code")
@web_settings_option
@data_option
@prints_result
def revoke(code: str, *, data: Path) -> Result:
    """End the invitation with CODE, which may be its link. Those who have used it stay.

    Example: quorumbook play revoke 7K3QD-M9XWA
    """
    with play_transaction(data) as (_, transaction):
        found = play_tables.find_invitation(transaction, code)
        if found is None:
            raise DeploymentError(f"there is no invitation {code!r}: see `quorumbook play show`")
        play_tables.end_invitation(transaction, found.code)
    text = f"{found.code} has ended; places used: {found.used:,} of {found.places:,}"
    return Result({"code": found.code, "used": found.used}, text)


@command.command("season", short_help="begin or end a season of the leaderboard")
@click.argument("name", required=False)
@click.option("--end", is_flag=True, help="End the season, and begin no other.")
@click.option(
    "--top-up", is_flag=True, help="Raise each member to the grant, counting cash and shares."
)
@web_settings_option
@data_option
@prints_result
def season(name: str | None, *, end: bool, top_up: bool, data: Path) -> Result:
    """Begin the season NAME now, and end the one before. Balances and shares stay.

    Example: quorumbook play season "Spring 2027"
    """
    if end == (name is not None):
        raise click.UsageError("give the name of a new season, or --end")
    if end and top_up:
        raise click.UsageError("--top-up belongs to a new season")
    with play_transaction(data) as (_, transaction):
        if name is None:
            found = seasons.end_season(transaction)
            return Result(found._asdict(), f"the season {found.name} has ended")
        request = start_season(transaction, FOUNDER, name, top_up=top_up)
        found = seasons.all_seasons(transaction)[0]
    begun = f"the season {found.name} has begun"
    if not top_up:
        return Result(found._asdict(), begun)
    state, text = await_granter(data, request, "every member has at least the grant")
    return Result({**found._asdict(), "top_up": state}, begun, f"top-up: {text}")


@command.command("run", short_help="give new users their grants until stopped")
@role_key_option(help="An operator's key. By default granter/granter.key in --data.")
@node_options
@metrics_option
@data_option
@json_option
def run(
    *,
    key: Path | None,
    nodes: tuple[Address, ...],
    authorities: Path | None,
    metrics: Address | None,
    data: Path,
    as_json: bool,
) -> None:
    """Run the granter: open an account for each new user, and credit the grant.

    It may be killed at any time, or started twice: everybody gets one grant. QUORUMBOOK_HISTORY
    names the database if it is not the one of the cluster in --data.

    Example: quorumbook play run --metrics 127.0.0.1:7401
    """
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.runtime.service.source import find_source
    from quorumbook.cluster.services.play.granter import run_granter

    log_to_output(as_json=as_json)
    with failures_explained(ClientError):
        exchange = find_source(data, nodes, key or key_file(data), authorities)
        asyncio.run(run_granter(exchange, history_address(data), metrics))
