"""Sends a frozen vault the transactions that pay its owners. The sender only pays the gas.

It keeps no journal, so a second run, a second volunteer and owners who leave by themselves cannot
cause a double payment.
"""

from collections import Counter
from collections.abc import Sequence
from typing import Any, Final, NamedTuple

from quorumbook.cluster.runtime.chain.sender import IN_FLIGHT_MAX, Receipt
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
from quorumbook.cluster.services.settlement.procedures.payment_plan import (
    Cost,
    Owed,
    Plan,
    missing_pools,
    owed_now,
    within,
)
from quorumbook.cluster.services.settlement.published.batches import Show, progress_bar
from quorumbook.cluster.services.settlement.state_tree.tree import StateTree

_Step = tuple[int, tuple[Any, ...]]
"""An account, and a function of the vault with its arguments."""
_PAYMENTS: Final = ("Escaped", "WithdrawalPaid")
_NO_REFUSALS: Final = ("NothingQueued", "CapReached")
"""Somebody else was faster, with this payment or with the daily limit."""
COST_FACTOR_MAX: Final = 2
"""A run ends once the price of gas, or all that it has spent, is so many times the estimate."""


class Paid(NamedTuple):
    """What one run has done, by its receipts. Amounts are in micro-USDC."""

    amount: int
    accounts: int
    wei: int
    """For gas."""
    limited: list[Owed]
    """They did not fit into the daily limit."""
    too_expensive: list[Owed]
    """They were left out because gas has cost much more than estimated."""
    refused: dict[int, str]
    """The vault's first reason, by account."""


class _Run:
    """Sends steps, and adds up their results."""

    def __init__(self, own: VaultWallet) -> None:
        self._own: Final = own
        self._interface: Final = vault_interface(own.version)
        self._topics: Final = {"0x" + self._interface.topic(one).hex(): one for one in _PAYMENTS}
        self.wei = 0
        self.paid: Final = Counter[int]()
        """Micro-USDC by account."""
        self.refused: Final[dict[int, str]] = {}

    def send(self, steps: Sequence[_Step]) -> None:
        """Send steps that do not depend on each other. One that fails stops no other."""
        outcomes = self._own.transact_each([call for _, call in steps])
        for (account, _), outcome in zip(steps, outcomes, strict=True):
            if isinstance(outcome, Receipt):
                self._count(account, outcome)
            elif outcome.name not in _NO_REFUSALS:
                self.refused.setdefault(account, outcome.name)

    def _count(self, account: int, receipt: Receipt) -> None:
        self.wei += receipt.cost
        if not receipt.succeeded:
            self.refused.setdefault(account, f"transaction {receipt.transaction} has failed")
        for log in receipt.logs:
            is_vaults = log["address"].lower() == self._own.vault.lower()
            if is_vaults and (event := self._topics.get(log["topics"][0])):
                _, amount = self._interface.data(event, bytes.fromhex(log["data"][2:]))
                self.paid[account] += amount


def pay(own: VaultWallet, tree: StateTree, plan: Plan, agreed: Cost, show: Show) -> Paid:
    """Pay the accounts of a plan, some at a time, while the daily limit and the cost allow it.

    Raises ChainError, NodeError, DeploymentRefusedError. Nothing is lost or paid twice then.
    """
    # The cost is checked only between groups, so a tip must not exceed what was agreed to.
    highest_tip = (COST_FACTOR_MAX - 1) * agreed.wei // max(1, agreed.gas)
    work, done = _Run(own.with_tips_up_to(highest_tip)), 0
    short: list[Owed] = []
    too_expensive: list[Owed] = []
    # A refused owner leaves room in the limit for one that the plan has no room for.
    owed = plan.payable + plan.limited if plan.payable else []
    # Other owners use the limit too, so it is read again for each group.
    while planned := within(owed[done : done + IN_FLIGHT_MAX], own.call("available")):
        if max(work.wei, own.web3.eth.gas_price * agreed.gas) > COST_FACTOR_MAX * agreed.wei:
            too_expensive = plan.payable[done:]
            break
        show(progress_bar("paying account", done + 1, max(done + 1, len(plan.payable))))
        group = owed_now(own, tree, planned, plan.prices)
        work.send(_proofs(tree, group, missing_pools(own, tree, group)))
        work.send([step for one in group for step in _into_cash(one)])
        work.send([step for one in group for step in _payments(one)])
        # The vault pays a part, without an error, if others have used the limit meanwhile.
        unsure = [one for one in group if work.paid[one.account] < one.amount]
        unsure = [one for one in unsure if one.account not in work.refused]
        short += owed_now(own, tree, unsure, plan.prices)
        done += len(planned)
    limited = short + (plan.payable + plan.limited)[done + len(too_expensive) :]
    return Paid(work.paid.total(), len(work.paid), work.wei, limited, too_expensive, work.refused)


def _proofs(tree: StateTree, group: Sequence[Owed], pools: set[int]) -> list[_Step]:
    """Return the steps that load the accounts' leaves, and some pools."""
    steps: list[_Step] = []
    for one in group:
        proofs = tree.prove_account(one.account) if one.leaves else []
        for leaf, path in (proofs[place] for place in one.leaves):
            steps.append((one.account, ("loadAccount", *leaf, path)))
        for pool in sorted({tree.state.pool_of[market] for market in one.markets} & pools):
            leaf, path = tree.prove_pool(pool)
            steps.append((one.account, ("loadPool", *leaf, path)))
            pools = pools - {pool}
    return steps


def _into_cash(owed: Owed) -> list[_Step]:
    calls: list[tuple[Any, ...]] = [("returnWithdrawal", one.number) for one in owed.returns]
    calls += [("redeem", owed.account, market) for market in owed.markets]
    return [(owed.account, call) for call in calls]


def _payments(owed: Owed) -> list[_Step]:
    calls = [("claim", one.number) for one in owed.claims]
    calls += [("escape", owed.account)] * bool(owed.cash)
    return [(owed.account, call) for call in calls]
