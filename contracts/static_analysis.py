"""Slither, in an environment of its own: it wants other versions than we do."""

import json
import os
import subprocess
from collections import Counter
from typing import Final

from quorumbook.contracts.toolchain import (
    FOLDER,
    FORGE_FOLDER,
    ToolchainError,
    environment,
    forge_or_explain,
)

_VERSION: Final = "slither-analyzer==0.11.6"
_FINDINGS: Final = FOLDER / "out" / "slither.json"
ANSWERED: Final = {
    "assembly": 17,
    "constable-states": 23,
    "cyclomatic-complexity": 1,
    "divide-before-multiply": 2,
    "immutable-states": 1,
    "missing-zero-check": 1,
    "naming-convention": 1,
    "reentrancy-benign": 4,
    "reentrancy-no-eth": 4,
    "timestamp": 34,
    "uninitialized-local": 1,
    "uninitialized-state": 17,
    "unused-return": 4,
    "unused-state": 9,
}
"""How often each kind is found, and answered in docs/auditors/audit.md."""


def analyse() -> tuple[Counter[str], str]:
    """Install slither if it is not there; return how often it found what, and what it printed."""
    tools = environment(".slither", _VERSION)
    forge_or_explain(["build", "src", "--build-info", "--force"])
    _FINDINGS.unlink(missing_ok=True)
    result = subprocess.run(
        [
            *(str(tools / "slither"), ".", "--ignore-compile"),
            *("--foundry-out-directory", "out"),
            *("--filter-paths", "node_modules|test"),
            *("--json", str(_FINDINGS)),
        ],
        cwd=FOLDER,
        env={**os.environ, "PATH": f"{FORGE_FOLDER}:{tools}:{os.environ['PATH']}"},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    if not _FINDINGS.exists():
        raise ToolchainError(f"slither found nothing to say: {result.stdout}")
    findings = json.loads(_FINDINGS.read_text())["results"].get("detectors", [])
    return Counter(finding["check"] for finding in findings), result.stdout
