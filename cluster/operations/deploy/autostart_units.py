"""The units with which systemd starts an exchange of `up` again.

All programs belong to one service, and not to one each, so `up`, `down` and `upgrade` still start
and stop them without root. A timer reloads that service, which starts what has ended.
"""

import os
import shlex
import shutil
import subprocess
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.deploy.autostart import FOLDER, UNITS, unit_of
from quorumbook.cluster.runtime.output.failure import DeploymentError

CHECK_SECONDS: Final = 20
_SERVICE: Final = """\
[Unit]
Description=Quorumbook exchange in {root}
Wants=network-online.target {unit}.timer
After=network-online.target time-sync.target postgresql.service
RequiresMountsFor={root}

[Service]
Type=oneshot
RemainAfterExit=yes
User={user}
# A failed start must not end the programs that run. The timer tries again.
ExecStart=-:/bin/sh {script} start
ExecReload=:/bin/sh {script} start
ExecStop=:/bin/sh {script} stop
OOMPolicy=continue
LimitNOFILE=65536
NoNewPrivileges=yes
SyslogIdentifier=quorumbook
SyslogLevel=notice
LogLevelMax=notice

[Install]
WantedBy=multi-user.target
"""
_CHECK: Final = """\
[Unit]
Description=Start stopped programs of the Quorumbook exchange in {root}
After={unit}.service
StartLimitIntervalSec=0

[Service]
Type=oneshot
ExecStart=systemctl reload {unit}.service
LogLevelMax=notice
"""
_TIMER: Final = """\
[Unit]
Description=Check the Quorumbook exchange in {root}
PartOf={unit}.service

[Timer]
Unit={unit}-check.service
OnActiveSec={seconds}
OnUnitInactiveSec={seconds}
AccuracySec=1
"""
_TEMPLATES: Final = {".service": _SERVICE, "-check.service": _CHECK, ".timer": _TIMER}


def unit_files(root: Path) -> dict[str, str]:
    """Return the text of each unit by its name. The programs run as the folder's owner."""
    root, unit = root.resolve(), unit_of(root)
    values = {"root": _quoted(root), "script": _quoted(root / FOLDER / "run"), "unit": unit}
    return {
        unit + end: "# Written by `quorumbook autostart`.\n"
        + text.format(user=root.stat().st_uid, seconds=CHECK_SECONDS, **values)
        for end, text in _TEMPLATES.items()
    }


def _quoted(path: Path) -> str:
    text = str(path)
    if not text.isprintable() or {'"', "\\"} & set(text):
        raise DeploymentError(f"a unit cannot name the folder {text!r}: give it a plainer name")
    return '"{}"'.format(text.replace("%", "%%"))


def require_systemd() -> None:
    """Raise DeploymentError if units cannot be installed here."""
    if not Path("/run/systemd/system").is_dir():
        raise DeploymentError(
            "systemd does not run on this machine: let its supervisor run `quorumbook up`"
        )
    if os.geteuid() and not shutil.which("sudo"):
        raise DeploymentError("sudo is not installed: run this command as root")


def install_units(root: Path) -> None:
    """Install and start the units. Programs that run are not restarted."""
    for name, text in unit_files(root).items():
        _as_root("tee", str(UNITS / name), text=text)
        _as_root("chmod", "644", str(UNITS / name))
    _as_root("systemctl", "daemon-reload")
    _as_root("systemctl", "enable", "--now", f"{unit_of(root)}.service")
    _as_root("systemctl", "start", f"{unit_of(root)}-check.service")


def remove_units(root: Path) -> None:
    """Remove the units. Programs that run go on."""
    unit = unit_of(root)
    if (UNITS / f"{unit}.timer").exists():
        _as_root("systemctl", "stop", f"{unit}.timer")
        _as_root("systemctl", "disable", f"{unit}.service")
        _as_root("rm", "-f", *(str(UNITS / (unit + end)) for end in _TEMPLATES))
        _as_root("systemctl", "daemon-reload")


def _as_root(*words: str, text: str = "") -> None:
    command = ["sudo", *words] if os.geteuid() else list(words)
    done = subprocess.run(command, input=text, text=True, capture_output=True, check=False)
    if done.returncode:
        raise DeploymentError(
            f"`{shlex.join(command)}` has failed: {' '.join(done.stderr.split())} "
            "The exchange's own messages are in `journalctl -t quorumbook`"
        )
