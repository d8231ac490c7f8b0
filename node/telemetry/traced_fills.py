"""Adds the fills of traced orders to their traces, each with a link to its batch."""

from collections import OrderedDict
from collections.abc import Iterator
from struct import Struct
from typing import TYPE_CHECKING, Final

from blake3 import blake3

from quorumbook.node.domain import events as layout
from quorumbook.node.domain.vault_events import BATCH_CUT, BATCH_CUT_SIZE
from quorumbook.node.protocol.fields import field_i32, field_i64
from quorumbook.node.telemetry.otlp import INTERNAL, SPAN_ID_SIZE, TRACE_ID_SIZE, Link, Span

if TYPE_CHECKING:
    from quorumbook.node.engine.venue import Venue
    from quorumbook.node.environment import Environment

ORDERS_KEPT: Final = 10_000
FILLS_OF_AN_ORDER: Final = 20
_EVENT_START: Final = Struct("<ihxxq")
"""An event's length, type and log index."""


def span_of_batch(chain_id: int, vault: bytes, sequence: int) -> Link:
    """Return the IDs of a batch's span. Nodes and settlers each compute the same ones."""
    ids = blake3(b"batch %d %d %b" % (chain_id, sequence, vault)).digest()
    return Link(ids[:TRACE_ID_SIZE], ids[-SPAN_ID_SIZE:])


class TracedFills:
    """Remembers the newest traced orders, because one that rests may fill many batches later."""

    def __init__(self, surroundings: Environment) -> None:
        """Start without orders."""
        self._surroundings = surroundings
        self._orders: OrderedDict[int, tuple[Link, int]] = OrderedDict()
        """By order ID: the span that placed it, and how many more fills get a span."""

    def add(self, order_id: int, command: Link) -> None:
        """Follow an order."""
        self._orders[order_id] = command, FILLS_OF_AN_ORDER
        if len(self._orders) > ORDERS_KEPT:
            self._orders.popitem(last=False)

    def spans(self, venue: Venue) -> Iterator[Span]:
        """Yield a span for each fill of a traced order in the last log entry."""
        if not self._orders:
            return
        # A search for bytes is much faster than a walk through all events.
        events = venue.events
        start = _EVENT_START.pack(layout.FILLED_SIZE, layout.ORDER_FILLED, venue.log_index)
        at = events.find(start)
        while 0 <= at <= len(events) - layout.FILLED_SIZE:
            order_id = field_i64(events, at + layout.ORDER_ID)
            if order_id in self._orders:
                command, left = self._orders.pop(order_id)
                if left > 1 and field_i64(events, at + layout.FILLED_LEAVES):
                    self._orders[order_id] = command, left - 1
                yield self._span(venue, at, command)
            at = events.find(start, at + layout.FILLED_SIZE)

    def _span(self, venue: Venue, at: int, command: Link) -> Span:
        events, vault, links = venue.events, venue.state.vault, []
        attributes: dict[str, str | int] = {
            "quorumbook.order": str(field_i64(events, at + layout.ORDER_ID)),
            "quorumbook.fill": str(field_i64(events, at + layout.FILLED_FILL_ID)),
            "quorumbook.account": field_i32(events, at + layout.EVENT_STREAM),
            "quorumbook.market": field_i32(events, at + layout.ORDER_MARKET),
            "quorumbook.log_index": venue.log_index,
        }
        if vault is not None:
            cut = _EVENT_START.pack(BATCH_CUT_SIZE, BATCH_CUT, venue.log_index)
            attributes["quorumbook.batch"] = batch = vault.sequence + 1 - events.count(cut, at)
            links.append(span_of_batch(vault.chain_id, vault.address, batch))
        ids = command.trace_id, self._surroundings.random_bytes(SPAN_ID_SIZE), command.span_id
        now_ns = self._surroundings.wall_ns()
        return Span(*ids, "fill", INTERNAL, now_ns, now_ns, attributes, links)
