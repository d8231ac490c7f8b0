"""Build the client alone; `client_package/sources.py` says what it has and requires."""

import sys
import tomllib
from pathlib import Path
from shutil import rmtree

from setuptools import setup
from setuptools.command.build_py import build_py

SHARED = Path(__file__).resolve().parents[1] / "cluster/runtime/client_package"
if not SHARED.is_dir():
    sys.exit("quorumbook-client: build it in a whole checkout, whose sources it takes")
sys.path.insert(0, str(SHARED))
from sources import SOURCES, copy_sources, requirements  # noqa: E402


class BuildClient(build_py):
    """Copy the sources from the checkout around this folder."""

    def run(self) -> None:
        """Fill the folder from which the wheel is made."""
        target = Path(self.build_lib)
        rmtree(target, ignore_errors=True)  # An earlier build may have had other modules.
        copy_sources(target)

    def get_source_files(self) -> list[str]:
        """Return none: an archive of this folder alone could not be built."""
        return []


if "editable_wheel" in sys.argv:
    sys.exit("quorumbook-client: cannot be editable; use `pip install -e .` for the whole project")
project = tomllib.loads((SOURCES / "pyproject.toml").read_text("utf-8"))["project"]
needed, extras = requirements(project["dependencies"], project["optional-dependencies"])
setup(
    version=project["version"],
    packages=["quorumbook"],
    install_requires=needed,
    extras_require=extras,
    cmdclass={"build_py": BuildClient},
)
