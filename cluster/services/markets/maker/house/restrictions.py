"""The pauses and kill switches under which the engine refuses a leg."""

from typing import NamedTuple

from quorumbook.client.queries import Queries
from quorumbook.cluster.services.markets.maker.leg_values import LegValue
from quorumbook.node.domain.terms import PauseScope, Scope


class Restrictions(NamedTuple):
    """Where no parlay can be sold or bought back. The weakest pause, post-only, is enough."""

    is_everywhere: bool = False
    events: frozenset[int] = frozenset()
    markets: frozenset[int] = frozenset()

    def applied_to(self, value: LegValue) -> LegValue:
        """Return a leg without its price if it is restricted."""
        is_hit = self.is_everywhere or value.event in self.events or value.market in self.markets
        return value._replace(fair=None) if is_hit else value


async def read_restrictions(queries: Queries) -> Restrictions:
    """Return those that concern every trader. Raises ClientError."""
    pauses, switches = await queries.market_restrictions()
    paused = {
        scope: frozenset(one.subject for one in pauses if one.level and one.scope == scope)
        for scope in PauseScope
    }
    return Restrictions(
        bool(paused[PauseScope.VENUE]) or any(one.scope == Scope.VENUE for one in switches),
        paused[PauseScope.EVENT],
        paused[PauseScope.MARKET] | {one.subject for one in switches if one.scope == Scope.MARKET},
    )
