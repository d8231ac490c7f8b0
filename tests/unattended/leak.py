"""Plants a leak in one node. The check of growth must find it, and pass the other two nodes."""

from pathlib import Path
from typing import Final

LEAKING_MACHINE: Final = 13
"""`truncated-journal` never chooses the last node, so that one has the longest uptime."""
LEAKING_PROGRAM: Final = f"node@3 10.0.0.{LEAKING_MACHINE}"
LEAKING_UNIT: Final = "quorumbook-node@3.service"
MEGABYTES_A_MINUTE: Final = 0.5
LEAK_NOTICE: Final = "the planted leak is active"
_FOLDER: Final = "etc/planted-leak"
_MODULE: Final = f"""\
import os, sys, threading, time

def leak():
    kept = []
    while True:
        kept.append(bytearray(b"x") * {round(MEGABYTES_A_MINUTE * 1e6 / 10)})
        time.sleep(6)

del os.environ["PYTHONPATH"]  # The node's child processes must not load this.
threading.Thread(target=leak, daemon=True).start()
print("{LEAK_NOTICE}", file=sys.stderr, flush=True)
"""
"""Python imports it at its start, unless it has -I, -E or -S. The signed release is unchanged."""


def plant_leak(root: Path) -> None:
    """Plant it on the machine with this root folder, before the node is installed."""
    settings = root / f"etc/systemd/system/{LEAKING_UNIT}.d"
    for folder in (root / _FOLDER, settings):
        folder.mkdir()
    (root / _FOLDER / "sitecustomize.py").write_text(_MODULE)
    (settings / "leak.conf").write_text(f"[Service]\nEnvironment=PYTHONPATH=/{_FOLDER}\n")
