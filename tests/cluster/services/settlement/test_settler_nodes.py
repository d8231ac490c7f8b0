"""Settlers whose nodes are not in the cluster get other ones."""

from pathlib import Path

from quorumbook.cluster.operations.deploy.settler_nodes import follow_nodes
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment


def test_settler_of_a_node_that_a_restored_cluster_lacks_gets_the_free_node(tmp_path: Path) -> None:
    deployment = create_deployment(tmp_path / "restored", Plan(3, 20_000, "dev"))
    files = [deployment.root / f"settler-{number}" / "settler.toml" for number in (1, 2, 3)]
    line = 'node = "../node-{}/node.toml"\n'
    for file, node in zip(files, (1, 4, 3), strict=True):
        file.parent.mkdir()
        file.write_text(line.format(node))

    assert follow_nodes(deployment) == ["settler-2 reads from node 2 now"]
    for node, file in enumerate(files, 1):
        assert file.read_text().endswith(line.format(node))
    assert follow_nodes(deployment) == []
