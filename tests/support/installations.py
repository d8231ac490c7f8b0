"""Virtual environments with a version of Quorumbook each, as its users have them.

Nothing is downloaded: they share the dependencies of the one that runs the tests.
"""

import sys
import sysconfig
import venv
from pathlib import Path
from typing import Final

from tests.support.paths import ROOT

_COMMAND: Final = """\
#!{python}
from {app} import main
main()
"""


def install(folder: Path, sources: Path = ROOT) -> Path:
    """Make a virtual environment that runs `sources`; return the folder of its commands."""
    venv.create(folder, with_pip=False)
    packages = sysconfig.get_path("purelib", vars={"base": str(folder)})
    places = (sources, *(place for place in sys.path if place.endswith("-packages")))
    (Path(packages) / "release.pth").write_text("".join(f"{place}\n" for place in places))
    commands = folder / "bin"
    app = "quorumbook.cluster.app" if (sources / "quorumbook").exists() else "cluster.app"
    command = commands / "quorumbook"
    command.write_text(_COMMAND.format(python=commands / "python", app=app))
    command.chmod(0o755)
    return commands
