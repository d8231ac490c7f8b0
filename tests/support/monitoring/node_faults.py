"""Node faults as context managers. On exit, each applies the runbook's repair."""

import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from resource import RLIMIT_NOFILE, prlimit
from typing import Final, NamedTuple

import pytest
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import load_pem_private_key
from cryptography.x509 import load_pem_x509_certificate
from msgspec import structs

from quorumbook.chaos.mutants.mutant import Mutant
from quorumbook.chaos.mutants.planting import planted
from quorumbook.chaos.real import wrong_clock
from quorumbook.chaos.real.clients import misbehaving_client
from quorumbook.chaos.real.tracer import late_syncs
from quorumbook.chaos.real.volume import Volume
from quorumbook.client import Client, SyncClient
from quorumbook.cluster.operations.members.changing import MemberChanges
from quorumbook.cluster.operations.members.wishes import Place, Wish
from quorumbook.cluster.runtime.local.addresses import addresses_in_use
from quorumbook.cluster.runtime.local.certificates import AUTHORITY_FOLDER, Signer, make_peer
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST
from quorumbook.cluster.runtime.local.processes import await_leader, signal_node, start_node
from quorumbook.cluster.runtime.local.programs import Program
from quorumbook.cluster.runtime.local.status import fetch_status
from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.journal.journal_segment import segment_name
from quorumbook.node.consensus.journal.synced_position import POSITION_FILE, read_position
from quorumbook.node.membership.requests import Change
from quorumbook.node.tls.files import FOLDER, PEERS
from tests.support.monitoring.background_trading import flood, trading
from tests.support.monitoring.caused_alerts import repeating
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

SETTINGS: Final = """
[timing]
heartbeat_ms = 100
election_min_ms = 500
election_max_ms = 800

[gateway]
connections = 20
"""
"""Of each node: few connections, and elections that a slow disk does not cause."""
_LEFT_BYTES: Final = 1_900_000_000
_LATE: Final = "fdatasync,io_submit:delay_exit=300000"
"""Every sync of a journal takes 0.3 s longer."""
_STOPPED_SECONDS: Final = 0.003
_SCRAPED_SECONDS: Final = 1.5
"""A process that serves for so long is seen by Prometheus."""
_WRONG_DEPOSITS: Final = Mutant(
    "deposit-too-high",
    "a deposit credits too much",
    "node/engine/accounts/accounts.py",
    "    ledger.credit(account, amount, treasury)\n    state.writer.deposited",
    "    ledger.credit(account, amount + 1, treasury)\n    state.writer.deposited",
    breaks=("one log",),
)


class Watched(NamedTuple):
    """A running cluster of three with an account `alice`, and its disk if it has one of its own."""

    cluster: Terminal
    disk: Volume | None

    def leader(self) -> int:
        """Return which node leads."""
        return await_leader(self.cluster.deployment).node

    def followers(self) -> list[int]:
        """Return the other nodes."""
        leader = self.leader()
        return [number for number in (1, 2, 3) if number != leader]

    def process(self, number: int) -> int:
        """Return the process of a node."""
        process = self.cluster.deployment.running(number)
        assert process is not None
        return process

    def restart(self, number: int) -> None:
        """Stop a node and start it."""
        self.cluster("node", "stop", str(number))
        self.cluster("node", "start", str(number))


@contextmanager
def restarts(watched: Watched) -> Iterator[None]:
    """A supervisor starts a node each time it ends, until somebody stops that."""
    deployment = watched.cluster.deployment

    def end_and_start() -> None:
        # Not by commands: on a busy machine, three rounds of them outlast the alert's window.
        signal_node(deployment, 1, signal.SIGKILL)
        wait_until(lambda: deployment.running(1) is None and not addresses_in_use(deployment, 1))
        start_node(deployment, 1)

    with repeating(end_and_start, _SCRAPED_SECONDS):
        yield


@contextmanager
def leaders_that_pause(watched: Watched) -> Iterator[None]:
    """Each leader is suspended until the others have elected another one."""
    deployment = watched.cluster.deployment

    def pause_leader() -> None:
        leader = watched.leader()
        others = [one for one in deployment.members if one.number != leader]

        def is_replaced() -> bool:
            found = [fetch_status(deployment, member) for member in others]
            return any(one is not None and one.leader not in {0, leader} for one in found)

        with suspended(watched, leader):
            wait_until(is_replaced)

    with repeating(pause_leader):
        yield


@contextmanager
def truncated_journal(watched: Watched) -> Iterator[None]:
    """A node has lost the end of its journal, and cannot catch up while another one is stopped."""
    damaged, stopped = watched.followers()
    for number in (damaged, stopped):
        watched.cluster("node", "stop", str(number))
    segment = max((watched.cluster.deployment.folder(damaged) / "journal").glob("segment-*"))
    synced = read_position(FileSystem(), segment.parent.parent / POSITION_FILE)
    assert synced is not None
    assert segment.name == segment_name(synced.segment)
    os.truncate(segment, synced.offset - 1)
    start_node(watched.cluster.deployment, damaged)
    try:
        yield
    finally:
        watched.cluster("node", "start", str(stopped))


@contextmanager
def suspended(watched: Watched, number: int) -> Iterator[None]:
    """A node does not run during the block."""
    process = watched.process(number)
    os.kill(process, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(process, signal.SIGCONT)


@contextmanager
def overloaded_snapshots(watched: Watched) -> Iterator[None]:
    """A node gets only a fraction of a core while snapshots are taken."""
    process = watched.process(watched.followers()[0])

    def stop_briefly() -> None:
        os.kill(process, signal.SIGSTOP)
        time.sleep(_STOPPED_SECONDS)
        os.kill(process, signal.SIGCONT)

    with (
        SyncClient(lambda: Client.local(watched.cluster.data)) as venue,
        repeating(stop_briefly, pause_seconds=0.001),
        repeating(venue.admin.checkpoint),
    ):
        yield


@contextmanager
def suspended_follower(watched: Watched) -> Iterator[None]:
    """A follower neither answers nor takes log entries."""
    with suspended(watched, watched.followers()[0]), trading(watched.cluster):
        yield


@contextmanager
def outage_during_a_challenge_window(watched: Watched) -> Iterator[None]:
    """All nodes stand still while a result waits for its payout."""
    event = watched.cluster("event", "create", "Delayed?", "--independent")["event"]
    market = str(watched.cluster("market", "create", str(event), "Delayed")["market"])
    watched.cluster("market", "terms", market, "--challenge", "20s")
    watched.cluster("market", "close", market)
    watched.cluster("resolution", "propose", market, "1")
    with suspended(watched, 1), suspended(watched, 2), suspended(watched, 3):
        time.sleep(6)
    yield
    wait_until(lambda: watched.cluster("market", "show", market)["state"] == "resolved", 120)


@contextmanager
def new_node_that_never_starts(watched: Watched) -> Iterator[None]:
    """A replacement waits for its new node; `members cancel` gives it up."""
    wish = Wish(Change.REPLACE, (watched.followers()[0],), Place(LOCAL_HOST))
    MemberChanges(watched.cluster.deployment, print).request(wish)
    try:
        yield
    finally:
        watched.cluster("members", "cancel")


@contextmanager
def slow_disks(watched: Watched) -> Iterator[None]:
    """The disks of both followers are slow, so that orders wait for a majority."""
    with flood(watched.cluster), _traced(watched, watched.followers(), _LATE):
        yield


@contextmanager
def hung_disks(watched: Watched) -> Iterator[None]:
    """No sync ends on both followers. Their event loops still run."""
    with trading(watched.cluster), _traced(watched, watched.followers(), late_syncs(900)):
        yield


@contextmanager
def _traced(watched: Watched, nodes: list[int], injection: str) -> Iterator[None]:
    if os.geteuid() != 0 or shutil.which("strace") is None:
        pytest.skip("a slow disk needs root and strace")
    words = ["strace", "-f", "-qq", "-o", "/dev/null", "-e", "signal=none"]
    words += [f"--inject={one}" for one in injection.split()]
    processes = [word for one in nodes for word in ("-p", str(watched.process(one)))]
    # Every system call of the nodes waits for strace, so it needs its own share of the processor.
    with subprocess.Popen([*words, *processes], start_new_session=True) as tracer:
        try:
            yield
        finally:
            tracer.send_signal(signal.SIGINT)


@contextmanager
def ended_certificate(watched: Watched) -> Iterator[None]:
    """A node starts with an expired certificate; `keys rotate` replaces it."""
    deployment = watched.cluster.deployment
    authority = (deployment.root / AUTHORITY_FOLDER / "authority.pem").read_bytes()
    key = load_pem_private_key(authority, password=None)
    assert isinstance(key, ec.EllipticCurvePrivateKey)
    signer = Signer(key, load_pem_x509_certificate(authority))
    watched.cluster("node", "stop", "2")
    (deployment.folder(2) / FOLDER / PEERS).write_bytes(make_peer(signer, 2, days=0))
    watched.cluster("node", "start", "2")
    yield
    watched.cluster("keys", "rotate")


@contextmanager
def crowd(watched: Watched) -> Iterator[None]:
    """More clients log in than a node takes, until its `connections` are raised."""
    deployment = watched.cluster.deployment
    member, key = deployment.member(3), deployment.key_file("alice")
    place = (member.host, str(member.client_port), str(key))
    words = [sys.executable, "-m", misbehaving_client.__name__, misbehaving_client.CROWD, *place]
    with subprocess.Popen(words, stdout=subprocess.DEVNULL) as clients:
        try:
            yield
        finally:
            clients.kill()
    file = deployment.config_file(3)
    file.write_text(file.read_text().replace("connections = 20", "connections = 2000"))
    watched.restart(3)


@contextmanager
def low_limit_of_keys(watched: Watched) -> Iterator[None]:
    """The exchange has as many keys as it allows, until the limit is raised."""
    watched.cluster("config", "limit", "keys", "2")
    yield
    watched.cluster("config", "limit", "keys", "8000000")


@contextmanager
def halt(watched: Watched) -> Iterator[None]:
    """An operator halts the exchange, and resumes it."""
    watched.cluster("pause", "halted")
    yield
    watched.cluster("pause", "none")


@contextmanager
def few_open_files(watched: Watched) -> Iterator[None]:
    """A node may open hardly more files than it has open, until it starts with a higher limit."""
    process = watched.process(3)
    count = len(list(Path(f"/proc/{process}/fd").iterdir()))
    _, hard = prlimit(process, RLIMIT_NOFILE)
    prlimit(process, RLIMIT_NOFILE, (count + 3, hard))
    yield
    watched.restart(3)


@contextmanager
def wrong_clock_of_one_machine(watched: Watched) -> Iterator[None]:
    """A node's clock is two seconds ahead, until it is set right."""
    deployment = watched.cluster.deployment
    clock = deployment.folder(2) / "clock"
    clock.write_text("2")
    own = Program.own()
    places = [str(Path(wrong_clock.__file__).parent), *filter(None, [own.path])]
    watched.cluster("node", "stop", "2")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("QUORUMBOOK_CHAOS_CLOCK", str(clock))
        start_node(deployment, 2, program=structs.replace(own, path=os.pathsep.join(places)))
    yield
    clock.write_text("0")


@contextmanager
def full_disk(watched: Watched) -> Iterator[None]:
    """Another program's file leaves hardly any room, until it is deleted."""
    if watched.disk is None:
        pytest.skip("a full disk needs root, loop devices and ext4")
    watched.disk.fill(_LEFT_BYTES)
    yield
    watched.disk.free()


@contextmanager
def other_states(watched: Watched) -> Iterator[None]:
    """A node credits deposits wrongly, and stops when the others disagree with it."""
    cluster = watched.cluster
    deployment = cluster.deployment
    cluster("node", "stop", "3")
    with planted(_WRONG_DEPOSITS) as sources:
        start_node(deployment, 3, program=Program(sys.executable, path=str(sources)))
        cluster("account", "deposit", "alice", "1")
        wait_until(lambda: deployment.running(3) is None)
        yield
    cluster("node", "start", "3", "--recover")
    for number in (1, 2):
        watched.restart(number)
