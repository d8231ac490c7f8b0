"""Files in a bucket of S3, or of a server that speaks its protocol. The only user of obstore."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import timedelta
from pathlib import Path
from typing import TYPE_CHECKING, Final, cast

from obstore.exceptions import BaseError
from obstore.store import S3Store

from quorumbook.cluster.backups.files import Files, MissingFileError, StoredFile, StoreError
from quorumbook.cluster.backups.s3_settings import S3Settings
from quorumbook.cluster.parsing.written_times import nanoseconds_of

if TYPE_CHECKING:
    from obstore.store import ClientConfig, S3Config

REQUEST_SECONDS: float = 60.0
"""For one request, which carries one part at most."""
RETRY_SECONDS: float = 10.0
"""A failed request is repeated for so long. Commands should say soon that S3 is down."""
_PART_BYTES: Final = 8 << 20
_CAUSES: Final = {
    "InvalidAccessKeyId": "the server does not know AWS_ACCESS_KEY_ID",
    "SignatureDoesNotMatch": "AWS_SECRET_ACCESS_KEY is wrong",
    "ExpiredToken": "AWS_SESSION_TOKEN has expired",
    "RequestTimeTooSkewed": "this machine's clock is wrong",
    "NoSuchBucket": "the bucket does not exist; create it first",
    "AccessDenied": "access is denied; the key must list, read, write and delete there",
    "AuthorizationHeaderMalformed": "AWS_REGION is not the bucket's region",
    "redirect": "AWS_REGION is not the bucket's region",
    "TimedOut": "the server does not answer in time",
    "ConnectionRefused": "the server refuses the connection",
    "No CA certificates": "this machine has no certificates: install the package ca-certificates",
    "UnknownIssuer": "the server's certificate is not trusted; SSL_CERT_FILE names its authority",
}
"""By a word in the library's message, which has many lines and may quote a signed request."""


class S3Files(Files):
    """Files below a prefix of a bucket."""

    def __init__(self, address: str, environment: Mapping[str, str]) -> None:
        """Check address and settings, without a request. Raises StoreError."""
        settings = S3Settings(address, environment)
        self.address = address.rstrip("/")
        has_tls = not settings.endpoint.startswith("http://")
        options: ClientConfig = {
            "allow_http": not has_tls,
            "timeout": timedelta(seconds=REQUEST_SECONDS),
        }
        if has_tls and (authorities := settings.authorities()):
            options["root_certificate"] = authorities
        with self._explained():
            self._store = S3Store(
                settings.bucket,
                prefix=settings.prefix or None,
                config=cast("S3Config", settings.config),
                client_options=options,
                retry_config={
                    "max_retries": 8,
                    "retry_timeout": timedelta(seconds=RETRY_SECONDS),
                    "backoff": {"max_backoff": timedelta(seconds=2)},
                },
            )

    def below(self, folder: str) -> list[StoredFile]:
        """Return all files below a folder, sorted by name."""
        with self._explained():
            return sorted(
                StoredFile(one["path"], one["size"], nanoseconds_of(one["last_modified"]))
                for page in self._store.list(folder, chunk_size=1_000)
                for one in page
            )

    def parts(self, name: str) -> Iterator[bytes]:
        """Yield a file in parts: the time limit of a request includes its whole answer."""
        done, size = 0, 1
        while done < size:
            with self._explained(name):
                try:
                    answer = self._store.get(name, options={"range": (done, done + _PART_BYTES)})
                except BaseError as error:
                    if "416 Range Not Satisfiable" in str(error):
                        return  # The file is empty.
                    raise
                size, part = answer.meta["size"], bytes(answer.bytes())
            done += len(part)
            yield part

    def write(self, name: str, content: bytes | Path) -> None:
        """Upload a file. S3 shows it only when all its parts have arrived."""
        with self._explained():
            self._store.put(name, content, chunk_size=_PART_BYTES, max_concurrency=2)

    def delete(self, names: Iterable[str]) -> None:
        """Delete files one by one, because not every server takes a list."""
        for name in names:
            with suppress(MissingFileError), self._explained(name):
                self._store.delete(name)

    @contextmanager
    def _explained(self, name: str = "") -> Iterator[None]:
        try:
            yield
        except (BaseError, OSError, ValueError) as error:
            text = str(error)
            if name and isinstance(error, FileNotFoundError) and "NoSuchBucket" not in text:
                raise MissingFileError(f"{self.address}/{name} is missing") from error
            first_line = text.partition("\n")[0].partition("<")[0].strip(": ")
            cause = next((why for word, why in _CAUSES.items() if word in text), first_line)
            raise StoreError(f"{self.address}: {cause}") from error
