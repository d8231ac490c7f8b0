"""Says truthfully who asks a source. ESPN, for example, refuses a bare program name."""

import os
import sys
from contextlib import suppress
from functools import cache
from importlib.metadata import version
from typing import Final
from urllib.parse import urlsplit

from quorumbook.cluster.runtime.output.version import installed_version

SITE_VARIABLE: Final = "QUORUMBOOK_URL"
_LOCAL: Final = ("localhost", "127.", "::1")


def user_agent() -> str:
    """Return the program and its site as a contact, or without a site the libraries it uses."""
    return _text(os.environ.get(SITE_VARIABLE, "").strip())


@cache
def _text(url: str) -> str:
    program = f"quorumbook/{installed_version()}"
    with suppress(ValueError):
        parts = urlsplit(url)
        host = parts.netloc.rpartition("@")[2]  # Neither a password nor a path is passed on.
        is_public = parts.hostname and not parts.hostname.startswith(_LOCAL)
        if parts.scheme in {"http", "https"} and is_public and host.isascii():
            return f"{program} (+{parts.scheme}://{host})"
    python = ".".join(map(str, sys.version_info[:2]))
    return f"Python/{python} aiohttp/{version('aiohttp')} {program}"
