"""Validation of the numeric options of the chaos commands."""

import click
import pytest
from click.testing import CliRunner

from quorumbook.chaos.commands import attack, mutants, real


@pytest.mark.parametrize("number", ["nan", "inf", "-inf", "0"])
@pytest.mark.parametrize(
    ("command", "option"),
    [
        (real.command, "--minutes"),
        (attack.command, "--seconds"),
        (mutants.command, "--seconds-each"),
    ],
    ids=["real", "attack", "mutants"],
)
def test_duration_options_must_be_finite_and_not_zero(
    command: click.Command, option: str, number: str
) -> None:
    done = CliRunner().invoke(command, [f"{option}={number}"])

    assert (done.exit_code, option in done.output) == (2, True)
