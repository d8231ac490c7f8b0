"""Which requests are sent again, and when. This opens no connection."""

import re
from collections.abc import Mapping
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from http import HTTPStatus
from typing import Final

from quorumbook.config.outgoing.messages import Answer, Failure, Request, RequestError, Retry

TRIES: Final = 3
FIRST_PAUSE_SECONDS: Final = 0.25
"""It doubles with each try, unless the server names a longer one."""
PASSING_STATUSES: Final = frozenset({408, 429, *range(500, 600)})
"""A CDN has its own statuses for an origin that is down, such as Cloudflare's 520 to 530."""
_PASSING_FAILURES: Final = frozenset(
    {Failure.UNREACHABLE, Failure.PROXY_SILENT, Failure.DROPPED, Failure.CUT_SHORT}
)


def may_repeat(request: Request, outcome: Answer | RequestError) -> bool:
    """Return whether another try can help, and cannot make the server act twice."""
    is_harmless = request.is_idempotent or request.method in {"GET", "HEAD"}
    if request.retry is Retry.NEVER:
        return False
    if isinstance(outcome, Answer):
        is_passing = request.retry is Retry.PASSING and outcome.status in PASSING_STATUSES
        return is_passing and (is_harmless or outcome.status == HTTPStatus.TOO_MANY_REQUESTS)
    causes = _PASSING_FAILURES if request.retry is Retry.PASSING else {Failure.DROPPED}
    return outcome.failure in causes and (is_harmless or not outcome.may_have_arrived)


def pause_after(outcome: Answer | RequestError, failed: int) -> float:
    """Return the seconds until the next try, after so many have `failed`."""
    pause = FIRST_PAUSE_SECONDS * 2.0 ** (failed - 1)
    if isinstance(outcome, Answer):
        return max(pause, retry_after_s(outcome.headers) or 0.0)
    if outcome.failure is Failure.DROPPED and failed == 1:
        return 0.0  # The server closed an idle connection just then.
    return pause


def retry_after_s(headers: Mapping[str, str]) -> float | None:
    """Return for how long a server wants no request: `Retry-After` has seconds or a date."""
    said = headers.get("Retry-After", "").strip()
    if re.fullmatch(r"\d{1,9}(\.\d*)?", said, re.ASCII):
        return float(said)
    until = _date(said)
    if until is None:
        return None
    # By the server's own clock where it tells the time: this machine's may differ.
    now = _date(headers.get("Date", "")) or datetime.now(UTC)
    return max(0.0, (until - now).total_seconds())


def _date(text: str) -> datetime | None:
    try:
        found = parsedate_to_datetime(text)
    except ValueError, OverflowError:
        return None
    return found if found.tzinfo else found.replace(tzinfo=UTC)
