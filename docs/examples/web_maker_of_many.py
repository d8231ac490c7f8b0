"""A maker for up to 500 markets. Its arguments are pairs of a market's title and its chance."""

import asyncio
import os
import sys
from contextlib import suppress
from decimal import Decimal

from quorumbook import ApiError, Quote, WebClient

SHARES = 10
MARGIN = Decimal("0.01")
GROUP = 1
GROUP_SHARES = 50
"""If so many fill within 15 seconds, the exchange cancels all the other orders at once."""
PAUSE_SECONDS = 5


class Maker:
    """Keeps a bid for YES and one for NO in each market."""

    def __init__(self, client: WebClient, values: dict[int, Decimal]) -> None:
        """Quote around these chances, by market."""
        self.client, self.values = client, values
        self.books, self.account, self.last = {}, None, None
        self.has_news = asyncio.Event()

    async def follow_books(self) -> None:
        """Keep the newest book of each market."""
        async for book in self.client.watch_books(self.values):
            self.books[book.market] = book
            self.has_news.set()

    async def follow_account(self) -> None:
        """Keep the account's orders and positions."""
        async for account in self.client.watch_own_account():
            self.account = account
            self.has_news.set()

    def changes(self, market: int) -> list[Quote]:
        """Return the orders that would make a market's quotes what they should be."""
        book, held = self.books[market], self.account.positions.get(market)
        value = self.values[market] - MARGIN * round((held.yes - held.no) / 5 if held else 0)
        resting = {one.outcome: one for one in self.account.orders_in(market)}
        # A post-only order must stay below the best offer of its outcome.
        prices = {
            "yes": min(value, book.asks[0].price if book.asks else 1) - MARGIN,
            "no": min(1 - value, 1 - book.bids[0].price if book.bids else 1) - MARGIN,
        }
        quotes = []
        for outcome, price in prices.items():
            old = resting.get(outcome)
            if 0 < price < 1 and (old is None or old.price != price):
                replaces = old.client_order_id if old else None
                quotes.append(Quote(market, "buy", outcome, price, SHARES, replaces, GROUP))
        return quotes

    async def keep_quoting(self) -> None:
        """Send one quote for each market that needs one, all at once."""
        while await self.has_news.wait():
            self.has_news.clear()
            if self.account is None or (self.last and not self.account.includes(self.last)):
                continue  # Without its last orders, it would place them twice.
            wanted = filter(None, map(self.changes, self.books))
            calls = [self.client.quote(one, heartbeat=True) for one in wanted]
            answers = await asyncio.gather(*calls, return_exceptions=True)
            if placed := [one[0] for one in answers if isinstance(one, list)]:
                self.last = placed[-1]
                print(f"new quotes in {len(placed)} markets")
            if errors := [one for one in answers if not isinstance(one, list)]:
                await self.recover(errors)

    async def recover(self, errors: list[BaseException]) -> None:
        """Pause after errors, and then go on. Only the owner's trigger stops this for good."""
        codes = {one.code if isinstance(one, ApiError) else repr(one) for one in errors}
        print(*codes, file=sys.stderr)
        if "order_group_triggered" in codes:
            await asyncio.sleep(PAUSE_SECONDS)
            await self.client.reset_group(GROUP)
        else:
            await asyncio.sleep(1)
        self.has_news.set()


async def main(*words: str) -> None:
    """Quote until Ctrl-C."""
    async with WebClient(os.environ["QUORUMBOOK_URL"], os.environ["QUORUMBOOK_KEY"]) as client:
        pairs = zip(words[::2], words[1::2], strict=True)
        maker = Maker(client, {(await client.market(one)).id: Decimal(at) for one, at in pairs})
        await client.cancel_all()  # Those of an earlier run have lost their heartbeats.
        await client.limit_group(GROUP, GROUP_SHARES)
        async with asyncio.TaskGroup() as tasks:
            for work in (maker.follow_books, maker.follow_account, maker.keep_quoting):
                tasks.create_task(work())


if __name__ == "__main__":
    with suppress(KeyboardInterrupt):
        asyncio.run(main(*sys.argv[1:]))
