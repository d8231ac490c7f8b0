"""What a new market needs if it trades real money: a decision on its end, and a minimum size."""

from typing import Final

from quorumbook.client import Client
from quorumbook.contracts.devchain.accounts import DEVELOPMENT_CHAINS
from quorumbook.node.domain.units import LOTS_PER_SHARE

NEEDS_CLOSING: Final = (
    "a market with real money needs a closing time. Without one, a frozen vault that gets no "
    "result locks the positions for 395 days from the first trade, instead of 30 days from the "
    "close. Write `never` to accept that"
)
"""The vault takes a year after the first batch as such a market's date, and then waits 30 days."""
MIN_LOTS: Final = 5 * LOTS_PER_SHARE
"""With smaller orders, a few wallets can block a book, and each fill still costs gas."""


async def has_real_money(client: Client) -> bool:
    """Return whether the exchange has a vault on a public chain."""
    vault = await client.vault.state()
    return vault is not None and vault.chain_id not in DEVELOPMENT_CHAINS
