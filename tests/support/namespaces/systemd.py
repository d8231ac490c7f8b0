"""What a machine of a test needs to boot real systemd: a cgroup, and a few of Debian's units."""

import os
import secrets
import shutil
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

import pytest

from tests.support.paths import ROOT

AWAIT_BOOT: Final = (
    "timeout 240 sh -c 'until systemctl is-system-running --wait; do sleep 0.2; done'"
)
SAVE_JOURNAL: Final = """
for unit in $(journalctl -F UNIT | grep '^quorumbook\\|^caddy\\|^postgresql\\|^prometheus'); do
  journalctl -o cat -u "$unit" >"/var/log/$unit"
done"""
_SYSTEMD: Final = Path("/lib/systemd").resolve()
_TARGETS: Final = "basic multi-user network-online shutdown sockets sysinit time-sync timers"
_FROM_DEBIAN: Final = {
    "system": "systemd-journald.service systemd-journald.socket systemd-journald-dev-log.socket "
    "caddy.service postgresql.service postgresql@.service prometheus.service "
    "prometheus-alertmanager.service",
    "system-generators": "postgresql-generator",
}
"""No other unit exists on a machine, so none sets up devices, modules, the clock or the kernel."""


def install(root: Path) -> list[tuple[str, str, bool]]:
    """Write what systemd reads on a new machine, and return the mounts that it needs."""
    for folder, names in _FROM_DEBIAN.items():
        (root / "debian" / folder).mkdir(parents=True)
        for file in (_SYSTEMD / folder / name for name in names.split()):
            if not file.exists():
                pytest.skip(f"{file} is not installed")
            shutil.copy(file, root / "debian" / folder)
    units = root / "debian" / "system"
    for name in _TARGETS.split():
        (units / f"{name}.target").write_text("[Unit]\nDefaultDependencies=no\n")
    (units / "default.target").write_text("[Unit]\nWants=systemd-journald.service\n")
    for name in ("etc/default", "etc/systemd/system/quorumbook-.service.d", "var/cache", "var/tmp"):
        (root / name).mkdir()
    (root / "etc/default/prometheus").touch()
    (root / "etc/default/prometheus-alertmanager").write_text('ARGS=""\n')
    (root / "etc/machine-id").write_text(f"{secrets.token_hex(16)}\n")
    # The only change to the units: here, Python and the project may be in a home or in /tmp.
    shown = " ".join({str(ROOT), sys.prefix, sys.base_prefix})
    (root / "etc/systemd/system/quorumbook-.service.d/checkout.conf").write_text(
        f"[Service]\nProtectHome=tmpfs\nBindReadOnlyPaths={shown}\n"
    )
    return [(str(root / "debian" / name), str(_SYSTEMD / name), False) for name in _FROM_DEBIAN]


@contextmanager
def own_cgroup() -> Iterator[Path]:
    """Create an empty cgroup below this process's, and remove it with all that are made in it."""
    mounts = (line.split() for line in Path("/proc/self/mounts").read_text().splitlines())
    top = next((place for _, place, kind, *_ in mounts if kind == "cgroup2"), None)
    if top is None:
        pytest.skip("systemd needs cgroups of version 2")
    own = Path("/proc/self/cgroup").read_text().rpartition("0::/")[2].strip()
    cgroup = Path(top, own, f"quorumbook-test-{secrets.token_hex(8)}")
    try:
        cgroup.mkdir()
    except OSError as error:
        pytest.skip(f"systemd needs a cgroup of its own: {error}")
    try:
        if not (cgroup / "cgroup.kill").exists():
            pytest.skip("ending a machine with systemd needs Linux 5.14")
        yield cgroup
    finally:
        for folder, _, _ in os.walk(cgroup, topdown=False):
            Path(folder).rmdir()
