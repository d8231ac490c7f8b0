"""Gives the reference exchange's processes the priorities of their systemd units.

Only benchmarks do this. Beside other tests, programs with a low priority would starve.
"""

import os
import re
import time
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

from quorumbook.cluster.operations.deploy.programs import PROGRAMS
from tests.support.reference.exchange import ReferenceExchange


def set_priorities(exchange: ReferenceExchange, programs: Collection[str] = ()) -> None:
    """Keep the differences between the units' `Nice`, by default for all programs.

    Only root could raise a priority.
    """
    found = {one.name: re.search(r"(?m)^Nice=(.+)", one.unit or "") for one in PROGRAMS}
    nice = {name: int(line[1]) for name, line in found.items() if line}
    shift = os.getpriority(os.PRIO_PROCESS, 0) - min(nice.values())
    for name, processes in exchange.process_ids().items():
        for process in processes if name in programs or not programs else ():
            _lower(process, min(19, nice.get(name, 0) + shift))


def _lower_session(leader: int, nice: int) -> None:
    """With autogroups, Linux first divides the time among sessions, whatever their threads have."""
    while True:
        try:
            with suppress(FileNotFoundError):  # This kernel has none.
                Path(f"/proc/{leader}/autogroup").write_text(str(nice))
        except BlockingIOError:  # Only root may change more than ten a second.
            time.sleep(0.1)
        else:
            return


def _lower(process: int, nice: int) -> None:
    """On Linux, each thread has its own priority."""
    with suppress(FileNotFoundError, ProcessLookupError):  # A child may have just ended.
        if nice and os.getsid(process) == process:
            _lower_session(process, nice)
        for task in Path(f"/proc/{process}/task").iterdir():
            if os.getpriority(os.PRIO_PROCESS, int(task.name)) < nice:
                os.setpriority(os.PRIO_PROCESS, int(task.name), nice)
            for child in (task / "children").read_text().split():
                _lower(int(child), nice)
