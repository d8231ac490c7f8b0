"""Links that work once, and the wallets that they add to an account. Only for play money.

The account keeps the address of its first wallet. Another wallet logs in as that address.

With real money, a row in the database must never be enough to gain access to an account.
"""

import hashlib
import secrets
from typing import Final, Literal, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue import play_tables
from quorumbook.cluster.runtime.catalogue.member_tables import LOCK, state_of
from quorumbook.cluster.runtime.catalogue.moderation_tables import add_request, role_of, set_role
from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.login.tables import KEYS, LOGINS
from quorumbook.config import clocks

LinkKind = Literal["device", "recovery", "founder"]
LASTS_MS: Final[dict[LinkKind, int]] = {
    "device": 15 * 60_000,
    "recovery": 86_400_000,
    "founder": 86_400_000,
}
WALLETS_MAX: Final = 50


class Link(NamedTuple):
    """A link. `address` is empty for a founder's, and `used_by` until a wallet has used it."""

    kind: LinkKind
    address: bytes
    expires_at: int
    used_by: bytes


def add_link(transaction: Transaction, kind: LinkKind, address: bytes = b"") -> tuple[str, int]:
    """Return the path of a new link, and its end. It replaces the member's last one of its kind."""
    token, expires_at = secrets.token_hex(16), now_ms() + LASTS_MS[kind]
    transaction.lock(LOCK)
    statement = "DELETE FROM web_member_links WHERE address = ? AND kind = ?"
    transaction.execute(statement, (address, kind))
    transaction.execute(
        "INSERT INTO web_member_links VALUES (?, ?, ?, ?, ?)",
        (_digest(token), kind, address, expires_at, b""),
    )
    # Browsers do not send what follows "#", so no log or chat app's preview gets the token.
    return f"/login#{token}", expires_at


def add_device_link(transaction: Transaction, address: bytes, login: str) -> tuple[str, int]:
    """Do the same for a member's own login. Raises Problem."""
    transaction.lock(LOCK)  # A recovery may have ended this login a moment ago.
    if all(one.ended_at for one in LOGINS.find(transaction, [login])):
        raise Problem(401, "login_required", "this login has ended")
    query = "SELECT COUNT(*) FROM web_member_wallets WHERE address = ? AND has_ended = 0"
    if transaction.rows(query, (address,))[0][0] >= WALLETS_MAX:
        message = f"this account has {WALLETS_MAX} devices: ask the founder for a recovery link"
        raise Problem(409, "too_many_devices", message)
    return add_link(transaction, "device", address)


def find_link(transaction: Transaction, token: str, wallet: bytes = b"") -> Link:
    """Return a link that works, or that this wallet has used. Raises Problem."""
    row = transaction.row(
        "SELECT kind, address, expires_at, used_by FROM web_member_links WHERE digest = ?",
        (_digest(token),),
    )
    if row is None:
        raise _no_link("unknown", "this link is incomplete, or a newer one has replaced it")
    link = Link(row[0], bytes(row[1]), row[2], bytes(row[3]))
    if link.used_by not in {b"", wallet}:
        raise _no_link("used", "this link has been used: ask for a new one")
    if not link.used_by and link.expires_at <= now_ms():
        raise _no_link("ended", "this link has expired: ask for a new one")
    return link


def use_link(transaction: Transaction, token: str, wallet: bytes, *, has_account: bool) -> None:
    """Give a wallet what a link offers. It may repeat that, with no effect. Raises Problem."""
    transaction.lock(LOCK)
    link = find_link(transaction, token, wallet)
    if link.used_by:
        return
    if link.kind == "founder":
        _make_founder(transaction, address_of(transaction, wallet))
    else:
        _require_unused(transaction, wallet, link.address, has_account=has_account)
        if link.kind == "recovery":
            end_access(transaction, link.address, but_link=token)
        _set_wallet(transaction, wallet, link.address, has_ended=False)
    statement = "UPDATE web_member_links SET used_by = ? WHERE digest = ?"
    transaction.execute(statement, (wallet, _digest(token)))


def address_of(transaction: Transaction, wallet: bytes) -> bytes:
    """Return the address as which a wallet logs in. Raises Problem if it may not any more."""
    query = "SELECT address, has_ended FROM web_member_wallets WHERE wallet = ?"
    address, has_ended = transaction.row(query, (wallet,)) or (wallet, False)
    if has_ended:
        message = "this key has ended: its account has moved to another device, or was deleted"
        raise Problem(403, "wallet_ended", message)
    return bytes(address)


def confirm_wallet(transaction: Transaction, wallet: bytes) -> None:
    """Check again after a login is saved: a recovery at the same time could miss that login."""
    transaction.lock(LOCK)
    address_of(transaction, wallet)


def end_access(transaction: Transaction, address: bytes, *, but_link: str = "") -> None:
    """End a member's wallets, links, logins and API keys, also the keys of its agents."""
    transaction.lock(LOCK)
    end_founders_links(transaction, address)
    _set_wallet(transaction, address, address, has_ended=True)
    transaction.execute(
        "UPDATE web_member_wallets SET has_ended = 1, changed_ns = ? WHERE address = ?",
        (clocks.time_ns(), address),
    )
    statement = "DELETE FROM web_member_links WHERE address = ? AND digest <> ?"
    transaction.execute(statement, (address, _digest(but_link)))
    own = "SELECT account FROM history_accounts WHERE address = ?"
    agents = f"SELECT account FROM history_accounts WHERE owner > 0 AND owner IN ({own})"  # noqa: S608 - only placeholders
    keys = KEYS.select(transaction, f"account IN ({own} UNION {agents})", (address, address))
    KEYS.end(transaction, [one.id for one in keys], now_ms())
    logins = LOGINS.select(transaction, "address = ?", (address,))
    LOGINS.end(transaction, [one.name for one in logins], now_ms())


def end_founders_links(transaction: Transaction, address: bytes) -> None:
    """End the recovery links that a founder, or whoever had the founder's phone, may have made."""
    if role_of(transaction, address) == "founder":
        statement = "DELETE FROM web_member_links WHERE kind = 'recovery' AND address <> ?"
        transaction.execute(statement, (address,))


def _make_founder(transaction: Transaction, address: bytes) -> None:
    if state_of(transaction, address) != "active":
        raise Problem(403, "account_stopped", "a banned member cannot become the founder")
    transaction.lock(play_tables.LOCK)
    if not play_tables.ask_again(transaction, address):
        play_tables.add_user(transaction, address, "")
    set_role(transaction, address, "founder")
    add_request(transaction, address, "become_founder", "", {}, state="done")


def _require_unused(
    transaction: Transaction, wallet: bytes, address: bytes, *, has_account: bool
) -> None:
    """Refuse a wallet that would lose another account by the link."""
    row = transaction.row("SELECT address FROM web_member_wallets WHERE wallet = ?", (wallet,))
    has_joined = transaction.row("SELECT 1 FROM web_play_users WHERE address = ?", (wallet,))
    if (row or has_joined or has_account) and (bytes(row[0]) if row else wallet) != address:
        message = "this key has another account: use a new passkey, or another browser"
        raise Problem(409, "wallet_in_use", message)


def _set_wallet(
    transaction: Transaction, wallet: bytes, address: bytes, *, has_ended: bool
) -> None:
    columns = ("wallet", "address", "has_ended", "changed_ns")
    row = (wallet, address, int(has_ended), clocks.time_ns())
    transaction.upsert("web_member_wallets", columns, [row], key=("wallet",))


def _digest(token: str) -> str:
    return hashlib.sha256(token.encode()).hexdigest()


def _no_link(reason: str, message: str) -> Problem:
    return Problem(403, f"link_{reason}", message, field="link")
