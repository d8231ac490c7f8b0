"""Outcome tokens: one number for YES or NO of a market, as other exchanges have them."""

from quorumbook.cluster.services.web.views.order_views import Outcome


def token_of(market: int, outcome: Outcome) -> int:
    """Return the number of an outcome."""
    return 2 * market + (outcome is Outcome.YES)


def outcome_of(token: int) -> tuple[int, Outcome]:
    """Return the market and the outcome of a number."""
    return token // 2, Outcome.YES if token % 2 else Outcome.NO
