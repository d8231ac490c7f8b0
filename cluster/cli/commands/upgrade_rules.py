"""The last step of `quorumbook upgrade`: the switch to this release's trading rules.

No older release can run the exchange afterwards, so everything must first work with this one.
"""

import time
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.operations.deploy.starter import program_states
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.process_table import UnseenProcessError
from quorumbook.cluster.runtime.local.programs import running_program
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.failure import DeploymentError, VotesMissingError
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.runtime.venue.roles import agree
from quorumbook.cluster.runtime.venue.trading_rules import (
    OLDEST_RULES,
    rules_in_force,
    switch_rules,
)
from quorumbook.node.domain.entries import NEWEST_RULES

PATIENCE_SECONDS: Final = 90.0
"""A launched server reports its programs once a minute."""
_LOOK_SECONDS: Final = 1.0


def switch_to_newest_rules(deployment: Deployment) -> bool:
    """Switch, or vote for that, unless the rules apply already. Return whether it has switched.

    Raises DeploymentError while something is old or unhealthy, and VotesMissingError.
    """
    if rules_in_force(poll_status(deployment).values()) >= NEWEST_RULES:
        return False
    await_readiness(deployment)
    try:
        agree(deployment.root, lambda client: switch_rules(client, NEWEST_RULES))
    except VotesMissingError as error:
        raise VotesMissingError(
            f"Your vote for rules {NEWEST_RULES} is counted, and the old rules still apply. Within "
            "an hour, the next operator must run this with their own key: quorumbook upgrade",
            error.ids,
        ) from error
    return True


def await_readiness(deployment: Deployment, *, yes: bool = False) -> None:
    """Wait until all nodes and programs are new and healthy. Raises DeploymentError.

    The operator must vouch for programs whose release is unknown here, or has done so with `yes`.
    """
    deadline = time.monotonic() + PATIENCE_SECONDS
    with Progress() as progress:
        while obstacles := "; ".join(_obstacles(deployment)):
            if time.monotonic() > deadline:
                raise DeploymentError(
                    f"the upgrade's last step, the switch to rules {NEWEST_RULES}, must wait: "
                    f"{obstacles}. Repair that, and repeat `quorumbook upgrade`. Until then, "
                    "--back still works"
                )
            progress(f"waiting to switch the rules: {obstacles}")
            time.sleep(_LOOK_SECONDS)
    if not yes and _has_unchecked_programs(deployment):
        require_yes(
            "Only the nodes report their release. Has every other program, on this machine and on "
            "all others, been restarted with this release? After the switch of the trading rules, "
            "there is no way back"
        )


def has_services(deployment: Deployment) -> bool:
    """Return whether systemd runs this machine's nodes, so that only it can restart them."""
    nodes = (running_program(deployment.lock_file(number)) for number in deployment.numbers_here())
    return any(node is not None and node.is_service for node in nodes)


def _has_unchecked_programs(deployment: Deployment) -> bool:
    """Return whether programs may run that neither report their release nor get restarted here."""
    if _is_launched(deployment.root):
        return False
    try:
        return bool(deployment.members_elsewhere()) or has_services(deployment)
    except UnseenProcessError:  # A node runs as another user, or in a container.
        return True


def _obstacles(deployment: Deployment) -> Iterator[str]:
    yield from _of_nodes(deployment)
    # Under older rules, the services are waiting for this very switch.
    if rules_in_force(poll_status(deployment).values()) >= OLDEST_RULES:
        yield from _of_programs(deployment.root)


def _of_nodes(deployment: Deployment) -> Iterator[str]:
    for number, status in poll_status(deployment).items():
        if status is None:
            yield f"node {number} does not answer"
        elif status.rules.newest < NEWEST_RULES:
            yield f"node {number} runs an older release"
        elif status.recovering or status.progress.trouble or not status.leader:
            yield f"node {number} is not ready ({status.words})"


def _of_programs(root: Path) -> Iterator[str]:
    if _is_launched(root):
        from quorumbook.cluster.operations.launch.upkeep.readiness import (
            servers_obstacles,  # It is slow.
        )
        from quorumbook.cluster.operations.public_file.exchange_file import FILE, read_exchange

        yield from servers_obstacles(read_exchange(root / FILE))
    for program in program_states(root):
        if not program.is_well:
            yield f"{program.name} is not ready ({program.health})"


def _is_launched(root: Path) -> bool:
    return (root / "agreement.json").exists()
