"""`exchange.toml`: the saved description of an exchange on several machines. It has no secrets.

Reading it needs no other file and no variable, so all machines understand the same.
"""

import re
import tomllib
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from difflib import get_close_matches
from pathlib import Path
from typing import Any, Final

import msgspec
import tomlkit

from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.deploy.settlement import SettlementOptions
from quorumbook.cluster.operations.machines.placement import is_address
from quorumbook.cluster.operations.public_file import alert_settings, database_field, web_tables
from quorumbook.cluster.operations.public_file import exchange_fields as fields
from quorumbook.cluster.runtime.local.deployment import DEFAULT_BASE_PORT, Plan
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.parsing.toml_lines import key_lines
from quorumbook.cluster.services.markets.sports import parlay_settings
from quorumbook.config import fast_deposits, profile_names
from quorumbook.config.text_files import TextFileError, parse_toml, printable, read_text, toml_fault
from quorumbook.node.domain.limits import LIMIT_RANGES, Limit

FILE: Final = "exchange.toml"
LEAST_OPERATORS: Final = 3
USDC: Final = {
    42_161: "0xaf88d065e77c8cC2239327C5EDb3A432268e5831",
    421_614: "0x75faf114eafb1BDbe2F0316DF893fd58CE46AA4d",
}
DEVELOPMENT_CHAINS: Final = frozenset({1_337, 31_337})
"""Both are as in `contracts.deploy`, whose import takes seconds. A test compares them."""
_LEAST_DELAY: Final = 600
_MOST_DELAY: Final = 3 * 86_400
DEFAULT_LIMITS: Final = {"challenge_seconds": 3_600, "rate_refill": 1_000}
"""They must never change, or the file of a running exchange would get another meaning."""
LAUNCH_LIMITS: Final = DEFAULT_LIMITS | {"resume_seconds": 5}
"""The limits of the launch guide's file."""
_NAME: Final = re.compile(r"[a-z][a-z0-9-]{0,62}")


class Hosts(msgspec.Struct, frozen=True, kw_only=True):
    """Where the programs run. An empty host means none, or for markets the usual one."""

    nodes: tuple[str, ...]
    web: tuple[str, ...]
    proxy: str = ""
    database: str = ""
    recorder: str = ""
    prometheus: str = ""
    scheduler: str = ""
    maker: str = ""
    claimer: str = ""
    payer: str = ""
    audit: str = ""
    resolvers: tuple[str, ...] = ()
    standby: str = ""
    """The second host under `database`. After a promotion, the two have swapped their roles."""
    database_url: str = ""
    """Of an existing database. `database` is then the machine that sets it up and dumps it."""

    @property
    def databases(self) -> tuple[str, ...]:
        """The machines on which root has the login of the database's owner."""
        return (self.database, self.standby) if self.standby else (self.database,)

    @property
    def all(self) -> tuple[str, ...]:
        """Every machine once, the nodes first."""
        values = msgspec.structs.astuple(msgspec.structs.replace(self, database_url=""))
        lists = ([one] if isinstance(one, str) else one for one in values)
        return tuple(dict.fromkeys(host for hosts in lists for host in hosts if host))


class VaultTerms(msgspec.Struct, frozen=True, kw_only=True):
    """The vault's terms. Amounts are in USDC, the delay in seconds."""

    chain_id: int = 42_161
    guardian: str
    fee_owner: str
    usdc: str = ""
    threshold: int = 0
    least_amount: int = 1
    least_cap: int = 10_000
    withdrawal_delay: int = _LEAST_DELAY
    providers: int = 3
    """How many chain providers each machine and operator must have."""
    address: str = ""
    """Only an exchange that has written its own file names its vault."""
    deposits: str = ""
    """`fast`, or empty for `final`. Older releases can read a file without it."""


class ExchangeFile(msgspec.Struct, frozen=True, kw_only=True):
    """The whole file, with its defaults filled in."""

    kind: str = Kind.REAL.value
    url: str
    release: str
    backups: str
    encrypt_backups: bool = True
    markets: str = ""
    """A path from this file's folder."""
    base_port: int = DEFAULT_BASE_PORT
    profile: str = "production"
    late_limit: int = 0
    """The limit on late fills, in USDC a day."""
    keep_unfilled_orders_days: int = 0
    """After this time, the history deletes an order that ended without a fill. 0 means never."""
    passkeys: bool = False
    """Whether the page makes wallets from passkeys."""
    named_outcomes: bool = False
    """Whether Polymarket's API names the teams, or Up and Down."""
    operators: dict[str, str]
    """Public keys by name."""
    administrators: dict[str, tuple[str, ...]] = {}
    """By a person's name: the servers on which that person is root."""
    hosts: Hosts
    vault: VaultTerms
    limits: dict[str, int] = {}
    alerts: dict[str, str] = {}
    access: dict[str, Any] = {}
    site: dict[str, Any] = {}
    rates: dict[str, Any] = {}
    chain: dict[str, Any] = {}
    parlays: dict[str, Any] = {}

    @property
    def open_parlays(self) -> int:
        """How many open parlays the house may have; 0 if it is off."""
        return parlay_settings.parlay_settings(self.parlays).open_parlays if self.parlays else 0

    @property
    def receivers(self) -> dict[str, str]:
        """Where alerts go; nowhere if [alerts] is missing, or says so."""
        return {} if alert_settings.NO_PAGER in self.alerts.values() else self.alerts

    def administrators_of(self, host: str) -> set[str]:
        """Return who is root on a server; nobody if the file does not say."""
        return {name for name, hosts in self.administrators.items() if host in hosts}

    def description(self, providers: str, vault: str) -> Description:
        """Return what it describes, with a machine's own providers and the deployed vault."""
        nodes = self.hosts.nodes
        return Description(
            Plan(len(nodes), self.base_port, self.profile, client_tls=True, hosts=nodes),
            Kind(self.kind),
            SettlementOptions(providers, vault),
            url=self.url,
            claimer=bool(self.hosts.claimer),
            payer=bool(self.hosts.payer),
            backups=self.backups,
        ).completed()


_Readers = Mapping[str, Callable[[object], object]]
_AMOUNT: Final = fields.number(1, 10**12)
_READERS: Final[Mapping[str, _Readers]] = {
    "": {
        "kind": fields.choice([kind.value for kind in Kind]),
        "url": fields.url,
        "release": fields.release,
        "backups": fields.store,
        "encrypt_backups": fields.flag,
        "markets": fields.text,
        "base_port": fields.number(1_024, 65_000),
        "profile": fields.choice(profile_names()),
        "late_limit": fields.number(0, 10**6),
        "keep_unfilled_orders_days": fields.number(0, 36_500),
        "passkeys": fields.flag,
        "named_outcomes": fields.flag,
    },
    "alerts": dict.fromkeys(alert_settings.RECEIVERS, alert_settings.receiver),
    "hosts": {
        name: fields.optional(fields.host)
        for name in Hosts.__struct_fields__
        if name not in {"standby", "database_url"}
    }
    | dict.fromkeys(("nodes", "web", "resolvers"), fields.hosts)
    | {"database": database_field.read},
    "vault": {
        "chain_id": fields.number(1, 2**63 - 1),
        "guardian": fields.address,
        "fee_owner": fields.address,
        "usdc": fields.optional(fields.address),
        "threshold": fields.number(2, 5),
        "least_amount": _AMOUNT,
        "least_cap": _AMOUNT,
        "withdrawal_delay": fields.seconds(0, _MOST_DELAY),
        "providers": fields.number(1, 9),
        "address": fields.optional(fields.address),
        "deposits": fields.choice(fast_deposits.CHOICES),
    },
    "limits": {
        limit.name.lower(): (fields.seconds if limit.name.endswith("SECONDS") else fields.number)(
            LIMIT_RANGES[limit].least, LIMIT_RANGES[limit].most
        )
        for limit in Limit
    },
    **web_tables.READERS,
    "parlays": parlay_settings.READERS,
}
_SETTINGS_TABLES: Final = ("alerts", *web_tables.READERS, "parlays")
_TABLES: Final = ("operators", "administrators", "hosts", "vault", "limits", *_SETTINGS_TABLES)
CHANGEABLE: Final = (
    "late_limit",
    "keep_unfilled_orders_days",
    "passkeys",
    "named_outcomes",
    "limits",
    *_SETTINGS_TABLES,
)
"""All that `apply` can change. Code, keys, members and the vault never belong here."""
_REQUIRED: Final = {
    "": ("url", "release", "backups"),
    "hosts": ("nodes", "web"),
    "vault": ("guardian", "fee_owner"),
}
Mistake = tuple[str, str]
"""A key's dotted name, and what is wrong with it."""


class MistakesError(DeploymentError):
    """The file has mistakes."""

    def __init__(self, lines: list[str]) -> None:
        super().__init__(". ".join(lines))
        self.lines: Final = lines


def read_exchange(file: Path) -> ExchangeFile:
    """Return the exchange in a file, whichever editor saved it. Raises DeploymentError."""
    try:
        return parse_exchange(read_text(file), str(file))
    except (OSError, TextFileError) as error:
        raise DeploymentError(reason_of(error)) from None


def parse_exchange(text: str, origin: str) -> ExchangeFile:
    """Return the exchange in a text. Raises DeploymentError, with each mistake and its line."""
    text = text.removeprefix("\ufeff").replace("\r\n", "\n")
    try:
        document = parse_toml(text)
    except tomllib.TOMLDecodeError as error:
        raise DeploymentError(f"{origin} is not valid TOML: {toml_fault(text, error)}") from None
    mistakes: list[Mistake] = []
    if document.get("parlays") == {}:
        mistakes.append(("parlays.cash", parlay_settings.NO_CASH))
    tables = {name: _read(name, document.pop(name, {}), mistakes) for name in _TABLES}
    top = _read("", document, mistakes)
    if not mistakes:
        exchange = _completed(top, tables)
        mistakes = [*_of_operators(exchange), *_of_hosts(exchange), *_of_vault(exchange)]
        mistakes += [*_of_administrators(exchange), *_of_settings(exchange)]
        if not mistakes:
            return exchange
    raise mistakes_error(text, origin, mistakes)


def mistakes_error(text: str, origin: str, mistakes: list[Mistake]) -> DeploymentError:
    """Return the error that names each mistake's line."""
    return MistakesError(located(text, origin, mistakes))


def located(text: str, origin: str, mistakes: list[Mistake]) -> list[str]:
    """Return each mistake with its line. A missing key has the line of its table."""
    lines = key_lines(text)
    found = sorted(
        (lines.get(name) or lines.get(name.partition(".")[0], 1), name, reason)
        for name, reason in mistakes
    )
    return [printable(f"{origin}, line {line}, {name}: {reason}") for line, name, reason in found]


def exchange_text(exchange: ExchangeFile) -> str:
    """Return the file of an exchange."""
    document = msgspec.to_builtins(exchange)
    hosts = document["hosts"]
    if not exchange.administrators:
        del document["administrators"]
    if standby := hosts.pop("standby"):
        hosts["database"] = [hosts["database"], standby]
    hosts["database"] = hosts.pop("database_url") or hosts["database"]
    for table, values in (("", document), *((name, document[name]) for name in ("hosts", "vault"))):
        for name, value in list(values.items()):
            # Older releases can read a file that leaves out the settings that it does not use.
            is_unused = value in ("", (), []) or (name in CHANGEABLE and not value)
            if is_unused and name not in _REQUIRED[table]:
                del values[name]
    head = "# The public description of an exchange. It must never contain a secret."
    return f"{head}\n{tomlkit.dumps(document)}"


def with_settings(own: ExchangeFile, other: ExchangeFile) -> ExchangeFile:
    """Return `own` with those settings of `other` that `apply` can change."""
    return msgspec.structs.replace(own, **{name: getattr(other, name) for name in CHANGEABLE})


def merged_text(own: str, other: str) -> str:
    """Return the same for two texts. Comments stay if one of them says exactly that."""
    first, second = (parse_exchange(text, FILE) for text in (own, other))
    return rewritten_text(with_settings(first, second), own, other)


def rewritten_text(merged: ExchangeFile, own: str, other: str) -> str:
    """Return the text of a file that combines two texts, with the comments of one if possible."""
    first = parse_exchange(own, FILE)
    if merged == first:
        return own
    # An upgrade notes the commit beside the release, and a restore needs it.
    pattern = re.compile(rf'(?m)^release = "{first.release}".*')
    line = pattern.search(own)
    for text in (other, exchange_text(merged)):
        noted = pattern.sub(lambda found: (line or found)[0], text, count=1)
        # The pattern can also match inside a string, so the result must be checked again.
        with suppress(DeploymentError):
            if parse_exchange(noted, FILE) == merged:
                return noted
    return exchange_text(merged)


def _read(table: str, values: object, mistakes: list[Mistake]) -> dict[str, Any]:
    if not isinstance(values, dict):
        mistakes.append((table, f"write it as a table: [{table}]"))
        return {}
    prefix, found = f"{table}." if table else "", {}
    of_people = fields.hosts if table == "administrators" else fields.public_key
    readers = _READERS.get(table) or dict.fromkeys(values, of_people)
    for name, value in values.items():
        if name not in readers:
            mistakes.append((prefix + name, _unknown(table, name)))
            continue
        try:
            found[name] = readers[name](value)
        except ValueError as error:
            mistakes.append((prefix + name, str(error)))
    missing = (name for name in _REQUIRED.get(table, ()) if name not in values)
    mistakes.extend((prefix + name, "it is missing") for name in missing)
    return found


def _unknown(table: str, name: str) -> str:
    for other, readers in _READERS.items():
        if name in readers:
            return f"it belongs {f'under [{other}]' if other else 'above the first table'}"
    if table == "hosts" and name == "standby":
        return 'write both servers as database = ["PRIMARY", "STANDBY"]'
    if re.search("rpc|secret|passw|private|aws", name.lower()):
        return "the file is public: providers and keys belong in each machine's variables"
    known = [*_READERS[table], *(() if table else _TABLES)]
    similar = get_close_matches(name.lower(), known, 1)
    hint = f"is it {similar[0]}?" if similar else f"there are {', '.join(known)}"
    return f"there is no such key here; {hint}"


def _completed(top: dict[str, Any], tables: dict[str, dict[str, Any]]) -> ExchangeFile:
    hosts, vault = tables["hosts"], tables["vault"]
    hosts |= hosts.pop("database", {})
    if hosts.get("database_url"):
        hosts["database"] = hosts.get("recorder", "")
    for name in ("proxy", "database"):
        hosts[name] = hosts.get(name) or next(iter(hosts["web"]), "")
    for name in ("recorder", "prometheus"):
        hosts[name] = hosts.get(name) or hosts["database"]
    vault.setdefault("threshold", len(hosts["nodes"]) // 2 + 1)
    if vault.get("deposits") == "final":
        del vault["deposits"]
    settings: dict[str, Any] = {name: tables[name] for name in _SETTINGS_TABLES}
    return ExchangeFile(
        **top,
        **settings,
        operators=tables["operators"],
        administrators=tables["administrators"],
        hosts=Hosts(**hosts),
        vault=VaultTerms(**vault),
        limits=DEFAULT_LIMITS | tables["limits"],
    )


def _of_operators(exchange: ExchangeFile) -> Iterator[Mistake]:
    if len(exchange.operators) < LEAST_OPERATORS:
        yield "operators", "name at least three: two must agree, also when one has lost a key"
    names: dict[str, str] = {}
    for name, key in exchange.operators.items():
        if not _NAME.fullmatch(name):
            yield f"operators.{name}", "a name has only the small letters a to z, digits and '-'"
        if name in exchange.hosts.all:
            yield f"operators.{name}", "a host has the same name"
        if names.setdefault(key, name) != name:
            yield f"operators.{name}", f"{names[key]} has the same key"


def _of_administrators(exchange: ExchangeFile) -> Iterator[Mistake]:
    for name in exchange.administrators:
        if not _NAME.fullmatch(name) or name in exchange.hosts.all:
            yield f"administrators.{name}", 'write a name in small letters, as in ana = "10.0.0.11"'


def _of_settings(exchange: ExchangeFile) -> Iterator[Mistake]:
    yield from web_tables.incomplete(exchange.access, exchange.site)
    for name, reason in (
        parlay_settings.contradictions(exchange.parlays) if exchange.parlays else ()
    ):
        yield f"parlays.{name}", reason
    if exchange.alerts and "pager" not in exchange.alerts:
        yield "alerts.pager", "it is missing, and critical alerts must reach somebody"
    if not exchange.receivers and len(exchange.alerts) > 1:
        yield "alerts", f'"{alert_settings.NO_PAGER}" is only for `pager`, and then stands alone'
    if ":" in exchange.alerts.get("heartbeat", ""):
        yield "alerts.heartbeat", "it must be a plain webhook, which is called every minute"


def _of_hosts(exchange: ExchangeFile) -> Iterator[Mistake]:
    hosts = exchange.hosts
    if len(hosts.nodes) not in {3, 5}:
        yield "hosts.nodes", f"a cluster has 3 or 5 nodes, not {len(hosts.nodes)}"
    for host in sorted({one for one in hosts.nodes if hosts.nodes.count(one) > 1}):
        yield "hosts.nodes", f"{host} is there twice, and each node needs its own machine"
    if not hosts.web:
        yield "hosts.web", "name at least one"
    elif not is_address(hosts.proxy):
        yield "hosts.proxy", f"web processes know the proxy by its IP address: give {hosts.proxy}'s"
    for name in ("scheduler", "maker", "resolvers"):
        if getattr(hosts, name) and not exchange.markets:
            yield f"hosts.{name}", "it needs `markets`, the path of a markets file"


def _of_vault(exchange: ExchangeFile) -> Iterator[Mistake]:
    vault, nodes = exchange.vault, len(exchange.hosts.nodes)
    if nodes and not nodes // 2 < vault.threshold <= nodes:
        yield "vault.threshold", f"it must be a majority of the {nodes} nodes"
    token = USDC.get(vault.chain_id, vault.usdc)
    for name in ("guardian", "fee_owner"):
        if getattr(vault, name) == token:
            yield f"vault.{name}", "this is the address of USDC itself"
    if not token:
        yield "vault.chain_id", f"chain {vault.chain_id} needs `usdc`. Arbitrum One is 42161"
    elif vault.usdc not in {"", token}:
        yield "vault.usdc", f"Circle's USDC is {token} on this chain"
    if vault.deposits and (obstacle := fast_deposits.obstacle(vault.chain_id, vault.providers)):
        yield "vault.deposits", obstacle
    if vault.chain_id in DEVELOPMENT_CHAINS:
        return
    if vault.withdrawal_delay < _LEAST_DELAY:
        yield "vault.withdrawal_delay", f"the guardian needs at least {_LEAST_DELAY} seconds"
    if vault.providers < 2:
        yield "vault.providers", "two providers must agree on each deposit; three allow an outage"
    if not exchange.backups.startswith("s3://"):
        yield "backups", "write s3://BUCKET/PREFIX: a folder is only for a development chain"
