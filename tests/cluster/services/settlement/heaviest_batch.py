"""Settle a trading scenario that needs a batch of 33 million gas under rules version 1.

`python -m tests.cluster.services.settlement.heaviest_batch` exits with 1 if a batch needs more
than half of the transaction gas limit. It takes a few minutes.
"""

import sys
from collections.abc import Iterable
from typing import Any

import click

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.domain.terms import AccountMode, Intent
from quorumbook.node.engine.settlement.gas_budget import HALF_GAS
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.engine.vault_venue import BoundVenue
from tests.support.engine.venue_driver import (
    OPERATOR_KEY,
    SECOND_NS,
    Applied,
    VenueDriver,
    address_of,
    genesis,
)
from tests.support.settlement.gas_meter import GasMeter

SINGLES, OUTCOMES, PAID, ORDERS = 690, 256, 64, 39_000
OWNERS = range(2, 8 + PAID)
"""Vault accounts. Accounts 4 to 6 share a storage word."""
DEPOSIT = 10**9


class Recorded(BoundVenue):
    """A venue that records batch payloads. It skips the ledger comparison, which would be slow."""

    def __init__(self) -> None:
        """Start under rules version 2, with the default limits."""
        self.payloads: list[bytes] = []
        super().__init__(Genesis(bytes(16), 0, OPERATOR_KEY, genesis().limits, 2), step_ns=10**6)

    def apply_group(self, group: bytes) -> Applied:
        """Apply a group, and keep the batches that it has sealed."""
        applied = VenueDriver.apply_group(self, group)
        state: Any = self.venue.state
        for event in applied.events:
            if event.kind == EventType.BATCH_CUT:
                number = int.from_bytes(event.body[:8], "little")
                self.payloads.append(state.vault.batches[number].payload.payload)
        return applied

    def all(self, commands: Iterable[c.Command], a_group: int = 500) -> list[int]:
        """Apply commands, some in each group; none may be rejected."""
        commands, replies = list(commands), []
        for start in range(0, len(commands), a_group):
            replies += self.apply_commands(commands[start : start + a_group]).replies
        assert {reply.code for reply in replies} == {Code.OK}
        return [reply.result for reply in replies]

    def wait(self, groups: int, step_ns: int) -> None:
        """Let time pass."""
        for _ in range(groups):
            self.apply_group(c.group([], self.venue.stamp_ns + step_ns))


def trade() -> list[bytes]:
    """Return the payloads of all batches of this trading.

    Three accounts of one person hold a lot or two in 690 markets. Just before these are resolved,
    the person cancels 39,000 orders at once. This holds the payouts back until the batch with the
    prices is sealed. Then 64 owners withdraw, and somebody converts NO in a new event of 256.
    """
    venue = Recorded()
    venue.bind(version=1)
    for number in OWNERS:
        venue.deposit(address_of(number), DEPOSIT)
    state: Any = venue.venue.state
    long, short, other = (state.vault.accounts[number].account.number for number in (4, 5, 6))
    singles: list[int] = []
    while len(singles) < SINGLES:
        event = venue.execute(c.EventCreate()).result
        singles += venue.all([c.MarketCreate(event)] * min(256, SINGLES - len(singles)))
    spare = venue.execute(c.MarketCreate(venue.execute(c.EventCreate()).result)).result
    event = venue.execute(c.EventCreate(exclusive=1)).result
    outcomes = venue.all([c.MarketCreate(event)] * OUTCOMES)
    venue.all(c.MarketOpen(market) for market in [*singles, spare, *outcomes])
    for market in singles:
        bid = c.Place(long, market, Intent.BUY_YES, 5_000, 2, market)
        asks = [c.Place(who, market, Intent.BUY_NO, 5_000, 1, market) for who in (short, other)]
        venue.all([bid, *asks])
    sub = venue.execute(a.SubaccountOpen(long, AccountMode.HOLD)).result
    venue.execute(a.Transfer(long, sub, 1_000_000, 1))
    venue.execute(c.Split(sub, outcomes[0], 1))
    venue.wait(1, 61 * SECOND_NS)
    venue.all(c.MarketClose(market) for market in singles)
    venue.wait(20, 1_000_000)

    venue.all(c.Place(long, spare, Intent.BUY_YES, 1, 1, 10**7 + i) for i in range(ORDERS))
    venue.execute(c.CancelAll(long, spare))
    venue.all((c.MarketResolve(market, 5_000) for market in singles), 10)
    venue.wait(120, 1_000_000)
    asking = [state.vault.accounts[8 + i].account.number for i in range(PAID)]
    venue.all(a.WithdrawRequest(account, 1_000_000) for account in asking)
    venue.execute(life.Convert(sub, event, 1, (0,)))
    venue.wait(2, 61 * SECOND_NS)
    return venue.payloads


def main() -> int:
    """Settle all batches, and print what each has needed."""
    meter = GasMeter(b"house".ljust(20, b"."))
    for number in OWNERS:
        meter.deposit(address_of(number), DEPOSIT)
    needed = [meter.settle(payload) for payload in trade()]
    click.echo(f"gas of each batch: {', '.join(f'{gas:,}' for gas in needed)}")
    return int(max(needed) > HALF_GAS)


if __name__ == "__main__":
    sys.exit(main())
