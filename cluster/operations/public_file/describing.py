"""Finds the public file of an exchange that runs: in its folders, its log and its vault."""

import re
from collections import defaultdict
from pathlib import Path
from typing import Final

from msgspec import structs

from quorumbook.client import Client
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.public_file.exchange_file import (
    DEFAULT_LIMITS,
    ExchangeFile,
    Hosts,
    VaultTerms,
)
from quorumbook.cluster.runtime.chain.vault_reader import open_vault
from quorumbook.cluster.runtime.local.deployment import genesis_limits, open_deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue import clients
from quorumbook.cluster.runtime.venue.keys_by_node import keys_at_each_node
from quorumbook.cluster.services.backups.backup_key import key_in
from quorumbook.config.loading import read
from quorumbook.contracts.addresses import checksummed
from quorumbook.contracts.deploy import address
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Role

_MICRO: Final = 10**6
_SERVERS: Final = ("caddy", "postgresql", "prometheus")


def from_folders(data: Path, machines: Path) -> ExchangeFile:
    """Return what the folders of `create` say. It lacks the release, operators and vault."""
    deployment, key = open_deployment(data), key_in(data)
    web = next(machines.glob("*/data/web-1/web.toml"), None)
    if web is None:
        raise DeploymentError(
            f"{machines} does not have the folders that `quorumbook create --url` wrote: name "
            "their copy in your safe with --machines"
        )
    variables = "".join(file.read_text() for file in machines.glob("*/env/backup.env"))
    if not (backups := re.search(r"(?m)^QUORUMBOOK_BACKUPS=(.+)", variables)):
        raise DeploymentError(
            f"the file needs backups, and no env/backup.env in {machines} has any"
        )
    settings = next(deployment.root.glob("node-*/node.toml"))
    return ExchangeFile(
        url=read(web)["urls"][0],
        release="",
        backups=backups[1],
        encrypt_backups=key is not None and key.encrypts,
        markets=next((file.name for file in machines.glob("*/markets/markets.*")), ""),
        base_port=deployment.base_port,
        profile=read(settings).get("profile", "production"),
        operators={},
        hosts=_hosts_in(machines),
        vault=VaultTerms(
            guardian="", fee_owner="", deposits=read(web).get("chain", {}).get("deposits", "")
        ),
    )


def _hosts_in(machines: Path) -> Hosts:
    found: dict[str, list[tuple[int, str]]] = defaultdict(list)
    for file in machines.glob("*/units"):
        servers = [name for name in _SERVERS if file.with_name(name).is_dir()]
        for part in (*file.read_text().split(), *servers):
            name, _, number = part.removeprefix("quorumbook-").partition("@")
            found[name].append((int(number or 1), file.parent.name))

    def every(name: str) -> tuple[str, ...]:
        return tuple(host for _, host in sorted(found[name]))

    same = ("recorder", "prometheus", "scheduler", "maker", "claimer", "payer")
    names = {"proxy": "caddy", "database": "postgresql", "audit": "vault-audit"}
    single = {one: next(iter(every(names.get(one, one))), "") for one in (*same, *names)}
    return Hosts(nodes=every("node"), web=every("web"), resolvers=every("resolver"), **single)


def as_it_runs(file: ExchangeFile, data: Path, providers: str, block: int = 0) -> ExchangeFile:
    """Return a file with today's nodes, operators, limits and vault."""
    operators = _operators(file, data)

    async def ask(client: Client) -> ExchangeFile:
        vault = await client.vault.state(linearizable=True)
        if vault is None:
            raise DeploymentError("only an exchange with a vault has a public file")
        now, usual = (await client.queries.status()).limits, genesis_limits(file.profile)
        limits = {
            one.name.lower(): now[one]
            for one in Limit
            if now[one] != usual[one] or one.name.lower() in DEFAULT_LIMITS
        }
        kind = Kind.REAL if (await client.queries.signing()).required else Kind.TRIAL
        terms = structs.replace(
            file.vault, chain_id=vault.chain_id, address=checksummed(vault.address)
        )
        return structs.replace(
            file, kind=kind.value, operators=operators, limits=limits, vault=terms
        )

    found, cluster = clients.read(data, ask), open_deployment(data)
    hosts = structs.replace(file.hosts, nodes=tuple(cluster.member(n).host for n in cluster.voters))
    return structs.replace(found, hosts=hosts, vault=_on_chain(found.vault, providers, block))


def _operators(file: ExchangeFile, data: Path) -> dict[str, str]:
    """Return the operators, if all nodes that answer name the same. They will choose the code."""
    names = {key: name for name, key in file.operators.items()}
    first, *others = (
        {
            names.get(one.public_key.hex(), f"key-{one.number}"): one.public_key.hex()
            for one in keys
            if one.role == Role.OPERATOR and not one.revoked
        }
        for keys in keys_at_each_node(data)
    )
    if any(one != first for one in others):
        raise DeploymentError("the nodes name different operators: one is behind, or lies")
    return first


def _on_chain(terms: VaultTerms, providers: str, block: int) -> VaultTerms:
    with open_vault(providers, terms.address, needs_two=True) as vault:
        if vault.chain_id != terms.chain_id:
            raise DeploymentError(f"the vault is on chain {terms.chain_id}, not {vault.chain_id}")
        return structs.replace(
            terms,
            guardian=address(vault.call("guardian")),
            fee_owner=address(vault.call("accounts", 1)[0]),
            usdc=address(vault.call("usdc")),
            threshold=vault.read_history(lambda chain: chain.terms(), block).threshold,
            least_amount=max(1, vault.call("leastAmount") // _MICRO),
            least_cap=max(1, vault.call("leastCap") // _MICRO),
            withdrawal_delay=vault.call("WITHDRAWAL_DELAY"),
        )
