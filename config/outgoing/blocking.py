"""Sends requests from code that may block."""

from collections.abc import Callable
from concurrent.futures import Future
from contextlib import closing
from http.client import BadStatusLine, HTTPException
from threading import Thread
from typing import Any, Final

import urllib3
from tenacity import Retrying
from urllib3 import exceptions

from quorumbook.config.outgoing.certificates import tls_context
from quorumbook.config.outgoing.course import Course, Try, basic_authentication, retry_options
from quorumbook.config.outgoing.messages import (
    Answer,
    Failure,
    Request,
    RequestError,
    Retry,
    too_long,
    url_of,
)

_PART_BYTES: Final = 1 << 16
_FAILURES: Final = (
    (exceptions.SSLError, Failure.CERTIFICATE),
    (exceptions.NameResolutionError, Failure.UNKNOWN_HOST),
    (exceptions.NewConnectionError, Failure.UNREACHABLE),
    ((exceptions.TimeoutError, TimeoutError), Failure.TIMEOUT),
    (ValueError, Failure.UNUSABLE),
)
"""The order matters: some are subclasses of others."""
_ERRORS: Final = (exceptions.HTTPError, HTTPException, OSError, ValueError)


def fetch(request: Request) -> Answer:
    """Return the answer to a request, with any status. Raises RequestError."""
    with closing(Connections()) as connections:
        return connections.fetch(request)


def fetch_internal(host: str, port: int, path: str, seconds: float) -> Answer:
    """Ask a process of the exchange for a page, once and directly. Raises RequestError."""
    url = url_of(host, port, path)
    return fetch(Request(url, seconds=seconds, retry=Retry.NEVER, is_internal=True))


def within[Result](seconds: float, call: Callable[[], Result]) -> Result:
    """Return what `call` returns in time. Raises RequestError if it takes longer.

    A socket's timeout starts again with each byte, and does not cover the search for a name. So
    the call runs in a thread, which is left to end by itself.
    """
    result: Future[Result] = Future()

    def run() -> None:
        try:
            result.set_result(call())
        except BaseException as error:  # noqa: BLE001 - the caller raises it
            result.set_exception(error)

    thread = Thread(target=run, name="http", daemon=True)
    thread.start()
    thread.join(seconds)
    if not result.done():
        raise RequestError(Failure.TIMEOUT)
    return result.result()


class Connections:
    """Keeps connections open between requests."""

    def __init__(self) -> None:
        self._pools: dict[tuple[str | None, bool], urllib3.PoolManager] = {}

    def fetch(self, request: Request) -> Answer:
        """Return the answer to a request, with any status. Raises RequestError."""
        return Retrying(**retry_options(request))(self._try, request, Course(request))

    def close(self) -> None:
        """Close all connections."""
        for pools in [*self._pools.values()]:
            for key in pools.pools.keys():  # noqa: SIM118 - it cannot be iterated
                pools.pools[key].close()
            pools.clear()

    def _try(self, request: Request, course: Course) -> Answer:
        while True:
            answer = within(course.seconds_left, lambda: self._send(request, course))
            if not course.follow(answer):
                return answer

    def _send(self, request: Request, course: Course) -> Answer:
        one = course.next()
        try:
            response = self._pool(one).urlopen(
                request.method,
                one.url,
                body=request.body or None,
                headers=one.headers,
                timeout=course.seconds_left or 0.001,
                retries=False,
                redirect=False,
                preload_content=False,
            )
        except RequestError:
            raise
        except _ERRORS as error:
            raise RequestError(_failure(error)) from None
        try:
            return Answer(response.status, response.headers, _content(response, request, course))
        finally:
            response.close()  # After a whole answer, the connection is back in its pool.
            response.release_conn()

    def _pool(self, one: Try) -> urllib3.PoolManager:
        key = one.proxy, one.url.startswith("https:")
        if key not in self._pools:
            settings: dict[str, Any] = {"ssl_context": tls_context()} if key[1] else {}
            if one.proxy is None:
                self._pools[key] = urllib3.PoolManager(**settings)
            else:
                if login := basic_authentication(one.proxy):
                    settings["proxy_headers"] = {"Proxy-Authorization": login}
                if one.proxy.lower().startswith("https:"):
                    settings["proxy_ssl_context"] = tls_context()
                self._pools[key] = urllib3.ProxyManager(one.proxy, **settings)
        return self._pools[key]


def _content(response: urllib3.BaseHTTPResponse, request: Request, course: Course) -> bytes:
    content = bytearray()
    while course.seconds_left:
        try:
            part = response.read1(_PART_BYTES, decode_content=True)
        except _ERRORS as error:
            is_late = isinstance(error, exceptions.TimeoutError)
            raise RequestError(Failure.TIMEOUT if is_late else Failure.CUT_SHORT) from None
        if not part:
            return bytes(content)
        content += part
        if len(content) > request.bytes_max:
            raise too_long(request)
    raise RequestError(Failure.TIMEOUT)


def _failure(error: Exception) -> Failure:
    """Return what failed before an answer began. The error's own text may have the address."""
    if isinstance(error, exceptions.ProxyError):
        is_refusal = "Tunnel connection failed" in str(error.original_error)
        return Failure.PROXY_REFUSES if is_refusal else Failure.PROXY_SILENT
    if any(type(cause) is BadStatusLine for cause in error.args):
        return Failure.NOT_HTTP
    found = (failure for kind, failure in _FAILURES if isinstance(error, kind))
    return next(found, Failure.DROPPED)
