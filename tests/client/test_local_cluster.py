"""What a client learns from the folder that `quorumbook up` has made."""

from pathlib import Path

import pytest

from quorumbook.client import NotConnectedError
from quorumbook.client.local_cluster import find_cluster

GOOD = """
number = {0}
tls = {{ clients = true }}

[[members]]
number = 1
host = "Zürich"
client_port = 7410
"""


def write(root: Path, number: int, content: bytes) -> None:
    """Write a node's settings."""
    folder = root / f"node-{number}"
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "node.toml").write_bytes(content)


@pytest.mark.parametrize(
    "bad", [b"", b"number = \n", b"\xff\xff", b"members = []", b"members = 3", b"members = [3]"]
)
def test_cluster_is_found_from_any_readable_node_config(tmp_path: Path, bad: bytes) -> None:
    write(tmp_path, 1, bad)
    (tmp_path / "node-2" / "node.toml").mkdir(parents=True)
    with pytest.raises(NotConnectedError, match=r"no node can be used: .*node-1/node.toml: "):
        find_cluster(tmp_path)
    write(tmp_path, 3, GOOD.format(3).encode("utf-16"))
    found = find_cluster(tmp_path)
    assert found.addresses == [("Zürich", 7410)]
    assert found.tls == tmp_path / "authority" / "authorities.pem"


def test_empty_data_folder_raises_an_error_that_suggests_up(tmp_path: Path) -> None:
    with pytest.raises(
        NotConnectedError, match=r"there is no cluster in .*; `quorumbook up` makes"
    ):
        find_cluster(tmp_path)
