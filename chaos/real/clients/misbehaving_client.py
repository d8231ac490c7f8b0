"""A misbehaving client, as a process: `misbehaving_client KIND HOST PORT KEYFILE`.

It goes on until it is killed, and prints how many of its connections were made at first.
"""

import socket
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Final, Protocol

from nacl.signing import SigningKey

from quorumbook.chaos.raw_login import CHALLENGE, answer_challenge
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_heartbeat, encode_query, encode_subscribe

SILENT: Final = "silent"
"""Keeps many connections open and never logs in on any."""
SLOW_READER: Final = "slow-reader"
"""Logs in, subscribes to everything and asks queries, but never reads."""
CROWD: Final = "crowd"
"""Logs in on as many connections as one key may have, and keeps them open."""

_CONNECTIONS: Final = 150
_READERS: Final = 8
CROWD_SIZE: Final = 900
_BEAT_SECONDS: Final = 5.0
_RECEIVE_BYTES: Final = 4_096
_HALF_A_FRAME: Final = b"\x40\x00\x00"
_QUERIES_AT_ONCE: Final = 100
_PAUSE_SECONDS: Final = 0.1
_SECONDS: Final = 1.0


class BadClient(Protocol):
    """One connection of a misbehaving client."""

    def misbehave(self) -> bool:
        """Go on; return whether the node still bears it."""


class Silent:
    """Connects, sends at most half a frame, and stays connected."""

    def __init__(self, address: tuple[str, int], number: int) -> None:
        """Connect. Raises OSError."""
        self._socket = socket.create_connection(address, _SECONDS)
        if number % 2:
            self._socket.send(_HALF_A_FRAME)
        self._socket.settimeout(0.0)

    def misbehave(self) -> bool:
        """Do nothing; return whether the node has closed the connection."""
        try:
            while self._socket.recv(_RECEIVE_BYTES):
                pass
        except BlockingIOError:
            return True
        except OSError:
            pass
        self._socket.close()
        return False


def _logged_in(address: tuple[str, int], key: SigningKey) -> socket.socket:
    """Return a connection that may read. Raises OSError."""
    made = socket.socket()
    made.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, _RECEIVE_BYTES)
    made.settimeout(_SECONDS)
    made.connect(address)
    challenge = made.recv(CHALLENGE.size, socket.MSG_WAITALL)
    if len(challenge) < CHALLENGE.size:
        raise ConnectionError("no challenge")
    made.send(answer_challenge(challenge, key, messages.READ))
    return made


class Member:
    """One of many idle clients: it only sends heartbeats."""

    def __init__(self, address: tuple[str, int], key: SigningKey) -> None:
        """Connect and log in. Raises OSError when the node does not accept it."""
        self._socket = _logged_in(address, key)
        head = self._socket.recv(_RECEIVE_BYTES)
        if int.from_bytes(head[4:6], "little") != messages.LOGIN_ACCEPTED:
            self._socket.close()
            raise ConnectionError("not accepted")
        self._socket.settimeout(0.0)
        self._beats_at = time.monotonic() + _BEAT_SECONDS

    def misbehave(self) -> bool:
        """Beat when it is time; return whether the node has closed the connection."""
        if time.monotonic() > self._beats_at:
            self._beats_at += _BEAT_SECONDS
            try:
                self._socket.send(encode_heartbeat())
            except OSError:
                self._socket.close()
                return False
        return True


class SlowReader:
    """Reads nothing after its login."""

    def __init__(self, address: tuple[str, int], key: SigningKey) -> None:
        """Connect, log in and subscribe. Raises OSError."""
        self._socket = _logged_in(address, key)
        for feed in (messages.MARKET_DATA, messages.VENUE):
            self._socket.send(encode_subscribe(feed, feed, 0, 0, 0, 0))
        self._socket.settimeout(0.0)

    def misbehave(self) -> bool:
        """Send more queries; return whether the node has closed the connection."""
        queries = b"".join(
            encode_query(number, messages.MARKETS, 0, 0, 0, 0, 0)
            for number in range(1, _QUERIES_AT_ONCE)
        )
        try:
            self._socket.send(queries)
        except BlockingIOError:
            return True
        except OSError:
            self._socket.close()
            return False
        return True


def _keep_connected(make: Callable[[int], BadClient], count: int) -> None:
    """Keep `count` such clients running; one that the node disconnects is replaced."""
    clients: list[BadClient] = []
    is_reported = False
    while True:
        clients = [client for client in clients if client.misbehave()]
        while len(clients) < count:
            try:
                clients.append(make(len(clients)))
            except OSError:
                break
        if not is_reported:
            sys.stdout.write(f"{len(clients)}\n")
            sys.stdout.flush()
            is_reported = True
        time.sleep(_PAUSE_SECONDS)


def main() -> None:
    """Be the client that the arguments describe."""
    kind, host, port, key_file = sys.argv[1:]
    address = (host, int(port))
    if kind == SILENT:
        _keep_connected(lambda number: Silent(address, number), _CONNECTIONS)
        return
    key = read_key(Path(key_file))
    if kind == CROWD:
        _keep_connected(lambda _number: Member(address, key), CROWD_SIZE)
    else:
        _keep_connected(lambda _number: SlowReader(address, key), _READERS)


if __name__ == "__main__":
    main()
