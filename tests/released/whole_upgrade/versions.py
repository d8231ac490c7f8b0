"""The releases from which `real` and `play` exchanges are upgraded."""

from typing import Final, NamedTuple


class Version(NamedTuple):
    """A release, and the trading rules with which its exchanges begin."""

    commit: str
    rules: int


VERSION_0_4: Final = Version("9f14ec79", rules=4)
VERSION_0_5: Final = Version("5034f98e", rules=5)
VERSION_0_6: Final = Version("14e8473a", rules=6)
VERSION_0_7: Final = Version("4e568240", rules=7)
