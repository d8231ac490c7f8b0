"""The `source` table of a markets file: where resolvers read the value that decides a market."""

import ipaddress
import re
from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Final
from urllib.parse import urlsplit

from quorumbook.cluster.output.times import at_text
from quorumbook.cluster.parsing.written_durations import written_duration
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

DEVELOPMENT_CHAINS: Final = (1_337, 31_337)
SECRET_PREFIX: Final = "QUORUMBOOK_FEED_"  # noqa: S105 - the start of a variable's name
"""A markets file can have only these variables sent to a server."""
_ARBITRUM_ONE: Final = 42_161
_ARBITRUM_SEQUENCER: Final = "0xfdb631f5ee196f0ed6faa767959853a9f217697d"
_DEPTHS: Final = ("latest", "safe", "finalized")
_KEYS: Final = {
    "simulated": ("around",),
    "chainlink": ("chain", "heartbeat", "sequencer", "depth"),
    "json": ("value", "final", "headers"),
}
_ADDRESS: Final = re.compile(r"0x[0-9a-f]{40}")
_HEADER: Final = re.compile(r"[A-Za-z0-9-]+")
_PLACEHOLDER: Final = re.compile(r"\{([^{}]*)\}")
_PLACEHOLDERS: Final = ("time", "date", "seconds", "milliseconds")


@dataclass(frozen=True, slots=True)
class Simulated:
    """A price that is computed from the time. Anybody can know it in advance."""

    name: str
    around: Decimal

    @property
    def label(self) -> str:
        """What traders are shown as the source."""
        return f"the simulated price of {self.name}"

    @property
    def link(self) -> str:
        """Where traders can look; there is no such place."""
        return ""

    @property
    def identity(self) -> str:
        """The keys that say which value is read."""
        return f"{self.label} around {self.around.normalize():f}"


@dataclass(frozen=True, slots=True)
class Chainlink:
    """A price feed on a chain. Addresses are in lower case."""

    proxy: str
    chain: int
    heartbeat_s: int
    sequencer: str = ""
    """The uptime feed of the chain's sequencer; "" if it has none."""
    depth: str = "latest"

    @property
    def label(self) -> str:
        """What traders are shown as the source."""
        return f"the Chainlink feed {self.proxy} on chain {self.chain}"

    @property
    def link(self) -> str:
        """Where traders can look, if that is known."""
        return f"https://arbiscan.io/address/{self.proxy}" if self.chain == _ARBITRUM_ONE else ""

    @property
    def identity(self) -> str:
        """The keys that say which value is read."""
        return self.label


@dataclass(frozen=True, slots=True)
class JsonAddress:
    """A number in a JSON document. The URL and the pointers may have placeholders for the time."""

    url: str
    value: str
    final: str | None = None
    headers: tuple[tuple[str, str], ...] = ()
    """Names of headers, each with the environment variable that has its value."""

    @property
    def label(self) -> str:
        """What traders are shown as the source."""
        return urlsplit(self.url).hostname or ""

    @property
    def link(self) -> str:
        """Where traders can look; "" if that depends on the time."""
        return "" if _PLACEHOLDER.search(self.url) else self.url

    @property
    def identity(self) -> str:
        """The keys that say which value is read."""
        final = "" if self.final is None else f' once "{self.final}" is true'
        return f'"{self.value}" of {self.url}{final}'

    @property
    def has_time(self) -> bool:
        """Whether it can be asked for the value at a certain time."""
        return bool(_PLACEHOLDER.search(self.url + self.value))


Source = Simulated | Chainlink | JsonAddress


def parse_source(table: Mapping[str, object]) -> Source:
    """Return what a source table says. Raises ValueError with the cause."""
    kinds = [kind for kind in _KEYS if kind in table]
    if len(kinds) != 1:
        raise ValueError("a source has exactly one of the keys chainlink, json and simulated")
    kind = kinds[0]
    for key in table:
        if key != kind and key not in _KEYS[kind]:
            raise ValueError(f"a {kind} source has no key {key!r}, only {', '.join(_KEYS[kind])}")
    if kind == "simulated":
        return _simulated(table)
    return _chainlink(table) if kind == "chainlink" else _json_address(table)


def check_source(table: Mapping[str, object], *, needs_start: bool = False) -> None:
    """Raise ValueError if resolvers cannot read a source, at the end and perhaps at the start."""
    source = parse_source(table)
    if needs_start and isinstance(source, JsonAddress) and not source.has_time:
        raise ValueError("to compare two times, the json address needs one, such as {time}")


def is_simulated(table: Mapping[str, object]) -> bool:
    """Return whether a source table names a simulated price."""
    return "simulated" in table


def is_test_money(chain_id: int | None) -> bool:
    """Return whether an exchange has no vault (None), or one on a development chain."""
    return chain_id is None or chain_id in DEVELOPMENT_CHAINS


def require_test_money(table: Mapping[str, object], chain_id: int | None) -> None:
    """Raise ValueError for a simulated source if the exchange's vault is on a real chain."""
    if is_simulated(table) and not is_test_money(chain_id):
        raise ValueError(
            "anybody can compute a simulated price in advance, so it is only for test money; "
            f"this exchange has a vault on chain {chain_id}"
        )


def with_time(text: str, at_ns: int) -> str:
    """Return a URL or a pointer with its placeholders filled in. Times are in UTC."""
    time = at_text(at_ns)
    values = (time, time[:10], at_ns // NANOSECONDS_PER_SECOND, at_ns // 1_000_000)
    return _PLACEHOLDER.sub(lambda found: str(values[_PLACEHOLDERS.index(found[1])]), text)


def _simulated(table: Mapping[str, object]) -> Simulated:
    around = table.get("around", 100)
    is_number = isinstance(around, int | Decimal) and not isinstance(around, bool)
    if not is_number or not Decimal(str(around)).is_finite() or not 0 < Decimal(str(around)) < 1e15:
        raise ValueError("`around` is the usual price: a number above 0, such as 100000")
    return Simulated(_text(table, "simulated", '"BTC"'), Decimal(str(around)))


def _chainlink(table: Mapping[str, object]) -> Chainlink:
    chain = table.get("chain")
    if not isinstance(chain, int) or isinstance(chain, bool) or chain <= 0:
        raise ValueError("`chain` is the ID of the feed's chain, such as 42161 for Arbitrum One")
    heartbeat = _text(table, "heartbeat", '"1h"')
    heartbeat_s = written_duration(heartbeat, most_days=30) // NANOSECONDS_PER_SECOND
    if not heartbeat_s:
        raise ValueError("`heartbeat` is the longest time between two updates, so it is not 0")
    depth = table.get("depth", _DEPTHS[0])
    if depth not in _DEPTHS:
        raise ValueError(f"`depth` is one of {', '.join(_DEPTHS)}")
    sequencer = _ARBITRUM_SEQUENCER if chain == _ARBITRUM_ONE else ""
    if "sequencer" in table:
        sequencer = _address(table, "sequencer")
    return Chainlink(_address(table, "chainlink"), chain, heartbeat_s, sequencer, str(depth))


def _json_address(table: Mapping[str, object]) -> JsonAddress:
    url = _text(table, "json", '"https://example.com/price?at={time}"')
    _check_url(url)
    final = _pointer(table, "final") if "final" in table else None
    source = JsonAddress(url, _pointer(table, "value"), final, _headers(table))
    for name in _PLACEHOLDER.findall(f"{url} {source.value} {final}"):
        if name not in _PLACEHOLDERS:
            known = ", ".join(f"{{{one}}}" for one in _PLACEHOLDERS)
            raise ValueError(f"{{{name}}} is not known; there are {known}")
    if final is None and not source.has_time:
        raise ValueError(
            "a resolver that asks later would get another value: put a time such as {time} into "
            "the address, or name with `final` the field that says that the value is final"
        )
    return source


def _check_url(url: str) -> None:
    parts = urlsplit(url)
    if not parts.hostname or _PLACEHOLDER.search(parts.netloc) or parts.port == 0:
        raise ValueError("the json address needs a fixed host, as in https://example.com/price")
    if parts.username or parts.password:
        raise ValueError("the json address is public: send a password with `headers`")
    if parts.scheme != "https" and not (parts.scheme == "http" and _is_loopback(parts.hostname)):
        raise ValueError("the json address begins with https://, unless it is on this machine")


def _is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def _headers(table: Mapping[str, object]) -> tuple[tuple[str, str], ...]:
    headers = table.get("headers", {})
    if not isinstance(headers, Mapping) or not all(
        _HEADER.fullmatch(name) and str(variable).startswith(SECRET_PREFIX)
        for name, variable in headers.items()
    ):
        raise ValueError(
            f"`headers` names variables of the environment that begin with {SECRET_PREFIX}, as in "
            f'{{ X-Api-Key = "{SECRET_PREFIX}KEY" }}'
        )
    return tuple(sorted((name, str(variable)) for name, variable in headers.items()))


def _pointer(table: Mapping[str, object], key: str) -> str:
    pointer = table.get(key)
    if not isinstance(pointer, str) or pointer[:1] not in {"", "/"}:
        raise ValueError(f'`{key}` is a JSON pointer, such as "/data/0/price"')
    return pointer


def _address(table: Mapping[str, object], key: str) -> str:
    address = table[key]
    if not isinstance(address, str) or not _ADDRESS.fullmatch(address.strip().lower()):
        raise ValueError(f"`{key}` is an address in quotes: 0x and 40 hexadecimal digits")
    return address.strip().lower()


def _text(table: Mapping[str, object], key: str, example: str) -> str:
    text = table.get(key)
    if not isinstance(text, str) or not text.strip():
        raise ValueError(f"`{key}` is a text, such as {example}")
    return text.strip()
