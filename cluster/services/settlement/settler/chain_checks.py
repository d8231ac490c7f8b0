"""Watches what settlement needs from outside: honest providers, gas, and a token that moves."""

import math
from typing import Final

from quorumbook.cluster.runtime.chain.gas_reserve import GasReserve
from quorumbook.cluster.runtime.chain.watched_chain import WatchedChain
from quorumbook.cluster.services.settlement.alarms import ProvidersDifferAlarm, UsdcRefusesAlarm


class ChainChecks:
    """Two tasks of a settler. Neither holds a batch back."""

    def __init__(self, chain: WatchedChain) -> None:
        """Check `chain` and its sender."""
        self._chain: Final = chain
        self.reserve: Final = GasReserve()
        self.balance_eth = math.nan

    async def check_providers(self) -> None:
        """Raise ProvidersDifferAlarm if any was contradicted recently. This makes no call."""
        if names := self._chain.contradicted_providers:
            raise ProvidersDifferAlarm(names)

    async def check_payments(self) -> None:
        """Read the sender's ETH. Raises UsdcRefusesAlarm, ChainError."""
        wei, refusal = await self._chain.conditions()
        if wei is not None:
            self.balance_eth = wei / 10**18
            self.reserve.note(wei, self._chain.gas_price)
        if refusal:
            raise UsdcRefusesAlarm(refusal)
