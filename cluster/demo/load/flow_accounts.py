"""Accounts for a flow at a venue whose money comes by a vault.

A deposit on the chain costs a transaction. So a few owners deposit, and each shares it out among
subaccounts of its own; to the venue's books they are as many participants as ever.
"""

from collections.abc import Awaitable, Callable, Sequence
from typing import TYPE_CHECKING, Final

from quorumbook.cluster.demo.load.flow_frames import PARTICIPANTS
from quorumbook.node.domain import terms
from quorumbook.node.protocol.command_frames import CommandFrames

if TYPE_CHECKING:
    from quorumbook.cluster.demo.load.bulk_session import BulkSession

FAMILY: Final = 13
"""Accounts of one owner, its own included."""
OWNERS: Final = PARTICIPANTS // FAMILY
assert OWNERS * FAMILY == PARTICIPANTS

Deposit = Callable[[Sequence[bytes], int], Awaitable[None]]
"""Deposits this many micro-USDC in the vault for each address.

Returns once the venue has credited them.
"""
Execute = Callable[["BulkSession", Callable[[CommandFrames], None]], Awaitable[list[int]]]


async def open_families(
    operator: BulkSession,
    execute: Execute,
    deposit: Deposit,
    owners: Sequence[tuple[bytes, bytes]],
    amount: int,
) -> list[int]:
    """Open the accounts of all participants with `amount` each; return their numbers.

    `owners` are addresses and keys.
    """

    def open_owners(out: CommandFrames) -> None:
        for address, key in owners:
            out.account_open(terms.NET, address, key)

    def open_subaccounts(out: CommandFrames) -> None:
        for owner in first:
            for _ in range(1, FAMILY):
                out.subaccount_open(owner, terms.NET)

    def share(out: CommandFrames) -> None:
        for place, account in enumerate(others):
            owner, number = first[place // (FAMILY - 1)], place % (FAMILY - 1) + 1
            out.transfer(owner, account, amount, number)

    first = await execute(operator, open_owners)
    await deposit([address for address, _ in owners], amount * FAMILY)
    others = await execute(operator, open_subaccounts)
    await execute(operator, share)
    return first + others
