"""A cluster on this machine, as files.

One folder a node, the keys that belong to none of them, and who is running.

    DATA/operator.key      the key that genesis trusts (0600)
    DATA/keys/NAME.key     keys made later, for brokers and accounts (0600)
    DATA/authority/        who signs the nodes' certificates: see cluster.certificates
    DATA/members.toml      the members, once they have changed
    DATA/node-N/           genesis.bin, fresh (until the first start), node.toml,
                           cluster.key (0600), tls/, journal/, state.lmdb, log/
"""

import secrets
import shutil
from collections import Counter
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from nacl.signing import SigningKey

from quorumbook.client.local_cluster import authorities_in
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.node_settings import node_toml
from quorumbook.cluster.runtime.local.own_key import own_key_file
from quorumbook.cluster.runtime.local.ownership import keep_owner_of_new_cluster
from quorumbook.cluster.runtime.local.placement import (
    has_own_files,
    is_spread,
    is_there,
    machines_of,
    nodes_elsewhere,
)
from quorumbook.cluster.runtime.local.process_table import lock_holder
from quorumbook.cluster.runtime.local.secret_files import create, make_folder, sync_folder
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config import ConfigError, Member, NodeConfig, key_files, load_node, load_profile
from quorumbook.config.locked_files import lock_key, locked_public_key
from quorumbook.config.text_files import read_text
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.domain.limits import Limit
from quorumbook.node.membership.member_list import Membership
from quorumbook.node.membership.members_file import read_members
from quorumbook.node.tls.files import AUTHORITIES

DEFAULT_BASE_PORT: Final = 7400
LOCAL_HOST: Final = "127.0.0.1"
PORTS_PER_NODE: Final = 10
SETTLER_PORT: Final = 3
"""From its node's port for clients."""
GENESIS_MAGIC: Final = b"QBGENES1"
GENESIS_CLUSTER_ID: Final = len(GENESIS_MAGIC)
CLUSTER_ID_SIZE: Final = 16
CLUSTER_KEY: Final = "cluster.key"
CLUSTER_KEY_SIZE: Final = 32
IDENTITY_SEAL: Final = "identity.seal"
"""The checksums of a node's genesis and cluster key, which detect any change."""
BASE_PORT: Final = "base-port"
"""Written before the members first change: until then the first node's port tells it."""
_FOLDER_MODE: Final = 0o700
_DRAFT: Final = ".draft"
_OPERATOR_KEY: Final = "operator.key"
_FOREIGN: Final = frozenset({"lost+found"})
"""Files that a new volume may already contain."""


@dataclass(frozen=True, slots=True)
class Plan:
    """The settings of a new cluster."""

    nodes: int
    base_port: int
    profile: str
    peer_tls: bool = True
    """Nodes identify each other with certificates."""
    client_tls: bool = False
    hosts: tuple[str, ...] = ()
    """Where each node runs; none for this machine."""
    rules: int = NEWEST_RULES
    """The trading rules that it begins with."""
    limits: tuple[int, ...] = ()
    """All limits that it begins with; none for those of the profile."""
    members: tuple[Member, ...] = ()
    """The nodes' numbers and addresses; none for those that follow from `hosts`."""


@dataclass(frozen=True, slots=True)
class Deployment:
    """A cluster that has been created in `root`."""

    root: Path
    members: tuple[Member, ...]
    cluster_id: str
    """The id in its genesis, in hexadecimal. It distinguishes clusters at the same addresses."""
    learners: frozenset[int] = frozenset()
    """The members that have no vote yet."""
    members_version: int = 0
    """Counts the changes of members that this machine knows of."""

    @property
    def voters(self) -> list[int]:
        """Return the numbers of the members that count for a majority."""
        return [one.number for one in self.members if one.number not in self.learners]

    @property
    def base_port(self) -> int:
        """Return the port from which those of all programs on this machine are counted."""
        try:
            return int((self.root / BASE_PORT).read_text())
        except FileNotFoundError, ValueError:
            first = self.members[0]
            return first.client_port - PORTS_PER_NODE * first.number

    def reopened(self) -> Deployment:
        """Return the cluster with the members that its files name now; itself if none is usable."""
        try:
            return open_deployment(self.root)
        except ConfigError, DeploymentError:
            return self

    def folder(self, number: int) -> Path:
        """Return the data folder of one node."""
        return self.root / f"node-{number}"

    def config_file(self, number: int) -> Path:
        """Return the configuration file of one node."""
        return self.folder(number) / "node.toml"

    def config(self, number: int) -> NodeConfig:
        """Return one node's configuration; ConfigError if its file has become invalid."""
        return load_node(self.config_file(number))

    def member(self, number: int) -> Member:
        """Return one node's addresses; DeploymentError when the cluster has no such node."""
        for member in self.members:
            if member.number == number:
                return member
        numbers = ", ".join(str(member.number) for member in self.members)
        raise DeploymentError(f"there is no node {number}; this cluster has nodes {numbers}")

    def lock_file(self, number: int) -> Path:
        """Return the file that a node has locked while it runs."""
        return self.folder(number) / "node.lock"

    def running(self, number: int) -> int | None:
        """Return the id of the process that has the node's data folder locked, or None.

        For display only: `cluster.runtime.local.processes.signal_node` reaches the right process.
        """
        return lock_holder(self.lock_file(number))

    def numbers_here(self) -> list[int]:
        """Return the nodes that have their data here, even with invalid settings."""
        others = {member.number for member in self.members_elsewhere()}
        numbers = [int(_suffix(folder)) for folder in node_folders(self.root)]
        if self.members_version:  # A removed node's description may still be here.
            former = set(numbers) - {member.number for member in self.members}
            others |= {number for number in former if not has_own_files(self.folder(number))}
        return [number for number in numbers if number not in others]

    @property
    def is_spread(self) -> bool:
        """Return whether the cluster runs on several machines."""
        return is_spread(self.root, self.members)

    def members_elsewhere(self) -> list[Member]:
        """Return the nodes that run on other machines."""
        return nodes_elsewhere(self.root, self.members)

    def members_here(self) -> list[Member]:
        """Return the nodes that belong on this machine, even if their folders are lost."""
        others = self.members_elsewhere()
        return [member for member in self.members if member not in others]

    def is_elsewhere(self, number: int) -> bool:
        """Return whether a node runs on another machine."""
        return any(member.number == number for member in self.members_elsewhere())

    def require_here(self, number: int) -> None:
        """Raise DeploymentError if there is no such node, or if it is on another machine."""
        if number in self.numbers_here():
            return
        host = self.member(number).host
        if self.is_elsewhere(number):
            raise DeploymentError(
                f"node {number} has no data in {self.root}: run this command on its machine, {host}"
            )

    def require_a_node_here(self) -> None:
        """Raise DeploymentError if all nodes are on other machines."""
        if self.members and not self.members_here():
            raise DeploymentError(
                f"no node has its data in {self.root}: run this command on a node's machine "
                f"({machines_of(self.members)})"
            )

    def starting(self, number: int) -> str:
        """Return the progress that a node reports while it loads its data, or ""."""
        try:
            return (self.folder(number) / "starting").read_text(errors="replace").strip()
        except OSError:
            return ""

    def unreadable(self) -> dict[int, str]:
        """Return, by node and in sentences, whose settings here cannot be used and why."""
        reasons = {}
        for number in sorted({*self.numbers_here(), *(one.number for one in self.members)}):
            if self.is_elsewhere(number) and not is_there(self.config_file(number)):
                continue
            try:
                self.config(number)
            except ConfigError as error:
                reasons[number] = str(error)
        return reasons

    def client_authorities(self) -> Path | None:
        """Return the file of authorities that clients trust; None if they use no TLS."""
        former = [int(_suffix(folder)) for folder in node_folders(self.root)]
        for number in (*(member.number for member in self.members), *former):
            try:
                if not self.config(number).tls.clients:
                    return None
            except ConfigError:
                # The settings of any node are enough, so one lost node does not block the others.
                continue
            if (file := authorities_in(self.root, self.folder(number))).exists():
                return file
        return self.root / "authority" / AUTHORITIES

    def operator_key(self) -> SigningKey:
        """Return the operator's key."""
        return read_key(own_key_file(self.root))

    def key_file(self, name: str) -> Path:
        """Return where the key of that name is or would be."""
        return self.root / "keys" / f"{name}.key"


def holds_cluster(root: Path) -> bool:
    """Return whether a cluster was created in `root`, whatever its state is."""
    return not (root / _DRAFT).exists() and bool(_settings(root))


def open_deployment(root: Path) -> Deployment:
    """Return the cluster in `root`, by the settings of the first node that has usable ones.

    Once the members have changed, the newest `members.toml` names them.

    DeploymentError when there is none or no node has a genesis, ConfigError when no node's settings
    can be used.
    """
    failure: ConfigError | None = None
    for file in _settings(root):
        try:
            members = load_node(file).members
        except ConfigError as error:
            failure = failure or error
            continue
        if listed := _newest_list(root):
            current = tuple(member.as_setting() for member in listed.members)
            learners = frozenset(listed.learners)
            return Deployment(root, current, _cluster_id(root), learners, listed.version)
        by_number = tuple(sorted(members, key=lambda member: member.number))
        return Deployment(root, by_number, _cluster_id(root))
    if failure is not None:
        raise failure
    raise DeploymentError(f"there is no cluster in {root}; `quorumbook up --data {root}` makes one")


def _newest_list(root: Path) -> Membership | None:
    """Return the newest list that a node here or `quorumbook members` has saved."""
    lists = []
    for folder in (root, *node_folders(root)):
        with suppress(ConfigError, OSError):  # Another copy will do.
            lists.append(read_members(folder))
    return max(filter(None, lists), key=lambda listed: listed.version, default=None)


def open_to_stop(root: Path) -> Deployment:
    """Return the cluster in `root`, without members if no node's settings can be used.

    Its processes can still be stopped. Raises DeploymentError if there is no cluster.
    """
    try:
        return open_deployment(root)
    except ConfigError, DeploymentError:
        if not node_folders(root):
            raise
        return Deployment(root, (), "")


def node_folders(root: Path) -> list[Path]:
    """Return the folders of the nodes without reading them, because a disk may have failed."""
    found = (folder for folder in root.glob("node-[1-9]*") if _suffix(folder).isdecimal())
    return sorted(found, key=lambda folder: int(_suffix(folder)))


def _suffix(folder: Path) -> str:
    return folder.name.removeprefix("node-")


def _settings(root: Path) -> list[Path]:
    return [file for folder in node_folders(root) if is_there(file := folder / "node.toml")]


def create_deployment(root: Path, plan: Plan) -> Deployment:
    """Create a new cluster in `root`, which must be absent or empty.

    After a crash, either all of it exists or nothing. If two commands do it at the same time, the
    second one fails and does not change the first one's cluster. Raises DeploymentError if the
    folder contains something else or cannot be created, ConfigError for an unknown profile or
    limit.
    """
    limits = plan.limits or genesis_limits(plan.profile)
    members = plan.members or _members(plan)
    try:
        with locked(root):
            keep_owner_of_new_cluster(root)
            return _create(root, plan, members, limits)
    except OSError as error:
        raise DeploymentError(
            f"no cluster can be made in {root}: {error.strerror} ({error.filename})"
        ) from error


def _create(
    root: Path, plan: Plan, members: tuple[Member, ...], limits: tuple[int, ...]
) -> Deployment:
    draft = root / _DRAFT
    if draft.exists() and not (root / _OPERATOR_KEY).exists():
        shutil.rmtree(draft)  # A crash interrupted it.
    elif draft.exists():
        _publish(draft, root)
        if not all((folder / "fresh").exists() for folder in node_folders(root)):
            # The caller would take it for new, and remove it after a failure.
            raise DeploymentError(f"there is a cluster in {root} already; run the command again")
        return open_deployment(root)
    if any(entry.name not in _FOREIGN for entry in root.iterdir()):
        raise DeploymentError(f"{root} is not empty and holds no cluster; choose another --data")
    try:
        cluster_id = _fill(draft, plan, members, limits)
    except BaseException:
        shutil.rmtree(draft, ignore_errors=True)
        raise
    _publish(draft, root)
    return Deployment(root, members, cluster_id.hex())


def _fill(draft: Path, plan: Plan, members: tuple[Member, ...], limits: tuple[int, ...]) -> bytes:
    """Write all files of a new cluster, durably, and return its id."""
    draft.mkdir(mode=_FOLDER_MODE)
    operator = SigningKey.generate()
    write_key(draft / _OPERATOR_KEY, operator)
    (draft / "keys").mkdir(mode=_FOLDER_MODE)
    cluster_id = secrets.token_bytes(CLUSTER_ID_SIZE)
    genesis = Genesis(cluster_id, 0, bytes(operator.verify_key), limits, plan.rules).encode()
    cluster_key = secrets.token_bytes(CLUSTER_KEY_SIZE)
    for member in members:
        settings = node_toml(
            member.number, members, plan.profile, peer_tls=plan.peer_tls, client_tls=plan.client_tls
        )
        _write_node(draft / f"node-{member.number}", settings, genesis, cluster_key)
    if plan.peer_tls or plan.client_tls:
        from quorumbook.cluster.runtime.local.certificates import Certificates

        Certificates(draft, members).make()
    sync_folder(draft)
    return cluster_id


def _publish(draft: Path, root: Path) -> None:
    """Move the complete files to their place.

    The operator's key is moved first and marks them as complete. `root` itself stays: it may be a
    mounted volume, or in a folder where only an administrator may write.
    """
    for entry in sorted(draft.iterdir(), key=lambda entry: entry.name != _OPERATOR_KEY):
        entry.rename(root / entry.name)
    draft.rmdir()
    sync_folder(root)


def remove_deployment(root: Path) -> None:
    """Delete a cluster that was just created and never worked."""
    for entry in root.iterdir():
        if entry.name in _FOREIGN:
            continue
        if entry.is_dir() and not entry.is_symlink():
            shutil.rmtree(entry)
        else:
            entry.unlink()


def genesis_limits(profile: str, chosen: Mapping[str, int] | None = None) -> tuple[int, ...]:
    """Return all limits of a new cluster.

    Each is the `chosen` value, or that in the profile's `genesis`, or the default. Raises
    ConfigError for an unknown name.
    """
    limits = list(default_limits())
    said = {**load_profile(profile).genesis, **(chosen or {})}
    for name, value in said.items():
        try:
            limits[Limit[name.upper()]] = value
        except KeyError:
            raise ConfigError(
                f"profile {profile}", f"there is no limit {name!r} - at `$.genesis`"
            ) from None
    return tuple(limits)


def read_key(file: Path) -> SigningKey:
    """Return the Ed25519 key in `file`: 64 hexadecimal digits, or a key with a passphrase.

    Raises DeploymentError for anything else.
    """
    try:
        return SigningKey(key_files.read_key(file, "warn", may_be_locked=True))
    except key_files.KeyReadError as error:
        raise DeploymentError(str(error)) from None


def read_public_key(file: Path) -> bytes:
    """Return the public key of the key in `file`, without asking for a passphrase."""
    with suppress(FileNotFoundError, ValueError):  # `read_key` explains them.
        if public := locked_public_key(read_text(file)):
            return public
    return bytes(read_key(file).verify_key)


def write_key(file: Path, key: SigningKey, passphrase: str = "") -> None:
    """Write `key` to a new file that only the owner may read.

    FileExistsError when there is one already.
    """
    create(file, lock_key(key, passphrase) if passphrase else bytes(key).hex().encode() + b"\n")


def ensure_key(file: Path) -> SigningKey:
    """Return the key in `file`; create it if there is none. Two processes get the same key."""
    if not file.exists():
        make_folder(file.parent)
        with suppress(FileExistsError):
            write_key(file, SigningKey.generate())
    return read_key(file)


def _cluster_id(root: Path) -> str:
    """Return the cluster id in most of the nodes' genesis files.

    So one invalid file does not matter.
    """
    found: Counter[str] = Counter()
    for folder in node_folders(root):
        with suppress(OSError):
            content = (folder / "genesis.bin").read_bytes()
            if content.startswith(GENESIS_MAGIC[:-1]):
                found[content[GENESIS_CLUSTER_ID:][:CLUSTER_ID_SIZE].hex()] += 1
    if not found:
        raise DeploymentError(f"no node in {root} has a genesis.bin that can be used")
    return found.most_common(1)[0][0]


def _members(plan: Plan) -> tuple[Member, ...]:
    most = 65_535 - PORTS_PER_NODE * plan.nodes - 2
    if not 1_024 <= plan.base_port <= most:
        raise DeploymentError(f"base port {plan.base_port} is not in 1024..{most}")
    hosts = plan.hosts or (LOCAL_HOST,) * plan.nodes
    first_ports = [plan.base_port + PORTS_PER_NODE * number for number in range(1, plan.nodes + 1)]
    return tuple(
        Member(number, host, first, first + 1, first + 2)
        for number, (host, first) in enumerate(zip(hosts, first_ports, strict=True), start=1)
    )


def _write_node(folder: Path, settings: str, genesis: bytes, cluster_key: bytes) -> None:
    for part in (folder, folder / "journal", folder / "log"):
        part.mkdir(mode=_FOLDER_MODE)
    create(folder / "genesis.bin", genesis)
    create(folder / "fresh", b"")  # Never started: its empty journal has lost nothing.
    create(folder / CLUSTER_KEY, cluster_key)
    create(folder / "node.toml", settings.encode())
