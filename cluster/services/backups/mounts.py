"""Notices a folder whose disk is not mounted, before anything is written there."""

from pathlib import Path
from typing import Final

from quorumbook.cluster.runtime.output.failure import DeploymentError

TABLE: Path = Path("/etc/fstab")
_ESCAPES: Final = {r"\040": " ", r"\011": "\t", r"\134": "\\"}


def require_mounted(folder: Path) -> None:
    """Raise DeploymentError if the system's table mounts a disk at or above it, and none is."""
    try:
        lines = TABLE.read_text(errors="surrogateescape").splitlines()
    except OSError:
        return
    for fields in (line.split() for line in lines if not line.lstrip().startswith("#")):
        _, name, _, options = (*fields, "", "", "", "")[:4]
        # A folder that is bound from the same disk cannot be told from an ordinary one.
        if not name.startswith("/") or {"bind", "rbind"} & set(options.split(",")):
            continue
        for escape, sign in _ESCAPES.items():
            name = name.replace(escape, sign)
        point = Path(name).resolve()
        if folder.resolve().is_relative_to(point) and not point.is_mount():
            raise DeploymentError(f"{point} is in {TABLE}, and is not mounted: mount its disk")
