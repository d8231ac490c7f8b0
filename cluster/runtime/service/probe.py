"""The one health check: asks a program whether it is ready."""

from http import HTTPStatus
from typing import Final

from quorumbook.cluster.runtime.local.status import TIMEOUT_SECONDS
from quorumbook.cluster.runtime.output.visible_text import visible
from quorumbook.config import Endpoint
from quorumbook.config.json_text import decode_json
from quorumbook.config.outgoing.blocking import fetch_internal

OK: Final = "ok"
STOPPED: Final = "stopped"
NO_ANSWER: Final = "no answer"
NO_CHAIN_YET: Final = "starting: the chain has not answered yet"
UNKNOWN: Final = "unknown: it was started without a health check"


def ask_health(address: Endpoint, path: str = "/readyz") -> str:
    """Return `ok`, or what is wrong with the program at an address."""
    try:
        answer = fetch_internal(*address, path, TIMEOUT_SECONDS)
    except OSError:
        return NO_ANSWER
    text = answer.content.decode(errors="replace").strip()
    try:  # A web process lists its checks, and is ready while some of them fail.
        said = decode_json(text)
        if failed := ", ".join(name for name, is_ok in said["checks"].items() if not is_ok):
            return visible(f"{said['status']}: {failed}")
        text = str(said["status"])
    except ValueError, LookupError, TypeError, AttributeError:
        pass
    return OK if answer.status == HTTPStatus.OK else visible(text or f"status {answer.status}")
