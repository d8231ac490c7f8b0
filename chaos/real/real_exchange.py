"""Makes the cluster of a round an exchange of the kind `real`, and checks that it settles.

The development chain and the settlers run on the clients' host. Faults hit only the nodes.
"""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from typing import Final

from nacl.signing import SigningKey

from quorumbook.chaos.real.clients.operator_script import ACCOUNTS, DEPOSIT
from quorumbook.chaos.real.cluster_nodes import ClusterNodes
from quorumbook.chaos.real.network.site import CLIENTS_HOST, Site
from quorumbook.chaos.real.timeline import Timeline
from quorumbook.cluster.demo.load.approved_accounts import open_approved_accounts
from quorumbook.cluster.demo.load.demonstration import await_final
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.settlement import begin, complete
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.roles import grant_role, protect_cluster
from quorumbook.cluster.services.settlement.account_check import compare_accounts
from quorumbook.node.confirmation.saved import ACCEPTED_FILE, encode_accepted
from quorumbook.node.confirmation.statement import Point
from quorumbook.node.domain.terms import HOLD, NET, Role

SETTLED: Final = "the vault agrees with the exchange"
_MODES: Final = (HOLD, NET, HOLD, NET, HOLD)
"""With the owner's account behind them, every second one may hold both sides."""
_PATIENCE_SECONDS: Final = 5.0


class RealExchange:
    """The vault, the settlers and the administrators of one round."""

    def __init__(
        self, deployment: Deployment, description: Description, site: Site, timeline: Timeline
    ) -> None:
        """Start nothing yet."""
        self._deployment = deployment
        self._description = description
        self._site = site
        self._timeline = timeline

    async def open(self, trader: SigningKey, brokers: Sequence[SigningKey]) -> list[int]:
        """Bind a vault and require signatures; return funded accounts. Raises DeploymentError."""
        return await self._site.ask(CLIENTS_HOST, lambda: self._open(trader, brokers))

    def _open(self, trader: SigningKey, brokers: Sequence[SigningKey]) -> list[int]:
        deployment, description = self._deployment, self._description
        begin(deployment, description.settlement)
        for key in brokers:
            grant_role(deployment.root, Role.BROKER, bytes(key.verify_key))
        complete(deployment, description.settlement)
        protect_cluster(deployment, signed_commands=description.signed_commands)
        others = (SigningKey.generate() for _ in range(1, ACCOUNTS // (len(_MODES) + 1)))
        keys = [trader, *others]
        return asyncio.run(open_approved_accounts(deployment, keys, _MODES, brokers, DEPOSIT))

    async def accept_waits(self, cluster: ClusterNodes) -> None:
        """Do what `node accept` does for each node that keeps waiting, until cancelled.

        No node lies here, so an outage explains every wait. The timeline shows each time.
        """
        before: dict[int, int] = {}
        while True:
            await asyncio.sleep(_PATIENCE_SECONDS)
            found = {node: one.confirmation for node, one in (await cluster.statuses()).items()}
            waiting = {node: one for node, one in found.items() if one.waits_for}
            for node, one in waiting.items():
                if before.get(node) == one.stated_index:
                    point = Point(one.waiting_index, bytes.fromhex(one.waiting_digest))
                    file = self._deployment.folder(node) / ACCEPTED_FILE
                    with suppress(OSError, DeploymentError):  # A fault may have its disk.
                        replace(file, encode_accepted(point))
                    self._timeline.accepted += 1
                    now_ms = self._timeline.now_ms()
                    self._timeline.note(f"node {node}", "accept", one.waits_for, now_ms)
            before = {node: one.stated_index for node, one in waiting.items()}

    async def settle(self) -> None:
        """Wait until all trades are final, compare every account with the vault, and stop."""
        self._timeline.checks[SETTLED] += 1
        for wrong in await self._site.ask(CLIENTS_HOST, self._differences):
            self._timeline.violate(SETTLED, wrong)
        await asyncio.to_thread(self.stop)

    def _differences(self) -> list[str]:
        try:
            await_final(self._deployment.root)
            compared = compare_accounts(self._deployment)
        except DeploymentError as error:
            return [str(error)]
        return list(map(str, compared.differences)) if compared.batches else ["there is no batch"]

    def stop(self) -> None:
        """Stop the chain and the settlers."""
        stop_side_processes(self._deployment.root)
