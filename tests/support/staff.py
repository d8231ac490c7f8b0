"""Members of staff for a running exchange, each with a folder that has only their own key."""

import re
from pathlib import Path
from typing import Any

from quorumbook.cluster.runtime.output.failure import VOTE_COUNTED
from tests.support.terminal import Terminal


def appoint_staff(operators: Terminal, folder: Path, *names: str) -> list[Terminal]:
    """Return a command line for each new member of staff. Their limits are not set."""
    access = folder / "staff-access.json"
    operators("staff", "access", str(access))
    members = [Terminal(folder / name) for name in names]
    for name, member in zip(names, members, strict=True):
        operators("staff", "appoint", name, member("staff", "init", str(access))["public_key"])
    return members


def together(first: Terminal, second: Terminal, *words: str) -> Any:
    """Let one person sign a command, and the other confirm it. Return what the second one sees."""
    found = re.search(r"quorumbook confirm (\w+)", first(*words, code=VOTE_COUNTED))
    assert found is not None
    return second("confirm", found[1], "--yes")
