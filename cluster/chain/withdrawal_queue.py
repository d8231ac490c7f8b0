"""Withdrawals that a vault has not paid in full."""

from typing import NamedTuple

from quorumbook.cluster.chain.vault_reader import ASKED_AT_ONCE, VaultReader


class Queued(NamedTuple):
    """A withdrawal that waits: what is left of it, in micro-USDC, and from when it is payable."""

    number: int
    account: int
    amount: int
    payable_at: int


def queued(vault: VaultReader) -> list[Queued]:
    """Return what waits, oldest first.

    Looks back from the newest until all that is owed is found: in a vault whose owners claim, that
    is not far.
    """
    last = vault.call("withdrawalCount")
    # Asked after the count: what is queued in between makes the search longer, and never shorter.
    _, _, pending, _ = vault.call("totals")
    found: list[Queued] = []
    while last > 0 and pending > 0:
        numbers = range(max(1, last - ASKED_AT_ONCE + 1), last + 1)
        told = zip(numbers, vault.call_each("withdrawals", numbers), strict=True)
        # Version 2 of the vault also has a block from which on it is payable.
        waiting = [Queued(number, *fields[:3]) for number, fields in told]
        waiting = [one for one in waiting if one.amount]
        void = vault.contract.void(vault, [one.number for one in waiting])
        waiting = [one for one in waiting if one.number not in void]
        found = waiting + found
        pending -= sum(one.amount for one in waiting)
        last = numbers.start - 1
    return found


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
