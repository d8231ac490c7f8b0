"""The PostgreSQL role of each program, and the script that sets them up.

Rights follow from a table's name. An event trigger applies them to each new table, so a migration
or a new partition needs no further step. Without a superuser there is no such trigger, and
`launch.databases.existing` applies them.
"""

import hashlib
import re
import secrets
from collections.abc import Mapping
from typing import TYPE_CHECKING, Final
from urllib.parse import SplitResult, parse_qsl, quote, urlencode

if TYPE_CHECKING:
    from quorumbook.client.history.database import Database

OWNER: Final = "postgresql://quorumbook@/quorumbook?host=/run/postgresql"
"""Root's login on the database's machine, as config/deployment/install.sh sets it up."""
GROUP: Final = "quorumbook_programs"
"""All roles are in it, for pg_hba.conf. It may only connect, and read the tables' versions."""
OPERATOR: Final = "operator"
"""The role of an operator's command line. Unlike the owner, it changes no API key or login."""
ROLES: Final = (
    *("web", "recorder", "publisher", "scheduler", "resolver", "backup", "granter", "payer"),
    *("maker", "webhooks"),
    OPERATOR,
)
"""By the names of their programs."""
STANDBY: Final = "standby"
"""The role with which two database servers follow each other. It has no rights on tables."""
LOGINS: Final = (*ROLES, STANDBY)
"""All that a launch has a password for."""
OPTIONAL_ROLES: Final = frozenset({"maker", "webhooks"})
"""An exchange that was launched before these existed has no passwords for them."""
STAFF: Final = "staff"
READER: Final = "reader"
"""For support and finance."""
PEOPLE: Final = (STAFF, READER)
"""Roles of people. No launch has their passwords: an operator sets them with `renew_login`."""
OWNERS: Final = {"web": "web", "history": "recorder"}
"""By the first word of a table's name, or of a name in `schema_versions`."""
_DESCRIBING: Final = ("scheduler", "resolver", "granter", STAFF)
GRANTS: Final = (
    ("^history_", "SELECT", ("web", "publisher", "granter", "payer", "webhooks", OPERATOR, READER)),
    ("^web_(catalogue|leaderboard)$", "SELECT", ("webhooks", READER)),
    ("^web_(gas_counters|gas_days|reward_days|reward_settings)$", "SELECT", (READER,)),
    ("^web_(?!logins$|requests$)", "SELECT", ("backup", OPERATOR)),
    ("^web_catalogue$", "SELECT, INSERT, UPDATE", (*_DESCRIBING, OPERATOR)),
    ("^web_(live|recent)_prices$", "SELECT, INSERT, UPDATE", ("resolver",)),
    ("^web_live_scores$", "SELECT, INSERT, UPDATE, DELETE", ("scheduler",)),
    ("^web_parlay_(legs|terms)$", "SELECT, INSERT, UPDATE, DELETE", ("maker",)),
    ("^web_pictures$", "SELECT, INSERT", ("scheduler", STAFF, OPERATOR)),
    ("^web_(play_settings|play_seasons|member_states)$", "SELECT", ("granter",)),
    ("^web_(member_refunds|reward_excluded)$", "SELECT, INSERT", ("granter",)),
    ("^web_(play_users|moderation_requests|webhook)$", "SELECT, UPDATE", ("granter",)),
    ("^web_(reward_|referral)", "SELECT", ("payer",)),
    ("^web_reward_(books|cursors|days|due)$", "INSERT, UPDATE", ("payer",)),
    ("^web_reward_(earnings|pending)$", "INSERT, DELETE", ("payer",)),
    ("^web_reward_(excluded|payments)$", "INSERT", ("payer",)),
    ("^web_(reward_(excluded|pools|settings)|referral_terms)$", "INSERT", (OPERATOR,)),
    ("^web_reward_(excluded|pending)$", "DELETE", (OPERATOR,)),
    ("^web_changes$", "INSERT", (*_DESCRIBING, OPERATOR)),  # By a trigger.
)
"""What others than its owner may do with a table."""

_ROLES: Final = """\
DO $$ DECLARE name text; BEGIN
  IF NOT EXISTS (
    SELECT FROM pg_database WHERE datname = current_database()
    AND datdba = to_regrole({operator_text})
  ) THEN
    RAISE 'the database % does not belong to %', current_database(), {operator_text};
  END IF;
  IF EXISTS (
    SELECT FROM pg_class WHERE relname = 'schema_versions'
    AND relnamespace <> 'public'::regnamespace
    AND relnamespace::regnamespace::text !~ '^history_before_rewind_'
  ) THEN
    RAISE 'these roles need the tables in the schema public';
  END IF;
  FOREACH name IN ARRAY '{{{group}, {roles}}}'::text[] LOOP
    IF to_regrole(name) IS NULL THEN EXECUTE format('CREATE ROLE %I', name); END IF;
  END LOOP;
  FOREACH name IN ARRAY '{{{people}}}'::text[] LOOP
    IF to_regrole(name) IS NULL THEN EXECUTE format('CREATE ROLE %I LOGIN', name); END IF;
  END LOOP;
  EXECUTE format('REVOKE TEMPORARY ON DATABASE %I FROM PUBLIC', current_database());
  EXECUTE format('GRANT CONNECT ON DATABASE %I TO {group}', current_database());
END $$;
{passwords}
GRANT {group} TO {roles}, {people};
GRANT {people} TO {operators_role}, {operator};
GRANT {owners} TO {operator};
REVOKE CREATE ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO {group};
GRANT CREATE ON SCHEMA public TO {operator};

DROP SCHEMA IF EXISTS quorumbook_roles CASCADE;
CREATE SCHEMA quorumbook_roles;

CREATE TABLE IF NOT EXISTS public.schema_versions (name TEXT PRIMARY KEY, version BIGINT NOT NULL);
ALTER TABLE public.schema_versions OWNER TO {operator};
GRANT SELECT ON public.schema_versions TO {group};
ALTER TABLE public.schema_versions ENABLE ROW LEVEL SECURITY;
DROP POLICY IF EXISTS reading ON public.schema_versions;
CREATE POLICY reading ON public.schema_versions FOR SELECT USING (true);
{policies}
"""
"""The part that needs no superuser."""
_SCRIPT: Final = """\
-- Gives each program of Quorumbook a role. Run it as a superuser in the exchange's database.
-- It may be run again, also while the programs run.
BEGIN;
SET LOCAL client_min_messages = warning;
SET LOCAL lock_timeout = '{lock_timeout}';
SET LOCAL search_path = pg_catalog, pg_temp;
{common}
GRANT CREATE ON SCHEMA public TO {owners};
GRANT INSERT, UPDATE ON public.schema_versions TO {owners};
DO $$ BEGIN
  EXECUTE format('GRANT TEMPORARY ON DATABASE %I TO {owners}', current_database());
END $$;

-- A table or function without an owner in this list keeps its own, and gets no grants.
CREATE FUNCTION quorumbook_roles.assign(kind text, target text, name text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE owner text := CASE split_part(name, '_', 1) {owner_cases} END; one record;
BEGIN
  IF owner IS NULL THEN RETURN; END IF;
  -- Even without a change, ALTER would lock the table against the running programs.
  IF kind <> 'TABLE' OR NOT EXISTS (
    SELECT FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relname = name
    AND relowner = owner::regrole
  ) THEN
    EXECUTE format('ALTER %s %s OWNER TO %I', kind, target, owner);
  END IF;
  FOR one IN SELECT * FROM (VALUES
    {grants}
  ) AS grants (pattern, rights, roles) WHERE kind = 'TABLE' AND name ~ pattern LOOP
    EXECUTE format('GRANT %s ON %s TO %s', one.rights, target, one.roles);
  END LOOP;
END $$;

CREATE VIEW quorumbook_roles.objects AS
SELECT tableoid AS classid, oid AS objid, 'TABLE' AS kind, oid::regclass::text AS target,
  relname::text AS name
FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'p', 'f')
UNION ALL SELECT tableoid, oid, 'FUNCTION', oid::regprocedure::text, proname::text
FROM pg_proc WHERE pronamespace = 'public'::regnamespace AND prorettype = 'trigger'::regtype;

DO $$ DECLARE one record; BEGIN
  FOR one IN SELECT * FROM quorumbook_roles.objects LOOP
    PERFORM quorumbook_roles.assign(one.kind, one.target, one.name);
  END LOOP;
END $$;

CREATE FUNCTION quorumbook_roles.assign_new() RETURNS event_trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE one record;
BEGIN
  FOR one IN SELECT DISTINCT kind, target, name FROM pg_event_trigger_ddl_commands()
    JOIN quorumbook_roles.objects USING (classid, objid)
  LOOP
    PERFORM quorumbook_roles.assign(one.kind, one.target, one.name);
  END LOOP;
END $$;
CREATE EVENT TRIGGER quorumbook_2_assign ON ddl_command_end
WHEN TAG IN ('CREATE TABLE', 'CREATE TABLE AS', 'CREATE FOREIGN TABLE', 'CREATE FUNCTION')
EXECUTE FUNCTION quorumbook_roles.assign_new();

-- The recorder must create tables. But a function, view or rule of its own would run with the
-- rights of whoever reads the history, and a table with another name could pass for the web's.
CREATE FUNCTION quorumbook_roles.limit_recorder() RETURNS event_trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
  IF session_user <> '{recorder}'
    OR (SELECT rolsuper FROM pg_roles WHERE rolname = current_user) THEN RETURN;
  END IF;
  IF TG_TAG !~ '^((CREATE|ALTER|DROP) (TABLE|INDEX)|DROP FOREIGN TABLE|GRANT)$' OR EXISTS (
    SELECT FROM pg_class WHERE relowner = '{recorder}'::regrole AND relkind NOT IN ('i', 'I')
    AND relnamespace = 'public'::regnamespace AND relname !~ '^history_'
  ) THEN
    RAISE insufficient_privilege
    USING MESSAGE = 'permission denied: the recorder may only have tables named history_...';
  END IF;
END $$;
CREATE EVENT TRIGGER quorumbook_1_limit ON ddl_command_end
EXECUTE FUNCTION quorumbook_roles.limit_recorder();
COMMENT ON SCHEMA quorumbook_roles IS '{version}';
COMMIT;
"""
_WITHOUT_SUPERUSER: Final = """\
{common}
GRANT USAGE ON SCHEMA quorumbook_roles TO {recorder};
"""


def role_name(program: str) -> str:
    """Return the name of a program's role."""
    return f"quorumbook_{program}"


def new_passwords(roles: tuple[str, ...] = ROLES) -> dict[str, str]:
    """Return a password for each program. None needs quotes or escapes."""
    return {program: secrets.token_hex(24) for program in roles}


def roles_script(operator: str, passwords: Mapping[str, str]) -> str:
    """Return the SQL for a database that belongs to the role `operator`, which keeps all rights.

    A role with an empty password keeps the one that it has, or none.
    """
    return _script(operator, passwords, roles_version(), "10s")


def update_script(operator: str) -> str:
    """Return the same for a database in use. A role whose login was disabled stays so.

    It gives up on a lock before PostgreSQL would end a program's transaction as a deadlock.
    """
    return _script(operator, None, roles_version(), "800ms")


def roles_version() -> str:
    """Return what the scripts note in the database. It changes whenever they do."""
    return hashlib.sha256(_script("", None, "", "").encode()).hexdigest()[:16]


def _script(
    operator: str, passwords: Mapping[str, str] | None, version: str, lock_timeout: str
) -> str:
    return _SCRIPT.format(
        version=version,
        lock_timeout=lock_timeout,
        common=_common_part(operator, passwords),
        owners=_names(tuple(OWNERS.values())),
        recorder=role_name("recorder"),
        owner_cases=" ".join(f"WHEN '{a}' THEN '{role_name(b)}'" for a, b in OWNERS.items()),
        grants=",\n    ".join(f"('{a}', '{b}', '{_names(c)}')" for a, b, c in GRANTS),
    )


def script_without_superuser(owner: str, passwords: Mapping[str, str] | None) -> str:
    """Return the SQL that a database's owner runs in a transaction. It needs CREATEROLE.

    Without `passwords`, no login changes.
    """
    return _WITHOUT_SUPERUSER.format(
        common=_common_part(owner, passwords), recorder=role_name("recorder")
    )


def _common_part(operator: str, passwords: Mapping[str, str] | None) -> str:
    quoted = '"' + operator.replace('"', '""') + '"'
    policies = (
        f"DROP POLICY IF EXISTS {word} ON public.schema_versions;\n"
        f"CREATE POLICY {word} ON public.schema_versions TO {role_name(owner)} "
        f"USING (split_part(name, '_', 1) = '{word}');"
        for word, owner in OWNERS.items()
    )
    return _ROLES.format(
        operator=quoted,
        operator_text="'" + quoted.replace("'", "''") + "'",
        group=GROUP,
        roles=_names(ROLES),
        people=_names(PEOPLE),
        operators_role=role_name(OPERATOR),
        owners=_names(tuple(OWNERS.values())),
        passwords="\n".join(
            f"ALTER ROLE {role_name(one)} LOGIN"
            + (f" PASSWORD '{passwords[one]}';" if passwords.get(one) else ";")
            for one in ROLES
            if passwords is not None
        ),
        policies="\n".join(policies),
    )


def set_web_password(owner: Database, verifier: str) -> None:
    """Give the web's role the hash of a password. The caller has checked its form."""
    with owner.transaction() as transaction:
        # A role may change its own password, so this needs no superuser.
        transaction.execute(f"SET LOCAL ROLE {role_name('web')}")
        transaction.execute(f"ALTER ROLE {role_name('web')} PASSWORD '{verifier}'")


def renew_login(operator: Database, person: str, verifier: str) -> None:
    """Give a role of `PEOPLE` the hash of a new password, and end its sessions."""
    role = role_name(person)
    ending = "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE usename = ?"
    for _ in range(2):  # A session that was still open could have changed the password again.
        with operator.transaction() as transaction:
            transaction.execute(f"SET LOCAL ROLE {role}")
            transaction.execute(f"ALTER ROLE {role} PASSWORD '{verifier}'")
            transaction.execute(f"ALTER ROLE {role} RESET ALL")
        with operator.transaction() as transaction:
            transaction.row(ending, (role,))


def split_address(address: str) -> SplitResult:
    """Split a database's address. `urlsplit` refuses lists of servers such as `a,[::1]`."""
    scheme, _, rest = address.strip().partition("://")
    servers, path, query = re.findall(r"([^/?]*)([^?]*)\??(.*)", rest)[0]
    return SplitResult(scheme, servers, path, query, "")


def address_of(address: str, program: str, password: str) -> str:
    """Return the address of the same database with a program's login."""
    parts = split_address(address)
    options = [one for one in parse_qsl(parts.query) if one[0] not in {"user", "password"}]
    query = "?" * bool(options) + urlencode(options, quote_via=quote)
    servers = parts.netloc.rpartition("@")[2]
    return f"{parts.scheme}://{role_name(program)}:{password}@{servers}{parts.path}{query}"


def with_password(address: str, password: str) -> str:
    """Return an address that names only a user, with that user's password."""
    return address.replace("@", f":{quote(password, safe='')}@", 1)


def _names(programs: tuple[str, ...]) -> str:
    return ", ".join(map(role_name, programs))
