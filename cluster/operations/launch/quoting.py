"""Shows the first operator's text to other operators, so that it cannot pose as the program's."""

import textwrap
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Final

from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.runtime.output.failure import reason_of

_COLUMNS: Final = 79
"""A terminal would break a longer line, and show its rest without the mark."""
_REASON_MAX: Final = 600


def _plain(text: str) -> str:
    """Return ASCII with single spaces. Other characters can look blank, or like another letter."""
    return " ".join(text.split()).encode("unicode_escape").decode()


def quoted(texts: Iterable[str]) -> list[str]:
    """Return short lines that each begin with a mark. Nothing is left out."""
    wrapper = textwrap.TextWrapper(_COLUMNS, "| ", "| ... ", break_on_hyphens=False)
    return [line for text in texts for line in wrapper.wrap(_plain(text))]


def shortened(reason: str) -> str:
    """Return a reason that cannot fill the screen."""
    text = _plain(reason)
    return text if len(text) <= _REASON_MAX else f"{text[:_REASON_MAX]}..."


@contextmanager
def short_errors() -> Iterator[None]:
    """Shorten each error of a block."""
    try:
        yield
    except Exception as error:  # A traceback would quote the text too.
        if (text := shortened(reason_of(error))) == reason_of(error):
            raise
        raise RefusedError(text) from None
