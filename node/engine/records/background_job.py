"""A background job, and the queue of those that wait, numbered without gaps."""

from typing import Final

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.pages import Page, Pages, PageTable, Record

CANCEL_ACCOUNT: Final = 1
"""Cancel the account's orders under its watermarks; the cursor counts positions yet to visit."""
CANCEL_POSITION: Final = 2
"""Cancel the account's orders in the market under the position's watermarks."""
CLOSE_MARKET: Final = 3
"""Cancel all orders of the market, which has closed or is suspended."""
REDEEM_MARKET: Final = 4
"""Pay out the positions of the market and delete them, then give parlays its result."""
CANCEL_AT_GAME_START: Final = 5
"""Cancel the orders that were open when the market's game started.

The cursor is the index of a position.
"""
CLOSE_GROUP: Final = 6
"""Close the ended orders of an account's group. The group's number is stored as the market."""
REGRID_MARKET: Final = 7
"""Cancel the orders off the market's grid; the cursor is the last price that was looked at."""
UNCROSS_MARKET: Final = 8
"""Execute the auction of a market. The cursor is the auction price, 0 before there is one.

Below 0, the job only cancels the orders of groups. `account` is how often it has waited.
"""
CANCEL_PAUSED: Final = 9
"""Cancel the orders that go with a pause; `account` is its scope, `market` its subject."""
EXIT_VAULT: Final = 10
"""Collect and withdraw everything that an exiting owner has; for the cursor see `exits`."""
PURGE_ACCOUNT: Final = 11
"""Close the account's pending cancels. The cursor is the number of positions left to visit."""
PURGE_KEY: Final = 12
"""Close the pending cancels of a key, whose number is stored as the account."""
STOP_MARKET: Final = 13
"""Close all orders of a market whose kill switch is active."""
STOP_VENUE: Final = 14
"""Close all orders of the venue when its kill switch is active.

The cursor is the last finished market.
"""
REVOKE_GRANTED: Final = 20
"""Revoke the keys that operators have granted for accounts. The cursor is the last key visited."""
CLOSE_MISSED: Final = 21
"""Close the account's orders whose heartbeat was missed.

The cursor is the number of positions left to visit. `market` is the id of the next order in the
last of them, negated for an ask, or 0 for the first.
"""
ANSWER_EXITS: Final = 22
"""Give every exiting owner another payment. The cursor is the last vault account visited."""


class BackgroundJob(Record):
    """Mass work that runs in slices, and its progress."""

    def __init__(self, number: i64, kind: i64, account: i64, market: i64) -> None:
        """Create a job that has not begun. Account or market is 0 if the kind has none."""
        self.number: i64 = number
        self.kind: i64 = kind
        self.account: i64 = account
        self.market: i64 = market
        self.cursor: i64 = 0
        # The job closes orders with ids below this, 0 before it has begun. Orders cancelled later
        # belong to another job at the end of the queue; otherwise one trader could keep this job
        # busy for ever. For an auction, this is the log entry until which it waits for other jobs.
        self.until: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.number)
        write_pair(out, self.kind, self.account)
        write_i64_le(out, self.market)
        write_i64_le(out, self.cursor)
        write_i64_le(out, self.until)


class JobQueue:
    """The queued jobs, from number `head` up to but not including `tail`."""

    def __init__(self, pages: Pages) -> None:
        """Create an empty queue."""
        self.head: i64 = 1
        self.tail: i64 = 1
        # How many are of called markets, and how many pay out; derived.
        self.uncrossings: i64 = 0
        self.payouts: i64 = 0
        self.table: PageTable = PageTable(pages, records.SWEEP)

    def add(self, kind: i64, account: i64, market: i64) -> BackgroundJob:
        """Add a job at the end of the queue and return it."""
        job = BackgroundJob(self.tail, kind, account, market)
        self.tail += 1
        self.keep(job)
        return job

    def keep(self, job: BackgroundJob) -> None:
        """Index a job, new or restored, by its number."""
        job.page = self.table.put(job.number, job)
        self.count(job, 1)

    def count(self, job: BackgroundJob, change: i64) -> None:
        """Update the counters for a job that was added or removed."""
        if job.kind == UNCROSS_MARKET:
            self.uncrossings += change
        elif job.kind == REDEEM_MARKET:
            self.payouts += change

    def waiting(self, number: i64) -> BackgroundJob | None:
        """Return the job with this number if it has not begun, so that new work can join it."""
        return None if number == self.head else self.get(number)

    def first(self) -> BackgroundJob | None:
        """Return the job that is running or runs next; None if the queue is empty."""
        return self.get(self.head)

    def get(self, number: i64) -> BackgroundJob | None:
        """Return the job with this number, None if it is finished."""
        job = self.table.get(number)
        return job if isinstance(job, BackgroundJob) else None

    def all(self) -> list[BackgroundJob | None]:
        """Return them in order; None for one that a snapshot lacks."""
        return [self.get(number) for number in range(self.head, self.tail)]

    def drop_first(self) -> None:
        """Remove the first job, which is finished."""
        job = self.first()
        assert job is not None
        self.table.drop(job.number)
        self.head += 1
        self.count(job, -1)

    def put_behind(self, job: BackgroundJob) -> None:
        """Move the first job to the end of the queue."""
        self.drop_first()
        job.number = self.tail
        self.tail += 1
        self.keep(job)
