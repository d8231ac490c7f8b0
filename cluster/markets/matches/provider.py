"""The `source` of a `[[matches]]` table: two addresses, and where their answers have what."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final
from urllib.parse import quote, urlsplit

from quorumbook.cluster.markets.matches.fixture import Status
from quorumbook.cluster.markets.model import HOUR_NS
from quorumbook.cluster.markets.secret_addresses import VARIABLE
from quorumbook.cluster.markets.source import JsonAddress, check_url, read_headers, server_of
from quorumbook.cluster.output.times import at_text

_DAY_NS: Final = 24 * HOUR_NS
_NEEDED: Final = ("id", "starts", "status", "home", "away")
ODDS: Final = ("home_odds", "away_odds", "draw_odds")
_OPTIONAL: Final = ("list", "home_id", "away_id", "winner", "draw", "category", *ODDS)
_SCORES: Final = ("home_score", "away_score")
_KEYS: Final = (
    *("name", "link", "json", "headers", "page_size"),
    *(*_NEEDED, *_OPTIONAL, *_SCORES),
    *(one.value for one in Status),
)
_OF_LIST: Final = ("from", "to", "from_date", "to_date", "page")
_PLACEHOLDER: Final = re.compile(r"\{([^{}]*)\}")


@dataclass(frozen=True, slots=True)
class Provider:
    """An API with a list of fixtures."""

    name: str
    link: str
    list_url: str
    by_id_url: str
    headers: tuple[tuple[str, str], ...]
    page_size: int
    """0 if the list has one page."""
    pointers: Mapping[str, str]
    """By the keys of the table."""
    scores: tuple[tuple[str, str], ...]
    """Pointers to the home and the away score. The first pair that a match has counts."""
    statuses: Mapping[str, Status]
    """By the provider's words, in lower case."""
    second: "Provider | None" = None
    """Another provider, which must have the same result."""
    names: Mapping[str, str] = field(default_factory=dict)
    """Of a second provider: the first one's name for each team that it calls otherwise."""

    @property
    def identity(self) -> str:
        """The keys that decide a result."""
        named = [
            f"{key} {self.pointers[key]}" for key in ("winner", "draw") if key in self.pointers
        ]
        named += [f"scores {home} {away}" for home, away in self.scores]
        return ", ".join([*named, f"second {self.second.identity}"] if self.second else named)

    @property
    def variables(self) -> set[str]:
        """The names of the environment variables with its secrets."""
        in_addresses = VARIABLE.findall(f"{self.list_url} {self.by_id_url}")
        of_second = self.second.variables if self.second else ()
        return {*in_addresses, *of_second, *(variable for _, variable in self.headers)}

    def list_address(self, now_ns: int, ahead_ns: int, page: int) -> JsonAddress:
        """Return a page of the matches from yesterday until `ahead_ns` from now."""
        begins, ends = now_ns // HOUR_NS * HOUR_NS - _DAY_NS, now_ns + ahead_ns
        values = {
            "from": at_text(begins),
            "to": at_text((ends // HOUR_NS + 1) * HOUR_NS),
            "from_date": at_text(begins)[:10],
            "to_date": at_text(ends + _DAY_NS)[:10],  # Some providers leave the last day out.
            "page": str(page),
        }
        return self._address(self.list_url, values)

    def address_of(self, ids: Sequence[str]) -> JsonAddress:
        """Return the list of the matches with these IDs."""
        return self._address(self.by_id_url, {"ids": ",".join(quote(one) for one in ids)})

    def _address(self, url: str, values: Mapping[str, str]) -> JsonAddress:
        filled = _PLACEHOLDER.sub(lambda found: values.get(found[1], found[0]), url)
        return JsonAddress(filled, "", headers=self.headers)


def parse_provider(table: Mapping[str, object]) -> Provider:
    """Return what a source table says. Raises ValueError with the cause."""
    first, given = _provider(table, ("by_id", "second")), table.get("second")
    if given is None:
        return first
    names = given.get("names", {}) if isinstance(given, dict) else None
    if not isinstance(given, dict) or not isinstance(names, dict):
        raise ValueError("`second` is a table like `source`, and its `names` is a table too")  # noqa: TRY004 - a file's mistake
    try:
        second = _provider(given, ("names",))
    except ValueError as error:
        raise ValueError(f"`second`: {error}") from error
    if server_of(second.list_url) in {server_of(first.list_url), server_of(first.by_id_url)}:
        raise ValueError("`second` is at the same server, so it is not another source")
    return replace(first, second=replace(second, names={key: str(names[key]) for key in names}))


def _provider(table: Mapping[str, object], own_keys: Sequence[str]) -> Provider:
    known = (*_KEYS, *own_keys)
    for key in table:
        if key not in known:
            raise ValueError(f"a source of matches has no key {key!r}, only {', '.join(known)}")
    list_url = _url(table, "json", _OF_LIST)
    by_id_url = _url(table, "by_id", ("ids",)) if "by_id" in own_keys else ""
    if by_id_url and "{ids}" not in by_id_url:
        raise ValueError("`by_id` needs {ids}, which stands for IDs with commas between them")
    page_size = table.get("page_size", 0)
    if type(page_size) is not int or page_size < 0 or bool(page_size) != ("{page}" in list_url):
        raise ValueError("for a list with pages, put {page} into `json`, and give `page_size`")
    keys = (*_NEEDED, *(one for one in _OPTIONAL if one in table))
    pointers = {key: _pointer(table.get(key), key) for key in keys}
    if ("home_id" in table) != ("away_id" in table):
        raise ValueError("give both `home_id` and `away_id`, or neither")
    if table.keys() & ODDS and not table.keys() >= {*ODDS[:2]}:
        raise ValueError("give both `home_odds` and `away_odds`, or no odds")
    scores = _scores(table)
    if "winner" not in table and (not scores or "draw" in table):
        raise ValueError("give either `winner`, or `home_score` and `away_score`, or all three")
    name, link = str(table.get("name") or urlsplit(list_url).hostname), str(table.get("link", ""))
    if link and not link.startswith(("https://", "http://")):
        raise ValueError("its link begins with https:// or http://")
    headers, statuses = read_headers(table), _statuses(table)
    return Provider(name, link, list_url, by_id_url, headers, page_size, pointers, scores, statuses)


def _url(table: Mapping[str, object], key: str, placeholders: Sequence[str]) -> str:
    url = table.get(key)
    if not isinstance(url, str):
        what = "all coming matches" if key == "json" else "the matches with certain IDs"
        raise ValueError(f"`{key}` is the address that lists {what}")  # noqa: TRY004 - a file's mistake
    check_url(url.strip())
    for found in _PLACEHOLDER.finditer(VARIABLE.sub("", url)):
        if found[1] not in placeholders:
            known = ", ".join(f"{{{one}}}" for one in placeholders)
            raise ValueError(f"`{key}`: {found[0]} is not known; there are {known}")
    return url.strip()


def _pointer(pointer: object, key: str) -> str:
    if not isinstance(pointer, str) or not (
        pointer.startswith("/") or (key, pointer) == ("list", "")
    ):
        raise ValueError(f'`{key}` is a JSON pointer, such as "/homeTeam/name"')
    return pointer


def _scores(table: Mapping[str, object]) -> tuple[tuple[str, str], ...]:
    home, away = ([_pointer(one, key) for one in _several(table, key)] for key in _SCORES)
    if len(home) != len(away):
        raise ValueError("`home_score` and `away_score` need the same number of pointers")
    return tuple(zip(home, away, strict=True))


def _statuses(table: Mapping[str, object]) -> dict[str, Status]:
    found: dict[str, Status] = {}
    for status in Status:
        words = _several(table, status.value)
        is_missing = not words and status in {Status.UPCOMING, Status.FINISHED}
        if is_missing or not all(isinstance(one, str | int) for one in words):
            raise ValueError(f"`{status.value}` lists the provider's words for this status")
        for word in words:
            if (other := found.setdefault(str(word).strip().casefold(), status)) is not status:
                raise ValueError(f"{word!r} is in `{other.value}` and in `{status.value}`")
    return found


def _several(table: Mapping[str, object], key: str) -> list[object]:
    given = table.get(key, [])
    return given if isinstance(given, list) else [given]
