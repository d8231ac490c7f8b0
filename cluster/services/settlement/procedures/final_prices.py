"""Final prices for a frozen vault. It accepts no batches, so only these give it true results."""

from collections.abc import Callable, Mapping, Sequence
from typing import Final, NamedTuple

from msgspec.structs import replace

from quorumbook.cluster.runtime.chain.payload import write_prices
from quorumbook.cluster.runtime.chain.price_proposals import find_proposals, proposed_at
from quorumbook.cluster.runtime.chain.typed_data import prices_digest, prices_digest_v2
from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
from quorumbook.cluster.services.settlement.procedures.loading import Loader, last_tree
from quorumbook.cluster.services.settlement.procedures.multisig_message import (
    MessageFileError,
    MultisigMessage,
    quorum,
)
from quorumbook.cluster.services.settlement.published.batches import Show, show_nothing
from quorumbook.node.domain.terms import FIRST_PARLAY

_DAYS: Final = 14
_SECONDS_PER_DAY: Final = 86_400
PRICES_MAX: Final = 500
"""In one message. Proposing them, or making them final, needs under half of a transaction's gas."""


class Prices(MultisigMessage, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """A message with final prices, signed by a quorum of the current keys."""

    prices: tuple[tuple[int, int], ...]
    """Markets in ascending order, each with the price of YES in units of 0.0001 USDC."""
    deadline: int = 0
    """By when their delay must have ended, in seconds since 1970.

    Before revision 3, they must also be final by then. Version 1 of the vault has no deadline.
    """

    @property
    def payload(self) -> bytes:
        """Return the prices in the vault's format."""
        return write_prices(self.prices)

    @property
    def digest(self) -> bytes:
        """Return the 32 bytes to sign."""
        if not self.deadline:
            return prices_digest(self.domain, self.payload)
        return prices_digest_v2(self.domain, self.payload, self.deadline)


class ProposedPrice(NamedTuple):
    """A price of YES that anybody can make final from `ready_at` on, in seconds since 1970."""

    market: int
    price: int
    ready_at: int


def prepare(
    vault: VaultReader,
    known: Mapping[int, int],
    show: Show = show_nothing,
    derive: Callable[[set[int] | None], Mapping[int, int]] = lambda _: {},
) -> Prices:
    """Return the known prices that the vault lacks, for signing.

    `derive` gets the open parlays, or None if they cannot be listed, and adds prices.
    Raises MessageFileError if it lacks none.
    """
    in_tree: set[int] = set()  # The vault does not know these markets until they are loaded.
    if vault.contract.has_root:
        state = last_tree(vault, show).tree.state
        in_tree = state.pool_of.keys() - state.prices.keys()
    known = {**derive(_open_parlays(vault, in_tree)), **known}
    prices = sorted(known.items())
    told = vault.call_each("markets", (market for market, _ in prices))
    lacking = [
        (market, price)
        for (market, price), ((pool, _, _, settled),) in zip(prices, told, strict=True)
        if (pool or market in in_tree) and not settled
    ]
    if not lacking:
        raise MessageFileError(
            f"none of the {len(known)} markets with a price is open in the vault"
        )
    deadline = vault.now() + _DAYS * _SECONDS_PER_DAY if vault.contract.delays_prices else 0
    return Prices(vault.chain_id, vault.vault, tuple(lacking), deadline)


def _open_parlays(vault: VaultReader, in_tree: set[int]) -> set[int] | None:
    begun = in_tree
    if not vault.contract.has_root:
        try:
            events = vault.read_history(lambda chain: chain.events_since("PoolBegun", 0), 0)
        except ChainError:
            return None  # The other prices need no provider with old events.
        begun = {int.from_bytes(one.topics[1], "big") for one in events}
    parlays = [one for one in begun if one >= FIRST_PARLAY]
    told = vault.call_each("markets", parlays)
    return {one for one, ((*_, settled),) in zip(parlays, told, strict=True) if not settled}


def split(prices: Prices) -> list[Prices]:
    """Return the same prices as messages that each fit into a transaction."""
    return [
        replace(prices, prices=prices.prices[first : first + PRICES_MAX])
        for first in range(0, len(prices.prices), PRICES_MAX)
    ]


def overruled(vault: VaultReader, prices: Prices) -> dict[int, int]:
    """Return the markets that the vault has settled at another price, each with that price."""
    stored = vault.call_each("markets", (market for market, _ in prices.prices))
    return {
        market: final
        for (market, price), ((_, _, final, settled),) in zip(prices.prices, stored, strict=True)
        if settled and final != price
    }


def settle(
    own: VaultWallet, prices: Prices, signatures: Sequence[str], show: Show = show_nothing
) -> int:
    """Make signed prices final. Any account can send them; it only pays the gas.

    Since version 2, the vault accepts them as a proposal first. Then this returns when the same
    call can make them final, in seconds since 1970; otherwise 0.
    Raises MessageFileError, RefusedError, SenderBrokeError.
    """
    if (prices.chain_id, prices.vault) != (own.chain_id, own.vault):
        raise MessageFileError(f"these prices are for {prices.vault} on chain {prices.chain_id}")
    if own.call("frozenAt") == 0:
        raise MessageFileError("the vault is not frozen: it gets prices from batches")
    if not own.contract.delays_prices:
        together = quorum(own.web3, own.vault, prices.signed(signatures))
        own.transact("settlePrices", prices.payload, together)
        return 0
    time, is_void = proposed_at(own, prices.digest)
    if time and is_void:
        raise MessageFileError(
            "the guardian has vetoed these prices, or the keys have changed since they were "
            "proposed: prepare and sign a new file"
        )
    if time == 0:
        together = quorum(own.web3, own.vault, prices.signed(signatures))
        own.transact("proposePrices", prices.payload, prices.deadline, together)
        time, _ = proposed_at(own, prices.digest)
    ready_at: int = time + own.call("PRICES_DELAY")
    is_ready = own.now() >= ready_at
    # Older revisions need all pools of a list. An owner with only a wallet cannot prove those.
    if own.contract.has_root and (is_ready or not own.has_fallback_prices):
        Loader(own, show).load_pools(market for market, _ in prices.prices)
    if not is_ready:
        return ready_at
    own.transact("settlePrices", prices.payload, prices.deadline)
    return 0


def waiting_prices(vault: VaultReader) -> list[ProposedPrice]:
    """Return the proposed prices of open markets that can become final, oldest first.

    Raises ChainError.
    """
    return [
        ProposedPrice(market, price, proposal.ready_at)
        for proposal in reversed(find_proposals(vault))
        for market, price in proposal.prices
    ]
