"""A changed public file with the operators' signatures. It is checked like a release."""

import time
from typing import Annotated, ClassVar, Final

import msgspec
from nacl.signing import SigningKey

from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, parse_exchange
from quorumbook.cluster.operations.public_file.named_files import paths_in
from quorumbook.cluster.operations.releases.quorum import Quorum
from quorumbook.cluster.operations.releases.signing import Statement, signers_of
from quorumbook.cluster.releases.installing import hash_of
from quorumbook.cluster.runtime.output.failure import DeploymentError

FILE: Final = "settings.json"
TEXT_MAX: Final = 1 << 16
BYTES_MAX: Final = 6 << 20


class Settings(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A version of the public file. Machines take only its changeable settings."""

    text: Annotated[str, msgspec.Meta(max_length=TEXT_MAX)]
    files: dict[str, bytes]
    """The files that it names, by setting."""
    quorum: Quorum
    """For the machines that have no key with which to ask the nodes."""

    @property
    def file(self) -> ExchangeFile:
        """The public file, checked."""
        return parse_exchange(self.text, "the signed exchange.toml")

    @property
    def files_by_path(self) -> dict[str, bytes]:
        """The named files, by their paths in the public file."""
        return {path: self.files[name] for name, path in paths_in(self.file).items()}

    @property
    def hash(self) -> str:
        """What the statement names."""
        return hash_of(msgspec.json.encode(self, order="deterministic"))


class ChangeStatement(Statement, frozen=True, forbid_unknown_fields=True):
    """Its `release` is the hash of the settings."""

    NOUN: ClassVar[str] = "change"


class SignedSettings(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The time in its statement is its version. Methods raise DeploymentError."""

    statement: ChangeStatement
    settings: Settings
    signatures: dict[str, bytes] = {}
    """By public key."""

    @property
    def content(self) -> bytes:
        """The bytes of its file."""
        return msgspec.json.encode(self, order="deterministic")

    def with_signature(self, key: SigningKey) -> SignedSettings:
        """Return a copy that one more operator has signed."""
        own = {bytes(key.verify_key).hex(): key.sign(self.statement.message).signature}
        return msgspec.structs.replace(self, signatures=self.signatures | own)

    def signers(self, own: ExchangeFile, cluster_id: str, quorum: Quorum) -> list[str]:
        """Return who has signed, of the operators in the reader's own public file."""
        self.statement.require_exchange(own, cluster_id)
        self.statement.require_past(time.time_ns())
        if self.settings.hash != self.statement.release:
            raise DeploymentError("the settings were changed after they were signed")
        return signers_of(self.statement.message, self.signatures, own, quorum.revoked)

    def verify(self, own: ExchangeFile, cluster_id: str, quorum: Quorum, version: int) -> None:
        """Require a quorum's signatures, and a later version than the reader has.

        Unlike a release it does not expire, so a machine that was off for weeks catches up.
        """
        if len(signers := self.signers(own, cluster_id, quorum)) < quorum.needed(own):
            raise DeploymentError(
                f"{quorum.needed(own)} operators must sign a change, and this one is signed by "
                f"{' and '.join(signers) or 'none of them'}"
            )
        if self.statement.signed_ns <= version:
            raise DeploymentError("this change is older than the settings in use")


def version_of(signed: SignedSettings | None) -> int:
    """Return a change's version. The settings of the launch have version 0."""
    return signed.statement.signed_ns if signed else 0


def parse_signed(content: bytes) -> SignedSettings:
    """Return the content of a file, not yet verified. Raises DeploymentError."""
    try:
        return msgspec.json.decode(content, type=SignedSettings)
    except msgspec.DecodeError, UnicodeError, RecursionError:
        raise DeploymentError("the signed settings are damaged, or from a newer release") from None
