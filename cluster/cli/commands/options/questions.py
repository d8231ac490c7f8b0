"""All questions that commands ask in a terminal. None leaves pasted lines for the shell to run."""

import sys
from typing import Final

import click

from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.config.terminal import whole_paste

_LONG_PASTE_SECONDS: Final = 1.0
"""Over a slow SSH connection, a long text arrives in several pieces."""


def require_yes(question: str) -> None:
    """Ask a question, and end the program unless the answer is yes."""
    with whole_paste():
        click.confirm(question, abort=True, err=True)


def asks_yes(question: str) -> bool:
    """Ask a question, and return whether the answer is yes. The end of the input means no."""
    with whole_paste():
        try:
            return click.confirm(question, err=True)
        except click.Abort as error:
            if not isinstance(error.__context__, EOFError):  # Ctrl-C ends the command.
                raise
            return False


def ask_hidden(question: str, default: str | None = None) -> str:
    """Return a secret that the person types or pastes. The terminal does not show it."""
    with whole_paste():
        return str(click.prompt(question, default, hide_input=True, show_default=False, err=True))


def ask_text(question: str, other_way: str) -> str:
    """Return the first line that is not empty, and all lines that were pasted together with it.

    If the input ends without an answer, the error recommends `other_way`.
    """
    with whole_paste(quiet_seconds=_LONG_PASTE_SECONDS) as rest:
        print_lines(question, err=True)
        line = next(filter(str.strip, iter(sys.stdin.readline, "")), "")
    if not line:
        raise click.ClickException(f"nobody can be asked here: {other_way}")
    return line + rest.decode(errors="replace")
