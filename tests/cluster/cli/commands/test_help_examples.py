"""The example commands in help texts and error advice are valid."""

import re
import shlex
from collections.abc import Iterator
from pathlib import Path

import click
import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.output.error_hints import ADVICE, VAULT_ADVICE

STARTS_PROCESSES = {"bench", "demo", "up"}
"""These commands would create a cluster. All others report that there is none."""
NEEDS_NO_CLUSTER = {"create", "doctor"}
PLACEHOLDERS = {"0x...": f"0x{'ab' * 20}", "$(cat agent.pub)": "ab" * 32}


def helps(command: click.Command) -> Iterator[str]:
    """Yield the help texts of a command and its subcommands."""
    yield command.help or ""
    if isinstance(command, click.Group):
        context = click.Context(command)
        for name in command.list_commands(context):
            below = command.get_command(context, name)
            assert below is not None
            yield from helps(below)


def examples(text: str) -> Iterator[str]:
    """Yield the example commands in a help text, without pipes and redirections."""
    for shown in re.findall(r"Example: (.+?)(?:\n\s*\n|$)", text, re.DOTALL):
        for one in " ".join(shown.split()).split(" && "):
            yield re.split(r" [|>] ", one)[0]


EXAMPLES = sorted({example for text in helps(app) for example in examples(text)})


def parse(example: str) -> tuple[click.Command, click.Context]:
    """Return the command that an example calls, with its arguments read."""
    for placeholder, meant in PLACEHOLDERS.items():
        example = example.replace(placeholder, meant)
    name, *words = shlex.split(example)
    assert name == "quorumbook"
    command: click.Command = app
    while isinstance(command, click.Group):
        name = words.pop(0)
        below = command.get_command(click.Context(command), name)
        assert below is not None, example
        command = below
    return command, command.make_context(name, words)


@pytest.mark.parametrize("example", EXAMPLES)
def test_every_help_example_parses_without_a_usage_error(
    example: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(click.Path, "convert", lambda _self, value, *_: value and Path(value))
    command, context = parse(example)
    if "data" not in context.params or context.info_name in STARTS_PROCESSES | NEEDS_NO_CLUSTER:
        return
    if "unverified" in context.params:  # It reads backups, and takes only their key from --data.
        return
    context.params["data"] = tmp_path
    with CliRunner().isolation(), context, pytest.raises(click.ClickException) as ended:
        command.invoke(context)

    assert not isinstance(ended.value, click.UsageError), ended.value.format_message()


@pytest.mark.parametrize("advice", sorted({*ADVICE.values(), *VAULT_ADVICE.values()}))
def test_rejection_advice_names_only_existing_commands(advice: str) -> None:
    for words in re.findall("`quorumbook (.+?)`", advice):
        command: click.Command | None = app
        for word in words.split():
            if isinstance(command, click.Group):
                command = command.get_command(click.Context(command), word)
        assert command is not None, words
