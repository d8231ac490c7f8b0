"""The moderators of an exchange with play money, and what they have asked the granter to do.

The tables have migrations of their own, so an older program can still use the other tables.
"""

import secrets
from collections.abc import Mapping, Sequence
from typing import Any, Final, Literal, NamedTuple

import msgspec

from quorumbook.client.history.database import Transaction
from quorumbook.config import clocks
from quorumbook.config.json_text import decode_json

LOCK: Final = "web_moderation"
"""The name of the lock that orders the writes to these tables."""
REQUESTS: Final = "web_moderation_requests"
FOUNDER: Final = b""
"""Stands for the operator's login and the command line, which have no wallet."""
RESTORED: Final = "a backup was restored: check whether this has happened, and ask again if not"
REFUND_FROM: Final = "refund_from"
"""In the progress of a refund that has begun: the first account of its next page; 0 for none."""
REFUND_START: Final[Mapping[str, Any]] = {REFUND_FROM: 1, "due": [], "kept": 0}
RIGHTS_ENDED: Final = "the moderator's rights ended before this was done"
DECISIONS: Final = ("resolve", "correct", "cancel")
"""The actions that propose a result."""
_LATEST_NS: Final = (1 << 63) - 1
Role = Literal["founder", "moderator", "member"]
"""A founder is a moderator who may also appoint others."""
State = Literal["waiting", "done", "failed"]


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    for statement in (
        (
            "TABLE web_moderators (address BYTEA PRIMARY KEY, role TEXT NOT NULL, "
            "changed_ns BIGINT NOT NULL)"
        ),
        (
            f"TABLE {REQUESTS} (id TEXT PRIMARY KEY, asked_ns BIGINT NOT NULL, "
            "asked_by BYTEA NOT NULL, action TEXT NOT NULL, subject TEXT NOT NULL, "
            "state TEXT NOT NULL, reason TEXT NOT NULL, arguments TEXT NOT NULL, "
            "progress TEXT NOT NULL)"
        ),
        f"INDEX web_moderation_by_time ON {REQUESTS} (asked_ns)",
        f"INDEX web_moderation_by_subject ON {REQUESTS} (subject, asked_ns)",
        f"INDEX web_moderation_waiting ON {REQUESTS} (asked_ns) WHERE state = 'waiting'",
        f"INDEX web_moderation_by_action ON {REQUESTS} (action, asked_ns)",
        (
            "TABLE web_webhook (id BIGINT PRIMARY KEY, url TEXT NOT NULL, site TEXT NOT NULL, "
            "posted TEXT NOT NULL, trouble TEXT NOT NULL)"
        ),
    ):
        transaction.execute(f"CREATE {statement}")


class Request(NamedTuple):
    """One action of a moderator. The row stays as the record of who did what."""

    id: str
    asked_ns: int
    asked_by: bytes
    action: str
    subject: str
    """Such as "event 7" or "account 12". Requests with the same subject run in their order."""
    state: State
    reason: str
    """Why it has failed, or what it waits for."""
    arguments: dict[str, Any]
    progress: dict[str, Any]
    """What the granter has saved, to go on after a crash."""


def role_of(transaction: Transaction, address: bytes) -> Role:
    """Return a wallet's role."""
    row = transaction.row("SELECT role FROM web_moderators WHERE address = ?", (address,))
    role: Role = row[0] if row else "member"
    return role


def all_moderators(transaction: Transaction) -> dict[bytes, Role]:
    """Return the wallets of moderators and founders."""
    rows = transaction.rows("SELECT address, role FROM web_moderators WHERE role <> 'member'")
    return {bytes(address): role for address, role in rows}


def set_role(transaction: Transaction, address: bytes, role: Role) -> None:
    """Change a role. "member" is stored too, so that a backup's older role never wins."""
    row = (address, role, clocks.time_ns())
    transaction.upsert("web_moderators", ("address", "role", "changed_ns"), [row], key=("address",))


def add_request(
    transaction: Transaction,
    asked_by: bytes,
    action: str,
    subject: str,
    arguments: Mapping[str, Any],
    *,
    request_id: str = "",
    state: State = "waiting",
) -> Request:
    """Store a request and return it. If its id exists, return that request instead.

    The state "done" only records an action that needs no granter.
    """
    request_id = request_id or secrets.token_hex(16)
    transaction.lock(LOCK)
    ((last_ns,),) = transaction.rows("SELECT max(asked_ns) FROM web_moderation_requests")
    asked_ns = max(clocks.time_ns(), (last_ns or 0) + 1)  # The clocks of web processes differ.
    transaction.execute(
        "INSERT INTO web_moderation_requests VALUES (?, ?, ?, ?, ?, ?, '', ?, '{}') "
        "ON CONFLICT DO NOTHING",
        (request_id, asked_ns, asked_by, action, subject, state, _json(arguments)),
    )
    return _requests(transaction, "id = ?", (request_id,))[0]


def find_request(transaction: Transaction, request_id: str) -> Request | None:
    """Return the request with an id."""
    return next(iter(_requests(transaction, "id = ?", (request_id,))), None)


def waiting_requests(transaction: Transaction) -> list[Request]:
    """Return what the granter has to do, the oldest first."""
    if not transaction.has_table(REQUESTS):  # No web process of this version has run yet.
        return []
    return _requests(transaction, "state = 'waiting' ORDER BY asked_ns", ())


def last_requests(transaction: Transaction, limit: int, subject: str = "") -> list[Request]:
    """Return the newest requests, of all subjects or of one."""
    return page_of_requests(transaction, limit, subjects=[subject] if subject else ())


def page_of_requests(
    transaction: Transaction,
    limit: int,
    before_ns: int | None = None,
    *,
    subjects: Sequence[str] = (),
    actions: Sequence[str] = (),
) -> list[Request]:
    """Return the newest requests before a time. Subjects and actions narrow the choice."""
    conditions = ["asked_ns < ?"]
    values: list[object] = [_LATEST_NS if before_ns is None else min(before_ns, _LATEST_NS)]
    if subjects:
        conditions.append(f"subject IN ({', '.join('?' * len(subjects))})")
        values += subjects
    if actions:
        conditions.append(f"action IN ({', '.join('?' * len(actions))})")
        values += actions
    condition = f"{' AND '.join(conditions)} ORDER BY asked_ns DESC LIMIT ?"
    return _requests(transaction, condition, (*values, limit))


def requests_by(transaction: Transaction, who: bytes, action: str, after_ns: int) -> list[Request]:
    """Return one moderator's requests for an action after a time, without those that failed."""
    condition = "action = ? AND asked_ns > ? AND asked_by = ? AND state <> 'failed'"
    return _requests(transaction, condition, (action, after_ns, who))


def requests_about(transaction: Transaction, subject: str, action: str) -> list[Request]:
    """Return all requests for an action on a subject."""
    found = _requests(transaction, "subject = ? ORDER BY asked_ns", (subject,))
    return [one for one in found if one.action == action]


def is_replaced(transaction: Transaction, decision: Request) -> bool:
    """Return whether a later decision has proposed another result."""
    return any(
        one.asked_ns > decision.asked_ns and one.state != "failed" and one.progress.get("proposed")
        for one in _requests(transaction, "subject = ?", (decision.subject,))
    )


def last_hiding_ns(transaction: Transaction, subject: str) -> int:
    """Return when a moderator last hid the earlier texts of a question; 0 if nobody has."""
    condition = (
        "subject = ? AND state <> 'failed' AND arguments LIKE ? ORDER BY asked_ns DESC LIMIT 1"
    )
    # No text can look like this field, because JSON escapes the quotation marks in texts.
    found = _requests(transaction, condition, (subject, '%"hide_earlier":true%'))
    return found[0].asked_ns if found else 0


def requests_after(
    transaction: Transaction, action: str, after_ns: int, limit: int
) -> list[Request]:
    """Return the first requests for an action after a time."""
    condition = "action = ? AND asked_ns > ? ORDER BY asked_ns LIMIT ?"
    return _requests(transaction, condition, (action, after_ns, limit))


def update_request(transaction: Transaction, before: Request, after: Request) -> bool:
    """Store what the granter has done; return False if another granter has changed the row."""
    new = (after.subject, after.state, after.reason, _json(after.progress))
    return bool(
        transaction.execute(
            "UPDATE web_moderation_requests SET subject = ?, state = ?, reason = ?, progress = ? "
            "WHERE id = ? AND state = 'waiting' AND progress = ?",
            (*new, before.id, _json(before.progress)),
        )
    )


def note_restore(transaction: Transaction) -> None:
    """End the requests that wait. A refund that has begun checks all its payments again instead."""
    for one in waiting_requests(transaction):
        if REFUND_FROM in one.progress:
            after = one._replace(progress={**one.progress, **REFUND_START})
        else:
            after = one._replace(state="failed", reason=RESTORED)
        update_request(transaction, one, after)


def _json(values: Mapping[str, Any]) -> str:
    return msgspec.json.encode(dict(values), order="sorted").decode()


def _requests(transaction: Transaction, condition: str, values: Sequence[object]) -> list[Request]:
    query = f"SELECT {', '.join(Request._fields)} FROM {REQUESTS} WHERE {condition}"  # noqa: S608 - names from the program
    return [
        Request._make((*row[:2], bytes(row[2]), *row[3:7], *map(decode_json, row[7:])))
        for row in transaction.rows(query, values)
    ]
