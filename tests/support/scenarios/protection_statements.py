"""Scenario statements about protection and the votes of operators."""

import re
from typing import TYPE_CHECKING

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from tests.support.commands import basic as c
from tests.support.commands import rules as r
from tests.support.scenarios.statements import Meaning, Names, sentence

if TYPE_CHECKING:
    from tests.support.scenarios.transcript import Transcript


@sentence(r"protects with (?P<operators>-?\d+)")
def _protect(_: Names, __: str, match: re.Match[str]) -> Meaning:
    return Meaning(r.Protect(int(match["operators"])))


@sentence(r"requires signatures")
def _require_signatures(_: Names, __: str, ___: re.Match[str]) -> Meaning:
    return Meaning(r.SignaturesRequire())


@sentence(r"withdraws its votes")
def _withdraw(_: Names, __: str, ___: re.Match[str]) -> Meaning:
    return Meaning(r.VotesWithdraw())


def protect(transcript: Transcript) -> str:
    """Bind a vault, make bea and cem operators too, and protect with a quorum of two."""
    for line in (
        "operator switches to rules 3",
        "a vault is bound",
        "operator grants bea the role OPERATOR",
        "operator grants cem the role OPERATOR",
        "operator protects with 2",
    ):
        transcript.play(line)
    return transcript.play("bea protects with 2")


def cast_votes(transcript: Transcript, name: str, count: str) -> str:
    """Let an operator vote for many different commands."""
    commands = [c.Configure(Limit.MARKETS, value) for value in range(int(count))]
    applied = transcript.driver.apply_commands(commands, transcript.session_of(name))
    assert {reply.code for reply in applied.replies} == {Code.VOTES_MISSING}
    return "ok"
