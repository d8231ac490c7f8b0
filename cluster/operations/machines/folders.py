"""Writes a folder for each machine of a new exchange, with only what that machine needs.

    DATA/                       stays with the operator; its node-N/ have no secrets
    DATA/machines/HOST/units    the systemd units that run there
    DATA/machines/HOST/data/    becomes /var/lib/quorumbook
    DATA/machines/HOST/env/     becomes /etc/quorumbook
    DATA/machines/HOST/markets/ the markets file, for /etc/quorumbook
    DATA/machines/HOST/claimer/ becomes /var/lib/quorumbook-claimer
    DATA/machines/HOST/caddy/, prometheus/, postgresql/   the settings of these servers

config/deployment/install.sh puts them in place. With `own_keys`, they lack the keys of programs,
which each machine then makes.
"""

import secrets
from collections import defaultdict
from collections.abc import Mapping
from importlib.resources import files
from pathlib import Path
from typing import Final
from urllib.parse import urlsplit

import msgspec

from quorumbook.client.history import location
from quorumbook.cluster.operations.deploy.programs import (
    BACKUP,
    GRANTER,
    MAKER,
    NODE,
    PAYER,
    PUBLISHER,
    RECORDER,
    RESOLVER,
    SCHEDULER,
    SETTLER,
    SIGNER,
    WEB,
    ProgramKind,
)
from quorumbook.cluster.operations.machines import (
    database_roles,
    own_keys,
    program_settings,
    server_settings,
)
from quorumbook.cluster.operations.machines.compose import Process, compose_file
from quorumbook.cluster.operations.machines.kept_keys import KeptKeys, wallet_name
from quorumbook.cluster.operations.machines.key_places import KeyPlaces
from quorumbook.cluster.operations.machines.markets import name_on_machines, pictures_of_series
from quorumbook.cluster.operations.machines.placement import MarketsPlacement, Placement, Vault
from quorumbook.cluster.operations.machines.roles import write_roles
from quorumbook.cluster.operations.machines.units import MARKETS_FOLDER, unit_name
from quorumbook.cluster.runtime.local.certificates import AUTHORITY_FOLDER
from quorumbook.cluster.runtime.local.deployment import (
    CLUSTER_KEY,
    SETTLER_PORT,
    Deployment,
    Plan,
    create_deployment,
    remove_deployment,
)
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace, sync_folder
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.backup_progress import expect_backups
from quorumbook.cluster.services.backups import backup_key
from quorumbook.cluster.services.markets.maker_settings import maker_settings
from quorumbook.config import Endpoint
from quorumbook.node.tls.files import AUTHORITIES, FOLDER

MACHINES: Final = "machines"
DATABASE_CLIENT: Final = "postgresql-client"
"""The part of the machine that sets up an existing database, and dumps it."""
_BACKUP_MACHINES: Final = 2
"""Backups continue while one of them is lost."""
_SETTINGS: Final = ("node.toml", "genesis.bin")
"""The files of a node by which programs on other machines find the cluster."""
_SERVER_KEY: Final = "web/server.key"


def create_exchange(root: Path, plan: Plan, placement: Placement, kept: KeptKeys) -> "Folders":
    """Create all files of a new exchange in `root`, or none. Raises DeploymentError, OSError."""
    if placement.vault is not None and len(set(plan.hosts)) < plan.nodes:
        raise DeploymentError("with a vault, each node needs its own machine, for its signer")
    if placement.in_containers and kept.roles.own_keys:
        raise DeploymentError(
            "--compose needs all keys, and the machines of that exchange kept theirs"
        )
    folders = Folders(create_deployment(root, plan), placement, kept)
    try:
        folders.write_all(has_tls=plan.client_tls)
    except BaseException:
        remove_deployment(root)
        raise
    return folders


class Folders:
    """Distributes a cluster that was just created, and the other parts, over their machines."""

    def __init__(
        self,
        deployment: Deployment,
        placement: Placement,
        kept: KeptKeys,
        passwords: Mapping[str, str] | None = None,
    ) -> None:
        """Write nothing yet. Keys in `kept`, and `passwords`, are used in place of new ones."""
        self.deployment: Final = deployment
        self.parts: Final[dict[str, list[str]]] = defaultdict(list)
        """By host: the names of its units and servers."""
        self.gas_addresses: Final[dict[int, str]] = {}
        """By settler: the address that pays for its transactions, if it is known yet."""
        self.wallets: Final[dict[str, str]] = {}
        """The addresses of the maker and the claimer, which need money."""
        self._kept = kept
        self._root = deployment.root
        self._placement = placement
        self._units: dict[str, list[str]] = defaultdict(list)
        self._processes: list[Process] = []
        self._keys = KeyPlaces(kept, own_keys=placement.own_keys)
        self.has_own_keys: Final = self._keys.roles.own_keys
        # With own keys, only root on the database's machine logs in as the owner.
        self._password = "" if self.has_own_keys else secrets.token_hex(24)
        self._database = server_settings.database_address(placement, self._password)
        self._passwords = dict(passwords or database_roles.new_passwords())
        if self.has_own_keys:
            self._passwords[WEB.name] = ""

    def folder(self, host: str) -> Path:
        """Return the folder of one machine."""
        return self._root / MACHINES / host

    def write_all(self, *, has_tls: bool) -> None:
        """Write every machine's folder, and complete the operator's."""
        self._nodes()
        if self._placement.vault is not None:
            self._settlers(self._placement.vault)
        self._web(has_tls=has_tls)
        self._recorders()
        if self._placement.nats:
            self._add(PUBLISHER, self._placement.publisher, QUORUMBOOK_NATS=self._placement.nats)
        if self._placement.backups:
            self._backups()
        if self._placement.markets is not None:
            self._markets(self._placement.markets)
        for kind, host in self._placement.others.items():
            self._add(kind, host)
        if currency := self._placement.play:
            self._granter(currency)
        self._servers()
        for host in self.parts:
            if self._units[host] or self.has_own_keys:
                self._name_cluster(self.folder(host) / "data")
            if self.has_own_keys:
                wanted = msgspec.json.encode(own_keys.OwnKeys(host, self._keys.wanted[host]))
                self._write(self.folder(host) / "data" / own_keys.FILE, msgspec.json.format(wanted))
            self._write(self.folder(host) / "units", "".join(f"{u}\n" for u in self._units[host]))
        narrow = self._database_of(database_roles.OPERATOR)
        self._name_database(self._root, narrow if self.has_own_keys else self._database)
        write_roles(self._root, self._keys.roles)
        if self._placement.in_containers:
            self._compose()

    def _nodes(self) -> None:
        first = self.deployment.folder(self.deployment.members[0].number)
        # For the nodes that are added later.
        self._write(self._root / AUTHORITY_FOLDER / CLUSTER_KEY, (first / CLUSTER_KEY).read_bytes())
        stoppers: set[str] = set()
        for member in self.deployment.members:
            data = self._add(NODE, member.host, member.number)
            folder = self.deployment.folder(member.number)
            self._make_folder(data)
            moved = folder.rename(data / folder.name)
            sync_folder(data)
            self._copy(moved, folder, (*_SETTINGS, f"{FOLDER}/{AUTHORITIES}"))
            if member.host not in stoppers:
                stoppers.add(member.host)
                name = f"stopper-{member.number}"
                self._key(member.host, "keys/stopper.key", name, "role", "stopper")

    def _settlers(self, vault: Vault) -> None:
        for member in self.deployment.members:
            name = f"settler-{member.number}"
            self._add(SIGNER, member.host)
            data = self._add(SETTLER, member.host, member.number)
            port = self._address(SETTLER, member.host, member.number).port
            settings = program_settings.settler_settings(member.number, port, vault)
            self._write(data / name / "settler.toml", settings)
            self._key(member.host, f"{name}/settler.key", name, "role", SETTLER.role)
            if address := self._wallet(member.host, f"data/{name}/gas.key"):
                self.gas_addresses[member.number] = address

    def _web(self, *, has_tls: bool) -> None:
        for number, end in enumerate(self._placement.web_ends, start=1):
            data = self._add(WEB, end.host, number)
            # Approvals for agents name the broker's key, so all processes have the same one.
            self._key(end.host, f"web-{number}/broker.key", "web", "role", WEB.role)
            self._key(end.host, _SERVER_KEY, own_keys.SERVER_KEY, "server")
            databases = {data: self._database_of(WEB.name)}
            if self.has_own_keys:
                self._key(end.host, "web/database.key", own_keys.DATABASE_LOGIN, "password")
            elif number == 1:  # The operator creates API keys and logins with these settings.
                databases[self._root] = self._database
                self._copy(data, self._root, (_SERVER_KEY,))
            for root, database in databases.items():
                settings = program_settings.web_settings(
                    self.deployment, self._placement, end, database, has_tls=has_tls
                )
                self._write(root / f"web-{number}" / "web.toml", settings)

    def _recorders(self) -> None:
        """Add the recorder. If it is beside one of two databases, the other gets one too."""
        first, databases = self._placement.recorder, self._placement.databases
        self._add(RECORDER, first)
        for host in set(databases) - {first} if first in databases else ():
            self._add(RECORDER, host, 2)

    def _granter(self, currency: str) -> None:
        host = self._placement.recorder
        self._add(GRANTER, host)
        self._key(host, f"{GRANTER.folder}/granter.key", GRANTER.name, "role", GRANTER.role)
        self._keys.roles.play = currency

    def _backups(self) -> None:
        placement = self._placement
        self.parts[placement.recorder].append("backup-trial")
        self._units[placement.recorder].append("quorumbook-backup-trial.timer")
        key = self._kept.backup_key or backup_key.BackupKey.new()
        encrypts = key.encrypts or placement.encrypts_backups
        if key.secret:  # A machine that joins may have only the part that reads.
            key = backup_key.BackupKey.of_secret(key.secret, encrypts=encrypts)
        backup_key.write_key(self._root / backup_key.FILE, key)
        # The trial's machine can write to the store, so it must not be able to sign.
        readers = {placement.recorder, *(placement.databases if placement.standby else ())}
        for host in readers:  # With a standby, either server may have to make the dumps.
            self._backup_settings(host)
            self._variables(host, "backup", {backup_key.VARIABLE: key.for_reading().line})
        nodes: dict[str, int] = {}
        for member in self.deployment.members:
            nodes.setdefault(member.host, member.number)
        # Each quorum of signers must have a settler that waits for the backups of its machine.
        majority = len(nodes) // 2 + 1 if placement.vault else 0
        for host, number in list(nodes.items())[: max(_BACKUP_MACHINES, majority)]:
            data = self._add(BACKUP, host, number)
            self._write(data / backup_key.FILE, f"{key.line}\n")
            if placement.vault:
                expect_backups(data / self.deployment.folder(number).name)
            self._variables(host, "backup", {location.VARIABLE: self._database_of(BACKUP.name)})
            if host not in readers:
                self._backup_settings(host)

    def _backup_settings(self, host: str) -> None:
        placement = self._placement
        self._variables(host, "backup", placement.backups)
        if placement.backup_authorities:
            folder = self.folder(host) / ("data" if placement.in_containers else "env")
            name = Path(placement.backup_authorities_file).name
            self._write(folder / name, placement.backup_authorities)

    def _markets(self, markets: MarketsPlacement) -> None:
        if markets.scheduler:
            self._add(SCHEDULER, markets.scheduler, 1, **markets.match_variables)
            for place, picture in pictures_of_series(markets.file).items():
                self._write(self.folder(markets.scheduler) / "markets" / place, picture)
        for number, host in enumerate(markets.resolvers, 1):
            self._add(RESOLVER, host, number, **markets.variables)
        if markets.maker:
            follows = maker_settings(markets.file.maker).follow
            variables = markets.variables if follows else markets.match_variables
            self._add(MAKER, markets.maker, 1, **variables)
            owner = self.wallets.get(MAKER.name, "").lower()
            payers = [host for kind, host in self._placement.others.items() if kind is PAYER]
            # The revenue page shows the maker's result, and the payer gives it no rewards.
            for host in (*self._placement.web, *payers) if owner else ():
                self._write(self.folder(host) / "data/web/maker.address", f"{owner}\n")

    def _servers(self) -> None:
        placement = self._placement
        setup = server_settings.database_setup(self._password, self._passwords)
        for host in placement.databases:
            folder = self._server(host, "postgresql")
            self._write(folder / "setup.sql", setup)
            self._write(
                folder / "quorumbook.conf", server_settings.database_settings(placement, host)
            )
        if placement.database_url:
            self.parts[placement.database].append(DATABASE_CLIENT)
        folder = self._server(placement.proxy, "caddy")
        self._write(folder / "Caddyfile", server_settings.caddyfile(placement))
        if placement.certificate:
            self._write(folder / "certificate.pem", placement.certificate)
        folder = self._server(placement.prometheus, "prometheus")
        jobs = defaultdict(list)
        for process in self._processes:
            jobs[process.kind.job].append(process.address)
        self._write(folder / "prometheus.yml", server_settings.prometheus_settings(jobs))
        alerts = files("quorumbook.config") / "monitoring" / "alerts.yml"
        self._write(folder / "alerts.yml", alerts.read_bytes())

    def _compose(self) -> None:
        placement = self._placement
        name = name_on_machines(placement.markets.file) if placement.markets else ""
        text = compose_file(self._root, self._processes, f"{MARKETS_FOLDER}/{name}")
        self._write(self._root / "compose.yml", text)
        url = urlsplit(placement.url)
        # Docker publishes a port past the firewall.
        address = "127.0.0.1:" if url.hostname == "localhost" else ""
        variables = {"HTTPS_ON": address, "HTTPS_PORT": url.port or 443}
        self._write(self._root / ".env", program_settings.environment(variables))
        # Docker would create these folders for root, and the containers could not write there.
        for name in ("backups", "caddy", "nats", "postgresql", "prometheus"):
            self._make_folder(self._root / "volumes" / name)

    def _add(self, kind: ProgramKind, host: str, number: int = 1, **variables: object) -> Path:
        """Add a process, with all that its row asks for; return the machine's data folder."""
        unit, data = unit_name(kind, number), self.folder(host) / "data"
        self.parts[host].append(unit.removeprefix("quorumbook-"))
        self._units[host].append(unit)
        if key := kind.key.format(n=number):
            name = f"{key}-{number}" if kind is RECORDER and number > 1 else key
            self._key(host, f"keys/{key}.key", name, "role", kind.role)
        if kind.wallet and (address := self._wallet(host, kind.wallet)):
            self.wallets[kind.name] = address
        if kind.has_database:
            variables[location.VARIABLE] = self._database_of(kind.name)
            if kind is not MAKER:  # Its role can read nothing that a command needs.
                self._name_database(data, self._database_of(kind.name))
        if "{markets}" in kind.command and (markets := self._placement.markets):
            name = name_on_machines(markets.file)
            self._write(self.folder(host) / "markets" / name, markets.file.path.read_bytes())
            variables["MARKETS"] = f"{MARKETS_FOLDER}/{name}"
            variables["QUORUMBOOK_URL"] = self._placement.url  # Sources get it as a contact.
        if vault := self._placement.vault:
            variables |= program_settings.vault_variables(kind, vault)
        if kind.port is not None:
            end = self._address(kind, host, number)
            self._processes.append(Process(kind, number, end))
            if "{metrics}" in kind.command:
                name = kind.folder.format(n=number) if kind.port_step else kind.name
                self._variables(host, name, {"METRICS": end, **variables})
        return data

    def _address(self, kind: ProgramKind, host: str, number: int) -> Endpoint:
        """Return where a process serves its metrics. A node that was added may have any port."""
        if kind is NODE:
            return self.deployment.member(number).http
        if kind is SETTLER:
            return Endpoint(host, self.deployment.member(number).client_port + SETTLER_PORT)
        return self._placement.address(kind, host, number)

    def _wallet(self, host: str, place: str) -> str:
        """Place a key that will hold money or gas; return its address, or "" if that is unknown."""
        name, file = wallet_name(Path(place)), self.folder(host) / place
        self._make_folder(file.parent)
        # install.sh puts a folder beside data/ beside /var/lib/quorumbook.
        inside = place.removeprefix("data/")
        installed = f"../quorumbook-{place}" if inside == place else inside
        if secret := self._keys.place(host, installed, name, "wallet"):
            self._write(file, f"{secret.hex()}\n")
        return self._keys.address(name)

    def _name_cluster(self, data: Path) -> None:
        """Let the programs and commands on a machine find the nodes, and verify them."""
        authorities = Path(AUTHORITY_FOLDER, AUTHORITIES)
        self._write(data / authorities, (self._root / authorities).read_bytes())
        if not any(data.glob("node-*")):
            first = self.deployment.folder(self.deployment.members[0].number)
            # Without tls/, so that a new authority is copied to only one file here.
            self._copy(first, data / first.name, _SETTINGS)

    def _copy(self, node: Path, target: Path, names: tuple[str, ...]) -> None:
        for name in names:
            self._write(target / name, (node / name).read_bytes())

    def _server(self, host: str, name: str) -> Path:
        self.parts[host].append(name)
        return self.folder(host) / name

    def _key(self, host: str, file: str, name: str, kind: own_keys.Kind, role: str = "") -> None:
        """Write a key into a machine's data folder, unless the machine makes it."""
        if secret := self._keys.place(host, file, name, kind, role):
            self._write(self.folder(host) / "data" / file, f"{secret.hex()}\n")

    def _database_of(self, role: str) -> str:
        return database_roles.address_of(self._database, role, self._passwords.get(role, ""))

    def _name_database(self, data: Path, address: str) -> None:
        """Give the commands on a machine the login of its first program."""
        file = data / location.FOLDER / location.ADDRESS_FILE
        if not file.exists():
            self._write(file, f"{address}\n")

    def _variables(self, host: str, name: str, variables: Mapping[str, object]) -> None:
        """Add to a machine's file of variables."""
        file = self.folder(host) / "env" / f"{name}.env"
        before = file.read_text() if file.exists() else ""
        self._write(file, before + program_settings.environment(variables))

    def _make_folder(self, folder: Path) -> None:
        if folder != self._root:
            self._make_folder(folder.parent)
            make_folder(folder)

    def _write(self, file: Path, content: str | bytes) -> None:
        self._make_folder(file.parent)
        replace(file, content.encode() if isinstance(content, str) else content)
