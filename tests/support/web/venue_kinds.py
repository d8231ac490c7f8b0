"""Which kind of exchange the fixture `venue` gives the tests of a file."""

from pathlib import Path
from typing import Final

import pytest

on_trial: Final = pytest.mark.parametrize("venue", ["trial"], indirect=True)
"""For one test in the files below."""
_REAL: Final = {
    "test_api",
    "test_batches",
    "test_document",
    "test_embeds",
    "test_fast_path",
    "test_forkast",
    "test_history",
    "test_idempotency",
    "test_joined_orders",
    "test_money",
    "test_order_lookups",
    "test_order_states",
    "test_ordered_commands",
    "test_own_account",
    "test_polymarket_api",
    "test_polymarket_bots",
    "test_public_positions",
    "test_python_client",
    "test_quoting",
    "test_request_input",
    "test_stream_orders",
    "test_streams",
    "test_support",
    "test_websocket_protocol",
}
"""The tests of orders and money. Most others let an operator act for an account, or need a wallet
that has approved nothing."""


def kind_for(file: Path) -> str:
    """Return `real` or `trial`."""
    return "real" if file.stem in _REAL else "trial"


def kind_of(test: pytest.Item) -> str:
    """Return the same for one test."""
    return "trial" if on_trial.mark in test.own_markers else kind_for(test.path)
