"""Runs a command of `quorumbook`, and dies as by SIGKILL before its Nth effect.

An effect is a file that is replaced or deleted, or a program that is started or stopped.
Usage: python -m MODULE N WORDS...
"""

import os
import signal
import sys

from quorumbook.cluster.__main__ import main

left, own = int(sys.argv.pop(1)), os.getpid()


def count(event, arguments):
    global left  # noqa: PLW0603
    is_effect = event in {"os.rename", "os.remove", "os.truncate", "os.link"}
    is_effect |= event == "os.kill" and arguments[1] == signal.SIGTERM
    if is_effect and os.getpid() == own and "__pycache__" not in str(arguments[0]):
        left -= 1
        if left == 0:
            os.kill(own, signal.SIGKILL)


sys.addaudithook(count)
main()
