"""Gives the database's roles new passwords while the exchange runs."""

from collections.abc import Mapping
from contextlib import closing

from quorumbook.client.history.database import open_database
from quorumbook.cluster.operations.deploy.programs import WEB
from quorumbook.cluster.operations.launch.databases import replication
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import Agreement
from quorumbook.cluster.operations.machines.database_roles import ROLES, role_name
from quorumbook.cluster.operations.machines.own_keys import DATABASE_LOGIN, verifier_of
from quorumbook.cluster.operations.public_file.exchange_file import Hosts


def renew_logins(machine: Machine, agreement: Agreement, passwords: Mapping[str, str]) -> None:
    """Set the passwords of a change. It may be repeated. Raises as `set_passwords`."""
    proposal = agreement.proposal
    assert proposal.change is not None
    # The server may log the statement, so it gets only the passwords' hashes.
    hashes = {role: verifier_of(passwords[role]) for role in ROLES if role in passwords}
    if (web := proposal.change.handed.get(DATABASE_LOGIN)) and not web.public:
        hashes[WEB.name] = agreement.keys[DATABASE_LOGIN]
    set_passwords(machine, proposal.file.hosts, hashes)


def set_passwords(machine: Machine, hosts: Hosts, hashes: Mapping[str, str]) -> None:
    """Give roles new passwords, and end their sessions. The standby's is the machine's kept one.

    Raises DeploymentError, DatabaseError, OSError.
    """
    names = ", ".join(f"'{role_name(role)}'" for role in hashes)
    # In three transactions: a session that is still open could change its own password again.
    closing_roles = [f"ALTER ROLE {role_name(role)} NOLOGIN" for role in hashes]
    termination = (
        "SELECT count(pg_terminate_backend(pid, 5000)) FROM pg_stat_activity "  # noqa: S608 - fixed names
        f"WHERE usename IN ({names}) AND (pg_has_role(usesysid, 'USAGE') "
        "OR pg_has_role('pg_signal_backend', 'USAGE'))"
    )
    ending = [termination]
    opening = [f"ALTER ROLE {role_name(role)} LOGIN PASSWORD '{hashes[role]}'" for role in hashes]
    if hosts.database_url:
        with closing(open_database(machine.database())) as database:
            for statements in (closing_roles, ending, opening):
                with database.transaction() as transaction:
                    for statement in statements:
                        transaction.execute(statement)
    elif server := machine.postgresql():
        if hosts.standby:
            pair = replication.pair_of(machine, hosts)
            if server.is_standby:
                replication.use_password(pair)
            else:
                replication.admit_standby(pair, replication.dump_key_of(server))
        statements = ending if server.is_standby else [*closing_roles, *ending, *opening]
        server.sql("".join(f"{one};\n" for one in statements))
