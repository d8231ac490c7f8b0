"""Third-party packages of PyPI and npm, in folders of their own."""

import os
import shutil
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import pytest

VARIABLE = "QUORUMBOOK_PUBLIC_CLIENTS"
needs_clients = pytest.mark.skipif(
    not os.environ.get(VARIABLE), reason=f"{VARIABLE} is not set; .ci/run sets it"
)


class Environment:
    """Runs programs whose packages may conflict with ours."""

    def __init__(
        self, folder: Path, packages: Sequence[str], interpreter: str | Path = sys.executable
    ) -> None:
        """Install the packages in a folder, unless they are there from the last time."""
        self.python = folder / "bin" / "python"
        installed = folder / "installed"
        wanted = "\n".join([sys.version, str(interpreter), *packages])
        if installed.exists() and installed.read_text() == wanted:
            return
        # Another interpreter brings its own pip: that of Debian 12 fails under Python 3.12.
        is_own = str(interpreter) == sys.executable
        _run(interpreter, "-m", "venv", "--clear", *(["--without-pip"] if is_own else []), folder)
        pip = (sys.executable if is_own else self.python, "-m", "pip")
        words = ("--python", self.python, "install", "-q", "--disable-pip-version-check")
        # Most of their modules are never imported.
        done = _run(*pip, *words, "--no-compile", *packages, check=False)
        if done.returncode:
            pytest.fail(f"cannot install {', '.join(packages)}: {done.stderr.strip()[-300:]}")
        installed.write_text(wanted)

    def run(self, program: str | Path, *arguments: object, folder: Path | None = None) -> str:
        """Run a file, or the text of a program, and return what it prints."""
        source = [program] if isinstance(program, Path) else ["-c", program]
        done = _run(self.python, *source, *arguments, check=False, folder=folder)
        assert done.returncode == 0, done.stdout[-3_000:] + done.stderr[-3_000:]
        return done.stdout


class NodePackages:
    """Runs JavaScript programs, which can connect only to this machine."""

    def __init__(self, folder: Path, packages: Sequence[str]) -> None:
        """Install the packages in a folder, unless they are there from the last time."""
        if shutil.which("npm") is None:
            pytest.skip("npm is not installed")
        self.folder = folder
        installed, wanted = folder / "installed", "\n".join(packages)
        if installed.exists() and installed.read_text() == wanted:
            return
        words = ("install", "--no-audit", "--ignore-scripts", "--prefix", folder)
        done = _run("npm", *words, *packages, check=False)
        if done.returncode:
            pytest.fail(f"cannot install {', '.join(packages)}: {done.stderr.strip()[-300:]}")
        installed.write_text(wanted)

    def run(self, program: str, *arguments: object, folder: Path | None = None) -> str:
        """Run the text of a program, and return what it prints."""
        file = self.folder / "program.mjs"  # Beside the packages, or it would not find them.
        file.write_text(program)
        options = ("--import", Path(__file__).parent / "only_local.mjs")
        done = _run("timeout", 300, "node", *options, file, *arguments, check=False, folder=folder)
        assert done.returncode == 0, done.stdout[-3_000:] + done.stderr[-3_000:]
        return done.stdout


def find_interpreter(*versions: str) -> Path | None:
    """Return Python of one of these versions: on the path, or one that pyenv keeps."""
    root = Path(os.environ.get("PYENV_ROOT", Path.home() / ".pyenv")) / "versions"
    for version in versions:
        kept = sorted(root.glob(f"{version}.*/bin/python{version}"))
        for found in (shutil.which(f"python{version}"), *kept):
            if found and _run(found, "-c", "import ensurepip", check=False).returncode == 0:
                return Path(found)
    return None


def _run(
    *words: object, check: bool = True, folder: Path | None = None
) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [str(one) for one in words],
        capture_output=True,
        text=True,
        check=check,
        cwd=folder,
        env={name: value for name, value in os.environ.items() if name != "PYTHONPATH"},
    )
