"""A receiver's secrets, and the headers that the Standard Webhooks specification asks for.

All secrets follow from one key. So a server's safe has those of receivers that were added later.
"""

import hmac
from base64 import b64decode, b64encode
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from quorumbook.cluster.services.webhooks.settings import KEY
from quorumbook.config.key_files import read_key

_PREFIX: Final = "whsec_"


def read_secrets(data: Path, receiver: str, version: int) -> list[str]:
    """Return a receiver's secret of that version, and any previous one. Raises KeyReadError."""
    key = read_key(data / KEY, "refuse")
    labels = (f"receiver {receiver} {number}" for number in (version, version - 1) if number)
    digests = (hmac.digest(key, label.encode(), "sha256") for label in labels)
    return [_PREFIX + b64encode(digest).decode() for digest in digests]


def signed_headers(keys: Sequence[str], event_id: str, body: bytes, now: int) -> dict[str, str]:
    """Return the headers of one attempt, whose time `now` is in seconds."""
    content = f"{event_id}.{now}.".encode() + body
    digests = [hmac.digest(b64decode(key.removeprefix(_PREFIX)), content, "sha256") for key in keys]
    return {
        "content-type": "application/json",
        "webhook-id": event_id,
        "webhook-timestamp": str(now),
        "webhook-signature": " ".join(f"v1,{b64encode(digest).decode()}" for digest in digests),
    }
