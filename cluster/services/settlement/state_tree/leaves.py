"""The tree's leaves, as a contract takes and hashes them.

What is hashed has 96 bytes for an account's leaf, at least 288 for a pool's, and 64 for an inner
node. So none of them can pass for another.
"""

from itertools import starmap
from struct import Struct
from typing import Final, NamedTuple

from quorumbook.cluster.services.settlement.ledger.pools import PRICE_SCALE
from quorumbook.cluster.services.settlement.state_tree.merkle import MerkleTree
from quorumbook.cluster.services.settlement.state_tree.state import State
from quorumbook.node.wallet.keccak import keccak

PAIRS_MAX: Final = 128
OPEN: Final = 2**16 - 1
"""In place of the price of a market that is not settled, and has no fallback price."""
FALLBACK_BASE: Final = 20_000
"""Any other open market has this plus its fallback price."""
_PAIR: Final = Struct(">Iq")
_WORD: Final = 32
_ACCOUNT_TAG: Final = (1).to_bytes(_WORD, "big")
_ZERO: Final = bytes(_WORD)
_POOL_TAG: Final = 2


class AccountLeaf(NamedTuple):
    """A part of an account: `u32 account`, then up to 128 times `u32 market, i64 amount`."""

    content: bytes

    def digest(self) -> bytes:
        """Return `keccak256(abi.encode(1, keccak256(content), 0))`."""
        return _account_digest(self.content)


class PoolLeaf(NamedTuple):
    """A pool, with each market's final price, or a higher number if that market is open."""

    locked: int  # micro-USDC
    resolve_by: int  # seconds
    markets: tuple[int, ...]
    prices: tuple[int, ...]

    @property
    def settled(self) -> list[int]:
        """Return the markets that have a final price."""
        priced = zip(self.markets, self.prices, strict=True)
        return [market for market, price in priced if price <= PRICE_SCALE]

    def digest(self) -> bytes:
        """Return `keccak256(abi.encode(2, locked, resolveBy, markets, prices))`."""
        markets_at = 5 * _WORD
        prices_at = markets_at + (1 + len(self.markets)) * _WORD
        words = (
            *(_POOL_TAG, self.locked, self.resolve_by, markets_at, prices_at),
            *(len(self.markets), *self.markets),
            *(len(self.prices), *self.prices),
        )
        return keccak(b"".join([word.to_bytes(_WORD, "big") for word in words]))


def account_leaves(state: State, account: int) -> list[AccountLeaf]:
    """Return an account's leaves, by ascending market. All but the last are full.

    The first begins with the cash, even if that is 0: a vault pays no account before it has
    loaded its cash.
    """
    head, pairs, size = account.to_bytes(4), _pairs(state, account), PAIRS_MAX * _PAIR.size
    return [AccountLeaf(head + pairs[start : start + size]) for start in range(0, len(pairs), size)]


def account_hash(state: State, account: int) -> bytes:
    """Return the root over an account's leaves."""
    if len(state.accounts[account]) <= PAIRS_MAX:  # A start hashes a million of these.
        return _account_digest(account.to_bytes(4) + _pairs(state, account))
    return MerkleTree.of([leaf.digest() for leaf in account_leaves(state, account)]).root


def _pairs(state: State, account: int) -> bytes:
    return b"".join(starmap(_PAIR.pack, sorted(state.accounts[account].items())))


def _account_digest(content: bytes) -> bytes:
    return keccak(_ACCOUNT_TAG + keccak(content) + _ZERO)


def pool_leaf(state: State, number: int) -> PoolLeaf:
    """Return a pool's leaf."""
    pool = state.pools[number]
    prices = tuple(_leaf_price(state, market) for market in pool.markets)
    return PoolLeaf(pool.locked, pool.resolve_by, pool.markets, prices)


def _leaf_price(state: State, market: int) -> int:
    if market in state.fallbacks:
        return FALLBACK_BASE + state.fallbacks[market]
    return state.prices.get(market, OPEN)
