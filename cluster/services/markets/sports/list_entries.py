"""Reads the entries of a list of matches or of odds, with its nested lists and all its pages."""

import re
from collections.abc import AsyncIterator, Iterable, Mapping
from contextlib import suppress
from datetime import UTC, datetime
from typing import Final

from quorumbook.cluster.services.markets.resolvers.answer_notes import AnswerNotes
from quorumbook.cluster.services.markets.resolvers.json_fields import (
    field_at,
    text_at,
    text_if_any,
    time_in,
)
from quorumbook.cluster.services.markets.resolvers.reading import (
    BrokenSourceError,
    SourceFailedError,
)
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.provider import Provider
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_PAGES_MAX: Final = 20
_YEARS: Final = range(1971, 2200)
"""Providers write the year 1, 1970 or 9999 for a time that is not known."""


async def pages_of(
    sources: Sources, provider: Provider, urls: Iterable[str], notes: AnswerNotes | None = None
) -> AsyncIterator[object]:
    """Yield every page of some addresses. Raises SourceFailedError."""
    for url in urls:
        cursor = ""
        for page in range(1, _PAGES_MAX + 1):
            document = await sources.document(provider.page_address(url, page, cursor), notes)
            yield document
            if "{cursor}" in url:
                if not (cursor := _next_cursor(document, provider.pointers["cursor"], cursor)):
                    break
            elif not 0 < provider.page_size <= len(entries_at(document, provider.list_pointer)):
                break
        else:
            raise BrokenSourceError(f"lists over {_PAGES_MAX} pages: ask for fewer matches")


def _next_cursor(document: object, pointer: str, last: str) -> str:
    """Return "" on the last page, which may lack the field."""
    if not text_if_any(document, pointer):
        return ""
    cursor = str(field_at(document, pointer))  # It may be longer than a line.
    if cursor == last:
        raise BrokenSourceError("ignores its cursor: check the name of the parameter with {cursor}")
    return cursor


def entries_at(document: object, pointer: str) -> list[object]:
    """Return the list at a pointer, in which `*` stands for every group, such as every date.

    A group that lacks its list gives the entry None. Raises SourceFailedError.
    """
    outer, star, inner = pointer.partition("/*")
    found = field_at(document, outer)
    if star and isinstance(found, dict):
        found = list(found.values())
    if not isinstance(found, list):
        raise BrokenSourceError(f"has no list at {outer or 'its top'}: say where it is in `list`")
    if not star:
        return found
    entries: list[object] = []
    failures = 0
    for group in found:
        try:
            entries += entries_at(group, inner) if inner or isinstance(group, list) else [group]
        except SourceFailedError:
            entries.append(None)
            failures += 1
            if failures == len(found):
                raise
    return entries


def wanted_entries(document: object, pointer: str, provider: Provider) -> list[object]:
    """Return the entries that have the values which `only` demands. Raises SourceFailedError."""
    entries = entries_at(document, pointer)
    for at, word in provider.only.items():
        values = [_value_if_any(one, at) for one in entries]
        if set(values) == {None}:  # A misspelled pointer must not look like an empty list.
            raise BrokenSourceError(f"has no entry with a value at {at}, which `only` names")
        pairs = zip(entries, values, strict=True)
        entries = [one for one, value in pairs if one is None or value == word]
    return entries


def _value_if_any(entry: object, pointer: str) -> str | None:
    with suppress(SourceFailedError):
        return text_at(entry, pointer).casefold()
    return None


def with_teams(pointer: str, values: Mapping[str, str]) -> str:
    """Return a pointer with a team's name or ID in the place of `{home}` and the like."""
    escaped = {key: one.replace("~", "~0").replace("/", "~1") for key, one in values.items()}
    return re.sub(r"\{(\w+)\}", lambda found: escaped.get(found[1], found[0]), pointer)


def time_at(entry: object, provider: Provider, key: str) -> int:
    """Return the time at a key's pointer; 0 for none or a mere day. Raises SourceFailedError."""
    pointer = provider.pointers[key]
    text, time = text_at(entry, pointer), None
    with suppress(ValueError):
        if provider.time_format:
            time = datetime.strptime(text, provider.time_format)  # noqa: DTZ007 - see below
        elif ":" in text:
            time = datetime.fromisoformat(text)
    found = time or time_in(text)
    if text and found is None:
        raise SourceFailedError(
            f"has {text!r} at {pointer}, which is not a time; `time_format` describes other forms"
        )
    if not isinstance(found, datetime) or found.year not in _YEARS:
        return 0
    found = found.replace(tzinfo=found.tzinfo or provider.zone or UTC)
    return int(found.timestamp()) * NANOSECONDS_PER_SECOND
