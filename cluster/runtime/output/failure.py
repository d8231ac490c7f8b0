"""Error messages of the command line: one sentence, or one JSON object for scripts.

This module is loaded before all others, so it imports only what loads quickly.
"""

import json
import sys
from collections.abc import Sequence
from typing import Final

from quorumbook.cluster.runtime.output.visible_text import visible

FAILED: Final = 1
VOTE_COUNTED: Final = 3
"""The exit code of a command that waits for other operators."""
INTERRUPTED: Final = "interrupted"


class DeploymentError(Exception):
    """A cluster on this machine is not in the expected state; the message says what to do."""


class VotesMissingError(DeploymentError):
    """A vote was counted; the message says what the next person types."""

    def __init__(self, message: str, ids: Sequence[str]) -> None:
        """Keep the IDs of what waits. A procedure that the next person runs again has none."""
        super().__init__(message)
        self.ids: Final = tuple(ids)


def wants_json() -> bool:
    """Return whether the command line asks for JSON, even if the rest of it is wrong."""
    words = [word.lower() for word in sys.argv[1:]]
    return "--json" in words[: words.index("--") if "--" in words else None]


def report_failure(message: str, exit_code: int = FAILED, ids: Sequence[str] = ()) -> None:
    """Print why the program ends as the last line of stderr; stdout contains only results."""
    if wants_json():
        fields: dict[str, object] = {"error": message, "exit_code": exit_code}
        if exit_code == VOTE_COUNTED:
            fields |= {"id": next(iter(ids), None), "ids": list(ids)}
        text = json.dumps(fields)
    else:
        is_error = message != INTERRUPTED and exit_code != VOTE_COUNTED
        text = f"Error: {visible(message)}" if is_error else visible(message)
    print(text, file=sys.stderr)


def reason_of(error: Exception) -> str:
    """Return an exception's message, without the error number that Python adds."""
    if isinstance(error, OSError) and error.strerror:
        place = f": {str(error.filename)!r}" if error.filename else ""
        return f"{error.strerror}{place}"
    return str(error) or type(error).__name__
