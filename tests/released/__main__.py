"""Checks what released versions promise: `python -m tests.released [PART...]`.

Parts are `names`, `data`, `web`, `postgresql`, `exchange`, `kinds`, `programs`, `vault`, `way_out`
and `rolling`. The exit code is 1 if a promise is broken.
`python -m tests.released.adding NAME` adds the files of a new release.
"""

import argparse
import sys
import tempfile
import time
from pathlib import Path

from tests.released.checks import Checks
from tests.released.installed import Installed
from tests.released.release import Release, releases, upgraded_release
from tests.support.suites import is_expected_skip

PARTS = (
    "names",
    "data",
    "web",
    "postgresql",
    "exchange",
    "kinds",
    "programs",
    "vault",
    "way_out",
    "rolling",
)


def _applies(part: str, release: Release) -> bool:
    """Data must open for ever. Programs and running clusters must only survive one upgrade."""
    if part == "rolling":
        return release.name == upgraded_release().name
    return release.has_programs or part not in {"names", "programs"}


def check(release: Release, parts: list[str], *, strict_skips: bool = False) -> bool:
    """Check some parts of what a release promises; return whether everything is kept."""
    began = time.monotonic()
    with tempfile.TemporaryDirectory(prefix="released-") as scratch:
        work = Path(scratch)
        checks = Checks(release, Installed(work / "installed"), work)
        for part in parts:
            if _applies(part, release):
                getattr(checks, part)()
    print(f"{release.name}: {checks.report}, in {time.monotonic() - began:.0f} s")
    unexpected = [one for one in checks.report.skips if strict_skips and not is_expected_skip(one)]
    for reason in unexpected:
        print(f"FAILED {release.name} - unexpected skip: {reason}")
    return not checks.report.broken and not unexpected


def main() -> int:
    """Check all releases, or one."""
    parser = argparse.ArgumentParser(prog="python -m tests.released", description=__doc__)
    parser.add_argument("parts", nargs="*", metavar="PART", help=", ".join(PARTS))
    parser.add_argument("--release", help="the name of one release; all by default")
    text = "fail after a skip whose reason is not under `expected_skips` in tests/suites.toml"
    parser.add_argument("--strict-skips", action="store_true", help=text)
    given = parser.parse_args()
    unknown = set(given.parts) - set(PARTS)
    if unknown:
        parser.error(f"there is no part {', '.join(sorted(unknown))}; there are {', '.join(PARTS)}")
    chosen = [one for one in releases() if given.release in {None, one.name}]
    if not chosen:
        parser.error(f"there is no release {given.release}")
    parts = given.parts or list(PARTS)
    kept = [check(release, parts, strict_skips=given.strict_skips) for release in chosen]
    return 0 if all(kept) else 1


if __name__ == "__main__":
    sys.exit(main())
