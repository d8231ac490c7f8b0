"""The option `--data`, which names the cluster's folder."""

from collections.abc import Callable
from pathlib import Path
from typing import Any, Final

import click

DEFAULT_DATA: Final = Path(".quorumbook")


def data_option[Decorated: Callable[..., Any]](command: Decorated) -> Decorated:
    """Add `--data DIR`, the cluster's folder, as the argument `data`.

    It is read before the other options, some of which look up names in it.
    """
    option = click.option(
        "--data",
        is_eager=True,
        type=click.Path(file_okay=False, path_type=Path),
        default=DEFAULT_DATA,
        show_default=True,
        envvar="QUORUMBOOK_DATA",
        help="The cluster's folder.",
    )
    return option(command)
