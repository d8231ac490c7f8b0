"""A request, its answer, and the ways in which it fails."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import Final, NamedTuple
from urllib.parse import urlsplit

SECONDS: Final = 10.0
BYTES_MAX: Final = 16 << 20
_PATHS: Final = re.compile(r"(?<=with url: )\S+|\bhttps?://\S+", re.IGNORECASE)


class Retry(Enum):
    """What a request is repeated after. Its time limit covers all tries."""

    NEVER = auto()
    """For a health check, whose answer is about this moment."""
    DROPPED = auto()
    """Only after a connection that closed without an answer, as idle ones do. For a caller that
    has other servers to ask, or that asks again by itself."""
    PASSING = auto()
    """After everything that may pass: no connection, a broken answer, a busy server."""


@dataclass(frozen=True)
class Request:
    """What to send, and its limits."""

    url: str = field(repr=False)
    """A user and a password in it are sent as basic authentication."""
    method: str = "GET"
    body: bytes = field(default=b"", repr=False)
    headers: Mapping[str, str] = field(default_factory=dict, repr=False)
    seconds: float = SECONDS
    """For all of it: the host's name, connection, redirects, pauses, tries and the last byte."""
    bytes_max: int = BYTES_MAX
    """Of the answer, after it is decompressed."""
    retry: Retry = Retry.PASSING
    is_idempotent: bool = False
    """Whether it does no harm if it arrives twice. GET and HEAD always count as such."""
    follows_redirects: bool = False
    is_internal: bool = False
    """Whether it goes to a process of the exchange itself. Those are never asked by proxy."""


class Answer(NamedTuple):
    """What came back, with any status. The names of headers are looked up in any letter case."""

    status: int
    headers: Mapping[str, str]
    content: bytes


class Failure(Enum):
    """Why there is no answer. Each text continues a sentence that begins with the server's name."""

    UNUSABLE = "cannot be asked with this address and these headers"
    PROXY_KIND = "has a proxy, of a kind that is not known here: only http:// and https:// work"
    PROXY_SILENT = "cannot be reached: the HTTP proxy does not answer"
    PROXY_REFUSES = "cannot be reached: the HTTP proxy refuses"
    UNKNOWN_HOST = "cannot be reached: its name is not found"
    UNREACHABLE = "cannot be reached"
    CERTIFICATE = "has a TLS certificate that is not accepted here"
    AUTHORITIES = "cannot be checked: the file of certificate authorities cannot be read"
    TIMEOUT = "does not answer in time"
    DROPPED = "closes the connection without an answer"
    NOT_HTTP = "does not answer in HTTP"
    CUT_SHORT = "ends its answer in the middle"
    TOO_LONG = "answers with too many bytes"
    REDIRECTS = "redirects too often"


_BEFORE_SENDING: Final = frozenset(
    {
        Failure.UNUSABLE,
        Failure.PROXY_KIND,
        Failure.PROXY_SILENT,
        Failure.PROXY_REFUSES,
        Failure.UNKNOWN_HOST,
        Failure.UNREACHABLE,
        Failure.CERTIFICATE,
        Failure.AUTHORITIES,
    }
)


class RequestError(OSError):
    """A request got no answer. Neither the text nor a traceback has the address or a header."""

    def __init__(self, failure: Failure, text: str = "") -> None:
        super().__init__(text or failure.value)
        self.failure = failure

    @property
    def may_have_arrived(self) -> bool:
        """Whether the server may have acted on the last try."""
        return self.failure not in _BEFORE_SENDING


def too_long(request: Request) -> RequestError:
    """Return the error for an answer that is longer than the request allows."""
    return RequestError(Failure.TOO_LONG, f"answers with more than {request.bytes_max} bytes")


def url_of(host: str, port: int, path: str) -> str:
    """Return the address of a page of plain HTTP. The host may be an IPv6 address."""
    host = host.strip("[]")
    return f"http://[{host}]:{port}{path}" if ":" in host else f"http://{host}:{port}{path}"


def without_addresses(text: str) -> str:
    """Return the message of an HTTP library without the addresses and paths that it quotes."""
    return _PATHS.sub("(address)", text)


def shown(url: str) -> str:
    """Return scheme, host and port of an address. Every other part may hold a secret."""
    try:
        parts = urlsplit(url)
        # A password with an unescaped / or ? ends the host early, and is taken for its port.
        is_clear = bool(parts.hostname) and parts.port != 0
    except ValueError:
        return "an invalid address"
    host = parts.netloc.rpartition("@")[2]
    return f"{parts.scheme}://{host}" if is_clear else "an invalid address"
