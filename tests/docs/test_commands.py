"""Every command and option of `quorumbook` that a page names exists."""

import re
from collections.abc import Iterator

import click

from quorumbook.cluster.cli.app import app
from tests.support.paths import ROOT

PROTOCOL = set(ROOT.glob("docs/protocol*.md"))
PAGES = sorted({*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")} - PROTOCOL)
"""The protocol has signed texts that begin with the same word."""
_CALL = re.compile(r"(?:^ *|`|\$ |bin/|&& )quorumbook ((?:[^`|#;&\n]|(?<=\\)\n)+)", re.MULTILINE)
_CODE = re.compile(r"```.*?```|`[^`\n]+`", re.DOTALL)


def unknown_words(call: str) -> Iterator[str]:
    """Yield the subcommands and options in a call that the command line does not have."""
    command: click.Command = app
    words = iter(re.sub(r"\"[^\"]*\"|'[^']*'", "TEXT", call).split())
    for word in words:
        if word.startswith("--"):
            options = [name for one in command.params for name in (*one.opts, *one.secondary_opts)]
            if word.partition("=")[0] not in {"--help", "--", *options}:
                yield word
            elif command is app:
                next(words, None)  # The value of --as.
        elif isinstance(command, click.Group) and re.fullmatch("[a-z-]+", word):
            found = command.get_command(click.Context(command), word)
            if found is None:
                yield word
                return
            command = found


def test_unknown_command_and_option_are_found() -> None:
    assert list(unknown_words("market open 1 --json --soon")) == ["--soon"]
    assert list(unknown_words("market reopen 1")) == ["reopen"]


def test_pages_name_only_commands_and_options_that_exist() -> None:
    calls = [
        (page.relative_to(ROOT).as_posix(), call)
        for page in PAGES
        for code in _CODE.findall(page.read_text())
        for call in _CALL.findall(code)
    ]
    assert len(calls) > 300
    assert [(page, call, word) for page, call in calls for word in unknown_words(call)] == []
