"""The first operator makes a proposal, and the secrets that several machines share."""

import secrets
import time
from pathlib import Path
from typing import Final

from msgspec import UNSET, structs

from quorumbook.cluster.operations.launch import kept_secrets, restored_data
from quorumbook.cluster.operations.launch.changes.holders import holders_for_restore
from quorumbook.cluster.operations.launch.changes.stores import (
    key_of,
    missing_prefix,
    old_store,
    store_of,
)
from quorumbook.cluster.operations.launch.messages import (
    Agreement,
    Proposal,
    Restore,
    Secrets,
    decode,
    encode,
)
from quorumbook.cluster.operations.launch.operator_folder import (
    folder_of_old_backups,
    seal_secrets,
    write_secret,
)
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.safes import (
    AUTHORITIES,
    LOGIN,
    MOVED_FROM,
    Safe,
    write_files,
)
from quorumbook.cluster.operations.launch.settings import (
    bucket_url,
    genesis_of,
    hash_of_key,
    scratch_in,
)
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines import database_roles
from quorumbook.cluster.operations.machines.markets import name_on_machines, pictures_of_series
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, parse_exchange
from quorumbook.cluster.operations.releases.quorum import Quorum
from quorumbook.cluster.runtime.local import deployment
from quorumbook.cluster.runtime.local.certificates import Certificates
from quorumbook.cluster.runtime.local.settings_files import require_plain
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.services.backups import backup_key
from quorumbook.cluster.services.backups.files import StoreError, is_address
from quorumbook.cluster.services.backups.s3_settings import KEYS, MACHINE_ROLE, S3Settings
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.config.sealed_files import read_unsealed
from quorumbook.node.tls.files import CLIENTS, PEERS

_PASSWORDS: Final = "authority/passwords.json"
_CLUSTER_KEY: Final = "authority/cluster.key"
_OLD_BACKUP_KEY: Final = "old-backup.key"
_BUCKET_QUESTIONS: Final = {
    "AWS_ACCESS_KEY_ID": "the id of the bucket's key",
    "AWS_SECRET_ACCESS_KEY": "the secret of that key",
    "AWS_REGION": "the bucket's region",
    "AWS_ENDPOINT_URL": "the address of the storage service, or nothing for Amazon S3",
}
_MARKETS_BYTES_MAX: Final = 8 << 20


def markets_beside(path: Path, file: ExchangeFile, old: Safe | None) -> dict[str, bytes]:
    """Return the markets file that the public file names, and its pictures."""
    if not file.markets:
        return {}
    if old and old.file.markets == file.markets and not (path.parent / file.markets).exists():
        return old.agreement.proposal.markets
    markets = read_markets_file(path.parent / file.markets, is_in_use=old is not None)
    found = {str(name): picture for name, picture in pictures_of_series(markets).items()}
    found[name_on_machines(markets)] = markets.path.read_bytes()
    if sum(map(len, found.values())) > _MARKETS_BYTES_MAX:
        raise RefusedError(f"{markets.path} and the pictures of its series have more than 8 MiB")
    return found


def propose(
    text: str,
    markets: dict[str, bytes],
    name: str,
    operator: Operator,
    old: Safe | None,
    host: str,
    to_index: int | None = None,
    *,
    runs: bool = False,
) -> Agreement:
    """Propose a launch, or with `old` a restore.

    If the exchange `runs`, propose the file for it, and the replacement of `host` if one is named.
    """
    data, file = operator.data, parse_exchange(text, "the public file")
    if runs:
        _check_running(data, host)
        _add_standby_password(data, file)
    else:
        make_secrets(data, file)
    seal_secrets(data)
    own_id = f"{time.strftime('%Y%m%d', time.gmtime())}-{secrets.token_hex(4)}"
    key = backup_key.read_key(data / backup_key.FILE)
    proposal = Proposal(
        id=own_id,
        first_operator=name,
        text=text,
        markets=markets,
        genesis=genesis_of(file, secrets.token_bytes(deployment.CLUSTER_ID_SIZE), name).encode(),
        authorities=old.authorities if old and runs else (data / AUTHORITIES).read_bytes(),
        store=store_of(file.backups, own_id),
        backup_key=key.public.hex(),
        backup_key_hash=hash_of_key(key),
        bucket_url=bucket_url(file.backups, operator.person.environment),
    )
    if old is None:
        return Agreement(proposal)
    before = old.agreement
    restore, quorum = (None, old.quorum) if runs else _find_point(operator, old, file, to_index)
    proposal = structs.replace(
        proposal,
        genesis=before.proposal.genesis,
        store=old_store(file.backups, old) if runs else proposal.store,
        restore_number=restore.point.restored_ns if restore else before.proposal.restore_number,
        restore=restore,
        replaced=host,
        quorum=quorum,
        applied=old.applied,
        former_holders=(
            before.proposal.former_holders if runs else holders_for_restore(before) or UNSET
        ),
        secrets_from_safe=not (data / _PASSWORDS).exists(),
    )
    if runs:
        members, changed_at = before.proposal.changed_members, before.proposal.changed_at
        proposal = structs.replace(proposal, changed_members=members, changed_at=changed_at)
    return Agreement(proposal, {}, file.vault.address or before.vault, before.vault_block)


def _add_standby_password(data: Path, file: ExchangeFile) -> None:
    """Make the one password that launches up to 0.7.0 have not made."""
    passwords = _passwords(data, [*database_roles.LOGINS])
    if passwords and file.hosts.standby and database_roles.STANDBY not in passwords:
        passwords |= database_roles.new_passwords((database_roles.STANDBY,))
        write_secret(data, data / _PASSWORDS, encode(passwords))


def make_secrets(data: Path, file: ExchangeFile) -> None:
    """Make those that are missing. None has left this folder yet."""
    if not (data / "authority").exists():
        with scratch_in(data) as scratch:
            Certificates(scratch, ()).make()
            passwords = encode(database_roles.new_passwords(database_roles.LOGINS))
            key = secrets.token_bytes(deployment.CLUSTER_KEY_SIZE)
            write_files(scratch, {_PASSWORDS: passwords, _CLUSTER_KEY: key})
            (scratch / "authority").rename(data / "authority")
    secret = (backup_key.key_in(data) or backup_key.BackupKey.new()).secret
    if not secret or not (data / _PASSWORDS).exists():
        raise RefusedError(f"{data} has keys of another exchange: name a new folder with --data")
    whole = backup_key.BackupKey.of_secret(secret, encrypts=file.encrypt_backups)
    backup_key.write_key(data / backup_key.FILE, whole)


def _find_point(
    operator: Operator, old: Safe, file: ExchangeFile, to_index: int | None
) -> tuple[Restore, Quorum]:
    person, replicas = operator.person, old.replicas
    address = old_store(file.backups, old)
    key = key_of(old).for_reading()
    backup_key.write_key(operator.data / _OLD_BACKUP_KEY, key)
    seal_secrets(operator.data)
    store = restored_data.open_backups(address, key.line, person.environment)
    witnesses = replicas if old.file.has_vault else None
    try:
        point, voted = restored_data.confirmed_state(store, witnesses, operator.data, person, None)
        if to_index is not None:
            point = restored_data.confirmed_point(store, witnesses, operator.data, person, to_index)
    except (StoreError, FileNotFoundError) as error:
        if advice := missing_prefix(file.backups, old):
            raise StoreError(f"{error}; {advice}") from error
        if old.agreement.proposal.is_new:
            raise
        raise StoreError(
            f"{error}. If {old.agreement.proposal.title} that wrote {old.origin} was never done, "
            "the operators need their files from before it"
        ) from error
    if MOVED_FROM in old.files:  # Nothing is lost, so nothing must be repeated during a halt.
        point = structs.replace(point, is_halted=False)
    quorum = Quorum(max(voted.size, old.quorum.size), voted.revoked | old.quorum.revoked)
    return Restore(address, replicas, point, to_index), quorum


def _check_running(data: Path, host: str) -> None:
    cluster = deployment.open_deployment(data)
    running = [one for one in poll_status(cluster).values() if one]
    if any(cluster.member(one.node).host == host for one in running):
        raise RefusedError(f"the node on {host} still runs. Switch that machine off permanently")
    if not any(one.leader for one in running):
        raise RefusedError("no node leads. If most nodes are lost, use `quorumbook restore`")


def ask_for_bucket_key(address: str, operator: Operator) -> None:
    """Let a person at a terminal type the bucket's key, unless the variables have it."""
    if is_address(address) and not any(map(operator.person.environment.get, (*KEYS, MACHINE_ROLE))):
        for name, meaning in _BUCKET_QUESTIONS.items():
            operator.person.ask_for(name, meaning)


def bucket_access(address: str, operator: Operator) -> Secrets:
    """Return what lets this shell reach the bucket. Raises DeploymentError."""
    if not is_address(address):
        return Secrets()
    ask_for_bucket_key(address, operator)
    if operator.person.environment.get("AWS_SESSION_TOKEN"):
        raise RefusedError("backups need a key of the bucket that does not expire, not a session's")
    settings = S3Settings(address, operator.person.environment)
    require_plain(settings.portable_variables())  # Units must be able to read them.
    return Secrets(bucket=settings.portable_variables(), bucket_authorities=settings.authorities())


def operators_secrets(data: Path, *, is_first: bool) -> Secrets:
    """Return an operator's. With them, each can restore the exchange."""
    key, role = backup_key.read_key(data / backup_key.FILE), database_roles.OPERATOR
    line = (key if is_first else key.for_reading()).line
    own = read_unsealed(data / LOGIN).decode() if (data / LOGIN).exists() else ""
    passwords = _passwords(data, [role]) or kept_secrets.passwords_in(own)
    return Secrets(passwords=passwords, backup_key=line)


def machines_secrets(operator: Operator, proposal: Proposal, host: str, needs: Needs) -> Secrets:
    """Return those that one machine needs."""
    data, found, change = operator.data, Secrets(), proposal.change
    is_empty = change is None or host in change.new_servers
    gets_all = is_empty or (change is not None and change.renews)
    key = backup_key.read_key(data / backup_key.FILE)
    reads = needs.has_database and is_empty and not proposal.is_new
    reads = reads or (needs.runs("node") and proposal.restore is not None)
    writes = needs.has_bucket
    if change and not gets_all:  # It keeps the bucket's key if it has one.
        added = change.added.get(host, ())
        writes &= change.changes_databases or any(one.startswith("backup") for one in added)
    if reads or writes:
        found = structs.replace(
            bucket_access(proposal.store, operator),
            backup_key=(key if needs.runs("backup") else key.for_reading()).line,
            old_backup_key=_old_backup_key(data, proposal).for_reading().line if reads else "",
        )
    if proposal.secrets_from_safe:
        return found
    certificates = Certificates(data, deployment.open_deployment(data).members)
    if members := [node.member for node in proposal.nodes if node.host == host and gets_all]:
        first, *others = members
        issued, spares = certificates.files_for(first), certificates.spares_for(first)
        spares[PEERS] += [pem for node in others for pem in certificates.spares_for(node)[PEERS]]
        found = structs.replace(
            found,
            cluster_key=read_unsealed(data / _CLUSTER_KEY),
            peer_certificate=issued[PEERS],
            client_certificate=issued[CLIENTS],
            spare_certificates=spares,
            further_peers={
                f"node-{node.number}": certificates.files_for(node)[PEERS] for node in others
            },
        )
    return structs.replace(found, passwords=_passwords(data, needs.passwords))


def _old_backup_key(data: Path, proposal: Proposal) -> backup_key.BackupKey:
    """Return the key of the backups from which a new machine takes its data."""
    if proposal.change and (old := proposal.change.old_backups):
        return backup_key.read_key(folder_of_old_backups(data, old.store) / backup_key.FILE)
    return backup_key.read_key(data / (_OLD_BACKUP_KEY if proposal.restore else backup_key.FILE))


def _passwords(data: Path, roles: list[str]) -> dict[str, str]:
    """Return none if another operator has led the launch."""
    if not (file := data / _PASSWORDS).exists():
        return {}
    passwords = decode(read_unsealed(file), dict[str, str], file)
    return {role: passwords[role] for role in roles if role in passwords}
