"""Signed requests to the web API, repeated while that is safe and may help."""

import asyncio
import hmac
from collections.abc import Mapping
from dataclasses import dataclass, field
from http import HTTPStatus
from ssl import SSLCertVerificationError
from typing import Final, Self
from urllib.parse import urlencode

import httpx2
import msgspec

from quorumbook.client.tracing import current_traceparent
from quorumbook.client.web.api_errors import ApiError, Json, closed_error, error_of
from quorumbook.config import clocks
from quorumbook.config.outgoing.certificates import tls_context
from quorumbook.config.outgoing.messages import shown
from quorumbook.config.outgoing.proxies import usable_proxy_of
from quorumbook.config.outgoing.retries import PASSING_STATUSES, retry_after_s

__all__ = ["ApiError", "ApiKey", "Json", "WebApi", "certificate_error", "connect", "signed_headers"]
RETRY_SECONDS: Final = 15.0
"""Longer than a failover or the restart of a web process, shorter than MCP clients wait."""
REQUEST_SECONDS: Final = 10.0
PAUSE_SECONDS: Final = 0.5
"""The shortest pause before a repeat."""
_PAGE: Final = 500
_UNKNOWN_KEYS_MAX: Final = 10_000
_NOT_SENT: Final = (httpx2.ConnectError, httpx2.ConnectTimeout, httpx2.PoolTimeout)


@dataclass(frozen=True)
class ApiKey:
    """The ID and the secret of an API key."""

    id: str
    secret: str = field(repr=False)

    @classmethod
    def parse(cls, text: str) -> Self:
        """Read `ID:SECRET`. Raises ValueError."""
        name, _, secret = text.strip().partition(":")
        if not (name and secret and text.isascii() and text.strip().isprintable()):
            raise ValueError("an agent's key has the form ID:SECRET")
        return cls(name, secret)

    def sign(self, message: bytes) -> str:
        """Return the HMAC of a message in hexadecimal digits."""
        return hmac.digest(self.secret.encode(), message, "sha256").hex()


def signed_headers(
    key: ApiKey | None, method: str, target: str, body: bytes, idempotency_key: str = ""
) -> dict[str, str]:
    """Return the headers with which a key sends a request now."""
    if key is None:
        return {}
    stamp = str(clocks.time_ns() // 1_000_000)
    # A signature runs once, and only their idempotency keys tell equal writes apart.
    first_line = f"{idempotency_key}\n" if idempotency_key else ""
    signature = key.sign(f"{first_line}{stamp}{method}{target}".encode() + body)
    return {"X-API-Key": key.id, "X-Timestamp": stamp, "X-Signature": signature}


def certificate_error(error: BaseException | None, url: str) -> ApiError | None:
    """Return the error for a site whose certificate is not trusted, if that is the cause."""
    while error is not None and not isinstance(error, SSLCertVerificationError):
        error = error.__cause__ or error.__context__
    if error is None:
        return None
    message = (
        f"the certificate of {shown(url)} is not trusted ({error.verify_message}). For a private "
        "authority, name its file in SSL_CERT_FILE"
    )
    return ApiError("rejected", "certificate_invalid", message)


def connect(url: str) -> httpx2.AsyncClient:
    """Return a pool of connections to the web API at this address. Raises RequestError."""
    return httpx2.AsyncClient(
        base_url=url,
        timeout=REQUEST_SECONDS,
        trust_env=False,
        proxy=usable_proxy_of(url),
        verify=tls_context(),
    )


class WebApi:
    """The web API as one API key sees it; without a key, its public part."""

    def __init__(
        self, http: httpx2.AsyncClient, key: ApiKey | None, retry_seconds: float = RETRY_SECONDS
    ) -> None:
        self.http: Final = http
        self.key: Final = key
        self.retry_seconds: Final = retry_seconds
        self.key_id: Final = key.id if key else ""
        self.had_unknown_result = False
        """Whether an attempt of a write has ended without a result."""
        self._unknown: dict[str, tuple[str, str]] = {}
        """The code and the message for the latest idempotency keys whose write may have run."""

    async def close(self) -> None:
        """End the connections."""
        await self.http.aclose()

    def note_unknown(self, error: ApiError, idempotency_key: str) -> None:
        """Remember that a write may have run, so that no repeat says that nothing happened."""
        error.idempotency_key, self.had_unknown_result = idempotency_key, True
        if idempotency_key:
            self._unknown[idempotency_key] = error.code, str(error)
            if len(self._unknown) > _UNKNOWN_KEYS_MAX:
                del self._unknown[next(iter(self._unknown))]

    def earlier_unknown(self, idempotency_key: str) -> ApiError | None:
        """Return the error of an earlier write with this key, if that may have run."""
        if (earlier := self._unknown.get(idempotency_key)) is None:
            return None
        error = ApiError("unknown", *earlier)
        error.idempotency_key = idempotency_key
        return error

    @property
    def url(self) -> str:
        """The site's origin."""
        return str(self.http.base_url).rstrip("/")

    def without_retries(self) -> WebApi:
        """Return the same API, which sends each request only once."""
        return WebApi(self.http, self.key, retry_seconds=0)

    async def get(self, path: str, **query: str | int | None) -> Json:
        """Read something. Raises ApiError."""
        return await self.send("GET", path, query=query)

    async def items(
        self, path: str, query: Json, limit: int | None = None, cursor: str | None = None
    ) -> tuple[list[Json], str | None]:
        """Return a list up to `limit`, and the cursor of the rest. Raises ApiError.

        With a cursor, or "" for the start, it reads one page, which the API may leave short.
        """
        found, is_one_page = list[Json](), cursor is not None
        while limit is None or len(found) < limit:
            size = _PAGE if limit is None else min(_PAGE, limit - len(found))
            page = await self.get(path, **query, limit=size, cursor=cursor)
            found += page["data"]
            if not (cursor := page.get("next_cursor")) or is_one_page:
                break
        return found, cursor or None

    async def look_up(self, path: str, idempotency_key: str, since: int) -> Json | None:
        """Return the answer to an earlier write, if it came since that second. Raises ApiError."""
        query: Json = {"idempotency_key": idempotency_key, "from": since * 1_000}
        try:
            return await self.get(path, **query)
        except ApiError as error:
            if error.code == "not_found":
                return None
            if error.status != "refused":
                raise
            # The write may have run, so "nothing happened" would be wrong.
            raise ApiError("unknown", "outcome_unknown", str(error)) from None

    async def send(
        self,
        method: str,
        path: str,
        body: Json | None = None,
        *,
        query: Mapping[str, str | int | None] | None = None,
        idempotency_key: str = "",
    ) -> Json:
        """Return the answer to a request. A write needs an idempotency key. Raises ApiError."""
        given = {name: value for name, value in (query or {}).items() if value}
        target = f"{path}?{urlencode(given)}" if given else path
        content = b"" if body is None else msgspec.json.encode(body)
        deadline = clocks.monotonic() + self.retry_seconds
        unknown = self.earlier_unknown(idempotency_key)
        while True:
            try:
                return await self._send_once(method, target, content, idempotency_key)
            except ApiError as error:
                error.idempotency_key = idempotency_key
                if error.status == "unknown":
                    unknown = error
                    self.note_unknown(error, idempotency_key)
                pause = max(error.wait_seconds, PAUSE_SECONDS)
                if error.status == "rejected" or clocks.monotonic() + pause > deadline:
                    # Only the engine's rejection shows that an earlier attempt did nothing either.
                    raise (error if error.is_from_engine else unknown or error) from None
                await asyncio.sleep(pause)

    async def read_range(self, path: str, offsets: range) -> bytes:
        """Return some bytes of a file. Raises ApiError.

        It waits for as long as a quota demands, because a long download is bound to use one up.
        """
        headers = {"Range": f"bytes={offsets[0]}-{offsets[-1]}", "Accept-Encoding": "identity"}
        deadline = clocks.monotonic() + self.retry_seconds
        while True:
            try:
                return self._part_in(await self._exchange("GET", path, b"", "", headers), offsets)
            except ApiError as error:
                pause = max(error.wait_seconds, PAUSE_SECONDS)
                if error.code == "too_many_requests" and self.retry_seconds:
                    deadline += pause
                elif error.status == "rejected" or clocks.monotonic() + pause > deadline:
                    raise
                await asyncio.sleep(pause)

    def _part_in(self, response: httpx2.Response, offsets: range) -> bytes:
        if not response.is_success:
            raise self._failure(response, is_write=False)
        is_part = response.status_code == HTTPStatus.PARTIAL_CONTENT  # A proxy may ignore a range.
        content = response.content if is_part else response.content[offsets.start :]
        if not content:
            raise ApiError("rejected", "answer_invalid", "the file is shorter than its index says")
        return content

    async def _send_once(self, method: str, target: str, body: bytes, idempotency_key: str) -> Json:
        headers = (
            {"Content-Type": "application/json", "Content-Length": str(len(body))} if body else {}
        )
        response = await self._exchange(method, target, body, idempotency_key, headers)
        if response.is_success and (answer := _decode(response.content)) is not None:
            return answer
        raise self._failure(response, is_write=bool(idempotency_key))

    async def _exchange(
        self, method: str, target: str, body: bytes, idempotency_key: str, own: Mapping[str, str]
    ) -> httpx2.Response:
        """Sign and send a request with some headers of its `own`. Raises ApiError."""
        if self.http.is_closed:
            raise closed_error()
        headers = dict(own)
        if idempotency_key:
            headers["Idempotency-Key"] = idempotency_key
        headers |= signed_headers(self.key, method, target, body, idempotency_key)
        is_write = bool(idempotency_key)
        if traceparent := current_traceparent():
            headers["traceparent"] = traceparent
        try:
            # The pool's own limit holds for each read, and an answer can come byte by byte.
            async with asyncio.timeout(REQUEST_SECONDS):
                return await self.http.request(method, target, content=body, headers=headers)
        except (httpx2.HTTPError, TimeoutError) as error:
            if distrust := certificate_error(error, str(self.http.base_url)):
                raise distrust from None
            may_have_run = is_write and not isinstance(error, _NOT_SENT)
            raise self._no_answer(type(error).__name__, may_have_run=may_have_run) from None

    def _failure(self, response: httpx2.Response, *, is_write: bool) -> ApiError:
        """Return the error for an answer that is not the one that was asked for."""
        answer = _decode(response.content)
        if answer is not None and (problem := error_of(answer)):
            return problem
        cause = f"HTTP {response.status_code}"
        if response.status_code in PASSING_STATUSES:  # From a proxy.
            failure = self._no_answer(cause, may_have_run=is_write)
            failure.wait_seconds = retry_after_s(response.headers) or 0
            return failure
        return ApiError("rejected", "wrong_address", f"no web API at {self._address}: {cause}")

    @property
    def _address(self) -> str:
        return shown(str(self.http.base_url))

    def _no_answer(self, cause: str, *, may_have_run: bool) -> ApiError:
        message = f"{self._address} does not answer ({cause})"
        if may_have_run:
            return ApiError("unknown", "outcome_unknown", message)
        return ApiError("refused", "exchange_unreachable", message)


def _decode(content: bytes) -> Json | None:
    try:
        return msgspec.json.decode(content, type=Json)
    except msgspec.DecodeError:
        return None
