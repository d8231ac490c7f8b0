"""Which part of an exchange runs on which machine, and at which port."""

import ipaddress
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final
from urllib.parse import urlsplit

from quorumbook.cluster.operations.deploy.programs import WEB, ProgramKind
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.config import Endpoint

DATABASE_PORT: Final = 5432
PROMETHEUS_PORT: Final = 9090
PORTS: Final = 200
"""The programs of a public file listen on so many ports, from the base port on."""
_NAME: Final = re.compile(r"(?=.{1,253}$)[A-Za-z0-9_](?:[A-Za-z0-9_.-]*[A-Za-z0-9_])?")


@dataclass(frozen=True, slots=True)
class Vault:
    """A vault that is deployed already."""

    address: str
    chain_id: int
    urls: tuple[str, ...]
    """Nodes of its chain. They may contain a provider's key."""
    has_fast_deposits: bool = False


@dataclass(frozen=True, slots=True)
class MarketsPlacement:
    """A markets file, and the hosts of its programs. Those that it does not need have none."""

    file: MarketsFile
    scheduler: str
    maker: str
    resolvers: tuple[str, ...]
    variables: Mapping[str, str]
    """What resolvers need to read their sources."""

    @property
    def match_variables(self) -> dict[str, str]:
        """Those of `variables` that the providers of matches need."""
        names = {name for table in self.file.matches for name in table.variables}
        return {name: value for name, value in self.variables.items() if name in names}


@dataclass(frozen=True, slots=True)
class Placement:
    """The hosts of all parts but the nodes. Parts with the same host share a machine."""

    url: str
    """What traders open."""
    web: tuple[str, ...]
    proxy: str
    proxy_address: str
    """The IP address from which the proxy connects to web processes."""
    database: str
    recorder: str
    publisher: str
    prometheus: str
    base_port: int
    nats: str = ""
    """Where the publisher sends events. Without it there is no publisher."""
    certificate: bytes = b""
    """The proxy's key and certificates. Without them the proxy obtains its own."""
    vault: Vault | None = None
    backups: Mapping[str, str] = field(default_factory=dict)
    """The variables that say where backups go. Without them there are none."""
    in_containers: bool = False
    """The hosts are the services of config/deployment/exchange-compose.yml."""
    named_outcomes: bool = False
    """For web.toml. A launch leaves it to the public file, so that all its servers agree."""
    backup_authorities: bytes = b""
    """The certificates by which backups verify the server of S3, if not the system's."""
    markets: MarketsPlacement | None = None
    others: Mapping[ProgramKind, str] = field(default_factory=dict)
    """The hosts of programs that have an option of their own in the table."""
    encrypts_backups: bool = False
    own_keys: bool = False
    """Each machine makes the keys of its programs."""
    signed_commands: bool = False
    play: str = ""
    """The name of its play money, if it has any."""
    standby: str = ""
    """The host of a second PostgreSQL, which follows the first."""
    database_url: str = ""
    """Of an existing database. `database` is then the machine that sets it up."""

    @property
    def databases(self) -> tuple[str, ...]:
        """The hosts of PostgreSQL."""
        return () if self.database_url else tuple(filter(None, (self.database, self.standby)))

    @property
    def backup_authorities_file(self) -> str:
        """Where the programs find `backup_authorities`."""
        return f"{'/data' if self.in_containers else '/etc/quorumbook'}/backup-authorities.pem"

    def __post_init__(self) -> None:
        """Raise DeploymentError if the ports do not fit."""
        if self.web_ends[-1].port > 65_535:
            raise DeploymentError(f"base port {self.base_port} leaves no port for web processes")

    @property
    def web_ends(self) -> list[Endpoint]:
        """Return where each web process listens. Each has a port of its own, as nodes do."""
        return [self.address(WEB, host, number) for number, host in enumerate(self.web, 1)]

    def address(self, kind: ProgramKind, host: str, number: int = 1) -> Endpoint:
        """Return where a process serves its health check and metrics."""
        return Endpoint(host, kind.port_of(self.base_port, number))


def checked_host(host: str) -> str:
    """Return a host as it is written in settings. DeploymentError if it is none."""
    name = host.strip().removeprefix("[").removesuffix("]")
    if is_address(name):
        return str(ipaddress.ip_address(name))
    if _NAME.fullmatch(name):
        return name
    raise DeploymentError(f"{host!r} is no host: give a name or an address, without a port")


def is_address(host: str) -> bool:
    """Return whether a host is an IP address, not a name."""
    try:
        ipaddress.ip_address(host)
    except ValueError:
        return False
    return True


def checked_url(url: str) -> str:
    """Return an address like https://trade.example. A bare name gets its scheme."""
    text = url.strip().lower()
    try:
        parts = urlsplit(text if "://" in text else f"https://{text}")
        host, port = checked_host(parts.hostname or ""), parts.port
        has_more = parts.path.strip("/") or parts.query or parts.fragment or "@" in parts.netloc
        if parts.scheme == "https" and port != 0 and not has_more:
            return f"https://{Endpoint(host, port or 443)}".removesuffix(":443")
    except (ValueError, DeploymentError):
        pass
    raise DeploymentError("--url must be like https://trade.example: with TLS, and without a path")
