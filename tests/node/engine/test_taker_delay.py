"""Waiting orders when timers are late, and in damaged snapshots."""

import pytest

from quorumbook.node.domain import records
from quorumbook.node.engine.snapshot.encoder import split_key
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.venue import restore
from tests.support.scenarios.transcript import Transcript


@pytest.fixture
def waiting() -> Transcript:
    """Return a venue in which an order of alice waits for a second."""
    transcript = Transcript()
    for line in (
        "venue: sweep_items_per_group 16",
        "alice opens a NET account with 100 USDC",
        "bob opens a NET account with 100 USDC",
        "market rain",
        "operator delays takers in rain by 1",
        "bob buys 5 NO @ 0.60",
        "alice buys 1 YES @ 0.40 may wait",
    ):
        transcript.play(line)
    return transcript


@pytest.mark.parametrize(
    ("time", "reason"), [("to close", "MARKET_CLOSED"), ("its game to start", "GAME_STARTED")]
)
def test_order_does_not_trade_while_its_markets_timer_is_late(
    waiting: Transcript, time: str, reason: str
) -> None:
    for number in range(16):
        waiting.play(f"market m{number}")
        waiting.play(f"operator schedules m{number} to close at 0.4")
    waiting.play(f"operator schedules rain {time} at 0.5")

    assert waiting.play("at 2 seconds") == f"alice cancelled 1 {reason}"


def test_idle_venue_asks_for_a_log_entry_at_the_end_of_the_wait(waiting: Transcript) -> None:
    venue = waiting.driver.venue
    due_ns = venue.next_due_ns
    assert 0 < due_ns - venue.stamp_ns <= 10**9
    waiting.play("operator schedules rain to close at 5")
    assert venue.next_due_ns == due_ns
    waiting.play("operator schedules rain to close at 0.5")
    assert 0 < venue.next_due_ns < due_ns


def test_snapshot_without_the_delay_of_a_waiting_order_is_refused(waiting: Transcript) -> None:
    pages = waiting.driver.checkpoint().values.items()
    kept = [page for page in pages if split_key(page[0])[0] != records.TAKER_DELAY]
    with pytest.raises(SnapshotError, match="waiting order"):
        restore(waiting.driver.genesis, kept)
