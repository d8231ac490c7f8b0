"""A client of a simulated cluster: the real SDK on a machine of its own, and its history."""

from collections.abc import Callable, Coroutine
from random import Random
from typing import TYPE_CHECKING, Any

from quorumbook.chaos.history import Operation, as_seen
from quorumbook.chaos.simulation.setting import Setting
from quorumbook.chaos.simulation.world import World
from quorumbook.chaos.workloads.knowledge import Knowledge
from quorumbook.chaos.workloads.registry import write_one
from quorumbook.chaos.workloads.workload import Workload
from quorumbook.client.errors import ClientError
from quorumbook.client.replies import Reply, parse_replies
from quorumbook.client.transport.connection import Address
from quorumbook.client.transport.session import TradeSession
from quorumbook.node.domain.replies import REPLY_SIZE
from quorumbook.node.protocol.command_frames import CommandFrames

if TYPE_CHECKING:
    from nacl.signing import SigningKey


_PACES_MS = (30, 60, 120)


class ClientHost:
    """One key with one session. It writes commands, sometimes many at once, until stopped."""

    def __init__(
        self,
        world: World,
        number: int,
        key: SigningKey,
        workloads: tuple[Workload, ...],
        knowledge: Knowledge,
        random: Random,
    ) -> None:
        """Own a machine; nothing is connected before `open`."""
        setting: Setting = world.setting
        self.number = number
        self.address = f"10.0.1.{number}"
        self.knowledge = knowledge
        self.history: list[Operation] = []
        self.started = False
        """Whether it tries to open a session."""
        self.opened = False
        self.lost: list[str] = []
        self._world = world
        self._workloads = workloads
        self._random = random
        self._window = min(random.choice((16, 16, 64)), setting.window_most)
        self.pace_ms = random.choice(_PACES_MS)
        self.bursts: tuple[int, ...] = (1, 1, 1, 2, 4, 12)
        """How many commands it may write at once."""
        self._writing = False
        self._pending: dict[int, tuple[bytes, int]] = {}
        self.loop = world.begin_process(self.address, f"client {number}")
        self.session: TradeSession
        self.loop.run_inside(lambda: self._make_session(setting, key))

    def _make_session(self, setting: Setting, key: SigningKey) -> None:
        addresses = [Address(*address) for address in setting.client_addresses]
        self._random.shuffle(addresses)
        self.session = TradeSession(
            addresses,
            key,
            window=self._window,
            timing=self._world.client_timing,
            random=Random(self._random.random()),
            on_replies=self._take_replies,
            on_lost=self._take_loss,
        )

    @property
    def outstanding(self) -> int:
        """How many commands have no reply yet."""
        return len(self._pending)

    @property
    def is_idle(self) -> bool:
        """Whether nothing is written any more and everything has its reply."""
        return self.opened and not self._writing and not self._pending

    # Life.

    def open(self, then: Callable[[], None]) -> None:
        """Open a session, for as long as it takes, then call `then`."""

        async def run() -> None:
            try:
                await self.session.open()
            except ClientError as error:
                self.lost.append(f"the session did not open: {error!r}")
                return
            self.opened = True
            then()

        self.started = True
        self.loop.call_soon(lambda: self.loop.create_task(run()))

    def start(self, work: Coroutine[Any, Any, None]) -> None:
        """Run `work` in this client's process."""
        self._world.keep_running(self.loop, work, f"client {self.number}")

    async def execute(self, write: Callable[[CommandFrames], None]) -> None:
        """Send the commands that `write` writes, and wait for their replies."""
        self.write(lambda: write(self.session.frames))
        await self.session.drained()

    def write(self, write: Callable[[], object]) -> None:
        """Let `write` add commands to `session.frames`, send them, and record them."""
        session = self.session
        first = session.frames.next_sequence
        write()
        frames, count = session.frames.take(), session.frames.next_sequence - first
        if not count:
            return
        now_ns = self._world.scheduler.now_ns
        at = 0
        for sequence in range(first, first + count):
            length = int.from_bytes(frames[at : at + 4], "little")
            self._pending[sequence] = (frames[at : at + length], now_ns)
            at += length
        session.frames.next_sequence = first
        session.send_frames(frames, count)

    def trade(self) -> None:
        """Write commands at this client's rate until `stop`."""
        if self._world.closing:
            return
        self._writing = True
        self.loop.call_soon(self._write_some)

    def stop(self) -> None:
        """Stop writing; replies still arrive."""
        self._writing = False

    def _write_some(self) -> None:
        if not self._writing or self.session.failure is not None:
            return
        room = self.session.room
        if room > 0:
            count = min(room, self._random.choice(self.bursts))
            self.write(lambda: self._draw(count))
        self.loop.call_later(self.pace_ms * self._random.random() / 500, self._write_some)

    def _draw(self, count: int) -> int:
        for _ in range(count):
            write_one(self._workloads, self.session.frames, self._random, self.knowledge)
        return count

    # Events of the session.

    def _take_replies(self, frames: bytes) -> None:
        now_ns = self._world.scheduler.now_ns
        replies = parse_replies(frames)
        for number, reply in enumerate(replies):
            if reply.sequence not in self._pending:
                self.lost.append(
                    f"got a reply to sequence {reply.sequence}, for which it did not ask"
                )
                continue
            frame, invoked_ns = self._pending.pop(reply.sequence)
            self.knowledge.note_reply(frames[number * REPLY_SIZE : (number + 1) * REPLY_SIZE])
            self.history.append(self._as_seen(reply.sequence, frame, (invoked_ns, now_ns), reply))
        self._world.acknowledged(
            self.number, len(replies), max(reply.log_index for reply in replies)
        )

    def _as_seen(
        self, sequence: int, frame: bytes, times_ns: tuple[int, int], reply: Reply | None
    ) -> Operation:
        return as_seen(self.number, self.session.number, sequence, frame, times_ns, reply)

    def _take_loss(self, first: int, last: int, reason: str) -> None:
        self.lost.append(f"sequences {first} to {last}: {reason}")

    def unknown(self) -> list[Operation]:
        """Return the commands without a reply, as operations with an unknown result."""
        return [
            self._as_seen(sequence, frame, (invoked_ns, 0), None)
            for sequence, (frame, invoked_ns) in self._pending.items()
        ]
