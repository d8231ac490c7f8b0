"""The `source` table of a markets file: where resolvers read the value that decides a market."""

import ipaddress
import re
from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Final
from urllib.parse import urlsplit

from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.parsing.written_durations import written_duration
from quorumbook.cluster.services.markets.secret_addresses import (
    SECRET_PREFIX,
    VARIABLE,
    comparable,
    public,
)
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

DEVELOPMENT_CHAINS: Final = (1_337, 31_337)
GIVE_UP_NS: Final = 7 * 86_400 * NANOSECONDS_PER_SECOND
TOLERANCE_SECONDS: Final = 59
"""The candle of another minute is another value."""
_ARBITRUM_ONE: Final = 42_161
_ARBITRUM_SEQUENCER: Final = "0xfdb631f5ee196f0ed6faa767959853a9f217697d"
_DEPTHS: Final = ("latest", "safe", "finalized")
_SHARED_KEYS: Final = ("give_up", "repair", "second")
_KEYS: Final = {
    "simulated": ("around",),
    "chainlink": ("chain", "heartbeat", "sequencer", "depth", *_SHARED_KEYS),
    "json": (
        "value",
        "final",
        "final_when",
        "time",
        "tolerance",
        "headers",
        "stream",
        *_SHARED_KEYS,
    ),
}
_ADDRESS: Final = re.compile(r"0x[0-9a-f]{40}")
_HEADER: Final = re.compile(r"[A-Za-z0-9-]+")
_PLACEHOLDER: Final = re.compile(rf"(?!{VARIABLE.pattern})\{{(?P<name>[^{{}}]*)\}}", re.ASCII)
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

    @property
    def checks(self) -> str:
        """The keys that say which values count."""
        return ""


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

    @property
    def checks(self) -> str:
        """The keys that say which values count."""
        sequencer = f" and the sequencer {self.sequencer}" if self.sequencer else ""
        return f" with a heartbeat of {self.heartbeat_s} s{sequencer}"


@dataclass(frozen=True, slots=True)
class Stream:
    """A WebSocket that sends an address's values as they come. It decides no result."""

    url: str
    value: str
    time: str
    send: str = ""
    """The message that subscribes, if one is needed."""


@dataclass(frozen=True, slots=True)
class JsonAddress:
    """A number in a JSON document. The URL and the pointers may have placeholders for the time."""

    url: str
    value: str
    final: str | None = None
    headers: tuple[tuple[str, str], ...] = ()
    """Names of headers, each with the environment variable that has its value."""
    final_when: tuple[str, ...] = ()
    """The words at `final` that mean final. Without any, the usual ones count."""
    time: str | bool = True
    """A pointer to the time of the value; True to look for one, False to check none."""
    tolerance_s: int = TOLERANCE_SECONDS
    stream: Stream | None = None

    @property
    def label(self) -> str:
        """What traders are shown as the source."""
        return urlsplit(self.url).hostname or ""

    @property
    def link(self) -> str:
        """Where traders can look; "" if that depends on the time or needs a secret."""
        return "" if _PLACEHOLDER.search(self.url) or public(self.url) != self.url else self.url

    @property
    def identity(self) -> str:
        """The keys that say which value is read."""
        words = " or ".join(self.final_when) or "true"
        final = "" if self.final is None else f' once "{self.final}" is {words}'
        time = "" if self.time else " of any time"
        if isinstance(self.time, str):
            time = f' with its time at "{self.time}"'
        within = "" if self.tolerance_s == TOLERANCE_SECONDS else f" within {self.tolerance_s} s"
        return f'"{self.value}" of {comparable(self.url)}{final}{time}{within}'

    @property
    def checks(self) -> str:
        """The keys that say which values count; `identity` has them all."""
        return ""

    @property
    def has_time(self) -> bool:
        """Whether it can be asked for the value at a certain time."""
        return bool(_PLACEHOLDER.search(self.url + self.value))

    @property
    def has_time_of_day(self) -> bool:
        """Whether it can be asked for more than the value of a day."""
        return any(one["name"] != "date" for one in _PLACEHOLDER.finditer(self.url + self.value))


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
    give_up_ns(table)
    for source in (parse_source(table), source_in_use(table)):
        if needs_start and isinstance(source, JsonAddress) and not source.has_time:
            raise ValueError("to compare two times, the json address needs one, such as {time}")


def source_in_use(table: Mapping[str, object]) -> Source:
    """Return what resolvers read: the source with the keys of its `repair`. Raises ValueError."""
    repair = table.get("repair", {})
    if not isinstance(repair, Mapping) or repair.keys() & {*_SHARED_KEYS, "simulated"}:
        raise ValueError(
            '`repair` has the keys that say what is read, as in { json = "https://…" }'
        )
    try:
        return parse_source({**table, **repair})
    except ValueError as error:
        raise ValueError(f"with `repair`: {error}" if repair else str(error)) from error


def repair_text(table: Mapping[str, object]) -> str:
    """Return what resolvers read after a repair, for traders; "" if that is what was sold."""
    sold, used = (one.identity + one.checks for one in (parse_source(table), source_in_use(table)))
    second = table.get("second")
    of_second = repair_text(second) if isinstance(second, Mapping) else ""
    return " and ".join(filter(None, ("" if used == sold else used, of_second)))


def give_up_ns(table: Mapping[str, object]) -> int:
    """Return for how long after the close resolvers wait for a value. Raises ValueError."""
    span_ns = _seconds(table, "give_up") * NANOSECONDS_PER_SECOND if "give_up" in table else None
    if span_ns == 0:
        raise ValueError("`give_up` is how long resolvers wait for a value, so it is not 0")
    return span_ns or GIVE_UP_NS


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
    return _PLACEHOLDER.sub(lambda found: str(values[_PLACEHOLDERS.index(found["name"])]), text)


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
    heartbeat_s = _seconds(table, "heartbeat", most_days=30)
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
    check_url(url)
    final = _pointer(table, "final") if "final" in table else None
    time = table.get("time", True)
    source = JsonAddress(
        url,
        _pointer(table, "value"),
        final,
        read_headers(table),
        _final_words(table),
        time if isinstance(time, bool) else _pointer(table, "time"),
        _seconds(table, "tolerance") if "tolerance" in table else TOLERANCE_SECONDS,
        _stream(table["stream"]) if "stream" in table else None,
    )
    if VARIABLE.search(f"{source.value} {final} {time}"):
        raise ValueError("only the address may have a variable; a pointer is public")
    for found in _PLACEHOLDER.finditer(f"{url} {source.value} {final} {time}"):
        if found["name"] not in _PLACEHOLDERS:
            known = ", ".join(f"{{{one}}}" for one in (*_PLACEHOLDERS, f"{SECRET_PREFIX}…"))
            raise ValueError(f"{found[0]} is not known; there are {known}")
    if final is None and not source.has_time:
        raise ValueError(
            "a resolver that asks later would get another value: put a time such as {time} into "
            "the address, or name with `final` the field that says that the value is final"
        )
    return source


def _stream(table: object) -> Stream:
    if not isinstance(table, Mapping) or table.keys() - {"send"} != {"url", "value", "time"}:
        raise ValueError("`stream` has the keys url, value and time, and perhaps send")
    url = _text(table, "url", '"wss://example.com/prices"')
    if not url.startswith("wss://") and not (
        url.startswith("ws://") and _is_loopback(urlsplit(url).hostname or "")
    ):
        raise ValueError("a stream's address begins with wss://, unless it is on this machine")
    check_url(f"http{url.removeprefix('ws')}")
    send = _text(table, "send", "'{\"subscribe\": 1}'") if "send" in table else ""
    return Stream(url, _pointer(table, "value"), _pointer(table, "time"), send)


def _final_words(table: Mapping[str, object]) -> tuple[str, ...]:
    if "final_when" not in table:
        return ()
    given = table["final_when"]
    words = given if isinstance(given, list) else [given]
    if not words or not all(isinstance(one, str | int) and str(one).strip() for one in words):
        raise ValueError('`final_when` has the words that mean final, as in ["FT", "AET"]')
    if "final" not in table:
        raise ValueError("`final_when` needs `final`, the pointer to the status")
    return tuple(sorted({str(one).strip().casefold() for one in words}))


def check_url(url: str) -> None:
    """Raise ValueError unless programs may ask an address."""
    parts = urlsplit(url)
    if not parts.hostname or "{" in parts.netloc or parts.port == 0:
        raise ValueError("the json address needs a fixed host, as in https://example.com/price")
    if parts.username or parts.password:
        raise ValueError("the json address is public: send a password with `headers`")
    if parts.scheme != "https" and not (parts.scheme == "http" and _is_loopback(parts.hostname)):
        raise ValueError("the json address begins with https://, unless it is on this machine")


def server_of(url: str) -> str:
    """Return what two addresses share if they are one source."""
    parts = urlsplit(url)
    host = (parts.hostname or "").rstrip(".")
    return f"localhost:{parts.port}" if _is_loopback(host) else host


def _is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def read_headers(table: Mapping[str, object]) -> tuple[tuple[str, str], ...]:
    """Return the names of headers, each with its variable. Raises ValueError."""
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


def _seconds(table: Mapping[str, object], key: str, *, most_days: int = 366) -> int:
    text = _text(table, key, '"1h"')
    return written_duration(text, most_days=most_days) // NANOSECONDS_PER_SECOND


def _text(table: Mapping[str, object], key: str, example: str) -> str:
    text = table.get(key)
    if not isinstance(text, str) or not text.strip():
        raise ValueError(f"`{key}` is a text, such as {example}")
    return text.strip()
