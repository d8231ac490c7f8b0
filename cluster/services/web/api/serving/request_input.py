"""Reads the body and the query of a request into the types that an operation takes."""

from collections.abc import Mapping
from functools import cache
from typing import Any, Final, get_origin
from urllib.parse import unquote_to_bytes

import msgspec
from starlette.types import Receive

from quorumbook.cluster.services.web.api.serving.operations import Operation
from quorumbook.cluster.services.web.transport.http.field_errors import invalid_field
from quorumbook.cluster.services.web.transport.http.json_input import JsonDecoder
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid, refused

BODY_BYTES_MAX: Final = 1 << 18
DISCARDED_BYTES_MAX: Final = 1 << 25
PARAMETERS_MAX: Final = 1_000
ESCAPES_MAX: Final = 2_500
"""Percent signs in a path, and again in a query. Python decodes them one by one."""
_NAME_MAX: Final = 40
_SPACES: Final = b" \t\n\r\v\f"
_JSON: Final = b"application/json"


class RequestInput:
    """Reads the arguments of one operation."""

    def __init__(self, operation: Operation, ignored: frozenset[str], *, is_strict: bool) -> None:
        """With `is_strict`, a parameter or a body that the operation does not take is rejected.

        Parameters in `ignored` are always accepted.
        """
        self._ignored = ignored
        self._query = operation.query
        self._decoder = JsonDecoder(operation.body) if operation.body else None
        self._is_strict = is_strict
        self._names = _fields(operation.query).keys() if operation.query else frozenset[str]()

    def read(self, query: bytes, headers: Mapping[bytes, bytes], body: bytes) -> dict[str, Any]:
        """Return the arguments for the operation's function. Raises Problem."""
        if not query and self._query is None and self._decoder is not None:
            return {"body": _read_json(self._decoder, headers, body)}
        found: dict[str, Any] = {}
        pairs = _pairs(query) if query and (self._query or self._is_strict) else []
        pairs = [one for one in pairs if one[0] not in self._ignored]
        if self._is_strict:
            self._reject_unknown([name for name, _ in pairs], body)
        if self._decoder is not None:
            found["body"] = _read_json(self._decoder, headers, body)
        if self._query is not None:
            found["query"] = _read_query(pairs, self._query)
        return found

    def _reject_unknown(self, names: list[str], body: bytes) -> None:
        known = ", ".join(self._names) or "none"
        for name in names:
            if name not in self._names:
                message = f"unknown parameter {name[:_NAME_MAX]!r}; this operation takes: {known}"
                raise Problem(400, "query_invalid", message, field=name)
        if self._decoder is None and body.translate(None, _SPACES) not in {b"", b"{}"}:
            message = f"this operation takes no body; its parameters in the address are: {known}"
            raise Problem(400, "body_unexpected", message)


async def read_body(headers: Mapping[bytes, bytes], receive: Receive) -> bytes:
    """Return the whole body of a request. Raises Problem when it is too long or breaks off.

    A client that sends a long body at once reads no answer before the end: the rest is discarded.
    """
    length = headers.get(b"content-length")
    if length is None and b"transfer-encoding" not in headers:
        return b""
    waits = b"expect" in headers or int(length or 0) > DISCARDED_BYTES_MAX
    if waits and int(length or 0) > BODY_BYTES_MAX:
        raise _too_long()
    parts, size, more = [], 0, True
    while more and size <= DISCARDED_BYTES_MAX:
        message = await receive()
        if message["type"] == "http.disconnect":
            raise refused("body_incomplete", "the body did not arrive whole", http_status=408)
        content, more = message.get("body", b""), message.get("more_body", False)
        size += len(content)
        if size <= BODY_BYTES_MAX:
            parts.append(content)
    if size > BODY_BYTES_MAX:
        raise _too_long()
    return b"".join(parts)


def _too_long() -> Problem:
    return Problem(413, "body_too_long", f"a body has up to {BODY_BYTES_MAX} bytes")


def _read_json(decoder: JsonDecoder[Any], headers: Mapping[bytes, bytes], body: bytes) -> Any:  # noqa: ANN401 - each operation has its own
    kind = headers.get(b"content-type", b"")
    if kind != _JSON and kind.split(b";")[0].strip().lower() != _JSON:
        raise Problem(415, "content_type_invalid", "send JSON, as application/json")
    try:
        return decoder.decode(body)
    except msgspec.ValidationError as error:
        raise invalid_field(error) from error
    except msgspec.DecodeError as error:
        if headers.get(b"content-encoding", b"identity").lower() != b"identity":
            raise Problem(415, "content_encoding_invalid", "send JSON uncompressed") from error
        raise Problem(400, "json_invalid", f"the body is not JSON: {error}") from error


@cache
def _fields(kind: Any) -> dict[str, msgspec.structs.FieldInfo]:  # noqa: ANN401 - each operation has its own
    return {one.encode_name: one for one in msgspec.structs.fields(kind)}


def _pairs(query: bytes) -> list[tuple[str, str]]:
    if query.count(b"%") > ESCAPES_MAX:
        raise Problem(400, "query_invalid", f"a query has up to {ESCAPES_MAX} escaped bytes")
    if query.count(b"&") >= PARAMETERS_MAX:
        raise Problem(400, "query_invalid", f"a query has up to {PARAMETERS_MAX} parameters")
    if not query.isascii():
        raise Problem(400, "query_invalid", "the query cannot be read: it must be percent-encoded")
    # `parse_qsl` gives the same result, but takes half as long again.
    parts = (one.partition(b"=") for one in query.replace(b"+", b" ").split(b"&") if one)
    return [(_unescaped(name), _unescaped(value)) for name, _, value in parts]


def _unescaped(part: bytes) -> str:
    return (unquote_to_bytes(part) if b"%" in part else part).decode(errors="replace")


def _read_query(pairs: list[tuple[str, str]], kind: Any) -> Any:  # noqa: ANN401 - each operation has its own
    fields = _fields(kind)
    given: dict[str, Any] = {}
    for name, value in pairs:
        if name in fields and get_origin(fields[name].type) is tuple:
            given.setdefault(name, []).append(value)
        elif name in given:
            raise Problem(400, "query_invalid", "a parameter is there twice", field=name)
        else:
            given[name] = value
    try:
        found = msgspec.convert(given, kind, strict=False)
    except msgspec.ValidationError as error:
        raise invalid_field(error) from error
    except ValueError as error:
        raise Problem(400, "query_invalid", f"the query cannot be read: {error}") from error
    for name in given:
        if name in fields and getattr(found, fields[name].name) is None:
            raise invalid(name, "leave a parameter out instead of `null`")
    return found
