"""The tables of the public file that go into each `web.toml`. The web's own code checks them."""

import re
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from pathlib import Path
from typing import Any, Final

import msgspec

from quorumbook.cluster.operations.public_file import exchange_fields as fields
from quorumbook.cluster.services.web.settings.backend_tokens import check_backends
from quorumbook.cluster.services.web.settings.countries import read_place
from quorumbook.cluster.services.web.settings.site.settings import FILES, SiteSettings, site_of
from quorumbook.cluster.services.web.settings.web_settings import (
    AccessSettings,
    ChainSettings,
    RateSettings,
    WebSettings,
)
from quorumbook.config import ConfigError

TEXT_FILES: Final = ("access.terms", "access.block_list")
NAMED_FILES: Final = (*TEXT_FILES, *(f"site.{name}" for name in FILES))
"""The settings whose value is the path of another file."""
_PUBLIC_LINKS: Final = ("public_url", "explorer", "funding_url")
"""The other settings under [chain] are secret, or follow from the vault and the hosts."""
_NOT_UNDER_WEB: Final = (
    *("nodes", "status", "settlers", "listen", "urls", "prometheus", "authorities", "demo_port"),
    *("key", "server_key", "database", "state", "passkeys", "named_outcomes"),
    *("proxies", "metrics_networks"),
    *("access", "site", "rates", "chain"),
)
"""These follow from the hosts, name a server's files, or have their own place in the file."""
_TEXT_MAX: Final = 500


def _read(table: str, name: str, kind: object, value: object) -> object:
    if isinstance(value, str):
        value = fields.text(value, _TEXT_MAX)
    if f"{table}.{name}" in NAMED_FILES:
        path = fields.text(value)
        if not re.fullmatch(r"\w[\w ./-]*", path) or ".." in path:
            raise ValueError("name a file in this file's folder, or below it")
        return path
    if table == "chain" and re.match(r"\w+://[^/]*@", str(value)):
        raise ValueError("every visitor gets this address, so it cannot have a login")
    if name == "blocked_countries":
        places = value if isinstance(value, list) else [value]
        return sorted({read_place(fields.text(one)) for one in places})
    if name == "backends":
        if not isinstance(value, dict):
            raise ValueError('write it like { shop = "HASH" }')
        check_backends(value)
        return dict(value)
    if table == "web" and isinstance(value, list):
        return [_origin(name, fields.text(entry)) for entry in value]
    try:
        if table == "site":
            site_of({name: value}, Path())
        return msgspec.convert(value, kind)
    except (ConfigError, msgspec.ValidationError) as error:
        raise ValueError(str(error).split("site: ", 1)[-1]) from None


def _origin(name: str, text: str) -> str:
    if name != "cors_origins":
        raise ValueError("write one value, without brackets")
    if not re.fullmatch(r"https?://[\w.:\[\]-]+/?", text, re.ASCII):
        raise ValueError('write each origin like "https://app.example"')
    return text


READERS: Final[Mapping[str, Mapping[str, Callable[[object], object]]]] = {
    table: {
        one.name: partial(_read, table, one.name, one.type)
        for one in msgspec.structs.fields(settings)
        if settings is not ChainSettings or one.name in _PUBLIC_LINKS
        if settings is not WebSettings or one.name not in _NOT_UNDER_WEB
    }
    for table, settings in (
        ("access", AccessSettings),
        ("site", SiteSettings),
        ("rates", RateSettings),
        ("chain", ChainSettings),
        ("web", WebSettings),
    )
}


def incomplete(
    access: Mapping[str, Any], site: Mapping[str, Any], web: Mapping[str, Any]
) -> Iterator[tuple[str, str]]:
    """Yield the settings that need another one, each with the reason."""
    try:
        msgspec.convert(access, AccessSettings).check(
            has_proxies=True,
            has_backends=bool(web.get("backends")),
            has_other_origins=bool(web.get("cors_origins")),
        )
    except ValueError as error:
        yield "access", str(error).removeprefix("access: ")
    if "dark_logo" in site and "logo" not in site:
        yield "site.dark_logo", "it needs `logo`"
