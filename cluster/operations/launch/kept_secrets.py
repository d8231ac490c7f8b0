"""The secrets that a machine was given. Its safe has them too, so any quorum can replace it.

Otherwise a new machine would need the first operator, who alone has the certificate authority and
the database's passwords.

Splitting the authority's key among the operators would not help: whoever puts it together once can
keep it.
"""

import re
from collections.abc import Mapping
from typing import Final

from cryptography.x509 import load_pem_x509_certificate, load_pem_x509_certificates
from msgspec import Struct, structs

from quorumbook.cluster.operations.launch.machine import HOST, KEPT, Machine
from quorumbook.cluster.operations.launch.messages import Proposal, Secrets, decode, encode
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.safes import Safe
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.operations.public_file.alert_settings import (
    alertmanager_settings,
    variables_of,
)
from quorumbook.cluster.runtime.local.deployment import CLUSTER_KEY
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.local.spare_certificates import read_spares
from quorumbook.cluster.services.backups import backup_key
from quorumbook.node.tls.files import CLIENTS, FOLDER, PEERS

OWNER_VARIABLE: Final = "QUORUMBOOK_DATABASE_PASSWORD"
_SHARED: Final = "shared-secrets.json"
_LOGIN: Final = re.compile(r"://quorumbook_(\w+):([0-9a-f]{32,128})@")


class Kept(Struct, frozen=True):
    """The secrets that cannot be read back from the programs' files. Only root has them."""

    passwords: dict[str, str] = {}
    """Of the database, by role."""
    alerts: dict[str, str] = {}
    """By the names of their variables."""
    dump_key: bytes = b""
    """Shows that this machine, or the one that it replaces, has written a dump."""
    owner_password: str = ""
    """Of the owner of an existing database."""


def read_kept(machine: Machine) -> Kept:
    """Return those on a machine."""
    file = machine.progress / KEPT
    return decode(file.read_bytes(), Kept, file) if file.exists() else Kept()


def write_kept(machine: Machine, kept: Kept) -> None:
    """Replace those on a machine."""
    replace(machine.progress / KEPT, encode(kept))


def kept_in(safe: Safe | None) -> Kept:
    """Return those in a safe."""
    return decode(safe.files.get(KEPT, b"{}"), Kept, safe.origin) if safe else Kept()


def with_alert_secrets(kept: Kept, alerts: Mapping[str, str], person: Person) -> Kept:
    """Add the secrets that [alerts] names. Raises DeploymentError if one is missing or wrong."""
    found = {}
    for name in variables_of(alerts):
        if name not in kept.alerts:
            person.ask_for(name, "the secret address or key to which these alerts go")
        found[name] = person.environment.get(name, "").strip() or kept.alerts.get(name, "")
    alertmanager_settings(alerts, found)
    return structs.replace(kept, alerts=found)


def with_owner_password(kept: Kept, person: Person) -> Kept:
    """Add the password of an existing database's owner. Raises FixedTextError if there is none."""
    if not kept.owner_password:
        person.ask_for(OWNER_VARIABLE, "the password of the database's owner")
    if not (password := person.environment.get(OWNER_VARIABLE) or kept.owner_password):
        raise FixedTextError(f"set {OWNER_VARIABLE} to the password of the database's owner")
    return structs.replace(kept, owner_password=password)


def passwords_in_use(machine: Machine) -> dict[str, str]:
    """Return a machine's passwords of the database, also if somebody has replaced them by hand."""
    variables = "".join(file.read_text() for file in machine.settings.glob("*.env"))
    return read_kept(machine).passwords | passwords_in(variables)


def passwords_in(text: str) -> dict[str, str]:
    """Return by role the passwords of the database's addresses in a text."""
    return dict(_LOGIN.findall(text))


def files_for_safe(machine: Machine, needs: Needs, person: Person) -> dict[str, bytes]:
    """Return the secrets as they are now, also if somebody has replaced them by hand."""
    kept = read_kept(machine)
    shared = Secrets(passwords_in_use(machine), spare_certificates=read_spares(machine.data))
    with machine.as_programs_user():
        if needs.runs("backup") and (key := backup_key.key_in(machine.data)):
            shared = structs.replace(shared, backup_key=key.line)
        for file in machine.data.glob(f"node-*/{CLUSTER_KEY}"):
            shared = structs.replace(
                shared,
                cluster_key=file.read_bytes(),
                peer_certificate=(file.parent / FOLDER / PEERS).read_bytes(),
                client_certificate=(file.parent / FOLDER / CLIENTS).read_bytes(),
            )
    if missing := needs.missing_passwords(shared.passwords):
        person.warn(
            f"{machine.progress / KEPT} lacks the database's passwords of {', '.join(missing)}. "
            "Without them, only the first operator can replace this machine"
        )
    return {KEPT: encode(kept), _SHARED: encode(shared)}


def shared_in(safe: Safe | None, proposal: Proposal, needs: Needs) -> Secrets:
    """Return what a replacement takes from the lost machine's safe. Raises FixedTextError."""
    found = Secrets()
    if safe is not None and safe.read(HOST).decode() == proposal.replaced:
        found = decode(safe.files.get(_SHARED, b"{}"), Secrets, safe.origin)
    lacks = {
        "the database's passwords": bool(needs.missing_passwords(found.passwords)),
        "the backup key": needs.runs("backup") and not _has_backup_key(found, proposal),
        "the node's certificates": needs.runs("node") and not _is_certified(found, proposal),
    }
    if missing := [what for what, is_missing in lacks.items() if is_missing]:
        raise FixedTextError(
            f"this machine needs {' and '.join(missing)}, as they are today. Give --safe its "
            "newest file. Without one, the operator who has made the shared secrets must lead, or "
            "another one adds --new-secrets"
        )
    return found


def _has_backup_key(secrets: Secrets, proposal: Proposal) -> bool:
    line = secrets.backup_key
    return bool(line) and backup_key.parse_key(line, "the safe").public.hex() == proposal.backup_key


def _is_certified(secrets: Secrets, proposal: Proposal) -> bool:
    names = [one.subject for one in load_pem_x509_certificates(proposal.authorities)]
    own = secrets.peer_certificate
    return bool(own) and load_pem_x509_certificate(own).issuer in names


def combined(of_safe: Secrets, of_letter: Secrets) -> Secrets:
    """Add what every operator can send: the bucket's key, and the backup key that reads."""
    return structs.replace(
        of_safe,
        bucket=of_letter.bucket,
        bucket_authorities=of_letter.bucket_authorities,
        backup_key=of_safe.backup_key or of_letter.backup_key,
        old_backup_key=of_letter.old_backup_key,
    )
