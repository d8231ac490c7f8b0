"""Whether the chain and the venue say the same of every account, once all is settled."""

import asyncio
from dataclasses import dataclass
from typing import Any

from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.services.settlement.bound_vault import settler_file
from quorumbook.cluster.services.settlement.ledger.history import settled_ledger
from quorumbook.cluster.services.settlement.reconciling import (
    Difference,
    audited,
    reconcile_vault,
    reconcile_venue,
)
from quorumbook.config import load_settler


@dataclass(frozen=True, slots=True)
class Settlement:
    """The result of a comparison: the totals, and all differences."""

    batches: int
    accounts: int
    markets: int
    held: int
    """What the vault owes to the accounts, free and locked, in micro-USDC."""
    differences: list[Difference]

    def as_dict(self) -> dict[str, Any]:
        """Return the same as JSON types."""
        return {
            "batches": self.batches,
            "accounts": self.accounts,
            "markets": self.markets,
            "held": self.held,
            "differences": [one._asdict() for one in self.differences],
        }


def compare_accounts(deployment: Deployment) -> Settlement:
    """Compare the vault, its batches and the venue, as `quorumbook settlement reconcile` does."""
    return asyncio.run(_compare(deployment))


async def _compare(deployment: Deployment) -> Settlement:
    from quorumbook.cluster.services.settlement.settler.running import opened

    async with opened(load_settler(settler_file(deployment.root))) as (chain, exchange):
        if (await chain.terms()).contract.has_root:
            audit = await audited(chain)
            state, funds = audit.state, audit.funds
            assert state is not None
            assert funds is not None
            return Settlement(
                batches=audit.checked,
                accounts=len(state.accounts),
                markets=len(state.pool_of),
                held=funds.owed - funds.pending,
                differences=await reconcile_venue(chain, exchange),
            )
        differences = await reconcile_vault(chain) + await reconcile_venue(chain, exchange)
        ledger = await settled_ledger(chain)
    return Settlement(
        batches=ledger.sequence,
        accounts=len(ledger.owners),
        markets=len(ledger.pools.markets),
        held=ledger.totals.cash + ledger.totals.locked,
        differences=differences,
    )
