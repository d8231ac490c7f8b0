"""Files in a bucket of S3, or of a server that speaks its protocol. The only user of obstore."""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import timedelta
from http import HTTPStatus
from typing import TYPE_CHECKING, Final, Literal, cast

from obstore import sign
from obstore.exceptions import BaseError
from obstore.store import S3Store

from quorumbook.cluster.runtime.parsing.written_times import nanoseconds_of
from quorumbook.cluster.services.backups.files import (
    Content,
    Files,
    LockedFileError,
    MissingFileError,
    StoredFile,
    StoreError,
    known_size,
)
from quorumbook.cluster.services.backups.s3_errors import Refusal, refusal_in
from quorumbook.cluster.services.backups.s3_settings import S3Settings
from quorumbook.config.outgoing.messages import RequestError
from quorumbook.config.outgoing.proxies import usable_proxy_of
from quorumbook.config.outgoing.retries import FIRST_PAUSE_SECONDS, TRIES

if TYPE_CHECKING:
    from obstore.store import ClientConfig, RetryConfig, S3Config

REQUEST_SECONDS: float = 60.0
"""For one request, which carries one part at most."""
RETRY_SECONDS: float = 10.0
"""A failed request is repeated only within this time. Commands should say soon that S3 is down."""
_PART_BYTES: Final = 8 << 20
_PARTS_MOST: Final = 1_000
"""Of one file. AWS allows 10,000, but some providers only so many."""
_ERRORS: Final = (BaseError, OSError, ValueError)


class S3Files(Files):
    """Files below a prefix of a bucket."""

    def __init__(self, address: str, environment: Mapping[str, str]) -> None:
        """Check address and settings, without a request. Raises StoreError."""
        settings = S3Settings(address, environment)
        self.address = address.rstrip("/")
        self._secrets = settings.secrets()
        options = _client_options(settings)
        retries: RetryConfig = {
            "max_retries": TRIES - 1,
            "retry_timeout": timedelta(seconds=RETRY_SECONDS),
            "backoff": {"init_backoff": timedelta(seconds=FIRST_PAUSE_SECONDS)},
        }
        with self._explained("open"):
            with_checksum, without = (
                S3Store(
                    settings.bucket,
                    prefix=settings.prefix or None,
                    config=cast("S3Config", checksum | settings.config),
                    client_options=options,
                    retry_config=retries,
                )
                for checksum in ({"checksum_algorithm": "SHA256"}, dict[str, str]())
            )
        self._store = without
        self._uploads = (with_checksum, without)
        """A bucket with Object Lock needs a checksum, and some servers refuse one. The way that
        has worked last comes first."""

    def below(self, folder: str) -> list[StoredFile]:
        """Return all files below a folder, sorted by name."""
        return sorted(self.scan(folder))

    def scan(self, folder: str) -> Iterator[StoredFile]:
        """Yield the same one by one, in the server's order."""
        with self._explained("list", folder):
            # The chunks only divide the server's pages: they cause no further requests.
            for chunk in self._store.list(folder, chunk_size=50):
                for one in chunk:
                    yield StoredFile(one["path"], one["size"], nanoseconds_of(one["last_modified"]))

    def parts(self, name: str) -> Iterator[bytes]:
        """Yield a file in parts: the time limit of a request includes its whole answer."""
        done, size = 0, 1
        while done < size:
            with self._explained("read", name):
                try:
                    answer = self._store.get(name, options={"range": (done, done + _PART_BYTES)})
                except BaseError as error:
                    if self._refusal(error).status == HTTPStatus.REQUESTED_RANGE_NOT_SATISFIABLE:
                        return  # The file is empty.
                    raise
                size, part = answer.meta["size"], bytes(answer.bytes())
            done += len(part)
            yield part

    def write(self, name: str, content: Content) -> None:
        """Upload a file. S3 shows it only when all its parts have arrived."""
        first, second = self._uploads
        with self._explained("write", name):
            part_bytes = max(_PART_BYTES, known_size(content) // _PARTS_MOST + 1)
            try:
                first.put(name, content, chunk_size=part_bytes, max_concurrency=2)
            except _ERRORS as error:
                refusal = self._refusal(error)
                if not refusal.may_be_about_checksum:
                    raise
                try:
                    second.put(name, content, chunk_size=part_bytes, max_concurrency=2)
                except _ERRORS as other:
                    raise (other if refusal.names_checksum else error) from None
                self._uploads = (second, first)

    def delete(self, names: Iterable[str]) -> None:
        """Delete files one by one, because not every server takes a list."""
        for name in names:
            with suppress(MissingFileError), self._explained("delete", name):
                self._store.delete(name)

    def link(self, method: Literal["GET", "PUT"], name: str, life: timedelta) -> str:
        """Return a signed URL."""
        with self._explained("sign a link to", name):
            return sign(self._store, method, name, life)

    def _refusal(self, error: Exception) -> Refusal:
        return refusal_in(error, self._secrets)

    @contextmanager
    def _explained(self, action: str, name: str = "") -> Iterator[None]:
        try:
            yield
        except _ERRORS as error:
            refusal, place = self._refusal(error), f"{self.address}/{name}".removesuffix("/")
            is_missing = isinstance(error, FileNotFoundError) and refusal.code != "NoSuchBucket"
            if is_missing and action in {"read", "delete"}:
                raise MissingFileError(f"{place} is missing") from error
            kind = LockedFileError if refusal.is_lock else StoreError
            raise kind(f"cannot {action} {place}: {refusal.reason}") from error


def _client_options(settings: S3Settings) -> ClientConfig:
    """Return options by which the library chooses the same proxy as our other clients."""
    try:
        proxy = usable_proxy_of(settings.url)
    except RequestError as error:
        raise StoreError(f"S3 {error}") from error
    has_tls = settings.url.startswith("https://")
    options: ClientConfig = {
        "allow_http": not has_tls,
        "timeout": timedelta(seconds=REQUEST_SECONDS),
        # Without a proxy here the library reads the variables, by other rules. So name one that
        # nothing uses. The credentials of a machine's role never pass a proxy.
        "proxy_url": proxy or "http://127.0.0.1:1",
        "proxy_excludes": "169.254.0.0/16,fd00:ec2::/32" if proxy else "*,0.0.0.0/0,::/0",
    }
    if has_tls and (authorities := settings.authorities()):
        options["root_certificate"] = authorities
    return options
