"""Describes the command line as scripts use it: commands, options and arguments."""

from collections.abc import Iterable, Iterator
from typing import Any

import click


def paths(command: Any, path: str) -> Iterator[str]:
    """Yield a command and all below it, but for hidden ones."""
    yield path
    context = click.Context(command, info_name=path)
    for name in command.list_commands(context) if isinstance(command, click.Group) else ():
        below = command.get_command(context, name)
        if below is not None and not below.hidden:
            yield from paths(below, f"{path} {name}")


def commands(app: Any, promised: dict[str, Any]) -> dict[str, Any]:
    """Describe what the command line takes after the words of each path."""
    found = {}
    for path, before in promised.items():
        command = command_at(app, path)
        if command is not None:
            choices = [word for one in before for word in one.get("choices", ())]
            found[path] = [parameter(one, choices) for one in command.params]
    return found


def command_at(app: Any, path: str) -> Any:
    """Return the command that these words call, None if there is none."""
    command = app
    for word in path.split()[1:]:
        if not isinstance(command, click.Group):
            return None
        context = click.Context(command, resilient_parsing=True)
        command = command.resolve_command(context, [word])[1]
    return command


def parameter(one: Any, choices: Iterable[str]) -> dict[str, Any]:
    """Describe an option or an argument.

    It may accept some of `choices` that its help no longer shows.
    """
    description: dict[str, Any] = {
        "takes": "nothing" if getattr(one, "is_flag", False) else one.type.name
    }
    if isinstance(one, click.Option):
        description["options"] = [*one.opts, *one.secondary_opts]
        if one.multiple:
            description["many"] = True
    else:
        description["argument"] = one.name
    if isinstance(one.type, click.Choice):
        description["choices"] = [str(choice) for choice in one.type.choices]
        description["choices"] += [
            word for word in choices if word not in description["choices"] and takes(one, word)
        ]
    if one.nargs != 1:
        description["count"] = one.nargs
    if one.required:
        description["required"] = True
    if isinstance(one.default, str | int | float | bool) and one.default is not False:
        description["default"] = str(one.default)
    if one.envvar:
        description["variable"] = one.envvar
    return description


def takes(one: Any, word: str) -> bool:
    """Return whether an option or argument takes a word."""
    try:
        one.type.convert(word, one, None)
    except click.BadParameter:
        return False
    return True
