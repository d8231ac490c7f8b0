"""Keeps the trades of wallets that mostly trade with each other out of the order of lists."""

import asyncio
from functools import partial
from pathlib import Path
from typing import Final

from quorumbook.client.history.activity import read_flagged_lots
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.revenue import read_owner_at
from quorumbook.cluster.services.web.exchange.event_index import EventIndex
from quorumbook.cluster.services.web.exchange.venue.markets import Markets
from quorumbook.cluster.services.web.exchange.venue.past import Past
from quorumbook.cluster.services.web.settings.web_settings import WebSettings

EVERY_SECONDS: Final = 15.0


def maker_wallet(settings: WebSettings) -> bytes:
    """Return the address of the market maker's wallet; nothing if there is none."""
    file = Path(settings.server_key).with_name("maker.address")
    text = settings.maker or (file.read_text().strip() if file.exists() else "")
    return bytes.fromhex(text.removeprefix("0x"))


async def keep_discounting_flagged_volume(
    settings: WebSettings, past: Past, markets: Markets, index: EventIndex
) -> None:
    """Give the index the flagged lots of each market. Without the history, the last ones stay."""
    while True:
        await asyncio.sleep(EVERY_SECONDS)
        if listed := markets.lists.numbers:
            lots = await past.try_read(partial(_read, settings, listed[0]))
            if lots is not None:
                index.discount(lots)


def _read(settings: WebSettings, first_market: int, transaction: Transaction) -> dict[int, int]:
    maker = read_owner_at(transaction, maker_wallet(settings))
    return read_flagged_lots(transaction, maker, first_market)
