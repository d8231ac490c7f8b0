"""What the command line does with the tables of the web processes, whether one runs or not."""

import asyncio
from collections.abc import Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, closing, contextmanager
from pathlib import Path
from random import Random

from quorumbook.client import Client, NotConnectedError
from quorumbook.client.history.database import DatabaseError, open_database
from quorumbook.client.local_cluster import find_vault
from quorumbook.client.queries import Queries
from quorumbook.client.streams.reader import Reader
from quorumbook.client.timing import ClientTiming
from quorumbook.cluster.runtime.catalogue.store import Store, now_ms
from quorumbook.cluster.runtime.catalogue.tables import (
    CatalogueError,
    Kind,
    Subjects,
    own_entry,
    write_entry,
    write_picture,
)
from quorumbook.cluster.runtime.local.deployment import open_deployment, read_key
from quorumbook.cluster.runtime.local.own_key import own_key_file
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import find_access, read, trade
from quorumbook.cluster.runtime.venue.market_rules import change_terms
from quorumbook.cluster.services.web.api.serving.operations import Access
from quorumbook.cluster.services.web.exchange.sold_rules import refuse_rewritten_rules
from quorumbook.cluster.services.web.exchange.venue.owners import owner_text
from quorumbook.cluster.services.web.settings.processes import STOPPED, find_web, health_of
from quorumbook.cluster.services.web.settings.web_settings import origin_of
from quorumbook.cluster.services.web.users.admission.terms import Acceptance, find_acceptances
from quorumbook.cluster.services.web.users.adoption import adopt, read_subjects
from quorumbook.cluster.services.web.users.installation import (
    catalogue_address,
    existing_server_key,
    find_installation,
    find_settings,
    is_known,
)
from quorumbook.cluster.services.web.users.login.local_copy import FILE, LocalCopy
from quorumbook.cluster.services.web.users.login.logins import (
    TOKEN_SECONDS,
    key_secret,
    new_key,
    new_operator_token,
    read_networks,
)
from quorumbook.cluster.services.web.users.login.readers import new_reader_token
from quorumbook.cluster.services.web.users.login.refusals import Refusals, RefusedAttempt
from quorumbook.cluster.services.web.users.login.seals import has_seal, sealed
from quorumbook.cluster.services.web.users.login.tables import (
    KEYS,
    LOGINS,
    ApiKey,
    Login,
    Table,
)


def create_key(
    data: Path,
    account: int,
    label: str,
    access: Access,
    networks: Sequence[str],
    expires_at: int,
    slot: int = 0,
) -> tuple[ApiKey, str]:
    """Return a new API key and its secret. Raises DeploymentError, ValueError for a bad network.

    No wallet has asked for it, so only a key that reads is sealed.
    """
    allowed = read_networks(networks)
    server_key = existing_server_key(data)
    owner = asyncio.run(_owner_of(data, account))
    if owner and access > Access.READ and requires_signatures(data):
        raise DeploymentError(
            "commands are signed in this exchange, so only a wallet gives a key that trades. Its "
            "owner logs in and sends POST /v1/api-keys: docs/examples/api_key.py does that. "
            "--read-only still works here"
        )
    key = new_key(account, owner, label, access, allowed, expires_at, slot=slot)
    if access is Access.READ and owner:
        key = sealed(server_key, key)
    secret = key_secret(server_key, key.id)
    with _store(data) as store, store.database.transaction() as transaction:
        KEYS.insert(transaction, key)
    with _copy(data) as copy:
        copy.add(KEYS, [key])
    return key, secret


def requires_signatures(data: Path) -> bool:
    """Return whether commands must be signed. Without the cluster False: web processes decide."""

    async def ask() -> bool:
        reader = _reader(data)
        try:
            return (await Queries(reader).signing()).required
        except NotConnectedError:
            return False
        finally:
            await reader.close()

    return asyncio.run(ask())


def list_keys(data: Path, account: int) -> list[ApiKey]:
    """Return the keys for an account's number that have not been revoked, the newest first."""
    with _store(data) as store, store.database.transaction(read_only=True) as transaction:
        keys = KEYS.select(transaction, "account = ? AND revoked_at = 0", (account,))
    owner = asyncio.run(_owner_of(data, account))
    with _copy(data) as copy:
        keys = [one for one in copy.with_ends(KEYS, keys) if not one.revoked_at]
    own = [one for one in keys if not owner or one.owner in {"", owner}]
    if owner and not all(has_seal(one.id) for one in own) and requires_signatures(data):
        own = [one for one in own if has_seal(one.id)]
    return sorted(own, key=lambda one: (-one.created_at, one.id))


def list_logins(data: Path, address: bytes) -> list[Login]:
    """Return a wallet's logins that have not ended, the newest first."""
    with _store(data) as store, store.database.transaction(read_only=True) as transaction:
        logins = LOGINS.select(transaction, "address = ? AND expires_at > ?", (address, now_ms()))
    with _copy(data) as copy:
        logins = [one for one in copy.with_ends(LOGINS, logins) if not one.ended_at]
    return sorted(logins, key=lambda one: -one.expires_at)


def key_label(data: Path, account: int, slot: int) -> str:
    """Return the label of the newest API key in a slot, revoked or not; "" if there is none."""
    with _store(data) as store, store.database.transaction(read_only=True) as transaction:
        keys = [
            one for one in KEYS.select(transaction, "account = ?", (account,)) if one.slot == slot
        ]
    return max(keys, key=lambda one: one.created_at).label if keys else ""


def refusals_of(data: Path, owner: str, account: int, slot: int) -> list[RefusedAttempt]:
    """Return what the API keys in a slot have tried in vain, the newest first.

    `owner` is the account's `owner_text`.
    """
    with _store(data) as store:
        return asyncio.run(Refusals(store, lambda _: owner).of(account, slot))


def acceptances_of(data: Path, address: bytes | None) -> list[Acceptance]:
    """Return when a wallet, or anybody, has accepted which terms, the oldest first."""
    with _store(data) as store, store.database.transaction(read_only=True) as transaction:
        return find_acceptances(transaction, address)


def revoke_named(data: Path, ids: Sequence[str]) -> tuple[int, int]:
    """End API keys and logins; return how many of each were valid.

    Raises DeploymentError for an unknown one.
    """
    with _copy(data) as copy:
        valid_keys = _end_in_copy(copy, KEYS, copy.find(KEYS, ids))
        valid_logins = _end_in_copy(copy, LOGINS, copy.find(LOGINS, ids))
        with _shared(data) as store, store.database.transaction() as transaction:
            keys, logins = KEYS.find(transaction, ids), LOGINS.find(transaction, ids)
            valid_keys |= _end_in_copy(copy, KEYS, keys)
            valid_logins |= _end_in_copy(copy, LOGINS, logins)
            KEYS.end(transaction, [one.id for one in keys], now_ms())
            LOGINS.end(transaction, [one.name for one in logins], now_ms())
    if unknown := set(ids) - {one.id for one in keys} - {one.name for one in logins}:
        raise DeploymentError(
            f"there is no API key {', '.join(sorted(unknown))}, and no such login"
        )
    return len(valid_keys), len(valid_logins)


def revoke_all(data: Path, account: int, address: bytes) -> tuple[int, int]:
    """End the keys and logins of an account, or without one of everybody.

    A wallet without an account has number 0. Return how many keys and logins there were.
    """
    keys = ("account = ?", (account,)) if account or address else ("1 = 1", ())
    logins = ("address = ?", (address,)) if account or address else ("1 = 1", ())
    with _copy(data) as copy:
        own_keys = _end_in_copy(copy, KEYS, copy.select(KEYS, *keys))
        own_logins = _end_in_copy(copy, LOGINS, copy.select(LOGINS, *logins))
        with _shared(data) as store:
            return (
                len(own_keys | _end_all(store, copy, KEYS, *keys)),
                len(own_logins | _end_all(store, copy, LOGINS, *logins)),
            )


def describe(
    data: Path, kind: Kind, number: int, changes: Mapping[str, str], picture: Path | None
) -> dict[str, str]:
    """Change an entry of the catalogue, and return all of it. Raises CatalogueError.

    While a market has not opened, the log gets the hash of its new rules.
    """

    async def record_rules(client: Client) -> None:
        await change_terms(client, number, rules=changes["rules"])

    settings = find_settings(data)
    address = settings.database if settings else catalogue_address(data)
    if settings is None:
        open_deployment(data)
    with _opened(address, create=settings is None) as store:
        subjects = asyncio.run(_subjects(data, store))
        if subjects is not None and not subjects.of(kind, number):
            raise DeploymentError(f"there is no {kind.value} {number}")
        if "rules" in changes:
            with store.database.transaction(read_only=True) as transaction:
                old = own_entry(transaction, kind, number, subjects).get("rules", "")
            _check_rules(data, subjects, (kind, number), old, changes["rules"])
        with store.database.transaction() as transaction:
            shown = {"picture": write_picture(transaction, picture.read_bytes())} if picture else {}
            entry = write_entry(transaction, kind, number, {**changes, **shown}, subjects)
    is_early = subjects is not None and not subjects.has_opened(kind, number)
    if kind is Kind.MARKET and "rules" in changes and is_early:
        trade(data, record_rules)
    return entry


def _check_rules(
    data: Path, subjects: Subjects | None, key: tuple[Kind, int], old: str, new: str
) -> None:
    if subjects is not None:
        read(data, lambda client: refuse_rewritten_rules(client, subjects, key, old, new))
    elif new != old and find_vault(data):
        raise CatalogueError(
            "with real money, the rules are checked against the log: start the nodes"
        )


def operator_address(data: Path) -> str:
    """Return the address that logs a browser in as the operator. Raises DeploymentError."""
    settings = find_settings(data)
    started = [one for one in find_web(data) if settings and one.url == settings.url]
    if started and all(health_of(data, one) == STOPPED for one in started):
        raise DeploymentError("no web process runs here: `quorumbook up --web` starts one")
    token = new_operator_token(existing_server_key(data))
    if settings is None:
        raise DeploymentError(f"no web process has its settings in {data}: name them with --config")
    return f"{settings.url}/operator#{token}"


def reader_address(data: Path, url: str) -> str:
    """Return an address that logs a browser in with this machine's key, to read only.

    Without a `url`, it is that of the web processes here. Raises DeploymentError.
    """
    settings = None if url else find_settings(data)
    if not (url := settings.url if settings else url).startswith(("https://", "http://")):
        raise DeploymentError("name the site with --url, such as https://trade.example")
    key, origin = read_key(own_key_file(data, sends=False)), origin_of(url)
    return f"{origin}/operator#{new_reader_token(key, origin, now_ms() + TOKEN_SECONDS * 1_000)}"


def _end_all[Permission: (ApiKey, Login)](
    store: Store,
    copy: LocalCopy,
    table: Table[Permission],
    condition: str,
    values: Sequence[object],
) -> set[str]:
    with store.database.transaction() as transaction:
        rows = table.select(transaction, condition, values)
        table.end(transaction, [row[0] for row in rows], now_ms())
        return _end_in_copy(copy, table, rows)


def _end_in_copy[Permission: (ApiKey, Login)](
    copy: LocalCopy, table: Table[Permission], rows: list[Permission]
) -> set[str]:
    """End rows in this machine's copy, and return the names of those that were valid.

    The database cannot count them later: a web process may pass these ends on first.
    """
    copy.end(table, [row[0] for row in rows])
    return {row[0] for row in rows if not row[-1]}


def _store(data: Path) -> AbstractContextManager[Store]:
    return _opened(find_installation(data).database, create=False)


@contextmanager
def _opened(address: str, *, create: bool) -> Iterator[Store]:
    if not create and not is_known(address):
        raise DeploymentError(
            f"there is no database {address}: start the web process once, or run this command on "
            "its machine"
        )
    with closing(Store(open_database(address))) as store:
        store.migrate()
        yield store


@contextmanager
def _shared(data: Path) -> Iterator[Store]:
    """Open the database to tell other machines of ends that the copy has already."""
    try:
        with _store(data) as store:
            yield store
    except DatabaseError as error:
        if not (find_installation(data).state / FILE).exists():
            raise DeploymentError(
                f"{error}. Nothing is revoked. Run this command on each web process's machine: "
                "there it works without the database"
            ) from error
        raise DeploymentError(
            f"{error}. Web processes on this machine refuse what you have revoked. Others may "
            "accept it until the database is back: run this again then"
        ) from error


def _copy(data: Path) -> closing[LocalCopy]:
    """Open this machine's copy; where no web process has run, an empty one that is not kept."""
    folder = find_installation(data).state
    return closing(LocalCopy(folder if (folder / FILE).exists() else None))


def _reader(data: Path) -> Reader:
    nodes, key, authorities = find_access(data, sends=False)
    return Reader(nodes, key, timing=ClientTiming(reply=5.0), random=Random(), tls=authorities)


async def _owner_of(data: Path, account: int) -> str:
    """Return the owner of an account. Without the cluster "": a web process finds out later."""
    reader = _reader(data)
    try:
        record = await Queries(reader).account(account)
        if record is None:
            raise DeploymentError(f"there is no account {account}")
        return owner_text((await reader.connected()).cluster, record.address)
    except NotConnectedError:
        return ""
    finally:
        await reader.close()


async def _subjects(data: Path, store: Store) -> Subjects | None:
    """Return the events and markets, once all entries have their subject; None without cluster."""
    reader = _reader(data)
    try:
        await adopt(store, reader)
        return await read_subjects(reader)
    except NotConnectedError:
        return None
    finally:
        await reader.close()
