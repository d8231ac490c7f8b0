"""A node that notes when an order passes: `python -m tests.benchmarks.marked_node FILE OPTION...`.

Takes the options of `python -m quorumbook.node`. When it is stopped, FILE gets a JSON list a line:
what happened, the log index that it was about (0 where none is known yet), the peer (0 for none),
and when, in nanoseconds of the clock that all processes of a machine share.
"""

import json
import sys
from collections.abc import Callable
from pathlib import Path
from time import monotonic_ns
from typing import Any

from quorumbook.node.__main__ import main
from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.consensus.peers.peer_messages import Append, Appended
from quorumbook.node.consensus.peers.peer_transport import PeerTransport
from quorumbook.node.consensus.raft.raft_core import RaftCore
from quorumbook.node.consensus.replica import Replica
from quorumbook.node.gateway.connection import Connection

Mark = tuple[str, int, int, int]
marks: list[Mark] = []


def _note(name: str, index: int = 0, peer: int = 0) -> None:
    marks.append((name, index, peer, monotonic_ns()))


def _index_of(message: object) -> int:
    """Return the last log index that a message brings or acknowledges; 0 for any other."""
    if type(message) is Append and message.entries:
        return message.entries[-1][1]
    return message.next_index - 1 if type(message) is Appended and message.accepted else 0


def _wrap(
    owner: type,
    name: str,
    before: Callable[..., None] = lambda *_: None,
    after: Callable[..., None] = lambda *_: None,
) -> None:
    """Call `before` with the arguments of a method, and `after` with its result and them."""
    method = getattr(owner, name)

    def marked(*arguments: Any, **options: Any) -> Any:
        before(*arguments)
        result = method(*arguments, **options)
        after(result, *arguments)
        return result

    setattr(owner, name, marked)


def mark_methods() -> None:
    """Wrap the methods on an order's path, so that they record timestamps.

    A send is timed at its call, since the receiver may have the data before the call returns.
    """
    _wrap(Connection, "data_received", lambda *_: _note("received"))
    _wrap(Connection, "send", lambda *_: _note("replying"))
    _wrap(RaftCore, "propose", after=lambda index, *_: _note("proposed", index))
    _wrap(
        PeerTransport,
        "send",
        lambda _self, peer, message: _note("sending", _index_of(message), peer),
    )
    _wrap(
        Replica,
        "message_received",
        lambda _self, peer, message: _note("heard", _index_of(message), peer),
    )
    _wrap(
        Journal,
        "begin_flush",
        after=lambda flush, *_: _note("flushing", flush.last_index) if flush else None,
    )
    _wrap(
        Replica,
        "_flushed",
        # In place of the peer: how long the disk took.
        lambda _self, flush, took_ns: _note("flushed", flush.last_index, took_ns),
    )
    _wrap(Replica, "_apply", lambda _self, index, *_: _note("applying", index))


if __name__ == "__main__":
    mark_methods()
    code = main(sys.argv[2:])
    Path(sys.argv[1]).write_text("".join(f"{json.dumps(mark)}\n" for mark in marks))
    sys.exit(code)
