"""Withdrawals that a vault has not paid in full: all of them, or those of one account."""

import time
from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from quorumbook.cluster.runtime.chain.steps import Steps, number_of, result_of, run
from quorumbook.cluster.runtime.chain.vault_events import find_events
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.vault_versions import contract_of

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.vault_reader import VaultReader

PAGE: Final = 100
"""Withdrawals in one request. Providers limit the calls in one, some to 100."""
_QUEUED: Final = ("WithdrawalQueued",)


class Queued(NamedTuple):
    """A withdrawal that waits: what is left of it, in micro-USDC, and from when it is payable."""

    number: int
    account: int
    amount: int
    payable_at: int
    payable_from: int = 0
    """On Arbitrum, the block that the chain must also have reached."""

    def is_payable(self, block: int) -> bool:
        """Return whether its delay is over, by this machine's clock and the newest block."""
        return self.payable_at <= time.time() and self.payable_from <= block


class WithdrawalReader(NamedTuple):
    """Reads one vault's withdrawals. Its methods are work for `steps.run` or `steps.run_async`."""

    vault: str
    version: int
    block: str = "latest"

    def ask(self, questions: Sequence[tuple[Any, ...]]) -> Steps[list[tuple[Any, ...]]]:
        """Return the results of functions of the vault, each given as a name with arguments."""
        interface = vault_interface(contract_of(self.version).number)
        calls = [{"to": self.vault, "data": "0x" + interface.call(*one).hex()} for one in questions]
        answers = yield [("eth_call", [one, self.block]) for one in calls]
        return [
            interface.result(function, bytes.fromhex(result_of(answer)[2:]))
            for (function, *_), answer in zip(questions, answers, strict=True)
        ]

    def totals(self) -> Steps[tuple[int, int, int]]:
        """Return the vault's last batch, its last withdrawal, and the sum of all that wait."""
        # In this order, what happens between two calls makes a search longer, and never shorter.
        questions = [("progress",), ("withdrawalCount",), ("totals",)]
        ((batch, *_),), (last,), ((_, _, pending, _),) = yield from self.ask(questions)
        return batch, last, pending

    def read(self, numbers: Iterable[int]) -> Steps[list[Queued]]:
        """Return withdrawals by number. The amount is 0 if one is paid, returned or void."""
        wanted, found = sorted(numbers), []
        for first in range(0, len(wanted), PAGE):
            page = wanted[first : first + PAGE]
            records = yield from self.ask([("withdrawals", one) for one in page])
            some = [Queued(number, *one) for number, one in zip(page, records, strict=True)]
            if contract_of(self.version).has_root:  # An undo leaves the amounts of void ones.
                unpaid = [one.number for one in some if one.amount]
                answers = yield from self.ask([("isVoid", one) for one in unpaid])
                void = {one for one, (is_void,) in zip(unpaid, answers, strict=True) if is_void}
                some = [one._replace(amount=0) if one.number in void else one for one in some]
            found += some
        return found

    def waiting(self, account: int | None = None) -> Steps[list[Queued]]:
        """Return what waits, of one account or of all, oldest first.

        Two searches take turns, and the first that ends counts. One finds the account's events,
        however many withdrawals others have. The other needs no events: it reads withdrawals from
        the newest back until all that is owed is found, which is not far if owners claim.
        """
        _, last, pending = yield from self.totals()
        found: list[Queued] = []
        numbers: set[int] = set()
        end = 0
        if account is not None and pending:
            end = number_of((yield [("eth_blockNumber", [])])[0]) + 1
        while last > 0 and pending > 0:
            if account is not None and end:
                end, is_complete = yield from self._search(account, end, numbers)
                if is_complete:
                    found = yield from self.read(numbers)
                    break
            page = yield from self.read(range(max(1, last - PAGE + 1), last + 1))
            found = [one for one in page if one.amount] + found
            pending -= sum(one.amount for one in page)
            last -= len(page)
        return [one for one in found if one.amount and account in {None, one.account}]

    def _search(self, account: int, end: int, numbers: set[int]) -> Steps[tuple[int, bool]]:
        """Add the numbers in an account's events before a block.

        Return the first block that was searched, or 0 to give up, and whether all are found. That
        needs the event of the vault's first withdrawal: some nodes leave out old events silently.
        """
        events, first = yield from find_events(self.vault, _QUEUED, [None, account], range(end))
        numbers.update(one.number for one in events)
        oldest, _ = yield from find_events(self.vault, _QUEUED, [1], range(first, end))
        return (first if first < end else 0), any(one.number == 1 for one in oldest)


def queued(vault: VaultReader, account: int | None = None) -> list[Queued]:
    """Return what waits, of one account or of all, oldest first."""
    return run(WithdrawalReader(vault.vault, vault.version).waiting(account), vault.web3)


def still_queued(vault: VaultReader, withdrawals: Iterable[Queued]) -> list[Queued]:
    """Return what is left of some withdrawals now."""
    reading = WithdrawalReader(vault.vault, vault.version).read(one.number for one in withdrawals)
    return [one for one in run(reading, vault.web3) if one.amount]


def cancelled(vault: VaultReader) -> range:
    """Return the numbers of withdrawals that are cancelled: anybody may return them."""
    return vault.contract.cancelled(vault)


def queued_after(vault: VaultReader, batch: int, first_block: int) -> list[Queued]:
    """Return what waits of all batches after one.

    The vault numbers withdrawals as they are queued. How many there were is asked of a node that
    knows the state of old blocks; `first_block` may make the search shorter. Raises ChainError.
    """
    older = queued_until(vault, batch, first_block)
    return [one for one in queued(vault) if one.number > older]


def queued_until(vault: VaultReader, batch: int, first_block: int) -> int:
    """Return the number of the last withdrawal that batches up to one have queued."""
    return vault.read_history(lambda chain: chain.withdrawals(batch), first_block)
