"""Polls the matches and the outside odds of one table for the maker."""

import asyncio
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable
from typing import Final

import structlog

from quorumbook.cluster.services.markets.model import Match
from quorumbook.cluster.services.markets.resolvers.answer_notes import AnswerNotes
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.fixture import Status
from quorumbook.cluster.services.markets.sports.fixture_requests import coming_fixtures
from quorumbook.cluster.services.markets.sports.league_odds import LeagueOdds
from quorumbook.cluster.services.markets.sports.match_odds import MatchOdds, Pairing
from quorumbook.cluster.services.markets.sports.odds_board import OddsBoard
from quorumbook.cluster.services.markets.sports.odds_rules import MAY_BE_WALKOVER
from quorumbook.cluster.services.markets.sports.outside_books import OutsideBooks
from quorumbook.cluster.services.markets.sports.table import Matches
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_FAILURES_REPORTED: Final = 2
_UNUSABLE_REPORTED: Final = 3
"""If none of so many matches has usable odds, the source or the settings are wrong."""
_MARKETS_POLL_NS: Final = 60 * NANOSECONDS_PER_SECOND
"""Between two readings of a list that only names order books."""
_log = structlog.get_logger()


class OddsFeed:
    """Keeps a board current. Slow odds do not delay the score."""

    def __init__(self, sources: Sources, table: Matches, leads: dict[str, float]) -> None:
        """Serve a table that has `[matches.odds]`; `run` does the reading. See `OddsBoard`."""
        assert table.odds is not None
        self._sources, self._table, self._odds = sources, table, table.odds
        self.board: Final = OddsBoard(table, leads)
        self.news = asyncio.Event()
        """Is set and replaced when an answer arrives."""
        self.doubts: list[str] = []
        """For each coming or running match without usable odds, the reason."""
        self.unquoted: dict[str, str] = {}
        """For each league in which no match has usable odds, the reason of one."""
        self.credits_left: int | None = None
        """What the key of the odds may still spend, if their source says so."""
        self.followed: Final[list[Match]] = []
        """The markets in which the maker works. Of lines, only their order books are read."""
        self._leagues = LeagueOdds(sources, table.odds, table.ahead_ns)
        self._books = OutsideBooks(sources, table.odds)
        self._markets: list[MatchOdds] = []
        """The odds without their chances, if those come from order books."""
        self._asked: set[str] | None = None
        """The leagues of the last answer; None for all."""
        self._poll_at: dict[str, float] = {}
        self._failures: dict[str, str] = {}
        self._logged: dict[str, tuple[str, str]] = {}

    def troubles(self) -> list[str]:
        """Return why the table's matches have no fair values."""
        name = self._table.name
        found = [f"the {what} of {name}: {why}" for what, why in self._failures.items()]
        return found or [
            f"the odds of {name}{league and f' for {league}'}: no match has any; for example, {why}"
            for league, why in self.unquoted.items()
        ]

    def leagues_without_odds(self) -> list[str]:
        """Return the leagues that get no quotes. "" stands for the whole table."""
        return [""] if self._failures else list(self.unquoted)

    async def run(self) -> None:
        """Read until cancelled."""
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._poll("list", self._table.poll_ns, self._read_fixtures))
            if self._odds.books_url:
                poll_ns = min(_MARKETS_POLL_NS, 30 * self._odds.poll_ns)
                tasks.create_task(self._poll("markets", poll_ns, self._read_markets))
            read = self._read_books if self._odds.books_url else self._read_odds
            tasks.create_task(self._poll("odds", self._odds.poll_ns, read))

    async def _poll(self, what: str, poll_ns: int, read: Callable[[], Awaitable[None]]) -> None:
        failures = _FAILURES_REPORTED - 1  # A source that has never answered is reported at once.
        while True:
            # The time outlasts a lost connection, after which the maker starts this again.
            await asyncio.sleep(self._poll_at.get(what, 0) - time.monotonic())
            while what != "list" and not self._needs_odds(what):
                if self.board.odds_ns:
                    self._failures.pop(what, None)
                await self.news.wait()
            self._poll_at[what] = time.monotonic() + poll_ns / NANOSECONDS_PER_SECOND
            try:
                await read()
            except SourceFailedError as error:
                failures += 1
                if failures == _FAILURES_REPORTED:
                    _log.warning("maker_source_failed", reason=str(error))
                if failures >= _FAILURES_REPORTED:
                    self._failures[what] = str(error)
                continue
            failures = 0
            self._failures.pop(what, None)
            self.news.set()
            self.news = asyncio.Event()
            if self.board.odds_ns:
                self._note_pairings()

    def _needs_odds(self, what: str) -> bool:
        # The first answer is always asked for, which shows a wrong key before any match does.
        if what not in self._poll_at:
            return True
        return "list" not in self._failures and self.board.needs_odds(time.time_ns())

    async def _read_fixtures(self) -> None:
        self.board.take_fixtures(await coming_fixtures(self._sources, self._table), time.time_ns())

    async def _read_odds(self) -> None:
        asked_ns, notes = time.time_ns(), AnswerNotes()
        wanted = self.board.leagues_in_use(asked_ns) if self.board.odds_ns else None
        self.board.take_odds(await self._leagues.read(wanted, notes), asked_ns, notes)
        self._asked = wanted
        if notes.credits_left is not None:
            self.credits_left = notes.credits_left

    async def _read_markets(self) -> None:
        self._markets = await self._leagues.read(None, AnswerNotes())

    async def _read_books(self) -> None:
        asked_ns, notes = time.time_ns(), AnswerNotes()
        lines = (self.board.odds_of(match) for match in self.followed if match.line)
        wanted = _tokens(self._table, self.board) | {odds.token for odds in lines if odds}
        all_odds = await self._books.priced(self._markets, wanted, asked_ns, notes)
        self.board.take_odds(all_odds, asked_ns, notes)

    def _note_pairings(self) -> None:
        """Log each pairing when it is new or has changed."""
        before, self._logged = self._logged, {}
        shown = _to_show(self._table, self.board)
        self._note_leagues(shown)
        for fixture, prices, doubt in shown:
            said = self._logged[fixture.id] = prices.title if prices else "", doubt
            if said != before.get(fixture.id):
                about = {"table": self._table.name, "match": fixture.id, "title": fixture.title}
                if doubt:
                    _log.warning("match_not_quoted", **about, reason=doubt)
                else:
                    _log.info("match_paired", **about, odds_of=said[0])
        self.doubts = [doubt for _, doubt in self._logged.values() if doubt]

    def _note_leagues(self, shown: list[Pairing]) -> None:
        doubts: dict[str, list[str]] = defaultdict(list)
        for fixture, _, doubt in shown:
            league = fixture.league
            awaits_poll = (
                self._asked is not None and league in self._odds.leagues.keys() - self._asked
            )
            if doubt != MAY_BE_WALKOVER and not awaits_poll:  # Nobody can repair those.
                doubts[league].append(doubt)
        self.unquoted = {
            league: self._leagues.failures.get(league) or own[0]
            for league, own in doubts.items()
            if all(own) and (league or len(own) >= _UNUSABLE_REPORTED)
        }


async def current_pairings(table: Matches, notes: AnswerNotes | None = None) -> list[Pairing]:
    """Ask both sources once, and return what the maker would pair. Raises MarketsFileError."""
    assert table.odds is not None
    sources, board, notes = Sources(), OddsBoard(table), notes or AnswerNotes()
    try:
        board.take_fixtures(await coming_fixtures(sources, table), time.time_ns())
        all_odds = await (leagues := LeagueOdds(sources, table.odds, table.ahead_ns)).read(
            None, notes
        )
        if table.odds.books_url:
            board.take_odds(all_odds, time.time_ns())
            notes.forget()  # The list's cache and its cost say nothing about the books.
            books, wanted = OutsideBooks(sources, table.odds), _tokens(table, board)
            all_odds = await books.priced(all_odds, wanted, time.time_ns(), notes)
    except SourceFailedError as error:
        raise table.place.error("odds", str(error)) from error
    finally:
        await sources.close()
    for league, reason in leagues.failures.items():
        raise table.place.error("odds", f"for {league}, {reason}")
    board.take_odds(all_odds, time.time_ns(), notes)
    return _to_show(table, board)


def _tokens(table: Matches, board: OddsBoard) -> set[str]:
    """Return the order books that the maker needs."""
    return {one.odds.token for one in _to_show(table, board) if one.odds}


def _to_show(table: Matches, board: OddsBoard) -> list[Pairing]:
    """Return those of coming and running matches, with what else keeps the maker out of them."""
    assert table.odds is not None
    now_ns, shown = time.time_ns(), []
    for one in sorted(board.pairings.values(), key=lambda one: one.fixture.starts_ns):
        is_live = one.fixture.status is Status.PLAYING and table.odds.in_play
        doubt = "its score is not known" if is_live and not one.fixture.score else ""
        if is_live and board.is_cached:
            doubt = "its odds come from a cache, which is too slow for a running match"
        if one.odds and (one.odds.updated_ns or board.odds_ns) <= now_ns - table.odds.max_age_ns:
            doubt = "its odds are older than `max_age`"
        if one.odds and not is_live and one.odds.starts_ns <= now_ns:
            doubt = "its odds say that it has started, and the feed of matches does not"
        if is_live or table.coming([one.fixture], now_ns):
            shown.append(one._replace(doubt=one.doubt or doubt))
    return shown
