"""An operator's folder: what `create` leaves there, the public file, and the last agreement."""

from pathlib import Path
from typing import Final

from nacl.signing import SigningKey

from quorumbook.cluster.backups import backup_key
from quorumbook.cluster.backups.restore_point import write_point
from quorumbook.cluster.launch import invitations, safes, signed_settings
from quorumbook.cluster.launch.installing import replicas_of
from quorumbook.cluster.launch.key_lists import OLD_KEYS
from quorumbook.cluster.launch.messages import Agreement, Secrets, encode, public_of
from quorumbook.cluster.launch.people import Operator, Person
from quorumbook.cluster.launch.review import missing_prefix
from quorumbook.cluster.launch.safes import AGREEMENT, PUBLIC_FILE, Safe
from quorumbook.cluster.launch.settings import Local, scratch_in, write_folders
from quorumbook.cluster.launch.waiting import RefusedError
from quorumbook.cluster.local.deployment import holds_cluster, read_key
from quorumbook.cluster.local.own_key import chosen_file
from quorumbook.cluster.local.secret_files import make_folder, replace
from quorumbook.cluster.machines.kept_keys import KeptKeys
from quorumbook.cluster.machines.signing_record import record_signing
from quorumbook.cluster.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.releases import quorum
from quorumbook.cluster.venue.clients import OPERATOR
from quorumbook.config.locked_files import locked_public_key
from quorumbook.config.sealed_files import read_unsealed, seal
from quorumbook.config.text_files import read_text
from quorumbook.node.confirmation import replica_keys

KEY: Final = "operator.key"
PROGRESS: Final = "launch.json"
"""How far the last `launch` has come. It contains the secrets of the invitations."""
_WRITTEN: Final = ("node-*/**/*", "history/address", "roles.toml", replica_keys.FILE)
_KEPT: Final = (*_WRITTEN, "*.key", "*.toml", "keys/*", "authority/*", "restored.json", AGREEMENT)
_SECRETS: Final = (
    *("authority/authority.pem", "authority/next.pem", "authority/*.key", "authority/*.json"),
    *("*backup*.key", "gas.key", "history/address", PROGRESS),
)


def own_files(data: Path) -> Safe:
    """Return what a new file for the safe would have."""
    names = (*_KEPT, OLD_KEYS, safes.FIRST_SETTINGS, quorum.FILE, signed_settings.FILE)
    return Safe(safes.unsealed_files_in(data, *names), data)


def seal_secrets(data: Path) -> None:
    """Encrypt the folder's other secrets for the operator's key."""
    files = [file for pattern in _SECRETS for file in data.glob(pattern)]
    if (data / backup_key.CHANGED_MARK).exists():  # It has yet to be copied to the servers.
        files = [file for file in files if file != data / backup_key.FILE]
    _seal(data, files)


def seal_invitations(data: Path) -> None:
    """Encrypt the invitations, which the operator must be able to read while `launch` runs."""
    _seal(data, list(data.glob(invitations.FILE)))


def _seal(data: Path, files: list[Path]) -> None:
    for file in files if _has_key_inside(data) else ():
        write_secret(data, file, read_unsealed(file))


def write_secret(data: Path, file: Path, content: bytes) -> None:
    """Write a file in the folder. It is encrypted if the operator's key is kept there too."""
    if _has_key_inside(data):
        content = seal(content, read_key(_key_file(data)).verify_key)
    replace(file, content)


def _has_key_inside(data: Path) -> bool:
    """Return whether commands can find the key that opens sealed files."""
    places = (one.resolve() for one in (data / KEY, *data.glob("keys/*.key")))
    return _key_file(data).resolve() in places


def current_files(data: Path) -> Safe:
    """Return the same, with the quorum that the running exchange has now."""
    quorum.refresh_quorum(data, data, OPERATOR)
    return own_files(data)


def old_safe(operator: Operator) -> Safe | None:
    """Open the safe that was named, if any. A folder without a key gets the safe's."""
    if operator.person.safe is None:
        return None
    safe = safes.open_safe(operator.person.safe, operator.person)
    for name in (KEY, f"keys/{_key_file(operator.data).name}"):
        if (name == KEY or name in safe.files) and not (operator.data / name).exists():
            safes.write_files(operator.data, {name: safe.read(name)})
    return safe


def _key_file(data: Path) -> Path:
    return chosen_file(data) or data / KEY


def own_key(data: Path, file: ExchangeFile) -> tuple[str, SigningKey]:
    """Return the operator's name and key. Raises DeploymentError."""
    if not (own := _key_file(data)).exists():
        raise RefusedError(
            f"there is no {own}: name your folder with --data or QUORUMBOOK_DATA. For a "
            "restore, add --safe FILE"
        )
    key = read_key(own)
    for name, public in file.operators.items():
        if public == public_of(key):
            return name, key
    raise RefusedError(f"[operators] does not have your public key, {public_of(key)}")


def require_no_exchange(data: Path) -> None:
    """Raise RefusedError if a launch or a restore would replace the files of an exchange."""
    if holds_cluster(data):
        raise RefusedError(f"{data} has an exchange already: name a new folder with --data")


def keep_first_settings(data: Path, old: Safe | None) -> None:
    """Save what the next agreement will lack, so that `apply` can recognize the launch's file."""
    if old is not None and (settings := old.first_settings):
        replace(data / safes.FIRST_SETTINGS, encode(settings))


def write_folder(data: Path, agreement: Agreement, secrets: Secrets) -> None:
    """Write what commands need to reach the exchange, and what its restore needs."""
    proposal = agreement.proposal
    with scratch_in(data) as scratch:
        root = write_folders(scratch, agreement, secrets, Local()).deployment.root
        record_signing(root, KeptKeys(replicas=replicas_of(agreement)))
        if proposal.only_hosts:
            files = safes.files_in(root, "roles.toml", replica_keys.FILE)
        else:
            files = safes.files_in(root, *_WRITTEN, "authority/authorities.pem")
            files[backup_key.FILE] = f"{secrets.backup_key}\n".encode()
    if proposal.restore:  # With it, each vote to end the halt checks the vault.
        write_point(data, proposal.restore.point)
    files |= {PUBLIC_FILE: proposal.text.encode(), AGREEMENT: encode(agreement)}
    if proposal.applied:
        files[signed_settings.FILE] = proposal.applied.content
    known = Safe(safes.files_in(data, signed_settings.FILE), data).applied
    if signed_settings.version_of(known) > signed_settings.version_of(proposal.applied):
        files |= Safe(files, data).with_applied(known).files  # This operator approves late.
    make_folder(data / "keys")
    safes.write_files(data, files)
    quorum.store_quorum(data, proposal.quorum)


def write_operator_safe(data: Path, person: Person) -> Path:
    """Write a file for the safe with the folder as it is now, and encrypt new secrets."""
    own = own_files(data)
    name, _ = own_key(data, own.file)
    seal_secrets(data)
    if not _has_key_inside(data) or not locked_public_key(read_text(_key_file(data))):
        person.warn(
            f"no passphrase protects the secrets in {data}. Keep your key there, and run "
            "`quorumbook keys passphrase` for it"
        )
    if advice := missing_prefix(own.file.backups, own):
        person.warn(advice)
    # A restore on a new machine finds the current key without `--as`.
    file = safes.write_safe(name, {**own.files, KEY: _key_file(data).read_bytes()}, person)
    if (mark := data / backup_key.CHANGED_MARK).exists():
        mark.unlink()
        person.warn(
            f"the new {data / backup_key.FILE} is not encrypted yet, so that you can copy it to "
            "the servers. When they have it, run `quorumbook safe write` again"
        )
    return file
