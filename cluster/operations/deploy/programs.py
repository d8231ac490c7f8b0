"""The table of all long-running programs.

`up`, `launch`, `status`, `doctor` and `upgrade` read it. After a change, write the units and
Prometheus's jobs again with `python -m quorumbook.cluster.operations.machines`, and the manual's
table with `python docs/hooks/references.py`.
"""

import re
from dataclasses import dataclass
from typing import Final, Literal, NamedTuple

from quorumbook.cluster.runtime.local.deployment import PORTS_PER_NODE, SETTLER_PORT

KeyKind = Literal["role", "wallet", "server", "password"]
Money = Literal["", "vault", "play"]


class Key(NamedTuple):
    """A key that a launched server makes for a program. {n} is the number of its process."""

    name: str
    kind: KeyKind
    file: str
    """From the server's data folder."""
    role: str = ""
    money: Money = ""
    """Only exchanges with such money have it; by default all."""
    made_on: str = ""
    """In a plan: the host that makes it, if that is another one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ProgramKind:
    """One row. In its texts, {n} is the number of a process, and {data} the cluster's folder."""

    name: str
    title: str
    page: str
    """Its page, below docs/."""
    command: str
    """What follows `quorumbook`. It may also have {metrics} and {markets}."""
    folder: str = ""
    """Of its lock and log, in the cluster's folder. Empty if `up` does not run it."""
    starter: str = ""
    """The function in this package with which `up` prepares and starts it, as module.name.

    Empty if it starts with the vault or the markets file.
    """
    host_key: str = ""
    """The key under [hosts] that says where it runs. Several programs may have the same."""
    money: Money = ""
    """Only exchanges with such money have it; by default all."""
    keys: tuple[Key, ...] = ()
    secrets: tuple[str, ...] = ()
    """The variables that `join` asks its server's administrator for, and gives its unit."""
    role: str = ""
    """Of its key, for the manual."""
    has_database: bool = False
    """Whether it gets the database's address, with its role in `database_roles.py`."""
    variables: str = ""
    """What a launch sets for its unit if there is a vault, as NAME=VALUE.

    A value may have {vault}, {chain_id} and {rpc}.
    """
    port: int | None = None
    """Of the first process's health check and metrics, from the base port."""
    port_step: int = 0
    """From one process to the next."""
    unit_port: str = ""
    """The default of a unit that is set up by hand, if that differs."""
    health: str = "/readyz"
    """The path that answers 200 while it is ready. If empty, an open port is enough."""
    checked_by: str = ""
    """The program whose health check and metrics stand for it, if it has no port."""
    job: str = ""
    """In Prometheus."""
    unit: str | None = ""
    """Its own lines under [Service] in systemd; None if it has no unit."""
    unit_options: str = ""
    """What its unit adds to the command."""
    unit_data: str = "/var/lib/quorumbook"
    after: str = ""
    """Units that start before it."""
    starts: str = ""
    """Units that start with it, and fail by themselves."""
    hung_seconds: int = 600
    """After so long without a sign of life, its supervisor kills it and starts it again.

    The default leaves room for programs that block their event loop while a database works.
    """

    @property
    def pattern(self) -> str:
        """Return what matches the folders of all its processes."""
        return self.folder.format(n="*")

    @property
    def is_numbered(self) -> bool:
        """Return whether its processes are told apart by numbers."""
        return "{n}" in self.command

    def port_of(self, base_port: int, number: int = 1) -> int:
        """Return the port of one of its processes."""
        assert self.port is not None
        return base_port + self.port + self.port_step * (number - 1)

    def words(self, **values: object) -> list[str]:
        """Return its command. A value with spaces stays one word."""
        return [word.format(**values) for word in self.command.split()]

    def argv(self, **values: object) -> list[str]:
        """Return the same with the name of the executable. A node does without the command line."""
        return [*["quorumbook"] * (not self.command.startswith("python")), *self.words(**values)]


_SERVING: Final = "--metrics {metrics} --data {data} --json"
_DATABASE: Final = """
# QUORUMBOOK_HISTORY, if the database is not the SQLite file.
EnvironmentFile=-/etc/quorumbook/history.env
ReadWritePaths=-/var/lib/quorumbook/history"""
_TRACING: Final = """
# OTEL_EXPORTER_OTLP_ENDPOINT turns tracing on.
EnvironmentFile=-/etc/quorumbook/tracing.env"""
_HIGH_PRIORITY: Final = """
# Orders go before settlement, history and backups when the cores are busy.
Nice=-7
# The same where Linux schedules by session or by service. Weights count only within one slice.
CPUWeight=500
Slice=system.slice"""
_LOW_PRIORITY: Final = """
# A node comes first, also when memory runs out.
IOSchedulingPriority=7
OOMScoreAdjust=500"""

SIGNER_SOCKET: Final = "unix:/run/quorumbook-signer/socket"
NODE: Final = ProgramKind(
    name="node",
    title="node",
    page="on-call/runbook.md",
    keys=(Key("stopper-{n}", "role", "keys/stopper.key", "stopper"),),
    command="python -P -m quorumbook.node --config {data}/node-{n}/node.toml",
    port=12,
    port_step=PORTS_PER_NODE,
    job="quorumbook",
    hung_seconds=60,
    after="time-sync.target",
    unit=f"""{_TRACING}
# Wrong settings (2) and damage (70) need somebody who reads the log first.
Restart=on-failure
RestartPreventExitStatus=2 70
RestartSec=2s
TimeoutStopSec=1min
LimitNOFILE=65536{_HIGH_PRIORITY}
# Transparent huge pages make a node with a large state faster.
Environment=GLIBC_TUNABLES=glibc.malloc.hugetlb=1
MemorySwapMax=0
OOMScoreAdjust=-900
# The node goes on if the kernel kills the child process that writes a snapshot.
OOMPolicy=continue
ReadWritePaths=/var/lib/quorumbook/node-%i""",
)
CHAIN: Final = ProgramKind(
    name="chain",
    title="development chain",
    page="operate/settlement.md",
    command="settlement {chain} --port {port} --keep {file} --json",
    folder="chain",
    port=5,
    health="",
    unit=None,
)
SIGNER: Final = ProgramKind(
    name="signer",
    title="signer",
    page="operate/settlement.md",
    money="vault",
    command="settlement signer --socket /run/quorumbook-signer/socket "
    "--signer-key file:{data}/signer.key --record {data}/signed.db --json",
    checked_by="settler",
    hung_seconds=60,
    unit_data="/var/lib/quorumbook-signer",
    unit="""
User=quorumbook-signer
# Members of this group may ask for signatures: settlers run as the user quorumbook.
Group=quorumbook
RestartSec=1s
RuntimeDirectory=quorumbook-signer
RuntimeDirectoryMode=2750
StateDirectory=quorumbook-signer
StateDirectoryMode=0700
PrivateNetwork=yes
RestrictAddressFamilies=AF_UNIX""",
)
SETTLER: Final = ProgramKind(
    name="settler",
    title="settler",
    page="on-call/settlement.md",
    money="vault",
    keys=(
        Key("settler-{n}", "role", "settler-{n}/settler.key", "replica"),
        Key("settler-{n}-wallet", "wallet", "settler-{n}/gas.key"),
    ),
    command="settlement run --config {data}/settler-{n}/settler.toml --json",
    folder="settler-{n}",
    role="replica",
    port=PORTS_PER_NODE + SETTLER_PORT,
    port_step=PORTS_PER_NODE,
    job="quorumbook-settler",
    after="quorumbook-node@%i.service quorumbook-signer.service",
    unit=f"ReadWritePaths=/var/lib/quorumbook/settler-%i{_TRACING}",
)
CLAIMER: Final = ProgramKind(
    name="claimer",
    title="claimer of withdrawals",
    page="markets/rewards.md",
    host_key="claimer",
    money="vault",
    keys=(Key("claimer-wallet", "wallet", "../quorumbook-claimer/gas.key"),),
    command=f"settlement claimer --relay {_SERVING}",
    folder="claimer",
    starter="claimer.start_claimer",
    port=8,
    job="quorumbook-claimer",
    variables="VAULT={vault} QUORUMBOOK_RPC={rpc} QUORUMBOOK_RPC_AGREE=1",
    unit_data="/var/lib/quorumbook-claimer",
    unit_options="--vault ${VAULT} --wallet /var/lib/quorumbook-claimer/gas.key $LIMITS",
    unit="""
# VAULT is the vault's address, QUORUMBOOK_RPC the chain providers, LIMITS more options.
EnvironmentFile=/etc/quorumbook/claimer.env
StateDirectory=quorumbook-claimer
StateDirectoryMode=0700
# The keys of nodes and settlers are there.
InaccessiblePaths=-/var/lib/quorumbook""",
)
RECORDER: Final = ProgramKind(
    name="recorder",
    title="recorder of the history",
    page="operate/history.md",
    host_key="recorder",
    keys=(Key("history", "role", "keys/history.key", "reader"),),
    command=f"history record {_SERVING}",
    folder="history",
    starter="history.start_history",
    role="reader",
    has_database=True,
    port=4,
    unit_port="9100",
    job="quorumbook-history",
    unit=f"""{_DATABASE}
# The recorder goes on if the kernel kills the child process that makes a day's files.
OOMPolicy=continue""",
)
PUBLISHER: Final = ProgramKind(
    name="publisher",
    title="publisher of events",
    page="operate/exports.md",
    command=f"history publish {_SERVING}",
    has_database=True,
    port=15,
    unit_port="9101",
    job="quorumbook-history",
    unit=_DATABASE,
)
EXPORTER: Final = ProgramKind(
    name="exporter",
    title="exporter of Parquet files",
    page="operate/exports.md",
    command=f"history export fills {{data}}/exports/fills --follow {_SERVING}",
    port=16,
    job="quorumbook-history",
    unit_options="$OPTIONS",
    unit=f"""{_DATABASE}
StateDirectory=quorumbook/exports
StateDirectoryMode=0700""",
)
WEBHOOKS: Final = ProgramKind(
    name="webhooks",
    title="sender of webhooks",
    page="operate/exports.md",
    host_key="recorder",
    keys=(Key("webhooks", "server", "webhooks/webhooks.key"),),
    command=f"webhooks run {_SERVING}",
    folder="webhooks",
    starter="webhooks.start_webhooks",
    has_database=True,
    port=18,
    job="quorumbook-history",
    unit=f"{_DATABASE} /var/lib/quorumbook/webhooks",
)
WEB: Final = ProgramKind(
    name="web",
    title="web process",
    page="operate/site.md",
    host_key="web",
    keys=(
        Key("web", "role", "web-{n}/broker.key", "broker"),
        Key("server", "server", "web/server.key"),
        Key("web-database", "password", "web/database.key"),
    ),
    command="web run --config {data}/web-{n}/web.toml --json",
    folder="web-{n}",
    starter="web.start_web",
    role="broker",
    has_database=True,
    port=100,
    port_step=1,
    job="quorumbook-web",
    hung_seconds=60,
    unit=f"""{_TRACING}
RestartSec=1s
LimitNOFILE=65536{_HIGH_PRIORITY}
# The second folder has the server key and the copy of keys and logins, the third a SQLite database.
ReadWritePaths=/var/lib/quorumbook/web-%i -/var/lib/quorumbook/web -/var/lib/quorumbook/history
# Both are operators' keys.
InaccessiblePaths=-/var/lib/quorumbook/granter -/var/lib/quorumbook/operator.key""",
)
GRANTER: Final = ProgramKind(
    name="granter",
    title="granter of play money",
    page="markets/play-money.md",
    host_key="recorder",
    money="play",
    keys=(Key("granter", "role", "granter/granter.key", "operator"),),
    command=f"play run {_SERVING}",
    folder="granter",
    starter="play.start_granter",
    role="operator",
    has_database=True,
    port=1,
    job="quorumbook-granter",
    unit=_DATABASE,
)
PAYER: Final = ProgramKind(
    name="payer",
    title="payer of rewards",
    page="markets/rewards.md",
    host_key="payer",
    keys=(
        Key("payer-wallet", "wallet", "payer/wallet.key", money="vault"),
        Key("payer", "role", "payer/payer.key", "operator", money="play"),
    ),
    command=f"rewards run {_SERVING}",
    folder="payer",
    starter="payer.start_payer",
    has_database=True,
    variables="VAULT={vault} QUORUMBOOK_RPC={rpc} QUORUMBOOK_RPC_AGREE=1",
    port=9,
    job="quorumbook-payer",
    unit_options="--vault=${VAULT} $OPTIONS",
    unit=f"""{_DATABASE}
# VAULT and QUORUMBOOK_RPC, unless the money is play money, and OPTIONS such as --max-gas-price.
EnvironmentFile=-/etc/quorumbook/payer.env""",
)
BACKUP: Final = ProgramKind(
    name="backup",
    title="backups of node",
    page="operate/backups.md",
    command=f"backup run {{n}} {_SERVING}",
    folder="backup",
    starter="backups.start_backups",
    port=3,
    unit_port="9105",
    job="quorumbook-backup",
    unit_options="$OPTIONS",
    unit=f"""
# QUORUMBOOK_BACKUPS, the AWS_ variables for S3, QUORUMBOOK_HISTORY, and OPTIONS such as --keep 30d.
EnvironmentFile=/etc/quorumbook/backup.env{_LOW_PRIORITY}
# No Nice=: settlement waits for the copy of the log. The program lowers the priority of a backup.
SystemCallFilter=setpriority
# A reader of the snapshot writes to its lock file, and so does one of SQLite.
ReadWritePaths=/var/lib/quorumbook/node-%i -/var/lib/quorumbook/history -/var/backups/quorumbook
InaccessiblePaths=-/var/lib/quorumbook/node-%i/cluster.key -/var/lib/quorumbook/node-%i/tls \
-/var/lib/quorumbook/keys -/var/lib/quorumbook/settler-%i""",
)
SCHEDULER: Final = ProgramKind(
    name="scheduler",
    title="scheduler of series",
    page="markets/markets-file.md",
    host_key="scheduler",
    keys=(Key("creator", "role", "keys/creator.key", "creator"),),
    command=f"series run {{markets}} {_SERVING}",
    folder="scheduler",
    role="creator",
    has_database=True,
    port=6,
    job="quorumbook-scheduler",
    unit=_DATABASE,
)
RESOLVER: Final = ProgramKind(
    name="resolver",
    title="resolver",
    page="markets/resolvers.md",
    host_key="resolvers",
    keys=(Key("resolver-{n}", "role", "keys/resolver-{n}.key", "resolver"),),
    command=f"resolver run {{markets}} --role-key {{data}}/keys/resolver-{{n}}.key {_SERVING}",
    folder="resolver-{n}",
    role="resolver",
    has_database=True,
    port=14,
    port_step=PORTS_PER_NODE,
    unit_port="74%i4",
    job="quorumbook-resolver",
    unit=f"""{_DATABASE}
# QUORUMBOOK_CHAINS, and the QUORUMBOOK_FEED_ variables of the sources.
EnvironmentFile=-/etc/quorumbook/resolver-%i.env""",
)
MAKER: Final = ProgramKind(
    name="maker",
    title="market maker",
    page="markets/market-maker.md",
    host_key="maker",
    keys=(Key("maker-wallet", "wallet", "maker/wallet.key"),),
    command=f"maker run {{markets}} {_SERVING}",
    folder="maker",
    has_database=True,
    variables="QUORUMBOOK_MAKER_VAULT={chain_id}:{vault}",
    port=7,
    job="quorumbook-maker",
    hung_seconds=60,
    unit="""
# QUORUMBOOK_MAKER_VAULT, if the cluster's folder has no record of the vault.
# With markets on a price or matches, also the variables of the sources, as for a resolver.
# With parlays, also QUORUMBOOK_HISTORY, if the database is not the SQLite file.
EnvironmentFile=-/etc/quorumbook/maker.env
ReadWritePaths=-/var/lib/quorumbook/maker -/var/lib/quorumbook/history""",
)
AUDIT: Final = ProgramKind(
    name="vault-audit",
    title="audit of the vault",
    page="auditors/audit.md",
    host_key="audit",
    money="vault",
    command="settlement audit --follow --recent --metrics {metrics} --json",
    variables="VAULT={vault} QUORUMBOOK_RPC={rpc} QUORUMBOOK_RPC_AGREE=1",
    port=2,
    unit_port="9102",
    job="quorumbook-vault-audit",
    unit_options="--vault ${VAULT} --state-file /var/lib/quorumbook-vault-audit/audit.state",
    unit="""
# VAULT is the vault's address, QUORUMBOOK_RPC the chain providers.
EnvironmentFile=/etc/quorumbook/vault-audit.env
StateDirectory=quorumbook-vault-audit
StateDirectoryMode=0700""",
)
AGENT: Final = ProgramKind(
    name="agent",
    title="MCP server for AI agents",
    page="traders/agents.md",
    command="agent serve --http {metrics} --json",
    port=200,
    health="/health",
    job="quorumbook-agent",
    unit_options="$OPTIONS",
    unit="""
# It has no key and no file of its own.
DynamicUser=yes
# QUORUMBOOK_URL, and OPTIONS such as --real-money.
EnvironmentFile=-/etc/quorumbook/agent.env""",
)
DESK: Final = ProgramKind(
    name="desk",
    title="desk's API",
    page="markets/desk-api.md",
    command=f"desk --api {_SERVING}",
    role="staff",
    port=19,
    job="quorumbook-desk",
    unit_data="/var/lib/quorumbook-desk",
    unit_options="$OPTIONS",
    unit="""
# A user of its own, so that a web process on this machine can read neither its key nor its token.
DynamicUser=yes
# `quorumbook staff init` prepares this folder.
StateDirectory=quorumbook-desk
StateDirectoryMode=0700
# OPTIONS such as --port.
EnvironmentFile=-/etc/quorumbook/desk.env
InaccessiblePaths=-/var/lib/quorumbook""",
)
BACKUP_TRIAL: Final = ProgramKind(
    name="backup-trial",
    title="trial of the newest backup",
    page="operate/backups.md",
    host_key="recorder",
    command="backup try --scratch /var/cache/quorumbook-backup-trial --json",
    starts="quorumbook-backup-dump.service",
    unit=f"""
Type=oneshot
TimeoutStartSec=12h
# QUORUMBOOK_BACKUPS, QUORUMBOOK_BACKUP_KEY, and the AWS_ variables for S3.
EnvironmentFile=/etc/quorumbook/backup.env{_LOW_PRIORITY}
Nice=19
CacheDirectory=quorumbook-backup-trial
CacheDirectoryMode=0700
ReadWritePaths=-/var/backups/quorumbook
InaccessiblePaths=-/var/lib/quorumbook""",
)
"""It ends by itself, and its timer starts it. So it has a unit, but no place in `PROGRAMS`."""
BACKUP_DUMP: Final = ProgramKind(
    name="backup-dump",
    title="weekly dump of the history",
    page="operate/backups.md",
    command="backup dump --json",
    unit=f"""
Type=oneshot
TimeoutStartSec=2d
# A server that has joined has quorumbook-dump instead.
ExecCondition=/usr/bin/test ! -e /etc/quorumbook/host
EnvironmentFile=/etc/quorumbook/backup.env
# The recorder's login can read the history.
EnvironmentFile=-/etc/quorumbook/recorder.env{_LOW_PRIORITY}
Nice=19
ReadWritePaths=-/var/backups/quorumbook""",
)
"""The trial starts it every night, so an exchange needs no further timer."""

OF_SETTLEMENT: Final = (CHAIN, SETTLER)
OF_MARKETS: Final = (SCHEDULER, RESOLVER, MAKER)
PROGRAMS: Final = (
    *(NODE, SIGNER, *OF_SETTLEMENT, CLAIMER, RECORDER, PUBLISHER, WEB, GRANTER, PAYER, BACKUP),
    *(*OF_MARKETS, AUDIT, AGENT, EXPORTER, WEBHOOKS, DESK),
)
"""In the order of their start. A web process tells users of the claimer, and needs the database."""
MARKETS_FOLDERS: Final = tuple(one.pattern for one in OF_MARKETS)
OTHER_FOLDERS: Final = tuple(
    one.pattern for one in PROGRAMS if one.folder and one not in OF_SETTLEMENT
)


def kind_of(folder: str) -> ProgramKind | None:
    """Return the program that runs in a folder of that name."""
    named = (one for one in PROGRAMS if re.fullmatch(one.folder.format(n=".+"), folder))
    return next(named, None)
