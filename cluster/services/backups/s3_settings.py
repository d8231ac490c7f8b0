"""The environment variables that say how S3 is reached. It works without the S3 library."""

import ipaddress
import os
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from quorumbook.cluster.services.backups.files import StoreError

MACHINE_ROLE: Final = "QUORUMBOOK_S3_MACHINE_ROLE"
KEYS: Final = ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")
_ENDPOINTS: Final = ("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL", "AWS_ENDPOINT")
_VIRTUAL_HOSTS: Final = "AWS_VIRTUAL_HOSTED_STYLE_REQUEST"
_PASSED_ON: Final = (
    "AWS_CHECKSUM_ALGORITHM",
    "AWS_REQUEST_PAYER",
    "AWS_S3_EXPRESS",
    "AWS_SERVER_SIDE_ENCRYPTION",
    "AWS_SSE_BUCKET_KEY_ENABLED",
    "AWS_SSE_CUSTOMER_KEY_BASE64",
    "AWS_SSE_KMS_KEY_ID",
    "AWS_UNSIGNED_PAYLOAD",
)
"""The library has a setting of each of these names."""
_PORTABLE: Final = (
    *KEYS,
    MACHINE_ROLE,
    "AWS_REGION",
    "AWS_DEFAULT_REGION",
    *_ENDPOINTS,
    "AWS_ALLOW_HTTP",
    _VIRTUAL_HOSTS,
    *_PASSED_ON,
)
_AUTHORITIES: Final = (
    "AWS_CA_BUNDLE",
    "REQUESTS_CA_BUNDLE",
    "CURL_CA_BUNDLE",
    "SSL_CERT_FILE",
    "SSL_CERT_DIR",
)
"""The variables that name certificates, each with the one that does the same with one file."""
_YES: Final = frozenset({"1", "true", "yes", "y", "on"})
_NO: Final = frozenset({"", "0", "false", "no", "n", "off"})
_BUCKET: Final = re.compile(r"[A-Za-z0-9][\w.-]+")
_ENDPOINT: Final = re.compile(r"(https?://)(\[[\w:.]+\]|[\w.-]+)((?::\d+)?(?:/[\w./-]*)?)")
_CERTIFICATE: Final = re.compile(rb"-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----")


class S3Settings:
    """An address in S3, with the variables of one environment."""

    def __init__(self, address: str, environment: Mapping[str, str]) -> None:
        """Check both, without a request. Raises StoreError."""
        self._environment = environment
        self.bucket, _, prefix = address[len("s3://") :].partition("/")
        self.prefix: Final = prefix.strip("/")
        if not _BUCKET.fullmatch(self.bucket):
            raise StoreError(
                "an address in S3 is s3://BUCKET/PREFIX; the server belongs into AWS_ENDPOINT_URL"
            )
        self.config: Final[dict[str, str | bool]] = {
            "region": self._value("AWS_REGION", "AWS_DEFAULT_REGION") or "us-east-1",
            "disable_bulk_delete": True,
            "virtual_hosted_style_request": self._is_on(_VIRTUAL_HOSTS),
            **{name[4:].lower(): value for name in _PASSED_ON if (value := self._value(name))},
            **self._credentials(),
        }
        """The library's settings."""
        endpoint, region = self._endpoint(), self.config["region"]
        host = f"{self.bucket}.s3" if self._is_on(_VIRTUAL_HOSTS) else "s3"
        self.url: Final = endpoint or f"https://{host}.{region}.amazonaws.com"
        """Where requests go."""
        if endpoint:
            # The library reads the variables too, and prefers the second setting.
            self.config["endpoint"] = self.config["aws_endpoint_url_s3"] = endpoint

    def secrets(self) -> list[str]:
        """Return what no message may show."""
        names = (*KEYS, "AWS_SESSION_TOKEN", "AWS_SSE_CUSTOMER_KEY_BASE64")
        return [value for name in names if (value := self._value(name))]

    def portable_variables(self) -> dict[str, str]:
        """Return the variables that are set, and mean the same on another machine."""
        return {name: value for name in _PORTABLE if (value := self._value(name))}

    def authorities(self) -> bytes:
        """Return the certificates that the variables name, without any key. Raises StoreError."""
        found: list[bytes] = []
        for name in filter(self._value, _AUTHORITIES):
            if name == "SSL_CERT_DIR" or Path(self._value(name)).is_dir():
                folders = map(Path, filter(None, self._value(name).split(os.pathsep)))
                for file in sorted(file for folder in folders for file in folder.glob("*")):
                    if file.is_file() and os.access(file, os.R_OK):
                        found += _CERTIFICATE.findall(file.read_bytes())
            else:
                found += _certificates_in(Path(self._value(name)), name)
        return b"".join(one + b"\n" for one in dict.fromkeys(found))

    def _value(self, *names: str) -> str:
        return next(filter(None, (self._environment.get(name, "").strip() for name in names)), "")

    def _is_on(self, name: str) -> bool:
        value = self._value(name).lower()
        if value not in _YES | _NO:
            raise StoreError(f"{name} must be true or false")
        return value in _YES

    def _credentials(self) -> dict[str, str]:
        """Refuse to go on without keys, unless the machine's role is wanted.

        The library would ask the cloud's metadata address for some, which only works, and is only
        safe, on a machine that was set up for it.
        """
        missing = [name for name in KEYS if not self._value(name)]
        if len(missing) == len(KEYS) and self._is_on(MACHINE_ROLE):
            return {}
        if missing:
            raise StoreError(
                f"S3 needs credentials: set {' and '.join(missing)}. To use the role of a machine "
                f"in AWS instead, set {MACHINE_ROLE}=true"
            )
        names = (*KEYS, "AWS_SESSION_TOKEN")
        return {name[4:].lower(): value for name in names if (value := self._value(name))}

    def _endpoint(self) -> str:
        if not (endpoint := self._value(*_ENDPOINTS).rstrip("/")):
            return ""
        if not (found := _ENDPOINT.fullmatch(endpoint)):
            raise StoreError("AWS_ENDPOINT_URL must be like https://HOST or https://HOST:PORT")
        scheme, host, rest = found.groups()
        if scheme == "http://" and not self._is_on("AWS_ALLOW_HTTP"):
            raise StoreError(
                "AWS_ENDPOINT_URL has no TLS, so others could read the backups; if you mean that, "
                "set AWS_ALLOW_HTTP=true"
            )
        # Providers give their endpoint without the bucket, and the library wants it with.
        has_bucket = host.lower().startswith(f"{self.bucket.lower()}.") or bool(rest.count("/"))
        if self._is_on(_VIRTUAL_HOSTS) and not has_bucket and not _is_ip_address(host):
            return f"{scheme}{self.bucket}.{host}{rest}"
        return endpoint


def _certificates_in(file: Path, variable: str) -> list[bytes]:
    try:
        found: list[bytes] = _CERTIFICATE.findall(file.read_bytes())
    except OSError as error:
        raise StoreError(f"{variable} names {file}: {error.strerror}") from error
    if not found:
        raise StoreError(f"{variable} names {file}, which has no certificate in the format PEM")
    return found


def _is_ip_address(host: str) -> bool:
    try:
        ipaddress.ip_address(host.strip("[]"))
    except ValueError:
        return False
    return True
