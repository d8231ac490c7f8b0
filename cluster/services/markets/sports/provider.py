"""The `source` of a `[[matches]]` table: its addresses, and where their answers have what."""

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, tzinfo
from typing import Final
from urllib.parse import quote, urlsplit
from zoneinfo import ZoneInfo

from quorumbook.cluster.services.markets.secret_addresses import VARIABLE
from quorumbook.cluster.services.markets.source import (
    JsonAddress,
    check_url,
    read_headers,
    server_of,
)
from quorumbook.cluster.services.markets.sports.addresses import (
    OF_LIST,
    check_placeholders,
)
from quorumbook.cluster.services.markets.sports.fixture import Status

_OF_EVERY_LIST: Final = ("name", "json", "headers", "page_size", "only", "time_format", "timezone")
_NEEDED: Final = ("id", "starts", "status", "home", "away")
ODDS: Final = ("home_odds", "away_odds", "draw_odds")
WINNER_FLAGS: Final = ("home_winner", "away_winner")
LIVE_SCORES: Final = ("home_live_score", "away_live_score")
OF_LINES: Final = ("forfeit", "map_winner", "map_forfeit")
"""These pointers decide only lines."""
PANDASCORE_WINNER: Final = "/winner_id"
_IDS: Final = ("home_id", "away_id")
_OPTIONAL: Final = (
    *(*_IDS, "winner", *WINNER_FLAGS, "draw", "category", "league", "makes_up"),
    *(*ODDS, *LIVE_SCORES, "clock", "period", "best_of", *OF_LINES),
)
_SCORES: Final = ("home_score", "away_score")
_OTHER: Final = ("link", *_SCORES, *(one.value for one in Status))


@dataclass(frozen=True, slots=True)
class Provider:
    """An API with a list of matches, or of their odds."""

    name: str
    link: str
    list_url: str
    by_id_url: str
    """Empty if the provider has no filter by ID."""
    headers: tuple[tuple[str, str], ...]
    page_size: int
    """0 if the list has one page."""
    pointers: Mapping[str, str]
    """By the keys of the table."""
    scores: tuple[tuple[str, str], ...]
    """Pointers to the home and the away score. The first pair that a match has counts."""
    statuses: Mapping[str, Status]
    """By the provider's words, in lower case."""
    second: Provider | None = None
    """Another provider, which must have the same result."""
    names: Mapping[str, str] = field(default_factory=dict)
    """Of a second provider: the first one's name for each team that it calls otherwise."""
    only: Mapping[str, str] = field(default_factory=dict)
    """By pointer, the value that an entry must have, in lower case."""
    time_format: str = ""
    zone: tzinfo | None = None
    """Of times that name none."""
    has_draws: bool = True

    @property
    def list_pointer(self) -> str:
        """Where an answer has its entries."""
        return self.pointers.get("list", "")

    @property
    def live_scores(self) -> tuple[str, ...]:
        """Pointers to the home and the away score of a running match, if there are any."""
        own = tuple(self.pointers[key] for key in LIVE_SCORES if key in self.pointers)
        return own or (self.scores[-1] if self.scores else ())

    def status_of(self, text: str) -> Status | None:
        """Return what a status means. Of words that end in `*`, the longest that fits counts."""
        word = text.casefold()
        keys = (word, *(f"{word[:end]}*" for end in range(len(word), 0, -1)))
        return next((self.statuses[key] for key in keys if key in self.statuses), None)

    def without_draws(self) -> Provider:
        """Return the provider for a sport in which a level score is no result."""
        return replace(self, has_draws=False, second=self.second and self.second.without_draws())

    @property
    def identity(self) -> str:
        """The keys that decide a result."""
        named = [
            f"{key} {self.pointers[key]}"
            for key in ("winner", "draw", *WINNER_FLAGS)
            if key in self.pointers
        ]
        named += [f"scores {home} {away}" for home, away in self.scores]
        named += [] if self.has_draws else ["no draws"]
        return ", ".join([*named, f"second {self.second.identity}"] if self.second else named)

    @property
    def identity_for_lines(self) -> str:
        """The further keys that decide a line."""
        named = [f"{key} {self.pointers[key]}" for key in OF_LINES if key in self.pointers]
        return ", ".join([*named, self.second.identity_for_lines] if self.second else named)

    @property
    def has_final_score(self) -> bool:
        """Whether a score decides a match, or is checked against its winner."""
        return bool(self.scores) or self.pointers.get("winner") == PANDASCORE_WINNER

    @property
    def variables(self) -> set[str]:
        """The names of the environment variables with its secrets."""
        in_addresses = VARIABLE.findall(f"{self.list_url} {self.by_id_url}")
        of_second = self.second.variables if self.second else ()
        return {*in_addresses, *of_second, *(variable for _, variable in self.headers)}

    def page_address(self, url: str, page: int, cursor: str = "") -> JsonAddress:
        """Return a page of an address whose times are filled in. Pages count from 1."""
        url = url.replace("{page}", str(page)).replace("{offset}", str((page - 1) * self.page_size))
        if not cursor:  # A provider may refuse an empty one.
            url = re.sub(r"(?<=[?&])[^?&=]+=\{cursor\}&|[?&][^?&=]+=\{cursor\}$", "", url)
        url = url.replace("{cursor}", quote(cursor, safe=""))
        return JsonAddress(url, "", headers=self.headers)

    def address_of(self, ids: Sequence[str]) -> JsonAddress:
        """Return the list of the matches with these IDs."""
        return self.page_address(self.by_id_url.replace("{ids}", ",".join(map(quote, ids))), 1)


def parse_provider(table: Mapping[str, object]) -> Provider:
    """Return what a source table says. Raises ValueError with the cause."""
    first, given = _provider(table, ("by_id", "second")), table.get("second")
    if given is None:
        return first
    if not isinstance(given, dict):
        raise ValueError("`second` is a table like `source`")  # noqa: TRY004 - a file's mistake
    try:
        second = _provider(given, ("names",))
    except ValueError as error:
        raise ValueError(f"`second`: {error}") from error
    if server_of(second.list_url) in {server_of(first.list_url), server_of(first.by_id_url)}:
        raise ValueError("`second` is at the same server, so it is not another source")
    return replace(first, second=second)


def parse_list(
    table: Mapping[str, object],
    needed: Sequence[str],
    optional: Sequence[str],
    other: Sequence[str],
) -> Provider:
    """Return what lists of matches and of odds have in common. Raises ValueError with the cause.

    `needed` and `optional` are the keys of pointers. The caller reads the `other` keys.
    """
    known = (*_OF_EVERY_LIST, "list", "cursor", *needed, *optional, *other)
    for key in table:
        if key not in known:
            raise ValueError(f"this table has no key {key!r}, only {', '.join(known)}")
    placeholders = (*OF_LIST, "league") if "leagues" in other else OF_LIST
    url, page_size = _url(table, "json", placeholders), table.get("page_size", 0)
    has_pages = "{page}" in url or "{offset}" in url
    if type(page_size) is not int or page_size < 0 or bool(page_size) != has_pages:
        raise ValueError(
            "for a list with pages, put {page} or {offset} into `json`, and give `page_size`"
        )
    if ("{cursor}" in url) != ("cursor" in table) or (has_pages and "cursor" in table):
        raise ValueError(
            "for a list with a cursor, put {cursor} into `json`, point `cursor` at the next one in "
            "the answer, and leave `page_size` out"
        )
    keys = (*needed, *(one for one in ("list", "cursor", *optional) if one in table))
    return Provider(
        name=str(table.get("name") or urlsplit(url).hostname),
        link="",
        list_url=url,
        by_id_url="",
        headers=read_headers(table),
        page_size=page_size,
        pointers={key: read_pointer(table.get(key), key) for key in keys},
        scores=(),
        statuses={},
        names=_words(table, "names"),
        only={
            read_pointer(at, "only"): one.casefold() for at, one in _words(table, "only").items()
        },
        time_format=_time_format(str(table.get("time_format", ""))),
        zone=_zone(str(table.get("timezone", ""))),
    )


def _provider(table: Mapping[str, object], own_keys: Sequence[str]) -> Provider:
    found = parse_list(table, _NEEDED, _OPTIONAL, (*_OTHER, *own_keys))
    by_id_url = _url(table, "by_id", ("ids",)) if "by_id" in table else ""
    if by_id_url and "{ids}" not in by_id_url:
        raise ValueError(
            "`by_id` needs {ids}, which stands for IDs with commas between them; leave `by_id` out "
            "if the provider has no filter by ID"
        )
    for home, away in (_IDS, WINNER_FLAGS, LIVE_SCORES):
        if (home in table) != (away in table):
            raise ValueError(f"give both `{home}` and `{away}`, or neither")
    if table.keys() & ODDS and not table.keys() >= {*ODDS[:2]}:
        raise ValueError("give both `home_odds` and `away_odds`, or no odds")
    for key in ("map_winner", "map_forfeit"):
        if key in table and "{map}" not in found.pointers[key]:
            raise ValueError(f"`{key}` needs {{map}}, which stands for the number of a map")
    scores, link = _scores(table), str(table.get("link", ""))
    if not table.keys() & {"winner", *WINNER_FLAGS} and (not scores or "draw" in table):
        raise ValueError(
            "give either `winner`, or `home_score` and `away_score`, or `home_winner` and "
            "`away_winner`, or several of these; `draw` needs a winner beside it"
        )
    if link and not link.startswith(("https://", "http://")):
        raise ValueError("its link begins with https:// or http://")
    return replace(found, link=link, by_id_url=by_id_url, scores=scores, statuses=_statuses(table))


def _url(table: Mapping[str, object], key: str, placeholders: Sequence[str]) -> str:
    url = table.get(key)
    if not isinstance(url, str):
        what = "all coming matches" if key == "json" else "the matches with certain IDs"
        raise ValueError(f"`{key}` is the address that lists {what}")  # noqa: TRY004 - a file's mistake
    check_url(url.strip())
    check_placeholders(url, key, placeholders)
    return url.strip()


def _words(table: Mapping[str, object], key: str) -> dict[str, str]:
    given = table.get(key, {})
    if not isinstance(given, dict) or any(isinstance(one, dict | list) for one in given.values()):
        raise ValueError(f'`{key}` is a table with one value for each key: {{ "key" = "value" }}')
    return {name: str(one) for name, one in given.items()}


def _time_format(form: str) -> str:
    """Return a format if a time that is written in it can be read back."""
    example = datetime(2027, 3, 24, 18, 30, tzinfo=UTC)
    with suppress(ValueError, re.error):
        text = f"{example:{form}}"
        has_year = f"{example:%y}" in text  # Without one, `strptime` warns.
        if not form or (has_year and datetime.strptime(text, form).replace(tzinfo=UTC) == example):
            return form
    raise ValueError('`time_format` has the date and the time of day, as in "%d/%m/%Y %H:%M"')


def _zone(name: str) -> tzinfo | None:
    try:
        return ZoneInfo(name) if name else None
    except (KeyError, ValueError, OSError) as error:
        raise ValueError(f'`timezone`: {name!r} is no zone like "America/New_York"') from error


def read_pointer(pointer: object, key: str) -> str:
    """Return the value of a key that is a JSON pointer. Raises ValueError."""
    if not isinstance(pointer, str) or not (
        pointer.startswith("/") or (key, pointer) == ("list", "")
    ):
        raise ValueError(f'`{key}` is a JSON pointer, such as "/homeTeam/name"')
    return pointer


def _scores(table: Mapping[str, object]) -> tuple[tuple[str, str], ...]:
    home, away = ([read_pointer(one, key) for one in _several(table, key)] for key in _SCORES)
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
