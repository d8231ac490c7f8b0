"""What a running server checks before it takes part in a change.

It believes only its own files on who the operators are, and how many must sign.
"""

from quorumbook.cluster.operations.launch.machine import HOST, Machine
from quorumbook.cluster.operations.launch.messages import Agreement
from quorumbook.cluster.operations.launch.safes import AGREEMENT, PUBLIC_FILE, Safe, files_in
from quorumbook.cluster.operations.launch.screen import own_errors
from quorumbook.cluster.operations.launch.voting import active_keys
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.operations.releases import quorum
from quorumbook.cluster.runtime.local.deployment import CLUSTER_KEY
from quorumbook.cluster.runtime.local.own_key import chosen_key
from quorumbook.node.domain.terms import Role


def has_joined(machine: Machine) -> bool:
    """Return whether a server has run `join`."""
    return (machine.settings / HOST).exists()


def node_numbers(machine: Machine) -> set[int]:
    """Return the numbers of the nodes that have their data on a server."""
    folders = (one.parent.name for one in machine.data.glob(f"node-*/{CLUSTER_KEY}"))
    return {int(number) for one in folders if (number := one.removeprefix("node-")).isdecimal()}


def own_files(machine: Machine) -> Safe:
    """Return the public files of a server that has joined."""
    return Safe(files_in(machine.settings, PUBLIC_FILE, AGREEMENT, quorum.FILE), machine.settings)


def known_operators(
    machine: Machine, host: str, proposed: Agreement, safe: Safe | None
) -> set[str]:
    """Check an invitation, and return the keys whose signatures count. Raises FixedTextError."""
    proposal = proposed.proposal
    assert proposal.change is not None
    numbers = {one.number for one in proposal.nodes if one.host == host}
    # `members move` gives a node's server another address.
    has_moved = bool(numbers) and has_joined(machine)
    has_moved = has_moved and machine.host in proposal.change.absent_servers
    if has_joined(machine) and machine.host != host and not has_moved:
        raise FixedTextError("this invitation is for another server of the exchange")
    if not numbers <= node_numbers(machine) or not (numbers or has_joined(machine)):
        raise FixedTextError(
            f"{machine.data} is not empty, and lacks the invited node. To use this machine again, "
            f"stop and disable its units, and move that folder and {machine.settings} away"
        )
    operators = set(proposal.file.operators.values())
    for own in filter(None, (own_files(machine) if has_joined(machine) else None, safe)):
        own.require_exchange(proposed)
        own.require_quorum(proposed)
    if has_joined(machine):
        _require_same_exchange(machine, proposed)
        return operators & set(own_files(machine).file.operators.values())
    if (machine.data / f"node-{min(numbers)}/genesis.bin").read_bytes() != proposal.genesis:
        raise FixedTextError("this machine's node belongs to another exchange")
    # No file of this machine names the kind, and play money would need only one signature.
    if not proposal.file.has_vault and not safe:
        raise FixedTextError(
            "this invitation is for play money: give --safe the former node's file"
        )
    if safe:
        return operators & set(safe.file.operators.values())
    if key := quorum.servers_key(machine.data):
        with own_errors(), chosen_key(key):
            active = active_keys(machine.data)
        return {one for one in operators if active.get(one) is Role.OPERATOR}
    if machine.signer_key.exists():
        raise FixedTextError(
            "this machine has a signer's key, but nothing that names the operators. Give --safe "
            "the file of the node that it has replaced"
        )
    return operators


def _require_same_exchange(machine: Machine, proposed: Agreement) -> None:
    own, proposal = own_files(machine), proposed.proposal
    before, file = own.agreement, proposal.file
    fixed = (own.file.base_port, own.file.vault.chain_id, before.proposal.restore_number)
    if (file.base_port, file.vault.chain_id, proposal.restore_number) != fixed:
        raise FixedTextError("the proposal changes what no change may: tell the operators")
    if proposal.serial <= before.proposal.serial:
        raise FixedTextError("this invitation is older than the last change of this machine")
