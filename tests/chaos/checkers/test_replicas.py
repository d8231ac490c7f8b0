"""The checks of event streams and of conservation."""

import random
from collections.abc import Iterable

import pytest

from quorumbook.chaos.checkers.conservation import check_state
from quorumbook.chaos.checkers.finding import CONSERVED, GAPLESS, Findings
from quorumbook.chaos.checkers.gaplessness import StreamCheck
from quorumbook.chaos.checkers.log_event import LogEvent, events_of
from quorumbook.chaos.checkers.log_replay import LogReplay
from quorumbook.node.domain.records import ACCOUNT, TREASURY
from quorumbook.node.protocol.messages import MARKET_DATA
from tests.support.chaos.checked_history import busy_run
from tests.support.node.data_directories import GENESIS

LOG = busy_run(40)[1]


def published() -> list[bytes]:
    """Return the events of each group of the log."""
    replay = LogReplay(GENESIS)
    return [replay.apply(index, group)[1] for index, group in LOG]


EVENTS = published()


def market_events() -> list[LogEvent]:
    """Return the events of market 1, all of them."""
    every = [event for events in EVENTS for event in events_of(events)]
    return [event for event in every if (event.feed, event.stream) == (MARKET_DATA, 1)]


def followed(events: Iterable[LogEvent], *, from_start: bool = True) -> Findings:
    """Return what is wrong with the streams of `events`."""
    check = StreamCheck(from_start=from_start)
    for event in events:
        check.take(event)
    return check.findings


def test_event_streams_of_a_correct_log_have_no_gaps() -> None:
    whole = followed(event for events in EVENTS for event in events_of(events))
    rest = [event for events in EVENTS[20:] for event in events_of(events)]

    assert whole.ok
    assert whole.counts["events followed"] > 300
    assert followed(rest, from_start=False).ok
    assert not followed(rest).ok


@pytest.mark.parametrize("seed", range(5))
def test_missing_repeated_or_reordered_event_is_detected(seed: int) -> None:
    market = market_events()
    at = random.Random(seed).randrange(1, len(market) - 2)
    for wrong in (
        market[:at] + market[at + 1 :],
        [*market[:at], market[at], *market[at:]],
        [*market[:at], market[at + 1], market[at], *market[at + 2 :]],
    ):
        assert GAPLESS in followed(wrong).found


def state_pages() -> dict[bytes, bytes]:
    """Return the pages of the state after the log."""
    replay = LogReplay(GENESIS)
    for index, group in LOG:
        replay.apply(index, group)
    replay.audit.digests()
    return dict(replay.audit.canonical_pages())


def test_correct_state_passes_the_conservation_check() -> None:
    findings = Findings()
    check_state(sorted(state_pages().items()), "node 1", findings)

    assert findings.ok
    assert findings.counts["states conserved"] == 1
    assert findings.counts["accounts in them"] == 8
    assert findings.counts["orders in them"] > 0


@pytest.mark.parametrize(("kind", "offset"), [(TREASURY, 0), (TREASURY, 8), (ACCOUNT, 40)])
def test_surplus_of_one_micro_usdc_is_detected(kind: int, offset: int) -> None:
    pages = state_pages()
    key = next(key for key in sorted(pages) if int.from_bytes(key[:2], "big") == kind)
    content = bytearray(pages[key])
    amount = int.from_bytes(content[offset : offset + 8], "little") + 1
    content[offset : offset + 8] = amount.to_bytes(8, "little")
    pages[key] = bytes(content)
    findings = Findings()

    check_state(sorted(pages.items()), "node 1", findings)

    assert CONSERVED in findings.found


def test_checker_reports_undecodable_state_pages_as_a_failure() -> None:
    pages = state_pages()
    key = next(key for key in sorted(pages) if int.from_bytes(key[:2], "big") == ACCOUNT)
    pages[key] = pages[key][:-1]
    findings = Findings()

    check_state(sorted(pages.items()), "node 1", findings)

    assert findings.found == {CONSERVED: 1}
    assert "states conserved" not in findings.counts
