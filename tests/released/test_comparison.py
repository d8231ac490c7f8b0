"""The comparison with a release finds breaking changes and allows additions."""

from typing import Any

import pytest

from tests.released import comparison

FUNCTION = {"parameters": [["price", "either"], ["lots", "either", "0"]], "returns": "int"}
OPTION = {"takes": "integer", "options": ["--nodes"], "default": "3"}
LAYOUT = {
    "bytes": 12,
    "type": 7,
    "way": "",
    "fields": [["0", "i64", "price"], ["8", "i32", "lots"]],
}


@pytest.mark.parametrize(
    ("now", "finding"),
    [
        ({}, "is gone"),
        ({"parameters": [["lots", "either", "0"], ["price", "either"]]}, "argument 1 was price"),
        ({"parameters": [["price", "either"], ["lots", "either", "1"]]}, "lots was 0 unless given"),
        ({"parameters": [*FUNCTION["parameters"], ["more", "either"]]}, "more is new and required"),
        ({**FUNCTION, "awaited": True}, "was not to be awaited"),
        ({**FUNCTION, "returns": "str"}, "returned int, now str"),
    ],
)
def test_breaking_change_to_a_function_signature_is_detected(
    now: dict[str, Any], finding: str
) -> None:
    module = {"place": now} if now else {}

    assert any(finding in found for found in comparison.names({"place": FUNCTION}, module))


@pytest.mark.parametrize(
    ("now", "finding"),
    [
        (None, "is gone"),
        ([], "--nodes` is gone"),
        ([{**OPTION, "takes": "nothing"}], "took integer, now nothing"),
        ([{**OPTION, "default": "5"}], "had 3 when not given, now 5"),
        ([OPTION, {"takes": "text", "argument": "name", "required": True}], "is new and required"),
    ],
)
def test_breaking_change_to_a_cli_command_is_detected(
    now: list[dict[str, Any]] | None, finding: str
) -> None:
    assert any(finding in found for found in comparison.command([OPTION], now, "quorumbook up"))


def test_changed_message_layout_is_detected_and_a_renamed_field_is_allowed() -> None:
    moved = {**LAYOUT, "fields": [["0", "i32", "lots"], ["4", "i64", "price"]]}
    renamed = {**LAYOUT, "fields": [["0", "i64", "limit"], ["8", "i32", "lots"]]}

    assert list(comparison.layouts({"ORDER": LAYOUT}, {"ORDER": moved}))
    assert list(comparison.layouts({"ORDER": LAYOUT}, {}))
    assert list(comparison.layouts({"ORDER": LAYOUT}, {"ORDER": renamed})) == []


def test_new_functions_options_and_fields_are_not_breaking_changes() -> None:
    longer = {**FUNCTION, "parameters": [*FUNCTION["parameters"], ["group", "by name", "0"]]}
    option = {"takes": "nothing", "options": ["--quiet"]}
    module = {"place": longer, "cancel": FUNCTION}

    assert list(comparison.names({"place": FUNCTION}, module)) == []
    assert list(comparison.command([OPTION], [option, OPTION], "quorumbook up")) == []
    assert list(comparison.state({"cash": 5}, {"cash": 5, "more": 1})) == []
    assert list(comparison.state({"cash": 5}, {"cash": 4})) == ["cash was 5, now 4"]
