"""An operator's folder: the nodes' addresses, the public file, and the last agreement."""

from collections.abc import Mapping
from pathlib import Path
from tomllib import TOMLDecodeError
from typing import Final

import tomlkit
from nacl.signing import SigningKey

from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.launch import invitations, safes, signed_settings
from quorumbook.cluster.operations.launch.changes import rotating, unfinished
from quorumbook.cluster.operations.launch.changes.plan_text import BOTH_AUTHORITIES
from quorumbook.cluster.operations.launch.changes.stores import key_of, missing_prefix
from quorumbook.cluster.operations.launch.key_lists import OLD_KEYS
from quorumbook.cluster.operations.launch.messages import (
    Agreement,
    Proposal,
    Secrets,
    encode,
    public_of,
)
from quorumbook.cluster.operations.launch.people import Operator, Person
from quorumbook.cluster.operations.launch.safes import (
    AGREEMENT,
    AUTHORITIES,
    LOGIN,
    PUBLIC_FILE,
    Safe,
)
from quorumbook.cluster.operations.launch.settings import (
    cluster_files,
    member_files,
    needs_of,
    node_files,
    replicas_of,
    require_approved,
)
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines import database_roles
from quorumbook.cluster.operations.machines.plan import login_of
from quorumbook.cluster.operations.machines.roles import roles_text
from quorumbook.cluster.operations.public_file.exchange_file import (
    WINDOW,
    ExchangeFile,
    parse_exchange,
    read_exchange,
    usual_window,
)
from quorumbook.cluster.operations.releases import quorum
from quorumbook.cluster.operations.releases.installed import own_release
from quorumbook.cluster.runtime.local.deployment import (
    BASE_PORT,
    ensure_key,
    holds_cluster,
    read_key,
)
from quorumbook.cluster.runtime.local.own_key import chosen_file
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.output.console import CURRENCY_FILE
from quorumbook.cluster.runtime.venue.clients import OPERATOR
from quorumbook.cluster.services.backups import backup_key
from quorumbook.cluster.services.backups.restore_point import write_point
from quorumbook.cluster.services.settlement.signers import key_signers
from quorumbook.config.locked_files import locked_public_key
from quorumbook.config.sealed_files import read_unsealed, seal
from quorumbook.config.text_files import parse_toml, read_text
from quorumbook.node.confirmation import replica_keys
from quorumbook.node.membership.members_file import MEMBERS_FILE

KEY: Final = "operator.key"
PROGRESS: Final = "launch.json"
"""How far the last `launch` has come. It contains the secrets of the invitations."""
GAS_KEY: Final = "gas.key"
_WRITTEN: Final = (
    "node-*/**/*",
    LOGIN,
    "roles.toml",
    replica_keys.FILE,
    MEMBERS_FILE,
    BASE_PORT,
    CURRENCY_FILE,
)
_KEPT: Final = (
    *(*_WRITTEN, "*.key", "*.toml", "keys/*", "authority/*", "restored.json", AGREEMENT),
    *("backups-*/*", unfinished.FILE, rotating.FILE, safes.FINISHED),
)
_SHARED: Final = (
    "authority/authority.pem",
    "authority/next.pem",
    "authority/*.key",
    "authority/*.json",
)
"""Only the operator who has made them has these secrets."""
_SECRETS: Final = (*_SHARED, "*backup*.key", "backups-*/*.key", GAS_KEY, LOGIN, PROGRESS)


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
            f"there is no {own}: name your folder with --data or QUORUMBOOK_DATA. A restore "
            "needs --safe FILE"
        )
    key = read_key(own)
    for name, public in file.operators.items():
        if public == public_of(key):
            return name, key
    raise RefusedError(f"[operators] does not have your public key, {public_of(key)}")


def completed_text(path: Path, data: Path) -> str:
    """Return a public file. One for play money may leave out its release, operator and window."""
    text, lines = read_text(path), []
    try:
        given = parse_toml(text)
    except TOMLDecodeError:  # `parse_exchange` explains it.
        return text
    if given.get("kind") == Kind.PLAY and "release" not in given and own_release():
        lines.append(f'release = "{own_release()}"')
    if given.get("kind") == Kind.PLAY and "operators" not in given:
        lines.append(f'operators = {{ founder = "{public_of(ensure_key(_key_file(data)))}" }}')
    completed = "\n".join([*lines, text])
    file = parse_exchange(completed, str(path), added_lines=len(lines))
    if WINDOW in file.limits:
        return completed
    saved = read_exchange(data / PUBLIC_FILE) if (data / PUBLIC_FILE).exists() else None
    if not (window := usual_window(file.kind, saved)):
        return completed
    document = tomlkit.parse(completed)
    document.setdefault("limits", {}).update(window)
    return tomlkit.dumps(document)


def require_no_exchange(data: Path) -> None:
    """Raise RefusedError if a launch or a restore would replace the files of an exchange."""
    if holds_cluster(data):
        raise RefusedError(f"{data} has an exchange already: name a new folder with --data")


def keep_first_settings(data: Path, old: Safe | None) -> None:
    """Save what the next agreement will lack, so that `apply` can recognize the launch's file."""
    if old is not None and (settings := old.first_settings):
        replace(data / safes.FIRST_SETTINGS, encode(settings))


def gas_key(data: Path) -> bytes:
    """Return the key of a wallet that holds only gas, so that nobody exports their own wallet's."""
    if not (file := data / GAS_KEY).exists():
        key_signers.make_key(file)
        seal_secrets(data)
    return key_signers.read_key(file)


def folder_of_old_backups(data: Path, store: str) -> Path:
    """Return the folder with the keys of backups that a change has ended."""
    return data / f"backups-{store.rpartition('/')[2]}"


def retire_secrets(data: Path, proposal: Proposal) -> bool:
    """Return whether an approved change has other shared secrets, and if so delete the old ones.

    The old backup key stays, with the replicas' keys that confirm its backups.
    """
    own = own_files(data)
    if key_of(own).public.hex() == proposal.backup_key:
        return False
    folder = folder_of_old_backups(data, own.agreement.proposal.store)
    if not (folder / backup_key.FILE).exists():
        safes.write_files(folder, {replica_keys.FILE: own.replicas})
        write_secret(data, folder / backup_key.FILE, own.read(backup_key.FILE))
    replace(data / AUTHORITIES, safes.with_authority(own.read(AUTHORITIES), proposal.authorities))
    for file in [file for pattern in _SHARED for file in data.glob(pattern)]:
        file.unlink()
    return True


def adopt_secrets(data: Path, proposal: Proposal, files: Mapping[str, bytes]) -> None:
    """Give the leader's folder the secrets that it has made for an approved change."""
    if files and retire_secrets(data, proposal):
        # The backup key comes last, because it shows that this step is done.
        for name in sorted(files.keys() - {AUTHORITIES}, key=lambda one: one == backup_key.FILE):
            write_secret(data, data / name, files[name])


def offer_authorities(data: Path, proposal: Proposal) -> None:
    """Write the file with which bots trust the nodes before and after a change."""
    if proposal.change and proposal.change.renews and (data / AUTHORITIES).exists():
        both = safes.with_authority((data / AUTHORITIES).read_bytes(), proposal.authorities)
        replace(data / BOTH_AUTHORITIES, both)


def end_change(data: Path, agreement: Agreement) -> None:
    """Keep only the authority and the nodes of a finished change, unless another has followed."""
    if agreement.proposal.change and own_files(data).agreement == agreement:
        replace(data / AUTHORITIES, agreement.proposal.authorities)
        safes.write_members(data, member_files(agreement.proposal))
        replace(data / safes.FINISHED, b"%d" % agreement.proposal.serial)


def end_previous_change(data: Path, proposal: Proposal) -> None:
    """Do that for an operator whose command was stopped early, before another proposal follows."""
    own = own_files(data)
    if AGREEMENT not in own.files or (proposal.change and proposal.change.resumes):
        return
    if own.may_be_interrupted and own.agreement.proposal != proposal:
        end_change(data, own.agreement)


def _public_keys(agreement: Agreement) -> dict[str, bytes]:
    keys = (key for needs in needs_of(agreement.proposal).values() for key in needs.keys)
    replicas = {replica_keys.FILE: content} if (content := replicas_of(agreement)) else {}
    return {"roles.toml": roles_text(keys, agreement.keys), **replicas}


def _files_of_change(data: Path, proposal: Proposal, login: bytes, key: bytes) -> dict[str, bytes]:
    """Return what a change gives an operator who has a folder."""
    before, hosts, files = own_files(data).agreement.proposal, proposal.file.hosts, {}
    has_new_key = retire_secrets(data, proposal)
    has_moved = before.file.hosts.databases != hosts.databases
    if has_moved or before.backup_key != proposal.backup_key:
        files[LOGIN] = login
    if not proposal.change:  # A replacement, after a change that has ended without this operator.
        files[AUTHORITIES] = proposal.authorities
    if not proposal.change or not proposal.change.old_node:  # Otherwise that node may still lead.
        safes.write_members(data, member_files(proposal))
    return files | ({backup_key.FILE: key} if has_new_key else {})


def write_folder(data: Path, agreement: Agreement, secrets: Secrets) -> None:
    """Write what commands need to reach the exchange, and what its restore needs."""
    proposal, key = agreement.proposal, f"{secrets.backup_key}\n".encode()
    require_approved(proposal, secrets)
    role = database_roles.OPERATOR
    login = f"{login_of(proposal.file, role).address(secrets.passwords)}\n".encode()
    files = _public_keys(agreement)
    if not proposal.only_hosts or not (data / AGREEMENT).exists():
        files |= {**cluster_files(proposal), LOGIN: login, backup_key.FILE: key}
        for node in proposal.nodes:
            files |= node_files(proposal, node.number)
            files[f"node-{node.number}/tls/authorities.pem"] = proposal.authorities
    elif proposal.change or proposal.serial != own_files(data).agreement.proposal.serial:
        files |= _files_of_change(data, proposal, login, key)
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
    # An operator who approves late may know of later votes.
    stored = quorum.stored_quorum(data) if proposal.only_hosts else quorum.Quorum()
    quorum.store_quorum(data, stored.combined(proposal.quorum))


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
