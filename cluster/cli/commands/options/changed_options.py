"""Options that change one setting and keep the others."""

from collections.abc import Mapping
from typing import TypeVar

import click

_T = TypeVar("_T")


def named_of(options: Mapping[str, _T | None]) -> dict[str, _T]:
    """Return the options that were given; a usage error if there are none."""
    named = {name: value for name, value in options.items() if value is not None}
    if not named:
        raise click.UsageError("give at least one option; other settings keep their values")
    return named
