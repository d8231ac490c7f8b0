"""Probes what this machine can do, and gives a reason for each missing capability."""

import os
import shutil
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from quorumbook.chaos.disks.ext4_disk import DiskUnavailableError, Ext4Disk
from quorumbook.chaos.disks.workplace import owner_name
from quorumbook.chaos.real.tool import ToolFailedError, run_tool

NETWORK: Final = "namespaces"
SOCKET_KILL: Final = "ss"
STRACE: Final = "strace"
VOLUMES: Final = "ext4"

_NEEDS_ROOT: Final = (NETWORK, SOCKET_KILL, STRACE, VOLUMES)
_TOOLS: Final = {
    NETWORK: ("ip", "nsenter"),
    SOCKET_KILL: ("ss", "nsenter"),
    STRACE: ("strace",),
}
_TUN: Final = Path("/dev/net/tun")


class Capabilities:
    """The capabilities of this machine and user, by name."""

    def __init__(self, *, rootless: bool = False) -> None:
        """Test what this machine can do. `rootless` skips everything that needs root."""
        self.missing: Final[dict[str, str]] = {}
        """Why a capability is missing, by name."""
        self.rootless: Final = rootless or os.geteuid() != 0
        if self.rootless:
            why = "asked to run without root" if os.geteuid() == 0 else "needs root"
            self.missing.update(dict.fromkeys(_NEEDS_ROOT, why))
        for capability, tools in _TOOLS.items():
            absent = [tool for tool in tools if shutil.which(tool) is None]
            if absent:
                self.missing.setdefault(capability, f"{', '.join(absent)} is not installed")
        if NETWORK not in self.missing:
            self._try_namespaces()
        if VOLUMES not in self.missing:
            self._try_volumes()

    def _try_namespaces(self) -> None:
        name = f"{owner_name()}trial"
        if not _TUN.exists():
            self.missing[NETWORK] = f"there is no {_TUN}"
            return
        try:
            run_tool("ip", "netns", "add", name)
            run_tool("ip", "netns", "delete", name)
        except ToolFailedError as error:
            self.missing[NETWORK] = str(error)

    def _try_volumes(self) -> None:
        """Mount a file system and shut it down, which many containers may not."""
        with TemporaryDirectory(prefix=owner_name()) as folder:
            try:
                with Ext4Disk(Path(folder) / "mount", Path(folder) / "image") as disk:
                    disk.lose_power()
            except (DiskUnavailableError, OSError) as error:
                self.missing[VOLUMES] = str(error)

    def missing_reason(self, needs: tuple[str, ...]) -> str:
        """Return why something with these needs cannot be done; "" when it can."""
        return "; ".join(
            dict.fromkeys(self.missing[need] for need in needs if need in self.missing)
        )
