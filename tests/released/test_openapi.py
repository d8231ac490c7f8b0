"""The comparison of OpenAPI documents finds what breaks a program, and allows additions."""

from typing import Any

from tests.released.web.openapi import differences

TEXT, NULL = {"type": "string"}, {"type": "null"}


def document(request: dict[str, Any], answer: dict[str, Any], *required: str) -> dict[str, Any]:
    """Return a document with one operation, whose body and answer have these fields."""
    body = {"type": "object", "properties": request, "required": required}
    reference = {"$ref": "#/components/schemas/Answer"}
    operation = {
        "parameters": [],
        "requestBody": {"content": {"application/json": {"schema": body}}},
        "responses": {"200": {"content": {"application/json": {"schema": reference}}}},
    }
    schemas = {"Answer": {"type": "object", "properties": answer}}
    return {"paths": {"/orders": {"post": operation}}, "components": {"schemas": schemas}}


def test_openapi_additions_are_not_breaking_changes() -> None:
    old = document({"side": {"enum": ["buy"]}, "price": TEXT}, {"id": {"anyOf": [TEXT, NULL]}})
    request = {"side": {"enum": ["buy", "sell"]}, "price": {"anyOf": [TEXT, NULL]}, "new": TEXT}
    assert list(differences(old, document(request, {"id": TEXT, "new": TEXT}))) == []


def test_each_breaking_openapi_change_is_reported() -> None:
    old = document({"side": {"enum": ["buy", "sell"]}}, {"id": TEXT, "fee": TEXT})
    new = document({"side": {"enum": ["buy"]}}, {"id": {"anyOf": [TEXT, NULL]}}, "side")
    assert list(differences(old, new)) == [
        "POST /orders: request.body.side is now required",
        "POST /orders: request.body.side could be sell",
        "POST /orders: answer.200.id was string, now null or string",
        "POST /orders: answer.200.fee is gone",
    ]
    assert list(differences(old, {**new, "paths": {}})) == ["POST /orders is gone"]
