"""The rows of API keys and logins. The database and each machine's copy have the same tables."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

from quorumbook.client.history.database import Row, Transaction

LOGIN_SECONDS: Final = 7 * 86_400
LASTING_SUFFIX: Final = "-forkast"
"""Ends the name of a login whose signature never expires, so that its end must be kept."""
_SLOT_DIGITS: Final = 6
_NAMES_MAX: Final = 500
"""In one statement."""
_PRIME: Final = (1 << 40) - 87
"""Keeps sums within SQLite's 64 bits."""


class ApiKey(NamedTuple):
    """What is stored of an API key: all but its secret. Times are in ms, 0 for never."""

    id: str
    account: int
    label: str
    access: int
    networks: str
    created_at: int
    expires_at: int
    owner: str
    """The cluster and the address of the account when the key was made; "" until it is adopted."""
    revoked_at: int

    @property
    def slot(self) -> int:
        """The slot of the approval under which it trades."""
        return slot_of(self.id)


def slot_of(name: str) -> int:
    """Return the slot in the id of an API key. The secret covers it, so no row can change it."""
    _, _, slot = name.partition("-")
    return int(slot) if slot.isascii() and slot.isdigit() and len(slot) < _SLOT_DIGITS else 0


class Login(NamedTuple):
    """A wallet that is logged in."""

    name: str
    address: bytes
    """Empty for the operator, and the public key for a reader."""
    expires_at: int
    access: int
    cluster: str
    """Empty if the web process did not know it."""
    ended_at: int


@dataclass(frozen=True, slots=True)
class Table[Permission: (ApiKey, Login)]:
    """A table whose first column is a random name, and whose last one is the time of its end."""

    name: str
    columns: tuple[str, ...]
    make: Callable[[Row], Permission]
    sums: tuple[str, ...]
    """Numbers whose sums change when a row changes."""
    ending: str
    """The assignments that end a row; their parameter is the time."""

    def find(self, transaction: Transaction, names: Sequence[str]) -> list[Permission]:
        """Return the rows with these names."""
        return [
            row
            for places, some in batches(names)
            for row in self.select(transaction, f"{self.columns[0]} IN ({places})", some)
        ]

    def select(
        self, transaction: Transaction, condition: str, values: Sequence[object] = ()
    ) -> list[Permission]:
        """Return the rows for which a condition holds."""
        statement = f"SELECT {', '.join(self.columns)} FROM {self.name} WHERE {condition}"  # noqa: S608 - names from the program
        return [self.make(row) for row in transaction.rows(statement, values)]

    def insert(self, transaction: Transaction, row: Permission) -> None:
        """Add a row. Raises ConstraintError if its name is taken."""
        transaction.execute(self.insertion, row)

    @property
    def insertion(self) -> str:
        """Return the statement that adds a row."""
        places = ", ".join("?" * len(self.columns))
        return f"INSERT INTO {self.name} ({', '.join(self.columns)}) VALUES ({places})"  # noqa: S608

    def end(self, transaction: Transaction, names: Sequence[str], at: int) -> int:
        """End rows; return how many had not ended before."""
        count = 0
        some: Sequence[str]
        for places, some in batches(names):
            count += transaction.execute(
                f"UPDATE {self.name} SET {self.ending} "  # noqa: S608
                f"WHERE {self.columns[0]} IN ({places}) AND {self.columns[-1]} = 0",
                (at, *some),
            )
        return count

    def checksums(self, transaction: Transaction) -> dict[str, Row]:
        """Return a checksum for each of the 256 buckets that has rows. This reads all rows."""
        sums = ", ".join(f"sum({one} % {_PRIME})" for one in self.sums)
        statement = f"SELECT {self._bucket}, count(*), {sums} FROM {self.name} GROUP BY 1"  # noqa: S608
        return {row[0]: row[1:] for row in transaction.rows(statement)}

    def in_buckets(self, buckets: Sequence[str]) -> str:
        """Return the condition for the rows of some buckets, which are its parameters."""
        return f"{self._bucket} IN ({', '.join('?' * len(buckets))})"

    @property
    def _bucket(self) -> str:
        return f"substr({self.columns[0]}, 1, 2)"


def batches[Name: (str, int)](names: Sequence[Name]) -> Iterator[tuple[str, Sequence[Name]]]:
    """Yield as many names as fit into a statement, after the places for them."""
    for begin in range(0, len(names), _NAMES_MAX):
        some = names[begin : begin + _NAMES_MAX]
        yield ", ".join("?" * len(some)), some


def remove_old_logins(transaction: Transaction, now_ms: int, most: int) -> int:
    """Delete up to `most` expired logins, and as many ended ones; return how many.

    An ended one stays a week, so that every machine learns of its end.
    """
    count = 0
    for condition, values in (  # Apart, each is one range of the index.
        ("expires_at > 0 AND expires_at < ?", (now_ms,)),
        ("expires_at = 0", ()),
    ):
        count += transaction.execute(
            "DELETE FROM web_logins WHERE name IN "  # noqa: S608
            f"(SELECT name FROM web_logins WHERE {condition} AND ended_at < ? "
            "AND name NOT LIKE ? LIMIT ?)",
            (*values, now_ms - LOGIN_SECONDS * 1_000, f"%{LASTING_SUFFIX}", most),
        )
    return count


KEYS: Final = Table(
    "web_keys",
    ApiKey._fields,
    ApiKey._make,
    ("account", "access", "created_at", "expires_at", "revoked_at", "length(owner || networks)"),
    "revoked_at = ?",
)
LOGINS: Final = Table(
    "web_logins",
    Login._fields,
    lambda row: Login(row[0], bytes(row[1]), *row[2:]),
    ("access", "expires_at", "ended_at"),
    "ended_at = ?, expires_at = 0",  # During an upgrade, older processes read only the second.
)
