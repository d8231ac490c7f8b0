"""Describes events that were missing from a stream."""

from typing import NamedTuple


class StreamGap(NamedTuple):
    """Events that did not arrive, although later ones or a heartbeat show that they exist.

    The client has requested them again. `feed` is a number of `node.protocol.messages`. If `stream`
    is 0, all accounts or markets, the sequence numbers count the events of all of them.
    """

    feed: int
    stream: int
    last_sequence: int
    """Of what had come without a gap."""
    newest_sequence: int
    """Of what there is."""
