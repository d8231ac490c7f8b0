"""Which requests are sent again, when, and where to. This opens no connection."""

import re
import time
from base64 import b64encode
from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from http import HTTPStatus
from typing import Final, NamedTuple
from urllib.parse import unquote_to_bytes, urljoin, urlsplit

from quorumbook.config.outgoing.messages import Answer, Failure, Request, RequestError, Retry, shown
from quorumbook.config.outgoing.proxies import usable_proxy_of

TRIES: Final = 3
FIRST_PAUSE_SECONDS: Final = 0.25
"""It doubles with each try, unless the server names a longer one."""
PASSING_STATUSES: Final = frozenset({408, 429, *range(500, 600)})
"""A CDN has its own statuses for an origin that is down, such as Cloudflare's 520 to 530."""
_PASSING_FAILURES: Final = frozenset(
    {Failure.UNREACHABLE, Failure.PROXY_SILENT, Failure.DROPPED, Failure.CUT_SHORT}
)
_REDIRECTS_MAX: Final = 10
_HEADERS: Final = {"user-agent": "quorumbook", "accept-encoding": "gzip"}
_PUBLIC_HEADERS: Final = frozenset({"accept", "content-type", "user-agent"})


class Try(NamedTuple):
    """One request on the wire."""

    url: str
    headers: dict[str, str]
    proxy: str | None


class Tries:
    """The course of one request: a client sends `next()`, and asks `pause_after` the outcome."""

    def __init__(self, request: Request) -> None:
        """Start the time limit."""
        self._request = request
        self._deadline: Final = time.monotonic() + request.seconds
        self._failed = 0
        self._redirects = 0

    @property
    def seconds_left(self) -> float:
        """What remains of the time limit."""
        return max(0.0, self._deadline - time.monotonic())

    def next(self) -> Try:
        """Return what to send now. Raises RequestError."""
        request = self._request
        try:
            parts = urlsplit(request.url)
            if parts.scheme not in {"http", "https"} or not parts.hostname or parts.port == 0:
                raise RequestError(Failure.UNUSABLE)
            proxy = None if request.is_internal else usable_proxy_of(request.url)
        except ValueError:
            raise RequestError(Failure.UNUSABLE) from None
        given = {name.lower(): value for name, value in request.headers.items()}
        login = basic_authentication(request.url)
        headers = _HEADERS | ({"authorization": login} if login else {}) | given
        url = parts._replace(netloc=parts.netloc.rpartition("@")[2], fragment="").geturl()
        return Try(url, {name.title(): value for name, value in headers.items()}, proxy)

    def pause_after(self, outcome: Answer | RequestError) -> float | None:
        """Return the seconds until the next try; None if this outcome is the result.

        A pause that does not fit into the time limit is not made. The caller then gets the answer,
        and `retry_after_s` tells it when to ask again. Raises RequestError.
        """
        if isinstance(outcome, Answer) and self._follow(outcome):
            return 0.0
        self._failed += 1
        if self._failed >= TRIES or not may_repeat(self._request, outcome):
            return None
        pause = FIRST_PAUSE_SECONDS * 2.0 ** (self._failed - 1)
        if isinstance(outcome, Answer):
            pause = max(pause, retry_after_s(outcome.headers) or 0.0)
        elif outcome.failure is Failure.DROPPED and self._failed == 1:
            pause = 0.0  # The server closed an idle connection just then.
        elif self._request.retry is Retry.DROPPED:
            return None
        return pause if pause < self.seconds_left else None

    def _follow(self, answer: Answer) -> bool:
        """Turn to the address that a redirect names, if it is one to follow."""
        request, place = self._request, answer.headers.get("Location")
        statuses = (301, 302, 303, 307, 308) if request.method in {"GET", "HEAD"} else (307, 308)
        if not (request.follows_redirects and place and answer.status in statuses):
            return False
        self._redirects += 1
        if self._redirects > _REDIRECTS_MAX:
            raise RequestError(Failure.REDIRECTS)
        try:
            url, headers = urljoin(request.url, place), request.headers
        except ValueError:
            return False
        if shown(url) != shown(request.url):  # Another server must not get this one's secrets.
            headers = {name: headers[name] for name in headers if name.lower() in _PUBLIC_HEADERS}
        self._request = replace(request, url=url, headers=headers)
        return True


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


def basic_authentication(url: str) -> str:
    """Return the header's value for the user and password in an address; empty without them."""
    parts = urlsplit(url)
    if not (parts.username or parts.password):
        return ""
    login = unquote_to_bytes(f"{parts.username}:{parts.password or ''}")
    return f"Basic {b64encode(login).decode()}"


def _date(text: str) -> datetime | None:
    try:
        found = parsedate_to_datetime(text)
    except (ValueError, OverflowError):
        return None
    return found if found.tzinfo else found.replace(tzinfo=UTC)
