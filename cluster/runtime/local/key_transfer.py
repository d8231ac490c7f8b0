"""Takes new keys from the operator's machine to a node's, without a copy on the operator's disk.

DATA/authority/waiting-N   node N has not been sent the result of the last `keys rotate`
"""

from pathlib import Path
from typing import Final, Literal

import msgspec
from cryptography import x509
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from quorumbook.cluster.runtime.local import spare_certificates
from quorumbook.cluster.runtime.local.certificates import AUTHORITY_FOLDER, Certificates
from quorumbook.cluster.runtime.local.cluster_key import ClusterKey, Step, take_step
from quorumbook.cluster.runtime.local.deployment import CLUSTER_KEY_SIZE, Deployment
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.tls.files import AUTHORITIES, CLIENTS, FOLDER, PEERS

_WAITING: Final = "waiting-"


class NodeKeys(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """All secrets that one node gets."""

    format: Literal[1]
    cluster_id: str
    node: int
    tls: dict[str, str]
    """The files of its folder `tls`, by name."""
    step: Step
    cluster_key: str
    """The key that `step` is about, in hexadecimal; "" if the operator's machine has none."""


def export_keys(deployment: Deployment, number: int) -> NodeKeys:
    """Return a new key and certificate for a node, and how far a change of the authority is."""
    certificates = Certificates(deployment.root, deployment.members)
    files = certificates.files_for(deployment.member(number))
    step = certificates.last_step()
    key = ClusterKey(deployment.root, deployment.members).newest()
    tls = {name: content.decode() for name, content in files.items()}
    if (deployment.root / "agreement.json").exists():  # Only machines that have joined use them.
        spares = certificates.spares_for(deployment.member(number))
        tls[spare_certificates.FILE] = msgspec.json.encode(spares).decode()
    return NodeKeys(1, deployment.cluster_id, number, tls, step, key.hex())


def install_keys(deployment: Deployment, content: bytes) -> int:
    """Write the output of `keys export` into a node's folder, and return the node's number.

    Raises DeploymentError, before anything is changed, if it is damaged or for another machine.
    """
    try:
        keys = msgspec.json.decode(content, type=NodeKeys)
        cluster_key = bytes.fromhex(keys.cluster_key)
        _check(keys, cluster_key)
    except msgspec.DecodeError, KeyError, ValueError:
        raise DeploymentError(
            "the input is not the output of `quorumbook keys export`; nothing was changed"
        ) from None
    if keys.cluster_id != deployment.cluster_id:
        raise DeploymentError(f"these keys are for another cluster, {keys.cluster_id[:12]}")
    deployment.require_here(keys.node)
    folder = deployment.folder(keys.node)
    if cluster_key:
        take_step(folder, keys.step, cluster_key)
    make_folder(folder / FOLDER)
    for name in (AUTHORITIES, PEERS, CLIENTS):
        replace(folder / FOLDER / name, keys.tls[name].encode())
    spares = spare_certificates.spares_file(deployment.root)
    if spares.name in keys.tls and spares.parent.is_dir():
        replace(spares, keys.tls[spares.name].encode())
    for_clients = deployment.root / AUTHORITY_FOLDER / AUTHORITIES
    if for_clients.exists():
        replace(for_clients, keys.tls[AUTHORITIES].encode())
    return keys.node


def _check(keys: NodeKeys, cluster_key: bytes) -> None:
    if len(cluster_key) not in {0, CLUSTER_KEY_SIZE}:
        raise ValueError
    x509.load_pem_x509_certificates(keys.tls[AUTHORITIES].encode())
    for name in (PEERS, CLIENTS):
        load_pem_private_key(keys.tls[name].encode(), password=None)
        x509.load_pem_x509_certificate(keys.tls[name].encode())


def waiting_nodes(deployment: Deployment) -> list[int]:
    """Return the nodes on other machines whose keys were not exported since the last rotation."""
    others = (member.number for member in deployment.members_elsewhere())
    return [number for number in others if _mark(deployment, number).exists()]


def mark_waiting(deployment: Deployment) -> None:
    """Record that all nodes on other machines need new keys."""
    for member in deployment.members_elsewhere():
        replace(_mark(deployment, member.number), b"")


def mark_exported(deployment: Deployment, number: int) -> None:
    """Record that a node's keys have left this machine."""
    _mark(deployment, number).unlink(missing_ok=True)


def transfer_command(deployment: Deployment, number: int) -> str:
    """Return the commands that give a node on another machine its keys. They need no login."""
    file = f"keys-{number}.json"
    return (
        f"(umask 077; quorumbook keys export {number} --data {deployment.root} > {file}), and on "
        f"{deployment.member(number).host}: quorumbook keys install --data /var/lib/quorumbook < "
        f"{file}"
    )


def _mark(deployment: Deployment, number: int) -> Path:
    return deployment.root / AUTHORITY_FOLDER / f"{_WAITING}{number}"
