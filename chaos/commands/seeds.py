"""A range of seeds, as it is given on a command line."""

from typing import Final

import click

_DIGITS_MOST: Final = 18
"""Limits a seed to 64 bits, which is more seeds than anybody runs."""


def seeds_of(ctx: click.Context, param: click.Parameter, value: str) -> range:
    """Return the range that `A:B` names, from A up to B without it, or a single seed.

    For the `callback` of an option. A range without any seed is refused: it would show nothing.
    Raises click.BadParameter.
    """
    first, colon, last = value.partition(":")
    if not (_is_seed(first) and (_is_seed(last) if colon else not last)):
        message = f"{value!r} is no range of seeds: write 0:1000, or one seed"
        raise click.BadParameter(message, ctx, param)
    seeds = range(int(first), int(last) if colon else int(first) + 1)
    if not seeds:
        message = f"{value} has no seeds: the end of a range must be greater than its start"
        raise click.BadParameter(message, ctx, param)
    return seeds


def _is_seed(word: str) -> bool:
    return word.isascii() and word.isdecimal() and len(word) <= _DIGITS_MOST
