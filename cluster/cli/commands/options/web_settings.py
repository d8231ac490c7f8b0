"""The option `--config` of the commands that act for the web processes."""

from collections.abc import Callable
from functools import wraps
from pathlib import Path
from typing import Any

import click

from quorumbook.cluster.cli.commands.reporting.failures import failures_explained


def web_settings_option[T](command: Callable[..., T]) -> Callable[..., T]:
    """Add `--config FILE` to a command that has `--data`, and run it with those settings."""

    @wraps(command)
    def run(*arguments: object, web_settings: Path | None, **options: Any) -> T:  # noqa: ANN401
        from quorumbook.cluster.services.web.users.installation import chosen_settings

        with failures_explained(), chosen_settings(options["data"], web_settings):
            return command(*arguments, **options)

    option = click.option(
        "--config",
        "web_settings",
        type=click.Path(exists=True, dir_okay=False, path_type=Path),
        help="Settings of a web process.  [default: web-N/web.toml in --data]",
    )
    return option(run)
