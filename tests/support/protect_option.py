"""`up --protect` for tests: an exchange with protection, but without signed commands.

Releases up to 0.8.0 made such exchanges, and those keep running. Run as a program, this file is
`quorumbook` with that option.
"""

from collections.abc import Iterator
from contextlib import contextmanager

import click

from quorumbook.cluster.cli.app import main
from quorumbook.cluster.cli.commands import up


@contextmanager
def protect_option() -> Iterator[None]:
    """Let `up` take --protect, which it passes on as the field of its `Description`."""
    option = click.Option(["--protect"], is_flag=True)
    up.command.params.append(option)
    try:
        yield
    finally:
        up.command.params.remove(option)


if __name__ == "__main__":
    with protect_option():
        main()
