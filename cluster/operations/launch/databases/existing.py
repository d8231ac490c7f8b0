"""Sets up a database that somebody else runs, as its owner and without a superuser.

Event triggers need a superuser. Here no program's role may own or create anything instead, so none
can leave code for the owner to run. The owner migrates all tables, and gives each its grants.
"""

import re
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager, suppress
from typing import Final

from quorumbook.client.history.database import (
    Database,
    DatabaseUnavailableError,
    LoginError,
    Transaction,
    open_database,
)
from quorumbook.client.history.driver import UnprovenServerError
from quorumbook.client.history.schema import PARTITIONED
from quorumbook.client.history.server_identity import ADVICE
from quorumbook.client.history.source import LOADING, HistoryLoadingError
from quorumbook.cluster.operations.launch.kept_secrets import OWNER_VARIABLE
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.operations.machines.database_roles import (
    GRANTS,
    GROUP,
    OWNERS,
    PEOPLE,
    ROLES,
    role_name,
    script_without_superuser,
)
from quorumbook.cluster.operations.machines.own_keys import verifier_of
from quorumbook.cluster.runtime.catalogue import name_changes
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.history.binding import create_tables
from quorumbook.cluster.services.history.partitions import adding

_LEAST_VERSION: Final = 150_000
_WRITING: Final = "SELECT, INSERT, UPDATE, DELETE, TRUNCATE"
_GRANTS: Final = (
    *((pattern, rights, tuple(map(role_name, roles))) for pattern, rights, roles in GRANTS),
    *((f"^{word}_", _WRITING, (role_name(role),)) for word, role in OWNERS.items()),
    ("^history_(source|removed_feeds)$", "SELECT", (GROUP,)),  # A dump lacks the migration's.
)
_NEW_PARTITION: Final = (
    *adding("public.%1$I", "public.%2$I", "%3$s", "FOR VALUES FROM (%4$s) TO (%5$s)"),
    *(
        f"GRANT {rights} ON public.%1$I TO {', '.join(roles)}"
        for pattern, rights, roles in _GRANTS
        if pattern == "^history_"
    ),
)
_ADD_PARTITION: Final = """
DECLARE
  keys text := CASE parent {keys} END;
  begins timestamp := date_trunc('month', to_timestamp(begins_ns / 1000000000) AT TIME ZONE 'UTC');
  today timestamp := date_trunc('month', now() AT TIME ZONE 'UTC');
BEGIN
  IF keys IS NULL THEN RAISE insufficient_privilege; END IF;
  -- Without this lock, many sessions could count at once. ATTACH PARTITION takes it anyway.
  EXECUTE format('LOCK TABLE ONLY public.%I IN SHARE UPDATE EXCLUSIVE MODE', parent);
  IF begins <> today AND (
    current_setting('transaction_isolation') <> 'read committed'
    OR (SELECT count(*) FROM pg_inherits WHERE inhparent = format('public.%I', parent)::regclass)
      >= 12 * (extract(year FROM today) - 2023)
  ) THEN
    RAISE insufficient_privilege USING MESSAGE = parent || ' has more months than an exchange '
      'can have. Check the clocks, and as the owner, drop the partitions that are empty';
  END IF;
  EXECUTE format('{statements}',
    parent || to_char(begins, '_YYYY_MM'), parent, keys,
    extract(epoch FROM begins)::bigint * 1000000000,
    extract(epoch FROM begins + interval '1 month')::bigint * 1000000000);
END""".format(  # noqa: S608 - names from the program
    keys=" ".join(f"WHEN '{name}' THEN '{', '.join(key)}'" for name, key in PARTITIONED.items()),
    statements="; ".join(_NEW_PARTITION),
)
"""The only table that the recorder can create: the partition of a month.

Thousands would slow every query, so it gets twelve for each year since 2023, when no exchange
existed. It always gets the current month, so that a thief who used them up stops no recording.
"""
_FUNCTION: Final = "quorumbook_roles.add_partition(parent text, begins_ns bigint)"
_OBSTACLES: Final = {
    f"current_setting('server_version_num')::int < {_LEAST_VERSION}": (
        "the database must be PostgreSQL 15 or newer"
    ),
    "current_setting('server_encoding') <> 'UTF8'": "the database's encoding must be UTF8",
    "(SELECT pg_get_userbyid(datdba) <> current_user FROM pg_database "
    "WHERE datname = current_database())": (
        "the role in the address must own the database: ALTER DATABASE ... OWNER TO ..."
    ),
    "(SELECT NOT (rolcreaterole OR rolsuper) FROM pg_roles WHERE rolname = current_user)": (
        "the owner must be able to create the programs' roles: ALTER ROLE ... CREATEROLE"
    ),
    "current_schema() IS DISTINCT FROM 'public' OR (SELECT NOT pg_has_role(nspowner, 'USAGE') "
    "FROM pg_namespace WHERE nspname = 'public')": (
        "the schema public must be the first of search_path, and belong to the owner: ALTER SCHEMA "
        "public OWNER TO ..."
    ),
    f"EXISTS (SELECT FROM pg_shdepend WHERE refobjid = to_regrole('{GROUP}') AND dbid NOT IN "  # noqa: S608
    "(0, (SELECT oid FROM pg_database WHERE datname = current_database())))": (
        "another database of this server has an exchange, whose roles would get new passwords. "
        "Each exchange needs a server of its own"
    ),
}


def set_up(address: str, passwords: Mapping[str, str], *, is_new: bool) -> None:
    """Create the programs' roles, or change nothing. Raises FixedTextError, DatabaseError."""
    try:
        with closing(open_database(address)) as database, database.transaction() as transaction:
            for condition, reason in _OBSTACLES.items():
                if transaction.row(f"SELECT {condition}") == (True,):
                    raise FixedTextError(reason)
            if is_new and _is_in_use(transaction):
                raise FixedTextError("the database has another exchange's data: name an empty one")
            ((owner,),) = transaction.rows("SELECT current_user::text")
            # The server may log the statement, so it gets only the passwords' hashes.
            hashes = {role: verifier_of(one) for role, one in passwords.items() if one}
            transaction.execute(script_without_superuser(owner, hashes))
    except LoginError as error:
        raise FixedTextError(
            "the database refuses the owner's login. Check its rules for this machine, and repeat "
            f"this command with the right password in {OWNER_VARIABLE}"
        ) from error
    except UnprovenServerError as error:
        raise FixedTextError(ADVICE) from error
    except DatabaseUnavailableError as error:
        raise FixedTextError(
            "no server in the database's address takes writes from this machine. Check the "
            "firewall, and that it has TLS as `sslmode` demands"
        ) from error


def has_survived(address: str) -> bool:
    """Return whether an exchange has its data there, with no load to finish. Raises the same."""
    with closing(open_database(address)) as database, database.transaction() as transaction:
        return _is_in_use(transaction) and not _has_rows(transaction, LOADING)


def _is_in_use(transaction: Transaction) -> bool:
    return _has_rows(transaction, "history_log") or _has_rows(transaction, "web_keys")


def _has_rows(transaction: Transaction, table: str) -> bool:
    return transaction.has_table(table) and bool(transaction.row(f"SELECT 1 FROM {table} LIMIT 1"))  # noqa: S608


def bring_up_to_date(address: str) -> None:
    """Create or migrate all tables, and set missing grants. Raises DatabaseError.

    If nothing is missing, it writes nothing and locks no table.
    """
    with closing(open_database(address)) as database, closing(Store(database)) as store:
        with _granting(database):  # First, because the history's migration may take long.
            store.migrate()
            with database.transaction() as transaction:
                name_changes.create_table(transaction)
        with _granting(database), suppress(HistoryLoadingError):  # The load repeats this.
            create_tables(database)


@contextmanager
def _granting(database: Database) -> Iterator[None]:
    """Give the new tables their grants, also if a later migration fails."""
    try:
        yield
    finally:
        with database.transaction() as transaction:
            _add_missing_roles(transaction)
            _write_function(transaction)
            for statement in _missing_grants(transaction):
                transaction.execute(statement)


def _add_missing_roles(transaction: Transaction) -> None:
    """Create the roles that the release of the launch did not have, so that they can get grants."""
    known = {name for (name,) in transaction.rows("SELECT rolname::text FROM pg_roles")}
    if {*map(role_name, (*ROLES, *PEOPLE))} - known:
        ((owner,),) = transaction.rows("SELECT current_user::text")
        transaction.execute(script_without_superuser(owner, None))


def _write_function(transaction: Transaction) -> None:
    source = "SELECT prosrc FROM pg_proc WHERE oid = to_regprocedure(?)"
    if transaction.row(source, ("quorumbook_roles.add_partition(text, bigint)",)) == (
        _ADD_PARTITION,
    ):
        return
    transaction.execute(
        f"CREATE OR REPLACE FUNCTION {_FUNCTION} RETURNS void LANGUAGE plpgsql SECURITY DEFINER "
        f"SET search_path = pg_catalog, pg_temp AS $${_ADD_PARTITION}$$"
    )
    transaction.execute(f"REVOKE ALL ON FUNCTION {_FUNCTION} FROM PUBLIC")
    transaction.execute(f"GRANT EXECUTE ON FUNCTION {_FUNCTION} TO {role_name('recorder')}")


def _missing_grants(transaction: Transaction) -> list[str]:
    rows = transaction.rows(
        "SELECT relname::text, array(SELECT pg_get_userbyid(grantee) || ' ' || privilege_type "
        "FROM aclexplode(relacl)) FROM pg_class WHERE relnamespace = 'public'::regnamespace "
        "AND relkind IN ('r', 'p', 'f') AND relname ~ '^[a-z0-9_]+$' "
        "AND pg_has_role(relowner, 'USAGE')"
    )
    return [
        f"GRANT {rights} ON public.{table} TO {', '.join(roles)}"
        for table, given in rows
        for pattern, rights, roles in _GRANTS
        if re.search(pattern, table)
        and not {f"{role} {right}" for role in roles for right in rights.split(", ")} <= {*given}
    ]
