"""Who a user is, and with whom they trade."""

from collections.abc import Collection, Sequence
from typing import NamedTuple

from quorumbook.client.history.activity import Pair, read_counterparties
from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.revenue import read_owner_at


class User(NamedTuple):
    """The owner of a wallet."""

    account: int
    """The main account; 0 before the first deposit."""
    wallet: bytes
    name: str
    """The one chosen for the leaderboard, if any. Nobody has checked it."""


class Counterparties(NamedTuple):
    """Two users, and what they have traded with each other."""

    owner: User
    peer: User
    pair: Pair
    is_flagged: bool


def users_of(transaction: Transaction, accounts: Collection[int]) -> dict[int, User]:
    """Return the owner of each recorded account, also of a subaccount or an agent's."""
    owners = {
        account: owner or account
        for account, owner in _rows_in(transaction, "account, owner", [*accounts])
    }
    wallets: dict[int, bytes] = dict(
        _rows_in(transaction, "account, address", [*{*owners.values()}])
    )
    names = _names_of(transaction, [*wallets.values()])
    return {
        account: User(owner, wallets[owner], names.get(wallets[owner], ""))
        for account, owner in owners.items()
    }


def user_at(transaction: Transaction, wallet: bytes) -> User:
    """Return the user with a wallet, who may have no account yet."""
    name = _names_of(transaction, [wallet]).get(wallet, "")
    return User(read_owner_at(transaction, wallet), wallet, name)


def counterparties_of(
    transaction: Transaction, account: int, maker: bytes, limit: int
) -> list[Counterparties]:
    """Return those with whom an account's owner has traded the most, the largest first."""
    user = users_of(transaction, [account]).get(account)
    pairs = read_counterparties(transaction, user.account, limit) if user else []
    return with_users(transaction, pairs, read_owner_at(transaction, maker))


def with_users(transaction: Transaction, pairs: Sequence[Pair], maker: int) -> list[Counterparties]:
    """Return pairs with their wallets and names. One with the account `maker` is never flagged."""
    users = users_of(transaction, {account for pair in pairs for account in pair[:2]})
    return [
        Counterparties(
            users[pair.owner], users[pair.peer], pair, pair.is_flagged and maker not in pair[:2]
        )
        for pair in pairs
    ]


def _rows_in(transaction: Transaction, columns: str, accounts: Sequence[int]) -> list[Row]:
    query = f"SELECT {columns} FROM history_accounts WHERE account IN"  # noqa: S608 - names from the program
    return [
        row
        for places, some in in_lists(accounts)
        for row in transaction.rows(f"{query} ({places})", some)
    ]


def _names_of(transaction: Transaction, wallets: Sequence[bytes]) -> dict[bytes, str]:
    if not transaction.may_read("web_leaderboard"):
        return {}
    query = "SELECT address, name FROM web_leaderboard WHERE address IN"
    return {
        wallet: name
        for places, some in in_lists(wallets)
        for wallet, name in transaction.rows(f"{query} ({places})", some)
    }
