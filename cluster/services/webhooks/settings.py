"""The folder of the webhooks, and the table [webhooks] of exchange.toml.

DATA/webhooks/   webhooks.toml, which is written from that table, webhooks.key and queues.db

Only its owner can read webhooks.toml, because it has the values of the variables.
"""

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import datetime
from enum import StrEnum
from functools import partial
from ipaddress import ip_address
from pathlib import Path
from typing import Annotated, Any, Final
from urllib.parse import urlsplit

import msgspec
from msgspec import Meta, Struct

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.loading import convert, read
from quorumbook.config.settler import Deposits, is_http_address

FOLDER: Final = "webhooks"
SETTINGS: Final = f"{FOLDER}/webhooks.toml"
KEY: Final = f"{FOLDER}/webhooks.key"
_NAME: Final = re.compile(r"[a-z0-9][a-z0-9-]{0,39}")
_RECEIVERS_MAX: Final = 20
_VARIABLE: Final = re.compile(r"WEBHOOK_[A-Z_]{1,24}")
"""The prefix keeps the file's author from sending an administrator's other variables anywhere."""
VARIABLE_ADVICE: Final = (
    'Write the name of a variable that has the address, as in url = "WEBHOOK_BACKEND"'
)
_NEEDS_TLS: Final = (
    "must begin with https://, because events show users' money. http:// is only for localhost "
    "and the IP addresses of private networks"
)


class Topic(StrEnum):
    """The types of events that a receiver can choose."""

    MARKET_OPENED = "market.opened"
    MARKET_RESOLVED = "market.resolved"
    USER_CREATED = "user.created"
    DEPOSIT_CREDITED = "deposit.credited"
    DEPOSIT_FINAL = "deposit.final"
    WITHDRAWAL_REQUESTED = "withdrawal.requested"
    WITHDRAWAL_CONFIRMED = "withdrawal.confirmed"
    WITHDRAWAL_REJECTED = "withdrawal.rejected"
    WITHDRAWAL_RETURNED = "withdrawal.returned"
    LARGE_FILL = "fill.large"
    FILL = "fill"
    POSITION_PAID = "position.paid"


_USUAL_TOPICS: Final = frozenset(Topic) - {Topic.FILL, Topic.POSITION_PAID}


class Receiver(Struct, frozen=True, forbid_unknown_fields=True):
    """One of the operator's systems."""

    url: str
    """Where the events are posted, or a variable such as `WEBHOOK_BACKEND` that has a secret
    address. Required."""
    events: Annotated[frozenset[Topic], Meta(min_length=1)] = _USUAL_TOPICS
    """The types of events that it gets. By default, it gets all but `fill` and `position.paid`."""
    secret_version: Annotated[int, Meta(ge=1)] = 1
    """Raise it to get a new secret. The previous one also signs."""


class WebhookSettings(Struct, frozen=True, forbid_unknown_fields=True):
    """What the sender reads."""

    receivers: dict[str, Receiver]
    """The receivers by name. Each has its own queue, secret and metrics."""
    large_fill: Annotated[int, Meta(ge=1)] = 1_000
    """The shares that one order must trade at once, to count as `fill.large`."""
    deposits: Deposits = "fast"
    """It follows from the vault. The default never calls a deposit final too early."""
    since: Annotated[datetime, Meta(tz=True)] | None = None
    """Where new queues begin. By default, they get all that the history has."""
    addresses: dict[str, str] = {}
    """The values of the variables that receivers name. They are secrets."""


def load_webhooks(data: Path) -> WebhookSettings:
    """Return the settings in a cluster's folder. Raises ConfigError."""
    return convert(read(data / SETTINGS), WebhookSettings, str(data / SETTINGS))


def address_of(settings: WebhookSettings, receiver: str) -> str:
    """Return where a receiver's events are posted. Raises DeploymentError."""
    url = settings.receivers[receiver].url
    return (
        checked_address(url, settings.addresses.get(url, "")) if _VARIABLE.fullmatch(url) else url
    )


def address_variables(table: Mapping[str, Any]) -> list[str]:
    """Return the variables that the table [webhooks] names."""
    urls = {receiver["url"] for receiver in table.get("receivers", {}).values()}
    return sorted(filter(_VARIABLE.fullmatch, urls))


def checked_address(variable: str, url: str) -> str:
    """Return a variable's value. Raises DeploymentError, which never repeats it."""
    if not _is_confidential(url):
        raise DeploymentError(
            f"set {variable} on this machine to the receiver's address. It {_NEEDS_TLS}"
        )
    return url


def generated_settings(table: Mapping[str, Any], deposits: str) -> dict[str, Any]:
    """Return the values of webhooks.toml, for the table and the vault's choice of deposits."""
    return {"deposits": deposits or "final", **table}


def _read_value(kind: object, value: object) -> object:
    try:
        return msgspec.to_builtins(msgspec.convert(value, kind))
    except msgspec.ValidationError as error:
        raise ValueError(str(error)) from None


def _read_receivers(tables: object) -> object:
    if not isinstance(tables, dict) or not 0 < len(tables) <= _RECEIVERS_MAX:
        raise ValueError(f"write 1 to {_RECEIVERS_MAX} tables such as [webhooks.receivers.backend]")
    for name, table in tables.items():
        if not _NAME.fullmatch(name):
            raise ValueError("a name has up to 40 of the small letters a to z, digits and '-'")
        try:
            _require_safe(msgspec.convert(table, Receiver).url)
        except (ValueError, msgspec.ValidationError) as error:
            raise ValueError(f"{name}: {error}") from None
    return tables


def _require_safe(url: str) -> None:
    """Raise ValueError without the address, which may contain a password."""
    if _VARIABLE.fullmatch(url):
        return
    if not _is_confidential(url):
        raise ValueError(f"the url {_NEEDS_TLS}. A variable's name has the form WEBHOOK_BACKEND")
    if (parts := urlsplit(url)).query or "@" in parts.netloc:
        raise ValueError(
            f"the file is public, so the url cannot have a login or a query. {VARIABLE_ADVICE}"
        )


def _is_confidential(url: str) -> bool:
    if not (is_http_address(url) and url.isprintable()):
        return False
    parts = urlsplit(url)
    with suppress(ValueError):
        if not ip_address(parts.hostname or "").is_global:
            return True
    return parts.scheme == "https" or parts.hostname == "localhost"


READERS: Final[Mapping[str, Callable[[object], object]]] = {
    **{
        field.name: partial(_read_value, field.type)
        for field in msgspec.structs.fields(WebhookSettings)
        if field.name not in {"deposits", "addresses"}
    },
    "receivers": _read_receivers,
}
"""Each checks one key of the table, and raises ValueError."""
