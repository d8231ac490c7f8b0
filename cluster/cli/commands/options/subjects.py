"""Finds the account, key or market that an argument names, by name or by number."""

import re
from pathlib import Path
from typing import Final

import click

from quorumbook.client import Client
from quorumbook.client.record_types.records import AccountRecord
from quorumbook.cluster.cli.commands.options.market_names import MARKET
from quorumbook.cluster.cli.commands.options.values import NUMBER_MAX, is_number, owner_of
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.venue_access import read
from quorumbook.cluster.runtime.local.deployment import open_deployment, read_public_key
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import OPERATOR
from quorumbook.cluster.runtime.venue.holdings import accounts_of_owner
from quorumbook.node.domain.identifiers import PUBLIC_KEY_SIZE
from quorumbook.node.domain.terms import Scope

_DIGITS: Final = 2 * PUBLIC_KEY_SIZE
_ADDRESS: Final = re.compile(r"(?:0x)?([0-9a-f]{40})", re.ASCII | re.IGNORECASE)
_LIKE_ADDRESS: Final = re.compile(r"0x[0-9a-f]{20}", re.ASCII | re.IGNORECASE)


def typed_address(text: str) -> bytes | None:
    """Return the wallet's address that ACCOUNT is, in any letter case; None for other text."""
    if found := _ADDRESS.fullmatch(text.strip()):
        return bytes.fromhex(found[1])
    if _LIKE_ADDRESS.match(text.strip()):
        raise click.UsageError(f"{text} is not a wallet's address of 40 hexadecimal digits")
    return None


def account_at(data: Path, address: bytes) -> AccountRecord | None:
    """Return the account that a wallet owns; None before its first deposit."""
    return read(data, lambda client: client.queries.account_at(address))


def account_record(data: Path, account: str) -> AccountRecord:
    """Return the account that ACCOUNT names; an error if there is none."""
    if address := typed_address(account):
        if owned := account_at(data, address):
            return owned
        raise click.ClickException(f"the wallet 0x{address.hex()} has no account")
    owner = owner_of(account)
    found = read(data, lambda client: client.queries.account(owner.number), owner.key)
    if found is None:
        raise click.ClickException(
            f"the key {account!r} has no account"
            if owner.account is None
            else f"there is no account {account}"
        )
    return found


def payee_record(data: Path, account: str) -> AccountRecord:
    """Return the parent account of ACCOUNT's owner.

    The vault keeps all money of an owner under the address of that account.
    """
    found = account_record(data, account)

    async def work(client: Client) -> AccountRecord | None:
        family = await accounts_of_owner(client, found.number)
        return await client.queries.account(family[0].account) if family else None

    return read(data, work, asking_key(account)) or found


def asking_key(account: str) -> str:
    """Return the name of the key that asks about ACCOUNT. An address is no key's name."""
    return OPERATOR if typed_address(account) else owner_of(account).key


def account_number(data: Path, account: str) -> int:
    """Return the number of the account that ACCOUNT names. A number needs no query."""
    if typed_address(account):
        return account_record(data, account).number
    return owner_of(account).account or account_record(data, account).number


def public_key(data: Path, key: str) -> bytes:
    """Return the public key that KEY names.

    KEY is a name in the cluster's folder, or the key's hexadecimal digits.
    """
    digits = key.strip().removeprefix("0x")
    if len(digits) == _DIGITS:
        try:
            return bytes.fromhex(digits)
        except ValueError:
            pass  # It may be a name of the same length.
    return _named_key(data, key)


def _named_key(data: Path, name: str) -> bytes:
    with failures_explained():
        file = open_deployment(data).key_file(name)
        if name == OPERATOR:
            raise DeploymentError(
                "the operator's key cannot be named here; `quorumbook keys roles` shows its number"
            )
        if not file.exists():
            raise DeploymentError(f"there is no key {name!r}; `quorumbook keys init` creates one")
        return read_public_key(file)


def key_number(data: Path, key: str) -> int:
    """Return the venue's number of KEY: a name in the cluster's folder, or the number itself."""
    if is_number(key):
        return _in_range(key)
    public = _named_key(data, key)

    async def work(client: Client) -> int:
        known = await client.queries.keys()
        return next((one.number for one in known if one.public_key == public), 0)

    # The operator sees the keys with roles; a trader sees the keys of its own account.
    return read(data, work) or read(data, work, key)


def subject_number(data: Path, scope: Scope, subject: str | None) -> int:
    """Return the number of a kill switch's or limit's subject; 0 for the venue."""
    if scope == Scope.VENUE:
        if subject not in {None, "0"}:
            raise click.UsageError("the venue has no number: leave SUBJECT out")
        return 0
    if subject is None:
        raise click.UsageError(f"name the {scope.name.lower()} as SUBJECT")
    if scope == Scope.ACCOUNT:
        return account_number(data, subject)
    if scope == Scope.KEY:
        return key_number(data, subject)
    return MARKET.convert(subject, None, click.get_current_context())


def _in_range(number: str) -> int:
    if not 1 <= int(number) <= NUMBER_MAX:
        raise click.UsageError(f"{number} is not in 1..{NUMBER_MAX}")
    return int(number)
