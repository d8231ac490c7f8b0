"""The users of a whole exchange accept a clear refusal, and no incomplete or unclear answer."""

import asyncio
from types import SimpleNamespace
from typing import Any

import pytest
from click.testing import CliRunner

from quorumbook.chaos.commands.real import command
from quorumbook.chaos.real.half_working import users


@pytest.mark.parametrize(
    ("status", "fills", "complaint"),
    [
        (200, {"data": [{"order_id": "7"}]}, ""),
        (503, {"code": "history_behind", "message": "try again"}, ""),
        (200, {"data": [{"order_id": "6"}]}, "lacks a fill"),
        (404, {"code": "not_found", "message": "no such order"}, "gets 404"),
        (503, {}, "gets 503"),
    ],
)
def test_history_must_have_the_fill_or_say_why_not(
    status: int, fills: object, complaint: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def request(_user: int, method: str, *_: object) -> tuple[int, object]:
        return (status, fills) if method == "GET" else (200, {"order_id": "7", "filled": "2"})

    monkeypatch.setattr(users, "_PAUSE_SECONDS", 0)
    parts: Any = SimpleNamespace(market=1, request=request)
    complaints: list[str] = []
    asyncio.run(users.Users(parts, complaints.append).trade())
    assert [complaint in one for one in complaints] == [True] * bool(complaint)


@pytest.mark.parametrize(
    ("words", "reason"),
    [
        (["--faults", "silent-node,kill-leader"], "kill-leader is no fault for a whole exchange"),
        (["--faults", "half-working", "--nodes", "5"], "take only"),
        (["--faults", "slow-bucket", "--rootless"], "slow-bucket does not work here"),
        (["--python", __file__], "--python needs"),
    ],
)
def test_option_that_would_have_no_effect_is_refused(words: list[str], reason: str) -> None:
    result = CliRunner().invoke(command, words)
    assert result.exit_code
    assert reason in result.output
