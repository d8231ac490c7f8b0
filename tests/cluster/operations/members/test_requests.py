"""Who may change the members of a running cluster, and who learns of it."""

from collections.abc import Iterator

import pytest

from quorumbook.client import Client, SyncClient
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.cluster.operations.members.access import MemberAccess
from quorumbook.cluster.operations.members.node_files import cluster_keys
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.cluster.runtime.local.own_key import chosen_key
from quorumbook.cluster.runtime.local.processes import Watch
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.audit.trail import read_lines
from quorumbook.node.member_frames import MembersChange
from quorumbook.node.membership.member_list import Address
from quorumbook.node.membership.requests import Change
from quorumbook.node.protocol import messages
from tests.support.node.members import QUICK_CATCH_UP
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

ELSEWHERE = MembersChange(Change.MOVE, 0, (2,), Address("127.0.0.1", 1, 2, 3))


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    """Return a running cluster with a trader."""
    with running_cluster(tmp_path_factory.mktemp("members") / "data", QUICK_CATCH_UP) as terminal:
        terminal("account", "create", "alice", "--deposit", "10")
        yield terminal


def access_as(cluster: Terminal, name: str) -> MemberAccess:
    """Return access with another key than the operator's."""
    with chosen_key(name):
        return MemberAccess(cluster.deployment)


@pytest.mark.parametrize("key", [None, bytes(32)])
def test_operators_key_without_the_cluster_key_changes_nothing(
    cluster: Terminal, key: bytes | None
) -> None:
    with pytest.raises(DeploymentError, match="PROOF_INVALID"):
        MemberAccess(cluster.deployment).send(ELSEWHERE, key)

    assert cluster("members", "list")["version"] == 0

    def is_audited() -> bool:
        folders = cluster.data.glob("node-*/audit/logins")
        return any(line.get("result") == "PROOF_INVALID" for f in folders for line in read_lines(f))

    wait_until(is_audited)


def test_only_an_operator_that_is_not_stopped_may_ask(cluster: Terminal) -> None:
    cluster("keys", "init", "second")
    cluster("keys", "grant", "second", "operator")
    cluster("risk", "stop", "key", "second", "--reason", "security")
    leader = cluster("members", "list")["leader"]

    for name in ("alice", "second"):
        for change in (ELSEWHERE, MembersChange(messages.TRANSFER_LEADER, numbers=(leader,))):
            with pytest.raises(DeploymentError, match="an operator's key that is not stopped"):
                access_as(cluster, name).send(change, cluster_keys(cluster.deployment))


def test_trader_sees_only_the_ports_for_clients(cluster: Terminal) -> None:
    with SyncClient(lambda: Client.local(cluster.data, "alice")) as alice:
        members = alice.queries.members()

    assert [one.client_port for one in members] == [
        member.client_port for member in cluster.deployment.members
    ]
    assert {(one.peer_port, one.http_port) for one in members} == {(0, 0)}


def test_request_that_would_leave_two_voters_is_refused_with_the_reason(cluster: Terminal) -> None:
    assert "would end with 2 voters" in cluster("members", "remove", "1", code=1)
    assert "node 9 cannot lead" in cluster("leader", "transfer", "9", code=1)


def test_connected_client_learns_of_a_replaced_leader(cluster: Terminal) -> None:
    assert cluster("leader", "transfer", "1")["leader"] == 1
    known = KnownNodes([member.client for member in cluster.deployment.members])
    key = read_key(cluster.deployment.key_file("alice"))
    lines: list[str] = []
    watch = Watch(cluster.deployment, lines.append)
    watch.check()
    with SyncClient(lambda: Client(known, key)) as alice:
        replaced = cluster("members", "replace", "1")

        assert [one["node"] for one in replaced["members"]] == [2, 3, 4]
        wait_until(lambda: set(map(str, known)) == {one["address"] for one in replaced["members"]})
        assert alice.queries.account() is not None
    assert cluster("members", "replace", "1")["version"] == replaced["version"]
    assert cluster.deployment.running(1) is None
    assert (watch.check(), lines) == (3, ["node 1 has been removed"])
