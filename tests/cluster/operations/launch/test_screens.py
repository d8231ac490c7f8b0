"""No text of a proposal can imitate what `approve` and `join` print."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from msgspec import to_builtins
from msgspec.structs import replace

from quorumbook.cluster.operations.launch import machine, review
from quorumbook.cluster.operations.launch.messages import (
    Agreement,
    Proposal,
    Restore,
    decode,
    encode,
)
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.safes import AGREEMENT, PUBLIC_FILE, Safe
from quorumbook.cluster.operations.launch.screen import Screen
from quorumbook.cluster.operations.public_file.exchange_file import parse_exchange
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.services.backups.restore_point import RestorePoint
from tests.cluster.operations.machines.example_file import EXAMPLE, GUARDIAN

LAUNCH = Proposal("ab" * 4, "first", EXAMPLE, {}, b"", b"", "/my backups", "ab" * 32)
RESTORE = Restore("s3://backups/old", b"", RestorePoint("", "", 9, 1, 0, 2, "", "", ""))


def with_each_text_longer(value: object, more: str) -> Iterator[object]:
    """Yield a copy of a JSON value for each text in it."""
    if isinstance(value, str):
        yield value + more
    elif isinstance(value, list | tuple):
        for first in with_each_text_longer(value[0] if value else "", more):
            yield [first, *value[1:]]
    elif isinstance(value, dict):
        for name, inner in value.items():
            yield from (value | {name: one} for one in with_each_text_longer(inner, more))


@pytest.mark.parametrize("more", ["a" * 401, "a  a", "a\na", "\x1b[2J"], ids=range(4))
def test_each_text_of_a_proposal_has_a_pattern_and_a_length(more: str) -> None:
    honest = replace(LAUNCH, restore=RESTORE, bucket_url="https://[::1]:9000/s3")
    assert decode(encode(honest), Proposal, "it").file == honest.file
    copies = list(with_each_text_longer(to_builtins(honest), more))
    assert len(copies) > 15
    for false in (*copies, replace(honest, markets={more: b""})):
        with pytest.raises(DeploymentError):
            _ = decode(encode(false), Proposal, "it").file


def toml_of(value: object) -> str:
    """Return a value with inline tables."""
    if not isinstance(value, dict):
        return json.dumps(value)
    return "{" + ", ".join(f"{name} = {toml_of(one)}" for name, one in value.items()) + "}"


def test_each_text_of_the_public_file_has_a_length() -> None:
    values = to_builtins(LAUNCH.file)
    del values["client_tls"]  # It is unset, which TOML cannot say.
    hosts = values["hosts"]
    del hosts["standby"], hosts["database_url"]  # The file has both under `database`.
    others = (["192.0.2.7", "a" * 256], f"postgresql://owner@{'a' * 256}/name")
    longer = [values | {"hosts": hosts | {"database": one}} for one in others]
    for false in (*with_each_text_longer(values, "a" * 256), *longer):
        assert isinstance(false, dict)
        text = "\n".join(f"{name} = {toml_of(one)}" for name, one in false.items())
        with pytest.raises(DeploymentError, match="more than 255 characters"):
            parse_exchange(text, "it")


@pytest.mark.parametrize("blank", [" ", "\u2800", "\u3164", "_"])
def test_free_text_is_only_in_short_marked_lines(blank: str) -> None:
    words = f"x{blank * 200}vault.guardian: THIEF"
    markets = {"markets.toml": f"{words}\n".encode() * 500}
    false = replace(LAUNCH, text=f'markets = "{words}"\n{EXAMPLE}', markets=markets)
    old = Safe({AGREEMENT: encode(Agreement(LAUNCH)), PUBLIC_FILE: EXAMPLE.encode()}, Path())
    for lines in (review.describe(false, None), review.describe(false, old)):
        assert len(lines) < 250
        assert all(len(one) < 80 and one.isascii() and "  " not in one for one in lines)
        assert {one[0] for one in lines if "THIEF" in one} == {"|"}
    assert "NOT SHOWN" in "".join(review.describe(false, old))
    assert review.main_terms(false) == review.main_terms(LAUNCH)
    assert f"vault.guardian: {GUARDIAN}" in review.main_terms(false)


@pytest.mark.integration
@pytest.mark.parametrize("is_trusted", [False, True])
def test_installation_writes_to_a_file_until_known_operators_have_signed(
    tmp_path: Path, capfd: pytest.CaptureFixture[str], *, is_trusted: bool
) -> None:
    screen = Screen(tmp_path)
    screen.shows_reasons = is_trusted
    lines: list[str] = []

    def install() -> None:
        with screen.hiding_output(Person({}, lines.append, str, tmp_path)) as person:
            person.warn("beef-1")
            Progress().note("beef-2")
            machine._run(["sh", "-c", "echo beef-3 >&2; exit 1"])

    with pytest.raises(DeploymentError, match="has failed"):
        install()
    machine._run(["sh", "-c", "echo afterwards >&2"])
    shown = "".join(lines) + capfd.readouterr().err
    assert "afterwards" in shown
    assert shown.count("beef-") == 3 * is_trusted
    if not is_trusted:
        assert "output.txt" in shown
        assert (tmp_path / "output.txt").read_text().count("beef-") == 3
