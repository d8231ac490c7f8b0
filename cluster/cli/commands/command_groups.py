"""Groups of commands whose help has sections."""

from collections.abc import Mapping, Sequence
from importlib import import_module
from typing import Any, Final

import click

from quorumbook.cluster.runtime.output.console import print_lines

_SHOWS_ALL: Final = "quorumbook.shows_all_commands"


class SectionedGroup(click.Group):
    """Lists its commands under headings, in the given order."""

    def __init__(
        self,
        *arguments: Any,  # noqa: ANN401 - click's own
        sections: Mapping[str, Sequence[str]],
        **options: Any,  # noqa: ANN401
    ) -> None:
        """Take the names of the commands under each heading. Other commands are listed last."""
        super().__init__(*arguments, **options)
        self._sections = sections

    def summary(self, name: str, width: int) -> str:
        """Return what the list says about a command."""
        return self.commands[name].get_short_help_str(width)

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write each section, with the summaries of all in one column."""
        names = self.list_commands(ctx)
        listed = {name for section in self._sections.values() for name in section}
        others = [name for name in names if name not in listed]
        self._write_sections({**self._sections, "Other commands": others}, formatter)

    def _write_sections(
        self, sections: Mapping[str, Sequence[str]], formatter: click.HelpFormatter
    ) -> None:
        longest = max(len(name) for section in sections.values() for name in section)
        width = formatter.width - longest - 6  # As click does.
        for heading, section in sections.items():
            if section:
                with formatter.section(heading):
                    formatter.write_dl(
                        [(name.ljust(longest), self.summary(name, width)) for name in section]
                    )


class LazyGroup(SectionedGroup):
    """Imports a command's module when the command runs, and not for `--help`."""

    def __init__(
        self,
        *arguments: Any,  # noqa: ANN401 - click's own
        package: str,
        summaries: Mapping[str, Mapping[str, str]],
        first: Mapping[str, Sequence[str]] | None = None,
        **options: Any,  # noqa: ANN401
    ) -> None:
        """Take each command's summary, by heading. It is `command` in its module of `package`.

        A command with a folder has it in the module `group` there.
        With `first`, the help lists only those commands, and `--help-all` lists all.
        """
        sections = {heading: list(section) for heading, section in summaries.items()}
        super().__init__(*arguments, sections=sections, **options)
        self._package = package
        self._summaries = {name: text for one in summaries.values() for name, text in one.items()}
        self._first = first
        if first:
            self.params.append(
                click.Option(
                    ["--help-all"],
                    is_flag=True,
                    is_eager=True,
                    expose_value=False,
                    callback=_show_all,
                    help="List all commands and exit.",
                )
            )

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the commands that people start with, or all."""
        if not self._first or ctx.meta.get(_SHOWS_ALL):
            super().format_commands(ctx, formatter)
            return
        self._write_sections(self._first, formatter)
        formatter.write_paragraph()
        formatter.write_text(
            f"`{ctx.command_path} --help-all` lists all {len(self._summaries)} commands, and "
            f"`{ctx.command_path} COMMAND --help` explains one."
        )

    def summary(self, name: str, width: int) -> str:
        """Return the summary without importing the command."""
        del width
        return self._summaries[name]

    def list_commands(self, ctx: click.Context) -> list[str]:
        """Return the commands in the order of the help."""
        del ctx
        return list(self._summaries)

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Import and return one command."""
        del ctx
        if cmd_name not in self._summaries:
            return None
        module = import_module(f"{self._package}.{cmd_name.replace('-', '_')}")
        if hasattr(module, "__path__"):
            module = import_module(f"{module.__name__}.group")
        assert isinstance(module.command, click.Command)
        return module.command

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        """Suggest similar names for a mistyped command. click knows only imported commands."""
        try:
            return super().resolve_command(ctx, args)
        except click.NoSuchCommand as error:
            raise click.NoSuchCommand(
                error.command_name, possibilities=self._summaries, ctx=ctx
            ) from None


def _show_all(ctx: click.Context, _: click.Parameter, wanted: bool) -> None:  # noqa: FBT001 - click's signature
    if wanted and not ctx.resilient_parsing:
        ctx.meta[_SHOWS_ALL] = True
        print_lines(*ctx.get_help().splitlines())
        ctx.exit()
