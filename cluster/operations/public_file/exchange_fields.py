"""Reads single values of an exchange's public file. Each function raises ValueError."""

import re
from collections.abc import Callable, Collection
from contextlib import suppress
from ipaddress import ip_address
from pathlib import PurePosixPath
from typing import Final

from nacl.bindings import crypto_core_ed25519_is_valid_point

from quorumbook.cluster.operations.public_file.placement import (
    checked_host,
    checked_url,
    is_address,
)
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.parsing.written_durations import written_duration
from quorumbook.cluster.runtime.parsing.written_numbers import whole_number
from quorumbook.cluster.runtime.venue.play_money import read_currency
from quorumbook.contracts.addresses import checksummed, parse_address

_DIGITS: Final = re.compile(r"(?:0x|sha256:)?([0-9a-f]{64})")
_BUCKET: Final = re.compile(r"s3://[A-Za-z0-9][\w.-]*(/[^\s?#]*)?", re.ASCII)
_TEXT_MAX: Final = 255
_RESERVED_ADDRESSES: Final = 1 << 16
"""Nobody has the key of an address below this, such as 0x0 or 0xdEaD."""


def text(value: object, most: int = _TEXT_MAX) -> str:
    """Return a text without spaces at its ends."""
    if not isinstance(value, str):
        raise ValueError("write one value, in quotes")  # noqa: TRY004 - the user's mistake
    if not value.strip().isprintable():
        raise ValueError("it contains an invisible character; type it again")
    if len(value.strip()) > most:
        raise ValueError(f"it has more than {most} characters")
    return value.strip()


def flag(value: object) -> bool:
    """Return true or false."""
    if not isinstance(value, bool):
        raise ValueError("write true or false, without quotes")  # noqa: TRY004 - as above
    return value


def seconds(least: int, most: int) -> Callable[[object], int]:
    """Return what reads a number of seconds, or a duration such as "10m"."""

    def read(value: object) -> int:
        if isinstance(value, str) and not value.strip().isdecimal():
            whole, rest = divmod(written_duration(value), 10**9)
            value = None if rest else whole
        with suppress(ValueError):
            return whole_number(least, most)(value)
        raise ValueError(f"it must be from {least} to {most} whole seconds")

    return read


def choice(names: Collection[str]) -> Callable[[object], str]:
    """Return what reads one of some names."""
    spellings = {name.lower(): name for name in names}

    def read(value: object) -> str:
        if (name := spellings.get(text(value).lower())) is None:
            raise ValueError(f"write one of {', '.join(names)}")
        return name

    return read


def optional(read: Callable[[object], str]) -> Callable[[object], str]:
    """Return what also accepts an empty text."""
    return lambda value: read(value) if text(value) else ""


def host(value: object) -> str:
    """Return a host in one spelling, so that two spellings do not count as two machines."""
    try:
        name = checked_host(text(value).lower())
    except DeploymentError as error:
        raise ValueError(str(error)) from None
    if "%" in name:  # Python accepts nearly any text there, and it would get into settings.
        raise ValueError("an address with a zone (%) means something else on each machine")
    if not is_address(name) and (".." in name or re.fullmatch(r"[\d.]+", name)):
        raise ValueError(f"{name!r} is neither a name nor an IP address")
    if is_address(name) and ip_address(name).is_unspecified:
        raise ValueError(f"{name!r} names no machine: give the address at which others reach it")
    return name


def hosts(value: object) -> tuple[str, ...]:
    """Return a list of hosts. A single one needs no brackets."""
    return tuple(map(host, value if isinstance(value, list) else [value]))


def url(value: object) -> str:
    """Return the address that traders open."""
    if "%" in text(value):
        raise ValueError("it must be like https://trade.example, without %")
    try:
        return checked_url(text(value))
    except DeploymentError as error:
        raise ValueError(str(error)) from None


def release(value: object) -> str:
    """Return the hash of a release."""
    if not (found := _DIGITS.fullmatch(text(value).lower())):
        raise ValueError("write the 64 digits that `quorumbook release show` prints")
    return found[1]


def public_key(value: object) -> str:
    """Return an operator's public key. The value is never repeated, because it may be secret."""
    found = _DIGITS.fullmatch(text(value).lower())
    if not found or not crypto_core_ed25519_is_valid_point(bytes.fromhex(found[1])):
        raise ValueError(
            "this is no public key: copy the 64 digits that `quorumbook keys show` prints, never "
            "the content of a key's file"
        )
    return found[1]


def address(value: object) -> str:
    """Return an address on the chain, with its checksum."""
    if _DIGITS.fullmatch(text(value).lower()):
        raise ValueError("this may be a private key, and the file is public: write an address")
    raw = parse_address(text(value))
    if int.from_bytes(raw) < _RESERVED_ADDRESSES:
        raise ValueError(f"nobody owns {checksummed(raw)}")
    return checksummed(raw)


def store(value: object) -> str:
    """Return the place of the backups."""
    place = re.sub(r"^S3://", "s3://", text(value)).rstrip("/")
    if not _BUCKET.fullmatch(place) and not PurePosixPath(place).is_absolute():
        raise ValueError(
            "write s3://BUCKET/PREFIX. The server and its key belong in the AWS_ variables"
        )
    return place


def currency(value: object) -> str:
    """Return the name of play money."""
    return read_currency(text(value))
