"""Build the client alone; `sources.py` says which modules it has, pyproject.toml has the rest."""

import re
import sys
import tomllib
from pathlib import Path
from shutil import rmtree

from setuptools import setup
from setuptools.command.build_py import build_py

sys.path.insert(0, str(Path(__file__).resolve().parent))
from sources import SOURCES, copy_sources, file_of

NEEDED = {"blake3", "msgspec", "mypy_extensions", "pynacl"}
WALLET = {"btclib-secp256k1"}
KECCAK = "pycryptodome>=3.20"  # Unlike the nodes' safe-pysha3, it has wheels for Windows and macOS.
WEB = ["certifi", "httpx2>=2.18", "websockets>=15"]
"""The whole project has them through its extras. Python on macOS has no authorities of its own."""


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


def chosen(names: set[str], requirements: list[str]) -> list[str]:
    """Return the requirements of the whole project that are for `names`."""
    return [one for one in requirements if re.split(r"[^\w-]", one)[0] in names]


if not file_of("quorumbook.client"):
    sys.exit("quorumbook-client: build it in a whole checkout, whose sources it takes")
if "editable_wheel" in sys.argv:
    sys.exit("quorumbook-client: cannot be editable; use `pip install -e .` for the whole project")
project = tomllib.loads((SOURCES / "pyproject.toml").read_text("utf-8"))["project"]
setup(
    version=project["version"],
    packages=["quorumbook"],
    install_requires=[*chosen(NEEDED, project["dependencies"]), *WEB],
    extras_require={
        "wallet": [*chosen(WALLET, project["dependencies"]), KECCAK],
        "agent": project["optional-dependencies"]["agent"],
        "postgresql": project["optional-dependencies"]["postgresql"],
    },
    cmdclass={"build_py": BuildClient},
)
