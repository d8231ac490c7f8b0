"""What each kind implies, which options contradict it, and how other exchanges are named."""

from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.kinds import Kind, Traits
from quorumbook.cluster.operations.machines.roles import read_roles
from quorumbook.cluster.runtime.local.deployment import Plan
from tests.support.terminal import Terminal

PLAN = Plan(3, 7400, "dev")
VAULT = f"--vault 0x{'11' * 20} --chain-id"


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
        ("real --rules 7", "7 is not in the range 8<="),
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


def create(data: Path, options: str) -> Result:
    hosts = [f"--host=127.0.0.{number}" for number in (11, 12, 13)]
    words = ["create", *hosts, "--web=127.0.0.4", "--url=trade.example", f"--data={data}"]
    words.append("--backups=none")
    providers = " ".join(f"http://127.0.0.{number}:9" for number in (1, 2, 3))
    return CliRunner().invoke(app, words + options.split(), env={"QUORUMBOOK_RPC": providers})


@pytest.mark.integration
@pytest.mark.parametrize("options", ["42161", "42161 --kind real", "421614 --signed-commands"])
def test_create_leaves_a_new_vault_on_a_public_chain_to_launch(
    tmp_path: Path, options: str
) -> None:
    result = create(tmp_path / "new", f"{VAULT} {options}")

    assert (result.exit_code, "`quorumbook launch`" in result.output) == (1, True)
    assert not (tmp_path / "new").exists()


@pytest.mark.integration
@pytest.mark.parametrize(("kind", "is_signed"), [("", False), ("--kind real", True)])
def test_create_restores_an_exchange_on_a_public_chain_and_warns_without_signed_commands(
    tmp_path: Path, kind: str, *, is_signed: bool
) -> None:
    assert create(tmp_path / "old", f"{VAULT} 31337").exit_code == 0

    result = create(tmp_path / "new", f"{VAULT} 42161 {kind} --secrets {tmp_path / 'old'}")

    assert result.exit_code == 0, result.output
    assert ("no signed commands" not in result.stderr) == is_signed
    assert read_roles(tmp_path / "new").signed_commands == is_signed


@pytest.mark.integration
def test_create_gives_play_money_a_granter_also_before_a_restore(tmp_path: Path) -> None:
    old, new = tmp_path / "old", tmp_path / "new"
    assert "needs --vault" in create(old, "--kind real").output
    assert "granter" in create(old, "--kind play").output
    assert "permanently" in create(new, f"--secrets {old} --kind real {VAULT} 42161").output
    assert "granter" in create(new, f"--secrets {old}").output

    assert read_roles(new).play == "points"
    assert read_roles(new).keys["granter"] == read_roles(old).keys["granter"]
