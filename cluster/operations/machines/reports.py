"""What a machine tells the operator about the keys that it has made. Nothing in it is secret."""

import re
from collections.abc import Iterable
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.operations.machines.own_keys import DATABASE_LOGIN
from quorumbook.cluster.operations.machines.roles import Grant, Roles
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.text_files import TextFileError, read_text

_PUBLIC_KEY: Final = re.compile(r"[0-9a-f]{64}")
_BASE64: Final = r"[A-Za-z0-9+/=]+"
_OTHER: Final = re.compile(
    rf"[0-9a-f]{{64}}|0x[0-9a-fA-F]{{40}}|SCRAM-SHA-256\$\d+:{_BASE64}\${_BASE64}:{_BASE64}"
)


class Report(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The output of `quorumbook keys init-all`."""

    cluster_id: str
    host: str
    keys: dict[str, str]
    """Their public parts, by name."""


def read_report(file: Path, cluster_id: str) -> Report:
    """Return a report for this cluster. Raises DeploymentError, OSError."""
    refusal = f"{file} is not the output of `quorumbook keys init-all`"
    try:
        report = msgspec.json.decode(read_text(file), type=Report)
    except (msgspec.DecodeError, TextFileError) as error:
        raise DeploymentError(f"{refusal}: {error}") from error
    for name, public in report.keys.items():
        if not _OTHER.fullmatch(public):
            raise DeploymentError(f"{refusal}: {name!r} is no public key")
    if report.cluster_id != cluster_id:
        raise DeploymentError(f"{file} is for another cluster, {report.cluster_id[:12]!r}")
    return report


def database_verifier(report: Report) -> str:
    """Return what PostgreSQL stores for the web's password. Raises DeploymentError."""
    verifier = report.keys.get(DATABASE_LOGIN, "")
    if not verifier.startswith("SCRAM-"):
        raise DeploymentError(f"the report of {report.host!r} has no login: use a web machine's")
    return verifier


def with_reports(roles: Roles, reports: Iterable[Report]) -> Roles:
    """Return `roles` with the keys of all machines. Raises DeploymentError.

    A machine gets only the roles that `create` has listed for it, and replaces no known key. All
    must report at once, so that a report in another machine's name meets the true one.
    """
    done = msgspec.structs.replace(roles, keys={**roles.keys}, others={**roles.others}, awaited={})
    missing = dict(roles.awaited)
    for report in reports:
        awaited = roles.awaited.get(report.host, {})
        missing.pop(report.host, None)
        if lacking := sorted(awaited.keys() - report.keys.keys()):
            raise DeploymentError(f"the report of {report.host!r} lacks {', '.join(lacking)}")
        for name, public in report.keys.items():
            if name in awaited and not done.public(name):
                _add(done, name, awaited[name], public)
            if done.public(name) != public and (name in awaited or name != DATABASE_LOGIN):
                raise DeploymentError(
                    _conflict(report.host, name, is_known=bool(done.public(name)))
                )
    if missing:
        raise DeploymentError(
            f"nothing was granted: the reports of {', '.join(missing)} are missing. Run "
            "`quorumbook keys init-all` there, and name the files of all machines here"
        )
    done.others.pop(DATABASE_LOGIN, None)  # Only the database needs it.
    return done


def _add(roles: Roles, name: str, role: str, public: str) -> None:
    if not role:
        roles.others[name] = public
    elif not _PUBLIC_KEY.fullmatch(public):
        raise DeploymentError(f"{name} is reported with something that is no public key")
    elif twin := next((one for one in roles.keys if roles.public(one) == public), None):
        raise DeploymentError(f"{twin} and {name} are the same key; each needs its own")
    else:
        roles.keys[name] = msgspec.convert({"role": role, "public_key": public}, Grant)


def _conflict(host: str, name: str, *, is_known: bool) -> str:
    if not is_known:
        return f"{host!r} reports a key {name!r}, which `create` has not listed for it"
    return (
        f"{host!r} reports another key {name} than roles.toml or another report has; nothing was "
        "granted. `quorumbook keys grant` and `revoke` replace a key"
    )
