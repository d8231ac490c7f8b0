"""Simulated clusters in which nodes support different trading rules, and then switch."""

import struct

import pytest
import structlog

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.cluster import Cluster
from quorumbook.chaos.simulation.invariants.rules import RulesAreSupported
from quorumbook.chaos.simulation.seed_run import Case, run_case
from quorumbook.chaos.simulation.state_store import SimulatedStore
from quorumbook.node.domain.entries import ENTRY_RULES_VERSION, NEWEST_RULES, RULES_VERSION
from quorumbook.node.domain.records import PAGE_MOVE
from quorumbook.node.engine.snapshot.encoder import page_key

pytestmark = pytest.mark.integration

UPGRADED = 6
"""A seed in which nodes are upgraded while clients trade."""


def test_rolling_upgrade_switches_rules_once_all_nodes_support_them() -> None:
    quiet_logs.silence()
    seen: list[Cluster] = []
    result = run_case(Case(UPGRADED), record=True, on_cluster=seen.append)
    structlog.reset_defaults()
    named = [applied.entry[ENTRY_RULES_VERSION] for applied in seen[0].log.in_order()]
    *refused, switched = [one.text for one in result.timeline if one.lane == "operator"]

    assert result.held, result.what
    assert result.faults["upgrade"] > 0
    assert result.commands["RULES_SET"] == 1
    assert refused
    assert all("RULES_UNSUPPORTED" in text for text in refused)
    assert switched == f"has switched to rules {NEWEST_RULES}"
    assert set(named) == {RULES_VERSION, NEWEST_RULES}
    assert result.checks[RulesAreSupported.name] > len(named)


def test_nodes_save_snapshots_while_orders_move_to_wide_pages(monkeypatch) -> None:
    moving, commit = [], SimulatedStore.commit

    def note(store, changes, meta):
        commit(store, changes, meta)
        move = dict(store.pages()).get(page_key(PAGE_MOVE, 0), bytes(16))
        moving.append(all(struct.unpack("<qq", move)))

    monkeypatch.setattr(SimulatedStore, "commit", note)
    quiet_logs.silence()
    result = run_case(Case(UPGRADED))
    structlog.reset_defaults()

    assert result.held, result.what
    assert any(moving)
