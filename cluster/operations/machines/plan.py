"""The plan of a launch: what each server runs, and its ports, keys, settings and secrets.

It follows from the public file alone. It does no I/O, and contains no secret: a setting that needs
one has a `Login` or a `Secret` in its place, which only that server fills in.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from ipaddress import ip_address, ip_network
from typing import Any, Final

from quorumbook.client.history import location
from quorumbook.cluster.operations.deploy.plan import (
    BACKUP_VARIABLES,
    LEAST,
    Facts,
    Process,
    Table,
    address_of_process,
    deposit_values,
    is_first_node,
    processes_of,
    relayer_values,
    settler_values,
    web_basics,
    webhook_files,
)
from quorumbook.cluster.operations.deploy.programs import (
    BACKUP,
    BACKUP_TRIAL,
    MAKER,
    NODE,
    OF_MARKETS,
    PROGRAMS,
    RECORDER,
    RESOLVER,
    SCHEDULER,
    SETTLER,
    SIGNER,
    SIGNER_SOCKET,
    WEB,
    WEBHOOKS,
    Key,
)
from quorumbook.cluster.operations.machines import server_settings
from quorumbook.cluster.operations.machines.database_roles import (
    OPTIONAL_ROLES,
    ROLES,
    STANDBY,
    address_of,
)
from quorumbook.cluster.operations.machines.units import MARKETS_FOLDER, REPORTER
from quorumbook.cluster.operations.public_file.change_plans import Node, program_in
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, Hosts
from quorumbook.cluster.operations.public_file.placement import (
    DATABASE_PORT,
    PROMETHEUS_PORT,
    is_address,
)
from quorumbook.cluster.runtime.local.settings_files import Values, dotted
from quorumbook.cluster.services.backups import backup_key
from quorumbook.cluster.services.web.settings.web_settings import WebSettings
from quorumbook.cluster.services.webhooks import settings as webhook_settings
from quorumbook.config import Endpoint

DATABASE_CLIENT: Final = "postgresql-client"
"""The part of the machine that sets up an existing database, and dumps it."""
_FIRST: Final = (NODE, SIGNER, SETTLER, WEB, RECORDER, BACKUP_TRIAL, BACKUP, *OF_MARKETS)
"""The commands on a server use the login of its first program, and need the web's."""


@dataclass(frozen=True)
class Login:
    """Stands for the database's address with the password of a role."""

    role: str
    database: str

    def address(self, passwords: Mapping[str, str]) -> str:
        """Return the address, with the role's entry in `passwords`."""
        return address_of(self.database, self.role, passwords.get(self.role, ""))


@dataclass(frozen=True)
class Secret:
    """Stands for a value, or for several variables, that a server is given when it joins."""

    name: str


PROVIDERS: Final = Secret("providers")
PROVIDER_LIST: Final = Secret("list of providers")
BUCKET: Final = Secret("bucket")
READING_KEY: Final = Secret("backup key that reads")
SOURCES: Final = Secret("variables of all sources")
MATCH_SOURCES: Final = Secret("variables of the providers of matches")


@dataclass
class Needs:
    """What one server runs, and what it needs for that."""

    processes: list[Process] = field(default_factory=list)
    servers: list[str] = field(default_factory=list)
    """Debian's packages."""
    key_files: list[Key] = field(default_factory=list)
    """Two web processes on one server have the same key twice."""
    settings: dict[str, Table] = field(default_factory=dict)
    """By the name of their file."""
    markets: Mapping[str, bytes] = field(default_factory=dict)
    members: Sequence[Node] = ()
    login: Login | None = None
    """For commands."""
    proxy: dict[str, str] = field(default_factory=dict)
    """The files of its Caddy, unless that is given a certificate."""
    jobs: dict[str, list[str]] = field(default_factory=dict)
    """The targets of its Prometheus."""
    passwords: list[str] = field(default_factory=list)
    """The roles in the database. The web machines make their own password."""
    addresses: list[str] = field(default_factory=list)
    """The variables that have the addresses of its webhooks."""

    @property
    def parts(self) -> list[str]:
        """The names of its processes and servers."""
        return [*(process.part for process in self.processes), *self.servers]

    @property
    def units(self) -> list[str]:
        """The units of its programs."""
        return [process.unit for process in self.processes]

    @property
    def keys(self) -> list[Key]:
        """Each key once."""
        return list({key.name: key for key in self.key_files}.values())

    @property
    def chain_files(self) -> set[str]:
        """The settings files that have the chain's providers."""
        return {
            name
            for name, values in self.settings.items()
            if any(value in (PROVIDERS, PROVIDER_LIST) for value in dotted(values).values())
        }

    @property
    def has_bucket(self) -> bool:
        """Whether it reads or writes the backups."""
        return BACKUP_VARIABLES in self.settings

    @property
    def has_database(self) -> bool:
        """Whether it runs PostgreSQL, or looks after an existing database."""
        return self.runs("postgresql") or self.runs(DATABASE_CLIENT)

    def runs(self, program: str) -> bool:
        """Return whether it has a process of a program."""
        return any(program_in(part) == program for part in self.parts)

    @property
    def required_passwords(self) -> set[str]:
        """The roles without which it cannot run. The sender can do nothing without its own."""
        optional = OPTIONAL_ROLES - {WEBHOOKS.name} if self.runs(WEBHOOKS.name) else OPTIONAL_ROLES
        return {*self.passwords} - optional

    def missing_passwords(self, passwords: Mapping[str, str]) -> list[str]:
        """Return the roles without which it cannot run, and whose passwords are not given."""
        return sorted(self.required_passwords - passwords.keys())


def plan_exchange(facts: Facts) -> dict[str, Needs]:
    """Return the needs of each server."""
    file, hosts = facts.file, facts.file.hosts
    plan: dict[str, Needs] = defaultdict(Needs)
    kinds = dict.fromkeys((*_FIRST, *PROGRAMS))
    processes = processes_of(facts, (kind for kind in kinds if kind.money in {"", file.money}))
    for process in processes:
        _add(plan[process.host], process, facts)
    for host in hosts.databases:
        plan[host].servers.append(DATABASE_CLIENT if hosts.database_url else "postgresql")
    # The trial's machine can write to the store, so it must not be able to sign. With a standby,
    # either server may have to make the dumps.
    for host in (hosts.recorder, *(hosts.databases if hosts.standby else ())):
        variables = plan[host].settings.setdefault(BACKUP_VARIABLES, {})
        variables |= {**_bucket(facts), backup_key.VARIABLE: READING_KEY}
    plan[hosts.proxy].servers.append("caddy")
    plan[hosts.proxy].proxy = proxy_files(file, has_certificate=False)
    plan[hosts.prometheus].servers.append("prometheus")
    reporters = [Process(REPORTER, 1, host) for host in hosts.all]
    for process in (*reporters, *processes):
        if process.kind.job:
            targets = plan[hosts.prometheus].jobs.setdefault(process.kind.job, [])
            targets.append(str(address_of_process(facts, process)))
    for host, needs in plan.items():
        reporter = Process(REPORTER, 1, host)
        needs.settings[reporter.settings_file] = {
            "METRICS": str(address_of_process(facts, reporter))
        }
        needs.members, needs.passwords = facts.nodes, _passwords(needs, hosts)
    return dict(plan)


def _add(needs: Needs, process: Process, facts: Facts) -> None:
    """Give a server a process, with all that its row in the table asks for."""
    kind, number, host = process
    file, markets = facts.file, facts.markets
    needs.processes.append(process)
    for key in (key for key in kind.keys if key.money in {"", file.money}):
        # The recorder beside a standby has a key of its own.
        name = key.name.format(n=number) + f"-{number}" * (kind is RECORDER and number > 1)
        # Approvals for agents name the broker's key, so all web processes have the same keys.
        maker = file.hosts.web[0] if kind is WEB and host != file.hosts.web[0] else ""
        if kind is not NODE or is_first_node(facts, number):
            place = key.file.format(n=number)
            needs.key_files.append(key._replace(name=name, file=place, made_on=maker))
    if kind.has_database and kind is not MAKER:  # Its role can read nothing that a command needs.
        needs.login = needs.login or login_of(file, kind.name)
    if kind in OF_MARKETS and markets.name:
        names = markets.files if kind is SCHEDULER else [markets.name]
        needs.markets = {**needs.markets, **{name: markets.files[name] for name in names}}
    if kind is WEBHOOKS:
        needs.settings |= webhook_files(file)
        needs.addresses = webhook_settings.address_variables(file.webhooks)
        if addresses := {name: Secret(name) for name in needs.addresses}:
            needs.settings[webhook_settings.SETTINGS]["addresses"] = addresses
    if kind is WEB:
        needs.settings[process.settings_file] = _web_settings(facts, process)
    elif kind is SETTLER:
        needs.settings[process.settings_file] = _settler_settings(facts, process)
    elif "{metrics}" in kind.command:
        needs.settings[process.settings_file] = _variables(facts, process)


def _variables(facts: Facts, process: Process) -> Table:
    file, kind = facts.file, process.kind
    values: Table = {"METRICS": str(address_of_process(facts, process))}
    if kind.has_database or kind is BACKUP:
        values[location.VARIABLE] = login_of(file, kind.name)
    if kind is BACKUP:
        values |= _bucket(facts)
    if kind is MAKER and not facts.markets.name:
        values["MARKETS"] = ""  # It quotes only what the log funds.
    elif kind in OF_MARKETS:
        reads_all = kind is RESOLVER or (kind is MAKER and facts.markets.maker_follows)
        values["sources"] = SOURCES if reads_all else MATCH_SOURCES
        values["MARKETS"] = f"{MARKETS_FOLDER}/{facts.markets.name}"
        values["QUORUMBOOK_URL"] = file.url  # Sources get it as a contact.
    for name, value in (pair.split("=") for pair in kind.variables.split() if file.has_vault):
        known = {"vault": facts.vault, "chain_id": file.vault.chain_id}
        values[name] = PROVIDERS if value == "{rpc}" else value.format(**known)
    return values | {name: Secret(name) for name in kind.secrets}


def _bucket(facts: Facts) -> Table:
    return {"QUORUMBOOK_BACKUPS": facts.store, "bucket": BUCKET}


def _web_settings(facts: Facts, process: Process) -> Table:
    """Return what follows from the servers. `named_files.web_values` has the rest."""
    file, hosts = facts.file, facts.file.hosts
    values: Table = {
        **web_basics(facts, process, [node.member for node in facts.nodes]),
        "authorities": "../authority/authorities.pem",
        "database": login_of(file, WEB.name),
        "urls": [file.url],
        "proxies": [str(ip_network(hosts.proxy))],
        "prometheus": f"http://{Endpoint(hosts.prometheus, PROMETHEUS_PORT)}",
    }
    private = WebSettings((), "", "", "").metrics_networks
    if is_address(scraper := hosts.prometheus) and not any(
        ip_address(scraper) in ip_network(network) for network in private
    ):
        values["metrics_networks"] = [*private, str(ip_network(scraper))]
    if file.has_vault:
        chain = {"url": PROVIDERS, "agree": True}
        values["chain"] = chain | deposit_values(file.vault.deposits) | relayer_values(facts, LEAST)
    return values


def _settler_settings(facts: Facts, process: Process) -> Table:
    terms = facts.file.vault
    chain = {"urls": PROVIDER_LIST, "chain_id": terms.chain_id, "vault": facts.vault}
    return settler_values(facts, process, SIGNER_SOCKET, chain | deposit_values(terms.deposits))


def _passwords(needs: Needs, hosts: Hosts) -> list[str]:
    values = (value for table in needs.settings.values() for value in table.values())
    used = {value.role for value in values if isinstance(value, Login)}
    roles = [role for role in ROLES if role != WEB.name and (needs.has_database or role in used)]
    return roles + [STANDBY] * bool(hosts.standby and needs.has_database)


def login_of(file: ExchangeFile, role: str) -> Login:
    """Return the login of a role at the exchange's database."""
    hosts = file.hosts
    ends = ",".join(str(Endpoint(host, DATABASE_PORT)) for host in hosts.databases)
    options = "?target_session_attrs=read-write" if hosts.standby else ""
    return Login(role, hosts.database_url or f"postgresql://{ends}/quorumbook{options}")


def proxy_files(file: ExchangeFile, *, has_certificate: bool) -> dict[str, str]:
    """Return the settings of the proxy, by the names of their files."""
    numbered = enumerate(file.hosts.web, 1)
    ends = [Endpoint(host, WEB.port_of(file.base_port, number)) for number, host in numbered]
    return server_settings.proxy_files(file.url, ends, has_certificate=has_certificate)


def filled(values: Values, passwords: Mapping[str, str], secrets: Mapping[Secret, Any]) -> Table:
    """Return settings with a server's passwords and secrets, and without those that it lacks."""
    found: Table = {}
    for name, value in values.items():
        if isinstance(value, Login):
            found[name] = value.address(passwords)
        elif isinstance(value, dict):
            found[name] = filled(value, passwords, secrets)
        elif not isinstance(value, Secret):
            found[name] = value
        elif known := secrets.get(value):
            found |= known if isinstance(known, dict) else {name: known}
    return found
