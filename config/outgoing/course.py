"""The course of one request: its time limit, redirects and tries. This opens no connection."""

import time
from base64 import b64encode
from dataclasses import replace
from typing import Any, Final, NamedTuple
from urllib.parse import unquote_to_bytes, urljoin, urlsplit

from tenacity import RetryCallState, stop_after_attempt, stop_before_delay

from quorumbook.config.outgoing.messages import Answer, Failure, Request, RequestError, Retry, shown
from quorumbook.config.outgoing.proxies import usable_proxy_of
from quorumbook.config.outgoing.retries import TRIES, may_repeat, pause_after

_REDIRECTS_MAX: Final = 10
_HEADERS: Final = {"user-agent": "quorumbook", "accept-encoding": "gzip"}
_PUBLIC_HEADERS: Final = frozenset({"accept", "content-type", "user-agent"})


class Try(NamedTuple):
    """One request on the wire."""

    url: str
    headers: dict[str, str]
    proxy: str | None


class Course:
    """Where a request goes next, and how much time it has left.

    The HTTP libraries follow no redirect themselves: they would keep the first address's proxy,
    and send a secret in a header of ours to the other server.
    """

    def __init__(self, request: Request) -> None:
        """Start the time limit."""
        self._request = request
        self._deadline: Final = time.monotonic() + request.seconds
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

    def follow(self, answer: Answer) -> bool:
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


def retry_options(request: Request) -> dict[str, Any]:
    """Return the options with which tenacity repeats a request.

    A pause that does not fit into the time limit is not made. The caller then gets the last
    answer, and `retry_after_s` tells it when to ask again.
    """

    def is_worth_repeating(state: RetryCallState) -> bool:
        return may_repeat(request, _outcome(state))

    tries = 2 if request.retry is Retry.DROPPED else TRIES
    return {
        "retry": is_worth_repeating,
        "wait": lambda state: pause_after(_outcome(state), state.attempt_number),
        "stop": stop_after_attempt(tries) | stop_before_delay(request.seconds),
        "retry_error_callback": lambda state: state.outcome.result(),
    }


def _outcome(state: RetryCallState) -> Answer | RequestError:
    """Return how the last try has ended. Other errors, such as a cancellation, are raised."""
    assert state.outcome is not None
    error = state.outcome.exception()
    return error if isinstance(error, RequestError) else state.outcome.result()


def basic_authentication(url: str) -> str:
    """Return the header's value for the user and password in an address; empty without them."""
    parts = urlsplit(url)
    if not (parts.username or parts.password):
        return ""
    login = unquote_to_bytes(f"{parts.username}:{parts.password or ''}")
    return f"Basic {b64encode(login).decode()}"
