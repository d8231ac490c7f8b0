"""The engine and the naive venue side by side, with a vault bound: trading must be the same.

The naive venue has no batches. It is told when one was cut, because then requests to withdraw are
answered, oldest first; and it knows what only a vault may do.
"""

from typing import Any

from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import AccountMode, WithdrawalState
from tests.support.commands import basic as c
from tests.support.engine.comparison import Sender, VenuePair
from tests.support.engine.vault_venue import REPLICAS, BoundVenue
from tests.support.engine.venue_driver import Applied, Event, Reply, address_of, fact_of, key_of
from tests.support.reference_model.records import Fact

CUTTING = 30
MOST_WITHDRAWALS = 64


def is_paid(fact: Fact | None) -> bool:
    """Whether a request was answered by a batch."""
    if fact is None or fact.kind != "withdrawal":
        return False
    return fact.detail == WithdrawalState.CONFIRMED


def is_answer(event: Event) -> bool:
    """Whether an event says that a request was answered by a batch."""
    return is_paid(fact_of(event))


class BoundPair(VenuePair):
    """A pair whose first account is the fee owner's, and whose accounts are funded by the vault."""

    engine: BoundVenue
    driver = BoundVenue

    def __init__(self, start: Genesis, seconds: int, gas: int) -> None:
        """Start both with small batches."""
        super().__init__(start)
        self.execute(c.Configure(Limit.BATCH_SECONDS, seconds))
        self.execute(c.Configure(Limit.BATCH_GAS, gas))

    def open_account(self, mode: AccountMode, cash: int) -> Sender:
        """Open the next account and fund it by the vault; the first binds that."""
        number = len(self.naive.accounts) + 1
        self.execute(c.AccountOpen(address_of(number), key_of(number), mode))
        if number == 1:
            assert self.engine.bind(address_of(1)) == 1
            self.naive.is_bound, self.naive.fee_account = True, 1
            for key in REPLICAS:  # Like resolvers, they have no account.
                self.naive.resolvers.append(key)
                self.naive.add_key(key)
        self.engine.deposit(address_of(number), cash)
        self.naive.deposit_cursor += 1
        self.naive.deposits += cash
        self.naive.accounts[number].cash_free += cash
        return self.sender(key_of(number), number)

    def try_execute(self, command: c.Command, sender: Sender | None = None) -> Reply:
        """Execute a command in both. A batch that is due is sealed first, others later."""
        sender = sender or self.operator
        state: Any = self.engine.venue.state
        now_ns = state.stamp_ns + self.engine.step_ns
        timer = state.timers.get(CUTTING, 0)
        is_due = timer is not None and timer.due_ns <= now_ns
        reply, applied = self.engine.try_execute(command, sender.session)
        paid = [fact.order_id for fact in applied.facts if is_paid(fact)]
        cuts = sum(event.kind == EventType.BATCH_CUT for event in applied.events)
        told = self.naive.begin_group(now_ns)
        if is_due and cuts:
            self.pay_oldest(paid)
            cuts -= 1
        fills = self.naive.fills
        self.naive.log_index = self.engine.venue.log_index
        expected = self.naive.apply(command, *sender[1:])
        told, fills = told + self.naive.facts, fills + self.naive.fills
        self.naive.end_group()
        told, fills = told + self.naive.facts, fills + self.naive.fills
        for _ in range(cuts):
            self.naive.facts = []
            self.pay_oldest(paid)
            told = told + self.naive.facts
        assert not paid
        said = Applied(applied.replies, [one for one in applied.events if not is_answer(one)])
        self.compare(command, reply, said, expected, told, fills)
        return reply

    def pay_oldest(self, paid: list[int]) -> None:
        """Let money leave that waits at the naive venue; the engine must have paid the same.

        What an operator has stopped keeps its own.
        """
        for number in sorted(self.naive.withdrawals)[:MOST_WITHDRAWALS]:
            account, amount = self.naive.withdrawals[number]
            if self.naive.keeps_money(account):
                self.naive.give_back(number)
                continue
            assert paid.pop(0) == number
            del self.naive.withdrawals[number]
            self.naive.withdrawn += amount
