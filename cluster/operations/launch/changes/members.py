"""Compares the nodes of a public file with the running cluster, and moves one of them."""

from collections import Counter
from pathlib import Path

from quorumbook.client import Client
from quorumbook.cluster.operations.launch.messages import Proposal
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.members.access import MemberAccess
from quorumbook.cluster.operations.members.node_files import cluster_keys
from quorumbook.cluster.operations.members.report import Report
from quorumbook.cluster.operations.members.wishes import usual_port
from quorumbook.cluster.operations.public_file.change_plans import Members, Node
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.runtime.local.deployment import CLUSTER_KEY_SIZE, open_deployment
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import OPERATOR
from quorumbook.cluster.runtime.venue.each_node import ask_each_node
from quorumbook.node.member_frames import MembersChange
from quorumbook.node.membership.member_list import Address, Membership
from quorumbook.node.membership.requests import Change, ChangeRefusedError
from quorumbook.node.protocol.messages import TRANSFER_LEADER


def running_members(data: Path) -> Membership:
    """Return the list that a majority of the known nodes has. Raises DeploymentError."""

    async def ask(client: Client) -> Membership | None:
        records = await client.queries.members(linearizable=False)
        return Report.of(records).listed if records else None

    ((listed, count),) = Counter(ask_each_node(data, OPERATOR, ask)).most_common(1)
    if listed is None or count <= len(open_deployment(data).voters) // 2:
        raise DeploymentError("the nodes have different member lists: try again in a moment")
    return listed


def _nodes_in(listed: Membership) -> dict[int, Node]:
    return {
        one.number: Node(one.number, one.address.host.lower(), one.address.client_port)
        for one in listed.members
    }


def members_after(
    data: Path, before: Proposal, file: ExchangeFile, *, resumes: bool
) -> tuple[Members | None, Node | None]:
    """Return the members for a file, and the node that must leave. Raises DeploymentError."""
    if len({*before.file.hosts.nodes}) == 1 or len({*file.hosts.nodes}) == 1:
        if file.hosts.nodes != before.file.hosts.nodes:
            raise RefusedError("nodes that share a server cannot move. A restore gives them others")
        return before.members, None
    listed = running_members(data)
    nodes, wanted = _nodes_in(listed), file.hosts.nodes
    voters = {nodes[number].host: nodes[number] for number in listed.final_voters}
    missing = [host for host in wanted if host not in voters]
    leaving = [one for one in nodes.values() if one.host not in wanted]
    if len(wanted) != len(voters):
        raise RefusedError(
            f"the cluster has {len(voters)} nodes on {', '.join(voters)}. Only a restore changes "
            "their number"
        )
    if not resumes and set(missing) & set(before.file.hosts.nodes):
        raise RefusedError(
            f"the members were changed by hand, and the nodes are now on {', '.join(voters)}. "
            "Write these as `nodes` into a copy of the public file"
        )
    if len(missing) > 1:
        raise RefusedError(
            f"moving {len(missing)} nodes at once could leave no majority: move one at a time"
        )
    if len(leaving) > 1 or any(one.number not in listed.voters for one in leaving):
        raise RefusedError(
            "the cluster has a further node, which `quorumbook members list` shows. First end that "
            "change with `quorumbook members cancel` or `members remove`"
        )
    if leaving:
        _require_majority(data, listed, leaving[0])
    for host in missing:
        port = usual_port(host, listed, open_deployment(data))
        voters[host] = Node(listed.next_number, host, port)
    after, version = [voters[host] for host in wanted], listed.version + len(missing)
    if not version and after != sorted(after, key=lambda one: one.number):
        raise RefusedError("the order of `nodes` gives them their numbers, so keep it")
    members = Members(version, after) if version else None
    return before.members if after == before.nodes else members, next(iter(leaving), None)


def _require_majority(data: Path, listed: Membership, leaving: Node) -> None:
    statuses = poll_status(open_deployment(data))
    staying = [number for number in listed.voters if number != leaving.number]
    down = [number for number in staying if not (one := statuses.get(number)) or one.recovering]
    if len(staying) - len(down) <= len(listed.voters) // 2:
        hosts = ", ".join(_nodes_in(listed)[number].host for number in down)
        raise RefusedError(
            f"without the node on {leaving.host}, no majority would run. First bring back {hosts}"
        )


def check_members(proposal: Proposal, data: Path) -> None:
    """Refuse a change whose nodes are not those of the cluster, which may be moving one already."""
    assert proposal.change is not None
    listed, old = running_members(data), proposal.change.old_node
    running, wanted = _nodes_in(listed), proposal.nodes
    new = [one for one in wanted if running.get(one.number) != one]
    leaving = [one for one in running.values() if one not in wanted]
    version = proposal.members.version if proposal.members else 0
    if (
        tuple(one.host for one in wanted) != proposal.file.hosts.nodes
        or [one.number for one in new] not in ([], [listed.next_number] * len(leaving))
        or leaving not in ([], [old])
        or old in wanted
        or version > listed.version + 1
    ):
        raise RefusedError("the proposal has other nodes than the cluster: see `members list`")


def move_node(data: Path, proposal: Proposal) -> str:
    """Take the next step of the move, if there is one, and return what to wait for."""
    if not proposal.change or not (old := proposal.change.old_node):
        return ""
    deployment = open_deployment(data)
    access = MemberAccess(deployment, accepted=[n.member.client for n in (*proposal.nodes, old)])
    report = access.read()
    listed = report.listed
    if old.number not in listed.numbers:
        return ""
    new = max(proposal.nodes, key=lambda one: one.number)
    try:
        if report.leader == old.number:  # It may lack the keys to talk to the new node.
            access.send(MembersChange(TRANSFER_LEADER, numbers=(old.number,)))
            return f"the node on {old.host} to stop leading. If it does not, switch it off"
        if new.number not in listed.numbers:
            if new.number != listed.next_number:
                raise RefusedError("the members were changed by hand meanwhile: add --anew")
            address, key = Address.of(new.member), cluster_keys(deployment)[:CLUSTER_KEY_SIZE]
            access.send(MembersChange(Change.REPLACE, listed.version, (old.number,), address), key)
    except ChangeRefusedError as error:
        raise DeploymentError(str(error)) from error
    return f"the node on {new.host} to catch up, which `quorumbook members list` shows"
