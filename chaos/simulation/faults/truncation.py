"""Journals that are cut short while their nodes are stopped, as by a file system's repair."""

from functools import partial
from pathlib import Path

from quorumbook.chaos.simulation.faults.disks import survives_a_loss
from quorumbook.chaos.simulation.faults.injection import Injection
from quorumbook.chaos.simulation.host import JOURNAL, ROOT, Host, restart_host
from quorumbook.node.consensus.errors import ConsensusError
from quorumbook.node.consensus.journal.journal_recovery import recover
from quorumbook.node.consensus.journal.journal_segment import SEGMENT_HEADER_SIZE, segment_name
from quorumbook.node.consensus.journal.synced_position import POSITION_FILE, read_position
from quorumbook.node.domain.entries import NEWEST_RULES


def truncate_one(injection: Injection) -> None:
    """Cut synced records off the journal of one node. It must catch up before its vote counts."""
    host = injection.any_alive()
    if host is None or not survives_a_loss(injection) or len(injection.alive) < injection.quorum:
        return
    _stop(injection, host)
    _truncate_and_start(injection, host)


def truncate_majority(injection: Injection) -> None:
    """Stop all nodes, and cut the journals of a majority, but not the most complete one.

    No majority can then elect a leader. All nodes together must elect the one with that journal.
    """
    hosts = injection.hosts
    is_mixed = any(host.newest_rules < NEWEST_RULES for host in hosts)
    if not survives_a_loss(injection) or is_mixed or injection.cluster.changes is not None:
        return
    for host in injection.alive:
        _stop(injection, host)
    others = sorted(hosts, key=_last_entry)[:-1]
    # A node that must recover for another reason does not vote at all, and would be missing.
    victims = injection.random.sample(others, injection.quorum) if injection.disks_are_whole else []
    for host in victims:
        _truncate_and_start(injection, host)
    for host in hosts:
        injection.later(injection.random.random() * 0.5, partial(restart_host, host))


def _stop(injection: Injection, host: Host) -> None:
    host.note_holdings()
    if injection.random.random() < 0.5:
        host.lose_power()
    else:
        host.kill()


def _last_entry(host: Host) -> tuple[int, int]:
    """Return the term and the index with which the host's node will stand for election."""
    entries, snapshot = recover(host.disk, JOURNAL).entries, host.store.latest()
    ends = [(term, index) for _payload, index, term in entries[-1:]]
    return max([*ends, (snapshot.term, snapshot.index) if snapshot is not None else (0, 0)])


def _truncate_and_start(injection: Injection, host: Host) -> None:
    host.note_holdings()
    cut = _truncate(injection, host)
    if cut is None:
        injection.note(host.lane, "restarts; its journal has nothing to cut")
        restart_host(host)
        return
    injection.note_effect()
    injection.note(host.lane, f"has {cut[0].name} cut at byte {cut[1]}")
    restart_host(host)
    if host.node is not None and not host.node.replica.recovering:
        host.watcher.broke_promise(host, f"it would vote with {cut[0].name} cut at byte {cut[1]}")


def _truncate(injection: Injection, host: Host) -> tuple[Path, int] | None:
    """Cut the newest segment before the synced position, and return the file and its new size.

    Cuts after that position cannot be detected. Cuts that leave no readable journal make the node
    refuse to start, which other faults test.
    """
    synced = read_position(host.disk, ROOT / POSITION_FILE)
    if synced is None or synced.offset <= SEGMENT_HEADER_SIZE:
        return None
    if synced.segment != recover(host.disk, JOURNAL).last_number:
        return None
    path = JOURNAL / segment_name(synced.segment)
    content = host.disk.read(path)
    size = injection.random.randrange(SEGMENT_HEADER_SIZE, synced.offset)
    host.disk.replace(path, content[:size])
    try:
        recover(host.disk, JOURNAL)
    except ConsensusError:
        host.disk.replace(path, content)
        return None
    host.durable_log.forget()
    return path, size
