"""What an owner signs about a key (EIP-712): a layout that never changes.

The same bytes stand in a REGISTER message and in the log's KEY_REGISTER, at the same offsets.
"""

from collections.abc import Iterable
from struct import Struct
from typing import Any, Final, NamedTuple

from quorumbook.node.domain.commands import REGISTER_OWNER, REGISTER_SIGNATURE, REGISTER_SIZE
from quorumbook.node.domain.identifiers import ADDRESS_SIZE
from quorumbook.node.domain.rights import Rights
from quorumbook.node.wallet.keccak import keccak
from quorumbook.node.wallet.signature import SIGNATURE_SIZE, SignatureError, signer

NAME: Final = "Quorumbook"
VERSION: Final = "1"
NO_VAULT: Final = bytes(20)
_DOMAIN: Final = (("name", "string"), ("version", "string"), ("salt", "bytes32"))
_VAULT_DOMAIN: Final = (
    *_DOMAIN[:2],
    ("chainId", "uint256"),
    ("verifyingContract", "address"),
    _DOMAIN[2],
)
_SESSION_KEY: Final = (
    ("owner", "address"),
    ("account", "uint32"),
    ("key", "bytes32"),
    ("rights", "string"),
    ("expiry", "uint64"),
    ("nonce", "uint64"),
)
_SAID: Final = Struct("<20si32sqqiiq20s4x16s")
_JAVASCRIPT_MOST: Final = 2**53 - 1
_NAMES: Final = {right.value: right.name.lower() for right in Rights}


class SigningDomain(NamedTuple):
    """The domain of a signature: a cluster, and the vault with its money, if there is one."""

    cluster_id: bytes
    chain_id: int = 0
    vault: bytes = NO_VAULT


class Registration(NamedTuple):
    """An owner's registration of a session key."""

    domain: SigningDomain
    owner: bytes
    """The address that owns the account, and signs."""
    public_key: bytes
    rights: int
    expiry_ns: int
    """The log timestamp at which the key expires."""
    nonce: int
    """Above that of everything the owner has signed for this venue before."""
    account: int = 0
    """The subaccount that the key is restricted to; 0 for the owner's own account."""

    def said(self) -> bytes:
        """Return the fields of a REGISTER, from the owner up to the signature."""
        rights = (self.rights, 0)
        return _SAID.pack(
            self.owner,
            self.account,
            self.public_key,
            self.expiry_ns,
            self.nonce,
            *rights,
            self.domain.chain_id,
            self.domain.vault,
            self.domain.cluster_id,
        )

    def typed_data(self) -> dict[str, Any]:
        """Return the argument of a wallet's `eth_signTypedData_v4`, which shows it to its owner.

        Numbers that may exceed 2^53 are decimal text: JavaScript would round them, and sign other
        ones.
        """
        message = {
            "owner": hex_text(self.owner),
            "account": self.account,
            "key": hex_text(self.public_key),
            "rights": right_name(self.rights),
            "expiry": str(self.expiry_ns),
            "nonce": str(self.nonce),
        }
        return typed_data_of(self.domain, "SessionKey", _SESSION_KEY, message)

    def digest(self) -> bytes:
        """Return the 32 bytes that the owner's key signs."""
        content = (
            type_hash("SessionKey", _SESSION_KEY),
            self.owner.rjust(32, b"\0"),
            word(self.account),
            self.public_key,
            keccak(right_name(self.rights).encode()),
            word(self.expiry_ns),
            word(self.nonce),
        )
        return digest_of(self.domain, content)


def typed_data_of(
    own: SigningDomain, name: str, fields: tuple[tuple[str, str], ...], message: dict[str, Any]
) -> dict[str, Any]:
    """Return a message of the type with this name and these fields, as wallets take it."""
    domain: dict[str, Any] = {"name": NAME, "version": VERSION}
    if own.chain_id:
        domain |= {"chainId": _exact(own.chain_id), "verifyingContract": hex_text(own.vault)}
    domain["salt"] = hex_text(own.cluster_id.ljust(32, b"\0"))
    return {
        "types": {
            "EIP712Domain": _listed(_VAULT_DOMAIN if own.chain_id else _DOMAIN),
            name: _listed(fields),
        },
        "primaryType": name,
        "domain": domain,
        "message": message,
    }


def digest_of(domain: SigningDomain, words: Iterable[bytes]) -> bytes:
    """Return what a wallet signs for a message: its type's hash, then its encoded fields."""
    return keccak(b"\x19\x01" + separator(domain) + keccak(b"".join(words)))


def separator(domain: SigningDomain) -> bytes:
    """Return the domain separator, which binds a signature to a cluster and its vault."""
    has_vault = domain.chain_id != 0
    parts = [
        type_hash("EIP712Domain", _VAULT_DOMAIN if has_vault else _DOMAIN),
        keccak(NAME.encode()),
        keccak(VERSION.encode()),
    ]
    if has_vault:
        parts += [word(domain.chain_id), domain.vault.rjust(32, b"\0")]
    parts.append(domain.cluster_id.ljust(32, b"\0"))
    return keccak(b"".join(parts))


def read_registration(frame: bytes) -> Registration:
    """Return the registration in a REGISTER or a KEY_REGISTER."""
    fields = _SAID.unpack_from(frame, REGISTER_OWNER)
    owner, account, public_key, expiry_ns, nonce, rights, _, chain_id, vault, cluster_id = fields
    domain = SigningDomain(cluster_id, chain_id, vault)
    return Registration(domain, owner, public_key, rights, expiry_ns, nonce, account)


def is_signed_by_owner(frame: bytes) -> bool:
    """Return whether the owner in a REGISTER or a KEY_REGISTER has signed it."""
    assert len(frame) == REGISTER_SIZE
    return has_signature(frame, read_registration(frame).digest())


def has_signature(frame: bytes, digest: bytes) -> bool:
    """Return whether the signature in a frame is that of the frame's owner, for a digest."""
    owner = frame[REGISTER_OWNER : REGISTER_OWNER + ADDRESS_SIZE]
    signature = frame[REGISTER_SIGNATURE : REGISTER_SIGNATURE + SIGNATURE_SIZE]
    try:
        return signer(digest, signature) == owner
    except SignatureError:
        return False


def type_hash(name: str, fields: tuple[tuple[str, str], ...]) -> bytes:
    """Return the hash of an EIP-712 type."""
    said = ",".join(f"{kind} {field}" for field, kind in fields)
    return keccak(f"{name}({said})".encode())


def _listed(fields: tuple[tuple[str, str], ...]) -> list[dict[str, str]]:
    return [{"name": field, "type": kind} for field, kind in fields]


def right_name(rights: int) -> str:
    """Return the name of a right for people to read; for an unknown one, the number."""
    return _NAMES.get(rights, str(rights))


def _exact(chain_id: int) -> int | str:
    """Return a chain's id as programs compare it.

    That is a number, or text if JavaScript cannot represent the number.
    """
    return chain_id if chain_id <= _JAVASCRIPT_MOST else str(chain_id)


def word(number: int) -> bytes:
    """Return 32 bytes. A negative number was never signed, and is encoded as it would be read."""
    return (number & 0xFFFFFFFFFFFFFFFF).to_bytes(32, "big")


def hex_text(value: bytes) -> str:
    """Return bytes as wallets write them."""
    return "0x" + value.hex()
