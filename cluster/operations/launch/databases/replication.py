"""PostgreSQL's streaming replication between two servers. Each step is for one of them."""

import shutil
import socket
from collections.abc import Iterable
from contextlib import closing
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.client.history.database import DatabaseError, WaitLimits, open_database
from quorumbook.cluster.operations.launch.databases.standby_limits import (
    raise_limits,
    restart_if_too_low,
)
from quorumbook.cluster.operations.launch.kept_secrets import read_kept
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.operations.machines.database_roles import STANDBY, role_name
from quorumbook.cluster.operations.machines.local_server import LocalServer, Timeline
from quorumbook.cluster.operations.machines.own_keys import verifier_of
from quorumbook.cluster.operations.public_file.exchange_file import Hosts
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config import Endpoint
from quorumbook.config.durable_files import sync_folder, write_whole

ANSWER_SECONDS: Final = 3
ROLE: Final = role_name(STANDBY)
"""Also the name of the slot, which makes the primary keep the log that its standby lacks."""
SETTINGS: Final = "conf.d/quorumbook-standby.conf"
_DUMP_KEY: Final = "quorumbook-dump.key"
"""In the data folder, so that the standby gets it with its copy. Both can load either's dumps."""
_PASSWORD_FILE: Final = "quorumbook-standby.pgpass"  # noqa: S105 - the name of a file
_PROOF: Final = "channel_binding=require"
_ROLE_SCRIPT: Final = """\
SET client_min_messages = warning;
SELECT 'CREATE ROLE {role}' WHERE to_regrole('{role}') IS NULL \\gexec
ALTER ROLE {role} LOGIN REPLICATION PASSWORD '{password}';
SELECT pg_reload_conf();
SELECT pg_terminate_backend(pid) FROM pg_stat_activity
WHERE usename = '{role}' AND NOT client_addr <<= ANY ('{{{networks}}}'::inet[]);
"""
_ALONE_SCRIPT: Final = f"""\
SELECT pg_reload_conf();
SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE usename = '{ROLE}';
SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = '{ROLE}';
"""  # noqa: S608 - the name is a constant
_SETTINGS: Final = """\
# Written by Quorumbook. A standby that lacks more of the log must copy the database again.
max_slot_wal_keep_size = {}MB
"""
_GATE_FILE: Final = "etc/systemd/system/postgresql@.service.d/quorumbook-standby.conf"
_GATE: Final = """\
# Written by Quorumbook. The standby may have been promoted while this machine was off.
[Service]
ExecStartPre=timeout 120 sh -c 'until [ -e /run/quorumbook-database/may-run ] || \
[ ! -L /etc/systemd/system/multi-user.target.wants/quorumbook-database.service ]; \
do echo "waiting for quorumbook-database: see quorumbook database status"; sleep 2; done'
"""
_STATE: Final = """
SELECT pg_is_in_recovery(), system_identifier::text,
  CASE WHEN NOT pg_is_in_recovery() THEN left(pg_walfile_name(pg_current_wal_lsn()), 8) END,
  CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END
    - '0/0'
FROM pg_control_system()"""


class State(NamedTuple):
    """What a running server says of itself."""

    is_standby: bool
    timeline: Timeline
    """A standby's number is 0."""
    position: int
    """How many bytes of the log it has written or replayed."""


class Pair(NamedTuple):
    """This machine's server and the other one. Either may be the primary."""

    server: LocalServer
    host: str
    other: str
    password: str

    def address(self, host: str) -> str:
        """Return the login with which the servers watch and follow each other."""
        return f"postgresql://{ROLE}:{self.password}@{Endpoint(host, self.server.port)}/postgres"

    def state_of(self, host: str) -> State | None:
        """Ask one of the servers; None if it does not answer, or refuses the login."""
        limits = WaitLimits(connect=ANSWER_SECONDS, statement=1)
        try:
            with (
                closing(open_database(self.address(host), limits=limits)) as database,
                database.transaction(read_only=True) as transaction,
            ):
                ((is_standby, system, number, position),) = transaction.rows(_STATE)
        except DatabaseError:
            return None
        return State(is_standby, Timeline(system, int(number or "0", 16)), position or 0)

    def runs(self, host: str | Path) -> bool:
        """Return whether a server answers at a host or a socket's folder, also with a refusal."""
        from psycopg import pq
        from psycopg.conninfo import make_conninfo

        place = {"host": str(host), "port": self.server.port, "connect_timeout": ANSWER_SECONDS}
        address = make_conninfo(user=ROLE, dbname="postgres", **place)
        return bool(pq.PGconn.ping(address.encode()) != pq.Ping.NO_RESPONSE)


def match_primary(pair: Pair) -> list[str]:
    """Restart a standby with the settings that its primary has raised, and return their names."""
    server = pair.server
    if not server.is_standby:
        return []
    return restart_if_too_low(server, is_running=pair.runs(server.sockets))


def pair_of(machine: Machine, hosts: Hosts) -> Pair:
    """Return the pair of a database's machine. Raises DeploymentError on any other."""
    if not hosts.standby:
        raise FixedTextError("this exchange has no standby of its own")
    server = machine.postgresql()
    if machine.host not in hosts.databases or server is None:
        raise FixedTextError("run it on one of the two servers that `database` names in [hosts]")
    (other,) = set(hosts.databases) - {machine.host}
    return Pair(server, machine.host, other, read_kept(machine).passwords[STANDBY])


def prepare(pair: Pair) -> None:
    """Write the settings that both servers need, because they may swap their roles."""
    server = pair.server
    kept_mib = shutil.disk_usage(server.data.parent).total // 10 >> 20
    server.write(server.settings / SETTINGS, _SETTINGS.format(kept_mib))
    # Only these two machines: the first operator knows the password, and must get no copy.
    _admit_only(server, (pair.host, pair.other))
    gate = server.root / _GATE_FILE
    gate.parent.mkdir(parents=True, exist_ok=True)
    write_whole(gate, _GATE.encode(), 0o644)
    server.reload_units()


def is_gated(server: LocalServer) -> bool:
    """Return whether a server starts only with the permit of its watch."""
    return (server.root / _GATE_FILE).exists()


def go_on_alone(server: LocalServer) -> None:
    """Undo `prepare` on a primary whose standby leaves, and stop keeping the log for it."""
    (server.root / _GATE_FILE).unlink(missing_ok=True)
    server.reload_units()
    _admit_only(server, ())
    server.sql(_ALONE_SCRIPT)


def _admit_only(server: LocalServer, hosts: Iterable[str]) -> None:
    rules = server.settings / "pg_hba.conf"
    lines = [one for one in server.read(rules).decode().splitlines() if f" {ROLE} " not in one]
    lines += [
        f"hostssl replication,postgres {ROLE} {network} scram-sha-256"
        for network in _networks(hosts)
    ]
    server.write(rules, "".join(f"{one}\n" for one in lines), 0o640)


def _networks(hosts: Iterable[str]) -> list[str]:
    found = {str(one[4][0]) for host in hosts for one in socket.getaddrinfo(host, None)}
    return sorted(f"{one}/{128 if ':' in one else 32}" for one in found)


def admit_standby(pair: Pair, dump_key: bytes) -> None:
    """Let the other server copy this one, which is the primary, and cut a former one off."""
    store_dump_key(pair.server, dump_key)
    password, networks = verifier_of(pair.password), ",".join(_networks((pair.host, pair.other)))
    pair.server.sql(_ROLE_SCRIPT.format(role=ROLE, password=password, networks=networks))


def use_password(pair: Pair) -> None:
    """Let a standby follow the primary with the pair's password, which is new."""
    server = pair.server
    file = server.data / _PASSWORD_FILE  # PostgreSQL logs the new value of a setting.
    server.write(file, f"*:*:*:{ROLE}:{pair.password}\n", 0o600)
    login = f"host={pair.other} port={server.port} user={ROLE} passfile={file} {_PROOF}"
    server.sql(f"ALTER SYSTEM SET primary_conninfo = '{login}';\nSELECT pg_reload_conf();")


def store_dump_key(server: LocalServer, dump_key: bytes) -> None:
    """Write the key that the next copy takes along."""
    server.write(server.data / _DUMP_KEY, dump_key, 0o600)


def dump_key_of(server: LocalServer) -> bytes:
    """Return the key that a copy has brought along."""
    return server.read(server.data / _DUMP_KEY)


def require_unused(server: LocalServer) -> None:
    """Raise FixedTextError if a new standby would delete somebody's databases."""
    if server.is_standby or not server.data.exists():
        return  # An interrupted `join` has come this far.
    # A new server has template0, template1 and postgres.
    if sum(one.name.isdecimal() for one in (server.data / "base").iterdir()) > 3:
        raise FixedTextError(
            "this machine's PostgreSQL has databases, which a standby's copy would delete. Save "
            "them, and make it empty with pg_dropcluster and pg_createcluster"
        )


def require_primary(pair: Pair) -> None:
    """Raise DeploymentError unless the other server is a primary that this one may follow."""
    other, server = pair.state_of(pair.other), pair.server
    if other is None or other.is_standby:
        found = "is a standby" if other else "does not answer"
        raise DeploymentError(f"{pair.other} {found}, so there is no primary to follow")
    if not server.data.exists():
        return
    own = server.timeline()
    if own.system == other.timeline.system and own.number > other.timeline.number:
        raise DeploymentError(
            f"this server has the newer database, and {pair.other} is the OLD primary. Run the "
            "command there"
        )


def follow(pair: Pair) -> None:
    """Replace this server's data with the primary's, and start as its standby. It is repeatable."""
    require_primary(pair)
    server, data = pair.server, pair.server.data
    copy, old = (data.with_name(f"{data.name}.{ending}") for ending in ("copy", "old"))
    if data.is_symlink() or data.is_mount():
        raise FixedTextError("PostgreSQL's data folder must be a plain folder inside its disk")
    server.control("stop")
    _drop_slot(pair)
    shutil.rmtree(old, ignore_errors=True)
    if data.exists():
        data.rename(old)  # So that no half-deleted folder can pass for a database.
    for folder in filter(Path.exists, (old, copy)):
        shutil.rmtree(folder)  # The disk need not have room for two databases.
    server.run(
        "pg_basebackup",
        *("--host", pair.other, "--port", str(server.port), "--username", ROLE, "--no-password"),
        *("--pgdata", str(copy), "--write-recovery-conf", "--create-slot", "--slot", ROLE),
        *("--checkpoint=fast", "--progress", "--no-manifest"),
        variables={
            "PGPASSWORD": pair.password,
            "PGCONNECT_TIMEOUT": "30",
            "PGCHANNELBINDING": "require",
        },
    )
    copy.rename(data)
    sync_folder(data.parent)
    raise_limits(server)
    server.control("start")


def _drop_slot(pair: Pair) -> None:
    """Drop the old slot. It may have lost its log, or a dead standby may still hold it."""
    of_slot = f"FROM pg_replication_slots WHERE slot_name = '{ROLE}'"
    with closing(open_database(pair.address(pair.other))) as primary, primary.transaction() as one:
        one.rows(f"SELECT pg_terminate_backend(active_pid, 5000) {of_slot}")
        one.rows(f"SELECT pg_drop_replication_slot(slot_name)::text {of_slot}")
