"""The quorum that operators have voted for also counts for releases."""

import pytest

from quorumbook.cluster.operations.releases.quorum import Quorum, agreed_quorum, store_quorum
from quorumbook.cluster.runtime.output.failure import DeploymentError
from tests.cluster.operations.machines.example_file import PUBLIC
from tests.cluster.operations.releases.server import Server


@pytest.mark.parametrize(
    ("stored", "answers", "nodes", "expected"),
    [
        (2, [3, 3, 2], 3, 3),
        (2, [9, 2, 2], 3, 2),
        (3, [3, 2], 3, 3),
        (3, [2, 2, 3], 3, 2),
        (3, [2, 2, 3], 5, 3),
    ],
)
def test_one_node_cannot_change_the_stored_quorum(
    stored: int, answers: list[int], nodes: int, expected: int
) -> None:
    assert agreed_quorum(Quorum(stored), [*map(Quorum, answers)], nodes).size == expected


def test_revocation_needs_two_nodes_and_is_never_forgotten() -> None:
    answers = [Quorum(2, frozenset(PUBLIC[1:])), Quorum(2, frozenset(PUBLIC[1:2]))]
    assert agreed_quorum(Quorum(2, frozenset(PUBLIC[:1])), answers, 3).revoked == {*PUBLIC[:2]}


@pytest.mark.integration
@pytest.mark.parametrize("quorum", [Quorum(3), Quorum(2, frozenset(PUBLIC[:1]))])
def test_stored_quorum_counts_while_the_nodes_are_down(server: Server, quorum: Quorum) -> None:
    store_quorum(server.file.parent, quorum)
    with pytest.raises(DeploymentError, match=f"{quorum.size} operators of .* must sign"):
        server.command().forward(server.signed("2", 0, 1))
    server.command().forward(server.signed("2", 0, 1, 2))
    assert server.version == "2"
