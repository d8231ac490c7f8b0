"""`quorumbook web`: the web API, its keys, and its catalogue."""

import asyncio
from pathlib import Path

import click

from quorumbook.client import ClientError
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.market_names import EVENT, MARKET
from quorumbook.cluster.cli.commands.options.subjects import (
    account_at,
    account_number,
    account_record,
    payee_record,
    typed_address,
)
from quorumbook.cluster.cli.commands.options.timestamps import Timestamp
from quorumbook.cluster.cli.commands.options.values import is_number, owner_of
from quorumbook.cluster.cli.commands.options.web_settings import web_settings_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.runtime.local.deployment import holds_cluster
from quorumbook.cluster.runtime.local.own_key import chosen_file
from quorumbook.cluster.runtime.output.console import print_json, print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue import clients
from quorumbook.contracts.addresses import checksummed, parse_address
from quorumbook.node.domain.commands import MAX_SLOT


@click.group("web", short_help="run the web API; API keys and catalogue")
def command() -> None:
    """Run the web API, make API keys, and describe events.

    Example: quorumbook up --web
    """


@command.command("run", short_help="serve the web API and the trading page")
@click.option(
    "--config",
    "file",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    required=True,
    help="Settings file, as described in docs/reference/settings.md.",
)
@click.option(
    "--port",
    type=click.IntRange(1, 65_535),
    help="Replaces the port of `listen`, so that several processes can share one settings file.",
)
@json_option
def run(*, file: Path, as_json: bool, port: int | None = None) -> None:
    """Serve the API, the streams and the trading page until stopped.

    Several can run at once. One may be killed at any time: no order is lost or runs twice.

    Example: quorumbook web run --config web.toml
    """
    import uvloop
    from msgspec import structs

    from quorumbook.cluster.runtime.service.log_rotation import reopen_on_signal
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.services.web import server
    from quorumbook.cluster.services.web.settings.web_settings import load_settings

    log_to_output(as_json=as_json)
    with failures_explained(ClientError):
        settings = load_settings(file)
        if port:
            settings = structs.replace(settings, listen=str(settings.own._replace(port=port)))
        is_restored = True
        while is_restored:  # Nothing that the process knew holds in a restored cluster.
            with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
                runner.get_loop().call_soon(reopen_on_signal)
                is_restored = runner.run(server.run(settings))


@command.command("login", short_help="print an address that opens the operator's page")
@click.option("--url", default="", help="The site's address, to log in from any machine.")
@web_settings_option
@data_option
@json_option
def login(*, url: str, data: Path, as_json: bool) -> None:
    """Print an address that opens the operator's page. It works once, within ten minutes.

    With --url or `quorumbook --as KEY`, a key with the role reader or operator signs the address.
    That login only reads, and ends when the key is revoked. Otherwise this needs the web server's
    own key, and the login may also edit texts.

    Example: quorumbook web login
    """
    from quorumbook.cluster.services.web.api.administration import operator_address, reader_address

    with failures_explained(ClientError, ValueError):
        address = reader_address(data, url) if url or chosen_file(data) else operator_address(data)
    if as_json:
        print_json({"url": address})
    else:
        print_lines(address)


@command.command("backend", short_help="make the token of your own backend")
@click.argument("name")
@click.option(
    "--token-file",
    type=click.Path(dir_okay=False, path_type=Path),
    required=True,
    help="Where to write the token. A file that has one is kept.",
)
@json_option
def backend(*, name: str, token_file: Path, as_json: bool) -> None:
    """Write a backend's secret token, and print the lines that name it in the exchange's file.

    A backend has large quotas, and says where each of its users is. Run this on its server: it
    needs no exchange. The token works after `quorumbook apply`.

    Example: quorumbook web backend shop --token-file shop.token
    """
    from quorumbook.cluster.services.web.settings import backend_tokens
    from quorumbook.config.durable_files import write_new

    with failures_explained(ValueError, OSError):
        backend_tokens.check_name(name)
        if not token_file.exists():
            write_new(token_file, backend_tokens.new_token() + b"\n")
        token = token_file.read_bytes().strip()
        if not backend_tokens.is_token(token):
            raise DeploymentError(f"{token_file} has no backend's token: name a new file")
    digest = backend_tokens.hash_of(token)
    if as_json:
        print_json({"name": name, "token_file": str(token_file), "hash": digest})
    else:
        print_lines(
            f"The secret token is in {token_file}. Add this to the exchange's file, and apply it:",
            "[web]",
            f'backends.{name} = "{digest}"',
        )


@command.command("key", short_help="create an API key")
@click.argument("account")
@click.option("--label", default="", help="A note that says what the key is for.")
@click.option("--read-only", is_flag=True, help="The key can read but not trade.")
@click.option(
    "--network",
    "networks",
    multiple=True,
    help="Accept the key only from this network, e.g. 10.0.0.0/8.",
)
@click.option(
    "--expires",
    type=Timestamp(),
    default=0,
    help="When the key expires, e.g. 2027-01-01T12:00:00Z.",
)
@click.option(
    "--slot",
    type=click.IntRange(0, MAX_SLOT),
    default=0,
    help="Trade within the budget of ACCOUNT's approval in this slot.",
)
@web_settings_option
@data_option
@json_option
def key(
    account: str,
    label: str,
    networks: tuple[str, ...],
    expires: int,
    *,
    slot: int,
    read_only: bool,
    data: Path,
    as_json: bool,
) -> None:
    """Create an API key for ACCOUNT and print its id and its secret.

    The secret is stored nowhere: keep it. `quorumbook web revoke ID` revokes the key.

    Example: quorumbook web key alice
    """
    from quorumbook.cluster.services.web.api.administration import create_key
    from quorumbook.cluster.services.web.api.serving.operations import Access

    access = Access.READ if read_only else Access.TRADE
    with failures_explained(ClientError, ValueError):
        number = account_number(data, account)
        found, secret = create_key(
            data, number, label, access, networks, expires // 1_000_000, slot
        )
    if as_json:
        print_json({"id": found.id, "secret": secret, "account": number})
    else:
        print_lines(f"{found.id} {secret}")


@command.command("keys", short_help="list the API keys and logins of an account")
@click.argument("account")
@web_settings_option
@data_option
@json_option
def keys(account: str, *, data: Path, as_json: bool) -> None:
    """List the API keys and logins of ACCOUNT that have not ended, the newest first.

    ACCOUNT may be a wallet's address. The keys of its owner's subaccounts and agents are included.

    Example: quorumbook web keys alice
    """
    from quorumbook.cluster.services.web.api.administration import list_keys, list_logins
    from quorumbook.cluster.services.web.api.serving.operations import Access
    from quorumbook.cluster.services.web.users.login.tables import LOGIN_SECONDS

    with failures_explained(ClientError, ValueError):
        try:
            accounts, address = _user(data, account)
        except (ClientError, DeploymentError) as error:
            if not is_number(account):
                raise
            print_lines(f"warning: logins and agents are not listed: {error}", err=True)
            accounts, address = [int(account)], b""
        found = [one for number in accounts for one in list_keys(data, number)]
        logins = list_logins(data, address) if address else []
    rows = [
        {"id": one.id, "access": Access(one.access).name.lower(), "label": one.label}
        for one in found
    ]
    began = {one.name: one.expires_at - LOGIN_SECONDS * 1_000 for one in logins}
    if as_json:
        sessions = [
            {"id": one.name, "began_at": began[one.name], "expires_at": one.expires_at}
            for one in logins
        ]
        print_json({"keys": rows, "logins": sessions})
    else:
        lines = [f"{one['id']} {one['access']} {one['label']!r}" for one in rows]
        since = (f"{name} login since {at_text(at * 1_000_000)}" for name, at in began.items())
        print_lines(*lines or ["no API keys"], *since)


def _user(data: Path, account: str) -> tuple[list[int], bytes]:
    """Return the numbers of an account and its subaccounts, and the address of its wallet."""
    address = typed_address(account)
    if address is None and is_number(account):  # The caller decides what a failure means.
        number = owner_of(account).number
        record = clients.read(data, lambda client: client.queries.account(number))
        if record is None:
            raise click.ClickException(f"there is no account {account}")
    else:
        record = account_at(data, address) if address else account_record(data, account)
    if record is None:
        return [], address or b""
    family = clients.read(data, lambda client: client.queries.subaccounts(record.number))
    others = [one.account for one in family if one.owner == record.number]
    return [record.number, *others], record.address


@command.command("revoke", short_help="revoke API keys, and end logins")
@click.argument("ids", nargs=-1, metavar="[ID]...")
@click.option(
    "--account",
    help="Revoke all keys of this account or address and its agents, and end its logins.",
)
@click.option("--all", "is_all", is_flag=True, help="Revoke all keys, and end all logins.")
@web_settings_option
@data_option
@json_option
def revoke(
    ids: tuple[str, ...], account: str | None, *, is_all: bool, data: Path, as_json: bool
) -> None:
    """Revoke API keys and logins, as `quorumbook web keys` lists them.

    Within five seconds all web processes refuse them and end their streams. Open orders stay
    in the book.

    Example: quorumbook web revoke --account alice
    """
    from quorumbook.cluster.services.web.api.administration import revoke_all, revoke_named

    if [bool(ids), account is not None, is_all].count(True) != 1:
        raise click.UsageError("give one of: the ids of keys or logins, --account, --all")
    with failures_explained(ClientError, ValueError):
        if ids:
            revoked, ended = revoke_named(data, ids)
        elif account is None:
            revoked, ended = revoke_all(data, 0, b"")
        else:
            accounts, address = _user(data, account)
            counts = [revoke_all(data, number, address) for number in accounts or [0]]
            revoked, ended = map(sum, zip(*counts, strict=True))
    if as_json:
        print_json({"keys": revoked, "logins": ended})
    else:
        print_lines(f"API keys revoked: {revoked}; logins ended: {ended}")


@command.command("terms", short_help="list who has accepted the terms")
@click.argument("account", required=False)
@web_settings_option
@data_option
@prints_result
def terms(account: str | None, *, data: Path) -> Result:
    """List who has accepted which version of the terms, and when; or only for ACCOUNT.

    ACCOUNT may be a wallet's address. --json adds the IP address, the API key and the text's hash.

    Example: quorumbook web terms alice
    """
    from quorumbook.cluster.services.web.api.administration import acceptances_of

    with failures_explained(ClientError, ValueError):
        wallet = None
        if account is not None:
            is_address = account.strip().lower().startswith("0x")
            wallet = parse_address(account) if is_address else payee_record(data, account).address
        found = acceptances_of(data, wallet)
    records = [{**one._asdict(), "address": checksummed(one.address)} for one in found]
    rows = [
        (checksummed(one.address), one.version, at_text(one.accepted_at * 10**6), one.country)
        for one in found
    ]
    table = Table(("wallet", "version", "accepted", "country"), rows)
    return Result({"acceptances": records}, table if rows else "no acceptances")


@command.command("check-list", short_help="check a list of blocked addresses")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@prints_result
def check_list(file: Path) -> Result:
    """Read FILE as a web process reads its `block_list`. Exit with 1 if a line is wrong.

    Example: quorumbook web check-list blocked.csv
    """
    from quorumbook.cluster.services.web.users.admission.block_list import read_entries

    found = read_entries(file)
    record = {
        "wallets": sorted(map(checksummed, found.wallets)),
        "networks": sorted(map(str, found.networks)),
        "problems": found.problems,
    }
    counts = f"wallets: {len(found.wallets):,}, IP addresses and networks: {len(found.networks):,}"
    return Result(record, counts, *found.problems, failed=bool(found.problems))


@command.command("describe", short_help="set the texts about an event or a market")
@click.argument("kind", type=click.Choice(["event", "market"]))
@click.argument("subject")
@click.option("--title", help="Title, of up to 300 characters. The name in the log stays.")
@click.option("--slug", help="Name in the address of its page.")
@click.option("--category", help="Category under which the page lists it.")
@click.option("--description", help="Text below the title.")
@click.option("--rules", help="Complete rules: when does YES win?")
@click.option("--source", help="Who publishes the result.")
@click.option("--source-url", help="Web address of the source.")
@click.option(
    "--picture",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="Image file.",
)
@web_settings_option
@data_option
@json_option
def describe(
    kind: str, subject: str, picture: Path | None, *, data: Path, as_json: bool, **texts: str | None
) -> None:
    """Set the texts about an event or a market. Those that you leave out stay as they are.

    SUBJECT is a number or a title. The texts are shown as plain text. Once trading has begun,
    traders see what has changed.

    Example: quorumbook web describe event 1 --category Weather --source "National Weather Service"
    """
    from quorumbook.cluster.services.web.api.administration import describe as write
    from quorumbook.cluster.services.web.exchange.catalogue import CatalogueError, Kind
    from quorumbook.cluster.services.web.users.installation import find_settings

    if not is_number(subject) and find_settings(data) and not holds_cluster(data):
        raise click.UsageError(f"give the {kind}'s number, or the cluster's folder as --data")
    accepted: click.ParamType[int] = MARKET if kind == "market" else EVENT
    number = accepted.convert(subject, None, click.get_current_context())
    changes = {name: text for name, text in texts.items() if text is not None}
    with failures_explained(ClientError, CatalogueError):
        entry = write(data, Kind(kind), number, changes, picture)
    if as_json:
        print_json({"kind": kind, "number": number, **entry})
    else:
        print_lines(
            f"{kind} {number}:", *(f"  {name}: {text}" for name, text in entry.items() if text)
        )
