"""A market's whole depth, for somebody who begins to follow what changes it."""

from typing import Final

from quorumbook.node.domain.records import LEVEL_SIZE
from quorumbook.node.gateway.feeds.initial_book import InitialBook
from quorumbook.node.protocol.encoding import encode_depth_levels

LEVELS_PER_FRAME: Final = 4_000


class InitialDepth(InitialBook):
    """Sends the depth of a market after the confirmation, in as few frames as possible.

    It is sent again if the client reads too slowly for the changes, which are then skipped.
    """

    def go_live(self) -> None:
        """Send the book's changes from the next group on, as long as the client keeps up."""
        self._feeds.go_live(self._connection, self._key, self._skip)

    def _skip(self) -> None:
        self._feeds.restart_stream(self._connection, self._key, self)

    def _send(self) -> int:
        wanted, view = self._wanted, self._feeds.view
        depth = view.depth(wanted.stream)
        # `write` has checked that the market exists.
        assert depth is not None
        self._feeds.announce(self._connection, wanted, view.log_index, depth.stream_sequence)
        size = LEVELS_PER_FRAME * LEVEL_SIZE
        start = 0
        more = True
        while more:
            levels = depth.levels[start : start + size]
            start += size
            more = start < len(depth.levels)
            frame = encode_depth_levels(
                wanted.request, wanted.stream, more, view.log_index, depth.stream_sequence, levels
            )
            self._connection.send(frame)
        return len(depth.levels)
