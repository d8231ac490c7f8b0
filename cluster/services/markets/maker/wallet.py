"""The maker's wallet, and the key with which one process trades for it."""

from pathlib import Path
from typing import Final

from nacl.signing import SigningKey

from quorumbook.client import Client
from quorumbook.client.wallet import KeyRegistry, Wallet
from quorumbook.node.domain.rights import Rights

FOLDER: Final = "maker"
_KEY_DAYS: Final = 3_650
"""The key is only in the memory of its process, and the next process revokes it."""


def wallet_file(root: Path) -> Path:
    """Return where a cluster on this machine keeps its maker's wallet."""
    return root / FOLDER / "wallet.key"


def maker_address(root: Path) -> bytes | None:
    """Return the address that owns the maker's account, for a cluster on this machine."""
    file = wallet_file(root)
    return Wallet.load(file).address if file.exists() else None


class MakerKeys:
    """Gives each process a new key, and ends the keys of earlier ones.

    So two processes never trade at once, which would double the loss. Of two that start together,
    at least one sees the other's key.
    """

    def __init__(self, registry: KeyRegistry, wallet: Wallet, vault: tuple[int, bytes]) -> None:
        """Sign with `wallet`, for the exchange whose vault has this chain ID and address."""
        self._registry = registry
        self._wallet = wallet
        self._vault = vault
        self.key: Final = SigningKey.generate()

    async def register(self) -> None:
        """Let the new key trade. Raises NotRegisteredError or another ClientError."""
        await self._sign(bytes(self.key.verify_key), Rights.TRADE)

    async def revoke_others(self, client: Client) -> None:
        """Revoke other keys with the right to trade. The last process's orders stay in the books.

        Those of earlier ones are cancelled by a second revocation: a key with orders keeps one of
        the wallet's few places for keys.
        """
        with_orders = {one.key for one in await client.queries.open_orders()}
        for one in await client.queries.keys():
            trades = one.number in with_orders if one.revoked else one.rights == Rights.TRADE
            if trades and one.public_key != bytes(self.key.verify_key):
                await self._sign(one.public_key, Rights.REVOKED)

    async def _sign(self, public_key: bytes, rights: Rights) -> None:
        registration = await self._registry.prepare(
            self._wallet.address, public_key, rights, days=_KEY_DAYS, vault=self._vault
        )
        await self._registry.register(registration, self._wallet.sign(registration))
