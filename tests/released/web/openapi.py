"""Compares two OpenAPI documents: old requests still work, and answers keep their fields."""

import re
from collections.abc import Iterator
from typing import Any, Final

_Schema = dict[str, Any]
_LOWER_BOUNDS: Final = ("minimum", "minLength", "minItems")
_UPPER_BOUNDS: Final = ("maximum", "maxLength", "maxItems")


def differences(old: dict[str, Any], new: dict[str, Any]) -> Iterator[str]:
    """Yield a sentence for each change that breaks a program written for `old`."""
    now = _operations(new)
    for name, (request, answer) in _operations(old).items():
        if name not in now:
            yield f"{name} is gone"
            continue
        yield from compare(request, now[name][0], f"{name}: request", is_request=True)
        yield from compare(answer, now[name][1], f"{name}: answer", is_request=False)


def _operations(document: dict[str, Any]) -> dict[str, tuple[_Schema, _Schema]]:
    """Return one schema for all that each operation takes, and one for its answers."""
    found = {}
    for path, methods in _resolved(document["paths"], document["components"]["schemas"]).items():
        for method, operation in methods.items():
            parameters = [one for one in operation["parameters"] if one["in"] != "path"]
            takes = {one["name"]: one["schema"] for one in parameters}
            required = [one["name"] for one in parameters if one.get("required")]
            if body := operation.get("requestBody"):
                takes["body"] = _content(body)
                required += ["body"] if body.get("required") else []
            answers = {code: _content(one) for code, one in operation["responses"].items()}
            found[f"{method.upper()} {re.sub(r'{[^}]*}', '{}', path)}"] = (
                {"type": "object", "properties": takes, "required": required},
                {"type": "object", "properties": answers},
            )
    return found


def _content(part: dict[str, Any]) -> _Schema:
    schema: _Schema = part.get("content", {}).get("application/json", {}).get("schema", {})
    return schema


def _resolved(value: Any, schemas: dict[str, _Schema]) -> Any:
    """Replace references, so that the name of a schema does not matter."""
    if isinstance(value, list):
        return [_resolved(one, schemas) for one in value]
    if not isinstance(value, dict):
        return value
    target = schemas[value["$ref"].rpartition("/")[2]] if "$ref" in value else {}
    merged = {**target, **value}
    return {name: _resolved(one, schemas) for name, one in merged.items() if name != "$ref"}


def _by_type(schema: _Schema) -> dict[str, _Schema]:
    """Return the alternatives of a schema by their JSON type."""
    found: dict[str, _Schema] = {}
    for one in schema.get("anyOf", ()):
        for kind, inner in _by_type(one).items():
            found.setdefault(kind, inner)
    return found or {schema.get("type", "string" if "enum" in schema else "anything"): schema}


def compare(old: _Schema, new: _Schema, at: str, *, is_request: bool) -> Iterator[str]:
    """Yield a sentence for each change of a request's or an answer's schema that breaks a user."""
    before, now = _by_type(old), _by_type(new)
    sent, understood = (before, now) if is_request else (now, before)
    if "anything" not in understood and not sent.keys() <= understood.keys():
        yield f"{at} was {' or '.join(sorted(before))}, now {' or '.join(sorted(now))}"
    if is_request and old.get("default") != new.get("default", old.get("default")):
        yield f"{at} had the default {old.get('default')!r}, now {new['default']!r}"
    for kind in sorted(before.keys() & now.keys()):
        one, other = before[kind], now[kind]
        if "enum" in other and (gone := set(one.get("enum", ())) - set(other["enum"])):
            yield f"{at} could be {', '.join(sorted(map(str, gone)))}"
        if is_request:
            yield from _new_demands(one, other, at)
        if isinstance(one.get("items"), dict):
            yield from compare(
                one["items"], other.get("items", {}), f"{at}[]", is_request=is_request
            )
        for name, field in one.get("properties", {}).items():
            if name in other.get("properties", {}):
                kept = other["properties"][name]
                yield from compare(field, kept, f"{at}.{name}", is_request=is_request)
            else:
                yield f"{at}.{name} is gone"


def _new_demands(old: _Schema, new: _Schema, at: str) -> Iterator[str]:
    for name in sorted(set(new.get("required", ())) - set(old.get("required", ()))):
        yield f"{at}.{name} is now required"
    for bound in (*_LOWER_BOUNDS, *_UPPER_BOUNDS):
        if bound in old and bound in new:
            change = new[bound] - old[bound]
            if change > 0 if bound in _LOWER_BOUNDS else change < 0:
                yield f"{at} had the {bound} {old[bound]}, now {new[bound]}"
