"""Makes large requests for a route from the types that its function takes."""

import json
from collections.abc import Iterator, Mapping, Sequence
from itertools import cycle, islice
from typing import Any, Final, NamedTuple
from urllib.parse import quote, urlencode

from msgspec import inspect

from quorumbook.cluster.services.web.api.serving.http_protocol import HEAD_BYTES_MAX, HEADERS_MAX
from quorumbook.cluster.services.web.api.serving.request_input import (
    BODY_BYTES_MAX,
    ESCAPES_MAX,
    PARAMETERS_MAX,
)

ADDRESS_BYTES: Final = HEAD_BYTES_MAX - 1_000
_BODY_BYTES: Final = BODY_BYTES_MAX - 2_000
_LISTS: Final = (inspect.ListType, inspect.VarTupleType)
Samples = Mapping[str, Sequence[Any]]
"""Real values by the name of a field, so that requests get past the checks of their input."""


class Input(NamedTuple):
    """One request. `name` says what is large in it."""

    name: str
    target: str
    body: bytes = b""
    headers: dict[str, str] | None = None


def long_texts(size: int) -> dict[str, str]:
    """Return texts that are hard for parsers of numbers, lists and words."""
    return {
        "digits": "1" * size,
        "exponent": "1e999999",
        "list": ",".join(map(str, range(1, size)))[:size].rstrip(","),
        "repeats": ",".join("1" * (size // 2)),
        "words": " ".join("e" * (size // 2)),
        "ligatures": "\ufdfa" * (size // 9),  # Each becomes 18 characters when it is normalised.
        "permitted escapes": "a " * min(size // 2, ESCAPES_MAX),
    }


def of_route(path: str, query: Any, body: Any, samples: Samples) -> Iterator[Input]:
    """Yield a request with all limits and lists at their maximum, and one for each long field."""
    names = [one.partition("}")[0] for one in path.split("{")[1:]]
    usual = {f"{{{one}}}": str(samples.get(one.partition(":")[0], [1])[0]) for one in names}
    address = _replaced(path, usual)
    query_type, body_type = (one and inspect.type_info(one) for one in (query, body))

    def request(name: str, parameters: Any, content: Any, place: str = address) -> Input:
        text = urlencode(parameters or {}, doseq=True, safe=",")
        encoded = json.dumps(content, separators=(",", ":"), ensure_ascii=False) if body else ""
        return Input(name, f"{place}?{text}" if text else place, encoded.encode())

    small = [_value(one, "", samples, is_large=False) for one in (query_type, body_type)]
    large = [_value(one, "", samples, is_large=True) for one in (query_type, body_type)]
    yield request("limits and lists", *large)
    # Filters cost the same with a short page, and the run takes a fraction of the time.
    short_page = {name: small[0].get(name, 1) for name in large[0] or ()}
    for name in usual:
        for kind, text in long_texts(ADDRESS_BYTES).items():
            place = _replaced(path, usual | {name: quote(text, safe=",")[:ADDRESS_BYTES]})
            yield request(f"{name}: {kind}", small[0], small[1], place)
    for name, changed in _changes(query_type, short_page, "", samples, ADDRESS_BYTES):
        yield request(name, changed, small[1])
    for name, changed in _changes(body_type, small[1], "", samples, _BODY_BYTES):
        yield request(name, small[0], changed)
    if query:
        yield request("many parameters", {"%a": ["%"] * (PARAMETERS_MAX - 1)}, small[1])
        yield request("many escapes", {"a": "%" * (ADDRESS_BYTES // 3)}, small[1])
    if body:
        for name, content in large_json(_BODY_BYTES).items():
            yield Input(name, address, content)


def large_json(size: int) -> dict[str, bytes]:
    """Return documents with as many parts as fit."""
    return {
        "nested JSON": b"[" * size,
        "many arrays": b'{"params":[' + b"[]," * (size // 3) + b"[]]}",
        "many texts": b"[" * 33 + b'"",' * (size // 3),
        "quoted brackets": b"[" + b'"[",' * (size // 4) + b"1]",
        "mixed brackets": b'"["]' * (size // 4),
        "escapes": b"[]" * 33 + b'"' + b"\\n" * (size // 2),
        "spaces": b"1 " * (size // 2),
        "long number": b'{"id":' + b"1" * size + b"}",
    }


def long_headers() -> Iterator[tuple[str, dict[str, str]]]:
    """Yield large values of the headers that the process reads."""
    yield "many headers", {f"X-{one}": "1" * 100 for one in range(HEADERS_MAX - 20)}
    for name in (
        *("Cookie", "Accept-Encoding", "X-Forwarded-For", "If-None-Match", "Authorization"),
        *("Origin", "X-API-Key", "Poly_Address", "Poly_API_Key", "Traceparent"),
    ):
        for kind, text in (("commas", ","), ("semicolons", ";"), ("zeros", "gzip;q=0.0")):
            yield f"{name}: {kind}", {name: text.ljust(ADDRESS_BYTES, text[-1])}


def _replaced(path: str, values: dict[str, str]) -> str:
    for name, value in values.items():
        path = path.replace(name, value)
    return path


def _plain(kind: Any) -> Any:
    """Return a type without its description, and of a union the first that is not None."""
    while isinstance(kind, inspect.Metadata | inspect.UnionType):
        kind = kind.type if isinstance(kind, inspect.Metadata) else kind.types[0]
    return kind


def _value(kind: Any, name: str, samples: Samples, *, is_large: bool, number: int = 0) -> Any:
    """Return a valid value. `number` chooses among the samples."""
    kind = _plain(kind)
    if isinstance(kind, inspect.StructType):
        return {
            one.encode_name: _value(one.type, one.name, samples, is_large=is_large, number=number)
            for one in kind.fields
            if one.required or (is_large and one.name in {"limit", "depth", "limit_per_type"})
        }
    if isinstance(kind, _LISTS):
        count = (kind.max_length or 300) if is_large else 1
        item = kind.item_type
        return [_value(item, name, samples, is_large=is_large, number=one) for one in range(count)]
    if isinstance(kind, inspect.LiteralType):
        return kind.values[0]
    if isinstance(kind, inspect.EnumType):
        return next(iter(kind.cls)).value
    if name in samples:
        sample = samples[name][number % len(samples[name])]
        return str(sample) if isinstance(kind, inspect.StrType) else sample
    if isinstance(kind, inspect.IntType | inspect.FloatType):
        return (kind.le if is_large else kind.ge) or 1
    return None if kind is None else "1"


def _changes(
    kind: Any, value: Any, name: str, samples: Samples, size: int
) -> Iterator[tuple[str, Any]]:
    """Yield copies of a value in which one field is as long as the request allows."""
    kind = _plain(kind)
    if isinstance(kind, inspect.StructType):
        for field in kind.fields:
            own = _value(field.type, field.name, samples, is_large=False)
            for label, changed in _changes(field.type, own, field.name, samples, size):
                yield label, {**value, field.encode_name: changed}
    elif isinstance(kind, _LISTS):
        items = samples.get(name, value)
        fitting = size // (len(json.dumps(items[0])) + (1 if size > ADDRESS_BYTES else 20))
        most = kind.max_length or (size if size > ADDRESS_BYTES else PARAMETERS_MAX - 9)
        yield f"{name}: many", list(islice(cycle(items), min(fitting, most)))
        for label, changed in _changes(kind.item_type, value[0], name, samples, size):
            yield label, [changed]
    elif isinstance(kind, inspect.LiteralType) and size == ADDRESS_BYTES:
        yield from ((f"{name}={one}", one) for one in kind.values)
    elif isinstance(kind, inspect.IntType | inspect.FloatType):
        yield f"{name}: greatest", kind.le or 1 << 62
    elif isinstance(kind, inspect.StrType):
        for label, text in long_texts(min(size, kind.max_length or size)).items():
            yield f"{name}: {label}", text
        for count in (100, 200, 500) if kind.pattern and "," in kind.pattern else ():
            yield f"{name}: {count} numbers", ",".join(map(str, range(1, count + 1)))
