"""The options of `quorumbook create` that place the parts of an exchange on machines."""

import os
import ssl
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Final, TypeVar

import click

from quorumbook.cluster.cli.commands.options.deposits_option import deposits_option
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.deploy.programs import PROGRAMS, ProgramKind
from quorumbook.cluster.operations.deploy.settlement import NONE, SettlementOptions
from quorumbook.cluster.operations.machines.markets import place_markets
from quorumbook.cluster.operations.machines.placement import (
    MarketsPlacement,
    Placement,
    Vault,
    checked_host,
    checked_url,
    is_address,
)
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.play_money import DEFAULT_CURRENCY
from quorumbook.cluster.services.backups.s3_settings import S3Settings
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.config import fast_deposits
from quorumbook.config.chain_providers import opinions, provider_urls
from quorumbook.config.settler import is_http_address
from quorumbook.contracts.addresses import checksummed, parse_address

_Decorated = TypeVar("_Decorated", bound=Callable[..., Any])

COMPOSE_NODES: Final = ("node-1", "node-2", "node-3")
_COMPOSE_PROXY: Final = "172.29.74.2"
"""As in config/deployment/exchange-compose.yml."""
_OPTIONS: Final = (
    click.option("--url", help="What traders open. With it, all parts get their settings."),
    click.option("--web", multiple=True, help="Host of a web process; may be repeated."),
    click.option("--proxy", help="IP address of the proxy's machine. Default: the first --web."),
    click.option("--database", help="Host of PostgreSQL. Default: the first --web."),
    click.option("--recorder", help="Host of recorder and publisher. Default: --database."),
    click.option("--prometheus", help="Host of Prometheus. Default: --database."),
    click.option(
        "--certificate",
        type=click.Path(exists=True, dir_okay=False, path_type=Path),
        help="PEM file with the proxy's key and certificates. Default: the proxy obtains its own.",
    ),
    click.option(
        "--backups",
        help="Where backups go: s3://BUCKET/PREFIX, with AWS_* set. --url needs it; `none` goes "
        "without.",
    ),
    click.option(
        "--encrypt-backups/--plain-backups",
        default=None,
        help="Whether only backup.key can read them. Default: yes, in a bucket.",
    ),
    click.option("--publish", is_flag=True, help="Publish events to NATS at QUORUMBOOK_NATS."),
    click.option("--vault", help="Address of the vault, for settlers. Set QUORUMBOOK_RPC, too."),
    click.option("--chain-id", type=click.IntRange(1, 2**63 - 1), help="ID of the vault's chain."),
    deposits_option,
    *(
        click.option(f"--{one.option}", help=f"Host of the {one.title}. Default: none runs.")
        for one in PROGRAMS
        if one.option
    ),
    click.option(
        "--markets",
        type=click.Path(dir_okay=False, path_type=Path),
        help="A markets file, for the scheduler, resolvers and market maker that it needs.",
    ),
    click.option("--scheduler", help="Host of the scheduler. Default: --recorder."),
    click.option("--maker", help="Host of the market maker. Default: --recorder."),
    click.option(
        "--resolver",
        multiple=True,
        help="Host of a resolver; may be repeated. Default: three at --recorder.",
    ),
    click.option(
        "--own-keys",
        is_flag=True,
        help="Each machine makes the keys of its programs, with `keys init-all`.",
    ),
    click.option(
        "--signed-commands",
        is_flag=True,
        help="As --kind real: --own-keys, and `protect` then requires signed commands.",
    ),
    click.option("--compose", is_flag=True, help="Run all parts in containers on one machine."),
)


def placement_options(command: _Decorated) -> _Decorated:
    """Add the options whose values `PlacementOptions` takes."""
    for option in reversed(_OPTIONS):
        command = option(command)
    return command


@dataclass(frozen=True, slots=True)
class PlacementOptions:
    """The values as they were typed."""

    url: str | None
    web: tuple[str, ...]
    proxy: str | None
    database: str | None
    recorder: str | None
    prometheus: str | None
    certificate: Path | None
    backups: str | None
    publish: bool
    vault: str | None
    chain_id: int | None
    compose: bool
    markets: Path | None = None
    scheduler: str | None = None
    maker: str | None = None
    resolver: tuple[str, ...] = ()
    others: Mapping[ProgramKind, str] = field(default_factory=dict)
    encrypt_backups: bool | None = None
    own_keys: bool = False
    deposits: str | None = None

    @classmethod
    def typed(cls, options: dict[str, Any]) -> "PlacementOptions":
        """Return the values of the options that `placement_options` has added."""
        hosts = {one: options.pop(one.option) for one in PROGRAMS if one.option}
        return cls(**options, others={one: host for one, host in hosts.items() if host is not None})

    def settlement(self) -> SettlementOptions:
        """Return the vault, for a description."""
        if self.vault is None:
            return SettlementOptions()
        return SettlementOptions(os.environ.get("QUORUMBOOK_RPC", ""), self.vault)

    def placement(self, asked: Description) -> Placement | None:
        """Return where the parts run; None for only nodes. Raises DeploymentError, AddressError."""
        self._check_programs(asked)
        description = asked.completed()
        if self.compose:
            return self._with_backups(self._in_containers(asked.plan.base_port))
        if self.url is None:
            self._refuse(self.__slots__, "needs --url, the address that traders open")
            return None
        placement = self._on_machines(description, self.url)
        if self.backups is None:
            raise DeploymentError(
                f"--url needs --backups s3://BUCKET/PREFIX. With `--backups {NONE}`, losing the "
                "nodes' disks ends the exchange"
            )
        return self._with_backups(placement)

    def _check_programs(self, asked: Description) -> None:
        """Raise DeploymentError for what needs the machines of a whole exchange, or a vault."""
        options = {
            f"--kind {asked.kind}": asked.kind in {Kind.PLAY, Kind.REAL},
            "--play": asked.play is not None,
            "--signed-commands": asked.signed_commands,
            **{f"--{kind.option}": True for kind in self.others},
        }
        for option, is_given in options.items():
            if is_given and (self.compose or self.url is None):
                reason = "does not go with --compose" if self.compose else "needs --url"
                raise DeploymentError(f"{option} {reason}")
        if self.vault is None:
            self._refuse(("deposits",), "needs --vault")
        if self.deposits == "fast" and self.backups in {None, NONE}:
            raise DeploymentError("--deposits fast needs --backups, to undo a removed deposit")
        for kind in self.others:
            if "{vault}" in kind.variables and self.vault is None:
                raise DeploymentError(f"--{kind.option} needs --vault")

    def _on_machines(self, description: Description, url: str) -> Placement:
        if not self.web:
            raise DeploymentError("--url needs --web, the host of a web process")
        web = tuple(map(checked_host, self.web))
        proxy, database = checked_host(self.proxy or web[0]), checked_host(self.database or web[0])
        if not is_address(proxy):
            raise DeploymentError(
                f"web processes know the proxy by its IP address: give --proxy that of {proxy}"
            )
        recorder = checked_host(self.recorder or database)
        vault = self._vault()
        play = "" if description.play is None else description.play or DEFAULT_CURRENCY
        if play:  # The operator's narrow login could not change the terms of play money.
            self._refuse(("own_keys",), "does not go with play money")
        return Placement(
            url=checked_url(url),
            web=web,
            proxy=proxy,
            proxy_address=proxy,
            database=database,
            recorder=recorder,
            publisher=recorder,
            prometheus=checked_host(self.prometheus or database),
            base_port=description.plan.base_port,
            nats=_variable("QUORUMBOOK_NATS", "--publish") if self.publish else "",
            certificate=read_certificate(self.certificate),
            vault=vault,
            markets=self._markets(lambda _: recorder, vault),
            others={kind: checked_host(host) for kind, host in self.others.items()},
            own_keys=self.own_keys or description.signed_commands,
            signed_commands=description.signed_commands,
            play=play,
            named_outcomes=True,
        )

    def _in_containers(self, base_port: int) -> Placement:
        hosts = ("web", "proxy", "database", "recorder", "prometheus", "scheduler", "maker")
        others = ("resolver", "publish", "vault", "chain_id", "own_keys")
        self._refuse((*hosts, *others), "does not go with --compose")
        return Placement(
            url=checked_url(self.url or "https://localhost:8443"),
            web=("web",),
            proxy="proxy",
            proxy_address=_COMPOSE_PROXY,
            database="postgresql",
            recorder="recorder",
            publisher="publisher",
            prometheus="prometheus",
            base_port=base_port,
            nats="nats://nats:4222",
            certificate=read_certificate(self.certificate),
            backups={"QUORUMBOOK_BACKUPS": "/backups"},
            in_containers=True,
            named_outcomes=True,
            markets=self._markets(lambda service: service, None),
        )

    def _markets(self, host: Callable[[str], str], vault: Vault | None) -> MarketsPlacement | None:
        if self.markets is None:
            self._refuse(("scheduler", "maker", "resolver"), "needs --markets")
            return None
        resolvers = tuple(map(checked_host, self.resolver))
        given = (_optional_host(self.scheduler), _optional_host(self.maker), resolvers)
        return place_markets(read_markets_file(self.markets), given, host, vault)

    def _refuse(self, names: tuple[str, ...], reason: str) -> None:
        for name in names:
            if getattr(self, name):
                raise DeploymentError(f"--{name.replace('_', '-')} {reason}")

    def _vault(self) -> Vault | None:
        if self.vault is None and self.chain_id is None:
            return None
        if self.vault is None or self.chain_id is None:
            raise DeploymentError("--vault and --chain-id need each other")
        urls = provider_urls(_variable("QUORUMBOOK_RPC", "--vault"))
        if not all(map(is_http_address, urls)):  # They may contain keys, and are not repeated.
            raise DeploymentError("QUORUMBOOK_RPC must have addresses with http:// or https://")
        is_fast = self.deposits == "fast"
        if is_fast and (obstacle := fast_deposits.obstacle(self.chain_id, opinions(urls))):
            raise DeploymentError(obstacle)
        return Vault(checksummed(parse_address(self.vault)), self.chain_id, urls, is_fast)

    def _with_backups(self, placement: Placement) -> Placement:
        """Add all that lets this shell reach the bucket."""
        if self.backups is None or self.backups == NONE:
            if not placement.backups:
                self._refuse(("encrypt_backups",), "needs --backups")
            return replace(placement, encrypts_backups=bool(self.encrypt_backups))
        placement = replace(placement, encrypts_backups=self.encrypt_backups is not False)
        if not self.backups.startswith("s3://"):
            raise DeploymentError("--backups must be like s3://BUCKET/PREFIX")
        if os.environ.get("AWS_SESSION_TOKEN"):
            raise DeploymentError("--backups needs a key that does not expire, not a session's")
        settings = S3Settings(self.backups, os.environ)
        for name in ("HTTPS_PROXY", "HTTP_PROXY", "ALL_PROXY"):
            if os.environ.get(name) or os.environ.get(name.lower()):
                print_lines(
                    f"warning: {name} is not copied, because the machines are in another network. "
                    "If they need it to reach S3, add it to each machines/HOST/env/backup.env",
                    err=True,
                )
        variables = {"QUORUMBOOK_BACKUPS": self.backups, **settings.portable_variables()}
        if authorities := settings.authorities():
            file = placement.backup_authorities_file
            variables |= dict.fromkeys(settings.authority_variables(), file)
        return replace(placement, backups=variables, backup_authorities=authorities)


def read_certificate(file: Path | None) -> bytes:
    """Return the proxy's key and certificates, if a file is named. Raises DeploymentError."""
    if file is None:
        return b""
    try:
        # With an empty password, an encrypted key fails instead of asking for one.
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(file, password="")
    except ssl.SSLError:
        raise DeploymentError(
            f"{file} must have a certificate and its key without a password, as "
            "PEM: cat fullchain.pem privkey.pem"
        ) from None
    return file.read_bytes()


def _optional_host(host: str | None) -> str:
    return "" if host is None else checked_host(host)


def _variable(name: str, option: str) -> str:
    """Return a value that may be secret, and therefore is no argument."""
    if not (value := os.environ.get(name, "").strip()):
        raise DeploymentError(f"{option} needs the environment variable {name}")
    return value
