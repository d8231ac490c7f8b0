"""Says which rules a command needs, before the exchange rejects it as unknown."""

from quorumbook.client import Client
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.domain.command_senders import COMMAND_SINCE


async def require_command(client: Client, kind: int, what: str) -> None:
    """Raise DeploymentError if the rules in force lack the command that `what` needs."""
    rules = COMMAND_SINCE[kind]
    if (await client.queries.status()).rules_version < rules:
        raise DeploymentError(f"{what} needs rules {rules}: run `quorumbook config rules {rules}`")
