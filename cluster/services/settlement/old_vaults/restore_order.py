"""Orders the changes that restore balances, so that cash comes back first.

A thief can spread money over any number of markets. So the changes are made in rounds: each frees
the largest amounts that are still locked, and hands out all cash that is free by then. Positions
come last.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.chain.payload import Amounts, Payload
from quorumbook.cluster.services.settlement.ledger.ledger import FEE_ACCOUNT
from quorumbook.cluster.services.settlement.old_vaults.batch_parts import added_gas, joined

_FIRST_ROUND_GAS: Final = 2_000_000
"""For freeing collateral. It leaves most of the first batch to cash."""
_ROUND_GROWTH: Final = 4


class Step(NamedTuple):
    """A payout, or a change of positions, that the vault accepts by itself."""

    change: Payload
    freed: int
    """The collateral that becomes cash, in micro-USDC; negative if cash becomes collateral."""
    payee: int = 0
    """The account that a payout credits. 0 for a change of positions."""


def in_rounds(
    steps: Sequence[Step], cash: Counter[int], target: Counter[int], leaving: Iterable[int]
) -> list[Payload]:
    """Return payloads that make all steps, and leave each account with its `target`.

    `cash` includes the payouts among the steps. Accounts that are `leaving` withdraw their target.
    """
    accounts = _Accounts(steps, cash, target, leaving)
    freeing = [step for step in steps if step.freed > 0 or step.payee]
    freeing.sort(key=lambda step: -step.freed)
    locking = [step for step in steps if step.freed <= 0 and not step.payee]
    payloads = [accounts.make(one) for one in (*_rounds(freeing), locking)]
    return [payload for payload in payloads if payload != Payload()]


def _rounds(steps: Sequence[Step]) -> Iterator[list[Step]]:
    """Yield the steps in growing groups. The first is empty if the first step is too large."""
    group: list[Step] = []
    gas, gas_max = 0, _FIRST_ROUND_GAS
    for step in steps:
        gas += added_gas(step.change)
        if gas > gas_max:
            yield group
            group, gas, gas_max = [], added_gas(step.change), gas_max * _ROUND_GROWTH
        group.append(step)
    yield group


class _Accounts:
    """The cash of all accounts between two rounds.

    Anybody can redeem a settled position at any time. So a payout's money is spent only after a
    round has made that payout: only then is it certain to be cash in the vault.
    """

    def __init__(
        self,
        steps: Sequence[Step],
        cash: Counter[int],
        target: Counter[int],
        leaving: Iterable[int],
    ) -> None:
        self._unpaid: Final = Counter[int]()
        for step in steps:
            if step.payee:
                self._unpaid[step.payee] += step.freed
        self._certain: Final = cash.copy()
        self._certain.subtract(self._unpaid)
        self._target: Final = target.copy()
        self._leaving: Final = sorted(leaving)
        self._unanswered: Final = set(self._leaving)
        self._priced: Final = set[int]()

    def make(self, steps: Sequence[Step]) -> Payload:
        """Return the payload of the next round."""
        for step in steps:
            if step.payee:
                self._unpaid[step.payee] -= step.freed
                self._certain[step.payee] += step.freed
                # If it was redeemed early, the last withdrawal has left cash and ended no exit.
                self._unanswered.add(step.payee)
        changes = joined([step.change for step in steps])
        prices = tuple(one for one in dict(changes.prices).items() if one[0] not in self._priced)
        self._priced.update(market for market, _ in prices)
        cash = self._hand_out(sum(step.freed for step in steps if not step.payee))
        return Payload((), changes.moved, prices, changes.payouts, cash, self._withdraw())

    def _hand_out(self, free: int) -> Amounts:
        """Move what accounts have too much, and `free`, to those that have too little.

        The fee account keeps what is left, until the last round locks it for positions.
        """
        changes = Counter[int]()
        accounts = sorted(self._certain.keys() | self._target.keys())
        for account in accounts:
            changes[account] = min(0, self._target[account] - self._certain[account])
        free -= changes.total()
        assert free >= 0
        for account in accounts:
            lacking = self._target[account] - self._certain[account] - self._unpaid[account]
            given = min(free, max(0, lacking))
            changes[account] += given
            free -= given
        changes[FEE_ACCOUNT] += free
        self._certain.update(changes)
        return tuple(sorted(one for one in changes.items() if one[1]))

    def _withdraw(self) -> Amounts:
        """Withdraw the cash of accounts that leave. That ends their exits, even if it is 0."""
        withdrawals = []
        for account in self._leaving:
            amount = max(0, min(self._certain[account], self._target[account]))
            if amount or account in self._unanswered:
                withdrawals.append((account, amount))
            self._certain[account] -= amount
            self._target[account] -= amount
            if self._certain[account] <= 0:
                self._unanswered.discard(account)
        return tuple(withdrawals)
