"""Checks whether a thief on one node's machine could take users' money, or forge a restore."""

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.local.status import NodeStatus
from quorumbook.cluster.runtime.service.finding import Finding, Status
from quorumbook.node.confirmation.replica_keys import FILE, read_replica_keys

_CHECK: Final = "signed commands"
_NODES: Final = 5
_SWITCH: Final = "`quorumbook protect --signed-commands`"
_OF_OTHERS: Final = ("machines", "web/server.key", "settler-*/settler.key", "web-*/broker.key")


class Signing(NamedTuple):
    """What the checks need to know about an exchange."""

    is_required: bool
    replicas: list[bytes]
    """The public keys that are not revoked, sorted."""
    voters: int
    statuses: Sequence[NodeStatus]
    """Of the voters that answer."""


def check_signing(
    root: Path, found: Signing, *, has_real_money: bool, unsafe: Status = "warning"
) -> Iterator[Finding]:
    """Yield the findings. Without real money, only those about a switch that is or was on."""
    if found.is_required:
        problems = [*_confirmations(found), *_record(root, found)]
        yield from problems or [Finding(_CHECK, "ok", "nodes verify commands and confirm batches")]
    elif (root / FILE).exists():
        problem = f"{root / FILE} says that commands are signed, and the exchange accepts others"
        yield Finding(_CHECK, "error", problem, f"after a restore to an earlier time, {_SWITCH}")
    elif has_real_money:
        yield Finding(_CHECK, unsafe, "a thief on one node's machine can take everything", _SWITCH)
    if not has_real_money:
        return
    if found.voters < _NODES:
        problem = f"with signed commands, one outage of {found.voters} nodes stops withdrawals"
        yield Finding("nodes", "warning", problem, "use five: `quorumbook members add`")
    others = [str(file) for name in _OF_OTHERS for file in sorted(root.glob(name))]
    if others and (root / "operator.key").exists():
        problem = f"the operator's machine has keys of other machines: {', '.join(others)}"
        advice = "see docs/operate/keys.md"
        yield Finding("keys here", unsafe, problem, advice)


def _confirmations(found: Signing) -> Iterator[Finding]:
    if len(found.replicas) != found.voters:
        problem = f"{len(found.replicas)} replica keys count, and {found.voters} nodes vote"
        advice = "grant one replica key for each node, and revoke all others"
        yield Finding(_CHECK, "warning", problem, advice)
    for one in found.statuses:
        if not one.confirmation.is_required:
            problem = f"node {one.node} does not know that commands are signed"
            advice = "stop its settler, which believes any leader, until the node has caught up"
            yield Finding(_CHECK, "error", problem, advice)
        elif not one.confirmation.has_key:
            advice = f"put a granted replica key into settler-{one.node}/settler.key on its machine"
            yield Finding(_CHECK, "error", f"node {one.node} can confirm nothing", advice)
        elif one.confirmation.waits_for:
            problem = f"node {one.node} confirms no new batch: {one.confirmation.waits_for}"
            yield Finding(_CHECK, "warning", problem, "if that stays, see docs/on-call/runbook.md")


def _record(root: Path, found: Signing) -> Iterator[Finding]:
    """Check the folder of which the safe is a copy. A restore trusts only the keys in that list."""
    if not (root / "operator.key").exists():
        return
    try:
        if read_replica_keys(root / FILE) == found.replicas:
            return
        problem = f"{root / FILE} has other replica keys than the exchange"
    except FileNotFoundError:
        problem = f"without {root / FILE}, a restore does not know that commands are signed"
    except (OSError, ValueError) as error:
        problem = str(error)
    advice = "check `quorumbook keys roles`, run `quorumbook require-signatures`, renew the safe"
    yield Finding(_CHECK, "error", problem, advice)
