"""Options that change one setting and keep the others."""

from collections.abc import Mapping

import click


def named_of[T](options: Mapping[str, T | None]) -> dict[str, T]:
    """Return the options that were given; a usage error if there are none."""
    named = {name: value for name, value in options.items() if value is not None}
    if not named:
        raise click.UsageError("give at least one option; other settings keep their values")
    return named
