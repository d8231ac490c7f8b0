"""The client refuses frames that a node never sends."""

import struct

import pytest

from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_logout
from quorumbook.node.protocol.stream import NodeStream


@pytest.mark.parametrize("kind", [messages.LOGIN, messages.SUBSCRIBE, messages.QUERY])
@pytest.mark.parametrize("length", [-1, 0, 8, 40, 120])
def test_node_stream_refuses_client_message_types_at_any_length(kind: int, length: int) -> None:
    """Regression: a length of -1 was once accepted."""
    one = NodeStream()
    one.feed(encode_logout() + struct.pack("<ihh", length, kind, 0) + bytes(200))

    assert (one.messages, one.failed) == ([encode_logout()], True)


def test_node_stream_refuses_an_event_whose_size_is_not_a_multiple_of_eight() -> None:
    """The router copies events eight bytes at a time."""
    for length in range(41, 48):
        one = NodeStream()
        one.feed(struct.pack("<ihh", length, 192, 0) + bytes(60))
        assert (one.events, one.failed) == (b"", True)
