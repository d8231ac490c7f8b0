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
    # It reads calldata, and does 64-bit arithmetic whose bounds are then checked. Only `publish`
    # writes memory, from the free pointer on.
    "assembly": 17,
    # Most branches of `settleEvenly` are checks that revert.
    "cyclomatic-complexity": 1,
    # The daily limit and its refill round down. The limit is a bound, not a balance.
    "divide-before-multiply": 2,
    # Calling `offerGuardian` with the zero address withdraws the offer, and nobody can accept from
    # that address.
    "missing-zero-check": 1,
    # `WITHDRAWAL_DELAY` keeps the name that programs know.
    "naming-convention": 1,
    # Deposits credit what has arrived. All functions that move USDC share a reentrancy guard in
    # transient storage, which Slither cannot model.
    "reentrancy-benign": 4,
    "reentrancy-no-eth": 4,
    # A withdrawal's delay also counts blocks. The other delays are a day or more.
    "timestamp": 34,
    # The fields are set before use, and the results are not needed.
    "uninitialized-local": 1,
    "unused-return": 4,
    # Slither sees each of the vault's two contracts alone, but they share storage. The first kind
    # is the only one of high severity.
    "uninitialized-state": 17,
    "constable-states": 23,
    "immutable-states": 1,
    "unused-state": 9,
}
"""How often each kind is found, and why it is accepted."""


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
