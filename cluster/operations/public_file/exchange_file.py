"""`exchange.toml`: the description of an exchange, on one machine or many. It has no secrets.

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

from quorumbook.cluster.operations.public_file import alert_settings, database_field, web_tables
from quorumbook.cluster.operations.public_file import exchange_fields as fields
from quorumbook.cluster.operations.public_file.placement import is_address
from quorumbook.cluster.runtime.local.deployment import DEFAULT_BASE_PORT, LOCAL_HOST
from quorumbook.cluster.runtime.local.settings_files import dotted
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.parsing.toml_lines import key_lines
from quorumbook.cluster.runtime.parsing.written_numbers import whole_number
from quorumbook.cluster.runtime.venue.play_money import DEFAULT_CURRENCY
from quorumbook.cluster.services.markets.sports import parlay_settings
from quorumbook.cluster.services.webhooks import settings as webhook_settings
from quorumbook.config import fast_deposits, profile_names
from quorumbook.config.text_files import TextFileError, parse_toml, printable, read_text, toml_fault
from quorumbook.node.domain.limits import LIMIT_RANGES, Limit

FILE: Final = "exchange.toml"
TRIAL: Final = "trial"
PLAY: Final = "play"
REAL: Final = "real"
LEAST_OPERATORS: Final = 3
USDC: Final = {
    42_161: "0xaf88d065e77c8cC2239327C5EDb3A432268e5831",
    421_614: "0x75faf114eafb1BDbe2F0316DF893fd58CE46AA4d",
}
DEVELOPMENT_CHAINS: Final = frozenset({1_337, 31_337})
"""Both are as in `contracts.deploy`, whose import takes seconds. A test compares them."""
CHAIN_VARIABLE: Final = "QUORUMBOOK_CHAIN"
LOCAL_CHAINS: Final = ("dev", "anvil", CHAIN_VARIABLE)
"""The last stands for the providers in that variable, whose addresses may contain keys."""
_LEAST_DELAY: Final = 600
_MOST_DELAY: Final = 3 * 86_400
DEFAULT_LIMITS: Final = {"challenge_seconds": 3_600, "rate_refill": 1_000}
"""They must never change, or the file of a running exchange would get another meaning."""
LAUNCH_LIMITS: Final = DEFAULT_LIMITS | {"resume_seconds": 5}
"""The limits of the launch guide's file."""
WINDOW: Final = "challenge_seconds"
_USUAL_WINDOWS: Final = {PLAY: 300, REAL: DEFAULT_LIMITS[WINDOW]}
_NAME: Final = re.compile(r"[a-z][a-z0-9-]{0,62}")


class Hosts(msgspec.Struct, frozen=True, kw_only=True):
    """Where the programs run. An empty host means none, or for markets the usual one."""

    nodes: tuple[str, ...] = (LOCAL_HOST,) * 3
    """Three or five servers. Real money requires this key, and a machine for each node."""
    web: tuple[str, ...] = ()
    """One or more servers for web processes. Real money requires servers without a node."""
    proxy: str = ""
    """The IP address of the server with Caddy. The default is the first of `web`."""
    database: str = ""
    """PostgreSQL's server, or a list of a primary and its standby.

    It can also be the address of an existing database, as `postgresql://OWNER@HOST/NAME`. The
    default is the first of `web`.
    """
    recorder: str = ""
    """The server that records the history.

    The default is the database's first server, or with an existing database the first of `web`.
    """
    prometheus: str = ""
    """The server with Prometheus and Alertmanager.

    The default is the database's first server, or with an existing database the recorder's.
    """
    scheduler: str = ""
    """The server that lists series and matches. The default is the recorder's."""
    maker: str = ""
    """The server of the market maker. If a markets file needs one, by default the recorder's."""
    claimer: str = ""
    """The server that pays the gas of users' deposits and withdrawals.

    Without it, users need ETH, and `check` warns.
    """
    payer: str = ""
    """The server that pays rewards. Without it, none are paid."""
    audit: str = ""
    """The server that audits the vault from the chain alone. Without it, no audit runs."""
    resolvers: tuple[str, ...] = ()
    """Three different servers without a node, if markets have sources.

    So a small exchange needs two more servers, which can be the cheapest.
    """
    standby: str = ""
    """The second host under `database`. After a promotion, the two have swapped their roles."""
    database_url: str = ""
    """Of an existing database. `database` is then the machine that sets it up and dumps it."""

    def of(self, key: str) -> tuple[str, ...]:
        """Return the hosts under a program's `host_key`; none if it has no such key."""
        named = getattr(self, key) if key else ()
        return tuple(filter(None, [named])) if isinstance(named, str) else named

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
    """The chain's ID. 42161 is Arbitrum One."""
    guardian: str = ""
    """The wallet that can stop payments. Required."""
    fee_owner: str = ""
    """The wallet that gets the fees. Required, and permanent."""
    usdc: str = ""
    """The token's address. The default is Circle's USDC on that chain."""
    threshold: int = 0
    """How many signers must sign a batch. The default is a majority of the nodes."""
    least_amount: int = 1
    """The smallest deposit, in USDC. It is permanent."""
    least_cap: int = 10_000
    """The lowest daily limit of withdrawals, in USDC. It is permanent."""
    withdrawal_delay: int = _LEAST_DELAY
    """The guardian's time to stop a theft, in seconds or as a duration.

    It is permanent, and at most three days. A launch on a public chain must name it, with at least
    ten minutes.
    """
    providers: int = 3
    """How many chain providers each machine and operator must have."""
    address: str = ""
    """The address of a vault that exists already. `launch` deploys its own, and needs none."""
    deposits: str = ""
    """When deposits are credited: `final`, which is the default, or `fast`.

    If the chain removes a fast deposit, the exchange halts and needs a restore.
    """
    chain: str = ""
    """Only for `up`: `dev`, `anvil` or `QUORUMBOOK_CHAIN`.

    The last is the development chain whose address that variable has, and needs `address` and `up
    --signer`. The kind `real`, and a trial with a site, get `dev` by default.
    """


NO_VAULT: Final = VaultTerms(chain_id=0)


class ExchangeFile(msgspec.Struct, frozen=True, kw_only=True):
    """The whole file, with its defaults filled in."""

    kind: str = REAL
    """`real`, `play` or `trial`. The first two are permanent."""
    currency: str = ""
    """The name of the play money, by default `points`. It is permanent."""
    url: str = ""
    """The address that traders open. Servers require it."""
    release: str = ""
    """The hash of the code, which the installer prints. Servers require it."""
    backups: str = ""
    """Where backups go, as `s3://BUCKET/PREFIX`. Servers require it."""
    encrypt_backups: bool = True
    """Whether backups are encrypted. They are always signed."""
    markets: str = ""
    """The markets file, as a path from this file's folder."""
    base_port: int = DEFAULT_BASE_PORT
    """The first of the exchange's 200 ports."""
    profile: str = "production"
    """The nodes' profile of settings. A public chain refuses a profile for development."""
    client_tls: bool | None = None
    """Only for `up`: whether nodes require TLS from clients, which is off by default.

    It is permanent. Servers always require TLS.
    """
    late_limit: int = 0
    """The limit on late fills, in USDC a day. The default is 0."""
    keep_unfilled_orders_days: int = 0
    """When the history deletes an order that ended without a fill. The default, 0, means never."""
    passkeys: bool = False
    """Whether visitors can make a wallet from a passkey.

    With a vault, it needs a claimer. Whoever can change the page can steal these wallets.
    """
    named_outcomes: bool = False
    """Whether Polymarket's API names the teams, or Up and Down."""
    operators: dict[str, str] = {}
    """Each operator's name, with their public key. Real money needs three or more."""
    administrators: dict[str, tuple[str, ...]] = {}
    """Each person's name, with the servers on which that person is root.

    Nobody may have two nodes. It is needed only to change a node or an operator.
    """
    hosts: Hosts = Hosts()
    """The servers on which the programs run."""
    vault: VaultTerms = NO_VAULT
    """The terms of the vault."""
    limits: dict[str, int] = {}
    """The limits that `quorumbook config limits` lists.

    A new exchange gives an hour to dispute a result, or five minutes with play money, and a trial
    none. A launch with a vault allows 100 orders a second. That holds unless you write other
    values. On a public chain, a launch requires `resume_seconds`, which may be 0.
    """
    alerts: dict[str, str] = {}
    """Where alerts go: `pager` for critical ones, `chat` for warnings, and `heartbeat`.

    A launch on a public chain requires `pager`, which by default also gets the warnings. The value
    `none` leaves Alertmanager to you.
    """
    access: dict[str, Any] = {}
    """Terms, and blocked countries, wallets and networks. By default, everybody may trade."""
    site: dict[str, Any] = {}
    """The site's name, logo, colours and links."""
    rates: dict[str, Any] = {}
    """Each client's share of a web process."""
    chain: dict[str, Any] = {}
    """The links that the page shows for the chain."""
    web: dict[str, Any] = {}
    """The other settings of web processes that name no server or file."""
    parlays: dict[str, Any] = {}
    """The house's cash, margin and limits. Without it, no parlays are sold."""
    webhooks: dict[str, Any] = {}
    """Your own systems that get events. A change needs a plan, because it adds a program."""

    @property
    def has_vault(self) -> bool:
        """Whether its money is in a vault."""
        return self.vault != NO_VAULT

    @property
    def has_real_money(self) -> bool:
        """Whether that vault is on a public chain."""
        return self.has_vault and self.vault.chain_id not in DEVELOPMENT_CHAINS

    @property
    def money(self) -> str:
        """Which programs and keys it has."""
        return "play" if self.kind == PLAY else "vault"

    @property
    def is_on_one_server(self) -> bool:
        """Whether it has only one server, at which its only operator works."""
        return self.kind == PLAY and len(self.hosts.all) == 1

    @property
    def house(self) -> parlay_settings.ParlaySettings | None:
        """What [parlays] says, with the defaults."""
        return parlay_settings.parlay_settings(self.parlays) if self.parlays else None

    @property
    def open_parlays(self) -> int:
        """How many open parlays the house may have; 0 if it is off."""
        return self.house.open_parlays if self.house else 0

    @property
    def receivers(self) -> dict[str, str]:
        """Where alerts go; nowhere if [alerts] is missing, or says so."""
        return {} if alert_settings.NO_PAGER in self.alerts.values() else self.alerts

    def administrators_of(self, host: str) -> set[str]:
        """Return who is root on a server; nobody if the file does not say."""
        return {name for name, hosts in self.administrators.items() if host in hosts}


_Readers = Mapping[str, Callable[[object], object]]
_AMOUNT: Final = whole_number(1, 10**12)
READERS: Final[Mapping[str, _Readers]] = {
    "": {
        "kind": fields.choice((TRIAL, PLAY, REAL)),
        "currency": fields.currency,
        "url": fields.url,
        "release": fields.release,
        "backups": fields.store,
        "encrypt_backups": fields.flag,
        "markets": fields.text,
        "base_port": whole_number(1_024, 65_000),
        "profile": fields.choice(profile_names()),
        "client_tls": fields.flag,
        "late_limit": whole_number(0, 10**6),
        "keep_unfilled_orders_days": whole_number(0, 36_500),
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
        "chain_id": whole_number(1, 2**63 - 1),
        "guardian": fields.address,
        "fee_owner": fields.address,
        "usdc": fields.optional(fields.address),
        "threshold": whole_number(2, 5),
        "least_amount": _AMOUNT,
        "least_cap": _AMOUNT,
        "withdrawal_delay": fields.seconds(0, _MOST_DELAY),
        "providers": whole_number(1, 9),
        "address": fields.optional(fields.address),
        "deposits": fields.choice(fast_deposits.CHOICES),
        "chain": fields.choice(LOCAL_CHAINS),
    },
    "limits": {
        limit.name.lower(): (fields.seconds if limit.name.endswith("SECONDS") else whole_number)(
            LIMIT_RANGES[limit].least, LIMIT_RANGES[limit].most
        )
        for limit in Limit
    },
    **web_tables.READERS,
    "parlays": parlay_settings.READERS,
    "webhooks": webhook_settings.READERS,
}
_SETTINGS_TABLES: Final = ("alerts", *web_tables.READERS, "parlays")
_TABLES: Final = (
    "operators",
    "administrators",
    "hosts",
    "vault",
    "limits",
    *_SETTINGS_TABLES,
    "webhooks",
)
CHANGEABLE: Final = (
    "late_limit",
    "keep_unfilled_orders_days",
    "passkeys",
    "named_outcomes",
    "limits",
    *_SETTINGS_TABLES,
)
"""All that servers take from signed settings. Code, keys, members and the vault never are."""
_REQUIRED: Final = ("url", "release", "backups")
"""On servers."""
_REQUIRED_WITH_VAULT: Final = ("hosts.nodes", "hosts.web", "vault.guardian", "vault.fee_owner")
Mistake = tuple[str, str]
"""A key's dotted name, and what is wrong with it."""


class MistakesError(DeploymentError):
    """The file has mistakes."""

    def __init__(self, lines: list[str]) -> None:
        super().__init__(". ".join(lines))
        self.lines: Final = lines


def read_exchange(file: Path, *, is_local: bool = False) -> ExchangeFile:
    """Return the exchange in a file, whichever editor saved it. Raises DeploymentError."""
    try:
        return parse_exchange(read_text(file), str(file), is_local=is_local)
    except (OSError, TextFileError) as error:
        raise DeploymentError(reason_of(error)) from None


def parse_exchange(
    text: str, origin: str, *, is_local: bool = False, added_lines: int = 0
) -> ExchangeFile:
    """Return the exchange in a text. Raises DeploymentError, with each mistake and its line.

    One that `is_local` runs on this machine, and needs no servers, operators or release. The
    person has not written the first `added_lines`.
    """
    text = text.removeprefix("\ufeff").replace("\r\n", "\n")
    try:
        document = parse_toml(text)
    except tomllib.TOMLDecodeError as error:
        raise DeploymentError(f"{origin} is not valid TOML: {toml_fault(text, error)}") from None
    mistakes: list[Mistake] = []
    if document.get("parlays") == {}:
        mistakes.append(("parlays.cash", parlay_settings.NO_CASH))
    if isinstance(webhooks := document.get("webhooks"), dict) and "receivers" not in webhooks:
        mistakes.append(("webhooks", "add a receiver, as a table [webhooks.receivers.NAME]"))
    if not is_local:
        is_play = str(document.get("kind")).strip().lower() == PLAY
        given = dotted(document)
        required = (*_REQUIRED, *_REQUIRED_WITH_VAULT * (not is_play))
        mistakes += [(name, "it is missing") for name in required if name not in given]
    tables = {name: _read(name, document.pop(name, {}), mistakes) for name in _TABLES}
    top = _read("", document, mistakes)
    if not mistakes:
        exchange = _completed(top, tables, is_local=is_local)
        mistakes = [*_of_the_kind(exchange), *_of_settings(exchange)]
        mistakes += _of_this_machine(exchange) if is_local else _of_servers(exchange)
        if not mistakes:
            return exchange
    raise mistakes_error(text.split("\n", added_lines)[-1], origin, mistakes)


def usual_window(kind: str, saved: ExchangeFile | None = None) -> dict[str, int]:
    """Return the challenge window of a file that names none, as an entry of [limits].

    The exchange's `saved` file gets that entry. One of this kind that lacks it runs without a
    window, and its operator's file must keep that meaning.
    """
    has_none = saved is not None and saved.kind == kind and WINDOW not in saved.limits
    return {} if has_none or kind not in _USUAL_WINDOWS else {WINDOW: _USUAL_WINDOWS[kind]}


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
    if standby := hosts.pop("standby"):
        hosts["database"] = [hosts["database"], standby]
    hosts["database"] = hosts.pop("database_url") or hosts["database"]
    if not exchange.has_vault:
        del document["vault"]
    for values in (hosts, document.get("vault", {}), document):
        for name, value in list(values.items()):
            # Older releases can read a file that leaves out the settings that it does not use.
            if value in ("", (), [], {}, None) or (name in CHANGEABLE and not value):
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
    readers = READERS.get(table) or dict.fromkeys(values, of_people)
    for name, value in values.items():
        if name not in readers:
            mistakes.append((prefix + name, _unknown(table, name)))
            continue
        try:
            found[name] = readers[name](value)
        except ValueError as error:
            mistakes.append((prefix + name, str(error)))
    return found


def _unknown(table: str, name: str) -> str:
    for other, readers in READERS.items():
        if name in readers:
            return f"it belongs {f'under [{other}]' if other else 'above the first table'}"
    if table == "hosts" and name == "standby":
        return 'write both servers as database = ["PRIMARY", "STANDBY"]'
    if re.search("rpc|secret|passw|private|aws", name.lower()):
        return "the file is public: providers and keys belong in each machine's variables"
    known = [*READERS[table], *(() if table else _TABLES)]
    similar = get_close_matches(name.lower(), known, 1)
    hint = f"is it {similar[0]}?" if similar else f"there are {', '.join(known)}"
    return f"there is no such key here; {hint}"


def _completed(
    top: dict[str, Any], tables: dict[str, dict[str, Any]], *, is_local: bool
) -> ExchangeFile:
    hosts, vault, kind = tables["hosts"], tables["vault"], top.get("kind", REAL)
    hosts |= hosts.pop("database", {})
    nodes = hosts.setdefault("nodes", Hosts().nodes)
    if kind == PLAY:
        top.setdefault("currency", DEFAULT_CURRENCY)
        hosts.setdefault("web", nodes[:1])
    if hosts.get("database_url"):
        hosts["database"] = hosts.get("recorder", "")
    for name in () if is_local else ("proxy", "database"):
        hosts[name] = hosts.get(name) or next(iter(hosts["web"]), "")
    for name in () if is_local else ("recorder", "prometheus"):
        hosts[name] = hosts.get(name) or hosts["database"]
    has_vault, is_launched = bool(vault) or kind == REAL, not is_local and kind != PLAY
    if is_launched:
        vault.setdefault("threshold", len(nodes) // 2 + 1)
    if vault.get("deposits") == "final":
        del vault["deposits"]
    settings: dict[str, Any] = {name: tables[name] for name in _SETTINGS_TABLES}
    return ExchangeFile(
        **top,
        **settings,
        operators=tables["operators"],
        administrators=tables["administrators"],
        webhooks=tables["webhooks"],
        hosts=Hosts(**hosts),
        vault=VaultTerms(**vault) if has_vault else NO_VAULT,
        limits=(DEFAULT_LIMITS if is_launched else {}) | tables["limits"],
    )


def _of_the_kind(exchange: ExchangeFile) -> Iterator[Mistake]:
    hosts, is_play = exchange.hosts, exchange.kind == PLAY
    if len(hosts.nodes) not in {3, 5}:
        yield "hosts.nodes", f"a cluster has 3 or 5 nodes, not {len(hosts.nodes)}"
    if exchange.currency and not is_play:
        yield "currency", 'it needs kind = "play"'
    if is_play and exchange.has_vault:
        yield "vault", "play money has no vault: delete this table"
    of_vault: dict[str, object] = {"chain": exchange.chain, "late_limit": exchange.late_limit}
    of_vault |= {"hosts.claimer": hosts.claimer, "hosts.audit": hosts.audit}
    for name in (name for name, value in of_vault.items() if value and not exchange.has_vault):
        yield name, "it needs a vault: delete it"


def _of_this_machine(exchange: ExchangeFile) -> Iterator[Mistake]:
    if exchange.vault.guardian:
        reason = "`up` runs no exchange with real money. `quorumbook rehearse` runs a test copy"
        yield "vault.guardian", reason


def _of_servers(exchange: ExchangeFile) -> Iterator[Mistake]:
    yield from (*_of_operators(exchange), *_of_hosts(exchange), *_of_administrators(exchange))
    if exchange.has_vault:
        yield from _of_vault(exchange)
    if exchange.client_tls is not None:
        yield "client_tls", "servers always require TLS from clients: delete it"
    if exchange.vault.chain:
        yield "vault.chain", "only `up` runs a chain: delete it"


def _of_operators(exchange: ExchangeFile) -> Iterator[Mistake]:
    if exchange.kind == PLAY:
        if len(exchange.operators) != 1:
            yield "operators", "play money has one operator. Leave the table out to become that one"
    elif len(exchange.operators) < LEAST_OPERATORS:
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
    yield from web_tables.incomplete(exchange.access, exchange.site, exchange.web)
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
    shared = {host for host in hosts.nodes if hosts.nodes.count(host) > 1}
    may_share = exchange.kind == PLAY and len({*hosts.nodes}) == 1
    for host in () if may_share else sorted(shared):
        yield "hosts.nodes", f"{host} is there twice, and each node needs its own machine"
    if not hosts.web:
        yield "hosts.web", "name at least one"
    elif not is_address(hosts.proxy):
        yield "hosts.proxy", f"web processes know the proxy by its IP address: give {hosts.proxy}'s"
    for name in ("scheduler", "resolvers"):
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
    if vault.deposits:
        try:
            fast_deposits.require_possible(vault.chain_id, vault.providers)
        except ValueError as error:
            yield "vault.deposits", str(error)
    if vault.chain_id in DEVELOPMENT_CHAINS:
        return
    if vault.withdrawal_delay < _LEAST_DELAY:
        yield "vault.withdrawal_delay", f"the guardian needs at least {_LEAST_DELAY} seconds"
    if vault.providers < 2:
        yield "vault.providers", "two providers must agree on each deposit; three allow an outage"
    if not exchange.backups.startswith("s3://"):
        yield "backups", "write s3://BUCKET/PREFIX: a folder is only for a development chain"
