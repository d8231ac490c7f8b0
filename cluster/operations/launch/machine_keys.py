"""The secret keys of a machine: new ones, those from its safe, and its file for the safe."""

import re
import socket
import tomllib
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.deploy.programs import SIGNER_SOCKET
from quorumbook.cluster.operations.launch import kept_secrets, local_settings, signed_settings
from quorumbook.cluster.operations.launch.key_lists import kinds_of
from quorumbook.cluster.operations.launch.machine import HOST, Machine
from quorumbook.cluster.operations.launch.messages import SIGNER, Agreement, decode
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.safes import (
    AGREEMENT,
    PUBLIC_FILE,
    Safe,
    files_in,
    write_safe,
)
from quorumbook.cluster.operations.launch.server_files import key_text
from quorumbook.cluster.operations.launch.settings import needs_of
from quorumbook.cluster.operations.launch.signed_settings import version_of
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.operations.machines.own_keys import (
    DATABASE_LOGIN,
    SERVER_KEY,
    new_secret,
    public_part,
)
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.operations.public_file.placement import is_address
from quorumbook.cluster.operations.releases import quorum
from quorumbook.cluster.runtime.local.deployment import read_key

WEB_KEYS: Final = frozenset({"web", SERVER_KEY, DATABASE_LOGIN})
"""All web machines have the same."""
PROGRAMS_WALLETS: Final = frozenset({"claimer-wallet", "maker-wallet", "payer-wallet"})
_RENEWED: Final = re.compile(r"(settler|stopper)-\d+")
"""These keys end with their machine, so no safe has them."""
_GAS: Final = re.compile(r"settler-\d+-wallet")


def choose_keys(
    host: str, needs: Needs, proposed: Agreement, safe: Safe | None, *, allows_new: bool
) -> dict[str, bytes]:
    """Return the keys that a machine brings along, by name. Raises RefusedError."""
    proposal = proposed.proposal
    kept = dict.fromkeys(kinds_of(needs, with_copies=bool(proposal.replaced)), b"")
    if safe is not None:
        check_safe(safe, proposed)
        names = set(kept)
        if (owner := safe.read(HOST).decode()) != host and proposal.replaced:
            names &= WEB_KEYS  # Its owner still runs, and uses its other keys.
            if not names:
                raise FixedTextError(
                    f"{safe.origin} is the file of {owner}, not of the invited host"
                )
        elif proposal.replaced and (lost := safe.agreement.machines[host].keys.keys() - names):
            raise FixedTextError(
                f"the proposal lacks the programs with these keys: {', '.join(sorted(lost))}. An "
                "operator who has taken part in adding them must lead"
            )
        kept |= {name: safe.files.get(file_in_safe(name), b"") for name in names}
    missing = [name for name in kept if not kept[name] and not _RENEWED.fullmatch(name)]
    if proposal.replaced and WEB_KEYS.intersection(missing):
        raise FixedTextError(
            "a web machine of a running exchange needs the old keys: give --safe the file of any "
            "web machine. `quorumbook safe write` makes one on a machine that runs. If there is "
            "none, restore the exchange: docs/on-call/restore.md"
        )
    if safe is None and not (proposal.is_new or allows_new):
        raise FixedTextError(
            "this invitation needs the lost machine's file: add --safe FILE. If there is none, "
            "add --new-keys"
        )
    if missing and safe and not allows_new:
        raise FixedTextError(
            f"{safe.origin} lacks these keys: {', '.join(missing)}. Use the file of the machine "
            "that ran these programs. If there is none, add --new-keys"
        )
    return {name: bytes.fromhex(text.decode()) or new_secret() for name, text in kept.items()}


def check_safe(safe: Safe, proposed: Agreement) -> None:
    """Raise RefusedError if a safe is another exchange's, or newer than a proposal."""
    if proposed.proposal.is_new:
        raise FixedTextError("this invitation is for a new exchange: leave --safe out")
    safe.require_exchange(proposed)
    safe.require_quorum(proposed)
    if version_of(proposed.proposal.applied) < version_of(safe.applied):
        raise FixedTextError(
            f"{safe.origin} has newer settings than the proposal. Tell the operators. Its "
            f"{signed_settings.FILE} belongs into their folders: see `quorumbook safe --help`"
        )


def warn_of_lost_wallets(safe: Safe, needs: Needs, person: Person) -> None:
    """Name the wallets in a safe that a restored machine will not have."""
    for name in sorted(PROGRAMS_WALLETS):
        if file_in_safe(name) in safe.files and name not in kinds_of(needs, with_copies=True):
            person.warn(
                f"this machine will not get {name}, which may hold money. Ask the operators if "
                f"their file is outdated, and KEEP {safe.origin}: the next one lacks that key"
            )


def file_in_safe(name: str) -> str:
    """Return a key's name in the safe. A restored node may have another number."""
    return f"keys/{_GAS.sub('settler-wallet', name)}.key"


def write_machine_safe(machine: Machine, person: Person) -> Path:
    """Write a file for the safe with the keys that are installed now."""
    files = {name: (machine.settings / name).read_bytes() for name in (PUBLIC_FILE, AGREEMENT)}
    agreement = decode(files[AGREEMENT], Agreement, machine.settings / AGREEMENT)
    # Programs can change the data folder, so only root's files say which keys there are.
    files[HOST] = (machine.settings / HOST).read_bytes()
    files |= files_in(machine.settings, quorum.FILE)
    files |= files_in(machine.reported, signed_settings.FILE)
    host = files[HOST].decode()
    needs = needs_of(agreement.proposal, agreement.vault)[host]
    places = {one.name: machine.data / one.file for one in needs.keys}
    approved = agreement.keys | agreement.machines[host].keys
    for name, kind in kinds_of(needs, with_copies=True).items():
        if not _RENEWED.fullmatch(name):
            secret = bytes(read_key(machine.signer_key if name == SIGNER else places[name]))
            files[file_in_safe(name)] = key_text(secret)
            if public_part(kind, secret) != approved[name]:
                person.warn(f"the key {name} has changed since `join`. Keep the older file too")
    files |= kept_secrets.files_for_safe(machine, needs, person)
    files |= local_settings.files_for_safe(machine, agreement.proposal, needs, person)
    # The file's name is shown, and the first operator could spell a fingerprint in a host's name.
    return write_safe(host if is_address(host) else socket.gethostname(), files, person)


def warn_of_other_signers(machine: Machine, person: Person) -> None:
    """Warn if a settler signs with a key that the file for the safe does not get."""
    for file in machine.data.glob("settler-*/settler.toml"):
        try:
            settings = tomllib.loads(file.read_text())
        except ValueError as error:
            person.warn(f"{file} cannot be read: {error}")
            continue
        if settings.get("next_signer") or settings.get("signer") != SIGNER_SOCKET:
            person.warn(
                f"{file} names another signer, and the safe gets only {machine.signer_key}. "
                "Finish the rotation as docs/operate/settlement.md says, and repeat this command"
            )


def require_no_other_signer(machine: Machine, keys: Mapping[str, bytes]) -> None:
    """Raise RefusedError if the installation would replace a signer's key."""
    file = machine.signer_key
    if SIGNER in keys and file.exists() and bytes(read_key(file)) != keys[SIGNER]:
        raise FixedTextError(f"{file} is another key, which a vault may need. Move its folder away")
