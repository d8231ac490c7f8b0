"""Finds the systemd units of 0.2 and 0.3 that pass `--key`, which no command accepts any more.

The release that is installed carries out an upgrade, and keeps units that differ from its own. The
new release is only asked whether it can run, without root's rights. So it names the repair.
"""

import re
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


def require_current_options(units: Path) -> None:
    """Raise DeploymentError with the commands that repair the units in this folder."""
    repairs = []
    for file in sorted([*units.glob("quorumbook-*.service"), *units.glob("quorumbook-*.d/*.conf")]):
        try:
            text = file.read_text(errors="replace")
        except (PermissionError, FileNotFoundError):  # Only root reads it, or its link is broken.
            continue
        if found := _OLD_START.search(text.replace("\\\n", " ")):
            command = " ".join(found[1].split()[:2])
            option = _NEW_NAMES.get(command, "--role-key")
            repairs.append(rf"sed -i 's/--key\([ =]\)/{option}\1/' {file}")
    if repairs:
        raise DeploymentError(f"the option --key is gone. First run: {'; '.join(repairs)}")
