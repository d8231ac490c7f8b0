"""Install the project in every way that the docs show, and use each installation.

python -m tests.packaging [--python PYTHON] [--wheels FOLDER] [WAY...]

It takes minutes, and downloads dependencies. `--wheels dist` reuses the result of `make dist`.
QUORUMBOOK_PURE=1 leaves out what takes longest, the compilation.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
import tomllib
import zipfile
from collections.abc import Callable, Sequence
from pathlib import Path

from tests.support.cookbook import read_cookbook
from tests.support.paths import ROOT

COOKBOOK = Path(__file__).with_name("cookbook.py")
USERS_FILES = ("client", "cluster", "config", "node")


class Environment:
    """A fresh virtual environment, and a folder with files of the user's."""

    def __init__(self, folder: Path, python: str) -> None:
        """Make both."""
        self.folder = folder
        self.work = folder / "work"
        self.work.mkdir(parents=True)
        run([python, "-m", "venv", folder / "venv"])
        self.python = folder / "venv" / "bin" / "python"
        for name in USERS_FILES:
            text = f"raise ImportError('this {name}.py belongs to the user')\n"
            (self.work / f"{name}.py").write_text(text)

    def install(self, *what: str | Path) -> None:
        """Install packages with pip."""
        run([self.python, "-m", "pip", "install", "-q", "--disable-pip-version-check", *what])

    def command(self) -> Path:
        """Return the command that is installed."""
        return self.python.with_name("quorumbook")

    def run_cookbook(self, quorumbook: Path) -> None:
        """Run the cookbook beside the user's files, with a cluster that `quorumbook` starts."""
        program = self.work / "bot.py"
        program.write_bytes(COOKBOOK.read_bytes())
        page = self.work / "cookbook.md"
        page.write_text(read_cookbook(), "utf-8")
        run([self.python, program, page, quorumbook], self.work)


def run(command: Sequence[str | Path], folder: Path | None = None) -> None:
    """Run a command, which has to succeed."""
    subprocess.run(command, cwd=folder, check=True)


def copy_of_the_project(folder: Path) -> Path:
    """Return a repository with the files that are here, committed or not."""
    listed = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    names = subprocess.run(listed, cwd=ROOT, capture_output=True, check=True).stdout.split(b"\0")
    there = [name for name in names if name and os.path.lexists(ROOT / os.fsdecode(name))]
    packed = ["tar", "--null", "--files-from=-", "-cf", str(folder / "sources.tar")]
    subprocess.run(packed, cwd=ROOT, input=b"\0".join(there), check=True)
    copy = folder / "quorumbook"
    copy.mkdir()
    run(["tar", "-xf", folder / "sources.tar", "-C", copy])
    run(["git", "init", "-q"], copy)
    run(["git", "add", "--all"], copy)
    author = ["-c", "user.name=test", "-c", "user.email=test@localhost"]
    run(["git", *author, "commit", "-q", "--no-gpg-sign", "-m", "Try installations"], copy)
    return copy


def from_wheel(environment: Environment, project: Path) -> Path:
    """Install the wheel of `make dist`; it has no top-level package but `quorumbook`."""
    wheels = project / "dist"
    if not wheels.exists():
        run(["make", "dist", f"PYTHON={environment.python}"], project)
    run(["sha256sum", "--check", "--quiet", "SHA256SUMS"], wheels)
    # pip chooses the wheel that fits this Python.
    options = ("-q", "--no-index", "--no-deps", f"--find-links={wheels}")
    run([environment.python, "-m", "pip", "download", *options, "quorumbook"], environment.folder)
    (wheel,) = environment.folder.glob("*.whl")
    tops = {name.split("/")[0].split(".")[0] for name in zipfile.ZipFile(wheel).namelist()}
    others = {name for name in tops if not name.startswith("quorumbook")}
    assert not others, others
    environment.install(f"{wheel}[settlement,web]", "config")  # PyPI has a package of that name.
    return environment.command()


def from_git(environment: Environment, project: Path) -> Path:
    """Install from a repository."""
    environment.install(f"quorumbook[settlement,web] @ git+file://localhost{project}")
    return environment.command()


def editable(environment: Environment, project: Path) -> Path:
    """Install a checkout, whose changes take effect at once."""
    environment.install("-e", f"{project}[settlement]")
    return environment.command()


def from_checkout(environment: Environment, project: Path) -> Path:
    """Install only the dependencies, and run the checkout as it is."""
    about = tomllib.loads((project / "pyproject.toml").read_text())["project"]
    environment.install(*about["dependencies"], *about["optional-dependencies"]["settlement"])
    command = environment.command()
    command.write_text(f'#!/bin/sh\nexec {environment.python} -m quorumbook.cluster "$@"\n')
    command.chmod(0o755)
    (packages,) = environment.folder.glob("venv/lib/python3*/site-packages")
    (packages / "checkout.pth").write_text(f"{project}\n")  # As PYTHONPATH does it.
    return command


WAYS: dict[str, Callable[[Environment, Path], Path]] = {
    "wheel": from_wheel,
    "git": from_git,
    "editable": editable,
    "checkout": from_checkout,
}


def main() -> None:
    """Try the ways that are named, or all."""
    parser = argparse.ArgumentParser(prog="python -m tests.packaging", description=__doc__)
    parser.add_argument("--python", default=sys.executable)
    parser.add_argument("--wheels", type=Path, help="a folder that `make dist` has written")
    parser.add_argument("ways", nargs="*", metavar="WAY", help=f"{', '.join(WAYS)}; default: all")
    options = parser.parse_args()
    if unknown := set(options.ways) - set(WAYS):
        parser.error(f"there is no {unknown.pop()}; there are {', '.join(WAYS)}")
    with tempfile.TemporaryDirectory(prefix="quorumbook-install-") as name:
        folder = Path(name)
        project = copy_of_the_project(folder)
        if options.wheels:
            shutil.copytree(options.wheels, project / "dist")
        for way in options.ways or WAYS:
            began = time.monotonic()
            environment = Environment(folder / way, options.python)
            command = WAYS[way](environment, project)
            seconds = time.monotonic() - began
            demo = [str(command), "demo", "--once", "--json"]
            page = json.loads(subprocess.check_output(demo, cwd=environment.work))["page"]
            assert bool(page and page["answered"]) == (way in {"wheel", "git"}), page
            environment.run_cookbook(command)
            print(f"== {way}: installed in {seconds:.0f} s, demo and cookbook passed", flush=True)
            if way == "wheel":  # The client alone needs a cluster of another installation.
                client = Environment(folder / "client", options.python)
                (wheel,) = project.glob("dist/quorumbook_client-*.whl")
                client.install(f"{wheel}[wallet]")
                client.run_cookbook(command)
                print("== quorumbook-client: cookbook passed", flush=True)


if __name__ == "__main__":
    main()
