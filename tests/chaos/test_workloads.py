"""Workloads: every command that a client can send is sent by some simulated client."""

from random import Random

from quorumbook.chaos.workloads.knowledge import Knowledge
from quorumbook.chaos.workloads.registry import BOOKMAKER, OPERATOR, REPLICA, TRADER, write_one
from quorumbook.chaos.workloads.tournaments import ACCOMPANYING
from quorumbook.node.domain import commands
from quorumbook.node.domain.command_sizes import CLIENT_COMMAND_SIZES, COMMAND_SIZES
from quorumbook.node.protocol.command_frames import CommandFrames


def test_every_command_has_a_workload() -> None:
    """Simulated upgrades send RULES_SET, and the operator's setup the terms of withdrawals."""
    known = {workload.kind for workload in (*TRADER, *OPERATOR, *REPLICA, *BOOKMAKER)}
    known |= {*ACCOMPANYING}
    sent_by_clients = {kind for kind, size in enumerate(CLIENT_COMMAND_SIZES) if size}

    in_set_up = {commands.RULES_SET, commands.WITHDRAWAL_TERMS_SET, commands.SIGNATURES_REQUIRE}
    assert known == sent_by_clients - in_set_up


def test_workload_writes_whole_frames_of_its_command_type() -> None:
    random, known = Random(1), Knowledge(1, 3, 3)
    for workload in (*TRADER, *OPERATOR, *REPLICA, *BOOKMAKER):
        for _ in range(20):
            frames = CommandFrames(1)
            workload.write(frames, random, known)
            content = frames.take()
            kinds = []
            while content:
                kinds.append(int.from_bytes(content[4:6], "little"))
                content = content[COMMAND_SIZES[kinds[-1]] :]
            assert kinds[0] == workload.kind
            assert len(kinds) == frames.next_sequence - 1


def test_workloads_are_drawn_by_weight() -> None:
    random, known, frames = Random(2), Knowledge(1, 3, 3), CommandFrames(1)
    seen: dict[int, int] = {}
    for _ in range(2_000):
        write_one(TRADER, frames, random, known)
        kind = int.from_bytes(frames.take()[4:6], "little")
        seen[kind] = seen.get(kind, 0) + 1

    assert set(seen) == {workload.kind for workload in TRADER}
    assert seen[commands.PLACE] + seen[commands.PLACE_WITH_TERMS] > 1_000
