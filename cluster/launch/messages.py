"""What operators and machines send each other, and what operators sign."""

import re
from collections.abc import Collection, Mapping
from enum import IntEnum
from typing import Annotated, Final, Literal, TypeVar

import msgspec
from blake3 import blake3
from msgspec import Meta, Struct
from nacl.exceptions import CryptoError
from nacl.public import SealedBox
from nacl.signing import SigningKey, VerifyKey

from quorumbook.cluster.backups.restore_point import RestorePoint
from quorumbook.cluster.launch.signed_settings import Settings, SignedSettings
from quorumbook.cluster.launch.waiting import RefusedError
from quorumbook.cluster.local.deployment import CLUSTER_ID_SIZE, GENESIS_CLUSTER_ID
from quorumbook.cluster.public_file.exchange_file import ExchangeFile, parse_exchange
from quorumbook.cluster.releases.quorum import Quorum

_T = TypeVar("_T")
SIGNER: Final = "signer"
"""The name of the key with which a node's machine signs for the vault."""
_FINGERPRINT_BYTES: Final = 20
"""The first operator may search for two lists with one fingerprint. That takes 2**80 tries."""
Hex = Annotated[str, Meta(pattern=r"\A[0-9a-f]{32,128}\Z")]
PublicKey = Annotated[str, Meta(pattern=r"\A[0-9a-f]{64}\Z")]
_Name = Annotated[str, Meta(pattern=r"\A[A-Za-z0-9_.:-]{0,253}\Z")]
_Part = Annotated[str, Meta(pattern=r"\A[a-z-]{1,16}(@[0-9]{1,2})?\Z")]
_Path = Annotated[str, Meta(pattern=r"\A(?!.*\s\s)[^\x00-\x1f\x7f-\x9f]{1,300}\Z")]
_Url = Annotated[str, Meta(pattern=r"\A(https?://[A-Za-z0-9_.:/\[\]-]{1,300})?\Z")]
Purpose = Literal["approved", "checked"]


class Restore(Struct, frozen=True, omit_defaults=True):
    """The backups that a restore reads."""

    store: _Path
    replicas: bytes
    """replicas.txt of the lost exchange. Its keys must confirm the point."""
    point: RestorePoint
    to_index: int | None = None
    """If the operators go back further than to the last confirmed entry."""

    def __post_init__(self) -> None:
        """Limit the point's texts here: its own type also reads released files."""
        for name, value in msgspec.structs.asdict(self.point).items():
            if isinstance(value, str) and not re.fullmatch(r"[0-9a-f]{0,64}", value):
                raise ValueError(f"the point's {name} is not hexadecimal")


class Addition(Struct, frozen=True):
    """The programs that a running exchange adds. Each operator computes it again."""

    programs: dict[_Name, list[_Part]]
    """For each server that takes part. One without new programs only updates its settings."""
    new_servers: list[_Name]
    changes_markets: bool

    @property
    def parts(self) -> list[str]:
        """The new programs of all servers."""
        return sorted(part for parts in self.programs.values() for part in parts)


class Proposal(Struct, frozen=True):
    """What the first operator proposes. Each invitation has its hash.

    Each text needs a pattern and a length, because other people may get to see it.
    """

    id: Annotated[str, Meta(pattern=r"\A[0-9a-f-]{8,40}\Z")]
    first_operator: _Name
    text: Annotated[str, Meta(max_length=1 << 16)]
    """The public file. `file` limits each of its values."""
    markets: dict[_Path, bytes]
    """The markets file and the pictures of its series, by name."""
    genesis: bytes
    authorities: bytes
    store: _Path
    """Where backups go."""
    backup_key: PublicKey
    backup_key_hash: bytes = b""
    """Of the part that reads, so that operators can decrypt what nodes write."""
    bucket_url: _Url = ""
    restore_number: int = 0
    """See `node.confirmation.restores`."""
    restore: Restore | None = None
    replaced: _Name = ""
    """The one host that joins, if the exchange runs."""
    quorum: Quorum = Quorum()
    """Machines store it. They demand more signatures if their safe or the backups say so."""
    files: dict[str, bytes] = {}
    """The terms, block list and pictures, by setting. Empty if `applied` has them."""
    applied: SignedSettings | None = None
    """The last change that operators have applied. `text` has the same settings."""
    secrets_from_safe: bool = False
    """The leading operator lacks the shared secrets, so the new machine's safe must have them."""
    added: Addition | msgspec.UnsetType = msgspec.UNSET
    """Left out of the JSON if unset, so that proposals of earlier releases keep their hashes."""

    @property
    def addition(self) -> Addition | None:
        """The programs that it adds, if that is its purpose."""
        return None if self.added is msgspec.UNSET else self.added

    @property
    def only_hosts(self) -> list[str]:
        """The servers that take part while the exchange runs; none for a launch or a restore."""
        return list(self.addition.programs) if self.addition else [*filter(None, [self.replaced])]

    def __post_init__(self) -> None:
        """Refuse an addition that could pass for another procedure."""
        if self.addition and (self.replaced or self.restore or not self.addition.parts):
            raise ValueError("an addition must add programs, and do nothing else")

    @property
    def settings(self) -> Settings:
        """What machines begin with."""
        return (
            self.applied.settings if self.applied else Settings(self.text, self.files, self.quorum)
        )

    @property
    def file(self) -> ExchangeFile:
        """The public file, checked."""
        return parse_exchange(self.text, "the proposed exchange.toml")

    @property
    def cluster_id(self) -> str:
        """The id in the genesis."""
        return self.genesis[GENESIS_CLUSTER_ID:][:CLUSTER_ID_SIZE].hex()

    @property
    def is_new(self) -> bool:
        """Whether it launches a new exchange."""
        return self.restore is None and not self.only_hosts

    @property
    def title(self) -> str:
        """Its name for people."""
        if self.addition:
            return f"the addition of {', '.join(self.addition.parts)}"
        if self.replaced:
            return f"the replacement of {self.replaced}"
        return "the launch" if self.is_new else "the restore"


class MachineKeys(Struct, frozen=True):
    """The public keys of one machine."""

    identity: PublicKey
    """Signs its answers, and opens the secrets that are sealed for it."""
    keys: dict[str, str]


class Agreement(Struct, frozen=True):
    """What operators sign."""

    proposal: Proposal
    machines: dict[str, MachineKeys] = {}
    """By host; empty until all have answered."""
    vault: Annotated[str, Meta(pattern=r"\A(0x[0-9a-fA-F]{40})?\Z")] = ""
    vault_block: int = 0

    @property
    def fingerprint(self) -> str:
        """What people compare. It leaves out the vault, which is deployed after that."""
        return digest_of((self.proposal, self.machines))[:_FINGERPRINT_BYTES].hex("-", 2)

    @property
    def keys(self) -> dict[str, str]:
        """The public keys of all programs, by name."""
        found = (pair for one in self.machines.values() for pair in one.keys.items())
        return {name: public for name, public in found if name != SIGNER}

    @property
    def maker(self) -> bytes:
        """The address of the market maker's wallet; nothing if there is no maker."""
        return bytes.fromhex(self.keys.get("maker-wallet", "").removeprefix("0x"))

    @property
    def signers(self) -> dict[str, str]:
        """The addresses of the vault's signers, by host."""
        return {host: one.keys[SIGNER] for host, one in self.machines.items() if SIGNER in one.keys}

    def sign(self, purpose: Purpose, key: SigningKey) -> bytes:
        """Return an operator's signature."""
        return key.sign(self._statement(purpose)).signature

    def signed_by(
        self, purpose: Purpose, signatures: Mapping[str, bytes], operators: Collection[str]
    ) -> set[str]:
        """Return those of the operators' public keys that have a valid signature."""
        text = self._statement(purpose)
        return {one for one in operators if is_signed(text, signatures.get(one, b""), one)}

    def _statement(self, purpose: Purpose) -> bytes:
        return f"quorumbook launch 1 {purpose}\n".encode() + digest_of(self)


class Secrets(Struct, frozen=True):
    """The secrets that several machines share. Each gets only those that it needs."""

    passwords: dict[str, Hex] = {}
    """Of the database, by role."""
    bucket: dict[str, str] = {}
    """The AWS_ variables."""
    bucket_authorities: bytes = b""
    backup_key: str = ""
    old_backup_key: str = ""
    """Reads the backups from which a machine takes its data."""
    cluster_key: bytes = b""
    peer_certificate: bytes = b""
    client_certificate: bytes = b""
    spare_certificates: dict[str, list[str]] = {}


class Stage(IntEnum):
    """How far a machine is."""

    JOINED = 0
    INSTALLED = 1
    STARTED = 2


class Answer(Struct, frozen=True):
    """All that a machine or an operator has to say so far."""

    keys: dict[str, str] = {}
    stage: Stage = Stage.JOINED
    web_keys: dict[str, bytes] = {}
    """From the first web machine: its keys, sealed for each other one."""
    signatures: dict[Purpose, bytes] = {}


class Letter(Struct, frozen=True):
    """All that the first operator has to say to one machine or operator so far.

    It has no text for people: on their screens, that could pose as the fingerprint.
    """

    agreement: Agreement
    accepted: str = ""
    """The identity that has used this invitation."""
    signatures: dict[Purpose, dict[str, bytes]] = {}
    """By the operators' public keys."""
    secrets: bytes = b""
    web_keys: bytes = b""
    are_installed: bool = False
    is_done: bool = False


def encode(value: object) -> bytes:
    """Return the same JSON for equal values."""
    return msgspec.json.encode(value, order="deterministic")


def decode(content: bytes, kind: type[_T], origin: object) -> _T:
    """Return the value in some JSON. Raises RefusedError."""
    try:
        return msgspec.json.decode(content, type=kind)
    except (msgspec.DecodeError, UnicodeError) as error:
        raise RefusedError(f"{origin} cannot be read: {error}") from error


def digest_of(value: object) -> bytes:
    """Return the hash of a value."""
    return blake3(encode(value)).digest()


def public_of(key: SigningKey) -> str:
    """Return a public key as files have it."""
    return bytes(key.verify_key).hex()


def is_signed(content: bytes, signature: bytes, public: str) -> bool:
    """Return whether a signature is valid."""
    try:
        VerifyKey(bytes.fromhex(public)).verify(content, signature)
    except CryptoError:
        return False
    return True


def seal(value: object, public: str) -> bytes:
    """Encrypt a value for the holder of a key."""
    key = VerifyKey(bytes.fromhex(public)).to_curve25519_public_key()
    return SealedBox(key).encrypt(encode(value))


def unseal(sealed: bytes, kind: type[_T], key: SigningKey) -> _T:
    """Return what `seal` has encrypted. Raises RefusedError."""
    try:
        content = SealedBox(key.to_curve25519_private_key()).decrypt(sealed)
    except CryptoError:
        raise RefusedError("the secrets are not sealed for this machine") from None
    return decode(content, kind, "a sealed secret")
