"""The options with which `up` starts a public exchange with play money."""

from typing import Final

import click

from quorumbook.cluster.operations.public_file.placement import checked_url
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.play_money import DEFAULT_CURRENCY, read_currency


def _currency(_: click.Context, __: click.Parameter, written: str | None) -> str | None:
    try:
        return written and read_currency(written)
    except ValueError as error:
        raise click.BadParameter(str(error)) from error


def _url(_: click.Context, __: click.Parameter, written: str) -> str:
    try:
        return written and checked_url(written)
    except DeploymentError as error:
        raise click.BadParameter(str(error)) from error


play_option: Final = click.option(
    "--play",
    is_flag=False,
    flag_value="",
    metavar="[CURRENCY]",
    callback=_currency,
    help="For a new cluster: permanently use play money with this name and no chain. Each new user "
    f"gets a grant. It implies --web.  [default: {DEFAULT_CURRENCY}]",
)
url_option: Final = click.option(
    "--url",
    default="",
    callback=_url,
    help="The address that people open, like https://play.example, at a reverse proxy on this "
    "machine. Implies --web.",
)
