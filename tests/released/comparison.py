"""Compares what a release promised with what this version has.

Every function yields a sentence for each broken promise, and nothing for what was only added.
"""

import re
from collections.abc import Iterator
from itertools import zip_longest
from typing import Any

MISSING = object()


def state(expected: Any, found: Any, at: str = "") -> Iterator[str]:
    """Check that every expected value is still present and equal.

    An expected empty object matches anything.
    """
    if expected == {}:
        return
    if isinstance(expected, dict) and isinstance(found, dict):
        for name, value in expected.items():
            yield from state(value, found.get(name, MISSING), f"{at}.{name}" if at else name)
    elif isinstance(expected, list) and isinstance(found, list):
        if len(expected) != len(found):
            yield f"{at}: {len(expected)} were there, now {len(found)}"
        for number, (one, other) in enumerate(zip(expected, found, strict=False)):
            yield from state(one, other, f"{at}[{number}]")
    elif found is MISSING:
        yield f"{at} is gone"
    elif expected != found:
        yield f"{at} was {expected!r}, now {found!r}"


def change(finding: str) -> str:
    """Return a finding as corrections.json names it: for a number that has grown, `more`."""
    was, _, now = finding.rpartition(", now ")
    before = re.search(r" was (\d+)\b", was)
    return (
        f"{was}, now more" if before and now.isdecimal() and int(now) > int(before[1]) else finding
    )


def names(old: dict[str, Any], new: dict[str, Any]) -> Iterator[str]:
    """Compare the documented Python names."""
    for name, description in old.items():
        yield from thing(description, new.get(name, MISSING), name)


def thing(old: Any, new: Any, at: str) -> Iterator[str]:
    """Compare a class, a function or a value."""
    if new is MISSING:
        yield f"{at} is gone"
    elif isinstance(old, str) or isinstance(new, str):
        if old not in {new, "an attribute"}:
            yield f"{at} was {brief(old)}, now {brief(new)}"
    elif "parameters" in old:
        yield from called(old, new, at)
    else:
        yield from kind(old, new, at)


def kind(old: dict[str, Any], new: dict[str, Any], at: str) -> Iterator[str]:
    """Compare classes."""
    if "bases" not in new:
        yield f"{at} was a class"
        return
    for base in old["bases"]:
        if base not in new["bases"]:
            yield f"{at} is no {base} any more"
    for name, value in old.get("members", {}).items():
        if new.get("members", {}).get(name) != value:
            yield f"{at}.{name} was {value}, now {new.get('members', {}).get(name, 'gone')}"
    fields, fields_now = old.get("fields", []), new.get("fields", [])
    if fields != fields_now[: len(fields)]:
        yield f"{at} had the fields {', '.join(fields)}, in this order"
    if "made" in old:
        yield from called(old["made"], new.get("made", {}), at)
    has = {**dict.fromkeys(fields_now, "an attribute"), **new.get("has", {})}
    for name, one in old.get("has", {}).items():
        yield from thing(one, has.get(name, MISSING), f"{at}.{name}")


def called(old: dict[str, Any], new: dict[str, Any], at: str) -> Iterator[str]:
    """Compare signatures: every call that was valid is still valid, with the same meaning."""
    if "parameters" not in new:
        yield f"{at} can no longer be called"
        return
    if old.get("awaited", False) != new.get("awaited", False):
        yield f"{at} was {'' if old.get('awaited') else 'not '}to be awaited"
    before, now = old["parameters"], new["parameters"]
    by_name = {one[0]: one for one in now}
    open_end = {one[1] for one in now}
    known = {one[0] for one in before}
    places, places_now = (
        [one[0] for one in row if one[1] in {"either", "by place"}] for row in (before, now)
    )
    for place, (one, other) in enumerate(zip_longest(places, places_now[: len(places)])):
        if one != other and "*" not in open_end:
            yield f"{at}: argument {place + 1} was {one}"
    for name, way, *default in before:
        if name not in by_name:
            if way not in {"by place", "*", "**"} and "**" not in open_end:
                yield f"{at}: the argument {name} is gone"
            continue
        _, way_now, *default_now = by_name[name]
        if way in {"either", "by name"} and way_now == "by place":
            yield f"{at}: the argument {name} can no longer be named"
        if default and default != default_now:
            now_text = default_now[0] if default_now else "required"
            yield f"{at}: {name} was {default[0]} unless given, now {now_text}"
    for name, way, *default in now:
        if name not in known and not default and way not in {"*", "**"}:
            yield f"{at}: the argument {name} is new and required"
    returned, returns = old.get("returns"), new.get("returns")
    if (
        returned not in {None, "_empty", "Any"}
        and returns != returned
        and returns not in returned.split(" | ")
    ):
        yield f"{at} returned {returned}, now {returns}"


def brief(one: Any) -> str:
    """Return a value, or what else stands in its place."""
    if isinstance(one, str):
        return one
    return "a function" if "parameters" in one else "a class"


def command(old: list[dict[str, Any]], new: list[dict[str, Any]] | None, at: str) -> Iterator[str]:
    """Compare the options and arguments of one command."""
    if new is None:
        yield f"`{at}` is gone"
        return
    options = {name: one for one in new for name in one.get("options", ())}
    known = {name for one in old for name in one.get("options", ())}
    for one in old:
        for name in one.get("options", ()):
            yield from option(one, options.get(name), f"`{at} {name}`")
    before = [one for one in old if "argument" in one]
    now = [one for one in new if "argument" in one]
    for place, one in enumerate(before):
        name = f"`{at}`: argument {place + 1}, {one['argument'].upper()},"
        yield from option(one, now[place] if place < len(now) else None, name)
    added = [one for one in new if known.isdisjoint(one.get("options", ())) and "options" in one]
    for one in (*added, *now[len(before) :]):
        if one.get("required"):
            yield f"`{at}`: {one.get('argument') or one['options'][0]} is new and required"


def option(old: dict[str, Any], new: dict[str, Any] | None, at: str) -> Iterator[str]:
    """Compare one option or argument."""
    if new is None:
        yield f"{at} is gone"
        return
    if (old["takes"] == "nothing") != (new["takes"] == "nothing"):
        yield f"{at} took {old['takes']}, now {new['takes']}"
    gone = set(old.get("choices", ())) - set(new.get("choices", old.get("choices", ())))
    if gone:
        yield f"{at} took {', '.join(sorted(gone))}"
    if new.get("required") and not old.get("required"):
        yield f"{at} is now required"
    if old.get("many") and not new.get("many"):
        yield f"{at} could be given several times"
    for name, words in (
        ("default", "when not given"),
        ("variable", "as its variable"),
        ("count", "values"),
    ):
        if old.get(name) != new.get(name) and (name in old or name == "count"):
            yield f"{at} had {old.get(name, 1)} {words}, now {new.get(name, 'none')}"


def layouts(old: dict[str, Any], new: dict[str, Any]) -> Iterator[str]:
    """Compare the protocol's messages and records. Their names in the document may change."""
    added = {name: one for name, one in new.items() if name not in old}
    for name, one in old.items():
        same = (other for other in added.values() if is_same_layout(one, other))
        yield from layout(one, new.get(name) or next(same, None), name)


def is_same_layout(old: dict[str, Any], new: dict[str, Any]) -> bool:
    """Return whether a layout only has a new name: its type or its fields are equal."""
    if "type" in old:
        return bool(old["type"] == new.get("type"))
    has_common: bool = any(field in new["fields"] for field in old["fields"])
    return has_common and next(layout(old, new, ""), None) is None


def layout(old: dict[str, Any], new: dict[str, Any] | None, at: str) -> Iterator[str]:
    """Compare a message or record byte by byte; a reserved field may get a meaning."""
    if new is None:
        yield f"{at} is gone"
        return
    for name in ("type", "bytes", "way"):
        if old.get(name) != new.get(name):
            yield f"{at}: {name} was {old.get(name)}, now {new.get(name)}"
    fields = {place: (kind, name) for place, kind, name in new["fields"]}
    names, names_now = ({"reserved", *(field[2] for field in one["fields"])} for one in (old, new))
    for place, kind, name in old["fields"]:
        kind_now, name_now = fields.get(place, ("", "nothing"))
        is_same = name == name_now or (name_now not in names and name not in names_now)
        if name != "reserved" and not (kind == kind_now and is_same):
            yield f"{at}: at {place} was {kind} {name}, now {kind_now} {name_now}"
