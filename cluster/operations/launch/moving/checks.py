"""Refuses a move that would lose something, before the old exchange is stopped."""

import json
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path, PurePath
from typing import Final
from urllib.parse import urlsplit

from quorumbook.client.history.database import POSTGRESQL, open_database
from quorumbook.client.history.log_marks import check_cluster, read_mark
from quorumbook.cluster.operations.database_copy import unknown_tables
from quorumbook.cluster.operations.deploy.kinds import Kind, traits_of
from quorumbook.cluster.operations.deploy.plan import processes_of_folder
from quorumbook.cluster.operations.deploy.programs import MAKER, PAYER, WEBHOOKS
from quorumbook.cluster.operations.deploy.saved_file import FILES, read_saved
from quorumbook.cluster.operations.deploy.web import read_generated
from quorumbook.cluster.operations.launch.moving import old_folder
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, Mistake
from quorumbook.cluster.operations.public_file.file_checks import errors_of
from quorumbook.cluster.operations.public_file.named_files import web_values
from quorumbook.cluster.operations.public_file.placement import DATABASE_PORT
from quorumbook.cluster.runtime.local.deployment import genesis_limits, open_deployment
from quorumbook.cluster.runtime.local.settings_files import dotted, merged
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.services.markets.maker.wallet import wallet_file
from quorumbook.cluster.services.markets.programs import is_remembered, record_of, remembered_file
from quorumbook.node.domain.limits import Limit

PROTECTED: Final = "its operators must vote, and a launch with play money has only one operator"
_SET_BY_THE_LAUNCH: Final = frozenset(
    {"nodes", "status", "authorities", "database", "urls", "proxies", "listen", "key", "server_key"}
)
_LOCAL_HOSTS: Final = ("", "localhost", "127.0.0.1", "::1")
_AFTERWARDS: Final = "Change it with `quorumbook apply` after the move"


def movable_file(old: Path) -> ExchangeFile:
    """Return the public file of the exchange in a folder. Raises DeploymentError."""
    deployment = open_deployment(old)
    if deployment.is_spread or (old / "agreement.json").exists():
        raise RefusedError(f"{old} is not the folder of an exchange that `up` runs")
    file = read_saved(old)
    if file.kind != Kind.PLAY:
        raise RefusedError(
            f'{old} has the kind "{file.kind}", and only play money can move. Its money is test '
            "money, so launch a new exchange"
        )
    statuses = filter(None, poll_status(deployment).values())
    if any(traits_of(status).is_protected for status in statuses):
        raise RefusedError(f"{old} cannot move: {PROTECTED}")
    with closing(open_database(old_folder.database_of(old), create=False)) as database:
        check_cluster(read_mark(database), bytes.fromhex(deployment.cluster_id))
    return file


def mistakes_of(path: Path, file: ExchangeFile, old: Path, before: ExchangeFile) -> list[Mistake]:
    """Return why the file at `path` cannot describe the exchange that has had the file `before`."""
    if file.kind != Kind.PLAY:
        return [("kind", 'the exchange has the kind "play" permanently')]
    if not file.is_on_one_server:
        return [("hosts", "a move goes to one server, this one: name no other host")]
    mistakes = [*errors_of(file), *_of_domain(file, old), *_of_markets(path, file, old)]
    if file.currency != before.currency:
        mistakes.append(
            ("currency", f"the exchange has the currency {before.currency} permanently")
        )
    limits = (genesis_limits(one.profile, one.limits) for one in (before, file))
    for limit, had, named in zip(Limit, *limits, strict=False):
        if had != named:
            reason = f"write {had}, which the exchange has. {_AFTERWARDS}"
            mistakes.append((f"limits.{limit.name.lower()}", reason))
    return mistakes + list(_of_database(file, old_folder.database_of(old)))


def _domains_of(old: Path) -> list[str]:
    urls = old_folder.web_settings_in(old).get("urls", [])
    return list(dict.fromkeys(urlsplit(url).hostname or "" for url in urls))


def _of_domain(file: ExchangeFile, old: Path) -> Iterator[Mistake]:
    domains = _domains_of(old) or ["localhost"]
    if urlsplit(file.url).hostname not in domains:
        reason = (
            f"members' passkeys work only at {' or '.join(domains)}, so with another domain they "
            "would lose their accounts"
        )
        yield "url", reason


def _of_markets(path: Path, file: ExchangeFile, old: Path) -> Iterator[Mistake]:
    """Yield a difference from the imported file. A restore imports no markets."""
    imported = remembered_file(old)
    if imported is None and file.markets:
        yield "markets", f"the exchange has no markets file: delete this key. {_AFTERWARDS}"
    elif imported and not is_remembered(old, record_of(imported, path.parent / file.markets)):
        reason = (
            f"name the file as `up` has last imported it, from {imported}. There is a copy in "
            f"{old / 'accepted-markets'}. {_AFTERWARDS}"
        )
        yield "markets", reason


def _of_database(file: ExchangeFile, address: str) -> Iterator[Mistake]:
    """Yield the mistake of a launch that would take over the old database, the way back."""
    new = file.hosts.database_url or "postgresql:///quorumbook"
    if address.startswith(POSTGRESQL) and _place_of(address) == _place_of(new):
        reason = (
            "the launch would overwrite the old database. Stop the exchange, rename its database "
            "with ALTER DATABASE, and give `quorumbook up --history` the new address"
        )
        yield "hosts.database", reason


def _place_of(address: str) -> tuple[str, str, str]:
    from psycopg.conninfo import conninfo_to_dict

    parts = {name: str(value) for name, value in conninfo_to_dict(address).items()}
    host = parts.get("host", "")
    is_local = host in _LOCAL_HOSTS or host.startswith("/")
    name = parts.get("dbname") or parts.get("user", "")
    return "" if is_local else host, parts.get("port", str(DATABASE_PORT)), name


def missing_programs(needs: Needs, old: Path, before: ExchangeFile) -> Iterator[Mistake]:
    """Yield the programs that the old exchange has, and the launch would lack."""
    had = {process.kind for process in processes_of_folder(before)}
    if wallet_file(old).exists() and not needs.runs(MAKER.name):
        yield "hosts.maker", 'the exchange has a market maker: add maker = "127.0.0.1"'
    if PAYER in had and not needs.runs(PAYER.name):
        yield "hosts.payer", 'the exchange pays rewards: add payer = "127.0.0.1"'
    if WEBHOOKS in had and not needs.runs(WEBHOOKS.name):
        yield "webhooks", f"the exchange sends webhooks: copy this table from {old}/exchange.toml"


def require_web_keys(needs: Needs, old: Path) -> None:
    """Raise RefusedError if a folder lacks a key on which API keys and logins depend."""
    for key in needs.keys:
        if (
            key.name in old_folder.KEY_SETTINGS
            and not (file := old_folder.file_of(key, old)).exists()
        ):
            raise RefusedError(f"{file} is missing, and members' API keys would end without it")


def losses_of(file: ExchangeFile, old: Path) -> Iterator[str]:
    """Yield what a founder may decide to do without."""
    by_hand = dotted(merged({}, read_generated(old), old_folder.web_settings_in(old)))
    named = dotted(web_values(file, PurePath("..", FILES)))
    lost = [name for name, value in by_hand.items() if named.get(name) != value]
    if names := sorted({*lost} - _SET_BY_THE_LAUNCH):
        yield (
            f"the launch will lack what was set by hand in {old / old_folder.WEB_FOLDER}/web.toml: "
            f"{', '.join(names)}. To keep it, write it into the public file"
        )
    if others := [name for name in _domains_of(old) if name != urlsplit(file.url).hostname]:
        yield f"a launch has one domain, so passkeys from {', '.join(others)} will stop working"
    with closing(open_database(old_folder.database_of(old), create=False)) as database:
        unknown = unknown_tables(database)
    if unknown:
        yield f"these tables are unknown, so their rows stay behind: {', '.join(unknown)}"
    removed = old / "accepted-markets/removed.json"
    if removed.exists() and json.loads(removed.read_bytes()):
        yield (
            "the maker still quotes rows that have left the markets file, and may stop. To keep "
            "those quotes, put the rows back, and run `quorumbook up --detach`"
        )
