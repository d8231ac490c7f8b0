"""A release's file: the tar archive, and after its end one line with the operators' signatures."""

import tarfile
from collections.abc import Collection, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Annotated, ClassVar, Final, NamedTuple

import msgspec
from nacl.exceptions import CryptoError
from nacl.signing import SigningKey, VerifyKey

from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.releases.installing import commit_of, hash_of
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import DeploymentError

VALID_DAYS: Final = 14
_VALID_NS: Final = VALID_DAYS * 86_400 * 10**9
_CLOCK_ERROR_NS: Final = 300 * 10**9
_BYTES_MAX: Final = 512 << 20


class Statement(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """What operators sign: from this time on, this exchange runs this release."""

    NOUN: ClassVar[str] = "release"
    """It is part of the signed bytes, so a signature counts for nothing else."""

    cluster_id: str
    url: str
    release: str
    signed_ns: Annotated[int, msgspec.Meta(ge=0, lt=2**63 - 1)]

    @property
    def message(self) -> bytes:
        """The signed bytes."""
        return f"quorumbook {self.NOUN} 1\n".encode() + msgspec.json.encode(self)

    def require_exchange(self, file: ExchangeFile, cluster_id: str) -> None:
        """Raise DeploymentError if it is for another exchange."""
        if (self.cluster_id, self.url) != (cluster_id, file.url):
            raise DeploymentError(
                f"this {self.NOUN} is for another exchange: {self.url} ({self.cluster_id[:12]}), "
                f"not {file.url} ({cluster_id[:12]})"
            )

    def require_past(self, now_ns: int) -> None:
        """Raise DeploymentError if it is from the future, because it would block later ones."""
        if self.signed_ns > now_ns + _CLOCK_ERROR_NS:
            raise DeploymentError(f"this {self.NOUN} was signed in the future: check the clocks")

    def require_recent(self, now_ns: int) -> None:
        """Raise DeploymentError if it is from the future, or has expired."""
        self.require_past(now_ns)
        if self.signed_ns < now_ns - _VALID_NS:
            raise DeploymentError(
                f"this {self.NOUN} was signed over {VALID_DAYS} days ago: the operators must sign "
                "a new file"
            )


class SignedRelease(NamedTuple):
    """It is read once, so that nobody can change the file after the check."""

    archive: bytes
    statement: Statement
    signatures: dict[str, bytes]
    """By public key."""

    def signers(self, file: ExchangeFile, revoked: Collection[str] = ()) -> list[str]:
        """Return the names of the operators whose signatures are right."""
        return signers_of(self.statement.message, self.signatures, file, revoked)

    def write(self, path: Path) -> None:
        """Write or replace its file."""
        replace(path, self.archive + msgspec.json.encode((self.statement, self.signatures)) + b"\n")
        with suppress(OSError):  # A USB stick has no modes.
            path.chmod(0o644)


def signers_of(
    message: bytes, signatures: Mapping[str, bytes], file: ExchangeFile, revoked: Collection[str]
) -> list[str]:
    """Return the names of the operators in `file` who have signed a message with a valid key."""
    names = []
    for name, key in file.operators.items():
        if key in signatures and key not in revoked:
            with suppress(CryptoError):
                VerifyKey(bytes.fromhex(key)).verify(message, signatures[key])
                names.append(name)
    return names


def read_release(path: Path) -> SignedRelease:
    """Return a release whose archive is the one that it names. Raises DeploymentError, OSError."""
    with path.open("rb") as opened:
        body, end, line = opened.read(_BYTES_MAX).rpartition(b"\0")
    try:
        signed = msgspec.json.decode(line, type=tuple[Statement, dict[str, bytes]])
        release = SignedRelease(body + end, *signed)
        if hash_of(release.archive) != release.statement.release:
            raise DeploymentError(f"{path} was changed after it was signed")
        commit_of(release.archive)
    except ValueError, msgspec.DecodeError, tarfile.TarError:
        raise DeploymentError(
            f"{path} is incomplete, or is no file of `quorumbook release sign`"
        ) from None
    return release


def sign_release(
    path: Path, archive: bytes, file: ExchangeFile, cluster_id: str, key: SigningKey, now_ns: int
) -> SignedRelease:
    """Sign the operator's own `archive`, in a new file or in one that has the same."""
    public = bytes(key.verify_key).hex()
    if public not in file.operators.values():
        raise DeploymentError(f"[operators] does not have your public key, {public}")
    release = SignedRelease(archive, Statement(cluster_id, file.url, hash_of(archive), now_ns), {})
    if path.exists():
        release = read_release(path)
        release.statement.require_exchange(file, cluster_id)
        release.statement.require_recent(now_ns)
    if release.archive != archive:
        theirs, ours = commit_of(release.archive), commit_of(archive)
        raise DeploymentError(
            f"{path} names your commit, but has OTHER FILES. Tell the other operators"
            if theirs == ours
            else f"{path} names commit {theirs}, and your checkout has {ours}. Check out the "
            "agreed commit, or name a new file"
        )
    release.signatures[public] = key.sign(release.statement.message).signature
    release.write(path)
    return release
