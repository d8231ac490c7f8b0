"""How much play money a moderator may create. The limits follow the grant; founders have none."""

from collections.abc import Iterable
from typing import Final

import msgspec

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue.moderation_tables import (
    FOUNDER,
    LOCK,
    Request,
    requests_about,
    requests_by,
    role_of,
)
from quorumbook.cluster.runtime.catalogue.play_tables import read_settings
from quorumbook.cluster.runtime.catalogue.questions import NewQuestion
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid
from quorumbook.cluster.services.web.views.amounts import money_text
from quorumbook.config import clocks
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC, NANOSECONDS_PER_SECOND

DAYS: Final = 30
GRANTS_FROM_A_MODERATOR: Final = 5
INVITATIONS: Final = 200
GRANTS_OF_LIQUIDITY: Final = 5
"""For each answer of one question."""
LIQUIDITY_BUDGET: Final = 60
"""All questions of a moderator together may have this many times the limit of one answer."""


def is_founder(transaction: Transaction, who: bytes) -> bool:
    """Return whether somebody is a founder, or uses the command line."""
    return who == FOUNDER or role_of(transaction, who) == "founder"


def require_gift_allowed(transaction: Transaction, by: bytes, account: int, amount: int) -> None:
    """Raise Problem if a gift exceeds what this moderator may give, or this member may get."""
    if is_founder(transaction, by):
        return
    grant, since_ns = read_settings(transaction).grant, _period_start_ns()
    given = requests_by(transaction, by, "give", since_ns)
    received = [
        one
        for one in requests_about(transaction, f"account {account}", "give")
        if one.asked_ns > since_ns
        and one.state != "failed"
        and not is_founder(transaction, one.asked_by)
    ]
    for rule, most, used in (
        ("moderators may give one member", grant, _total(received)),
        ("a moderator may give", GRANTS_FROM_A_MODERATOR * grant, _total(given)),
    ):
        if used + amount > most:
            message = (
                f"{rule} up to {money_text(most)} in {DAYS} days, and "
                f"{money_text(max(0, most - used))} of that is left: ask the founder for more"
            )
            raise Problem(403, "gift_too_large", message, field="amount")


def require_invitation_allowed(transaction: Transaction, by: bytes) -> None:
    """Raise Problem if a moderator has made too many invitations. Each is worth a grant."""
    transaction.lock(LOCK)
    made = requests_by(transaction, by, "invite", _period_start_ns())
    if len(made) >= INVITATIONS and not is_founder(transaction, by):
        message = f"a moderator may make {INVITATIONS} invitations in {DAYS} days: ask the founder"
        raise Problem(403, "too_many_invitations", message)


def require_liquidity_allowed(transaction: Transaction, by: bytes, question: NewQuestion) -> None:
    """Raise Problem for too much liquidity: a friend who knows the answer can win all of it."""
    if is_founder(transaction, by):
        return
    grants = GRANTS_OF_LIQUIDITY * read_settings(transaction).grant // MICRO_USDC_PER_USDC
    most = max(grants, NewQuestion("").liquidity)
    if question.liquidity > most:
        raise invalid("liquidity", f"only the founder may set a liquidity above {most:,}")
    earlier = requests_by(transaction, by, "ask", _period_start_ns())
    asked = [question, *(msgspec.convert(one.arguments["body"], NewQuestion) for one in earlier)]
    if sum(one.liquidity * max(1, len(one.answers)) for one in asked) > LIQUIDITY_BUDGET * most:
        message = (
            f"a moderator's questions may have a liquidity of {LIQUIDITY_BUDGET * most:,} in "
            f"{DAYS} days: choose less under More options, or ask the founder"
        )
        raise invalid("liquidity", message)


def require_refund_allowed(transaction: Transaction, by: bytes) -> None:
    """Raise Problem if a moderator's refunds have created too much money.

    A refund returns every loss, even if the winner has spent the gain on shares.
    """
    refunds = requests_by(transaction, by, "cancel", _period_start_ns())
    kept = sum(one.progress.get("kept", 0) for one in refunds)
    most = GRANTS_FROM_A_MODERATOR * read_settings(transaction).grant
    if kept >= most and not is_founder(transaction, by):
        message = (
            f"your refunds of the last {DAYS} days have left {money_text(kept)} with winners: "
            "ask the founder to cancel this question"
        )
        raise Problem(403, "founder_required", message)


def _period_start_ns() -> int:
    return clocks.time_ns() - DAYS * 86_400 * NANOSECONDS_PER_SECOND


def _total(gifts: Iterable[Request]) -> int:
    return sum(one.arguments["amount"] for one in gifts)
