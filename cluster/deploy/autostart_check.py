"""Runs the check of `autostart`. It must start also between `git pull` and `quorumbook upgrade`."""

import sys

from quorumbook.cluster.operations.deploy.autostart_check import main

if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
