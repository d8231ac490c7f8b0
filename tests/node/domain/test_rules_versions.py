"""Switching a venue to newer rules, and data that a newer version wrote."""

import pytest

from quorumbook.node.audit.replay import COMMANDS_KIND, Replay
from quorumbook.node.consensus.journal.journal_recovery import JournalEntry
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES, RULES_VERSION
from quorumbook.node.domain.genesis import MARK, Genesis
from quorumbook.node.engine.snapshot.format import NewerRulesError
from quorumbook.node.protocol.framing import FrameScanner
from quorumbook.node.storage.data_directory import decode_genesis
from quorumbook.node.storage.errors import NewerVersionError
from tests.support.commands import basic as c
from tests.support.commands.rules import RulesSet
from tests.support.engine.venue_driver import VenueDriver, genesis


def test_rules_switch_takes_effect_after_its_log_entry() -> None:
    driver = VenueDriver(genesis(rules_version=RULES_VERSION))
    switch = driver.record(RulesSet(NEWEST_RULES))
    group = c.group([switch, driver.record(c.EventCreate())], driver.venue.stamp_ns + 1)
    before = driver.venue.rules_version

    assert [reply.code for reply in driver.apply_group(group).replies] == [Code.OK, Code.OK]
    assert (before, driver.venue.rules_version) == (RULES_VERSION, NEWEST_RULES)
    assert driver.restored().venue.rules_version == NEWEST_RULES


def test_log_entry_stamped_with_the_old_rules_is_executed_after_a_switch() -> None:
    """An entry with a newer or invalid version is rejected."""
    driver = VenueDriver(genesis(rules_version=RULES_VERSION))
    driver.execute(RulesSet(NEWEST_RULES))
    for version, code in (
        (RULES_VERSION, Code.OK),
        (NEWEST_RULES, Code.OK),
        (NEWEST_RULES + 1, Code.RULES_VERSION_MISMATCH),
        (0, Code.RULES_VERSION_MISMATCH),
    ):
        record = driver.record(c.EventCreate())
        group = c.group([record], driver.venue.stamp_ns + 1, rules_version=version)
        assert driver.apply_group(group).replies[0].code == code


def test_switch_to_unknown_rules_is_rejected_and_recorded() -> None:
    """Other nodes may have switched, so this node must stop before its state diverges."""
    driver = VenueDriver()
    assert driver.try_execute(RulesSet(NEWEST_RULES + 1))[0].code == Code.RULES_INVALID
    assert driver.venue.state.unknown_rules == NEWEST_RULES + 1


def test_scanner_reports_the_highest_rules_version_requested() -> None:
    """Any request counts as at least version 2, because 0.1.0 does not know the command."""
    scanner = FrameScanner(4_096)
    scanner.open(7, 1, 16)
    scanner.feed(RulesSet(99).frame(1) + RulesSet(2).frame(2))
    assert (scanner.rules_asked, scanner.rules_sequence) == (99, 1)
    scanner.feed(c.Cancel(1, 1, 1).frame(3))
    assert scanner.rules_asked == 0
    scanner.feed(RulesSet(0).frame(4))
    assert scanner.rules_asked == 2


def test_offline_replay_raises_at_a_switch_to_unknown_rules() -> None:
    driver = VenueDriver()
    group = c.group([driver.record(RulesSet(NEWEST_RULES + 1))], driver.venue.stamp_ns + 1)
    entries = [
        JournalEntry(index, 1, COMMANDS_KIND, payload)
        for index, payload in [*driver.log, (driver.venue.log_index + 1, group)]
    ]
    with pytest.raises(NewerRulesError):
        Replay(driver.venue.genesis).feed(entries)


def test_genesis_stores_the_initial_rules_version() -> None:
    """A genesis of 0.1.0 has no version and keeps its bytes. A newer one is refused as newer."""
    limits = VenueDriver().venue.genesis.limits
    first = Genesis(bytes(16), 0, bytes(32), limits)
    newest = Genesis(bytes(16), 0, bytes(32), limits, NEWEST_RULES)

    assert first.encode().startswith(b"QBGENES1")
    assert decode_genesis(first.encode()).rules_version == RULES_VERSION
    assert decode_genesis(newest.encode()).rules_version == NEWEST_RULES
    with pytest.raises(
        ValueError, match=rf"rules {NEWEST_RULES + 1} are not in 1\.\.{NEWEST_RULES}"
    ):
        Genesis(bytes(16), 0, bytes(32), limits, NEWEST_RULES + 1)
    newer = newest.encode()[:-8] + (NEWEST_RULES + 1).to_bytes(8, "little")
    for content in (newer, MARK[:-1] + b"3" + newer[8:]):
        with pytest.raises(NewerVersionError, match="newer"):
            decode_genesis(content)


def test_newer_rules_error_advises_installing_a_newer_version() -> None:
    assert "install a newer version" in str(NewerRulesError(NEWEST_RULES + 1))
