"""Finds a value in a JSON document, and checks that it is final and of the time asked for."""

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from difflib import get_close_matches
from typing import Final

from quorumbook.cluster.services.markets.resolvers.reading import (
    BrokenSourceError,
    NoAccessError,
    NotYetError,
    SourceFailedError,
)
from quorumbook.cluster.services.markets.source import JsonAddress, with_time
from quorumbook.config.json_text import decode_json

FINAL_WORDS: Final = frozenset(
    {
        *("true", "final", "finished", "complete", "completed", "closed", "settled", "resolved"),
        *("ft", "aet", "pen", "aot", "fulltime", "matchfinished", "statusfinal", "statusfulltime"),
    }
)
"""Not `ended`: some sources say that before they have confirmed the score."""
_OPEN_WORDS: Final = frozenset(
    {
        *("false", "scheduled", "timed", "notstarted", "ns", "tbd", "upcoming", "created", "pre"),
        *("open", "active", "pending", "live", "inplay", "inprogress", "started", "paused"),
        *("halftime", "ht", "1h", "2h", "et", "bt", "p", "extratime", "penaltyshootout"),
        *("postponed", "pst", "delayed", "suspended", "susp", "interrupted", "int"),
        *("cancelled", "canceled", "canc", "abandoned", "abd", "preliminary", "provisional"),
        *("statusscheduled", "statusinprogress", "statushalftime", "statuspostponed"),
    }
)
_TIME_NAMES: Final = frozenset(
    {
        *("time", "timestamp", "datetime", "date", "t", "ts", "at", "asof", "start", "end"),
        *("opentime", "closetime", "starttime", "endtime", "timeopen", "timeclose"),
        *("publishtime", "timeperiodstart", "timeperiodend"),
    }
)
_UPDATE_NAME: Final = re.compile(r"(last)?updated?(at|time)?")
_NUMBER: Final = re.compile(r"-?\d+(\.\d+)?([eE][+-]?\d{1,3})?", re.ASCII)
_INDEX: Final = re.compile(r"0|[1-9]\d{0,8}", re.ASCII)
_SINCE_1970: Final = re.compile(r"([1-4]\d{9})(?:\d{3}){0,3}(?:\.\d+)?", re.ASCII)
"""In seconds, or in a thousandth, millionth or billionth of one."""
_DAY: Final = re.compile(r"\d{4}-\d\d-\d\d", re.ASCII)
_STATUS: Final = re.compile(r"-?\d{1,3}|\d{0,2}[^\W\d_](?!.*\d(?:\d\d|:\d))[\w ./:,;()'&+-]{0,60}")
"""Such as "Completed Early: Rain" or "Final/10", but nothing with a year or a time of day."""
_NO_VALUE: Final = frozenset({"null", "none", "nan", "undefined"})
_LINE_MAX: Final = 80
_DIGITS_MAX: Final = 80
_SHOWN_MAX: Final = 40
_SIMILARITY_MIN: Final = 0.8


def read_document(content: bytes) -> object:
    """Return a document with its numbers as texts: a float would lose digits."""
    try:
        text = content.decode("utf-8-sig")
        decode_json(text)  # It is stricter: it refuses NaN and deep nesting.
        return json.loads(text, parse_float=str, parse_int=str)
    except (ValueError, RecursionError) as error:
        kind = BrokenSourceError if content.lstrip().startswith(b"<") else SourceFailedError
        raise kind("answers with something that is not JSON") from error


def read_value(document: object, source: JsonAddress, at_ns: int) -> tuple[Decimal, str]:
    """Return the value, and the time that the document gives it, if any.

    Raises NotYetError or SourceFailedError, whose text continues the name of the source.
    """
    pointer = with_time(source.value, at_ns)
    if source.final is not None and not _is_final(document, source, with_time(source.final, at_ns)):
        try:
            _number(_path(document, pointer)[-1], pointer)
        except BrokenSourceError:
            raise  # A misspelled pointer is noticed before the value comes.
        except SourceFailedError:
            pass
        raise NotYetError("says that the value is not final")
    try:
        *parents, field = _path(document, pointer)
        value = _number(field, pointer)
    except SourceFailedError as error:
        if source.final is not None:
            raise BrokenSourceError(f"{error}, although it is final") from error
        raise
    return value, _checked_time(document, parents, source, at_ns)


def field_at(document: object, pointer: str) -> object:
    """Return what a JSON pointer names. Raises SourceFailedError."""
    return _path(document, pointer)[-1]


def number_at(document: object, pointer: str) -> Decimal:
    """Return the number that a JSON pointer names. Raises SourceFailedError."""
    return _number(field_at(document, pointer), pointer)


def text_at(entry: object, pointer: str) -> str:
    """Return a field as one short line; "" for null. Raises SourceFailedError."""
    field = field_at(entry, pointer)
    if isinstance(field, dict | list):
        raise BrokenSourceError(f"has a table or a list at {pointer}")
    words = "" if field is None else " ".join(str(field).split())
    return "".join(filter(str.isprintable, words))[:_LINE_MAX].strip()


def text_if_any(entry: object, pointer: str) -> str:
    """Like `text_at`, for what is left out until it is known. A misspelled pointer still raises."""
    try:
        return text_at(entry, pointer)
    except BrokenSourceError:
        raise
    except SourceFailedError:
        return ""


def require_status(text: str, pointer: str) -> None:
    """Raise NoAccessError for a date or other nonsense, which nobody should give a meaning."""
    if not _STATUS.fullmatch(text) or text.casefold() in _NO_VALUE:
        raise NoAccessError(
            f"has {text[:_SHOWN_MAX]!r} at {pointer}, which is no status: wait for the source to "
            "correct it"
        )


def time_in(field: object) -> date | None:
    """Return the time or the day that a field has, if any."""
    return next(_times([field]), None)


def _path(document: object, pointer: str) -> list[object]:
    """Return what a JSON pointer (RFC 6901) passes, from the document to what it names.

    Beyond the standard, `side=home` names the only entry of a list that has this value, and a
    pointer can lead into a list that is written as a text, as Polymarket's prices are.
    """
    path = [document]
    for escaped in pointer.split("/")[1:]:
        if isinstance(path[-1], str) and path[-1].startswith("["):
            with suppress(SourceFailedError):
                path[-1] = read_document(path[-1].encode())
        name, last = escaped.replace("~1", "/").replace("~0", "~"), path[-1]
        if isinstance(last, dict) and name in last:
            path.append(last[name])
        elif isinstance(last, list) and _INDEX.fullmatch(name) and int(name) < len(last):
            path.append(last[int(name)])
        elif isinstance(last, list) and "=" in name and len(found := _selected(last, name)) == 1:
            path.append(found[0])
        elif isinstance(last, dict) and (meant := _respelled(name, list(last))):
            raise BrokenSourceError(f"has nothing at {pointer}, but it has {meant[:_SHOWN_MAX]!r}")
        else:
            raise SourceFailedError(f"has nothing at {pointer}")
    return path


def _selected(entries: list[object], condition: str) -> list[object]:
    key, _, value = condition.partition("=")
    tables = (one for one in entries if isinstance(one, dict) and key in one)
    return [one for one in tables if " ".join(str(one[key]).split()).casefold() == value.casefold()]


def _respelled(name: str, names: list[str]) -> str:
    """Return the field that a name misspells. `round2` or `finalScore` may be still to come."""
    plain = name.casefold()
    alike = {
        one.casefold(): one
        for one in names
        if re.findall(r"\d+", one) == re.findall(r"\d+", name) and abs(len(one) - len(name)) <= 1
    }
    return next((alike[one] for one in get_close_matches(plain, alike, 1, _SIMILARITY_MIN)), "")


def _number(field: object, pointer: str) -> Decimal:
    if not isinstance(field, str) or len(field) > _DIGITS_MAX or not _NUMBER.fullmatch(field):
        is_table = isinstance(field, dict | list) and bool(field)
        raise (BrokenSourceError if is_table else SourceFailedError)(f"has no number at {pointer}")
    return Decimal(field)


def _is_final(document: object, source: JsonAddress, pointer: str) -> bool:
    status = _path(document, pointer)[-1]
    if isinstance(status, dict | list):
        raise BrokenSourceError(f"has neither true, false nor a word at {pointer}")
    if status is None:
        return False
    if source.final_when:
        return str(status).strip().casefold() in source.final_when
    word = _plain(str(status))
    if word not in FINAL_WORDS | _OPEN_WORDS:
        require_status(str(status).strip(), pointer)
        raise NoAccessError(
            f"has {str(status)[:_SHOWN_MAX]!r} at {pointer}: name the words that mean final in "
            "`final_when`"
        )
    return word in FINAL_WORDS


def _plain(word: str) -> str:
    return re.sub(r"[\W_]", "", word.casefold())


def _checked_time(document: object, parents: list[object], source: JsonAddress, at_ns: int) -> str:
    asked = datetime.fromtimestamp(at_ns // 10**9, UTC)
    is_day = source.has_time and not source.has_time_of_day
    if isinstance(source.time, str):
        pointer = with_time(source.time, at_ns)
        times = list(_times([_path(document, pointer)[-1]]))
        if not times:
            raise BrokenSourceError(f"has no time at {pointer}")
    else:
        # A pointer with the time in it names the right value by itself.
        is_open = source.time and source.has_time and "{" not in source.value
        times = _times_beside(parents, source.value, asked) if is_open else []
        if is_open and not is_day:  # The right day does not excuse the wrong hour.
            exact: list[date] = [one for one in times if isinstance(one, datetime)]
            times = exact or (source.final is None and _earlier_updates(parents, asked)) or times
    tolerance = timedelta(seconds=source.tolerance_s)
    for time in times:
        if isinstance(time, datetime) and abs(time - asked) <= tolerance:
            return time.isoformat()
        day = time.date() if isinstance(time, datetime) else time
        if (is_day or day is time) and abs(day - asked.date()) <= tolerance:
            return time.isoformat()
    if times:
        raise SourceFailedError(
            f"answers with a value of {times[0].isoformat()}, not of {asked.isoformat()}; `time` "
            "and `tolerance` say which answers count"
        )
    return ""


def _times_beside(parents: list[object], pointer: str, asked: datetime) -> list[date]:
    """Return the times in the nearest object or candle around a value that has any."""
    for distance, parent in enumerate(reversed(parents)):
        times: list[date] = []
        if isinstance(parent, dict):
            fields = [one for name, one in parent.items() if _plain(name) in _TIME_NAMES]
            if distance == 1 and isinstance(parents[-1], list):
                # Some sources have a list for each column, so the time has the value's index.
                at, rows = int(pointer.rpartition("/")[2]), len(parents[-1])
                fields = [
                    one[at] if isinstance(one, list) and len(one) == rows else one for one in fields
                ]
            times = list(_times(fields))
        elif isinstance(parent, list) and len(parent) > 1 and any(_times(parent[:1])):
            times = list(_times(parent))
        if distance:  # Further out, a later time is that of the response.
            times = [one for one in times if not (isinstance(one, datetime) and one > asked)]
        if times:
            return times
    return []


def _earlier_updates(parents: list[object], asked: datetime) -> list[date]:
    """Return the nearest times of a last update, unless one is later: that proves nothing."""
    for parent in reversed(parents):
        named = parent.items() if isinstance(parent, dict) else ()
        fields = [one for name, one in named if _UPDATE_NAME.fullmatch(_plain(name))]
        if times := [one for one in _times(fields) if isinstance(one, datetime)]:
            return [*times] if max(times) <= asked else []
    return []


def _times(fields: list[object]) -> Iterator[date]:
    """Yield the fields that are times or days. A time without a zone is in UTC."""
    for field in fields:
        if not isinstance(field, str):
            continue
        try:
            if found := _SINCE_1970.fullmatch(field):
                yield datetime.fromtimestamp(int(found[1]), UTC)
            elif _DAY.fullmatch(field):
                yield date.fromisoformat(field)
            elif _DAY.match(field):
                time = datetime.fromisoformat(field)
                yield time.astimezone(UTC) if time.tzinfo else time.replace(tzinfo=UTC)
        except ValueError, OverflowError:
            continue
