"""Tells builds apart whose trading rules have the same number, but may differ.

Released rules never change. Those of a version that is not released yet may: a switch to them is
safe only if all nodes run the same build of the core.
"""

from functools import cache
from pathlib import Path
from typing import Final

from blake3 import blake3

from quorumbook.node.domain.entries import NEWEST_RULES

RELEASED_RULES: Final = 9
"""The newest rules that no later version changes. Raise it with each release, and store their logs
with `python -m tests.released.rule_logs`."""
_CORE: Final = ("domain", "engine", "protocol")


def rules_build(newest: int = NEWEST_RULES, folder: Path = Path(__file__).parent) -> int:
    """Return a number from 1 to 65,535 for the sources of the core; 0 if `newest` is released."""
    if newest <= RELEASED_RULES:
        return 0
    digest = blake3()
    for part in _CORE:
        for path in sorted((folder / part).rglob("*.py")):
            source = path.read_bytes()
            name = path.relative_to(folder).as_posix().encode()
            digest.update(b"%d %d " % (len(name), len(source)) + name + source)
    return max(1, int.from_bytes(digest.digest()[:2], "little"))


@cache
def own_build() -> int:
    """Return that number for this process. A simulation starts thousands of nodes in one."""
    return rules_build()
