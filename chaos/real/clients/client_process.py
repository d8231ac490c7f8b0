"""A client of a run, as a process of its own: `client_process SETTINGS.json`.

It trades until SIGTERM, lets what is under way be answered, and ends. SIGUSR1 makes its first
trader flood the cluster, SIGUSR2 ends that.
"""

import asyncio
import signal
import sys
from contextlib import suppress
from pathlib import Path
from random import Random
from time import monotonic_ns
from typing import Final

import msgspec
import uvloop
from nacl.signing import SigningKey

from quorumbook.chaos.real.clients.command_mix import TradeMix, VenueSetup
from quorumbook.chaos.real.clients.operator_script import Operator
from quorumbook.chaos.real.clients.progress import ProgressFile
from quorumbook.chaos.real.clients.recorded_session import TIMING, RecordedSession
from quorumbook.chaos.real.clients.recording import SessionRecorder
from quorumbook.chaos.real.clients.registered_mix import RegisteredMix
from quorumbook.client.errors import (
    ClientError,
    NotConnectedError,
    OutcomeUnknownError,
    SessionOverError,
)
from quorumbook.client.streams.reader import Reader
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_query

_PACE_SECONDS: Final = 0.005
_BURST_MOST: Final = 400
_DRAIN_SECONDS: Final = 12.0
_READ_SECONDS: Final = 0.1
_WINDOW: Final = 512
_FLOOD_WINDOW: Final = 8_192
_SUBJECTS: Final = (messages.ACCOUNT, messages.MARKET, messages.TREASURY)


class ClientSettings(msgspec.Struct):
    """The settings of a client. Keys are given as file names."""

    addresses: list[tuple[str, int]]
    client: int
    """Its number, which distinguishes its recordings and orders from those of others."""
    seed: str
    traders: int
    rate: int
    """Commands a second of all its traders together."""
    recordings: str
    progress: str
    setup: str
    """The file of the setup: written by the client that creates it, read by the others."""
    broker_key: str
    operator_key: str = ""
    """For the founder only."""
    trader_key: str = ""
    broker_keys: list[str] = msgspec.field(default_factory=list)
    checkpoint_bytes: int = 2 << 20
    voter_key: str = ""
    """In a protected exchange: a second operator's."""
    accounts: list[int] = msgspec.field(default_factory=list)
    """In a protected exchange: those that have approved the brokers."""


class TradingClient:
    """The sessions of one client process."""

    def __init__(self, settings: ClientSettings) -> None:
        """Prepare; nothing is connected yet."""
        self._settings = settings
        self._addresses = [Address(*address) for address in settings.addresses]
        self._random = Random(settings.seed)
        self._progress = ProgressFile(Path(settings.progress))
        self._slots = 0
        self._stopping = asyncio.Event()
        self._flooding = False
        self._sessions: list[RecordedSession] = []

    async def run(self) -> None:
        """Trade until stopped."""
        loop = asyncio.get_running_loop()
        for number in (signal.SIGTERM, signal.SIGINT):
            loop.add_signal_handler(number, self._stopping.set)
        loop.add_signal_handler(signal.SIGUSR1, self._flood, True)  # noqa: FBT003 - a callback
        loop.add_signal_handler(signal.SIGUSR2, self._flood, False)  # noqa: FBT003 - the same
        settings = self._settings
        tasks: list[asyncio.Task[None]] = []
        if settings.operator_key:
            setup = await self._found(tasks)
        else:
            setup = _read_setup(Path(settings.setup))
        broker = read_key(Path(settings.broker_key))
        tasks += [
            asyncio.create_task(self._trade(broker, setup, f"broker-{number}", settings.rate))
            for number in range(settings.traders)
        ]
        tasks.append(asyncio.create_task(self._read(broker, setup)))
        await self._stopping.wait()
        await asyncio.gather(*tasks)

    def _flood(self, on: bool) -> None:  # noqa: FBT001 - a signal's callback
        self._flooding = on

    def _open_recorder(self, name: str) -> SessionRecorder:
        return SessionRecorder(Path(self._settings.recordings), name, self._settings.client)

    async def _open(self, key: SigningKey, name: str, window: int = _WINDOW) -> RecordedSession:
        slot, self._slots = self._slots, self._slots + 1
        session = RecordedSession(
            self._addresses,
            key,
            self._open_recorder(name),
            (self._progress, slot),
            window=window,
            random=Random(self._random.random()),
        )
        while True:
            try:
                await session.open()
            except NotConnectedError:
                if self._stopping.is_set():
                    raise
                # Repeat for as long as needed, because the cluster may have no majority now.
                continue
            return session

    async def _found(self, tasks: list[asyncio.Task[None]]) -> VenueSetup:
        """Create the markets and accounts, and continue as operator and as a trader."""
        settings = self._settings
        trader = read_key(Path(settings.trader_key))
        brokers = [read_key(Path(file)) for file in settings.broker_keys]
        session = await self._open(read_key(Path(settings.operator_key)), "operator")
        voter = None
        if settings.voter_key:
            voter = await self._open(read_key(Path(settings.voter_key)), "voter")
        operator = Operator(session, Random(self._random.random()), settings.seed, voter)
        setup = await operator.found(brokers, trader, settings.checkpoint_bytes, settings.accounts)
        path = Path(settings.setup)
        draft = path.with_suffix(".draft")
        draft.write_bytes(msgspec.json.encode(setup))
        draft.rename(path)
        tasks.append(asyncio.create_task(self._operate(operator, setup)))
        tasks.append(asyncio.create_task(self._trade(trader, setup, "trader", settings.rate)))
        return setup

    async def _operate(self, operator: Operator, setup: VenueSetup) -> None:
        try:
            await operator.run(setup, self._stopping)
        except (OutcomeUnknownError, SessionOverError) as error:
            sys.stderr.write(f"the operator's session ended: {error}\n")
        await asyncio.gather(*map(self._end, operator.sessions))

    async def _trade(self, key: SigningKey, setup: VenueSetup, name: str, rate: int) -> None:
        flooder = name == "broker-0"
        with suppress(NotConnectedError):
            session = await self._open(key, name, _FLOOD_WINDOW if flooder else _WINDOW)
            client = (self._settings.client << 8) + self._slots
            account = session.session.account
            random = Random(self._random.random())
            mix: TradeMix | RegisteredMix
            if account:
                mix = RegisteredMix(random, account, len(setup.accounts), len(setup.markets))
                session.listener = mix.take_replies
            else:
                mix = TradeMix(random, setup, client)
            share = rate / (self._settings.traders + bool(self._settings.operator_key))
            await self._pace(session, mix, share, flooder=flooder)
            await self._end(session)

    async def _pace(
        self,
        session: RecordedSession,
        mix: TradeMix | RegisteredMix,
        rate: float,
        *,
        flooder: bool,
    ) -> None:
        """Send at `rate` while the window has room.

        Commands that were due during a failover are not made up for.
        """
        loop = asyncio.get_running_loop()
        before, owed = loop.time(), 0.0
        while not self._stopping.is_set() and session.session.failure is None:
            await asyncio.sleep(_PACE_SECONDS)
            now = loop.time()
            owed = min(owed + (now - before) * rate, _BURST_MOST)
            before = now
            flooding = flooder and self._flooding
            count = min(_BURST_MOST if flooding else int(owed), session.room)
            if count > 0:
                session.send(lambda out: mix.write(out, count))  # noqa: B023 - called at once
                owed = max(0.0, owed - count)

    async def _end(self, session: RecordedSession) -> None:
        with suppress(TimeoutError, ClientError):
            async with asyncio.timeout(_DRAIN_SECONDS):
                await session.drained()
        await session.close()

    async def _read(self, key: SigningKey, setup: VenueSetup) -> None:
        """Send linearizable queries one after the other, and record the answers."""
        recorder = self._open_recorder("reader")
        reader = Reader(self._addresses, key, timing=TIMING, random=Random(self._random.random()))
        random = Random(self._random.random())
        while not self._stopping.is_set():
            await asyncio.sleep(_READ_SECONDS)
            subject = random.choice(_SUBJECTS)
            number = {
                messages.ACCOUNT: random.choice(setup.accounts),
                messages.MARKET: random.choice(setup.markets),
            }.get(subject, 0)
            query = encode_query(0, subject, number, 0, messages.LINEARIZABLE, 0, 0)
            asked_ns = monotonic_ns()
            asking = asyncio.create_task(reader.ask(subject, number))
            stopping = asyncio.create_task(self._stopping.wait())
            await asyncio.wait((asking, stopping), return_when=asyncio.FIRST_COMPLETED)
            stopping.cancel()
            if not asking.done():
                asking.cancel()
            try:
                answer = await asking
            except ClientError, asyncio.CancelledError:
                recorder.read(asked_ns, query, 0, None)
            else:
                recorder.read(asked_ns, query, answer.log_index, answer.records)
        await reader.close()
        recorder.close()


def _read_setup(path: Path) -> VenueSetup:
    return msgspec.json.decode(path.read_bytes(), type=VenueSetup)


def main() -> None:
    """Run the client that the settings describe."""
    content = Path(sys.argv[1]).read_bytes()
    settings = msgspec.json.decode(content, type=ClientSettings)

    async def run() -> None:
        await TradingClient(settings).run()

    uvloop.run(run())


if __name__ == "__main__":
    main()
