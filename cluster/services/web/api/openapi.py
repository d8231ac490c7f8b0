"""The OpenAPI 3.1 document, made from the operations."""

import re
from collections.abc import Iterable
from typing import Any, Final

import msgspec

from quorumbook.cluster.services.web.api.routes.account import Balances
from quorumbook.cluster.services.web.api.serving.operations import Access, Operation, Weight
from quorumbook.cluster.services.web.api.serving.shared_endpoint import AgeQuery
from quorumbook.cluster.services.web.api.stream.login_message import StreamLogin
from quorumbook.cluster.services.web.api.stream.messages import MESSAGES, ErrorMessage
from quorumbook.cluster.services.web.api.stream.order_messages import COMMANDS
from quorumbook.cluster.services.web.transport.http.downloads import PARQUET, Download
from quorumbook.cluster.services.web.transport.http.problems import ProblemAnswer
from quorumbook.cluster.services.web.views.account_event_types import ACCOUNT_EVENTS
from quorumbook.cluster.services.web.views.order_views import Pending

_PARAMETER: Final = re.compile(r"\{(\w+)(?::(\w+))?\}")
_TEMPLATE: Final = "#/components/schemas/{name}"
_ABOUT: Final = """\
Prices, shares and money are exact decimal texts. Money is USDC, times are milliseconds since 1970.

A write with an unknown parameter, field or body is rejected.

Every write takes an `Idempotency-Key`. Answers with `status`:

- `accepted`: done, and final.
- `rejected`: nothing happened, and the same request will not do better.
- `refused`: nothing happened; try again after `Retry-After`.
- `unknown`: it may have happened. Send the request again with the same `Idempotency-Key`.

The WebSocket `/v1/stream` takes orders too. Sign its handshake as a GET, and send the messages
`StreamPlace`, `StreamAmend`, `StreamCancel`, `StreamCancelAll` and `StreamCancelOnDisconnect`
without waiting. The exchange executes them in their order. Each gets one message
`{"type": "answer", "id": ID, "data": ANSWER}`, where ANSWER is that of the same request in REST.

A page cannot sign a handshake. It opens `/v1/stream?login=true`, answers `LoginChallenge` with
`StreamLogin`, and gets `LoginAccepted`.

Its channels send `TickersMessage`, `BookSnapshot`, `BookUpdate`, `TradesMessage`,
`LivePricesMessage`, `ScoresMessage`, `AccountSnapshot` and `AccountUpdate`. `Heartbeat` and
`ErrorMessage` come too.
"""
_SHORT_ANSWERS: Final = (ProblemAnswer, ErrorMessage, Balances)
"""They leave out fields that have their default."""
_TEXT: Final = {"type": "string", "examples": ["1"]}
_KEY: Final = {
    "name": "Idempotency-Key",
    "in": "header",
    "required": False,
    "description": "The same request with the same key runs once",
    "schema": {"type": "string", "pattern": "^[!-~]{1,64}$"},
}


def with_play_money(document: dict[str, Any], currency: str) -> dict[str, Any]:
    """Return the document for an exchange with play money. Its name needs no escaping."""
    text = msgspec.json.encode(document).decode()
    text = text.replace("Money is USDC,", f"Money is {currency}, play money without value, and")
    changed: dict[str, Any] = msgspec.json.decode(text.replace("USDC", currency))
    return changed


def make_document(operations: Iterable[Operation], version: str) -> dict[str, Any]:
    """Return the document."""
    every = list(operations)
    types = [one for each in every for one in (each.body, each.answer, each.query) if one]
    types = [one for one in types if one is not Download]
    types += [StreamLogin, *COMMANDS, *MESSAGES, *ACCOUNT_EVENTS, Pending, ProblemAnswer]
    _, schemas = msgspec.json.schema_components(types, ref_template=_TEMPLATE)
    _mark_optional_fields(
        schemas, [StreamLogin, *COMMANDS, *(one.body for one in every if one.body)]
    )
    # The server writes these events as dictionaries, because it leaves out what it does not know.
    events = [{"$ref": _TEMPLATE.format(name=one.__name__)} for one in ACCOUNT_EVENTS]
    schemas["AccountUpdate"]["properties"]["events"]["items"] = {"anyOf": events}
    paths: dict[str, dict[str, Any]] = {}
    for one in every:
        path = _PARAMETER.sub(r"{\1}", one.path)
        paths.setdefault(path, {})[one.method.lower()] = _described(one, schemas)
    return {
        "openapi": "3.1.0",
        "info": {"title": "Quorumbook", "version": version, "description": _ABOUT},
        "tags": [{"name": name} for name in dict.fromkeys(one.tag for one in every)],
        "paths": paths,
        "components": {
            "schemas": schemas,
            "securitySchemes": {
                "key": {
                    "type": "apiKey",
                    "in": "header",
                    "name": "X-API-Key",
                    "description": "With X-Timestamp and X-Signature, the HMAC-SHA256 of "
                    "timestamp, method, path with query, and body. Put a write's Idempotency-Key "
                    "and a line break first",
                },
                "cookie": {"type": "apiKey", "in": "cookie", "name": "quorumbook_login"},
                "login": {"type": "apiKey", "in": "header", "name": "X-Login-Token"},
            },
        },
    }


def _mark_optional_fields(schemas: dict[str, Any], bodies: list[Any]) -> None:
    """Leave no doubt about which fields can be missing.

    Generators such as openapi-typescript take a field with a `default` for one that is always
    there. So a field that can be missing has its default in its description.
    """
    _, partial = msgspec.json.schema_components([*bodies, *_SHORT_ANSWERS], ref_template=_TEMPLATE)
    for name in partial:
        for field in schemas[name].get("properties", {}).values():
            default = field.pop("default", None)
            if default not in (None, ""):
                note = f"Default: `{msgspec.json.encode(default).decode()}`"
                field["description"] = ". ".join(filter(None, [field.get("description"), note]))


def _described(one: Operation, schemas: dict[str, Any]) -> dict[str, Any]:
    parameters = [
        {
            "name": name,
            "in": "path",
            "required": True,
            "schema": {"type": "integer", "minimum": 0} if kind == "int" else _TEXT,
        }
        for name, kind in _PARAMETER.findall(one.path)
    ]
    if one.query is not None:
        parameters += _query_parameters(one.query, schemas)
    if one.cache:
        parameters += _query_parameters(AgeQuery, schemas)
    if one.weight is not Weight.READ and one.access is not Access.PUBLIC:
        parameters.append(_KEY)
    found: dict[str, Any] = {
        "operationId": one.handler.__name__,
        "tags": [one.tag],
        "summary": one.summary,
        **({"description": one.description} if one.description else {}),
        "parameters": parameters,
        "responses": {
            "200": {"description": "Done", "content": _content(one.answer)},
            "default": {"description": "Not done", "content": _json(ProblemAnswer)},
        },
    }
    if one.body is not None:
        found["requestBody"] = {"required": True, "content": _json(one.body)}
    if one.knows_caller:
        nobody: list[dict[str, list[str]]] = [{}] if one.access is Access.PUBLIC else []
        found["security"] = [{"key": []}, {"cookie": []}, {"login": []}, *nobody]
    return found


def _content(answer: Any) -> dict[str, Any]:  # noqa: ANN401 - each operation has its own
    if answer is Download:
        return {PARQUET: {"schema": {"type": "string", "format": "binary"}}}
    return _json(answer)


def _json(kind: Any) -> dict[str, Any]:  # noqa: ANN401 - any type that msgspec knows
    (schema,), _ = msgspec.json.schema_components([kind], ref_template=_TEMPLATE)
    return {"application/json": {"schema": schema}}


def _query_parameters(kind: Any, schemas: dict[str, Any]) -> list[dict[str, Any]]:  # noqa: ANN401
    """Return the fields of a query, whose type is no schema of its own."""
    schema = schemas.pop(kind.__name__, None) or _properties(kind)
    required = schema.get("required", ())
    return [
        {"name": name, "in": "query", "required": name in required, "schema": _plain(field)}
        for name, field in schema["properties"].items()
    ]


def _properties(kind: Any) -> dict[str, Any]:  # noqa: ANN401
    _, found = msgspec.json.schema_components([kind], ref_template=_TEMPLATE)
    schema: dict[str, Any] = found[kind.__name__]
    return schema


def _plain(schema: dict[str, Any]) -> dict[str, Any]:
    """Return a parameter's schema without null, which an address cannot say."""
    choices = [one for one in schema.get("anyOf", ()) if one != {"type": "null"}]
    if len(choices) != 1:
        return schema
    return {**choices[0], **{name: value for name, value in schema.items() if name == "title"}}
