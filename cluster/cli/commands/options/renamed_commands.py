"""Groups of commands in which a renamed command keeps its old name."""

from collections.abc import Mapping
from typing import Any

import click


class RenamedGroup(click.Group):
    """A group that also accepts the old names of its commands. Help shows only the new ones."""

    def __init__(self, *arguments: Any, old_names: Mapping[str, str], **options: Any) -> None:  # noqa: ANN401 - click's own
        """Accept each key of `old_names` as the command that its value names."""
        super().__init__(*arguments, **options)
        self._old_names = old_names

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Return a command by its name or its old name."""
        return super().get_command(ctx, self._old_names.get(cmd_name, cmd_name))
