"""A node of the model: `model_node.py ROUND_TRIP_MS REPLIES_FILE NUMBER OPTION...`.

Node 1 is to lead. It delays its messages by the round trip, and notes when replies leave. Node 2
sleeps for each signature, as if another processor verified it. Node 3 verifies nothing, and gets
its entries in batches, so that it hardly needs a core. With `CORES=shared`, both are ordinary
followers.

It runs with the build that is measured, so it uses only what release 0.7 has.
"""

import asyncio
import os
import runpy
import signal
import sys
import time
from array import array
from collections import deque
from pathlib import Path
from typing import Any, Final

from quorumbook.node._compiled import use_compiled_consensus

VERIFICATION_SECONDS: Final = 0.000_115
BATCH_SECONDS: Final = 0.025
ARE_CORES_SHARED: Final = os.environ.get("CORES") == "shared"
SPARE_NODE: Final = 0 if ARE_CORES_SHARED else 3


def delay_messages(seconds: float) -> None:
    """Hold each message for so long, and join those to the spare node."""
    # The compiled form must be chosen before any module of the node is loaded.
    from quorumbook.node.consensus.peers.peer_messages import Append  # noqa: PLC0415
    from quorumbook.node.consensus.peers.peer_transport import PeerConnection  # noqa: PLC0415

    send = PeerConnection.send
    held: deque[tuple[PeerConnection, Any]] = deque()
    batch: list[tuple[PeerConnection, Any]] = []

    def send_oldest() -> None:
        send(*held.popleft())

    def send_batch() -> None:
        for waiting in batch:
            send(*waiting)
        batch.clear()

    def send_later(connection: PeerConnection, message: Any) -> None:
        if connection.peer != SPARE_NODE:
            held.append((connection, message))
            asyncio.get_running_loop().call_later(seconds, send_oldest)
            return
        if not batch:
            asyncio.get_running_loop().call_later(BATCH_SECONDS, send_batch)
        elif type(message) is type(last := batch[-1][1]) is Append and last[:2] == message[:2]:
            batch.pop()
            entries = last.entries + message.entries
            message = Append(*last[:4], message.commit, message.stamp_ns, entries)
        batch.append((connection, message))

    PeerConnection.send = send_later  # type: ignore[assignment]


def note_replies(file: Path) -> None:
    """Keep the session, newest sequence and time of each reply. SIGUSR2 moves them to `file`."""
    from quorumbook.node.gateway.connection import Connection  # noqa: PLC0415 - as above

    take_replies, noted = Connection.take_replies, array("q")

    def take_and_note(connection: Connection, frames: bytes, newest: int) -> None:
        noted.extend((connection.session, newest, time.monotonic_ns()))
        take_replies(connection, frames, newest)

    def save(*_signal: object) -> None:
        file.with_suffix(".part").write_bytes(noted.tobytes())
        file.with_suffix(".part").replace(file)
        del noted[:]

    Connection.take_replies = take_and_note  # type: ignore[assignment]
    signal.signal(signal.SIGUSR2, save)


def verify_elsewhere(seconds: float) -> None:
    """Accept each signature of a log entry after a sleep."""
    from quorumbook.node.protocol import signature_cases, signatures  # noqa: PLC0415 - as above

    def accept(_signed: bytes, _key: bytes) -> None:
        if seconds:
            time.sleep(seconds)

    signature_cases.misjudged_cases = list
    signatures.crypto_sign_open = accept  # type: ignore[assignment,attr-defined]


if __name__ == "__main__":
    use_compiled_consensus()
    round_trip_ms, replies, number = (sys.argv.pop(1) for _ in range(3))
    if number == "1":
        if float(round_trip_ms) or not ARE_CORES_SHARED:
            delay_messages(float(round_trip_ms) / 1e3)
        note_replies(Path(replies))
    elif not ARE_CORES_SHARED:
        verify_elsewhere(0 if int(number) == SPARE_NODE else VERIFICATION_SECONDS)
    runpy.run_module("quorumbook.node", run_name="__main__")
