"""Keeps the earnings in the database up to date, and makes each day final after its end."""

import threading
import time
import zlib
from pathlib import Path
from typing import Final

import msgspec
import structlog

from quorumbook.client.history.database import MAINTENANCE_LIMITS, Database, Transaction
from quorumbook.client.history.source import read_source
from quorumbook.cluster.runtime.catalogue import reward_terms
from quorumbook.cluster.runtime.catalogue.reward_earnings import cost_of, first_open_day, save_day
from quorumbook.cluster.runtime.catalogue.reward_terms import LEAST, Settings, day_text
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.rewards.book import Book
from quorumbook.cluster.services.rewards.day import Day, recorded_until
from quorumbook.contracts.addresses import AddressError, parse_address

_SHOWN: Final = LEAST // 100
"""Smaller earnings are not written before the day is final."""
_log = structlog.get_logger()


class Calculator:
    """Several may run at once, and each may be killed at any time: all find the same."""

    def __init__(self, database: Database, maker_file: Path | None = None) -> None:
        """Exclude the wallet whose address is in `maker_file`, as soon as that exists."""
        self._database = database
        self._maker_file = maker_file
        self._day: Day | None = None
        self.stopped: Final = threading.Event()
        self.until_ns = 0
        """How far earnings are calculated; 0 while rewards are off."""

    def catch_up(self) -> None:
        """Calculate as far as the history is. Raises DatabaseError, StoppedError."""
        self._exclude_maker()
        while self._step():
            pass

    def _exclude_maker(self) -> None:
        maker = maker_in(self._maker_file)
        with self._database.transaction(read_only=True) as transaction:
            if maker is None or reward_terms.read_settings(transaction) is None:
                return
            if maker in reward_terms.excluded(transaction):
                return
        with self._database.transaction() as transaction:
            reward_terms.exclude(transaction, maker, time.time_ns())

    def _step(self) -> bool:
        """Calculate up to the next midnight at most; return whether it was reached."""
        kept, self._day = self._day, None  # After an error, memory and database may differ.
        with self._database.transaction(read_only=True, limits=MAINTENANCE_LIMITS) as transaction:
            recorded_ns = recorded_until(transaction)
            settings = reward_terms.read_settings(transaction)
            if settings is None:
                self.until_ns = 0
                return False
            day = self._day_to_continue(transaction, settings, kept)
            day_ns, before_ns = day.terms.day_ns, day.book.until_ns
            until_ns = min(recorded_ns, day_ns if before_ns < day_ns else day.end_ns)
            if until_ns > before_ns:
                day.advance(transaction, until_ns, self.stopped)
        is_midnight = until_ns > before_ns and until_ns in {day_ns, day.end_ns}
        if until_ns > before_ns:
            self._save(day, is_midnight=is_midnight)
        self._day, self.until_ns = day, max(day.book.until_ns, day_ns)
        return is_midnight

    def _day_to_continue(
        self, transaction: Transaction, settings: Settings, kept: Day | None
    ) -> Day:
        """Return the day in memory, or begin it again if its terms or its history have changed."""
        day_ns = first_open_day(transaction, settings)
        terms = reward_terms.terms_of_day(transaction, settings, day_ns)
        rewinds = read_source(transaction).rewinds
        if kept is not None and kept.terms == terms and kept.book.rewinds == rewinds:
            return kept
        row = transaction.row("SELECT content FROM web_reward_books")
        book = msgspec.msgpack.decode(zlib.decompress(row[0]), type=Book) if row else None
        if book is None or book.rewinds != rewinds or book.until_ns > day_ns:
            book = Book(rewinds)
        return Day(terms, book, reward_terms.referral_of)

    def _save(self, day: Day, *, is_midnight: bool) -> None:
        day_ns, until_ns, earnings = day.terms.day_ns, day.book.until_ns, day.earnings()
        is_final = until_ns == day.end_ns
        statement = msgspec.json.encode(day.statement()) if is_final else b""
        book = zlib.compress(msgspec.msgpack.encode(day.book), 1) if is_midnight else b""
        with self._database.transaction() as transaction:
            if until_ns > day_ns:
                shown = [one for one in earnings if is_final or one.amount >= _SHOWN]
                save_day(transaction, day_ns, until_ns, shown, statement)
            if book:
                transaction.upsert("web_reward_books", ("id", "content"), [(1, book)], key=("id",))
        if is_final:
            _log.info("rewards_final", day=day_text(day_ns), **cost_of(earnings)._asdict())


def maker_in(file: Path | None) -> bytes | None:
    """Return the address in the file that names the exchange's market maker, if there is one."""
    if file is None or not file.exists():
        return None
    try:
        return parse_address(file.read_text().strip())
    except AddressError as error:
        raise DeploymentError(f"{file}: {error}") from error
