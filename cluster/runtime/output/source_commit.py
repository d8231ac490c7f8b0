"""The commit of the running sources. `setup.py` runs this file, so it imports nothing of ours."""

import subprocess
from pathlib import Path
from typing import Final

UNKNOWN: Final = "unknown"

BUILT_FROM: Final = "quorumbook/commit.txt"
"""A wheel has its commit in this file."""

_SOURCES: Final = next(
    folder for folder in Path(__file__).resolve().parents if (folder / "quorumbook").is_dir()
)
_PATIENCE_SECONDS: Final = 10


def source_commit(sources: Path = _SOURCES) -> str:
    """Return the git commit of `sources`, with "+changes" if tracked files differ from it.

    "unknown" if they are neither a wheel's nor in a git work tree, or git is missing or fails.
    """
    if (sources / BUILT_FROM).is_file():
        return (sources / BUILT_FROM).read_text("ascii").strip()
    try:
        commit = _git(sources, "rev-parse", "HEAD")
        changed = _git(sources, "status", "--porcelain", "--untracked-files=no")
    except OSError, subprocess.SubprocessError:
        return UNKNOWN
    return commit[:12] + ("+changes" if changed else "")


def _git(sources: Path, *arguments: str) -> str:
    # An installed copy may be inside another repository, so only our own root counts.
    if not (sources / ".git").exists():
        raise FileNotFoundError(sources / ".git")
    # Whose files they are does not matter to git here: it is this code itself that runs from them.
    command = ["git", "-c", f"safe.directory={sources}", "-C", str(sources), *arguments]
    return subprocess.run(
        command, capture_output=True, text=True, check=True, timeout=_PATIENCE_SECONDS
    ).stdout.strip()
