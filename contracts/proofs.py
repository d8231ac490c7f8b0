"""Halmos, in an environment of its own: it proves test/proofs for all values."""

import os
import re
import subprocess
from typing import Final

from quorumbook.contracts.toolchain import FOLDER, FORGE_FOLDER, ToolchainError, environment

_VERSION: Final = "halmos==0.3.3"
_OUT: Final = "out/proofs"
_STEPS_OF_LOOPS: Final = 18
"""More than any loop of the proofs takes. Halmos fails if it was too few."""
_VERDICT: Final = re.compile(r"\[(PASS|FAIL|ERROR|TIMEOUT)\]\S* (check_\w+)")


def prove() -> dict[str, str]:
    """Return the verdict on each property: PASS if it was proved."""
    tools = environment(".halmos", _VERSION)
    settings = {
        "PATH": f"{FORGE_FOLDER}:{tools}:{os.environ['PATH']}",
        "FOUNDRY_OUT": _OUT,
        "FOUNDRY_CACHE_PATH": f"{_OUT}/cache",
        "FOUNDRY_DENY": "never",
        "FOUNDRY_TEST": "test/proofs",
    }
    result = subprocess.run(
        [
            *(str(tools / "halmos"), "--root", ".", "--forge-build-out", _OUT),
            *("--match-contract", "^Proofs", "--loop", str(_STEPS_OF_LOOPS)),
        ],
        cwd=FOLDER,
        env={**os.environ, **settings},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    verdicts = {name: verdict for verdict, name in _VERDICT.findall(result.stdout)}
    if not verdicts:
        raise ToolchainError(f"halmos has proved nothing:\n{result.stdout[-2_000:]}")
    return verdicts
