"""The settings of web processes and settlers, and the variables of the other programs."""

import ipaddress
import re
from collections.abc import Mapping

import orjson

from quorumbook.cluster.deploy.claimer import LEAST
from quorumbook.cluster.local.deployment import Deployment
from quorumbook.cluster.machines.placement import PROMETHEUS_PORT, Placement, Vault
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.config import Endpoint
from quorumbook.config.settler import BACKUP_WAIT_MINUTES


def web_settings(
    deployment: Deployment, placement: Placement, listen: Endpoint, database: str, *, has_tls: bool
) -> str:
    """Return web.toml."""
    values: dict[str, object] = {
        "nodes": [str(member.client) for member in deployment.members],
        "status": [str(member.http) for member in deployment.members],
        **({"authorities": "../authority/authorities.pem"} if has_tls else {}),
        "key": "broker.key",
        "server_key": "../web/server.key",
        "database": database,
        "listen": str(listen),
        "urls": [placement.url],
        "proxies": [str(ipaddress.ip_network(placement.proxy_address))],
        "prometheus": f"http://{Endpoint(placement.prometheus, PROMETHEUS_PORT)}",
    }
    chain: dict[str, object] = {"url": placement.vault.urls[0]} if placement.vault else {}
    if placement.claimer:
        chain["claimed_from"] = float(LEAST)
    return _toml("web-process.md", values, chain)


def settler_settings(number: int, metrics_port: int, vault: Vault) -> str:
    """Return settler.toml, for a signer that runs as `quorumbook-signer`."""
    values = {
        "node": f"../node-{number}/node.toml",
        "key": "settler.key",
        "signer": "unix:/run/quorumbook-signer/socket",
        "sender": "file:gas.key",
        "ledger": "ledger",
        "http_port": metrics_port,
        "backup_wait_minutes": BACKUP_WAIT_MINUTES,
    }
    chain = {"urls": vault.urls, "chain_id": vault.chain_id, "vault": vault.address}
    return _toml("vault-deployment.md", values, chain)


def environment(variables: Mapping[str, object]) -> str:
    """Return a file of variables that systemd, Docker and Podman read alike.

    They differ about quotes, so a value that would need them raises DeploymentError.
    """
    for name, value in variables.items():
        if re.search(r"""^ | $|[^\S ]|["'`$#\\]""", str(value)):
            raise DeploymentError(
                f"{name} cannot contain line breaks, quotes, $, # or \\, or spaces at its ends. "
                "In an address, write them as %22, %24 and so on"
            )
    return "".join(f"{name}={value}\n" for name, value in variables.items())


def _toml(page: str, values: Mapping[str, object], chain: Mapping[str, object]) -> str:
    def lines(table: Mapping[str, object]) -> list[str]:
        # JSON writes texts, numbers and lists as TOML does.
        return [f"{name} = {orjson.dumps(value).decode()}" for name, value in table.items()]

    head = f"# Written by `quorumbook create`; docs/exchange/{page} says what can be here."
    return "\n".join([head, *lines(values), *(["", "[chain]", *lines(chain)] if chain else []), ""])
