"""The systemd unit of each program in the table.

Each unit has its whole sandbox. With one drop-in file for all, a unit that is copied without it
would run unconfined.
"""

from typing import Final

from quorumbook.cluster.operations.deploy.programs import (
    BACKUP_DUMP,
    BACKUP_TRIAL,
    MAKER,
    PAYER,
    SIGNER,
    WEBHOOKS,
    ProgramKind,
)
from quorumbook.cluster.runtime.local.deployment import DEFAULT_BASE_PORT, LOCAL_HOST

MARKETS_FOLDER: Final = "/etc/quorumbook"
_UNIT: Final = """\
# Generated from cluster/operations/deploy/programs.py. Change it with `systemctl edit`.
# To start it: systemctl enable --now {started}

[Unit]
Description=Quorumbook {title}
Documentation=file:///opt/quorumbook/docs/{page}
Wants={targets}
After={after}
{mounts}# An address, a name, the cluster or the database may come late, so systemd never gives up.
StartLimitIntervalSec=0

[Service]
{service}
{install}"""
_DEFAULTS: Final = ("Type=exec", "User=quorumbook", "Restart=always", "RestartSec=5s")
_WATCHDOG: Final = """\
# A hung program is restarted. The default signal would write a core dump, which contains its keys.
WatchdogSec={}
WatchdogSignal=SIGKILL"""
_HIDDEN: Final = """\
# Wallets and keys of other programs are there, and belong to the same user as most programs.
InaccessiblePaths={}"""
_ALL_HIDDEN: Final = "InaccessiblePaths=-/var/lib/quorumbook"
_SANDBOX: Final = """
UMask=0077
CapabilityBoundingSet=
LockPersonality=yes
MemoryDenyWriteExecute=yes
NoNewPrivileges=yes
PrivateDevices=yes
PrivateMounts=yes
PrivateTmp=yes
PrivateUsers=yes
ProtectClock=yes
ProtectControlGroups=yes
ProtectHome=yes
ProtectHostname=yes
ProtectKernelLogs=yes
ProtectKernelModules=yes
ProtectKernelTunables=yes
ProtectProc=invisible
ProtectSystem=strict
RemoveIPC=yes
RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX
RestrictNamespaces=yes
RestrictRealtime=yes
RestrictSUIDSGID=yes
SystemCallArchitectures=native
SystemCallErrorNumber=EPERM
SystemCallFilter=@system-service
SystemCallFilter=~@privileged @resources
"""
_REPLACING: Final = {"DynamicUser=yes": ("User",), "Type=oneshot": ("Restart", "RestartSec")}
"""The defaults that a line rules out, beside the one of its own name."""

_READS_THE_INTERNET: Final = ("web", "claimer", "scheduler", "resolver", "maker", "webhooks")
_NO_SIGNER: Final = """\
# It handles data from the internet. If a node shares its machine, it must not sign in its name.
InaccessiblePaths=-/run/quorumbook-signer"""
_NODE_KEYS: Final = ("node-{}/cluster.key", "node-{}/tls/peers.pem", "settler-{}/settler.key")
_AS_ROOT: Final = """
Type=oneshot
# It runs as root, and changes to the users whose files it handles. It has no port.
User=
PrivateUsers=no
ProtectProc=default
CapabilityBoundingSet=CAP_CHOWN CAP_DAC_OVERRIDE CAP_FOWNER CAP_KILL CAP_SETGID CAP_SETUID
SystemCallFilter=@chown @setuid
ReadWritePaths=/var/lib/quorumbook-machine
InaccessiblePaths=-/var/lib/quorumbook-signer"""

REPORTER: Final = ProgramKind(
    name="reporter",
    title="reporter of this machine's disks and settings",
    page="on-call/servers.md",
    command="machine report --metrics {metrics} --folder /var/lib/quorumbook-machine --json",
    port=17,
    job="quorumbook-machine",
    unit="DynamicUser=yes",
)
SYNC: Final = ProgramKind(
    name="sync",
    title="sync of settings, quorum and certificates",
    page="on-call/servers.md",
    command="machine sync --json",
    unit=f"""{_AS_ROOT}
# It also installs units, and the settings of Debian's servers and of apt.
ReadWritePaths=/etc /var/lib/quorumbook /var/lib/quorumbook-join
TimeoutStartSec=10min
Nice=5""",
)
DUMP: Final = ProgramKind(
    name="dump",
    title="weekly dump of the database",
    page="on-call/servers.md",
    command="machine dump --if-due --json",
    unit=f"{_AS_ROOT}\nReadWritePaths=-/var/backups/quorumbook\nTimeoutStartSec=2d\nNice=19",
)
WATCH: Final = ProgramKind(
    name="database",
    title="watch over a database with a standby",
    page="on-call/servers.md",
    command="database watch --json",
    hung_seconds=60,
    unit=f"""{_AS_ROOT.replace("Type=oneshot", "").strip()}
# PostgreSQL starts only while its permit is in this folder.
RuntimeDirectory=quorumbook-database
RuntimeDirectoryPreserve=yes
Nice=-5""",
)
LOAD: Final = ProgramKind(
    name="load",
    title="load of the history from a dump",
    page="on-call/restore.md",
    command="machine load --json",
    unit=f"""{_AS_ROOT}
ReadWritePaths=/var/lib/quorumbook-join
Restart=on-failure
RestartSec=30s
Nice=10""",
)
OF_A_MACHINE: Final = (REPORTER, SYNC, WATCH, DUMP, LOAD)
"""They look after a server that has run `join`, so `up` does not know them."""


def unit_name(kind: ProgramKind, number: object = "") -> str:
    """Return the name of the unit for one process; without a number, that of its template."""
    return f"quorumbook-{kind.name}" + (f"@{number}" if kind.is_numbered else "")


def unit_text(kind: ProgramKind) -> str:
    """Return a program's file for systemd."""
    own = (kind.unit or "").strip().splitlines()
    # The last line that names a system call counts, so these follow the sandbox's.
    calls = [line for line in own if _name(line) == "SystemCallFilter"]
    own = [line for line in own if line not in calls]
    taken = {name for line in own for name in (_name(line), *_REPLACING.get(line, ()))}
    defaults, sandbox = (
        [line for line in lines if _name(line) not in taken]
        for lines in (_DEFAULTS, _SANDBOX.splitlines())
    )
    if _ALL_HIDDEN not in own:
        others = (
            f"-/var/lib/quorumbook/{one.folder}"
            for one in (MAKER, PAYER, WEBHOOKS)
            if one is not kind
        )
        own.append(_HIDDEN.format(" ".join(others)))
    is_timed, after = "Type=oneshot" in own, ["network-online.target", *kind.after.split()]
    if kind.name in _READS_THE_INTERNET:
        after.append("quorumbook-signer.service")  # Only a folder that exists can be hidden.
        own.append(_NO_SIGNER)
        for number in range(1, 6) if _ALL_HIDDEN not in own else ():
            paths = (f"-/var/lib/quorumbook/{name.format(number)}" for name in _NODE_KEYS)
            own.append(f"InaccessiblePaths={' '.join(paths)}")
    if kind is SIGNER:
        own += [
            "# A new folder would not be hidden from other units.",
            "RuntimeDirectoryPreserve=yes",
        ]
    if not is_timed:
        own.append(_WATCHDOG.format(kind.hung_seconds))
    return _UNIT.format(
        started=unit_name(BACKUP_TRIAL if kind is BACKUP_DUMP else kind, "N") + ".timer" * is_timed,
        title=kind.title + " %i" * kind.is_numbered,
        page=kind.page,
        targets=" ".join(
            [*(one for one in after if one.endswith(".target")), *kind.starts.split()]
        ),
        after=" ".join(after),
        mounts=f"RequiresMountsFor={kind.unit_data}\n" * ("{data}" in kind.command),
        service="\n".join([*defaults, *own, *_command(kind), *sandbox, *calls]),
        install="" if is_timed else "\n[Install]\nWantedBy=multi-user.target\n",
    )


def _name(line: str) -> str:
    return line.partition("=")[0]


def _command(kind: ProgramKind) -> list[str]:
    """Return ExecStart, and the defaults of the variables that a launch sets."""
    lines = []
    if "{markets}" in kind.command:
        lines.append(f"Environment=MARKETS={MARKETS_FOLDER}/markets.toml")
    if "{metrics}" in kind.command:
        port = kind.unit_port or kind.port_of(DEFAULT_BASE_PORT)
        lines.append(f"Environment=METRICS={LOCAL_HOST}:{port}")
    if lines and f"/etc/quorumbook/{kind.name}" not in (kind.unit or ""):
        lines.append(f"EnvironmentFile=-/etc/quorumbook/{kind.name}.env")
    words = kind.argv(data=kind.unit_data, n="%i", metrics="${METRICS}", markets="${MARKETS}")
    words += kind.unit_options.split()
    return [*lines, f"ExecStart=/opt/quorumbook/.venv/bin/{' '.join(words)}"]
