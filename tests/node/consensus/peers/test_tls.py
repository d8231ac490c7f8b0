"""Mutual TLS between nodes, with real sockets and certificates."""

import asyncio
import gc
import ssl
from collections.abc import Awaitable, Callable
from contextlib import closing, suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import uvloop

from quorumbook.cluster.runtime.local.certificates import Signer, make_authority
from quorumbook.node.consensus.errors import ConsensusError
from quorumbook.node.consensus.peers.peer_tls import PeerTlsHandshake
from quorumbook.node.consensus.peers.peer_transport import MAX_PENDING_CONNECTIONS, TLS_RECORD_BYTES
from quorumbook.node.consensus.replica import Replica
from quorumbook.node.tls.files import peer_name
from tests.support.consensus.replica_process import TIMING
from tests.support.consensus.three_replicas import DEADLINE, ThreeReplicas
from tests.support.node.certificate_files import credentials
from tests.support.waiting import eventually

pytestmark = pytest.mark.integration

OURS = make_authority()


class TlsReplicas(ThreeReplicas):
    """Three replicas, each with its certificate."""

    async def start(self, node: int, **options: Any) -> Replica:
        """Start one node, with a valid certificate unless `tls` is given."""
        if "tls" not in options:
            options["tls"] = credentials(self.root / f"files-{node}", OURS, node).peers
        return await super().start(node, **options)


def run(scenario: Callable[[TlsReplicas], Awaitable[None]], root: Path) -> None:
    """Run a scenario on a fresh cluster, of which node 3 does not run yet."""

    async def play() -> None:
        reports: list[Any] = []
        asyncio.get_running_loop().set_exception_handler(lambda _, report: reports.append(report))
        cluster = TlsReplicas(root)
        await cluster.start(1)
        await cluster.start(2)
        try:
            await scenario(cluster)
        finally:
            for node in list(cluster.machines):
                await cluster.stop(node)
        assert reports == []

    uvloop.run(play())


async def ended(reader: asyncio.StreamReader) -> None:
    """Return once the other side has closed the connection."""
    with suppress(ConnectionResetError):
        assert await reader.read() == b""


def test_small_and_maximum_size_entries_replicate_over_tls(tmp_path: Path) -> None:
    async def scenario(cluster: TlsReplicas) -> None:
        await cluster.commit(b"small")
        await cluster.start(3)
        await cluster.commit(b"x" * (8 << 20))
        await cluster.wait_until_equal()
        assert {len(group) for group in cluster.machines[3].groups} == {5, 8 << 20}

    run(scenario, tmp_path)


def test_leader_stays_while_an_entry_crosses_a_slow_link_once(tmp_path: Path) -> None:
    """The entry takes two seconds, twice the election timeout, and a majority needs it."""
    timing = replace(TIMING, election_least=0.7, election_most=1.0)
    entry = b"x" * 200_000
    records: list[int] = []

    async def copy_slowly(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with suppress(OSError, asyncio.IncompleteReadError), closing(writer):
            while header := await reader.readexactly(5):
                record = await reader.readexactly(int.from_bytes(header[3:]))
                records.append(len(record))
                await asyncio.sleep(len(record) / 100_000)
                if writer.is_closing():  # Its node has stopped meanwhile.
                    return
                writer.write(header + record)

    async def scenario(cluster: TlsReplicas) -> None:
        direct = cluster.ports[0]

        async def relay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            back, on = await asyncio.open_connection("127.0.0.1", direct)
            await asyncio.gather(copy_slowly(reader, on), copy_slowly(back, writer))

        await cluster.stop(1)
        await cluster.stop(2)
        await cluster.start(1, timing=timing)
        server = await asyncio.start_server(relay, "127.0.0.1", 0)
        cluster.ports[0] = server.sockets[0].getsockname()[1]
        await cluster.start(2, timing=timing)
        leader = await cluster.leader()
        term = leader.replica.term
        records.clear()
        await leader.propose(entry)
        await cluster.wait_until_equal()
        server.close()

        assert (leader.replica.is_leader, leader.replica.term) == (True, term)
        assert len(entry) < sum(records) < 2 * len(entry)
        assert max(records) == TLS_RECORD_BYTES + 17  # With its type and its tag.

    run(scenario, tmp_path)


def relies_on_tls(replica: Replica) -> dict[int, bool]:
    """Return for each connected peer whether its frames go without a keyed hash."""
    connections = replica._transport._connections.items()
    return {peer: one._wire is not None and one._wire.relies_on_tls for peer, one in connections}


def test_direct_connections_drop_the_keyed_hash_and_relayed_ones_keep_it(tmp_path: Path) -> None:
    """The relay has the certificates of both nodes, but not the cluster key."""

    async def copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with suppress(OSError):
            while data := await reader.read(1 << 16):
                writer.write(data)
        writer.transport.abort()

    async def scenario(cluster: TlsReplicas) -> None:
        as_one, as_three = (credentials(cluster.root / f"as-{n}", OURS, n).peers for n in (1, 3))
        assert as_one is not None
        assert as_three is not None

        async def relay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            back, on = await asyncio.open_connection(
                "127.0.0.1", cluster.ports[0], ssl=as_three().dialling, server_hostname=peer_name(1)
            )
            await asyncio.gather(copy(reader, on), copy(back, writer))

        server = await asyncio.start_server(relay, "127.0.0.1", 0, ssl=as_one().listening)
        direct = cluster.ports[0]
        cluster.ports[0] = server.sockets[0].getsockname()[1]
        third = await cluster.start(3)
        cluster.ports[0] = direct
        await eventually(lambda: relies_on_tls(third) == {1: False, 2: True})
        await cluster.commit(b"on both kinds of connection")
        await cluster.wait_until_equal()
        assert relies_on_tls(third) == {1: False, 2: True}
        server.close()

    run(scenario, tmp_path)


@pytest.mark.parametrize(
    ("signer", "number", "days", "reason"),
    [
        (make_authority(), 3, 365, "not of this cluster's authority"),
        (OURS, 1, 365, "another certificate"),
        (OURS, 3, -1, "has expired"),
    ],
    ids=["another cluster's", "another node's", "expired"],
)
def test_node_with_an_invalid_certificate_is_refused_with_the_reason(
    tmp_path: Path, signer: Signer, number: int, days: int, reason: str
) -> None:
    async def scenario(cluster: TlsReplicas) -> None:
        errors: list[ConsensusError] = []
        stranger = credentials(
            cluster.root / "stranger", signer, number, believed=OURS, days=days
        ).peers
        await cluster.stop(1)
        await cluster.start(1, on_refusal=errors.append)
        refused = await cluster.start(3, tls=stranger)
        await eventually(lambda: any(reason in str(error) for error in errors))
        await eventually(lambda: refused.stats.refusals["certificate"] > 0)
        assert cluster.machines[1].replica.stats.refusals["certificate"] > 0
        assert refused.connected_peers == []
        await cluster.commit(b"without it")

    run(scenario, tmp_path)


def test_node_without_tls_is_refused_despite_the_cluster_key(tmp_path: Path) -> None:
    async def scenario(cluster: TlsReplicas) -> None:
        plain = await cluster.start(3, tls=None)
        await eventually(lambda: cluster.machines[1].replica.stats.refusals["certificate"] > 0)
        assert plain.connected_peers == []

    run(scenario, tmp_path)


def test_client_port_certificate_is_refused_on_the_peer_port(tmp_path: Path) -> None:
    async def scenario(cluster: TlsReplicas) -> None:
        files = cluster.root / "files-1" / "tls"
        context = ssl.create_default_context(cafile=files / "authorities.pem")
        context.check_hostname = False
        context.load_cert_chain(files / "clients.pem")
        reader, writer = await asyncio.open_connection("127.0.0.1", cluster.ports[0], ssl=context)
        async with asyncio.timeout(DEADLINE):
            assert await reader.read() == b""
        writer.close()
        refusals = cluster.machines[1].replica.stats.refusals
        assert {kind: count for kind, count in refusals.items() if count} == {"certificate": 1}

    run(scenario, tmp_path)


def test_unfinished_tls_handshakes_are_evicted_or_time_out(tmp_path: Path) -> None:
    async def scenario(cluster: TlsReplicas) -> None:
        strangers = [
            await asyncio.open_connection("127.0.0.1", cluster.ports[0])
            for _ in range(MAX_PENDING_CONNECTIONS + 10)
        ]
        async with asyncio.timeout(TIMING.handshake / 2):
            for reader, _writer in strangers[:10]:
                await ended(reader)
        assert not any(reader.at_eof() for reader, _writer in strangers[10:])
        await cluster.start(3)
        await eventually(lambda: cluster.machines[3].replica.connected_peers == [1, 2])
        async with asyncio.timeout(DEADLINE):
            for reader, _writer in strangers:
                await ended(reader)
        for _reader, writer in strangers:
            writer.close()

    run(scenario, tmp_path)


def test_failed_tls_handshakes_are_freed_without_garbage_collection(tmp_path: Path) -> None:
    async def scenario(cluster: TlsReplicas) -> None:
        def count_failed() -> int:
            handshakes = (one for one in gc.get_objects() if type(one) is PeerTlsHandshake)
            return sum(one.peer is None and one.closed.is_set() for one in handshakes)

        await cluster.leader()
        gc.collect()
        before = count_failed()
        gc.disable()  # As in a running node: nothing may wait for a full collection.
        try:
            for _ in range(20):
                reader, writer = await asyncio.open_connection("127.0.0.1", cluster.ports[0])
                writer.write(b"this is not TLS")
                with suppress(ConnectionResetError):
                    await reader.read()
                writer.close()
            assert count_failed() - before < 5  # The last ones may still be closing.
        finally:
            gc.enable()

    run(scenario, tmp_path)
