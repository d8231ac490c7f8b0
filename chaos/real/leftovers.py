"""Finds and removes the resources of a run that was killed with SIGKILL."""

from pathlib import Path
from typing import Final

from quorumbook.chaos.disks import workplace
from quorumbook.chaos.real.network.namespace_site import delete_namespace

_NAMESPACES: Final = Path("/run/netns")


def remove_leftovers() -> list[Path]:
    """Remove everything that belongs to runs that have ended; return what it was.

    Running ones are not touched, whoever started them.
    """
    folders, namespaces = workplace.remove_leftovers(), workplace.abandoned(_NAMESPACES)
    for namespace in namespaces:
        delete_namespace(namespace.name)
    return folders + namespaces
