"""Withdrawals that the vault has yet to pay."""

import time
from collections.abc import Iterable, Sequence
from typing import Any, Final, NamedTuple

from eth_abi.exceptions import DecodingError

from quorumbook.cluster.chain.vault_chain import ROOT_VERSION
from quorumbook.cluster.chain.vault_interface import vault_interface
from quorumbook.cluster.chain.vault_versions import contract_of
from quorumbook.cluster.web.venue.chain import Chain
from quorumbook.cluster.web.venue.vault_events import find_events

LOOKED_AT_MAX: Final = 500
"""The newest withdrawals; who has an older one claims it with `quorumbook settlement claim`."""
_PAYMENTS_KEPT: Final = 10_000


class QueuedWithdrawal(NamedTuple):
    """What is left of a withdrawal, in micro-USDC; `payable_at` is in seconds."""

    number: int
    account: int
    """Of the vault."""
    amount: int
    payable_at: int

    @property
    def is_payable(self) -> bool:
        """Return whether its delay is over."""
        return self.payable_at <= time.time()

    @property
    def claim(self) -> str:
        """Return the data of the transaction that has it paid."""
        return "0x" + vault_interface().call("claim", self.number).hex()


class Queue(NamedTuple):
    """What the vault has yet to pay, the oldest first, and the last batch that it has taken."""

    batch: int
    waiting: list[QueuedWithdrawal]
    ended: Sequence[QueuedWithdrawal] = ()
    """Those of which nothing is left: they were paid, or returned."""


class Payment(NamedTuple):
    """A withdrawal that the vault has paid, and the transaction that paid its last part."""

    number: int
    amount: int
    transaction: str


async def read_queue(
    chain: Chain, vault: bytes, version: int = 1, older: Iterable[int] = ()
) -> Queue:
    """Return what waits of the newest withdrawals and of `older`, all as of one block.

    Raises ChainError.
    """
    block: str = await chain.ask("eth_blockNumber")
    has_root = contract_of(version).has_root
    interface = vault_interface(ROOT_VERSION if has_root else 1)

    async def ask(questions: list[tuple[Any, ...]]) -> list[tuple[Any, ...]]:
        outputs = await chain.call(vault, [interface.call(*one) for one in questions], block)
        try:
            return [
                interface.result(function, output)
                for (function, *_), output in zip(questions, outputs, strict=True)
            ]
        except DecodingError as error:
            raise chain.failure("has no vault at the vault's address") from error

    (progress,), (last,) = await ask([("progress",), ("withdrawalCount",)])
    numbers = sorted({*older, *range(max(1, last - LOOKED_AT_MAX + 1), last + 1)})
    records = await ask([("withdrawals", one) for one in numbers])
    found = [QueuedWithdrawal(at, *one[:3]) for at, one in zip(numbers, records, strict=True)]
    ended = [one for one in found if not one.amount]
    found = [one for one in found if one.amount]
    if has_root and found:  # An undo leaves the amounts of void ones in place.
        void = await ask([("isVoid", one.number) for one in found])
        found = [one for one, (is_void,) in zip(found, void, strict=True) if not is_void]
    return Queue(progress[0], found, ended)


async def read_payments(
    chain: Chain, vault: bytes, ended: Sequence[QueuedWithdrawal]
) -> list[Payment]:
    """Return those of an account's withdrawals that were paid. Raises ChainError."""
    known = chain.payments
    if len(known) > _PAYMENTS_KEPT:
        known.clear()
    if new := [one for one in ended if one not in known]:
        events, _ = await find_events(chain, vault, ["WithdrawalPaid"], [None, new[0].account])
        for one in new:
            parts = [event for event in events if event.number == one.number]
            amount = sum(event.fields[1] for event in parts)
            known[one] = amount, parts[-1].transaction if parts else ""
    found = [Payment(one.number, *known.get(one, (0, ""))) for one in ended]
    return [one for one in found if one.amount]
