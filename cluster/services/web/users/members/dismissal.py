"""Ends what a moderator has started, in the transaction that takes their rights."""

from collections.abc import Collection, Iterable
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.catalogue import moderation_tables as tables
from quorumbook.cluster.runtime.catalogue.moderation_tables import DECISIONS, REFUND_FROM, Request
from quorumbook.cluster.runtime.catalogue.questions import CHALLENGE_SECONDS_MAX, texts_subject
from quorumbook.cluster.runtime.catalogue.webhook import set_webhook
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.config import clocks
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_MUST_FINISH: Final = frozenset({"ban", "unban", "forget", "suspend"})
"""These have changed the tables already. The granter only makes the exchange agree."""
_LONGEST_WAIT_NS: Final = 2 * CHALLENGE_SECONDS_MAX * NANOSECONDS_PER_SECOND
"""The longest challenge window, and as long again for outages."""


def invitation_label(account: int) -> str:
    """Return how the labels of the invitations end that a moderator makes on the page."""
    return f"from account {account}"


def require_rights(transaction: Transaction, who: bytes) -> None:
    """Raise Problem if a moderator was dismissed while their request was on its way."""
    transaction.lock(tables.LOCK)
    if who != tables.FOUNDER and tables.role_of(transaction, who) == "member":
        raise Problem(403, "moderator_required", "only a moderator's login may do this")


def unsettled_in(markets: Iterable[MarketRecord]) -> frozenset[int]:
    """Return the numbers of the markets that are not paid yet."""
    return frozenset(market.number for market in markets if market.state not in RESOLVED)


def end_unfinished_work(
    transaction: Transaction, by: bytes, account: int, address: bytes, unsettled: Collection[int]
) -> None:
    """End a moderator's invitations, webhook, waiting actions and unpaid results.

    The nodes say which markets are `unsettled`. No saved time can, because outages extend windows.
    """
    transaction.lock(tables.LOCK)
    if tables.role_of(transaction, address) == "member":
        return
    statement = "UPDATE web_play_invitations SET expires_at = 1 WHERE label LIKE ?"
    transaction.execute(statement, (f"%{invitation_label(account)}",))
    last_webhooks = tables.page_of_requests(transaction, 1, actions=["webhook"])
    if any(request.asked_by == address for request in last_webhooks):
        set_webhook(transaction, "", "")
    for one in tables.waiting_requests(transaction):
        if one.asked_by == address and _can_be_dropped(one):
            ended = one._replace(state="failed", reason=tables.RIGHTS_ENDED)
            tables.update_request(transaction, one, ended)
    since_ns = clocks.time_ns() - _LONGEST_WAIT_NS
    for action in DECISIONS:
        for one in tables.requests_by(transaction, address, action, since_ns):
            if _is_unpaid(transaction, one, unsettled):
                subject = texts_subject(one.arguments["event"])  # It must not wait for `one`.
                arguments = one.arguments | {"decision": one.id}
                tables.add_request(transaction, by, "suspend", subject, arguments)


def _can_be_dropped(request: Request) -> bool:
    """Return whether ending a waiting request leaves nothing half done."""
    progress = request.progress
    if request.action == "ask":
        return not request.subject
    if request.action in DECISIONS:
        # A cancellation of version 0.5.0 has a title, but has not noted what it proposed.
        return not progress.get("proposed", "title" in progress) and REFUND_FROM not in progress
    return request.action not in _MUST_FINISH and not progress


def _is_unpaid(transaction: Transaction, decision: Request, unsettled: Collection[int]) -> bool:
    """Return whether a result still waits for its payout, and nobody has replaced it."""
    if decision.state == "waiting":
        return REFUND_FROM not in decision.progress
    is_pending = any(market in unsettled for market in decision.progress.get("proposed", ()))
    return is_pending and not tables.is_replaced(transaction, decision)
