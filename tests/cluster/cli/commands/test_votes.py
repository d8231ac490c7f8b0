"""Votes are shown in words, and `doctor` asks for protection."""

import pytest

from quorumbook.client.record_types.key_records import KeyRecord
from quorumbook.cluster.operations.monitoring.protection_checks import Protection, judge
from quorumbook.cluster.runtime.venue.votes import describe
from quorumbook.node.domain import role_table
from quorumbook.node.domain.command_sizes import COMMAND_SIZES
from quorumbook.node.domain.terms import PauseScope, Role, Scope
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life

KEYS = [KeyRecord(n, Role.OPERATOR, 0, 0, bytes([n]) * 32, 0, 0) for n in (1, 2, 3)]


@pytest.mark.parametrize(
    ("command", "text"),
    [
        (c.KeyRevoke(KEYS[1].public_key), f"KEY_REVOKE public_key {'02' * 32} (key 2, operator)"),
        (c.KeyGrant(b"\7" * 32, 99), f"KEY_GRANT role 99, public_key {'07' * 32}"),
        (c.MarketClose(7), "MARKET_CLOSE market 7"),
        (life.Propose(7, 10_000), "PROPOSE market 7, price 1.0000, evidence none"),
        (life.OutcomeName(7, b"a\n\xff"), "OUTCOME_NAME market 7, name 'a\\n\ufffd'"),
        (life.Pause(PauseScope.MARKET, 7), "PAUSE scope market, subject 7, level none"),
        (
            a.StopLift(0, Scope.KEY, 7),
            "STOP_LIFT scope key, subject 7, reason request, reference 0",
        ),
    ],
)
def test_vote_is_shown_with_the_fields_that_have_an_effect(command: c.Command, text: str) -> None:
    assert describe(command.kind, command.body(), {key.public_key: key for key in KEYS}) == text


@pytest.mark.parametrize("byte", [b"\x00", b"\x7f", b"\x80", b"\xff"])
def test_any_vote_of_a_thief_can_be_shown(byte: bytes) -> None:
    for kind, row in role_table.ROWS.items():
        cell = (row.cells | row.protected).get(Role.OPERATOR)
        if cell in {role_table.VOTE, role_table.LIMITED_OR_VOTE}:
            assert "does not know" not in describe(kind, byte * (COMMAND_SIZES[kind] - 16), {})


@pytest.mark.parametrize(
    ("quorum", "operators", "here", "seconds", "advice"),
    [
        (2, 3, 1, 3_600, []),
        (0, 1, 1, 3_600, ["`quorumbook protect`"]),
        (2, 3, 2, 3_600, ["keep each operator's key on its own machine"]),
        (2, 2, 1, 3_600, ["`quorumbook keys grant NAME operator`"]),
        (2, 3, 0, 3_599, ["`quorumbook config limit challenge_seconds 3600`"]),
    ],
)
def test_doctor_warns_if_one_key_or_machine_can_take_real_money(
    quorum: int, operators: int, here: int, seconds: int, advice: list[str]
) -> None:
    found = Protection(
        has_vault=True, quorum=quorum, challenge_seconds=seconds, keys=KEYS[:operators]
    )
    findings = judge(found, {key.public_key for key in KEYS[:here]})
    assert [one.advice for one in findings if one.status == "warning"] == advice
