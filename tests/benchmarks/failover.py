"""How long nobody gets a reply after the leader is killed, and after it is suspended.

The nodes have a launch's settings, and get 400 signed commands a second. `TIMES=50` sets how often
each fault happens. It fails if a command is lost or executed twice.
"""

import subprocess
import sys

from tests.benchmarks.figures import setting


def main() -> int:
    """Let the chaos tests measure it."""
    words = ("quorumbook.chaos", "measure", "launch-failover", "--times", str(setting("TIMES", 50)))
    return subprocess.call([sys.executable, "-m", *words])
