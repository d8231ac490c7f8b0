"""Upgrades a whole exchange of the last release under load, and switches it to the newest rules.

`python -m tests.released.whole_upgrade` starts the old version with its programs, and types the
commands of the changelog and docs/operate/upgrade.md, `--back` too, while clients of both
versions and an API key trade. An upgrade ends at its first broken promise, and the exit code is 1.
"""

import argparse
import sys
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Final

from tests.released.installed import BrokenError, Installed
from tests.released.release import upgraded_release
from tests.released.report import StepFailedError, StepReport
from tests.released.rolling import UnavailableError, runnable_sources
from tests.released.whole_upgrade import play, real

_UPGRADES: Final = {"real": real.run, "play": play.run}
_RATE: Final = 10
"""Old versions run in pure Python, and replay their log at each start. `rolling` has heavy load."""


def main() -> int:
    """Run the upgrades."""
    parser = argparse.ArgumentParser(
        prog="python -m tests.released.whole_upgrade", description=__doc__.partition("\n")[0]
    )
    parser.add_argument("--kind", choices=sorted(_UPGRADES))
    parser.add_argument("--rate", type=int, default=_RATE, help="orders a second")
    parser.add_argument("--keep", type=Path, help="a new folder that keeps data and logs")
    given = parser.parse_args()
    release = upgraded_release().name
    report = StepReport()
    with tempfile.TemporaryDirectory(prefix="upgrade-") as scratch:
        for kind in [given.kind] if given.kind else _UPGRADES:
            work = (given.keep or Path(scratch)).absolute() / f"{kind}-{release}"
            try:
                sources = runnable_sources(release, work / "sources")
            except UnavailableError as reason:
                report.skip(f"the upgrade from {release}", str(reason))
                continue
            print(f"A {kind} exchange of {release}:", flush=True)
            old, new = Installed(work / "old", sources), Installed(work / "new")
            with suppress(StepFailedError):
                try:
                    _UPGRADES[kind](old, new, work, given.rate, report)
                except BrokenError as error:
                    report.check("the commands between the checks work", str(error).splitlines)
    print(report)
    return 1 if report.broken else 0


if __name__ == "__main__":
    sys.exit(main())
