"""Upgrades a whole exchange of each release under load, and switches it to the newest rules.

`python -m tests.released.whole_upgrade` starts the old version with its programs, and types the
commands of the changelog and docs/exchange/upgrades.md, `--back` too, while clients of both
versions and an API key trade. An upgrade ends at its first broken promise, and the exit code is 1.
"""

import argparse
import sys
import tempfile
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Final

from tests.released.installed import BrokenError, Installed
from tests.released.report import StepFailedError, StepReport
from tests.released.rolling import UnavailableError, runnable_sources
from tests.released.whole_upgrade import from_0_2, from_0_3, play, real
from tests.released.whole_upgrade.versions import VERSION_0_4, VERSION_0_5, VERSION_0_6, VERSION_0_7

_UPGRADES: Final = (
    (VERSION_0_7.commit, "real", partial(real.run, VERSION_0_7)),
    (VERSION_0_7.commit, "play", partial(play.run, VERSION_0_7)),
    (VERSION_0_6.commit, "real", partial(real.run, VERSION_0_6)),
    (VERSION_0_6.commit, "play", partial(play.run, VERSION_0_6)),
    (VERSION_0_5.commit, "real", partial(real.run, VERSION_0_5)),
    (VERSION_0_5.commit, "play", partial(play.run, VERSION_0_5)),
    (VERSION_0_4.commit, "real", partial(real.run, VERSION_0_4)),
    (VERSION_0_4.commit, "play", partial(play.run, VERSION_0_4)),
    ("4a616d81", "protected", from_0_3.run),
    ("12dd9f1", "trial", from_0_2.run),
)
_RATE: Final = 10
"""Old versions run in pure Python, and replay their log at each start. `rolling` has heavy load."""


def main() -> int:
    """Run the upgrades."""
    parser = argparse.ArgumentParser(
        prog="python -m tests.released.whole_upgrade", description=__doc__.partition("\n")[0]
    )
    parser.add_argument("--release", choices=sorted({one[0] for one in _UPGRADES}))
    parser.add_argument("--kind", choices=sorted({one[1] for one in _UPGRADES}))
    parser.add_argument("--rate", type=int, default=_RATE, help="orders a second")
    parser.add_argument("--keep", type=Path, help="a new folder that keeps data and logs")
    given = parser.parse_args()
    chosen = [
        (release, kind, run)
        for release, kind, run in _UPGRADES
        if given.release in {None, release} and given.kind in {None, kind}
    ]
    if not chosen:
        parser.error(f"there is no upgrade of a {given.kind} exchange from {given.release}")
    report = StepReport()
    with tempfile.TemporaryDirectory(prefix="upgrade-") as scratch:
        for release, kind, run in chosen:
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
                    run(old, new, work, given.rate, report)
                except BrokenError as error:
                    report.check("the commands between the checks work", str(error).splitlines)
    print(report)
    return 1 if report.broken else 0


if __name__ == "__main__":
    sys.exit(main())
