"""Keeps the database's roles and their rights at this release's version."""

from typing import Final

from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.system.settings import has_postgresql
from quorumbook.cluster.operations.machines.database_roles import roles_version, update_script
from quorumbook.cluster.operations.machines.local_server import LocalServer
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile

_DATABASE: Final = "quorumbook"
_START: Final = "SET search_path = pg_catalog, pg_temp; SET statement_timeout = '1min';\n"
_VERSION: Final = "SELECT obj_description(to_regnamespace('quorumbook_roles'), 'pg_namespace');"
_LONG_READERS: Final = """SELECT count(*) FROM pg_locks JOIN pg_stat_activity USING (pid)
WHERE relation = to_regclass('public.schema_versions') AND datname = current_database()
AND xact_start < now() - interval '10 seconds';"""
_OLD_COLLATION: Final = """SELECT datcollversion <> pg_database_collation_actual_version(oid)
FROM pg_database WHERE datname = current_database();"""


def primary_here(machine: Machine, file: ExchangeFile) -> LocalServer | None:
    """Return the machine's server if it takes the writes. A standby gets its roles from there."""
    is_here = has_postgresql(machine, file) and machine.has_primary(file.hosts)
    return machine.postgresql() if is_here else None


def are_old(server: LocalServer) -> bool:
    """Return whether another release has set the roles up. Raises DeploymentError, as all here."""
    return server.sql(_START + _VERSION, _DATABASE) != roles_version()


def update(server: LocalServer) -> bool:
    """Set old roles up again, in one transaction; return whether that was done now.

    It waits for the end of a dump, behind whose locks it would make the programs queue.
    """
    if not are_old(server) or server.sql(_START + _LONG_READERS, _DATABASE) != "0":
        return False
    server.sql(_START + update_script(_DATABASE), _DATABASE)
    return True


def has_old_indexes(server: LocalServer) -> bool:
    """Return whether the C library that sorts texts has changed since they were built."""
    return server.sql(_START + _OLD_COLLATION, _DATABASE) == "t"
