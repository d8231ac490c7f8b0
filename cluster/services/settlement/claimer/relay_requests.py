"""The relayer's two requests, which the claimer answers at the port of its metrics."""

from collections.abc import Callable, Iterable
from typing import Final
from wsgiref.types import StartResponse, WSGIApplication, WSGIEnvironment

import msgspec

from quorumbook.cluster.runtime.chain.relaying import (
    SEND_PATH,
    TERMS_PATH,
    SendRequest,
    TermsRequest,
)
from quorumbook.cluster.services.settlement.claimer.relayer import NotReadyError, Relayer

_BYTES_MAX: Final = 2_000
_JSON: Final = "application/json"


def relay_pages(relayer: Relayer) -> dict[str, WSGIApplication]:
    """Return what answers each path."""
    return {
        TERMS_PATH: _page(TermsRequest, relayer.terms),
        SEND_PATH: _page(SendRequest, relayer.submit),
    }


def _page[Request](kind: type[Request], work: Callable[[Request], object]) -> WSGIApplication:
    def respond(request: WSGIEnvironment) -> tuple[str, object]:
        length = request.get("CONTENT_LENGTH", "")
        # No page of another site can make a browser send this type.
        if request.get("CONTENT_TYPE") != _JSON or not length.isdecimal():
            return "400 Bad Request", f"post {_JSON} with a Content-Length"
        if int(length) > _BYTES_MAX:
            return "413 Content Too Large", f"a request has at most {_BYTES_MAX} bytes"
        try:
            content = request["wsgi.input"].read(int(length))
            return "200 OK", work(msgspec.json.decode(content, type=kind))
        except (msgspec.DecodeError, UnicodeDecodeError) as error:
            return "400 Bad Request", str(error)
        except NotReadyError:
            return "503 Service Unavailable", "the relayer is not ready: see its log"

    def answer(request: WSGIEnvironment, start: StartResponse) -> Iterable[bytes]:
        status, body = respond(request)
        start(status, [("Content-Type", _JSON)])
        return [msgspec.json.encode(body)]

    return answer
