"""Which kind of exchange the fixture `venue` gives the tests of a file."""

from pathlib import Path
from typing import Final

_REAL: Final = {
    "test_api",
    "test_batches",
    "test_document",
    "test_fast_path",
    "test_forkast",
    "test_history",
    "test_idempotency",
    "test_money",
    "test_order_lookups",
    "test_order_states",
    "test_polymarket_api",
    "test_polymarket_filters",
    "test_polymarket_streams",
    "test_public_positions",
    "test_request_input",
    "test_same_meaning",
    "test_shares",
    "test_stream_orders",
    "test_streams",
    "test_websocket_protocol",
}
"""The tests of orders and money. Most others let an operator act for an account, or need a wallet
that has approved nothing."""


def kind_for(file: Path) -> str:
    """Return `real` or `trial`."""
    return "real" if file.stem in _REAL else "trial"
