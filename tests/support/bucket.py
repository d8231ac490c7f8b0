"""As much of S3 as small backups need, with the rules of different providers. It checks no key."""

import re
import ssl
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from email.utils import formatdate
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs, unquote, urlsplit

from quorumbook.cluster.services.backups.s3 import S3Files
from quorumbook.cluster.services.backups.store import Store

ADDRESS = "s3://bucket/exchange"
Refusal = tuple[int, str] | None


def error(status: int, code: str, message: str, more: str = "") -> Refusal:
    """Return an answer as S3 writes it."""
    return status, f"<Error><Code>{code}</Code><Message>{message}</Message>{more}</Error>"


class Bucket(ThreadingHTTPServer):
    """`rule` may refuse each request."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Request)
        self.objects: dict[str, tuple[bytes, float]] = {}
        self.rule: Callable[[Request], Refusal] = lambda _request: None
        self.hosts: list[str] = []
        self.environment = {
            "AWS_ACCESS_KEY_ID": "tester",
            "AWS_SECRET_ACCESS_KEY": "not-a-real-secret",
            "AWS_ENDPOINT_URL_S3": f"http://127.0.0.1:{self.server_port}",
            "AWS_ALLOW_HTTP": "true",
        }

    def store(self, **variables: str) -> Store:
        """Return a new client."""
        return Store(S3Files(ADDRESS, self.environment | variables))


class Request(BaseHTTPRequestHandler):
    """One connection."""

    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: Bucket
    name = ""

    @property
    def has_checksum(self) -> bool:
        """Whether Object Lock would take the upload."""
        return "x-amz-checksum-sha256" in self.headers or "Content-MD5" in self.headers

    def log_message(self, *_words: object) -> None:
        """Print nothing."""

    def _serve(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        address, objects = urlsplit(self.path), self.server.objects
        self.name = unquote(address.path).removeprefix("/bucket").lstrip("/")
        self.server.hosts.append(self.headers["Host"])
        if refusal := self.server.rule(self):
            self._answer(refusal[0], refusal[1].encode())
        elif self.command == "PUT":
            objects[self.name] = (body, time.time())
            self._answer(200)
        elif self.command == "DELETE":
            objects.pop(self.name, None)
            self._answer(204)
        elif "list-type" in address.query:
            self._list(parse_qs(address.query)["prefix"][0])
        elif self.name not in objects or not objects[self.name][0]:
            self._answer(416 if self.name in objects else 404)
        else:
            first, last = map(int, re.findall(r"\d+", self.headers["Range"]))
            whole = objects[self.name][0]
            part = whole[first : last + 1]
            self._answer(206, part, f"bytes {first}-{first + len(part) - 1}/{len(whole)}")

    do_GET = do_PUT = do_DELETE = _serve  # noqa: N815 - the library's names

    def _list(self, prefix: str) -> None:
        rows = (
            f"<Contents><Key>{name}</Key><Size>{len(content)}</Size><LastModified>"
            f"{time.strftime('%FT%T', time.gmtime(at))}.{int(at % 1 * 1000):03}Z"
            "</LastModified></Contents>"
            for name, (content, at) in sorted(self.server.objects.items())
            if name.startswith(prefix)
        )
        self._answer(200, f"<ListBucketResult>{''.join(rows)}</ListBucketResult>".encode())

    def _answer(self, status: int, body: bytes = b"", part: str = "") -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("ETag", '"1"')
        self.send_header("Last-Modified", formatdate(usegmt=True))
        if part:
            self.send_header("Content-Range", part)
        self.end_headers()
        self.wfile.write(body)


def object_lock(request: Request) -> Refusal:
    """Refuse an upload without a checksum, and every change of a file."""
    if request.command != "GET" and request.name in request.server.objects:
        return error(400, "InvalidRequest", "Object is WORM protected and cannot be overwritten")
    if request.command == "PUT" and not request.has_checksum:
        return error(400, "InvalidRequest", "Content-MD5 is required with Object Lock parameters")
    return None


@contextmanager
def running_bucket(certificate: Path | None = None) -> Iterator[Bucket]:
    """Serve on this machine, with TLS if there is a file with certificate and key."""
    with Bucket() as bucket:
        if certificate is not None:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(certificate)
            bucket.socket = context.wrap_socket(bucket.socket, server_side=True)
            bucket.environment["AWS_ENDPOINT_URL_S3"] = f"https://127.0.0.1:{bucket.server_port}"
        threading.Thread(target=bucket.serve_forever, args=[0.01], daemon=True).start()
        try:
            yield bucket
        finally:
            bucket.shutdown()
