"""Makes the results final that a frozen vault's signers have proposed. Every way out does this."""

from collections.abc import Callable, Collection, Iterable, Sequence
from typing import Final

from quorumbook.cluster.runtime.chain.price_proposals import Proposal, find_proposals
from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
from quorumbook.cluster.services.settlement.published.batches import Show
from quorumbook.contracts.json_rpc import NodeError


class SignedResults:
    """The proposals for some open markets, which one command reads once.

    If they cannot be read, the command still pays what needs no result, and then calls `finish`.
    """

    def __init__(self, vault: VaultReader, markets: Collection[int]) -> None:
        self._markets: Final = frozenset(markets)
        self._proposals: list[Proposal] = []
        self.failure = ""
        """Why they could not be read. No open market may be settled otherwise then."""
        try:
            if markets:
                self._proposals = find_proposals(vault, self._markets)
        except (ChainError, NodeError) as error:
            self.failure = f"open markets stay open, because a price may wait for them: {error}"
        self.now: Final = vault.now()
        """The chain's time after they were read."""
        self.ready: Final = [
            proposal for proposal in self._proposals if proposal.ready_at <= self.now
        ]
        """Those whose delay is over, the newest first: it may correct an older one."""

    def make_final(
        self, own: VaultWallet, load_pools: Callable[[Iterable[int]], None], note: Show
    ) -> None:
        """Send the proposals that are ready. `note` gets the reasons why the vault refuses any."""
        for proposal in self.ready:
            named = {market for market, _ in proposal.prices}
            # Older vaults take a list only if they know all its markets.
            load_pools(sorted(named & self._markets if own.has_fallback_prices else named))
            try:
                own.transact("settlePrices", proposal.payload, proposal.deadline)
            except RefusedError as error:
                note(f"the vault refuses the signed price of market {min(named)}: {error.name}")
                if error.name == "KeysChanging":  # Any other reason lasts.
                    continue
            self._proposals.remove(proposal)

    def ready_at(self, markets: Sequence[int]) -> int:
        """Return when the first price that waits for one of `markets` can be final; 0 for none."""
        times = (
            proposal.ready_at
            for proposal in self._proposals
            if any(market in markets for market, _ in proposal.prices)
        )
        return min(times, default=0)

    def finish(self) -> None:
        """Raise ChainError if the proposals could not be read."""
        if self.failure:
            raise ChainError(self.failure)
