"""Programs with a key against three real nodes, of which one lies."""

import asyncio
import shutil
from collections.abc import Awaitable, Callable, Iterator
from pathlib import Path
from typing import NamedTuple

import pytest
from msgspec import structs
from nacl.signing import SigningKey

from quorumbook.client import Client, ClientTiming, NotConfirmedError, SyncClient, load_key
from quorumbook.client.formats.records import MEMBER
from quorumbook.client.streams import two_nodes
from quorumbook.client.streams.compared_fields import NAMES
from quorumbook.client.transport.connection import Address
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.cluster.operations.members import access
from quorumbook.cluster.operations.members.access import MemberAccess
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue import clients
from quorumbook.cluster.runtime.venue.created import require_created_market
from quorumbook.cluster.runtime.venue.roles import protect_cluster
from quorumbook.cluster.services.markets.directory import Directory
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.node.domain.terms import Role
from quorumbook.node.protocol import messages, refusals
from quorumbook.node.protocol.encoding import encode_refused
from quorumbook.node.protocol.fields import field_i64
from tests.support.free_ports import free_ports
from tests.support.node.lossy_relay import LossyRelay
from tests.support.node.lying_nodes import (
    addresses_of,
    denying_the_switch,
    is_answer,
    relays_to,
    require_signatures,
    swapping,
)
from tests.support.terminal import Terminal, running_cluster

pytestmark = [pytest.mark.integration, pytest.mark.slow]

RAIN, SNOW = 1, 2
SWAP = swapping(b"Rain", b"Snow")
IMPATIENT = ClientTiming(reply=2)


class Nodes(NamedTuple):
    """A cluster, and relays to its nodes. The leader's is the first."""

    terminal: Terminal
    relays: list[LossyRelay]

    def run[T](
        self,
        work: Callable[[Client], Awaitable[T]],
        addresses: KnownNodes | list[tuple[str, int]] | None = None,
        **options: object,
    ) -> T:
        """Return what `work` finds with an operator's client that asks two nodes."""

        async def run() -> T:
            key = load_key(self.terminal.data / "operator.key")
            chosen = {"two_nodes": True, **options}
            client = Client(addresses or addresses_of(self.relays), key, **chosen)  # type: ignore[arg-type]
            try:
                return await work(client)
            finally:
                await client.close()

        return asyncio.run(run())


def _cluster(data: Path) -> Iterator[Terminal]:
    with running_cluster(data) as terminal:
        with SyncClient(lambda: Client.local(data)) as operator:
            for _ in range(3):
                operator.admin.grant_key(Role.REPLICA, bytes(SigningKey.generate().verify_key))
            operator.vault.bind(1, bytes([1]) * 20, bytes([2]) * 20)
            event = operator.admin.create_event("Weather", exclusive=False).result
            for name in ("Rain", "Snow"):
                operator.admin.create_market(event, name)
        protect_cluster(terminal.deployment)
        yield terminal


def _relayed(terminal: Terminal) -> Iterator[Nodes]:
    leader = terminal("status")["leader"]
    with relays_to(terminal.deployment) as relays:
        relays.insert(0, relays[leader - 1])
        del relays[leader]
        yield Nodes(terminal, relays)


@pytest.fixture(scope="module")
def signed(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    """Return a cluster whose commands are signed."""
    for terminal in _cluster(tmp_path_factory.mktemp("signed") / "data"):
        require_signatures(terminal)
        yield terminal


@pytest.fixture
def nodes(signed: Terminal) -> Iterator[Nodes]:
    """Return that cluster with honest relays."""
    yield from _relayed(signed)


@pytest.fixture
def unsigned(tmp_path: Path) -> Iterator[Nodes]:
    """Return a protected cluster before the switch."""
    for terminal in _cluster(tmp_path / "data"):
        yield from _relayed(terminal)


async def name_of_rain(client: Client) -> str:
    """Return the name that a client believes the market Rain to have."""
    market = await client.queries.market(RAIN, linearizable=False)
    assert market is not None
    return market.name


def silence(relay: LossyRelay) -> None:
    """Let a node accept connections, and say nothing."""
    relay.loses = lambda _: True


def test_client_that_asks_one_node_believes_the_lie(nodes: Nodes) -> None:
    nodes.relays[0].changes = SWAP
    assert nodes.run(name_of_rain, two_nodes=False) == "Snow"


@pytest.mark.parametrize("liar", [0, 1, 2])
def test_false_name_is_not_believed_even_if_its_node_denies_the_switch(
    nodes: Nodes, liar: int
) -> None:
    nodes.relays[liar].changes = denying_the_switch(SWAP)
    assert nodes.run(name_of_rain) == "Rain"
    by_name = nodes.run(lambda client: client.queries.market("Rain"))
    assert by_name is not None
    assert by_name.number == RAIN


def test_contradicted_node_is_named_in_the_log(
    nodes: Nodes, caplog: pytest.LogCaptureFixture
) -> None:
    nodes.relays[0].changes = SWAP
    nodes.run(name_of_rain)
    assert f"two nodes contradict 127.0.0.1:{nodes.relays[0].port} about MARKET" in caplog.text


def test_node_is_not_named_for_a_market_that_was_created_after_its_answer(
    nodes: Nodes, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def work(client: Client) -> None:
        await client.open()
        event = (await client.admin.create_event("Later", exclusive=False)).result
        last = (await client.admin.create_market(event, "Fog")).result

        async def create_meanwhile(*_: object) -> bool:
            monkeypatch.undo()
            await client.admin.create_market(event, "Frost")
            return True

        monkeypatch.setattr(two_nodes.TwoNodes, "are_needed", create_meanwhile)
        assert await client.queries.market(last + 1) is not None

    nodes.run(work)
    assert "contradict" not in caplog.text


def test_node_that_keeps_denying_a_market_is_named(
    nodes: Nodes, caplog: pytest.LogCaptureFixture
) -> None:
    def deny(frame: bytes) -> bytes:
        if not is_answer(frame, messages.MARKET):
            return frame
        return encode_refused(
            refusals.NOT_FOUND, closing=False, request=field_i64(frame, messages.ANSWER_REQUEST)
        )

    nodes.relays[0].changes = deny
    assert nodes.run(name_of_rain) == "Rain"
    assert f"two nodes contradict 127.0.0.1:{nodes.relays[0].port} about MARKET" in caplog.text


def test_damaged_answer_of_another_node_is_ignored(nodes: Nodes) -> None:
    def damage(frame: bytes) -> bytes:
        if not is_answer(frame, messages.MARKET):
            return frame
        return (len(frame) - 8).to_bytes(4, "little") + frame[4:-8]

    nodes.relays[1].changes = damage
    assert nodes.run(name_of_rain) == "Rain"


def test_silent_or_dead_node_stops_nothing(nodes: Nodes) -> None:
    silence(nodes.relays[2])
    assert nodes.run(name_of_rain) == "Rain"
    dead = ("127.0.0.1", free_ports(1)[0])
    assert nodes.run(name_of_rain, [*addresses_of(nodes.relays[:2]), dead]) == "Rain"


def test_new_market_is_confirmed_at_once_by_the_only_follower(nodes: Nodes) -> None:
    """A follower executes a command after the leader has replied."""
    silence(nodes.relays[2])

    async def work(client: Client) -> None:
        await client.open()
        for name in map(str, range(20)):
            number = (await client.admin.create_market(1, name)).result
            await require_created_market(client, number, 1, name)
        with pytest.raises(DeploymentError, match="two nodes know no such new market"):
            await require_created_market(client, RAIN, 1, "19")

    nodes.run(work)


def test_liar_and_one_honest_node_give_no_answer(nodes: Nodes) -> None:
    nodes.relays[0].changes = denying_the_switch(SWAP)
    silence(nodes.relays[2])
    with pytest.raises(NotConfirmedError, match=r"is outnumbered.*is silent"):
        nodes.run(name_of_rain, timing=IMPATIENT)


def test_history_that_a_follower_has_not_stated_counts_only_if_the_third_node_is_down(
    nodes: Nodes,
) -> None:
    """The relays play a leader and a follower to which it has given a second history."""

    def unstated(frame: bytes) -> bytes:
        if is_answer(frame, messages.CONFIRMATION):
            return frame[: messages.ANSWER_RECORDS] + bytes(messages.CONFIRMATION_SIZE)
        return SWAP(frame)

    nodes.relays[0].changes, nodes.relays[1].changes = SWAP, unstated
    with pytest.raises(NotConfirmedError, match="has not stated that entry"):
        nodes.run(name_of_rain, timing=IMPATIENT)
    dead = ("127.0.0.1", free_ports(1)[0])
    assert nodes.run(name_of_rain, [*addresses_of(nodes.relays[:2]), dead]) == "Snow"


def test_neither_learnt_addresses_nor_two_addresses_of_one_node_confirm(nodes: Nodes) -> None:
    liar = nodes.relays[0]
    liar.changes = SWAP
    known = KnownNodes([("127.0.0.1", liar.port), ("localhost", liar.port)])
    known.learn(b"", 1, [Address(*one) for one in addresses_of(nodes.relays)])
    with pytest.raises(NotConfirmedError):
        nodes.run(name_of_rain, known, timing=IMPATIENT)


def test_what_cannot_change_is_confirmed_once(nodes: Nodes) -> None:
    async def work(client: Client) -> None:
        assert await name_of_rain(client) == "Rain"
        for relay in nodes.relays[1:]:
            relay.loses = lambda frame: is_answer(frame, messages.MARKET)
        assert await name_of_rain(client) == "Rain"
        nodes.relays[0].changes = SWAP
        with pytest.raises(NotConfirmedError):
            await name_of_rain(client)

    nodes.run(work, two_nodes=NAMES, timing=IMPATIENT)


def test_resolver_finds_the_true_market_of_its_file(nodes: Nodes, tmp_path: Path) -> None:
    (file := tmp_path / "markets.csv").write_text("event,market\nWeather,Rain\n")
    directory = Directory(read_markets_file(file))
    nodes.relays[0].changes = denying_the_switch(SWAP)
    nodes.run(lambda client: directory.refresh(client.queries))
    assert list(directory.listed) == [RAIN]


def test_command_line_signs_for_the_market_that_was_named(nodes: Nodes) -> None:
    nodes.relays[0].changes = denying_the_switch(SWAP)
    route = clients.Route([Address(*one) for one in addresses_of(nodes.relays)], None, None)
    with clients.routed(route):
        assert nodes.terminal("market", "open", "Snow")["market"] == SNOW


def test_leaders_member_list_adds_no_address_that_nobody_has_named(
    nodes: Nodes, tmp_path: Path
) -> None:
    """Otherwise a leader could name a second address of its own, and confirm itself."""
    real = nodes.terminal.deployment
    shutil.copy(real.root / "operator.key", tmp_path)
    (tmp_path / "node-1").mkdir()
    shutil.copy(real.config_file(1), tmp_path / "node-1")
    # A machine without nodes, which knows the cluster by the relays' addresses.
    members = tuple(
        structs.replace(member, client_port=relay.port, host="localhost" if at else member.host)
        for at, (member, relay) in enumerate(zip(real.members, nodes.relays, strict=True))
    )
    machine = Deployment(tmp_path, members, real.cluster_id, members_version=-1)
    with pytest.raises(DeploymentError, match=f"--accept {real.members[0].client} --accept"):
        MemberAccess(machine).read()
    assert not (tmp_path / "members.toml").exists()
    MemberAccess(machine, accepted=[one.client for one in real.members]).read()
    assert (tmp_path / "members.toml").exists()


@pytest.mark.parametrize("voters", [1, 3])
def test_member_list_that_only_one_node_has_is_not_saved(
    nodes: Nodes, tmp_path: Path, voters: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(access, "ClientTiming", lambda: IMPATIENT)
    real, liar = nodes.terminal.deployment, nodes.terminal("status")["leader"]
    shutil.copy(real.root / "operator.key", tmp_path)
    (tmp_path / "node-1").mkdir()
    shutil.copy(real.config_file(1), tmp_path / "node-1")
    ordered = sorted(real.members, key=lambda one: one.number != liar)
    members = tuple(
        structs.replace(one, client_port=relay.port, host="localhost" if at else one.host)
        for at, (one, relay) in enumerate(zip(ordered, nodes.relays, strict=True))
    )

    def lie(frame: bytes) -> bytes:
        if not is_answer(frame, messages.MEMBERS):
            return frame
        rows = [list(one) for one in MEMBER.iter_unpack(frame[messages.ANSWER_RECORDS :])]
        for place, row in enumerate(rows):  # The version and the vote.
            row[0], row[4] = 1_000, place < voters
        return frame[: messages.ANSWER_RECORDS] + b"".join(MEMBER.pack(*row) for row in rows)

    nodes.relays[0].changes = lie
    machine = Deployment(tmp_path, members, real.cluster_id)
    with pytest.raises(DeploymentError, match=r"fewer than three voters|another member list"):
        MemberAccess(machine, accepted=[one.client for one in real.members]).read()
    assert not (tmp_path / "members.toml").exists()


def test_node_that_denies_the_switch_alone_gets_no_signature(
    nodes: Nodes, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(two_nodes, "NOTICE_NS", 0)
    nodes.relays[0].changes = denying_the_switch(SWAP)
    for relay in nodes.relays[1:]:
        silence(relay)

    async def work(client: Client) -> None:
        assert await name_of_rain(client) == "Snow"
        for relay in nodes.relays[1:]:
            relay.loses = lambda _: False
        with pytest.raises(NotConfirmedError, match="start this program again"):
            await client.open()

    nodes.run(work)


def test_switch_that_a_folder_remembers_cannot_be_denied(nodes: Nodes, tmp_path: Path) -> None:
    first, second = (KnownNodes(addresses_of(nodes.relays)) for _ in range(2))
    first.remember_switch_in(tmp_path)
    nodes.run(name_of_rain, first)
    nodes.relays[0].changes = denying_the_switch(SWAP)
    for relay in nodes.relays[1:]:
        silence(relay)
    second.remember_switch_in(tmp_path)
    with pytest.raises(NotConfirmedError):
        nodes.run(name_of_rain, second, timing=IMPATIENT)


def test_one_node_suffices_until_the_switch_and_the_client_goes_on_after_it(
    unsigned: Nodes,
) -> None:
    for relay in unsigned.relays[1:]:
        silence(relay)

    async def work(client: Client) -> None:
        await client.open()
        assert await name_of_rain(client) == "Rain"
        for relay in unsigned.relays[1:]:
            relay.loses = lambda _: False
        await asyncio.to_thread(require_signatures, unsigned.terminal)
        await client.admin.open_market(RAIN)
        unsigned.relays[0].changes = SWAP
        assert await name_of_rain(client) == "Rain"

    unsigned.run(work)
