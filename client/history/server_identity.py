"""Keeps a password from any remote PostgreSQL server that has not proved its identity.

With channel binding, the login succeeds only if the other end of the TLS connection knows the
password's hash already. That needs no certificate authority, so it works for every address.
"""

import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Final

from quorumbook.config.outgoing.proxies import THIS_MACHINE

BINDING: Final = "channel_binding"
ADVICE: Final = (
    "The server has not proved its identity, so it got no password. Give it TLS and "
    "scram-sha-256, or add sslmode=verify-full and sslrootcert to the address"
)
_VARIABLES: Final = {
    "host": "PGHOST",
    "hostaddr": "PGHOSTADDR",
    "password": "PGPASSWORD",
    "passfile": "PGPASSFILE",
    "service": "PGSERVICE",
    "sslmode": "PGSSLMODE",
    BINDING: "PGCHANNELBINDING",
}


def demanding_proof(settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return libpq's settings with channel binding, wherever a password could reach an impostor.

    An explicit `channel_binding` or `sslmode=disable` stays, as for a tunnel.
    """
    given = {
        name: str(settings.get(name) or os.environ.get(variable, ""))
        for name, variable in _VARIABLES.items()
    }
    hosts = (given["hostaddr"] or given["host"]).split(",")
    is_remote = any(host and host[0] not in "/@" and host not in THIS_MACHINE for host in hosts)
    # A login with a client certificate has no password, and fails with channel binding.
    passwords = Path(given["passfile"] or os.path.expanduser("~/.pgpass"))  # noqa: PTH111 - it never raises
    has_password = given["password"] or os.access(passwords, os.R_OK)
    is_at_risk = given["service"] or (is_remote and has_password)  # A service hides both.
    is_decided = given[BINDING] or given["sslmode"] in {"verify-full", "disable"}
    return {**settings, BINDING: "require"} if is_at_risk and not is_decided else {**settings}
