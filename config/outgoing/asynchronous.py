"""Sends requests from an event loop."""

import asyncio
from collections.abc import AsyncGenerator
from contextlib import aclosing
from typing import Final

import aiohttp
from tenacity import AsyncRetrying

from quorumbook.config.outgoing.certificates import tls_context
from quorumbook.config.outgoing.course import Course, Try, retry_options
from quorumbook.config.outgoing.messages import Answer, Failure, Request, RequestError, too_long
from quorumbook.config.outgoing.proxies import usable_proxy_of

_FAILURES: Final = (
    (TimeoutError, Failure.TIMEOUT),
    (aiohttp.ClientProxyConnectionError, Failure.PROXY_SILENT),
    (aiohttp.ClientHttpProxyError, Failure.PROXY_REFUSES),
    (aiohttp.ClientSSLError, Failure.CERTIFICATE),
    (aiohttp.ClientConnectorDNSError, Failure.UNKNOWN_HOST),
    (aiohttp.ClientConnectorError, Failure.UNREACHABLE),
    (aiohttp.ClientPayloadError, Failure.CUT_SHORT),
    (aiohttp.ClientResponseError, Failure.NOT_HTTP),
    (ValueError, Failure.UNUSABLE),
)
"""The order matters: some are subclasses of others."""


async def fetch(request: Request) -> Answer:
    """Return the answer to a request, with any status. Raises RequestError."""
    async with aclosing(Connections()) as connections:
        return await connections.fetch(request)


async def listen(request: Request) -> AsyncGenerator[bytes]:
    """Yield the messages of a WebSocket, after sending the request's body if it has one.

    It ends only with RequestError, also if no message comes within the request's time limit.
    """
    url = f"http{request.url.removeprefix('ws')}"
    proxy, tracing = usable_proxy_of(url), aiohttp.TraceConfig()
    tracing.on_request_redirect.append(_refuse_redirect)
    has_tls = any(one.lower().startswith("https:") for one in (url, proxy or ""))
    try:
        async with aiohttp.ClientSession(trace_configs=[tracing]) as session:
            async with asyncio.timeout(request.seconds):
                socket = await session.ws_connect(
                    url,
                    proxy=proxy,
                    ssl=tls_context() if has_tls else True,
                    max_msg_size=request.bytes_max,
                )
                if request.body:
                    await socket.send_str(request.body.decode())
            while True:
                async with asyncio.timeout(request.seconds):
                    message = await socket.receive()  # It answers pings.
                if message.type not in {aiohttp.WSMsgType.TEXT, aiohttp.WSMsgType.BINARY}:
                    break
                yield message.data.encode() if isinstance(message.data, str) else message.data
    except RequestError:
        raise
    except (aiohttp.ClientError, OSError, ValueError) as error:
        raise _explained(error) from None
    raise RequestError(Failure.DROPPED)


async def _refuse_redirect(*_: object) -> None:
    raise RequestError(Failure.UNUSABLE)


def _explained(error: Exception) -> RequestError:
    """Return an error without the text of the original, which may have the address."""
    found = (failure for kind, failure in _FAILURES if isinstance(error, kind))
    return RequestError(next(found, Failure.DROPPED))


class Connections:
    """Keeps connections open between requests."""

    def __init__(self) -> None:
        self._session: aiohttp.ClientSession | None = None
        self._is_closed = False

    async def fetch(self, request: Request) -> Answer:
        """Return the answer to a request, with any status. Raises RequestError."""
        retrying = AsyncRetrying(**retry_options(request))
        try:
            return await retrying(self._try, request, Course(request))
        finally:
            # A retry, or one of several requests at once, can outlive the connections' owner.
            if self._is_closed:
                await self.aclose()

    async def aclose(self) -> None:
        """Close all connections. Later requests leave none open."""
        self._is_closed = True
        session, self._session = self._session, None
        if session is not None:
            await session.close()

    async def _try(self, request: Request, course: Course) -> Answer:
        try:
            async with asyncio.timeout(course.seconds_left):
                while True:
                    answer = await self._send(request, course.next())
                    if not course.follow(answer):
                        return answer
        except RequestError:
            raise
        except (aiohttp.ClientError, OSError, ValueError) as error:
            raise _explained(error) from None

    async def _send(self, request: Request, one: Try) -> Answer:
        if self._session is None:
            self._session = aiohttp.ClientSession(timeout=aiohttp.ClientTimeout())
        has_tls = any(url.lower().startswith("https:") for url in (one.url, one.proxy or ""))
        content = bytearray()
        async with self._session.request(
            request.method,
            one.url,
            data=request.body or None,
            headers=one.headers,
            proxy=one.proxy,
            allow_redirects=False,
            ssl=tls_context() if has_tls else True,
        ) as response:
            async for part in response.content.iter_any():
                content += part
                if len(content) > request.bytes_max:
                    raise too_long(request)
            return Answer(response.status, response.headers, bytes(content))
