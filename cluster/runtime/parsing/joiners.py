"""The invisible characters that belong in names."""

import re
from typing import Final

_JOINERS: Final = re.compile(
    r"(?<=[^\x00-\x7f\u200c\u200d])[\u200c\u200d]"
    r"|(?<=\U0001f3f4)[\U000e0061-\U000e007a]{4,6}\U000e007f"
)
"""Persian, Indian scripts, joined emoji and flags such as Scotland's need these."""


def without_joiners(name: str) -> str:
    """Return a name for checks and comparisons."""
    return _JOINERS.sub("", name)
