"""The real engine and the real recorder, at times that a test chooses, with rewards turned on."""

from itertools import count
from typing import Final

from quorumbook.client.history.database import Database
from quorumbook.cluster.runtime.catalogue import reward_terms
from quorumbook.cluster.runtime.catalogue.migrations import migrate
from quorumbook.cluster.runtime.catalogue.reward_terms import Pool, ReferralTerms
from quorumbook.cluster.services.history.writer import FEEDS, HistoryWriter
from quorumbook.cluster.services.rewards.calculator import Calculator
from quorumbook.node.domain.terms import Intent
from quorumbook.node.engine.venue import Venue
from tests.support.commands import basic as c
from tests.support.commands.rules import ScheduleAssign, ScheduleCreate
from tests.support.engine.venue_driver import Applied, VenueDriver, address_of, key_of
from tests.support.history.venue_log import feeds_of

SECOND: Final = 10**9
HOUR: Final = 3_600 * SECOND
DAY: Final = 24 * HOUR
FIRST_DAY: Final = 20_000 * DAY
"""2024-10-04."""
USDC: Final = 1_000_000
SHARE: Final = 100
SECRET: Final = b"the tests' secret"


class RewardedExchange:
    """It begins an hour before `FIRST_DAY`, with open markets and accounts from 1 on."""

    def __init__(
        self, database: Database, accounts: int = 4, markets: int = 1, rebate_bps: int = 0
    ) -> None:
        """Takers pay 2%, and makers 0.3%."""
        self.database = database
        self.driver = VenueDriver()
        self.now_ns = FIRST_DAY - HOUR
        self._writer = HistoryWriter(database)
        self._replayed = Venue(self.driver.genesis)
        self._numbers = count(1)
        self._deposits = count(1)
        self.accounts = 0
        for _ in range(accounts):
            self.open_account()
        self.do(c.EventCreate(), ScheduleCreate(200, 30, rebate_bps=rebate_bps))
        for market in range(1, markets + 1):
            self.do(c.MarketCreate(1), ScheduleAssign(market, 1), c.MarketOpen(market))
        migrate(database)
        with database.transaction() as transaction:
            reward_terms.begin(transaction, FIRST_DAY, b"", 0)
            transaction.execute("UPDATE web_reward_settings SET secret = ?", (SECRET,))

    def attempt(self, *commands: c.Command) -> Applied:
        """Apply commands as one log entry at `now_ns`."""
        records = [self.driver.record(one) for one in commands]
        return self.driver.apply_group(c.group(records, self.now_ns))

    def do(self, *commands: c.Command) -> Applied:
        """Do the same with commands that must succeed."""
        applied = self.attempt(*commands)
        assert not [one.code for one in applied.replies if one.code]
        return applied

    def open_account(self, cash: int = 1_000_000 * USDC) -> int:
        """Open the next account with a deposit, and return its number."""
        self.accounts += 1
        self.do(c.AccountOpen(address_of(self.accounts), key_of(self.accounts)))
        self.deposit(self.accounts, cash)
        return self.accounts

    def deposit(self, account: int, amount: int) -> None:
        """Credit an account."""
        self.do(c.Deposit(account, amount, next(self._deposits)))

    def order(
        self, account: int, price: int, shares: float, *, bid: bool, market: int = 1, group: int = 0
    ) -> c.Command:
        """Return an order at a price of YES."""
        intent, own = (Intent.BUY_YES, price) if bid else (Intent.BUY_NO, 10_000 - price)
        terms = account, market, intent, own, round(shares * SHARE), next(self._numbers)
        return c.PlaceWithTerms(*terms, group=group)

    def quote(self, account: int, bid: int, ask: int, shares: float, group: int = 0) -> None:
        """Place a bid and an ask in market 1."""
        self.do(
            self.order(account, bid, shares, bid=True, group=group),
            self.order(account, ask, shares, bid=False, group=group),
        )

    def trade(self, maker: int, taker: int, shares: float = 1_000) -> Applied:
        """Fill at 0.50. For 1,000 shares the taker pays 5 USDC, and the maker 0.75."""
        self.do(self.order(maker, 5_000, shares, bid=True))
        return self.do(self.order(taker, 5_000, shares, bid=False))

    def set(self, *changes: Pool | ReferralTerms) -> None:
        """Change terms."""
        with self.database.transaction() as transaction:
            for one in changes:
                if isinstance(one, Pool):
                    reward_terms.set_pool(transaction, one)
                else:
                    reward_terms.set_referral_terms(transaction, one)

    def refer(self, friend: int, referrer: int) -> None:
        """Link two accounts now."""
        with self.database.transaction() as transaction:
            addresses = address_of(friend), address_of(referrer)
            reward_terms.add_referral(transaction, *addresses, self.now_ns)

    def record(self) -> None:
        """Record all events, and confirm that there are no others up to `now_ns`."""
        events = []
        for index, group in self.driver.log[self._replayed.log_index :]:
            self._replayed.apply(index, group)
            events.append(self._replayed.events)
        complete = dict.fromkeys(FEEDS, self._replayed.log_index)
        self._writer.write(feeds_of(b"".join(events)), complete, self.now_ns)

    def end_day(self, number: int = 0) -> dict[tuple[int, str, int], int]:
        """Let a day pass, calculate it with a new payer, and return `earned`."""
        self.now_ns = max(self.now_ns, FIRST_DAY + (number + 1) * DAY + 120 * SECOND)
        self.record()
        Calculator(self.database).catch_up()
        return self.earned(number)

    def earned(self, number: int = 0) -> dict[tuple[int, str, int], int]:
        """Return a day's amounts by account, kind and market."""
        with self.database.transaction(read_only=True) as transaction:
            rows = transaction.rows(
                "SELECT address, kind, market, amount FROM web_reward_earnings WHERE day_ns = ?",
                (FIRST_DAY + number * DAY,),
            )
        return {(int.from_bytes(who), kind, market): amount for who, kind, market, amount in rows}
