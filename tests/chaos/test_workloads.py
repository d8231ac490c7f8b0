"""Workloads: every command that a client can send is sent by some simulated client."""

import struct
from random import Random

from quorumbook.chaos.simulation.setting import trader_key
from quorumbook.chaos.simulation.venue_setup import write_accounts
from quorumbook.chaos.workloads.knowledge import Knowledge
from quorumbook.chaos.workloads.registry import BOOKMAKER, OPERATOR, REPLICA, TRADER, write_one
from quorumbook.chaos.workloads.tournaments import (
    ACCOMPANYING,
    appoint,
    change_mind,
    run_tournament,
    step_twice,
)
from quorumbook.chaos.workloads.vaults import SETTLERS
from quorumbook.node.domain import commands
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.command_sizes import CLIENT_COMMAND_SIZES, COMMAND_SIZES
from quorumbook.node.domain.replies import REPLY_RESULT, REPLY_SEQUENCE, REPLY_SIZE
from quorumbook.node.protocol.command_frames import CommandFrames
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import VenueDriver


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


def accepted_kinds(replicas):
    """Run the workloads of tournaments to their ends, in an exchange with these replica keys."""
    driver, known = VenueDriver(step_ns=1_000_000), Knowledge(0, 6, 3)
    frames, random, accepted = (
        CommandFrames(driver.next_sequence[driver.operator]),
        Random(1),
        set(),
    )

    def send() -> None:
        content = frames.take()
        while content:
            size, kind = struct.unpack_from("<ih", content)
            (reply,) = driver.apply_records([c.record(driver.operator, content[:size])]).replies
            answer = bytearray(REPLY_SIZE)
            struct.pack_into("<q", answer, REPLY_SEQUENCE, reply.sequence)
            struct.pack_into("<q", answer, REPLY_RESULT, reply.result)
            known.note_reply(bytes(answer))
            if reply.code == Code.OK:
                accepted.add(kind)
            content = content[size:]

    write_accounts(frames, random, known.accounts, replicas, (0, 0))
    send()
    for write in (appoint, step_twice, change_mind, *[run_tournament] * 4):
        write(frames, random, known)
        send()
        while known.sequels:
            known.sequels.popleft()(frames)
            send()
    return accepted


def test_engine_accepts_every_command_that_accompanies_a_workload() -> None:
    """A command that is always rejected would show only after hundreds of seeds."""
    accepted = accepted_kinds([]) | accepted_kinds([*map(trader_key, SETTLERS)])

    others = {commands.EVENT_STEP, commands.MARKETS_PROPOSE, commands.CONVERT}
    assert {*ACCOMPANYING, *others, commands.MERGE_OUTCOMES} - accepted == set()
