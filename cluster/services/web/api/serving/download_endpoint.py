"""Operations that answer with a file, which is sent piece by piece."""

import asyncio
from collections.abc import Mapping
from http import HTTPStatus
from typing import Any, Final

import structlog
from starlette.types import Receive, Send

from quorumbook.client import ClientError
from quorumbook.cluster.services.web.api.serving.endpoint import Endpoint, Headers, respond
from quorumbook.cluster.services.web.api.serving.operations import Call, Quota
from quorumbook.cluster.services.web.transport.fairness.long_work import next_turn
from quorumbook.cluster.services.web.transport.http.downloads import PARQUET, Download
from quorumbook.cluster.services.web.transport.http.problems import Problem

_FOR_EVERYBODY: Final = b"public, max-age=31536000, s-maxage=86400, immutable"
"""A shared cache asks again each day: the file may have expired, or the exchange have closed."""
_FOR_MEMBERS: Final = b"private, max-age=31536000, immutable"
_log = structlog.get_logger()


class _Transfer(Headers):
    """The headers of an answer, and what follows them if the request has passed all checks."""

    download: Download | None = None
    status = HTTPStatus.OK
    offsets = range(0)
    first = b""


class DownloadEndpoint(Endpoint):
    """Serves one such operation, after the same checks as any other."""

    def new_headers(self) -> Headers:
        """Return a list to which `run` can add the file."""
        return _Transfer()

    async def run(self, call: Call, arguments: Mapping[str, Any]) -> bytes:
        """Count the bytes towards the caller's quota, and read the first. Raises Problem."""
        transfer, services = call.response_headers, self.services
        assert isinstance(transfer, _Transfer)
        download: Download = await self.operation.handler(call, **arguments)
        is_closed = await services.privacy.is_closed()
        headers = [
            (b"etag", download.tag),
            (b"cache-control", _FOR_MEMBERS if is_closed else _FOR_EVERYBODY),
        ]
        if services.settings.cors_origins and b"origin" not in call.headers:
            headers.append((b"vary", b"Origin"))  # With that header, the middleware says so.
        if download.tag in call.headers.get(b"if-none-match", b""):
            transfer.status = HTTPStatus.NOT_MODIFIED
        else:
            headers += await self._begin(call, download, transfer)
        transfer.download = download
        transfer.extend(headers)  # Only now, because no cache may keep a refusal.
        return b""

    async def _begin(self, call: Call, download: Download, transfer: _Transfer) -> Headers:
        """Choose the bytes to send, and return the headers that describe them."""
        is_get = self.operation.method == "GET"
        part = download.range_for(call.headers) if is_get else None
        offsets = part or range(download.size)
        headers = [
            (b"content-type", PARQUET.encode()),
            (b"content-length", b"%d" % len(offsets)),
            (b"accept-ranges", b"bytes"),
            (b"x-content-type-options", b"nosniff"),
        ]
        if part:
            transfer.status = HTTPStatus.PARTIAL_CONTENT
            headers.append(
                (b"content-range", b"bytes %d-%d/%d" % (part[0], part[-1], download.size))
            )
        if is_get:
            # A file that is larger than the whole quota must not be refused for ever.
            most = self.services.settings.rates.megabytes_an_hour
            call.use(Quota.DOWNLOADS, min(len(offsets) / 1e6, most))
            transfer.offsets, transfer.first = offsets, await download.read(offsets.start)
        return headers

    async def send_answer(
        self, receive: Receive, send: Send, answer: tuple[int, bytes, Headers]
    ) -> None:
        """Send the file, or the problem."""
        transfer = answer[2]
        assert isinstance(transfer, _Transfer)
        if transfer.download is None:
            await respond(send, *answer)
            return
        start = {"type": "http.response.start", "status": int(transfer.status)}
        await send({**start, "headers": [*transfer]})
        leaving = asyncio.ensure_future(_disconnect(receive))
        offsets, piece = transfer.offsets, transfer.first
        try:
            while len(piece) < len(offsets):
                await send({"type": "http.response.body", "body": piece, "more_body": True})
                await next_turn()
                if leaving.done():
                    return
                offsets = offsets[len(piece) :]
                piece = await transfer.download.read(offsets.start)
            await send({"type": "http.response.body", "body": piece[: len(offsets)]})
        except (Problem, ClientError) as error:
            # The connection ends before the promised length, and a range gets the rest.
            _log.warning("download_interrupted", reason=str(error))
        finally:
            leaving.cancel()


async def _disconnect(receive: Receive) -> None:
    """Return when the client has gone. The server would drop all further pieces in silence."""
    while (await receive())["type"] != "http.disconnect":
        pass
