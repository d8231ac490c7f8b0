"""Finds the systemd units of 0.2 and 0.3 that pass `--key`, which no command accepts any more.

The installed release carries out an upgrade, keeps units that differ from its own, and runs the
new release's check without root's rights. On a server that has joined, it then starts the new
`machine sync`, which rewrites such units. Elsewhere no new code runs as root before the programs
restart, so the check can only name the repair.
"""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from quorumbook.cluster.runtime.output.failure import DeploymentError

_OLD_START: Final = re.compile(r"(?m)^ExecStart=.*?quorumbook (.*?) --key[ =]")
_NEW_NAMES: Final = {
    "settlement signer": "--signer-key",
    "settlement claimer": "--wallet",
    "history publish": "--tls-key",
}
"""By command. All other programs take `--role-key`."""


def _old_units(units: Path) -> Iterator[tuple[Path, str, str]]:
    """Yield each such file in a folder, with its text and the option's new name."""
    for file in sorted([*units.glob("quorumbook-*.service"), *units.glob("quorumbook-*.d/*.conf")]):
        try:
            text = file.read_text(errors="replace")
        except PermissionError, FileNotFoundError:  # Only root reads it, or its link is broken.
            continue
        if found := _OLD_START.search(text.replace("\\\n", " ")):
            yield file, text, _NEW_NAMES.get(" ".join(found[1].split()[:2]), "--role-key")


def with_current_options(units: Path) -> dict[Path, str]:
    """Return the new text of each such file."""
    return {file: re.sub("--key(?=[ =])", new, text) for file, text, new in _old_units(units)}


def require_current_options(units: Path) -> None:
    """Raise DeploymentError with the commands that repair the units in this folder."""
    repairs = [rf"sed -i 's/--key\([ =]\)/{new}\1/' {file}" for file, _, new in _old_units(units)]
    if repairs:
        raise DeploymentError(f"the option --key is gone. First run: {'; '.join(repairs)}")
