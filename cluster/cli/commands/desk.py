"""`quorumbook desk`: a page on this computer from which a person runs markets, or an API."""

import sys
from contextlib import suppress
from pathlib import Path
from typing import Final

import click

from quorumbook.client import ClientError
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.cli.commands.options.addresses import metrics_option
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.office_work import at_office
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.runtime.output.console import print_json, print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError

_API_PORT: Final = 8470


@click.command("desk", short_help="open a page on this computer that runs markets")
@click.option("--no-browser", is_flag=True, help="Only print the link.")
@click.option("--api", is_flag=True, help="Serve a program on this computer instead of a page.")
@click.option(
    "--port",
    type=click.IntRange(0, 65_535),
    help=f"The API's port on 127.0.0.1; 0 takes a free one.  [default: {_API_PORT}]",
)
@metrics_option
@data_option
@json_option
def command(
    *,
    no_browser: bool,
    api: bool,
    port: int | None,
    metrics: Address | None,
    data: Path,
    as_json: bool,
) -> None:
    """Open the desk, which shows what needs a person now, and lists, changes and decides markets.

    It is for market staff and operators. This process keeps your key, and signs only what the page
    has shown you. Only this computer can reach it, by a link that works once. Ctrl-C closes it.

    With --api, your admin service takes the same steps by HTTP, with the token in the file
    desk-api.token. That needs a key of staff. It gives only first signatures, and people confirm.

    Example: quorumbook desk
    """
    if not api and (port is not None or metrics):
        raise click.UsageError("--port and --metrics need --api")
    if api and no_browser:
        raise click.UsageError("--api opens no browser")
    if api:
        _serve_api(data.absolute(), _API_PORT if port is None else port, metrics, as_json=as_json)
    else:
        _serve_page(data, no_browser=no_browser, as_json=as_json)


def _serve_api(data: Path, port: int, metrics: Address | None, *, as_json: bool) -> None:
    from quorumbook.cluster.cli.desk.api.running import serve_api
    from quorumbook.cluster.runtime.service.logs import log_to_output

    def announce(url: str, token_file: Path) -> None:
        if as_json:
            print_json({"url": url, "token_file": str(token_file)})
        else:
            print_lines(f"The API is at {url}/openapi.json, and its token is in {token_file}")
        sys.stdout.flush()

    log_to_output(as_json=as_json)
    at_office(data, lambda office: serve_api(office, data, announce, port, metrics))


def _serve_page(data: Path, *, no_browser: bool, as_json: bool) -> None:
    from quorumbook.cluster.cli.desk.serving import serve
    from quorumbook.cluster.operations.deploy.maker import ensure_maker

    def announce(link: str) -> None:
        if as_json:
            print_json({"link": link})
        else:
            print_lines(
                "Your desk is at this link, which works once, within ten minutes:",
                f"  {link}",
                "Whoever opens it signs with your key. Ctrl-C closes the desk.",
            )

    folder = data.absolute()
    try:
        for line in ensure_maker(folder):
            print_lines(line, err=True)
    except (DeploymentError, ClientError) as error:  # A dispute must not wait for the maker.
        print_lines(f"warning: the market maker does not run: {error}", err=True)
    with suppress(KeyboardInterrupt):
        at_office(
            data, lambda office: serve(office, folder, announce, opens_browser=not no_browser)
        )
