"""The audit reports faults in a node's data, and accepts intact data."""

import json
from collections.abc import Callable
from pathlib import Path
from struct import unpack_from

import pytest

from quorumbook.node.audit.canonical import CanonicalState, CanonicalStateError, read_state
from quorumbook.node.audit.conservation import check_conservation
from quorumbook.node.audit.directory import read_journal
from quorumbook.node.audit.executions import Executions
from quorumbook.node.audit.log import describe_entry, entry_findings, log_dump, log_info
from quorumbook.node.audit.replay import Replay
from quorumbook.node.audit.verify import verify
from quorumbook.node.consensus.journal.journal_recovery import JournalEntry
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.storage.backup import create_backup
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.snapshot_store import SnapshotStore
from tests.support.node.data_directories import GENESIS, NO_OP, Log, build_log, write_node


@pytest.fixture(scope="module")
def log() -> Log:
    """Return one busy log for every test that only reads it."""
    return build_log(200, checkpoint_every=40)


def entries_of(log: Log) -> list[JournalEntry]:
    """Return the log as journal entries."""
    return [
        JournalEntry(index, term, payload[0], payload[1:]) for payload, index, term in log.entries
    ]


def canonical(log: Log, last: int | None = None) -> CanonicalState:
    """Return the state after replaying a log."""
    replay = Replay(GENESIS)
    replay.feed(entries_of(log)[:last])
    replay.digests()
    return read_state(replay.canonical_pages())


def test_replay_gives_the_same_digests_in_one_pass_or_entry_by_entry(log: Log) -> None:
    first, second = Replay(GENESIS), Replay(GENESIS)
    first.feed(entries_of(log))
    for entry in entries_of(log):
        second.feed([entry])

    assert first.chain == second.chain
    assert first.snapshots == second.snapshots != []
    assert first.digests() == second.digests()


def test_replay_from_a_checkpoint_matches_a_full_replay(log: Log) -> None:
    entries = entries_of(log)
    whole = Replay(GENESIS)
    whole.feed(entries[:120])
    whole.digests()
    rest = Replay(GENESIS, whole.canonical_pages())
    whole.feed(entries)
    rest.feed(entries)

    assert rest.start_index == entries[119].index or entries[119].kind != 0
    assert rest.digests() == whole.digests()
    assert rest.chain_at(entries[-1].index) == whole.chain_at(entries[-1].index)
    assert dict(rest.canonical_pages()) == dict(whole.canonical_pages())


def test_money_and_shares_are_conserved_at_every_log_index(log: Log) -> None:
    replay = Replay(GENESIS)
    for entry in entries_of(log):
        replay.feed([entry])
        replay.digests()
        assert check_conservation(read_state(replay.canonical_pages())).findings == []
    assert replay.fills > 100


Mutation = Callable[[CanonicalState], CanonicalState]


def _with_account(**changes: int) -> Mutation:
    def mutate(state: CanonicalState) -> CanonicalState:
        account = state.accounts[0]
        new = account._replace(
            **{name: getattr(account, name) + by for name, by in changes.items()}
        )
        return state._replace(accounts=[new, *state.accounts[1:]])

    return mutate


def _with_position(**changes: int) -> Mutation:
    def mutate(state: CanonicalState) -> CanonicalState:
        position = state.positions[0]
        new = position._replace(
            **{name: getattr(position, name) + by for name, by in changes.items()}
        )
        return state._replace(positions=[new, *state.positions[1:]])

    return mutate


def _with_market(**changes: int) -> Mutation:
    def mutate(state: CanonicalState) -> CanonicalState:
        market = state.markets[0]
        new = market._replace(**{name: getattr(market, name) + by for name, by in changes.items()})
        return state._replace(markets=[new, *state.markets[1:]])

    return mutate


def _with_treasury(**changes: int) -> Mutation:
    def mutate(state: CanonicalState) -> CanonicalState:
        treasury = state.treasury
        return state._replace(
            treasury=treasury._replace(
                **{name: getattr(treasury, name) + by for name, by in changes.items()}
            )
        )

    return mutate


def _without_an_order(state: CanonicalState) -> CanonicalState:
    return state._replace(orders=state.orders[1:])


def _with_a_crossed_book(state: CanonicalState) -> CanonicalState:
    order = state.orders[0]
    price = 1 if (order.is_bid, order.is_buy) in {(True, False), (False, False)} else 9_999
    return state._replace(orders=[order._replace(price=price), *state.orders[1:]])


def _with_an_overfilled_order(state: CanonicalState) -> CanonicalState:
    order = state.orders[0]
    return state._replace(orders=[order._replace(leaves=order.lots + 1), *state.orders[1:]])


@pytest.mark.parametrize(
    ("mutate", "finding"),
    [
        (_with_account(cash_free=1), "deposits are"),
        (_with_account(cash_free=-1, cash_locked=1), "its buy orders need"),
        (_with_account(orders=1), "open orders, there are"),
        (_with_account(cash_free=-(10**12)), "free and"),
        (_with_position(yes_free=1), "lots YES and"),
        (_with_position(yes_free=-1, yes_locked=1), "its sales need"),
        (_with_position(no_free=-(10**6), yes_free=-(10**6)), "is negative"),
        (_with_market(collateral=10_000), "lots YES and"),
        (_with_market(orders=-1), "counts"),
        (_with_treasury(deposits=1), "deposits are"),
        (_with_treasury(fees=1), "deposits are"),
        (_with_treasury(collateral=1), "the treasury counts"),
        (_with_treasury(accounts=1), "the treasury counts"),
        (_without_an_order, "there are"),
        (_with_a_crossed_book, "crossed"),
        (_with_an_overfilled_order, "rests with"),
    ],
)
def test_audit_reports_a_discrepancy_of_one_unit(log: Log, mutate: Mutation, finding: str) -> None:
    state = canonical(log, last=180)
    assert check_conservation(state).findings == []

    findings = check_conservation(mutate(state)).findings

    assert any(finding in found for found in findings), findings


def test_truncated_misplaced_or_unordered_state_pages_are_refused(log: Log) -> None:
    replay = Replay(GENESIS)
    replay.feed(entries_of(log))
    replay.digests()
    pages = replay.canonical_pages()
    accounts = next(number for number, (key, _) in enumerate(pages) if key[:2] == b"\x00\x05")
    key, content = pages[accounts]
    for damaged in (
        (key, content[:-1]),
        (key[:-1] + b"\x01", content),
        (key, content[72:] + content[:72]),
    ):
        with pytest.raises(CanonicalStateError):
            read_state([*pages[:accounts], damaged, *pages[accounts + 1 :]])


@pytest.mark.integration
def test_audit_accepts_intact_nodes_and_finds_every_acknowledgement(
    log: Log, tmp_path: Path
) -> None:
    """It compares a full log, a compacted log, a shorter log and a backup."""
    whole = write_node(tmp_path / "1", log, snapshot_at=100)
    cut = write_node(tmp_path / "2", log, snapshot_at=120, cut=True)
    short = write_node(tmp_path / "3", log, last=190)
    store = SnapshotStore(cut)
    create_backup(store, DataDirectory(cut), tmp_path / "backup")
    store.close()
    acknowledgements = tmp_path / "acknowledgements"
    acknowledgements.write_bytes(b"".join(log.replies) + b"\x30")

    report = verify([whole, cut, short, tmp_path / "backup"], acknowledgements=acknowledgements)

    assert report.all_findings() == []
    assert report.ok
    assert report.agreement is not None
    assert report.agreement.index == log.entries[189][1]
    assert report.acknowledgements is not None
    assert report.acknowledgements.found == report.acknowledgements.total > 500
    assert json.loads(json.dumps(report.to_dict()))["ok"] is True


def test_audit_reports_lost_and_altered_acknowledgements(log: Log, tmp_path: Path) -> None:
    node = write_node(tmp_path / "1", log)
    claims = [
        {"session": 1, "sequence": 1, "log_index": 3, "result": 1},
        {"session": 1, "sequence": 2, "log_index": 3, "result": 99},
        {"session": 1, "sequence": 3, "log_index": 4, "result": 2},
        {"session": 9, "sequence": 1, "log_index": 10**6, "result": 1},
    ]
    index = next(entry.index for entry in entries_of(log) if entry.kind == 0 and entry.index > 2)
    claims[0]["log_index"] = claims[1]["log_index"] = index
    claims[2]["log_index"] = index + 1
    path = tmp_path / "acknowledgements.jsonl"
    path.write_text("".join(json.dumps(line) + "\n" for line in claims))

    report = verify([node], acknowledgements=path)

    assert not report.ok
    assert report.acknowledgements is not None
    found = report.acknowledgements
    assert (found.total, found.found, found.altered, found.lost) == (4, 1, 1, 2)


@pytest.mark.integration
def test_acknowledgements_before_a_compacted_log_are_counted_separately(
    log: Log, tmp_path: Path
) -> None:
    node = write_node(tmp_path / "1", log, snapshot_at=120, cut=True)
    path = tmp_path / "acknowledgements"
    path.write_bytes(b"".join(log.replies))

    found = verify([node], acknowledgements=path).acknowledgements

    assert found is not None
    assert found.before_start > 0
    assert found.found + found.before_start == found.total
    assert found.lost == 0


def test_audit_reports_nodes_whose_logs_differ_in_one_byte(log: Log, tmp_path: Path) -> None:
    other = Log(list(log.entries))
    payload, index, term = other.entries[60]
    at = next(number for number in range(60, 199) if len(other.entries[number][0]) > 100)
    payload, index, term = other.entries[at]
    altered = bytearray(payload)
    altered[1 + 8] ^= 1  # The timestamp.
    other.entries[at] = (bytes(altered), index, term)

    report = verify([write_node(tmp_path / "1", log), write_node(tmp_path / "2", other)])

    assert not report.ok
    assert report.agreement is not None
    assert any("chain digest" in finding for finding in report.agreement.findings)


def test_audit_allows_logs_to_differ_only_after_the_commit_index(log: Log, tmp_path: Path) -> None:
    loser = Log(log.entries[:150])
    winner = Log(log.entries[:148] + [(NO_OP, index, 2) for _, index, _ in log.entries[148:160]])
    nodes = [write_node(tmp_path / "1", loser), write_node(tmp_path / "2", winner)]
    report = verify(nodes)
    assert any(
        "is committed" in finding for finding in report.all_findings()
    )  # Both nodes have committed different entries.

    for name, entries in (("3", loser), ("4", winner)):
        directory = write_node(tmp_path / name, Log(entries.entries[:148]))
        _append_uncommitted(directory, entries.entries[148:])
        nodes.append(directory)
    report = verify(nodes[2:])
    assert report.ok, report.all_findings()
    assert report.agreement is not None
    assert report.agreement.index == log.entries[147][1]


def _append_uncommitted(root: Path, entries: list[tuple[bytes, int, int]]) -> None:
    from quorumbook.node.consensus.journal.journal import Journal  # noqa: PLC0415

    journal = Journal(root / "journal")
    for entry in entries:
        journal.append(*entry)
    journal.sync()
    journal.close()


@pytest.mark.integration
def test_audit_reports_a_snapshot_that_does_not_match_the_log(log: Log, tmp_path: Path) -> None:
    other = build_log(200, seed=2, checkpoint_every=40)
    node = write_node(tmp_path / "1", log)
    foreign = write_node(tmp_path / "2", other, snapshot_at=100)
    (node / "state.lmdb").unlink(missing_ok=True)
    (foreign / "state.lmdb").rename(node / "state.lmdb")

    report = verify([node])

    assert not report.ok
    assert any("has chain digest" in finding for finding in report.all_findings())
    assert any("has state digest" in finding for finding in report.all_findings())


@pytest.mark.integration
def test_audit_reports_damage_per_node_and_still_verifies_the_others(
    log: Log, tmp_path: Path
) -> None:
    sound = write_node(tmp_path / "1", log)
    torn_snapshot = write_node(tmp_path / "2", log, snapshot_at=100)
    bad_journal = write_node(tmp_path / "3", log)
    _flip(torn_snapshot / "state.lmdb", 20_000)
    _flip(next((bad_journal / "journal").glob("*.journal")), 5_000)

    report = verify([sound, torn_snapshot, bad_journal, tmp_path / "nowhere"])

    assert [node.ok for node in report.nodes] == [True, False, False, False]
    assert "snapshot" in report.nodes[1].findings[0]
    assert "damaged at byte" in report.nodes[2].findings[0]
    assert "neither the data directory" in report.nodes[3].findings[0]


def _flip(path: Path, offset: int) -> None:
    content = bytearray(path.read_bytes())
    content[offset] ^= 0x10
    path.write_bytes(content)


def test_unreadable_journal_is_not_reported_as_damaged(log: Log, tmp_path: Path) -> None:
    write_node(tmp_path / "1", log)
    segment = next((tmp_path / "1" / "journal").glob("segment-*"))
    segment.rename(tmp_path / "segment")
    segment.mkdir()  # Reading a directory fails even for root.
    (finding,) = verify([tmp_path / "1"]).nodes[0].findings

    assert finding.startswith("could not be checked: [Errno ")
    assert "damaged" not in finding


def test_audit_reports_nodes_with_a_different_genesis(log: Log, tmp_path: Path) -> None:
    ours = write_node(tmp_path / "1", log)
    theirs = write_node(tmp_path / "2", log)
    (theirs / "genesis.bin").write_bytes(
        Genesis(b"x" * 16, 0, GENESIS.operator_public_key, GENESIS.limits).encode()
    )

    report = verify([ours, theirs])

    assert any("different genesis" in finding for finding in report.all_findings())


def saved_entries(node: Path) -> list[JournalEntry]:
    """Return what the journal of a node's data directory holds."""
    return read_journal(node / "journal")[1]


def test_log_commands_count_dump_and_verify_entries(log: Log, tmp_path: Path) -> None:
    """`log verify` reports an entry whose header has a wrong command count."""
    node = write_node(tmp_path / "1", log)
    assert log_info(node)["entries"] == len(log.entries)
    assert entry_findings(saved_entries(node)) == []
    dumped = list(log_dump(node, 2, 3))
    assert [entry["index"] for entry in dumped] == [2, 3]
    assert dumped[0]["group"]["commands"][0]["type"] == "SESSION_OPEN"
    assert json.loads(json.dumps(dumped))

    broken = Log(list(log.entries))
    payload, index, term = next(entry for entry in broken.entries if len(entry[0]) > 100)
    miscounted = bytearray(payload)
    miscounted[1 + 16] += 1
    broken.entries[index - 1] = (bytes(miscounted), index, term)
    findings = entry_findings(saved_entries(write_node(tmp_path / "2", broken)))
    assert any("its header says" in finding for finding in findings)


def test_executions_account_for_every_lot_of_every_order(log: Log) -> None:
    """Each lot either rests, or was removed by a fill, a reduction or a close."""
    replay = Replay(GENESIS)
    replay.feed(entries_of(log))
    resting = {
        (order.account, order.client_order_id): order.leaves
        for order in (replay.digests(), read_state(replay.canonical_pages()).orders)[1]
    }
    placed: dict[tuple[int, int], tuple[int, int]] = {}
    replies = {reply[8:12] + reply[16:24]: reply for reply in log.replies}
    for entry in entries_of(log):
        for command in describe_entry(entry).get("group", {}).get("commands", []):
            if command["type"] == "PLACE":
                name = command["session"].to_bytes(4, "little")
                reply = replies[name + command["sequence"].to_bytes(8, "little")]
                body = bytes.fromhex(command["body"])
                account, own_id = unpack_from("<i", body)[0], unpack_from("<q", body, 8)[0]
                lots = unpack_from("<q", body, 24)[0]
                if unpack_from("<i", reply, 12)[0] == 0:
                    placed[account, own_id] = (lots, entry.index)
    executions = Executions(placed)
    Replay(GENESIS).feed(entries_of(log), executions.observe)
    end = log.entries[-1][1]

    assert len(placed) > 100
    assert {name: executions.gone(name, end) for name in placed} == {
        name: lots - resting.get(name, 0) for name, (lots, _) in placed.items()
    }
    assert all(executions.gone(name, index - 1) == 0 for name, (_, index) in placed.items())
