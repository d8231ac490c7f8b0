"""The plan of an exchange: its processes, with their hosts, ports and settings.

It follows from the public file, and does no I/O. `up` runs it in one folder. For `launch`,
`machines/plan.py` adds what separate servers need: keys, secrets and Debian's packages.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final, NamedTuple

from msgspec import structs

from quorumbook.cluster.operations.deploy.programs import (
    BACKUP,
    BACKUP_TRIAL,
    CLAIMER,
    NODE,
    OF_MARKETS,
    PROGRAMS,
    RECORDER,
    SETTLER,
    SIGNER,
    WEB,
    WEBHOOKS,
    ProgramKind,
)
from quorumbook.cluster.operations.public_file.change_plans import Node
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST, SETTLER_PORT
from quorumbook.cluster.services.settlement.bound_vault import BoundVault
from quorumbook.cluster.services.web.settings.settings_file import node_addresses
from quorumbook.cluster.services.webhooks import settings as webhook_settings
from quorumbook.config import Endpoint, Member
from quorumbook.config.chain_providers import provider_urls
from quorumbook.config.settler import BACKUP_WAIT_MINUTES, EVERY_MS

Table = dict[str, Any]
BACKUP_VARIABLES: Final = "backup.env"
LEAST: Final = "1"
"""The least amount in USDC that a claimer claims."""
_DEVELOPMENT_LEAST: Final = "0.01"
_DEVELOPMENT_MS: Final = 300
"""Time between two requests to a local chain, where requests are free."""
_OWN_MACHINE: Final = ["127.0.0.1/32", "::1/128"]
_BACKUP_MACHINES: Final = 2
"""Backups continue while one of them is lost."""


class Markets(NamedTuple):
    """What a markets file needs. By default there is none."""

    name: str = ""
    files: Mapping[str, bytes] = {}
    """That file and the pictures of its series, by name."""
    hosts: Mapping[str, tuple[str, ...]] = {}
    """By program."""
    maker_follows: bool = False


class Facts(NamedTuple):
    """All that a plan follows from."""

    file: ExchangeFile
    nodes: Sequence[Node]
    store: str
    """Where backups go."""
    markets: Markets = Markets()
    vault: str = ""
    """Its address, once it is deployed."""


class Folder(NamedTuple):
    """What `up` finds in an exchange's folder, beside its public file."""

    voters: Sequence[Member]
    database: str
    authorities: str
    """Empty if clients use no TLS."""
    vault: BoundVault | None


class Process(NamedTuple):
    """One process of a program."""

    kind: ProgramKind
    number: int
    host: str

    @property
    def unit(self) -> str:
        """The unit that starts it."""
        return f"quorumbook-{self.part}" + ".timer" * (self.kind is BACKUP_TRIAL)

    @property
    def part(self) -> str:
        """Its name in the plan of a change, such as resolver@2."""
        return self.kind.name + f"@{self.number}" * self.kind.is_numbered

    @property
    def folder(self) -> str:
        """Its folder in the data folder."""
        return self.kind.folder.format(n=self.number)

    @property
    def settings_file(self) -> str:
        """The name of its file: a TOML file in the data folder, or a file of variables."""
        if self.kind in {WEB, SETTLER}:
            return f"{self.folder}/{self.kind.name}.toml"
        if self.kind is BACKUP_TRIAL:
            return BACKUP_VARIABLES
        return f"{self.folder if self.kind.port_step else self.kind.name}.env"


def settings_of_folder(file: ExchangeFile, folder: Folder) -> dict[str, Table]:
    """Return the settings of an exchange that `up` runs, by the names of their files."""
    nodes = [Node(voter.number, voter.host, voter.client_port) for voter in folder.voters]
    facts, web = Facts(file, nodes, file.backups), Process(WEB, 1, LOCAL_HOST)
    # Further web processes use the file of the first.
    settings = {web.settings_file: _web_settings(facts, web, folder), **webhook_files(file)}
    if folder.vault:
        for process in processes_of(facts, [SETTLER]):
            settings[process.settings_file] = _settler_settings(facts, process, folder.vault)
    return settings


def processes_of_folder(file: ExchangeFile) -> list[Process]:
    """Return those that `up` starts beside nodes, settlers and the programs of a markets file."""
    hosts = file.hosts
    if hosts.web or hosts.payer or file.backups or file.webhooks:  # They need the history.
        file = structs.replace(file, hosts=structs.replace(hosts, recorder=LOCAL_HOST))
    # One process makes the backups, of whichever node runs.
    nodes = [Node(1, LOCAL_HOST, file.base_port)] if file.backups else []
    # A claimer without a vault stays in the plan: its start says what is missing.
    kinds = (kind for kind in PROGRAMS if kind.starter and kind.money in {"", "vault", file.money})
    return processes_of(Facts(file, nodes, file.backups), kinds)


def processes_of(facts: Facts, kinds: Iterable[ProgramKind]) -> list[Process]:
    """Return all processes of these programs."""
    return [Process(kind, *place) for kind in kinds for place in _places(facts, kind)]


def _places(facts: Facts, kind: ProgramKind) -> list[tuple[int, str]]:
    """Return the number and the host of each process of a program."""
    hosts, nodes = facts.file.hosts, [(node.number, node.host) for node in facts.nodes]
    if kind in {NODE, SIGNER, SETTLER}:
        return nodes
    if kind is BACKUP:
        machines = [(number, host) for number, host in nodes if is_first_node(facts, number)]
        # Each quorum of signers must have a settler that waits for the backups of its machine.
        return machines[: max(_BACKUP_MACHINES, len(machines) // 2 + 1)]
    if kind is WEBHOOKS and not facts.file.webhooks:
        return []
    found = (
        facts.markets.hosts.get(kind.name, ()) if kind in OF_MARKETS else hosts.of(kind.host_key)
    )
    if kind is RECORDER and hosts.standby and hosts.recorder in hosts.databases:
        found = tuple(dict.fromkeys((*found, *hosts.databases)))  # Both servers get one.
    return list(enumerate(found, 1))


def _node(facts: Facts, number: int) -> Node:
    return next(node for node in facts.nodes if node.number == number)


def is_first_node(facts: Facts, number: int) -> bool:
    """Return whether no earlier node has the same host."""
    host = _node(facts, number).host
    return number == next(node.number for node in facts.nodes if node.host == host)


def address_of_process(facts: Facts, process: Process) -> Endpoint:
    """Return where a process serves its metrics. A node that was added may have any port."""
    kind, number, host = process
    if kind is NODE:
        return _node(facts, number).member.http
    if kind is SETTLER:
        return Endpoint(host, _node(facts, number).port + SETTLER_PORT)
    return Endpoint(host, kind.port_of(facts.file.base_port, number))


def webhook_files(file: ExchangeFile) -> dict[str, Table]:
    """Return the settings of the sender of webhooks, by the name of their file."""
    values = webhook_settings.generated_settings(file.webhooks, file.vault.deposits)
    return {webhook_settings.SETTINGS: values}


def web_basics(facts: Facts, process: Process, members: Sequence[Member]) -> Table:
    """Return what every web process has."""
    values = {"key": "broker.key", "server_key": "../web/server.key"}
    return {**node_addresses(members), **values, "listen": str(address_of_process(facts, process))}


def relayer_values(facts: Facts, least: str) -> Table:
    """Return what a web process tells users of the claimer, if there is one."""
    if not (host := facts.file.hosts.claimer):
        return {}
    relayer = address_of_process(facts, Process(CLAIMER, 1, host))
    return {"claimed_from": float(least), "relayer": str(relayer)}


def least_claimed(vault: BoundVault) -> str:
    """Return the least amount in USDC that the claimer of `up` claims."""
    return _DEVELOPMENT_LEAST if vault.usdc else LEAST


def _web_settings(facts: Facts, process: Process, folder: Folder) -> Table:
    values = web_basics(facts, process, folder.voters) | {"database": folder.database}
    if folder.authorities:
        values["authorities"] = folder.authorities
    if facts.file.url:
        values |= {"urls": [facts.file.url], "proxies": _OWN_MACHINE}
    if vault := folder.vault:
        chain = {"url": vault.url, "usdc": vault.usdc, "is_development": bool(vault.usdc)}
        values["chain"] = (
            chain | deposit_values(vault.deposits) | relayer_values(facts, least_claimed(vault))
        )
    return values


def settler_values(facts: Facts, process: Process, signer: str, chain: Table) -> Table:
    """Return what every settler has."""
    return {
        "node": f"../node-{process.number}/node.toml",
        "key": "settler.key",
        "signer": signer,
        "sender": "file:gas.key",
        "ledger": "ledger",
        "http_port": address_of_process(facts, process).port,
        "backup_wait_minutes": BACKUP_WAIT_MINUTES,
        "chain": {"agree": True, **chain},
    }


def _settler_settings(facts: Facts, process: Process, vault: BoundVault) -> Table:
    every_ms, depth = (_DEVELOPMENT_MS, "safe") if vault.usdc else (EVERY_MS, "finalized")
    chain = {"urls": provider_urls(vault.url), "chain_id": vault.chain_id, "vault": vault.vault}
    chain |= {"depth": depth, **deposit_values(vault.deposits)}
    return settler_values(facts, process, "file:signer.key", chain) | {"every_ms": every_ms}


def deposit_values(deposits: str) -> Table:
    """Return what [chain] says of deposits. Final ones are the default."""
    return {"deposits": deposits} if deposits == "fast" else {}
