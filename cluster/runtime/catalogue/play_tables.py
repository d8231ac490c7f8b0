"""The tables of play money: settings, invitations, and the wallets that have joined.

With real money they stay empty. `migrations.py` creates them.
"""

import re
import secrets
from typing import Final, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue.store import now_ms

LOCK: Final = "web_play"
"""The name of the lock that orders the writes to these tables."""
DEFAULT_GRANT: Final = 1_000_000_000
_DIGITS: Final = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
_MISREAD: Final = str.maketrans("OIL", "011")
_HALF: Final = 5
"""A code has two such groups of digits: 50 bits."""
_INVITATIONS: Final = (
    "SELECT code, label, places, "
    "(SELECT COUNT(*) FROM web_play_users WHERE invitation = code), expires_at "
    "FROM web_play_invitations"
)


class PlaySettings(NamedTuple):
    """What a new user gets, in micro-units, and whether they need an invitation.

    The defaults hold for a database that has lost its settings, so they admit nobody.
    """

    grant: int = DEFAULT_GRANT
    invitation_only: bool = True


class Invitation(NamedTuple):
    """A code with which `places` wallets can join, until a time in ms; 0 is for ever."""

    code: str
    label: str
    places: int
    used: int
    expires_at: int

    @property
    def has_ended(self) -> bool:
        """Whether it has expired, or was revoked."""
        return 0 < self.expires_at <= now_ms()


class Waiting(NamedTuple):
    """A wallet that has asked for its grant, and when."""

    address: bytes
    since: int


def read_settings(transaction: Transaction) -> PlaySettings:
    """Return the settings."""
    row = transaction.row("SELECT grant_amount, invitation_only FROM web_play_settings")
    return PlaySettings(row[0], bool(row[1])) if row else PlaySettings()


def change_settings(
    transaction: Transaction, *, grant: int | None = None, invitation_only: bool | None = None
) -> PlaySettings:
    """Change the settings that are given, and return all."""
    transaction.lock(LOCK)
    old = read_settings(transaction)
    new = PlaySettings(
        grant or old.grant, old.invitation_only if invitation_only is None else invitation_only
    )
    transaction.upsert(
        "web_play_settings",
        ("id", "grant_amount", "invitation_only"),
        [(1, new.grant, int(new.invitation_only))],
        key=("id",),
    )
    return new


def read_code(written: str) -> str:
    """Return a code as it is kept. It may be typed in any case, or pasted as its whole link."""
    in_link = re.search(r"invitation=([\w-]*)", written)
    digits = re.sub("[^0-9A-Z]", "", (in_link[1] if in_link else written).upper())
    digits = digits.translate(_MISREAD)
    return f"{digits[:_HALF]}-{digits[_HALF:]}"


def add_invitation(transaction: Transaction, label: str, places: int, expires_at: int) -> str:
    """Make an invitation, and return its code."""
    code = read_code("".join(secrets.choice(_DIGITS) for _ in range(2 * _HALF)))
    transaction.execute(
        "INSERT INTO web_play_invitations VALUES (?, ?, ?, ?, ?)",
        (code, label, places, now_ms(), expires_at),
    )
    return code


def find_invitation(transaction: Transaction, written: str) -> Invitation | None:
    """Return the invitation with a code."""
    row = transaction.row(f"{_INVITATIONS} WHERE code = ?", (read_code(written),))
    return Invitation(*row) if row else None


def all_invitations(transaction: Transaction) -> list[Invitation]:
    """Return all invitations, the oldest first."""
    rows = transaction.rows(f"{_INVITATIONS} ORDER BY created_at, code")
    return [Invitation(*row) for row in rows]


def working_invitations(
    transaction: Transaction, label_ending: str, offset: int, limit: int
) -> list[Invitation]:
    """Return a page of the invitations with which somebody can still join, the newest first."""
    rows = transaction.rows(
        f"{_INVITATIONS} WHERE (expires_at = 0 OR expires_at > ?) AND label LIKE ? "  # noqa: S608 - names from the program
        "AND places > (SELECT COUNT(*) FROM web_play_users WHERE invitation = code) "
        "ORDER BY created_at DESC, code LIMIT ? OFFSET ?",
        (now_ms(), f"%{label_ending}", limit, offset),
    )
    return [Invitation(*row) for row in rows]


def end_invitation(transaction: Transaction, code: str) -> None:
    """Admit nobody else with a code. It ends at the earliest time, whatever a clock says."""
    transaction.execute("UPDATE web_play_invitations SET expires_at = 1 WHERE code = ?", (code,))


def ask_again(transaction: Transaction, address: bytes) -> bool:
    """Let a wallet wait for its grant if it has joined before; return whether it has."""
    statement = (
        "UPDATE web_play_users SET waits_since = COALESCE(NULLIF(waits_since, 0), ?) "
        "WHERE address = ?"
    )
    return bool(transaction.execute(statement, (now_ms(), address)))


def add_user(transaction: Transaction, address: bytes, code: str) -> None:
    """Note that a wallet has joined, and waits for its grant."""
    now = now_ms()
    transaction.execute("INSERT INTO web_play_users VALUES (?, ?, ?, ?)", (address, code, now, now))


def count_users(transaction: Transaction) -> tuple[int, int]:
    """Return how many wallets have joined, and how many of them wait."""
    ((joined, waiting),) = transaction.rows(
        "SELECT COUNT(*), COUNT(NULLIF(waits_since, 0)) FROM web_play_users"
    )
    return joined, waiting


def waiting_users(transaction: Transaction, limit: int) -> list[Waiting]:
    """Return those who have waited longest."""
    rows = transaction.rows(
        "SELECT address, waits_since FROM web_play_users WHERE waits_since > 0 "
        "ORDER BY waits_since LIMIT ?",
        (limit,),
    )
    return [Waiting(bytes(address), since) for address, since in rows]


def note_granted(transaction: Transaction, address: bytes) -> None:
    """Note that a wallet waits no longer. Only the log says whether it has had its grant."""
    transaction.execute("UPDATE web_play_users SET waits_since = 0 WHERE address = ?", (address,))
