"""The folder of a node that joins a running cluster, or gets a new address."""

import re
import shutil
import tomllib
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Final, Literal

import msgspec

from quorumbook.cluster.runtime.local.certificates import AUTHORITY_FOLDER, Certificates
from quorumbook.cluster.runtime.local.deployment import (
    CLUSTER_KEY,
    CLUSTER_KEY_SIZE,
    Deployment,
    node_folders,
)
from quorumbook.cluster.runtime.local.node_settings import members_toml
from quorumbook.cluster.runtime.local.secret_files import create, make_folder, replace, sync_folder
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config import ConfigError, Member, load_node
from quorumbook.config.sealed_files import read_unsealed
from quorumbook.config.text_files import parse_toml, read_text
from quorumbook.node.confirmation import replica_keys
from quorumbook.node.confirmation.restores import read_restore
from quorumbook.node.membership.member_list import Membership
from quorumbook.node.membership.members_file import MEMBERS_FILE, members_text
from quorumbook.node.tls.files import AUTHORITIES, CLIENTS, FOLDER, PEERS

_SETTINGS: Final = "node.toml"
_GENESIS: Final = "genesis.bin"
_FRESH: Final = "fresh"
_PUBLIC: Final = frozenset({_SETTINGS, _GENESIS, f"{FOLDER}/{AUTHORITIES}"})
_NAMES: Final = _PUBLIC | {
    CLUSTER_KEY,
    MEMBERS_FILE,
    _FRESH,
    replica_keys.FILE,
    *(f"{FOLDER}/{name}" for name in (PEERS, CLIENTS)),
}
_OWN_LINE: Final = re.compile(r"\s*(number|data|joins)\s*=")
_MEMBERS_HEADER: Final = re.compile(r"\s*\[\[\s*members\s*\]\]")


class NewNode(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """All files of a new node, secrets included, by their paths in its folder."""

    format: Literal[1]
    node: int
    files: dict[str, bytes]


def cluster_keys(deployment: Deployment) -> bytes:
    """Return the content of the nodes' `cluster.key`. Raises DeploymentError if it is not here."""
    folders = [deployment.folder(member.number) for member in deployment.members]
    for folder in (deployment.root / AUTHORITY_FOLDER, *folders):
        file = folder / CLUSTER_KEY
        if file.is_file() and len(content := read_unsealed(file)) >= CLUSTER_KEY_SIZE:
            return content
    raise DeploymentError(
        "a change of members needs the key that all nodes share: run this command on the machine "
        f"that has {AUTHORITY_FOLDER}/{CLUSTER_KEY}, or copy a node's {CLUSTER_KEY} to "
        f"{deployment.root / AUTHORITY_FOLDER}"
    )


def keep_cluster_key(deployment: Deployment) -> None:
    """Copy the nodes' key to `authority/`: the folders that have it may all be replaced."""
    file = deployment.root / AUTHORITY_FOLDER / CLUSTER_KEY
    if not file.exists():
        make_folder(file.parent)
        replace(file, cluster_keys(deployment))


def require_authority(deployment: Deployment) -> None:
    """Raise DeploymentError if a node would need a certificate that cannot be signed now."""
    if not _uses_tls(deployment):
        return
    certificates = Certificates(deployment.root, deployment.members)
    if not certificates.can_sign():
        raise DeploymentError(
            f"the node needs a certificate, and {deployment.root / AUTHORITY_FOLDER} has no key "
            "to sign it: run this command on the operator's machine"
        )
    if certificates.last_step() != "drop":
        raise DeploymentError("finish `quorumbook keys rotate --authority` first")


def new_node(deployment: Deployment, listed: Membership, number: int) -> NewNode:
    """Return the files of a learner. Its settings are those of a node whose folder is here."""
    model = _model(deployment)
    members = [member.as_setting() for member in listed.members]
    head = f'number = {number}\ndata = "."\njoins = true\n'
    files = {
        _SETTINGS: _settings(model / _SETTINGS, members, head),
        _GENESIS: (model / _GENESIS).read_bytes(),
        CLUSTER_KEY: cluster_keys(deployment),
        MEMBERS_FILE: members_text(listed).encode(),
        _FRESH: b"",
    }
    if (listed_keys := deployment.root / replica_keys.FILE).exists():
        # Without them, the node would take the leader's word for who the replicas are.
        try:
            keys = replica_keys.read_replica_keys(listed_keys)
        except ValueError as error:
            raise DeploymentError(str(error)) from error
        files[replica_keys.FILE] = replica_keys.encode_replica_keys(keys, read_restore(listed_keys))
    if _uses_tls(deployment):
        own = next(member for member in members if member.number == number)
        issued = Certificates(deployment.root, deployment.members).files_for(own)
        files |= {f"{FOLDER}/{name}": content for name, content in issued.items()}
    return NewNode(1, number, files)


def write_node(root: Path, node: NewNode, *, public_only: bool = False) -> None:
    """Create a node's folder, whole or not at all. Raises DeploymentError if there is one."""
    if not _PUBLIC - {f"{FOLDER}/{AUTHORITIES}"} <= node.files.keys() <= _NAMES or node.node < 1:
        raise DeploymentError("these are not the files of a new node; nothing was changed")
    folder, draft = root / f"node-{node.node}", root / f".node-{node.node}"
    if folder.exists():
        raise DeploymentError(f"{folder} exists already; nothing was changed")
    shutil.rmtree(draft, ignore_errors=True)  # An interrupted attempt has left it.
    for part in (draft, *(() if public_only else (draft / "journal", draft / "log"))):
        make_folder(part)
    _write(draft, {n: c for n, c in node.files.items() if n in _PUBLIC or not public_only})
    draft.rename(folder)
    sync_folder(root)


def write_address(deployment: Deployment, moved: Member) -> None:
    """Put a new address into the settings of a node here, and into its certificate."""
    file = deployment.config_file(moved.number)
    members = [moved if one.number == moved.number else one for one in load_node(file).members]
    settings = _settings(file, members)
    if _uses_tls(deployment):
        issued = Certificates(deployment.root, deployment.members).files_for(moved)
        replace(deployment.folder(moved.number) / FOLDER / CLIENTS, issued[CLIENTS])
    replace(file, settings)


def _write(folder: Path, files: Mapping[str, bytes]) -> None:
    for name, content in files.items():
        make_folder((folder / name).parent)
        create(folder / name, content)


def _model(deployment: Deployment) -> Path:
    """Return a folder with usable settings: a member's if possible, else a former member's."""
    folders = [deployment.folder(member.number) for member in deployment.members]
    for folder in (*folders, *reversed(node_folders(deployment.root))):
        try:
            load_node(folder / _SETTINGS)
        except ConfigError:
            continue
        if (folder / _GENESIS).is_file():
            return folder
    raise DeploymentError(f"no node's folder in {deployment.root} has {_SETTINGS} and {_GENESIS}")


def _uses_tls(deployment: Deployment) -> bool:
    tls = load_node(_model(deployment) / _SETTINGS).tls
    return tls.peers or tls.clients


def _settings(file: Path, members: Iterable[Member], head: str = "") -> bytes:
    """Return `file` with other members, and perhaps another node's first lines; comments stay."""
    kept, table = [], ""
    for line in read_text(file).splitlines():
        if line.lstrip().startswith("["):
            table = line
        if not _MEMBERS_HEADER.match(table) and not (head and not table and _OWN_LINE.match(line)):
            kept.append(line)
    text = head + "\n".join([*"\n".join(kept).rstrip().splitlines(), *members_toml(members)]) + "\n"
    try:
        parse_toml(text)
    except tomllib.TOMLDecodeError as error:
        raise DeploymentError(f"write the members in {file} as [[members]] tables") from error
    return text.encode()
