"""A restored exchange with a vault starts halted."""

from pathlib import Path

import pytest

from quorumbook.cluster.services.backups.store import Store
from quorumbook.node.audit.past_state import JournalEntry, PastState
from quorumbook.node.audit.replay import COMMANDS_KIND
from quorumbook.node.domain import terms
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.engine.venue import Venue, restore
from quorumbook.node.storage.snapshot_file import read_pages
from tests.support.backups import GrowingNode, backup_command, digests_at
from tests.support.commands import basic as c
from tests.support.commands.lifecycle import Dispute, Propose
from tests.support.commands.vault import VaultBind
from tests.support.engine.venue_driver import SECOND_NS, VenueDriver, genesis
from tests.support.node.data_directories import GENESIS, OPERATOR

pytestmark = pytest.mark.integration


def venue_in(node: Path) -> Venue:
    return restore(GENESIS, read_pages(node / "state.lmdb"))


def test_halted_cluster_has_the_balances_and_names_the_digests_of_the_point(
    node: GrowingNode, store: Store, tmp_path: Path
) -> None:
    node.grow(60)
    node.schedule(store).run_once()
    result = backup_command("restore", store.address, tmp_path / "new", "--latest")

    assert (result["is_halted"], result["state_digest"]) == (True, digests_at(60).state.hex())
    halted = PastState(GENESIS.encode(), tmp_path / "new" / "node-3").digests()
    assert (halted.chain, halted.ledger) == (digests_at(60).chain, digests_at(60).ledger)
    assert venue_in(tmp_path / "new" / "node-3").state.venue_pause.level == terms.PAUSE_HALTED


def test_venue_with_a_vault_is_recognised_and_a_second_halt_changes_nothing() -> None:
    state = PastState(GENESIS.encode())
    assert not state.has_vault
    records = [c.record(0, c.SessionOpen(OPERATOR).frame(0)), c.record(1, VaultBind().frame(1))]
    state.apply(JournalEntry(1, 1, COMMANDS_KIND, c.group(records, 10**9)))
    assert state.has_vault

    state.halt(0)
    digests = state.digests()
    state.halt(0)
    assert state.digests() == digests


@pytest.mark.parametrize("rules", [8, NEWEST_RULES])
def test_proposed_results_can_be_disputed_for_a_day_after_a_restore(
    tmp_path: Path, rules: int
) -> None:
    old = VenueDriver(genesis(0, rules, challenge_seconds=3_600))
    old.execute(c.EventCreate())
    for market in (1, 2):
        for command in (c.MarketCreate(1), c.MarketOpen(market), c.MarketClose(market)):
            old.execute(command)
        old.execute(Propose(market, 10_000))
    state = PastState(old.genesis.encode())
    for index, group in old.log:
        state.apply(JournalEntry(index, 1, COMMANDS_KIND, group))
    before_ns, day_ns = old.venue.stamp_ns + 10**6 * SECOND_NS, 86_400 * SECOND_NS

    state.halt(before_ns)
    state.write_nodes([tmp_path / "node"], tmp_path)

    pages = dict(read_pages(tmp_path / "node" / "state.lmdb"))
    new = old.twin(restore(old.genesis, pages.items()), pages)
    new.apply_group(c.group([], before_ns))
    new.run_until(before_ns + day_ns)
    assert [new.state_of(market) for market in (1, 2)] == [terms.CLOSED, terms.CLOSED]
    new.execute(Dispute(1))
    new.run_until(before_ns + day_ns + 3_660 * SECOND_NS)
    assert [new.state_of(market) for market in (1, 2)] == [terms.CLOSED, terms.RESOLVED]


@pytest.mark.parametrize("option", [["--halted"], ["--base-port", "20000"]])
def test_options_of_a_new_cluster_need_a_point(tmp_path: Path, option: list[str]) -> None:
    text = backup_command("restore", tmp_path, tmp_path / "new", *option, code=2)

    assert f"{option[0]} needs --latest" in text
