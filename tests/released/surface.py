"""Prints what programs can name in this version: `python -m tests.released.surface`.

With the file of a release, it describes the commands in that file. Run it with QUORUMBOOK_PURE=1,
because compiled functions do not have their defaults.
"""

import json
import re
import sys
from pathlib import Path
from typing import Any, Final

from quorumbook.cluster.cli.app import app
from tests.released.command_names import commands, paths
from tests.released.python_names import documented
from tests.support.paths import ROOT

_MESSAGE: Final = re.compile(r"^### ([\w ]+?)(?:: type (\d+),|:) (\d+) bytes(.*)$")
_FIELD: Final = re.compile(r"^\| (\d+) \| ([\w ]+) \| (\w+) \|")


def layouts(page: Path) -> dict[str, Any]:
    """Read every message and record of version 1 of the protocol from its document."""
    found: dict[str, Any] = {}
    fields: list[list[str]] = []
    for line in page.read_text().splitlines():
        if line.startswith("#"):
            fields = []
            heading = _MESSAGE.match(line)
            if heading:
                name, number, size, way = heading.groups()
                found[name] = {"bytes": int(size), "fields": fields}
                if number is not None:
                    found[name].update(type=int(number), way=way.strip(", "))
        elif row := _FIELD.match(line):
            fields.append(list(row.groups()))
    return found


def describe(promised: dict[str, Any] | None = None) -> dict[str, Any]:
    """Describe everything that is public; of the commands, those that were promised."""
    names = promised["commands"] if promised else dict.fromkeys(paths(app, "quorumbook"), ())
    pages = (ROOT / "docs" / "protocol-1.md", ROOT / "docs" / "protocol.md")
    return {
        "python": documented(),
        "commands": commands(app, names),
        "protocol": {"layouts": layouts(next(page for page in pages if page.exists()))},
    }


if __name__ == "__main__":
    print(json.dumps(describe(*(json.loads(Path(file).read_text()) for file in sys.argv[1:]))))
