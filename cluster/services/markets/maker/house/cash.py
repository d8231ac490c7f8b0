"""Moves the house's cash between the maker's account and its subaccount.

The house must never lose more than the setting `cash`, so no restart may fund it twice. Each
transfer's number therefore contains the total that has been moved. The exchange keeps an owner's
last number and refuses older ones, so the total is right after any crash or restore, with no file.
"""

from typing import Final

from quorumbook.client import Client, RejectedError
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.services.markets.sports.parlay_settings import USDC_MAX
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC as USDC

_SPARE: Final = 1_000
"""`account transfer` adds 1 to the last number, which leaves the total as it is."""
_FIRST: Final = 10**18
_TRANSFERS_MAX: Final = 500_000
"""Other programs count from 1 or use timestamps, which are all below or above the maker's range."""


class CashError(Exception):
    """The house's cash cannot be moved until somebody helps; the message says why."""


async def moved_cash(client: Client, owner: int = 0) -> tuple[int, int]:
    """Return how many transfers the maker has made, and the micro-USDC that the house has got."""
    last = max((one.last_transfer for one in await client.queries.subaccounts(owner)), default=0)
    count, total = divmod(max(0, last - _FIRST) // _SPARE, USDC_MAX + 1)
    return count, total * USDC


async def move_cash(client: Client, account: int, wanted: int) -> None:
    """Bring the total nearer to `wanted`. Raises CashError or ClientError.

    If `wanted` is 0, the house also returns its profit.
    """
    count, moved = await moved_cash(client)
    if count > _TRANSFERS_MAX:
        raise CashError(
            "another program has made a transfer for this wallet, so move its cash by hand"
        )
    if 0 < wanted == moved or (house := await client.queries.account(account)) is None:
        return
    amount = max(wanted - moved, -(house.cash_free // USDC * USDC)) if wanted else -house.cash_free
    total = max(0, -(-(moved + amount) // USDC))  # In whole USDC, rounded up.
    if not amount or (maker := await client.queries.account()) is None:
        return
    if amount > maker.cash_free:
        raise CashError(f"too little cash: deposit {usdc(amount)} USDC for 0x{maker.address.hex()}")
    giver, taker = (maker, house) if amount > 0 else (house, maker)
    number = _FIRST + ((count + 1) * (USDC_MAX + 1) + total) * _SPARE
    try:
        await client.accounts.transfer(taker.number, abs(amount), number, account=giver.number)
    except RejectedError as error:
        raise CashError(f"its cash cannot be moved: {error}") from error
