"""Changes to a member, for the page and the command line. Each is recorded with who asked."""

from collections.abc import Collection
from typing import Final, Literal, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue import moderation_tables, play_tables
from quorumbook.cluster.runtime.catalogue.member_tables import LOCK, set_state, state_of
from quorumbook.cluster.runtime.catalogue.moderation_tables import (
    FOUNDER,
    Request,
    role_of,
    set_role,
)
from quorumbook.cluster.runtime.catalogue.seasons import begin_season
from quorumbook.cluster.services.web.exchange.leader_names import note_change, remove_name
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid
from quorumbook.cluster.services.web.users.members.allowances import (
    is_founder,
    require_gift_allowed,
)
from quorumbook.cluster.services.web.users.members.dismissal import (
    end_unfinished_work,
    require_rights,
)
from quorumbook.cluster.services.web.users.members.links import (
    add_link,
    end_access,
    end_founders_links,
)
from quorumbook.cluster.services.web.views.amounts import money_text

Change = Literal["ban", "unban", "give", "forget", "appoint", "dismiss"]
GIFT_MAX: Final = 10**12
_OF_MODERATORS: Final = frozenset({"ban", "unban", "give"})
_WITHOUT_GRANTER: Final = frozenset({"appoint", "dismiss"})


class Target(NamedTuple):
    """The member whom a change is about."""

    account: int
    address: bytes


def change_member(
    transaction: Transaction,
    by: bytes,
    change: Change,
    member: Target,
    unsettled: Collection[int],
    *,
    amount: int = 0,
    request_id: str = "",
) -> Request:
    """Change the tables, and ask the granter for the rest, once for each id. Raises Problem.

    `unsettled` are the markets whose results a dismissal can still stop.
    """
    transaction.lock(LOCK)
    arguments = {"address": member.address.hex(), "amount": amount}
    if amount:
        arguments["summary"] = f"gave {money_text(amount)} to account {member.account}"
    if earlier := _earlier(transaction, request_id, change, arguments):
        return earlier
    _require_member(transaction, member)
    _require_right(transaction, by, change, member.address)
    if (change == "give") != (amount > 0) or amount > GIFT_MAX:
        raise invalid("amount", "only a gift has an amount: above 0, and at most 1,000,000")
    if change == "give":
        require_gift_allowed(transaction, by, member.account, amount)
    if change in {"dismiss", "ban", "forget"}:
        end_unfinished_work(transaction, by, *member, unsettled)
    _apply(transaction, change, member.address)
    return moderation_tables.add_request(
        transaction,
        by,
        change,
        f"account {member.account}",
        arguments,
        request_id=request_id,
        state="done" if change in _WITHOUT_GRANTER else "waiting",
    )


def left_of_gift(transaction: Transaction, gift: Request) -> int:
    """Return how much of a paid gift is neither taken back, nor being taken back."""
    if (gift.action, gift.state) != ("give", "done"):
        return 0
    left: int = gift.arguments["amount"]
    for one in moderation_tables.requests_about(transaction, gift.subject, "take_back"):
        if one.arguments["gift"] == gift.id and one.state != "failed":
            left = one.progress["kept"] if one.state == "done" else 0
    return left


def take_gift_back(
    transaction: Transaction, by: bytes, gift_id: str, request_id: str = ""
) -> Request:
    """Ask the granter to take back what is left of a gift, once for each id. Raises Problem."""
    transaction.lock(LOCK)
    if earlier := moderation_tables.find_request(transaction, request_id):
        if earlier.arguments.get("gift") != gift_id:
            raise Problem(422, "idempotency_key_reused", "this key was used for another request")
        return earlier
    gift = moderation_tables.find_request(transaction, transaction.storable(gift_id))
    if gift is None or gift.action != "give":
        raise Problem(404, "not_found", "there is no such gift")
    address = gift.arguments["address"]
    _require_right(transaction, by, "give", bytes.fromhex(address))
    if is_founder(transaction, gift.asked_by) and not is_founder(transaction, by):
        raise Problem(403, "founder_required", "only the founder may take back a founder's gift")
    if not (amount := left_of_gift(transaction, gift)):
        raise Problem(409, "nothing_to_take_back", "this gift is not paid, or was taken back")
    arguments = {"address": address, "amount": amount, "gift": gift.id}
    return moderation_tables.add_request(
        transaction, by, "take_back", gift.subject, arguments, request_id=request_id
    )


def add_recovery_link(transaction: Transaction, by: bytes, member: Target) -> tuple[str, int]:
    """Return the path and the end of a link that replaces a member's devices. Raises Problem."""
    transaction.lock(LOCK)
    require_rights(transaction, by)
    _require_member(transaction, member)
    if by not in {FOUNDER, member.address} and role_of(transaction, member.address) == "founder":
        raise Problem(403, "operator_required", "only the command line changes a founder")
    subject = f"account {member.account}"
    moderation_tables.add_request(transaction, by, "recover", subject, {}, state="done")
    return add_link(transaction, "recovery", member.address)


def start_season(
    transaction: Transaction, by: bytes, name: str, *, top_up: bool, request_id: str = ""
) -> Request:
    """Begin a season, and perhaps ask for a top-up. Raises ValueError, Problem."""
    transaction.lock(play_tables.LOCK)
    action = "top_up" if top_up else "begin_season"
    return _earlier(transaction, request_id, action, {"name": name}) or (
        moderation_tables.add_request(
            transaction,
            by,
            action,
            f"season {begin_season(transaction, name).number}",
            {"name": name},
            request_id=request_id,
            state="waiting" if top_up else "done",
        )
    )


def _earlier(
    transaction: Transaction, request_id: str, action: str, arguments: object
) -> Request | None:
    found = moderation_tables.find_request(transaction, request_id)
    if found and (found.action, found.arguments) != (action, arguments):
        raise Problem(422, "idempotency_key_reused", "this key was used for another request")
    return found


def _require_member(transaction: Transaction, member: Target) -> None:
    query = "SELECT 1 FROM web_play_users WHERE address = ?"
    has_joined = transaction.row(query, (member.address,))
    if not has_joined or state_of(transaction, member.address) == "forgotten":
        raise Problem(404, "not_found", f"account {member.account} is not a member")


def _require_right(transaction: Transaction, by: bytes, change: Change, address: bytes) -> None:
    if by == FOUNDER:
        return
    require_rights(transaction, by)
    role = role_of(transaction, address)
    if role_of(transaction, by) != "founder" and (change not in _OF_MODERATORS or role != "member"):
        raise Problem(403, "founder_required", "only the founder may do this")
    if role == "founder" and change != "give":  # So the page never loses its last founder.
        raise Problem(403, "operator_required", "only the command line changes a founder")


def _apply(transaction: Transaction, change: Change, address: bytes) -> None:
    if change not in {"give", "unban"}:
        end_founders_links(transaction, address)
    if change == "appoint":
        if state_of(transaction, address) == "banned":
            raise Problem(409, "account_stopped", "this member is banned: lift the ban first")
        set_role(transaction, address, "moderator")
    if change in {"dismiss", "ban", "forget"}:
        set_role(transaction, address, "member")
    if change in {"ban", "unban"}:
        set_state(transaction, address, "banned" if change == "ban" else "active")
        note_change(transaction, address)
    if change == "forget":
        _forget(transaction, address)


def _forget(transaction: Transaction, address: bytes) -> None:
    set_state(transaction, address, "forgotten")
    remove_name(transaction, address, "")
    end_access(transaction, address)
    for statement in (
        # Its place stays used. The label of an invitation for one person may be their name.
        (
            "UPDATE web_play_invitations SET places = places - 1, "
            "label = CASE WHEN places = 1 THEN '' ELSE label END "
            "WHERE code = (SELECT invitation FROM web_play_users WHERE address = ?)"
        ),
        "UPDATE web_play_users SET invitation = '' WHERE address = ?",
        "DELETE FROM web_acceptances WHERE address = ?",  # They have IP addresses.
    ):
        transaction.execute(statement, (address,))
