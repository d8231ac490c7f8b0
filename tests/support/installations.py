"""Virtual environments with a version of Quorumbook each, as its users have them.

Nothing is downloaded: they share the dependencies of the one that runs the tests.
"""

import sys
import sysconfig
import tomllib
import venv
from pathlib import Path
from typing import Final

from tests.support.paths import ROOT

_COMMAND: Final = """\
#!{python}
from quorumbook.cluster.__main__ import main
main()
"""


def install(folder: Path, sources: Path = ROOT) -> Path:
    """Make a virtual environment that runs `sources`; return the folder of its commands."""
    venv.create(folder, with_pip=False)
    packages = sysconfig.get_path("purelib", vars={"base": str(folder)})
    places = (sources, *(place for place in sys.path if place.endswith("-packages")))
    (Path(packages) / "release.pth").write_text("".join(f"{place}\n" for place in places))
    write_version(folder, sources)
    commands = folder / "bin"
    command = commands / "quorumbook"
    command.write_text(_COMMAND.format(python=commands / "python"))
    command.chmod(0o755)
    return commands


def write_version(folder: Path, sources: Path) -> None:
    """Make an environment report the version of `sources`, and not that of the shared packages."""
    version = tomllib.loads((sources / "pyproject.toml").read_text("utf-8"))["project"]["version"]
    about = Path(sysconfig.get_path("purelib", vars={"base": str(folder)}), "quorumbook.dist-info")
    about.mkdir(exist_ok=True)
    (about / "METADATA").write_text(f"Name: quorumbook\nVersion: {version}\n")
