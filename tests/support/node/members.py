"""What tests of changing members share."""

import re
from typing import Final

from quorumbook.cluster.demo.load.demonstration import free_base_port
from tests.support.paths import ROOT

QUICK_CATCH_UP: Final = "\n[timing]\ncatch_up_ms = 200\n"


def roomy_base_port() -> int:
    """Return a base port with room for nine nodes: others have a neighbour from node 6 on."""
    while (base := free_base_port()) % 100 == 0:
        pass
    return base


def documented(name: str) -> list[str]:
    """Return the commands in a marked block of the page about members, without comments."""
    page = (ROOT / "docs" / "operate" / "bare-nodes.md").read_text()
    block = re.search(
        rf"<!-- {name}: a test executes this block -->\n```\n(.*?)```", page, re.DOTALL
    )
    assert block is not None
    return [line.partition("#")[0].strip() for line in block[1].splitlines()]
