"""Writes the settings of programs: TOML files, and the units' files of variables.

Such a file has two authors. Its generated values follow from `exchange.toml`, and people may set
others by hand. Theirs are whatever differs from the values that were generated last. So a file is
always written whole from values, and its layout and comments cannot hide a value from a change.
"""

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Final

import tomlkit

from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.loading import read

Values = Mapping[str, Any]
_HEAD: Final = """\
# Written from exchange.toml. A value that you set here stays, until a change of exchange.toml
# concerns the same key. Comments do not stay.
"""


def dotted(table: Values, prefix: str = "") -> dict[str, object]:
    """Return the values of a document by names such as `access.terms`."""
    found: dict[str, object] = {}
    for name, value in table.items():
        found |= (
            dotted(value, f"{prefix}{name}.") if isinstance(value, dict) else {prefix + name: value}
        )
    return found


def merged(own: Values, before: Values, after: Values) -> dict[str, Any]:
    """Return a file's `own` values, once the generated ones have changed from `before`."""
    values = dict(own)
    for name in {**before, **after}:
        old, new = before.get(name), after.get(name)
        if old == new:
            continue
        if isinstance(old, dict) or isinstance(new, dict):
            new = merged(own.get(name, {}), old or {}, new or {}) or None
        if new is None:
            values.pop(name, None)
        else:
            values[name] = new
    return values


def read_values(file: Path) -> dict[str, Any]:
    """Return the values in a file; none if it is missing. Raises ConfigError, OSError."""
    if not file.exists():
        return {}
    if file.suffix == ".toml":
        return read(file)
    lines = (line for line in file.read_text().splitlines() if "=" in line and line[0] not in "#;")
    return {name.strip(): value for name, value in (line.split("=", 1) for line in lines)}


def write_values(file: Path, values: Values) -> bool:
    """Write a file, unless it has these values; return whether it was written."""
    if values == read_values(file):
        return False
    lines = "".join(f"{name}={value}\n" for name, value in values.items())
    make_folder(file.parent)
    replace(file, (_HEAD + (tomlkit.dumps(values) if file.suffix == ".toml" else lines)).encode())
    return True


def write_settings(file: Path, before: Values, after: Values) -> bool:
    """Give a file the generated values `after`; return whether that has changed it."""
    own = read_values(file)
    return write_values(file, merged(own, before if own else {}, after))


def require_plain(variables: Mapping[str, str]) -> None:
    """Raise DeploymentError for a value that would need quotes in a file of variables."""
    for name, value in variables.items():
        if re.search(r"""^ | $|[^\S ]|["'`$#\\]""", value):
            raise DeploymentError(
                f"{name} cannot contain line breaks, quotes, $, # or \\, or spaces at its ends. "
                "In an address, write them as %22, %24 and so on"
            )
