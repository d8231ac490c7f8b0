"""The reference of the command line, from its help texts."""

from collections.abc import Iterator

import click

from quorumbook.cluster.cli.app import app


def commands() -> Iterator[str]:
    """Yield the help of every command."""
    return _command(app, ["quorumbook"], None)


def _command(
    command: click.Command, words: list[str], parent: click.Context | None
) -> Iterator[str]:
    """Yield the help of a command and of all commands below it."""
    context = command.context_class(
        command, parent, words[-1], terminal_width=88, **command.context_settings
    )
    yield f"{'#' * max(2, len(words))} {' '.join(words)}"
    yield f"```text\n{command.get_help(context)}\n```"
    if isinstance(command, click.Group):
        for name in command.list_commands(context):
            child = command.get_command(context, name)
            if child is not None and not child.hidden:
                yield from _command(child, [*words, name], context)
