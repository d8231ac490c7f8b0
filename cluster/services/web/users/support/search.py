"""Finds a user by whatever a message to support has: a name, a wallet, a number or a hash."""

import re
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Final, Literal, NamedTuple

from quorumbook.client import Client
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.order_lists import read_order
from quorumbook.cluster.services.web.exchange.leader_names import name_key
from quorumbook.cluster.services.web.exchange.venue.chain import Chain
from quorumbook.cluster.services.web.users.support.transactions import explain_transaction
from quorumbook.cluster.services.web.users.support.users import User, user_at, users_of

NAMES_MAX: Final = 20
_HASH: Final = re.compile(r"(?:0x)?([0-9a-f]{64})", re.ASCII | re.IGNORECASE)
_WALLET: Final = re.compile(r"(?:0x)?([0-9a-f]{40})", re.ASCII | re.IGNORECASE)
_NUMBER: Final = re.compile(r"#?([0-9]{1,18})")
"""An exported file has `#` before a long ID."""
FoundBy = Literal["account", "order", "name", "wallet", "transaction"]


class Match(NamedTuple):
    """A user whom the text may mean."""

    by: FoundBy
    user: User
    order_id: int = 0
    detail: str = ""
    """What the transaction has done for this user."""


class Search(NamedTuple):
    """All matches, and what else the person who searches must know."""

    matches: list[Match]
    notes: list[str]


Read = Callable[[Callable[[Transaction], Search]], Awaitable[Search]]
"""Runs work in a transaction of the history's database."""


async def find_users(text: str, read: Read, client: Client, chain: Chain | None) -> Search:
    """Return everybody whom a text may mean: digits may be an account, an order and a name.

    Only a transaction's hash needs the nodes and the chain. Raises ClientError and ChainError.
    """
    text = text.strip()
    if (named := _HASH.fullmatch(text)) is None:
        return await read(partial(_search_history, text))
    vault = await client.vault.state()
    if vault is None or chain is None:
        reason = "this exchange has no vault" if vault is None else "no chain provider is named"
        return Search([], [f"transactions cannot be searched, because {reason}"])
    usdc = await chain.usdc(vault.address)
    effects = await chain.run(explain_transaction(f"0x{named[1].lower()}", vault, usdc))
    if not effects:
        note = (
            f"no block of chain {vault.chain_id} has this transaction: it is still pending, it was "
            "replaced, or it was sent on another chain"
        )
        return Search([], [note])

    def with_users(transaction: Transaction) -> Search:
        users = {wallet: user_at(transaction, wallet) for wallet, _ in effects}
        return Search([Match("transaction", users[at], detail=what) for at, what in effects], [])

    return await read(with_users)


def _search_history(text: str, transaction: Transaction) -> Search:
    if wallet := _WALLET.fullmatch(text):
        return Search([Match("wallet", user_at(transaction, bytes.fromhex(wallet[1])))], [])
    number = _NUMBER.fullmatch(text)
    matches = _with_number(transaction, int(number[1])) if number else []
    if not transaction.may_read("web_leaderboard"):
        return Search(matches, ["names were not searched: this login cannot read them"])
    named = _with_name(transaction, text)
    notes = [f"more than {NAMES_MAX} names begin like this"] if len(named) > NAMES_MAX else []
    return Search(matches + named[:NAMES_MAX], notes)


def _with_number(transaction: Transaction, number: int) -> list[Match]:
    matches = [Match("account", user) for user in users_of(transaction, [number]).values()]
    if order := read_order(transaction, None, number):
        matches.append(
            Match("order", users_of(transaction, [order.account])[order.account], number)
        )
    return matches


def _with_name(transaction: Transaction, text: str) -> list[Match]:
    """Return the users whose names begin with a text, whatever its case and spaces."""
    key = name_key(text)
    if not (key and key.isprintable()):
        return []
    rows = transaction.rows(
        "SELECT address, name_key FROM web_leaderboard WHERE name_key >= ? "
        "ORDER BY name_key LIMIT ?",
        (key, NAMES_MAX + 1),
    )
    wallets = [wallet for wallet, found in rows if found.startswith(key)]
    return [Match("name", user_at(transaction, wallet)) for wallet in wallets]
