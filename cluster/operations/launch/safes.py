"""The one encrypted file that each person keeps offline.

An operator's has that operator's folder. A server's has its keys.
Both have the public file and the agreement.
"""

import time
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.launch import signed_settings
from quorumbook.cluster.operations.launch.messages import Agreement, decode, encode
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.signed_settings import Settings, SignedSettings
from quorumbook.cluster.operations.launch.waiting import FixedTextError, RefusedError
from quorumbook.cluster.operations.public_file.exchange_file import (
    ExchangeFile,
    merged_text,
    parse_exchange,
)
from quorumbook.cluster.operations.releases import quorum as quorums
from quorumbook.cluster.runtime.local.deployment import BASE_PORT
from quorumbook.cluster.runtime.local.passphrases import lock, unlock
from quorumbook.cluster.runtime.local.secret_files import create, make_folder, replace
from quorumbook.config.sealed_files import read_unsealed
from quorumbook.node.confirmation import replica_keys
from quorumbook.node.membership.members_file import MEMBERS_FILE

PUBLIC_FILE: Final = "exchange.toml"
AGREEMENT: Final = "agreement.json"
AUTHORITIES: Final = "authority/authorities.pem"
LOGIN: Final = "history/address"
FINISHED: Final = "finished-change"
"""In an operator's folder: the serial number of the last change that has ended on all servers."""
FIRST_SETTINGS: Final = "first-settings.json"
MOVED_FROM: Final = "moved-from"
"""Only in the safes that a move makes for itself: the path of the folder of `up`."""


class Safe:
    """The files of a safe. All methods raise RefusedError."""

    def __init__(self, files: Mapping[str, bytes], origin: Path) -> None:
        self.files: Final = files
        self.origin: Final = origin

    def read(self, name: str) -> bytes:
        """Return a file that must be there."""
        if name not in self.files:
            raise FixedTextError(
                f"{self.origin} has no {name}. Operators and servers each need their own file, "
                "from `launch`, `approve` or `join`"
            )
        return self.files[name]

    @property
    def agreement(self) -> Agreement:
        """The last one that its owner has taken part in."""
        return decode(self.read(AGREEMENT), Agreement, self.origin)

    @property
    def file(self) -> ExchangeFile:
        """Its owner's copy of the public file."""
        return parse_exchange(self.read(PUBLIC_FILE).decode(), f"{self.origin}: {PUBLIC_FILE}")

    @property
    def quorum(self) -> quorums.Quorum:
        """The quorum that its owner had stored."""
        return quorums.parse_quorum(self.files.get(quorums.FILE, b"{}"), self.origin)

    @property
    def applied(self) -> SignedSettings | None:
        """The last change of the public file that its owner knows of."""
        content = self.files.get(signed_settings.FILE)
        return signed_settings.parse_signed(content) if content else None

    @property
    def settings(self) -> Settings:
        """What operators have last signed, whatever was edited in the public file since."""
        return (self.applied or self.agreement.proposal).settings

    @property
    def first_settings(self) -> Settings | None:
        """Those from before the first `apply`; None if an older release has dropped them."""
        if not (proposal := self.agreement.proposal).applied:
            return proposal.settings
        content = self.files.get(FIRST_SETTINGS)
        return decode(content, Settings, self.origin) if content else None

    @property
    def may_be_interrupted(self) -> bool:
        """Whether its agreement is a change whose end an operator has not seen."""
        proposal = self.agreement.proposal
        return bool(proposal.change) and self.files.get(FINISHED) != b"%d" % proposal.serial

    @property
    def authorities(self) -> bytes:
        """Those that an operator trusts, without the one that the last change has replaced."""
        proposal, own = self.agreement.proposal, self.read(AUTHORITIES)
        is_replaced = proposal.change and proposal.change.renews and proposal.authorities in own
        return proposal.authorities if is_replaced else own

    @property
    def replicas(self) -> bytes:
        """The keys that confirm its backups. Play money has none."""
        return self.read(replica_keys.FILE) if self.file.has_vault else b""

    @property
    def cluster_id(self) -> str:
        """The exchange's id. A restore keeps it."""
        return self.agreement.proposal.cluster_id

    def signers_of(self, signed: SignedSettings) -> list[str]:
        """Return which of today's operators have signed a change. Raises DeploymentError."""
        return signed.signers(self.file, self.cluster_id, self.quorum)

    def with_applied(self, signed: SignedSettings | None) -> Safe:
        """Return a copy that has a later change."""
        if signed is None:
            return self
        text = merged_text(self.read(PUBLIC_FILE).decode(), signed.settings.text)
        newer = {PUBLIC_FILE: text.encode(), signed_settings.FILE: signed.content}
        return Safe({**self.files, **newer}, self.origin)

    def require_quorum(self, proposed: Agreement) -> None:
        """Refuse a proposal that needs fewer signatures than the operators have voted for."""
        if not proposed.proposal.quorum.covers(self.quorum):
            raise FixedTextError(
                f"{self.origin} says that {self.quorum.size} operators must agree, and has "
                f"{len(self.quorum.revoked)} revoked keys. The proposal demands less. Whoever has "
                f"the outdated {quorums.FILE} must correct it: see `quorumbook safe --help`"
            )

    def require_exchange(self, proposed: Agreement) -> None:
        """Refuse the safe of another exchange."""
        own, other = self.agreement.proposal, proposed.proposal
        # The kind decides how many must sign.
        if (own.genesis, own.file.kind) != (other.genesis, other.file.kind):
            raise FixedTextError(f"{self.origin} belongs to another exchange")


def open_safe(path: Path, person: Person) -> Safe:
    """Return a safe's file, or the folder that `safe open` has made of one."""
    if path.is_dir():
        return Safe(unsealed_files_in(path, "**/*"), path)
    content = unlock(path.read_bytes(), person.passphrase(), str(path))
    return Safe(decode(content, dict[str, bytes], path), path)


def write_safe(owner: str, files: Mapping[str, bytes], person: Person) -> Path:
    """Write a new file. No earlier one is replaced: a restore may fail, and need it again."""
    content = lock(encode(files), person.passphrase())
    # USB sticks take no colon in a name, and IPv6 addresses have some.
    name = f"{owner.replace(':', '-')}-{time.strftime('%Y%m%d-%H%M%S', time.gmtime())}"
    while (file := person.safes / f"{name}.safe").exists():
        name += "_"
    create(file, content)
    person.tell(f"Move {file} into your safe. A restore needs it, and its passphrase.")
    return file


def files_in(folder: Path, *patterns: str) -> dict[str, bytes]:
    """Return the files that match, by their paths from the folder."""
    found = (file for pattern in patterns for file in folder.glob(pattern) if file.is_file())
    return {str(file.relative_to(folder)): file.read_bytes() for file in found}


def unsealed_files_in(folder: Path, *patterns: str) -> dict[str, bytes]:
    """Return the same, with the plain content of sealed files."""
    return {name: read_unsealed(folder / name) for name in files_in(folder, *patterns)}


def write_files(folder: Path, files: Mapping[str, bytes]) -> None:
    """Write files that only their owner can read. Raises RefusedError for a path that leaves."""
    for name, content in files.items():
        path = Path(name)
        if path.is_absolute() or ".." in path.parts:
            raise RefusedError(f"the file {name!r} would be outside {folder}")
        for parent in reversed(path.parents):
            make_folder(folder / parent)
        replace(folder / path, content)


def write_members(folder: Path, generated: Mapping[str, bytes]) -> None:
    """Give a folder the generated list of the nodes. A newer list of the same nodes stays."""
    file, content = folder / MEMBERS_FILE, generated.get(MEMBERS_FILE)
    if content is None:
        file.unlink(missing_ok=True)
    elif not file.exists() or _members_in(file.read_bytes()) != _members_in(content):
        write_files(folder, {BASE_PORT: generated[BASE_PORT], MEMBERS_FILE: content})


def _members_in(listed: bytes) -> bytes:
    return listed.partition(b"[[members]]")[2]


def with_authority(trusted: bytes, authority: bytes) -> bytes:
    """Return a file of certificate authorities with one more."""
    return trusted if authority in trusted else trusted + authority
