"""Plants a leak in one program, to show that the run finds it."""

from pathlib import Path
from typing import Final

UNITS: Final = {"node": "quorumbook-node@", "web": "quorumbook-web@", "maker": "quorumbook-maker"}
_FOLDER: Final = "etc/planted-leak"
_MODULE: Final = """\
import threading, time

def leak(kept=[]):
    while True:
        kept.append(bytearray(b"x") * 50_000)
        time.sleep(6)

threading.Thread(target=leak, daemon=True).start()
"""
"""It loses 0.5 MB a minute. Python imports it at its start, so the signed release is unchanged."""


def plant_leak(root: Path, program: str) -> None:
    """Plant it on the machine with this root folder, before the program is installed."""
    settings = root / f"etc/systemd/system/{UNITS[program]}.service.d"
    for folder in (root / _FOLDER, settings):
        folder.mkdir(exist_ok=True)
    (root / _FOLDER / "sitecustomize.py").write_text(_MODULE)
    (settings / "leak.conf").write_text(f"[Service]\nEnvironment=PYTHONPATH=/{_FOLDER}\n")
