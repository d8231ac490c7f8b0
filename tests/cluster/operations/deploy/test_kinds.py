"""What each kind implies, which options contradict it, and how other exchanges are named."""

from pathlib import Path

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.kinds import Kind, Traits
from quorumbook.cluster.operations.launch.operator_folder import completed_text
from quorumbook.cluster.operations.public_file.exchange_file import parse_exchange
from quorumbook.cluster.runtime.local.deployment import Plan
from quorumbook.node.domain.limits import Limit
from tests.support.exchanges import Operators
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
        ("trial --signed-commands", "--signed-commands does not go with --kind trial"),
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


@pytest.mark.parametrize(
    ("text", "saved", "seconds"),
    [
        ('kind = "play"', None, 300),
        ('kind = "real"', None, 3_600),
        ('kind = "trial"', None, None),
        ('kind = "play"\nlimits.challenge_seconds = 0', None, 0),
        ('kind = "play"', 'kind = "trial"', 300),
        ('kind = "play"', 'kind = "play"\nlimits.challenge_seconds = 300', 300),
        ('kind = "play"', 'kind = "play"', None),  # It began without a window.
    ],
)
def test_file_without_a_challenge_window_gets_that_of_its_kind(
    tmp_path: Path, text: str, saved: str | None, seconds: int | None
) -> None:
    (path := tmp_path / "a.toml").write_text(text)
    before = parse_exchange(saved or text, "saved", is_local=True)

    whole, file, _ = Description(PLAN, file=path).resolved(before, {}, is_new=not saved)

    assert file.limits.get("challenge_seconds") == seconds
    assert saved or whole.plan.limits[Limit.CHALLENGE_SECONDS] == (seconds or 0)


@pytest.mark.parametrize("end", ["", "[site]\nname = 'A'", "[limits]\nrate_refill = 7\n[site]"])
def test_launch_with_play_money_has_a_challenge_window(tmp_path: Path, end: str) -> None:
    head = f'kind = "play"\nrelease = "{"a" * 64}"\nurl = "https://a.example"\n'
    (path := tmp_path / "a.toml").write_text(f'{head}backups = "/var/backups/quorumbook"\n{end}')

    text = completed_text(path, tmp_path)
    assert parse_exchange(text, "").limits["challenge_seconds"] == 300
    (tmp_path / "exchange.toml").write_text(text)
    assert completed_text(path, tmp_path) == text

    (tmp_path / "exchange.toml").write_text(text.replace("challenge_seconds = 300", ""))
    assert "challenge_seconds" not in completed_text(path, tmp_path)


@pytest.mark.integration
@pytest.mark.slow
def test_result_can_be_disputed_after_up_with_the_kind_real(tmp_path: Path) -> None:
    qb = Operators(tmp_path / "data")
    try:
        qb("up", "--kind", "real", "--detach", "--base-port", str(free_base_port()))
        qb("event", "create", "Final", "--independent")
        qb("market", "create", "1", "Owls", "--open")
        qb("market", "close", "1")
        qb("resolution", "propose", "1", "0")
        qb("resolution", "dispute", "1")

        market = qb("market", "show", "1")
        assert (market["state"], market["challenge_seconds"]) == ("closed", 3_600)
    finally:
        qb.invoke(["down", "--data", str(qb.data)])
