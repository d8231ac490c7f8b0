"""What each kind implies, which options contradict it, and how other exchanges are named."""

from pathlib import Path

import pytest

from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.kinds import Kind, Traits
from quorumbook.cluster.runtime.local.deployment import Plan
from tests.support.terminal import Terminal

PLAN = Plan(3, 7400, "dev")


@pytest.mark.parametrize(
    ("asked", "implied"),
    [
        (Description(PLAN), ("none", None, False, False)),
        (Description(PLAN, Kind.TRIAL, web=True), ("dev", None, False, False)),
        (Description(PLAN, Kind.PLAY), ("none", "", False, False)),
        (Description(PLAN, Kind.PLAY, play="acorns"), ("none", "acorns", False, False)),
        (Description(PLAN, Kind.REAL), ("dev", None, True, True)),
        (Description(PLAN, signed_commands=True), ("dev", None, True, True)),
        (Description(PLAN, protect=True), ("dev", None, True, False)),
    ],
)
def test_description_implies_money_and_protection(asked: Description, implied: object) -> None:
    whole = asked.completed()

    assert (whole.settlement.chain, whole.play, whole.protect, whole.signed_commands) == implied


def test_page_gives_an_existing_exchange_no_chain() -> None:
    assert Description(PLAN, web=True).completed(is_new=False).settlement.chain == "none"


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ("real --play", "--play does not go with --kind real"),
        ("real --rules 7", "7 is not in the range 9<="),
        ("real --chain none", "--kind real needs a vault"),
        ("play --chain dev", "--kind play runs without a chain"),
        ("trial --protect", "--protect does not go with --kind trial"),
    ],
)
def test_contradiction_is_named_and_creates_nothing(
    tmp_path: Path, options: str, reason: str
) -> None:
    assert reason in Terminal(tmp_path / "new")("up", "--kind", *options.split(), code=2)
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize(
    ("traits", "words", "warnings"),
    [
        (Traits(), "trial", 0),
        (Traits(has_play_money=True), "play", 0),
        (Traits(chain_id=31_337, vault_version=3), "trial, on a development chain", 0),
        (Traits(chain_id=42_161, is_protected=True, has_signed_commands=True), "real", 0),
        (Traits(chain_id=42_161), "like real, but with no protection and no signed commands", 1),
        (
            Traits(chain_id=42_161, vault_version=1, is_protected=True, has_signed_commands=True),
            "like real, but with version 1 of the vault",
            1,
        ),
    ],
)
def test_exchange_is_named_by_its_nearest_kind(traits: Traits, words: str, warnings: int) -> None:
    assert (traits.line(), len(traits.warnings())) == (f"kind: {words}", warnings)
