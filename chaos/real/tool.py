"""Runs system tools and reports their failures."""

import subprocess
from typing import Final

_SECONDS: Final = 20.0


class ToolFailedError(Exception):
    """A system tool failed; the message has its output."""


def run_tool(*words: str, given: str = "") -> str:
    """Run a system tool and return its output. Raises ToolFailedError."""
    try:
        result = subprocess.run(
            words, input=given, capture_output=True, text=True, check=False, timeout=_SECONDS
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        raise ToolFailedError(f"{' '.join(words)}: {error}") from error
    if result.returncode != 0:
        reason = result.stderr.strip() or f"code {result.returncode}"
        raise ToolFailedError(f"{' '.join(words)}: {reason}")
    return result.stdout
