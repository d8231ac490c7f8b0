"""The API's OpenAPI document, made from its routes and from the types that it decodes."""

import inspect
import re
from collections.abc import Mapping
from typing import Any

import msgspec

from quorumbook.cluster.cli.desk.api.bodies import Columns, ExternalId
from quorumbook.cluster.cli.desk.api.errors import CODES, Failure
from quorumbook.cluster.cli.desk.api.routes import FLAGS, ROUTES, Route
from quorumbook.cluster.runtime.output.version import installed_version
from quorumbook.cluster.services.markets.keys import OF_ROWS

Json = dict[str, Any]


def openapi_document() -> Json:
    """Return the document."""
    types = [
        Failure,
        *(route.body for route in ROUTES if route.body),
        *(kind for route in ROUTES for kinds in route.answers.values() for kind in kinds),
    ]
    found, components = msgspec.json.schema_components(
        types, ref_template="#/components/schemas/{name}"
    )
    schemas = dict(zip(types, found, strict=True))
    for name in ("NewEvent", "NewMarket"):
        for column in Columns.__struct_fields__:
            components[name]["properties"][column]["description"] = OF_ROWS[column]
    components["Error"]["properties"]["code"] |= {
        "enum": list(CODES),
        "description": "\n".join(
            f"- `{code}` ({meaning.status.value}): {meaning.text}"
            for code, meaning in CODES.items()
        ),
    }
    paths: dict[str, Json] = {}
    for route in ROUTES:
        paths.setdefault(route.path, {})[route.method.lower()] = _operation(route, schemas)
    return {
        "openapi": "3.1.0",
        "info": {"title": "Quorumbook's desk", "version": installed_version()},
        "security": [{"token": []}],
        "paths": paths,
        "components": {
            "schemas": components,
            "securitySchemes": {"token": {"type": "http", "scheme": "bearer"}},
        },
    }


def _operation(route: Route, schemas: Mapping[Any, Json]) -> Json:
    summary, _, description = (inspect.getdoc(route.handler) or "").partition("\n\n")
    in_path = [
        {"name": name, "in": "path", "required": True, "schema": msgspec.json.schema(ExternalId)}
        for name in re.findall(r"\{(\w+)\}", route.path)
    ]
    flags = [
        {"name": name, "in": "query", "description": FLAGS[name], "schema": {"type": "boolean"}}
        for name in route.flags
    ]
    answers = {
        str(status.value): {"description": status.phrase, **_content([schemas[k] for k in kinds])}
        for status, kinds in route.answers.items()
    }
    answers["default"] = {"description": "A failure", **_content([schemas[Failure]])}
    operation = {
        "operationId": route.handler.__name__,
        "summary": summary,
        "description": description,
        "parameters": [*in_path, *flags],
        "responses": answers,
    }
    if route.body:
        operation["requestBody"] = {"required": True, **_content([schemas[route.body]])}
    return operation


def _content(schemas: list[Json]) -> Json:
    schema = schemas[0] if len(schemas) == 1 else {"anyOf": schemas}
    return {"content": {"application/json": {"schema": schema}}}
