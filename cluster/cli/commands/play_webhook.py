"""`quorumbook play webhook`: where new questions and results are posted."""

import re
import sys
from contextlib import closing
from pathlib import Path

import click

from quorumbook.client import ClientError
from quorumbook.client.history.database import open_database
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.questions import ask_hidden
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.deploy.play import currency_of
from quorumbook.cluster.runtime.catalogue.migrations import migrate
from quorumbook.cluster.runtime.catalogue.webhook import read_webhook, set_webhook
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.web.settings.web_settings import origin_of
from quorumbook.cluster.services.web.users.installation import find_installation, find_settings


@click.command("webhook", short_help="post questions and results to Discord or Slack")
@click.option("--set", "sets", is_flag=True, help="Ask for the address, or read standard input.")
@click.option("--off", is_flag=True, help="Post nothing any more.")
@data_option
@prints_result
def command(*, sets: bool, off: bool, data: Path) -> Result:
    """Post new questions and results to a webhook. Without an option, show its state.

    The address is a secret, so it is no argument: paste it when asked, or add `< FILE`.

    Messages have Slack's format if the path begins with /services/ or /hooks/, else Discord's.

    Example: quorumbook play webhook --off
    """
    if sets and off:
        raise click.UsageError("give either --set or --off")
    with failures_explained(ClientError, ValueError):
        settings = find_settings(data)
        if settings is None or not currency_of(data):
            raise DeploymentError("a webhook needs play money, and the settings of a web process")
        url = _read_address() if sets else ""
        with closing(open_database(find_installation(data).database, create=False)) as database:
            migrate(database, until="web_moderation")
            with database.transaction() as transaction:
                if url or off:
                    set_webhook(transaction, url, origin_of(settings.url))
                found = read_webhook(transaction)
                host, trouble = (found.host, found.trouble) if found else ("", "")
    state = f"the granter posts to {host}" if host else "there is no webhook"
    return Result({"host": host or None, "trouble": trouble or None}, trouble or state)


def _read_address() -> str:
    if sys.stdin.isatty():
        written = ask_hidden("Address of the webhook (hidden)")
    else:
        written = sys.stdin.read()
    url = written.removeprefix("\ufeff").strip()
    if not re.fullmatch(r"https?://[^\s/]+/\S*", url):
        raise click.UsageError("give one address that begins with https://")
    return url
