"""Says why a parlay was not placed or cashed out, and names the leg at fault."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Final

from quorumbook.client import RejectedError
from quorumbook.client.errors import LegRejectedError
from quorumbook.client.event_types.private_events import ParlayDeclined
from quorumbook.cluster.runtime.catalogue.parlay_prices import ParlayRefusedError, Reason
from quorumbook.cluster.services.web.transport.http.problems import Problem, explain, problem_of
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import DeclineReason

_DECLINED: Final[dict[int, Reason]] = {
    DeclineReason.STALE_PRICE: Reason.PRICE_CHANGED,
    DeclineReason.STARTED: Reason.STARTED,
    DeclineReason.SAME_MATCH: Reason.SAME_MATCH,
    DeclineReason.NOT_OFFERED: Reason.NOT_OFFERED,
}
_REJECTED: Final = {Code.NOT_PERMITTED: Reason.OFF, Code.TOO_MANY_MARKETS: Reason.HOUSE_FULL}


@contextmanager
def naming_legs(markets: Sequence[int]) -> Iterator[None]:
    """Turn the errors of a block into problems. `markets` are the legs, in the caller's order."""
    try:
        yield
    except ParlayRefusedError as error:
        raise _problem(error, markets) from None
    except LegRejectedError as error:
        problem, place = problem_of(error), error.leg - 1
        problem.field = f"legs[{place}]"
        problem.message = f"market {markets[place]}: {explain(error.code)}"
        raise problem from None
    except RejectedError as error:
        if error.code not in _REJECTED:
            raise
        raise _problem(
            ParlayRefusedError(_REJECTED[error.code]), markets, error.log_index
        ) from None


def unfilled(declined: ParlayDeclined | None, markets: Sequence[int], log_index: int) -> Problem:
    """Return the answer to a bid or a sale that has ended without a fill."""
    if declined is None:
        message = "the house has not answered in time, or the order was cancelled; no money moved"
        return Problem(422, "parlay_not_accepted", message, log_index=log_index)
    if declined.reason == DeclineReason.LIMIT:
        where = f" in market {declined.leg}" if declined.leg else ""
        message = f"this is above a limit of the house{where}"
        field = _field(declined.leg, markets)
        return Problem(422, "parlay_house_limit", message, field=field, log_index=log_index)
    reason = _DECLINED.get(declined.reason, Reason.OFF)
    return _problem(ParlayRefusedError(reason, declined.leg), markets, log_index)


def _problem(error: ParlayRefusedError, markets: Sequence[int], log_index: int = 0) -> Problem:
    # Messages have no titles, because agents would read other people's texts in them.
    field = _field(error.market, markets)
    return Problem(422, f"parlay_{error.reason}", str(error), field=field, log_index=log_index)


def _field(market: int, markets: Sequence[int]) -> str:
    """Of a market that is there twice, the second is at fault."""
    return {one: f"legs[{place}]" for place, one in enumerate(markets)}.get(market, "")
