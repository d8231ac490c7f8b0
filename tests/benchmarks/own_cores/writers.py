"""Eight makers that send single commands at a fixed rate, with signatures that are made before."""

import asyncio
import time
from collections import deque
from itertools import count, pairwise
from typing import Final, NamedTuple

from quorumbook.cluster.demo.load.bulk_session import BulkSession
from quorumbook.cluster.demo.load.delivery import frame_offsets
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.node.domain import terms
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.signed_writes import WriteSigner
from tests.benchmarks.signed_commands import MARKET, NAMES, Stage

_IDS: Final = count(1)


class Command(NamedTuple):
    """When a command was due, written and answered, by the monotonic clock."""

    session: int
    sequence: int
    due_ns: int
    written_ns: int
    answered_ns: int


class SignedAhead:
    """Stands in for a session's signer, so that signing takes no core from the nodes."""

    def __init__(self, signer: WriteSigner, frames: bytes, offsets: list[int]) -> None:
        """Sign each of the frames as a write of its own."""
        self._writes = deque(
            (end - begin, signer.sign(frames[begin:end], time.time_ns()))
            for begin, end in pairwise(offsets)
        )
        self.written_ns: list[int] = []

    def sign(self, frames: bytes, _time_ns: int) -> bytes:
        """Return the writes of the next commands, and note the time."""
        parts, left, now_ns = [], len(frames), time.monotonic_ns()
        while left:
            size, write = self._writes.popleft()
            parts.append(write)
            self.written_ns.append(now_ns)
            left -= size
        return b"".join(parts)


class Writer:
    """One maker, which places an order and cancels it in turn."""

    def __init__(self, stage: Stage, place: int) -> None:
        """Use the account at `place` of the stage."""
        deployment = stage.deployment
        endpoints = [member.client for member in deployment.members]
        key = read_key(deployment.key_file(NAMES[place]))
        self.bulk = BulkSession(endpoints, key, authorities=deployment.client_authorities())
        self._account = stage.accounts[place]
        self._phase = place / len(NAMES)

    def prepare(self, commands: int) -> None:
        """Sign so many commands, once the session is open."""
        session, frames = self.bulk._session, CommandFrames(self.bulk.next_sequence)
        for name in (next(_IDS) for _ in range(commands // 2)):
            price = 100 * (1 + name % 40)
            frames.place(self._account, MARKET, name, price, terms.BUY_YES, terms.GTC, 100)
            frames.cancel(self._account, MARKET, 0, name)
        self._frames = frames.take()
        self._offsets = frame_offsets(self._frames)
        assert session.signer is not None
        self._signed = SignedAhead(session.signer, self._frames, self._offsets)
        session.signer = self._signed  # type: ignore[assignment]

    async def send(self, rate: int) -> list[Command]:
        """Send them, out of step with the other makers."""
        await asyncio.sleep(self._phase / rate)
        delivery = await self.bulk.send(self._frames, self._offsets, rate)
        assert not any(delivery.code_numbers()), delivery.codes()
        session, commands = self.bulk._session.number, []
        for place, (took_ns, _) in enumerate(delivery.durations):
            due_ns = delivery.started_ns + place * 1_000_000_000 // rate
            times = due_ns, self._signed.written_ns[place], due_ns + took_ns
            commands.append(Command(session, delivery.first_sequence + place, *times))
        return commands


async def send_writes(stage: Stage, rate: int, seconds: float) -> list[Command]:
    """Send `rate` signed writes a second in all, and return their times."""
    writers = [Writer(stage, place) for place in range(len(NAMES))]
    await asyncio.gather(*(one.bulk.open() for one in writers))
    for writer in writers:
        writer.prepare(int(rate * seconds) // len(writers))
    sent = await asyncio.gather(*(one.send(rate // len(writers)) for one in writers))
    for writer in writers:
        writer.bulk._session.signer = None  # Nothing else is signed ahead.
        await writer.bulk.close()
    return [command for some in sent for command in some]
