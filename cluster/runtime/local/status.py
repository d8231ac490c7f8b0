"""What each node says about itself on its operators' page."""

from concurrent.futures import ThreadPoolExecutor
from typing import Annotated, Final

import msgspec

from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.config import Member
from quorumbook.config.outgoing.blocking import fetch_internal

TIMEOUT_SECONDS: Final = 2.0


class Build(msgspec.Struct, frozen=True):
    """Which program a node runs."""

    version: str
    form: str


class Checkpoint(msgspec.Struct, frozen=True):
    """A node's last durable checkpoint; index 0 before the first."""

    index: int
    state_digest: str
    ledger_digest: str
    interval_bytes: int = 0
    """The bytes of log between two checkpoints."""


class Setup(msgspec.Struct, frozen=True):
    """The choices that tell the kind of an exchange."""

    chain_id: int
    vault_version: int
    is_protected: bool
    requires_signatures: bool
    first_address: Annotated[str, msgspec.Meta(pattern="^([0-9a-f]{40})?$")]


class Venue(msgspec.Struct, frozen=True):
    """Sizes of a node's state."""

    sessions: int
    accounts: int
    events: int
    markets: int
    open_orders: int
    commands_applied: int
    rejections: dict[str, int]
    setup: Setup
    restrictions: tuple[str, ...] = ()
    """The kill switch and the pause that hold for the whole exchange."""
    late_limit: int | None = None
    """In micro-USDC. A node of 0.9.0 does not show it, and one may run during an upgrade."""


class Rules(msgspec.Struct, frozen=True):
    """Which trading rules apply, and the newest that a node and its peers support."""

    current: int
    newest: int
    peers: dict[int, int]


class Members(msgspec.Struct, frozen=True):
    """The member list that a node knows."""

    version: int = 0
    learners: tuple[int, ...] = ()
    changing: bool = False


class Confirmation(msgspec.Struct, frozen=True):
    """How far the replicas have confirmed a node's history, and what the node waits for."""

    is_required: bool = False
    has_key: bool = False
    replicas: int = 0
    needed: int = 0
    stated_index: int = 0
    confirmed_index: int = 0
    waits_for: str = ""
    waiting_index: int = 0
    waiting_digest: str = ""
    waiting_stamp_ns: int = 0
    snapshot_index: int = 0
    snapshot_hash: str = ""
    others: dict[int, int] = {}


class Progress(msgspec.Struct, frozen=True):
    """Why a node does not do its work; "" if it does."""

    trouble: str = ""


class NodeStatus(msgspec.Struct, frozen=True):
    """The part of `/status` that the command line uses; unknown fields are ignored."""

    cluster_id: str
    node: int
    role: str
    ready: bool
    term: int
    leader: int
    commit_index: int
    applied_index: int
    last_index: int
    chain_digest: str
    build: Build
    checkpoint: Checkpoint
    venue: Venue
    rules: Rules
    recovering: bool = False
    members: Members = Members()
    confirmation: Confirmation = msgspec.field(default_factory=Confirmation)
    progress: Progress = Progress()

    @property
    def words(self) -> str:
        """Return the role, and anything that limits the node's part in the cluster."""
        notes = ["learner" if self.node in self.members.learners else self.role]
        if self.role == "leader" and not self.ready:
            notes.append("not ready")
        if self.recovering:
            notes.append("recovering")
        if not self.leader:
            notes.append("knows no leader")
        elif self.progress.trouble not in {"", "starting"} and not self.recovering:
            notes.append(self.progress.trouble)
        return ", ".join(notes)


def fetch_status(deployment: Deployment, member: Member) -> NodeStatus | None:
    """Return a node's status, or None if it does not answer.

    An answer from another process at its address, such as a node of another cluster, does not
    count.
    """
    status = status_at(member)
    if status is None or not _is_own(deployment, member, status):
        return None
    return status


def other_process_at(deployment: Deployment, member: Member) -> str:
    """Return a description of another process that answers at a node's address, or ""."""
    status = status_at(member)
    if status is None or _is_own(deployment, member, status):
        return ""
    return (
        f"node {status.node} of another cluster ({status.cluster_id[:12]}) answers at {member.http}"
        if status.cluster_id != deployment.cluster_id
        else f"node {status.node} answers at {member.http}, where node {member.number} should"
    )


def _is_own(deployment: Deployment, member: Member, status: NodeStatus) -> bool:
    return (status.cluster_id, status.node) == (deployment.cluster_id, member.number)


def status_at(member: Member) -> NodeStatus | None:
    """Return the status of the node that serves at a member's address, whichever it is, or None."""
    body = fetch(member, "/status")
    if body is None:
        return None
    try:
        return msgspec.json.decode(body, type=NodeStatus)
    except msgspec.DecodeError:
        return None  # Another program listens on that port.


def fetch(member: Member, path: str) -> bytes | None:
    """Return the body of a page of a node's HTTP server, or None when there is none."""
    try:
        answer = fetch_internal(member.host, member.http_port, path, TIMEOUT_SECONDS)
    except OSError:
        return None
    return answer.content if answer.status == 200 else None


def poll_status(deployment: Deployment) -> dict[int, NodeStatus | None]:
    """Return the status of every node by number, requested at once.

    None for a node that does not answer.
    """
    members = deployment.members
    with ThreadPoolExecutor(max_workers=len(members)) as pool:
        statuses = pool.map(lambda member: fetch_status(deployment, member), members)
        return {one.number: status for one, status in zip(members, statuses, strict=True)}


def why_unserved(deployment: Deployment) -> list[str]:
    """Return sentences about what may keep this cluster from serving; empty if nothing is found."""
    strangers = find_other_processes(deployment)
    statuses = [status for status in poll_status(deployment).values() if status is not None]
    if not strangers and not any(one.role == "leader" and one.ready for one in statuses):
        answering = f"{len(statuses)} of {len(deployment.members)} nodes answer"
        if deployment.is_spread:
            return [f"{answering} and none leads: start the missing nodes on their machines"]
        return [f"{answering} and none leads: `quorumbook up` starts the missing nodes"]
    return strangers


def find_other_processes(deployment: Deployment) -> list[str]:
    """Return descriptions of other processes that answer at the nodes' addresses."""
    members = deployment.members
    with ThreadPoolExecutor(max_workers=len(members)) as pool:
        found = pool.map(lambda member: other_process_at(deployment, member), members)
        return [stranger for stranger in found if stranger]
