"""What operators and machines send each other, and what operators sign."""

import re
from collections.abc import Collection, Mapping
from enum import IntEnum
from pathlib import Path
from typing import Annotated, Final, Literal

import msgspec
from blake3 import blake3
from msgspec import Meta, Struct
from nacl.exceptions import CryptoError
from nacl.public import SealedBox
from nacl.signing import SigningKey, VerifyKey

from quorumbook.cluster.operations.launch.signed_settings import Settings, SignedSettings
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.public_file.change_plans import (
    Change,
    Members,
    Name,
    Node,
    Part,
    Place,
    PublicKey,
    Serial,
)
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, parse_exchange
from quorumbook.cluster.operations.releases.quorum import Quorum
from quorumbook.cluster.runtime.local.deployment import (
    CLUSTER_ID_SIZE,
    GENESIS_CLUSTER_ID,
    PORTS_PER_NODE,
)
from quorumbook.cluster.services.backups.restore_point import RestorePoint

SIGNER: Final = "signer"
"""The name of the key with which a node's machine signs for the vault."""
_FINGERPRINT_BYTES: Final = 20
"""The first operator may search for two lists with one fingerprint. That takes 2**80 tries."""
Hex = Annotated[str, Meta(pattern=r"\A[0-9a-f]{32,128}\Z")]
_Url = Annotated[str, Meta(pattern=r"\A(https?://[A-Za-z0-9_.:/\[\]-]{1,300})?\Z")]
Purpose = Literal["approved", "checked", "published"]


class Restore(Struct, frozen=True, omit_defaults=True):
    """The backups that a restore reads."""

    store: Place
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
    """What `launch --add` of releases up to 0.7.0 has left in an agreement."""

    programs: dict[Name, list[Part]]
    new_servers: list[Name]
    changes_markets: bool


class Publication(Struct, frozen=True):
    """The public file after a change, for the servers that have taken no part in it."""

    cluster_id: str
    restore_number: int
    serial: Serial
    text: Annotated[str, Meta(max_length=1 << 16)]
    hosts: list[Name]
    """The servers that have taken part."""

    @property
    def statement(self) -> bytes:
        """What operators sign."""
        return b"quorumbook launch 1 published\n" + digest_of(self)


class Proposal(Struct, frozen=True):
    """What the first operator proposes. Each invitation has its hash.

    Each text needs a pattern and a length, because other people may get to see it.
    """

    id: Annotated[str, Meta(pattern=r"\A[0-9a-f-]{8,40}\Z")]
    first_operator: Name
    text: Annotated[str, Meta(max_length=1 << 16)]
    """The public file. `file` limits each of its values."""
    markets: dict[Place, bytes]
    """The markets file and the pictures of its series, by name."""
    genesis: bytes
    authorities: bytes
    store: Place
    """Where backups go."""
    backup_key: PublicKey
    backup_key_hash: bytes = b""
    """Of the part that reads, so that operators can decrypt what nodes write."""
    bucket_url: _Url = ""
    restore_number: int = 0
    """See `node.confirmation.restores`."""
    restore: Restore | None = None
    replaced: Name = ""
    """The host of a lost machine, if the exchange runs."""
    quorum: Quorum = Quorum()
    """Machines store it. They demand more signatures if their safe or the backups say so."""
    files: dict[str, bytes] = {}
    """The terms, block list and pictures, by setting. Empty if `applied` has them."""
    applied: SignedSettings | None = None
    """The last change that operators have applied. `text` has the same settings."""
    secrets_from_safe: bool = False
    """The leading operator lacks the shared secrets, so the new machine's safe must have them."""
    # The next fields are left out of the JSON if unset, so that older proposals keep their hashes.
    added: Addition | msgspec.UnsetType = msgspec.UNSET
    planned: Change | msgspec.UnsetType = msgspec.UNSET
    changed_members: Members | msgspec.UnsetType = msgspec.UNSET
    former_holders: dict[Name, list[Name]] | msgspec.UnsetType = msgspec.UNSET
    changed_at: Serial | msgspec.UnsetType = msgspec.UNSET

    def __post_init__(self) -> None:
        """Refuse a change that could pass for another procedure."""
        if self.change and (self.restore or not self.change.hosts):
            raise ValueError("a change needs servers that take part, and is no restore")

    @property
    def change(self) -> Change | None:
        """Its plan, if it changes the servers or the people of a running exchange."""
        return self.planned or None

    @property
    def members(self) -> Members | None:
        """The nodes, unless they have the numbers and ports with which the cluster was created."""
        return self.changed_members or None

    @property
    def holders(self) -> dict[str, list[str]]:
        """See `changes.holders`."""
        return self.former_holders or {}

    @property
    def serial(self) -> int:
        """When the last change of servers or people was proposed; 0 if there was none."""
        return self.changed_at or 0

    @property
    def nodes(self) -> list[Node]:
        """The nodes, in the order of the public file."""
        if self.members:
            return self.members.nodes
        file = self.file
        numbered = enumerate(file.hosts.nodes, 1)
        return [Node(n, host, file.base_port + PORTS_PER_NODE * n) for n, host in numbered]

    @property
    def only_hosts(self) -> list[str]:
        """The servers that take part while the exchange runs; none for a launch or a restore."""
        if self.change:
            return self.change.hosts
        return list(self.added.programs) if self.added else [*filter(None, [self.replaced])]

    @property
    def deciders(self) -> set[str]:
        """The operators' keys whose signatures count. Nobody approves their own admission."""
        newcomers = self.change.newcomers if self.change else ()
        keys = {key for name, key in self.file.operators.items() if name not in newcomers}
        return keys - self.quorum.revoked

    @property
    def signatures_needed(self) -> int:
        """How many of those. `Safe.require_exchange` keeps a leader from choosing the kind."""
        return self.quorum.needed(self.file)

    @property
    def publication(self) -> Publication:
        """What the other servers learn of it."""
        return Publication(
            self.cluster_id, self.restore_number, self.serial, self.text, self.only_hosts
        )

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
    def is_move(self) -> bool:
        """Whether it restores the whole log of an exchange from `up`, which needs no halt."""
        return self.restore is not None and not self.restore.point.is_halted

    @property
    def title(self) -> str:
        """Its name for people."""
        if self.change or self.added:
            return "the change"
        if self.replaced:
            return f"the replacement of {self.replaced}"
        if self.is_move:
            return "the move"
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
        if purpose == "published":
            return self.proposal.publication.statement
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
    further_peers: dict[str, bytes] = {}
    """The peer certificates of a server's other nodes, by their folders' names."""

    def peer_certificate_of(self, node: Path) -> bytes:
        """Return the certificate for a node's folder."""
        return self.further_peers.get(node.name, self.peer_certificate)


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
    handed: dict[str, bytes] = {}
    """In a change: the keys that this server hands over, sealed for each host that needs them."""
    rotation: str = ""
    """Its signer's signature of the letter's rotation."""
    has_switched: bool = False
    """Whether it uses the new certificates, and has stopped the programs whose wallets move."""


class Rotation(Struct, frozen=True):
    """All that the leader may choose of a rotation. The new signers are those of the agreement."""

    number: Serial
    deadline: Serial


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
    handed: dict[str, bytes] = {}
    """What other servers have sealed for this one, by their hosts."""
    rotation: Rotation | None = None


def encode(value: object) -> bytes:
    """Return the same JSON for equal values."""
    return msgspec.json.encode(value, order="deterministic")


def decode[T](content: bytes, kind: type[T], origin: object) -> T:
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


def unseal[T](sealed: bytes, kind: type[T], key: SigningKey) -> T:
    """Return what `seal` has encrypted. Raises RefusedError."""
    try:
        content = SealedBox(key.to_curve25519_private_key()).decrypt(sealed)
    except CryptoError:
        raise RefusedError("the secrets are not sealed for this machine") from None
    return decode(content, kind, "a sealed secret")
