"""The settings of web processes and settlers, and the variables of the other programs."""

import ipaddress
import re
from collections.abc import Mapping

from quorumbook.cluster.operations.deploy.claimer import LEAST
from quorumbook.cluster.operations.deploy.programs import CLAIMER, ProgramKind
from quorumbook.cluster.operations.deploy.settings_text import settings_text, settler_values
from quorumbook.cluster.operations.machines.placement import (
    PROMETHEUS_PORT,
    Placement,
    Vault,
    is_address,
)
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.web.settings import WebSettings
from quorumbook.config import Endpoint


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
        **({"named_outcomes": True} if placement.named_outcomes else {}),
        "proxies": [str(ipaddress.ip_network(placement.proxy_address))],
        "prometheus": f"http://{Endpoint(placement.prometheus, PROMETHEUS_PORT)}",
    }
    if is_address(placement.prometheus):
        private = WebSettings((), "", "", "").metrics_networks
        scraper = ipaddress.ip_address(placement.prometheus)
        if not any(scraper in ipaddress.ip_network(one) for one in private):
            values["metrics_networks"] = [*private, str(ipaddress.ip_network(scraper))]
    vault = placement.vault
    chain: dict[str, object] = {"url": " ".join(vault.urls), "agree": True} if vault else {}
    if vault and vault.has_fast_deposits:
        chain["deposits"] = "fast"
    if CLAIMER in placement.others:
        chain["claimed_from"] = float(LEAST)
        chain["relayer"] = str(placement.address(CLAIMER, placement.others[CLAIMER]))
    return settings_text("create", "web-process.md", values, chain)


def settler_settings(number: int, metrics_port: int, vault: Vault) -> str:
    """Return settler.toml, for a signer that runs as `quorumbook-signer`."""
    values = settler_values(number, "unix:/run/quorumbook-signer/socket", metrics_port)
    chain = {"urls": vault.urls, "agree": True, "chain_id": vault.chain_id, "vault": vault.address}
    if vault.has_fast_deposits:
        chain["deposits"] = "fast"
    return settings_text("create", "vault-deployment.md", values, chain)


def vault_variables(kind: ProgramKind, vault: Vault) -> dict[str, str]:
    """Return the variables by which a program finds the vault."""
    return {
        name: value.format(vault=vault.address, chain_id=vault.chain_id, rpc=" ".join(vault.urls))
        for name, value in (one.split("=") for one in kind.variables.split())
    }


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
