"""Certificates, their authority and the cluster key are replaced while nodes run."""

import asyncio
import json
import shutil
import stat
from os import urandom
from pathlib import Path
from typing import Any

import pytest
import uvloop
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.local.certificates import Certificates
from quorumbook.cluster.runtime.local.cluster_key import ClusterKey
from quorumbook.cluster.runtime.local.deployment import Deployment, Plan, create_deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.consensus.peers.peer_handshake import Handshake, PeerIdentity
from quorumbook.node.consensus.replica import Replica
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.tls.credentials import Credentials, CredentialsError
from quorumbook.node.tls.files import AUTHORITIES, FOLDER, PEERS
from tests.support.consensus.three_replicas import ThreeReplicas
from tests.support.waiting import eventually

STEPS = ((), ("--authority", "announce"), ("--authority", "switch"), ("--authority", "drop"))


@pytest.fixture
def deployment(tmp_path: Path) -> Deployment:
    """Make the files of a cluster; nothing runs."""
    return create_deployment(tmp_path / "cluster", Plan(3, 7_000, "default"))


def keys(deployment: Deployment, *words: str) -> tuple[int, str]:
    """Run `quorumbook keys`."""
    result = CliRunner().invoke(app, ["keys", *words, "--data", str(deployment.root)])
    return result.exit_code, result.output


def cluster_keys(deployment: Deployment) -> list[bytes]:
    """Return what each node has in its file."""
    return [
        (deployment.folder(member.number) / "cluster.key").read_bytes()
        for member in deployment.members
    ]


def holder(node: int, keys: bytes) -> PeerIdentity:
    """Return a node that has `keys` in its file."""
    held = [keys[at : at + 32] for at in range(0, len(keys), 32)]
    return PeerIdentity(node, (1, 2), bytes(32), lambda: held)


class Deployed(ThreeReplicas):
    """Replicas that read the certificates and the shared key of a deployment."""

    deployment: Deployment

    async def start(self, node: int, **options: Any) -> Replica:
        """Start one node."""
        folder = self.deployment.folder(node)
        found = Credentials(folder, peers=True, clients=False)
        keys = DataDirectory(folder).read_cluster_keys
        return await super().start(node, tls=found.peers, cluster_keys=keys, **options)


@pytest.mark.integration
def test_restarted_node_reconnects_after_every_rotation_step(
    tmp_path: Path, deployment: Deployment
) -> None:
    first = cluster_keys(deployment)

    async def play() -> None:
        cluster = Deployed(tmp_path)
        cluster.deployment = deployment
        for node in (1, 2, 3):
            await cluster.start(node)
        for step in STEPS:
            code, output = await asyncio.to_thread(keys, deployment, "rotate", *step)
            assert code == 0, output
            await cluster.stop(3)
            await cluster.start(3)
            await eventually(lambda: cluster.machines[3].replica.connected_peers == [1, 2])
            await cluster.commit(" ".join(step).encode() or b"certificates")
        refusals = [machine.replica.stats.refusals for machine in cluster.machines.values()]
        for node in (1, 2, 3):
            await cluster.stop(node)
        assert not any(count for counts in refusals for count in counts.values())

    uvloop.run(play())
    (last,) = set(cluster_keys(deployment))  # All nodes have the same new key.
    assert len(last) == 32
    assert last not in first


@pytest.mark.parametrize("newer", [1, 2, 3])
def test_nodes_one_rotation_step_apart_share_a_cluster_key(
    deployment: Deployment, newer: int
) -> None:
    key = ClusterKey(deployment.root, deployment.members)
    held = [cluster_keys(deployment)[0]]
    for step in (key.announce, key.switch, key.drop):
        step()
        step()  # Again, as after an interruption.
        held.append(cluster_keys(deployment)[0])
    assert [len(keys) for keys in held] == [32, 64, 64, 32]

    for dials, listens in ((newer, newer - 1), (newer - 1, newer)):
        dialer = Handshake(holder(2, held[dials]), 1, urandom)
        listener = Handshake(holder(1, held[listens]), None, urandom)
        listener.receive(dialer.receive(listener.receive(dialer.start())))
        assert dialer.keys is not None
        assert listener.keys is not None


def test_rotation_step_out_of_order_is_refused(deployment: Deployment) -> None:
    certificates = Certificates(deployment.root, deployment.members)
    before = certificates.shown()
    for early in (certificates.switch, certificates.drop):
        with pytest.raises(DeploymentError, match="announce"):
            early()
    assert certificates.shown() == before
    certificates.announce()
    with pytest.raises(DeploymentError, match="switch"):
        certificates.announce()


def test_private_keys_are_owner_only_and_never_printed(deployment: Deployment) -> None:
    output = "".join(keys(deployment, "rotate", *step)[1] for step in STEPS)
    code, shown = keys(deployment, "show", "--certificates", "--json")
    folders = [deployment.root / "authority", *deployment.root.glob("node-*/tls")]
    files = [file for folder in folders for file in folder.iterdir()]

    assert code == 0
    assert {stat.S_IMODE(folder.stat().st_mode) for folder in folders} == {0o700}
    assert {stat.S_IMODE(file.stat().st_mode) for file in files} == {0o600}
    assert "PRIVATE" not in output + shown
    assert [one["name"] for one in json.loads(shown)][:3] == [
        "authority/authority",
        "node-1/tls/peers",
        "node-1/tls/clients",
    ]


def test_keys_can_be_rotated_while_a_node_folder_is_missing(deployment: Deployment) -> None:
    """Replacing a stolen key cannot wait for a new disk."""
    before = cluster_keys(deployment)[0]
    shutil.rmtree(deployment.folder(3))
    codes = [keys(deployment, "rotate", *step)[0] for step in STEPS]
    after = {(deployment.folder(number) / "cluster.key").read_bytes() for number in (1, 2)}

    assert codes == [0, 0, 0, 0]
    assert len(after) == 1
    assert before not in after
    assert not deployment.folder(3).exists()


def test_missing_certificates_are_issued_and_existing_ones_kept(deployment: Deployment) -> None:
    kept = (deployment.folder(1) / FOLDER / PEERS).read_bytes()
    for file in (deployment.folder(2) / FOLDER).iterdir():
        file.unlink()
    with pytest.raises(CredentialsError, match="quorumbook keys issue-certificates"):
        Credentials(deployment.folder(2), peers=True, clients=False)
    code, output = keys(deployment, "issue-certificates", "--json")

    assert (code, len(json.loads(output)["made"])) == (0, 1)
    assert Credentials(deployment.folder(2), peers=True, clients=True).peers is not None
    assert (deployment.folder(1) / FOLDER / PEERS).read_bytes() == kept


def test_missing_certificate_authority_is_not_replaced_by_a_new_one(deployment: Deployment) -> None:
    """The certificate authority's key may be stored elsewhere.

    Other nodes would refuse a new authority's certificates.
    """
    kept = deployment.root / "authority"
    kept.rename(deployment.root / "elsewhere")
    for file in (deployment.folder(2) / FOLDER).iterdir():
        file.unlink()
    code, output = keys(deployment, "issue-certificates")

    assert code == 1
    assert "authority.pem back" in " ".join(output.split())
    assert not kept.exists()


def test_unreadable_certificate_files_keep_the_previous_credentials(deployment: Deployment) -> None:
    folder = deployment.folder(1)
    credentials = Credentials(folder, peers=True, clients=False)
    assert credentials.peers is not None
    first = credentials.peers()
    whole = (folder / FOLDER / AUTHORITIES).read_bytes()
    (folder / FOLDER / AUTHORITIES).write_bytes(whole[:100])
    assert credentials.peers() is first
    (folder / FOLDER / AUTHORITIES).unlink()
    assert credentials.peers() is first
    (folder / FOLDER / AUTHORITIES).write_bytes(whole)
    assert credentials.peers() is not first
