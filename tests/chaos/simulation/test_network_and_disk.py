"""The simulator's virtual time, TCP connections and disks."""

import asyncio
import errno
from pathlib import Path
from random import Random

import pytest

from quorumbook.chaos.simulation.disk import SimulatedDisk
from quorumbook.cluster.testing.virtual.link import CUT, LinkFault
from quorumbook.cluster.testing.virtual.network import Network
from quorumbook.cluster.testing.virtual.scheduler import Scheduler
from quorumbook.cluster.testing.virtual.virtual_loop import VirtualLoop, new_loop

ONE, OTHER = "10.0.0.1", "10.0.0.2"
PORT = 7000
FILE = Path("/disk/file")


class World:
    """Two machines, a network, and what went wrong."""

    def __init__(self, seed: int = 1) -> None:
        self.scheduler = Scheduler(0)
        self.network = Network(self.scheduler, Random(seed), lambda *_arrival: None)
        self.errors: list[object] = []
        self.loops = [self.loop(ONE), self.loop(OTHER)]

    def loop(self, host: str) -> VirtualLoop:
        """Start a process on `host`."""
        return new_loop(self.scheduler, self.network, host, lambda: 1_000, self.errors.append)

    def run(self, seconds: float) -> None:
        """Let time pass."""
        self.scheduler.run_until(self.scheduler.now_ns + round(seconds * 1e9))


class Recorder(asyncio.Protocol):
    """A protocol that stores what it receives."""

    def __init__(self) -> None:
        self.received = b""
        self.lost: list[Exception | None] = []
        self.stream: asyncio.Transport

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self.stream = transport  # type: ignore[assignment]

    def data_received(self, data: bytes) -> None:
        self.received += data

    def connection_lost(self, exc: Exception | None) -> None:
        self.lost.append(exc)


def connected(world: World) -> tuple[Recorder, Recorder]:
    """Connect the first machine to the second."""
    ends: list[Recorder] = []

    def accept() -> Recorder:
        ends.append(Recorder())
        return ends[-1]

    async def listen() -> None:
        await world.loops[1].create_server(accept, OTHER, PORT)

    async def dial() -> None:
        _stream, talker = await world.loops[0].create_connection(Recorder, OTHER, PORT)
        ends.append(talker)

    world.loops[1].create_task(listen())
    world.run(0.01)
    world.loops[0].create_task(dial())
    world.run(0.1)
    server, client = ends
    return client, server


@pytest.mark.parametrize("seed", range(8))
def test_virtual_tcp_delivers_in_order_despite_link_faults(seed: int) -> None:
    world = World(seed)
    client, server = connected(world)
    link = world.network.link(ONE, OTHER)
    sent = b""
    for number in range(200):
        end = link.add_fault(
            LinkFault(
                cut=number % 50 > 40,
                slow_ns=(number % 7) * 1_000_000,
                loss=0.2 if number % 3 else 0.0,
            )
        )
        client.stream.write(b"%d," % number)
        sent += b"%d," % number
        world.run(0.001)
        if not 40 < number % 50 < 49:
            end()
    link.heal()
    world.run(2.0)

    assert server.received == sent
    assert not world.errors


def test_peer_sees_a_kill_as_a_reset_unless_the_link_is_cut() -> None:
    world = World()
    client, server = connected(world)
    world.network.link(ONE, OTHER).add_fault(CUT)
    client.stream.write(b"lost in the cable")
    world.run(1.0)
    assert (server.received, server.lost) == (b"", [])

    world.network.end_process(world.loops[0], silent=False)
    world.loops[0].kill()
    world.run(1.0)
    assert server.lost == []
    world.network.link(ONE, OTHER).heal()
    world.run(1.0)
    assert len(server.lost) == 1
    assert client.lost == []


def test_torn_connection_delivers_only_part_of_a_write() -> None:
    world = World()
    client, server = connected(world)
    torn: list[bool] = []
    world.network.tear(OTHER, ONE, lambda: torn.append(True))
    world.network.heal()
    server.stream.write(b"all of it ")
    world.run(0.1)
    assert (client.received, torn) == (b"all of it ", [])

    world.network.tear(OTHER, ONE, lambda: torn.append(True))
    client.stream.write(b"the other way")
    world.run(0.1)
    payload = b"half of it at most, and no more"
    server.stream.write(payload)
    world.run(0.1)

    received = client.received.removeprefix(b"all of it ")
    assert 0 < len(received) <= len(payload) // 2 + 1
    assert payload.startswith(received)
    assert server.received == b"the other way"
    assert (torn, len(client.lost), len(server.lost)) == ([True], 1, 1)


def test_powered_off_host_is_silent_and_resets_connections_after_restart() -> None:
    world = World()
    client, server = connected(world)
    world.loops[1].kill()
    world.network.end_process(world.loops[1], silent=True)
    client.stream.write(b"are you there?")
    world.run(1.0)
    assert client.lost == []

    world.network.power_up(OTHER)
    client.stream.write(b"and now?")
    world.run(1.0)
    assert len(client.lost) == 1
    assert server.received == b""


def test_closed_port_refuses_and_powered_off_host_times_out() -> None:
    world = World()
    errors: list[str] = []

    async def dial() -> None:
        try:
            async with asyncio.timeout(0.5):
                await world.loops[0].create_connection(Recorder, OTHER, PORT)
        except (ConnectionRefusedError, TimeoutError) as error:
            errors.append(type(error).__name__)

    world.loops[0].create_task(dial())
    world.run(1.0)
    world.network.end_process(world.loops[1], silent=True)
    world.loops[0].create_task(dial())
    world.run(1.0)

    assert errors == ["ConnectionRefusedError", "TimeoutError"]


def test_slow_reader_pauses_the_writer() -> None:
    world = World()
    client, server = connected(world)
    paused: list[str] = []
    client.pause_writing = lambda: paused.append("pause")  # type: ignore[method-assign]
    client.resume_writing = lambda: paused.append("resume")  # type: ignore[method-assign]
    client.stream.set_write_buffer_limits(high=1_000)
    server.stream.pause_reading()
    client.stream.write(bytes(2_000))
    world.run(1.0)
    assert paused == ["pause"]
    assert client.stream.get_write_buffer_size() == 2_000

    server.stream.resume_reading()
    world.run(1.0)
    assert paused == ["pause", "resume"]
    assert len(server.received) == 2_000


def test_paused_process_runs_its_due_callbacks_after_resuming() -> None:
    world = World()
    done: list[object] = []
    loop = world.loops[0]
    loop.call_later(0.1, done.append, 1)
    loop.call_later(0.2, done.append, 2)
    loop.pause()
    world.run(1.0)
    assert done == []
    loop.resume()
    world.run(0.1)
    assert done == [1, 2]


def test_killed_process_runs_no_more_code() -> None:
    world = World()
    done: list[object] = []
    loop = world.loops[0]

    async def work() -> None:
        try:
            await asyncio.sleep(1)
        finally:
            done.append("finally")

    loop.create_task(work())
    loop.call_later(0.5, done.append, "timer")
    loop.run_in_executor(None, done.append, "thread")
    loop.kill()
    world.run(3.0)

    assert done == []
    loop.release_pending()


def test_simulated_power_loss_keeps_synced_data_and_may_keep_more() -> None:
    survived = set()
    for seed in range(60):
        disk = SimulatedDisk(Random(seed))
        descriptor = disk.create(FILE)
        disk.write(descriptor, [b"a" * 100])
        disk.sync_data(descriptor)
        disk.sync_directory(FILE.parent)
        disk.write(descriptor, [b"b" * 200])
        disk.lose_power()
        content = disk.read(FILE)
        assert content[:100] == b"a" * 100
        assert set(content[100:]) <= {0, ord("b")}
        survived.add(len(content))
    assert min(survived) < 150 < max(survived)


def test_new_file_is_durable_only_after_its_directory_is_synced() -> None:
    kept = 0
    for seed in range(40):
        disk = SimulatedDisk(Random(seed))
        descriptor = disk.create(FILE)
        disk.write(descriptor, [b"synced"])
        disk.sync_data(descriptor)
        disk.lose_power()
        kept += disk.exists(FILE)
    assert 0 < kept < 40


def test_simulated_disk_raises_the_injected_errors_until_repaired() -> None:
    disk = SimulatedDisk(Random(1))
    descriptor = disk.create(FILE)
    disk.sync_error = errno.EIO
    with pytest.raises(OSError, match="failed"):
        disk.sync_data(descriptor)
    disk.full = True
    with pytest.raises(OSError, match="no space"):
        disk.write(descriptor, [b"more"])
    disk.repair()
    disk.write(descriptor, [b"more"])
    disk.sync_data(descriptor)
    assert disk.read(FILE) == b"more"


def test_failing_metadata_operations_do_not_affect_writes_and_syncs() -> None:
    disk = SimulatedDisk(Random(1))
    place = Path("/journal/segment-1")
    effects: list[int] = []
    descriptor = disk.create(place)
    disk.fail_names(errno.EIO, lambda: effects.append(1))
    disk.write(descriptor, [b"abc"])
    disk.sync_data(descriptor)
    with pytest.raises(OSError, match="keep a name"):
        disk.sync_directory(place.parent)
    with pytest.raises(OSError, match="keep a name"):
        disk.truncate(place, 1)

    assert (disk.read(place), disk.is_durable(place), len(effects)) == (b"abc", False, 2)
    disk.repair()
    disk.sync_directory(place.parent)
    assert disk.is_durable(place)


def test_full_disk_refuses_new_files() -> None:
    disk = SimulatedDisk(Random(1))
    disk.fill_up(lambda: None)
    with pytest.raises(OSError, match="no space"):
        disk.create(Path("/journal/segment-1"))
    disk.repair()
    disk.create(Path("/journal/segment-1"))
