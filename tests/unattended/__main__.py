"""Launches a real exchange, and leaves it alone while ordinary things fail. It needs root."""

import argparse
import math
import shutil
import signal
import sys
import time
from pathlib import Path
from typing import Final

import pytest

from tests.unattended.events import EVENTS
from tests.unattended.running import Plan, Run
from tests.unattended.site import running_site

SKIPPED: Final = 77
"""The exit code if this computer lacks something that the run needs."""


def minutes(text: str) -> float:
    """Return them as seconds."""
    if not 0 < float(text) < math.inf:
        raise argparse.ArgumentTypeError("give a number of minutes above 0")
    return 60 * float(text)


def _options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        "python -m tests.unattended",
        description=__doc__,
        formatter_class=argparse.ArgumentDefaultsHelpFormatter,
    )
    add = parser.add_argument
    add("--minutes", type=minutes, default="60", help="of trading, after the launch")
    all_in_an_hour = f"{60 / len(EVENTS):.1f}"
    add("--interval", type=minutes, default=all_in_an_hour, help="minutes between two events")
    add("--events", nargs="*", choices=EVENTS, default=[*EVENTS], metavar="EVENT", help="in order")
    add("--patience", type=minutes, default="35", help="minutes for the last payments and alerts")
    add("--late-limit", type=int, default=1_000, help="USDC; see docs/operate/keys.md")
    add("--folder", type=Path, default=".soak", help="gets a folder with the report")
    return parser.parse_args()


def _tell(text: str) -> None:
    sys.stdout.write(f"{time.strftime('%X', time.gmtime())} {text}\n")
    sys.stdout.flush()


def main() -> int:
    """Return the exit code. Logs are kept unless the run passes."""
    options = _options()
    plan = Plan(options.minutes, options.interval, options.events, options.patience)
    folder = options.folder / time.strftime("unattended-%Y%m%d-%H%M%S", time.gmtime())
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    try:
        with running_site(folder / "logs") as site:
            _tell(f"the machines start. Report and logs will be in {folder}")
            site.has_leak = plan.must_judge_growth
            site.launch(site.install(options.late_limit), _tell)
            run = Run(site, plan, _tell)
            run.run(folder)
    except pytest.skip.Exception as lack:
        _tell(f"SKIPPED the unattended run: {lack}")
        return SKIPPED
    _tell(f"{folder}/report.txt:\n\n{(folder / 'report.txt').read_text()}")
    if any(run.record.failures()):
        return 1
    shutil.rmtree(folder / "logs")
    return 0


if __name__ == "__main__":
    sys.exit(main())
