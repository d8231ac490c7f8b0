"""Lists of chain providers, as settings and variables have them."""

import os
import re
from collections.abc import Sequence
from typing import Final
from urllib.parse import urlsplit

from quorumbook.config.loading import ConfigError
from quorumbook.config.outgoing.proxies import is_local
from quorumbook.config.settler import is_http_address

ADVISED: Final = 3
"""With so many providers, two can still agree when one fails."""
AGREE_VARIABLE: Final = "QUORUMBOOK_RPC_AGREE"
_SEPARATOR: Final = re.compile(r"[,;]?\s+|[,;](?=https?://|$)")


def provider_urls(text: str) -> tuple[str, ...]:
    """Return the URLs between spaces or commas. A repeated one counts once."""
    found: dict[str, str] = {}
    for url in filter(None, _SEPARATOR.split(text)):
        found.setdefault(url.rstrip("/").lower(), url)
    return tuple(found.values())


def are_providers(text: str) -> bool:
    """Return whether a text has HTTP addresses, and nothing else."""
    urls = provider_urls(text)
    return bool(urls) and all(map(is_http_address, urls))


def provider_name(url: str) -> str:
    """Return host and port. The rest of a URL often has a key, and is never shown."""
    return urlsplit(url).netloc.rpartition("@")[2]


def exposes_key(url: str) -> bool:
    """Return whether a URL may send a key to another machine that does not prove its identity."""
    parts = urlsplit(url)
    may_have_key = bool(parts.username or parts.path.strip("/") or parts.query)
    return parts.scheme == "http" and may_have_key and not is_local(parts.hostname or "")


def _host(url: str) -> str:
    """Return a provider's host and port, in lower case, without a final dot or default port."""
    name = provider_name(url).lower().replace(".:", ":")
    return name.removesuffix(":443").removesuffix(":80").removesuffix(".")


def company(url: str) -> str:
    """Return who runs a provider, such as `example.com` for `https://a.example.com:443/KEY`.

    An IP address, or a host with a port other than 80 and 443, is taken for a self-hosted node and
    returned whole.
    """
    name = _host(url)
    return ".".join(name.split(".")[-2:]) if name[-1:].isalpha() else name


def independent(urls: Sequence[str]) -> list[str]:
    """Return the first URL of each host, because two keys of one provider are not two opinions.

    If there is only one host, it may be a gateway to several providers, and all count.
    """
    by_host: dict[str, str] = {}
    for url in urls:
        by_host.setdefault(_host(url), url)
    return list(by_host.values() if len(by_host) > 1 else urls)


def must_agree(count: int, *, is_wanted: bool = False) -> bool:
    """Return whether two of so many providers must agree. Raises ConfigError."""
    value = os.environ.get(AGREE_VARIABLE, "").strip().lower()
    is_set = value in {"1", "true", "yes", "on"}
    if not is_set and value not in {"", "0", "false", "no", "off"}:
        raise ConfigError(AGREE_VARIABLE, "Expected 1 or 0")
    return count >= ADVISED or (count > 1 and (is_wanted or is_set))


def opinions(urls: Sequence[str]) -> int:
    """Return how many companies a compared list asks; 1 if one of them could agree with itself."""
    companies = [company(url) for url in independent(provider_urls(" ".join(urls)))]
    return len(companies) if len(set(companies)) == len(companies) else 1
