"""Prints what programs can name in this version: `python -m tests.released.surface`.

With a file from an older version, it looks up the names in that file, as an old program does:
wherever things are now, and whatever they are called there. Run it with QUORUMBOOK_PURE=1, because
compiled functions do not have their defaults.
"""

import json
import re
import sys
from pathlib import Path
from typing import Any, Final

import quorumbook
from quorumbook.cluster.app import app
from tests.released.command_names import commands, paths
from tests.released.python_names import (
    described_all,
    first_names,
    loaded_twice,
    looked_up,
)
from tests.released.release import releases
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
    """Describe everything public; or only what was promised, and which names mean the same."""
    names = promised or {
        # Released names stay. Of the new ones, only those in `__all__` are public.
        "python": releases()[-1].read("api")["python"]
        | {"quorumbook": {"quorumbook": quorumbook.__all__}},
        "commands": dict.fromkeys(paths(app, "quorumbook"), ()),
    }
    modules = {name: one for package in names["python"].values() for name, one in package.items()}
    found = {name: looked_up(name, one) for name, one in modules.items()}
    pages = (ROOT / "docs" / "protocol-1.md", ROOT / "docs" / "protocol.md")
    surface = {
        "python": {
            package: {name: described_all(found[name]) for name in inner}
            for package, inner in names["python"].items()
        },
        "commands": commands(app, names["commands"]),
        "protocol": {"layouts": layouts(next(page for page in pages if page.exists()))},
    }
    if promised is None:
        return surface
    return {**surface, "names": first_names(found), "copies": loaded_twice()}


if __name__ == "__main__":
    print(json.dumps(describe(*(json.loads(Path(file).read_text()) for file in sys.argv[1:]))))
