"""Who signs for a replica: something that sees what it signs."""

from typing import NamedTuple, Protocol

from quorumbook.cluster.runtime.chain.vault_chain import Header


class SignerError(Exception):
    """The signer did not sign."""


class Vault(NamedTuple):
    """One vault on one chain."""

    chain_id: int
    address: bytes


class Signer(Protocol):
    """A signing key, wherever it is stored."""

    address: bytes

    async def sign(self, vault: Vault, header: Header, payload: bytes) -> bytes:
        """Return the 65 bytes of a signature; raises SignerError."""
