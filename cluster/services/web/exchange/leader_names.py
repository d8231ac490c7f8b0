"""The names on the leaderboard, and a list of their last changes for the other web processes.

A name belongs to a wallet's address: after a restore, account numbers may be given to others.
"""

import re
import unicodedata
from typing import Final, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue import name_changes, name_skeletons
from quorumbook.cluster.runtime.catalogue.member_tables import state_of
from quorumbook.cluster.runtime.parsing.joiners import without_joiners
from quorumbook.cluster.runtime.parsing.look_alikes import skeleton
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid

NAME_CHARACTERS_MAX: Final = 24
CHANGES_KEPT: Final = 1_000
_INVISIBLE: Final = frozenset("\u034f\u115f\u1160\u2800\u3164\uffa0")
"""Unicode counts these as printable."""
_ROLES: Final = (
    *("founder", "moderator", "admin", "administrator", "operator"),
    *("fundador", "fundadora", "moderador", "moderadora", "administrador", "operador"),
    *("설립자", "창립자", "운영자", "관리자"),
)
"""In each language of the page."""
_ROLE: Final = "|".join(skeleton(role).replace("i", "[il]") for role in _ROLES)
_RESERVED: Final = re.compile(
    rf"(^\W{{0,24}}|[(\[])((the|el|la|o|a)?({_ROLE})[\dlO]{{0,24}}|account[\dlO]+)([)\]]|\W{{0,24}}$)",
    re.IGNORECASE,
)
"""The skeletons of roles, and of what the page calls people without a name, alone or in brackets.

In a skeleton, 1 is l and 0 is O.
"""

Change = tuple[int, bytes]
"""A rising number, and the wallet whose name has changed."""
NO_CHANGE: Final[Change] = (0, b"")


class Names(NamedTuple):
    """Names by address, "" for a wallet that has left, and the last change that they include."""

    names: dict[bytes, str]
    last: Change


def name_key(name: str) -> str:
    """Return the same text for names that differ only in case, width, spaces or joiners."""
    return "".join(unicodedata.normalize("NFKC", without_joiners(name)).casefold().split())


def write_name(transaction: Transaction, address: bytes, written: str) -> str:
    """Put a wallet on the leaderboard, or rename it; return the name. Raises Problem."""
    name = " ".join(unicodedata.normalize("NFC", written).split())
    if not without_joiners(name).isprintable() or not _INVISIBLE.isdisjoint(name):
        raise invalid("name", "the name has a character that cannot be seen")
    if len(name) > NAME_CHARACTERS_MAX or not any(one.isalnum() for one in name):
        message = f"a name has up to {NAME_CHARACTERS_MAX} characters, with a letter or a digit"
        raise invalid("name", message)
    if any(_RESERVED.search(skeleton(one)) for one in (name, name.casefold())):
        raise invalid("name", "this name looks like a role, such as founder, or like an account")
    transaction.lock("web_leaderboard")
    if state_of(transaction, address) != "active":
        raise name_refused()
    query = "SELECT 1 FROM web_leaderboard WHERE name_key = ? AND address <> ?"
    if transaction.row(query, (name_key(name), address)):
        raise Problem(409, "name_taken", "somebody else has this name", field="name")
    if name_skeletons.is_look_alike(transaction, address, name):
        raise Problem(
            409, "name_taken", "this name looks too much like somebody else's", field="name"
        )
    name_skeletons.index_names(transaction, [(address, name)])
    transaction.execute("DELETE FROM web_leaderboard WHERE address = ?", (address,))
    transaction.execute(
        "INSERT INTO web_leaderboard VALUES (?, ?, ?)", (address, name, name_key(name))
    )
    note_change(transaction, address)
    return name


def name_refused() -> Problem:
    """Return the answer to a stopped account that chooses a name."""
    return Problem(403, "account_stopped", "this account is stopped, so it cannot choose a name")


def remove_name(transaction: Transaction, address: bytes, name: str) -> None:
    """Take off whoever has this address or this name."""
    transaction.lock("web_leaderboard")
    query = "SELECT address FROM web_leaderboard WHERE address = ? OR name_key = ?"
    for (found,) in transaction.rows(query, (address, name_key(name))):
        transaction.execute("DELETE FROM web_leaderboard WHERE address = ?", (found,))
        name_skeletons.forget_name(transaction, found)
        note_change(transaction, found)


def note_change(transaction: Transaction, address: bytes) -> None:
    """Make the other web processes read a wallet's name again."""
    transaction.lock("web_leaderboard")  # So changes are committed in the order of numbers.
    name_changes.create_table(transaction)
    number = _last_change(transaction)[0] + 1
    transaction.execute("INSERT INTO web_leaderboard_changes VALUES (?, ?)", (number, address))
    query = "DELETE FROM web_leaderboard_changes WHERE number <= ?"
    transaction.execute(query, (number - CHANGES_KEPT,))


def _last_change(transaction: Transaction) -> Change:
    query = "SELECT number, address FROM web_leaderboard_changes ORDER BY number DESC LIMIT 1"
    row = transaction.row(query) if transaction.has_table(name_changes.TABLE) else None
    return (row[0], row[1]) if row else NO_CHANGE


def all_names(transaction: Transaction) -> Names:
    """Return everybody who appears."""
    rows = transaction.rows("SELECT address, name FROM web_leaderboard")
    return Names(dict(rows), _last_change(transaction))


def changed_names(transaction: Transaction, seen: Change) -> Names | None:
    """Return the names that have changed after `seen`; None if the database cannot tell."""
    query = (
        "SELECT number, address, (SELECT name FROM web_leaderboard l WHERE l.address = c.address) "
        "FROM web_leaderboard_changes c WHERE number >= ? ORDER BY number"
    )
    rows = transaction.rows(query, (seen[0],)) if transaction.has_table(name_changes.TABLE) else []
    if seen == NO_CHANGE and (not rows or rows[0][0] == 1):
        rows.insert(0, (*NO_CHANGE, None))
    if not rows or rows[0][:2] != seen:
        return None  # The change is too old, or the database was restored.
    return Names({address: name or "" for _, address, name in rows[1:]}, (rows[-1][0], rows[-1][1]))
