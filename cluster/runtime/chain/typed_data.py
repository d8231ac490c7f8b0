"""The digest that replicas sign (EIP-712), without web3: a layout that never changes."""

from collections.abc import Sequence
from typing import Final

from quorumbook.cluster.runtime.chain.vault_chain import Header
from quorumbook.node.wallet.keccak import keccak

_DOMAIN: Final = keccak(
    b"EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)"
)
_NAME: Final = keccak(b"Quorumbook Vault")
_VERSION: Final = keccak(b"1")
_BATCH: Final = keccak(
    b"Batch(uint64 sequence,uint64 logIndex,uint64 inboxCursor,bytes32 inboxHash,bytes32 previous,"
    b"bytes32 stateDigest,bytes32 liabilitiesRoot,bytes32 payloadHash)"
)

_PRICES: Final = keccak(b"Prices(bytes32 payloadHash)")
_ROTATION: Final = keccak(b"Rotation(uint64 number,uint8 threshold,bytes32 signersHash)")
_PRICES_V2: Final = keccak(b"Prices(bytes32 payloadHash,uint40 deadline)")
_ROTATION_V2: Final = keccak(
    b"Rotation(address proposer,uint64 number,uint8 threshold,bytes32 signersHash,uint40 deadline)"
)
_PART: Final = keccak(b"Part(bytes32 batch,bytes32 previous,bool isLast,bytes32 payloadHash)")
_MOVE: Final = keccak(b"Move(address successor,uint40 deadline)")
_MOVE_V3: Final = keccak(b"Move(address successor,uint64 number,uint40 deadline)")


def domain_separator(chain_id: int, vault: bytes) -> bytes:
    """Return what binds a signature to one vault on one chain."""
    return keccak(_DOMAIN + _NAME + _VERSION + _word(chain_id) + vault.rjust(32, b"\0"))


def batch_digest(domain: bytes, header: Header, payload: bytes) -> bytes:
    """Return the 32 bytes that a replica signs."""
    return digest_by_hash(domain, header, keccak(payload))


def digest_by_hash(domain: bytes, header: Header, payload_hash: bytes) -> bytes:
    """Return the same for who knows only the payload's hash."""
    content = (
        _BATCH,
        _word(header.sequence),
        _word(header.log_index),
        _word(header.inbox_cursor),
        header.inbox_hash,
        header.previous,
        header.state_digest,
        header.liabilities_root,
        payload_hash,
    )
    return keccak(b"\x19\x01" + domain + keccak(b"".join(content)))


def rotation_digest(domain: bytes, number: int, threshold: int, signers: Sequence[bytes]) -> bytes:
    """Return what keys in force sign to propose others, which are in ascending order."""
    listed = keccak(b"".join(one.rjust(32, b"\0") for one in signers))
    content = keccak(_ROTATION + _word(number) + _word(threshold) + listed)
    return keccak(b"\x19\x01" + domain + content)


def prices_digest(domain: bytes, prices: bytes) -> bytes:
    """Return what keys in force sign to make prices final after a freeze."""
    return keccak(b"\x19\x01" + domain + keccak(_PRICES + keccak(prices)))


def rotation_digest_v2(
    domain: bytes,
    proposer: bytes,
    number: int,
    threshold: int,
    signers: Sequence[bytes],
    deadline: int,
) -> bytes:
    """Return the same for version 2 of the vault, which signers give a deadline."""
    listed = keccak(b"".join(one.rjust(32, b"\0") for one in signers))
    named = proposer.rjust(32, b"\0") + _word(number) + _word(threshold)
    return _digest(domain, _ROTATION_V2 + named + listed + _word(deadline))


def prices_digest_v2(domain: bytes, prices: bytes, deadline: int) -> bytes:
    """Return the same for version 2 of the vault, which signers give a deadline."""
    return _digest(domain, _PRICES_V2 + keccak(prices) + _word(deadline))


def part_digest(
    domain: bytes, batch: bytes, previous: bytes, payload: bytes, *, is_last: bool
) -> bytes:
    """Return what keys in force sign to have a batch settle in parts.

    `previous` is the digest of the last batch or part.
    """
    return _digest(domain, _PART + batch + previous + _word(is_last) + keccak(payload))


def after_all_parts(batch: bytes) -> bytes:
    """Return the vault's last digest once all parts of a batch have settled, and not itself."""
    return keccak(batch)


def move_digest(domain: bytes, successor: bytes, deadline: int) -> bytes:
    """Return what keys in force sign to announce that balances move to another vault."""
    return _digest(domain, _MOVE + successor.rjust(32, b"\0") + _word(deadline))


def move_digest_v3(domain: bytes, successor: bytes, number: int, deadline: int) -> bytes:
    """Return the same for version 3 of the vault, which counts the announcements."""
    return _digest(domain, _MOVE_V3 + successor.rjust(32, b"\0") + _word(number) + _word(deadline))


def entry_hash(
    previous: bytes, index: int, kind: int, account: int, owner: bytes, value: bytes
) -> bytes:
    """Return the hash of an entry of the inbox and of all before it."""
    owner = owner.rjust(32, b"\0")
    return keccak(previous + _word(index) + _word(kind) + _word(account) + owner + value)


def _digest(domain: bytes, content: bytes) -> bytes:
    return keccak(b"\x19\x01" + domain + keccak(content))


def _word(number: int) -> bytes:
    return number.to_bytes(32, "big")
