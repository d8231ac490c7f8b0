"""Decides when the maker looks at which markets: after a fill, at an opening, and seldom else."""

import asyncio
import time
from collections import Counter, defaultdict
from contextlib import suppress
from dataclasses import dataclass, field
from heapq import heappop, heappush
from pathlib import Path
from typing import Final

import structlog

from quorumbook.client import Client, ClientError, RejectedError
from quorumbook.client.errors import LoginRefusedError
from quorumbook.client.event_types.private_events import Deposited, OrderClosed, OrderFilled
from quorumbook.client.streams.subscription import Subscription
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.service.steps import watched_step
from quorumbook.cluster.runtime.venue.trading_rules import require_known_rules
from quorumbook.cluster.services.markets.directory import Directory, Listed
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.maker.bookkeeping import Bookkeeper
from quorumbook.cluster.services.markets.maker.following import Follower
from quorumbook.cluster.services.markets.maker.fundings import Fundings
from quorumbook.cluster.services.markets.maker.house.status import HouseStatus
from quorumbook.cluster.services.markets.maker.leg_values import LegValues
from quorumbook.cluster.services.markets.maker.memory import Memory
from quorumbook.cluster.services.markets.maker.quoting import Group, Outcome, Quoter
from quorumbook.cluster.services.markets.maker_settings import maker_settings
from quorumbook.cluster.services.markets.resolvers.sources import Sources, chain_urls
from quorumbook.cluster.services.markets.sports.match_starts import MatchStarts
from quorumbook.cluster.services.markets.sports.odds_feed import OddsFeed
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.protocol.refusals import Refusal

LOOK_SECONDS: Final = 1.0
"""Between two looks for new markets."""
CHECK_SECONDS: Final = 600.0
"""A complete ladder is checked this often, because operators can change times and fees."""
_RETRY_SECONDS: Final = (0.25, 60.0)
_TOURNAMENT_SECONDS: Final = 2.0
"""No event tells the maker that a team trades again, and people wait for its price."""
_REST_SECONDS: Final = 0.05
"""After a pass, so that the next one handles several fills."""
_MARKETS_AT_ONCE: Final = 50
_NEED_HELP: Final = frozenset(
    {
        Code.INSUFFICIENT_FUNDS,
        Code.TOO_MANY_OPEN_ORDERS,
        Code.TOO_MANY_POSITIONS,
        Code.POSITION_LIMIT_EXCEEDED,
        Code.ACCOUNT_STOPPED,
        Code.KEY_STOPPED,
    }
)
"""Rejections that concern the maker's account. Others, such as a pause, concern every trader."""
_log = structlog.get_logger()


@dataclass(slots=True)
class MakerStatus:
    """What the metrics show."""

    trouble: str = "starting"
    """Why the maker cannot trade at all."""
    quoted: int = 0
    hindered: Counter[Code] = field(default_factory=Counter)
    """Markets whose ladder lacks steps until somebody helps, by the code of the rejection."""
    cash_free: int = 0
    cash_locked: int = 0
    placed: int = 0
    fills: int = 0
    failing_sources: list[str] = field(default_factory=list)
    """What is wrong with each source that gives no fair value."""
    edited: list[int] = field(default_factory=list)
    """Rows that it has left, because they have traded with another price or liquidity."""
    loss_today: int = 0
    is_stopped: bool = False
    """Whether today's loss has reached its limit."""
    rejections: Counter[Code] = field(default_factory=Counter)
    matches_without_odds: int = 0
    house: HouseStatus = field(default_factory=HouseStatus)
    unquoted_leagues: list[str] = field(default_factory=list)
    """Each with its table's name, as in "football PL"."""
    credits_left: dict[str, int] = field(default_factory=dict)
    """By table, what its source of odds says that the key may still spend."""


@dataclass(slots=True)
class _Entry:
    group: Group
    due: float = float("inf")
    retry_s: float = _RETRY_SECONDS[0]
    last: Outcome = field(default_factory=Outcome)


class Maker:
    """Keeps orders in each open market that has liquidity, from a file or from the log."""

    def __init__(
        self,
        client: Client,
        file: MarketsFile,
        status: MakerStatus,
        ledger: Path | None = None,
        directory: Directory | None = None,
        *,
        wallet: bytes = b"",
    ) -> None:
        """Trade with `client`, whose key is the only one that trades for its account.

        Prices, `daily_loss` and outside odds need the file `ledger`. The maker's memory is kept
        beside it. Raises DeploymentError if one is damaged. A `directory` finds other markets than
        those of the file. If the log names `wallet` as the exchange's maker, it also quotes the
        markets that are funded there.
        """
        self._client = client
        self._status = status
        self._settings = settings = maker_settings(file.maker)
        follows = settings.follow or file.follows_prices
        self._sources = Sources(chain_urls(file.resolvers) if follows else ())
        tables = tuple(one for one in file.matches if one.terms.liquidity)
        self._memory = memory = Memory(ledger and ledger.with_suffix(".memory.json"))
        self._odds = {
            table.name: OddsFeed(self._sources, table, memory.leads_of(table.name))
            for table in tables
            if table.odds
        }
        without_odds = tuple(one for one in tables if not one.odds)
        self._matches = MatchStarts(client, self._sources, without_odds)
        self._fundings = Fundings(wallet)
        self._paused: frozenset[int] = frozenset()
        self._quoter = Quoter(client, settings, self._matches, memory, self._fundings)
        self._books: Bookkeeper | None = None
        self._follower: Follower | None = None
        self._followed: dict[int, Listed] = {}
        if follows or settings.daily_loss or self._odds:
            assert ledger is not None
            self._books = Bookkeeper(client, ledger, settings.daily_loss)
            self._follower = Follower(
                client, self._quoter, self._books, self._sources, settings, self._odds
            )
        self._directory = directory or Directory(file)
        self._known: dict[int, Listed] = {}
        self._entries: dict[int, _Entry] = {}
        """By the number of each of their markets."""
        self._queue: list[tuple[float, int]] = []
        self._woken = asyncio.Event()
        boards = {name: feed.board for name, feed in self._odds.items()}
        self.leg_values: Final = LegValues(boards, self._followed, self._parlays_until)

    async def run(self) -> None:
        """Quote until cancelled. Raises LoginRefusedError when the key is revoked or unknown."""
        while True:
            try:
                await self._serve()
            except ClientError as error:
                lost = {Refusal.KEY_REVOKED, Refusal.KEY_UNKNOWN}
                if isinstance(error, LoginRefusedError) and error.reason in lost:
                    raise
                _log.warning("maker_interrupted", reason=str(error))
                self._status.trouble = str(error)
                await asyncio.sleep(LOOK_SECONDS)

    async def close(self) -> None:
        """Save its files, and close the connections to sources."""
        await self._sources.close()
        await self._memory.save()
        if self._books is not None and self._books.ledger.account:
            await self._books.save()

    def _parlays_until(self, market: int) -> int:
        last = self._follower.outcomes.get(market) if self._follower else None
        is_out = self._quoter.is_stopped or market in self._fundings.paused
        return last.parlays_until_ns if last and not is_out else 0

    async def _serve(self) -> None:
        await self._client.open()
        await require_known_rules(self._client.queries)
        # A session's commands are executed in order. After this reply, none is still on its way.
        with suppress(RejectedError):
            await self._client.orders.cancel(0, client_order_id=1)
        await self._memory.forget_ended(self._client.queries)
        books = self._books
        executions = await (books.resume() if books else self._client.market_data.executions())
        following = asyncio.create_task(self._follow(executions))
        watching = asyncio.create_task(self._watch_matches())
        try:
            for entry in self._entries.values():
                self._schedule(entry, 0)
            look_at = 0.0
            while not following.done():
                with watched_step("a round of quoting"):
                    if time.monotonic() >= look_at:
                        await self._look()
                        look_at = time.monotonic() + LOOK_SECONDS
                    await self._work(until=look_at)
                if watching.done():
                    watching.result()
            following.result()
        finally:
            executions.close()
            following.cancel()
            watching.cancel()
            if self._follower is not None:
                await self._follower.stop()
            await asyncio.gather(following, watching, return_exceptions=True)

    async def _watch_matches(self) -> None:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._matches.run(self._note_matches))
            for feed in self._odds.values():
                tasks.create_task(feed.run())

    def _note_matches(self, table: str, ids: set[str]) -> None:
        for entry in self._entries.values():
            match = entry.group.members[0].plan.match
            if match is not None and match.table == table and match.id in ids:
                entry.retry_s = _RETRY_SECONDS[
                    0
                ]  # The scheduler may move its start a little later.
                self._schedule(entry, 0)

    async def _follow(self, executions: Subscription) -> None:
        async for event in executions:
            if self._books is not None:
                self._books.take(event)
            if isinstance(event, OrderFilled | OrderClosed):
                self._status.fills += isinstance(event, OrderFilled)
                if entry := self._entries.get(event.market):
                    self._schedule(entry, 0)
            elif isinstance(event, Deposited):
                for entry in self._entries.values():
                    if Code.INSUFFICIENT_FUNDS in entry.last.rejections:
                        self._schedule(entry, 0)

    async def _look(self) -> None:
        """Find new markets, and bring the status up to date."""
        await self._client.open()  # An idle session may have been evicted.
        await self._directory.refresh(self._client.queries)
        await self._fundings.refresh(self._client.queries)
        if self._listed() != self._known:
            self._regroup()
        await self._follow_pauses()
        account = await self._client.queries.account()
        if account is not None:
            self._status.cash_free, self._status.cash_locked = (
                account.cash_free,
                account.cash_locked,
            )
        failing = list(self._matches.troubles.values())
        failing += [one for feed in self._odds.values() for one in feed.troubles()]
        self._status.matches_without_odds = sum(len(one.doubts) for one in self._odds.values())
        self._status.credits_left = {
            table: feed.credits_left
            for table, feed in self._odds.items()
            if feed.credits_left is not None
        }
        self._status.unquoted_leagues = [
            f"{table} {league}".strip()
            for table, feed in self._odds.items()
            for league in feed.leagues_without_odds()
        ]
        if self._books is not None and self._follower is not None:
            await self._check_loss(self._books)
            await self._check_follower(self._follower)
            failing += self._follower.troubles()
        self._status.failing_sources = failing
        await self._memory.save()

    def _listed(self) -> dict[int, Listed]:
        """Return the markets of the log and of the file. In an event of both, the file counts.

        Only the log knows the late teams of a tournament, so there it is the other way round.
        """
        filed = {
            number: listed
            for number, listed in self._directory.listed.items()
            if not listed.event.spares
        }
        pools = {listed.event_number for listed in filed.values() if listed.event.exclusive}
        funded = self._fundings.listed.items()
        return {
            number: listed for number, listed in funded if listed.event_number not in pools
        } | filed

    def _forget(self, number: int) -> None:
        self._directory.forget(number)
        self._fundings.forget(number)
        self._known.pop(number, None)

    async def _follow_pauses(self) -> None:
        """Leave the markets that the maker was taken out of, and return to the others."""
        paused = self._fundings.paused
        for number in paused ^ self._paused:
            if entry := self._entries.get(number):
                self._schedule(entry, 0)
            elif number in paused and number in self._followed:
                with suppress(RejectedError):  # Its orders are being cancelled already.
                    await self._client.orders.cancel_all(market=number)
        self._paused = paused

    async def _check_loss(self, books: Bookkeeper) -> None:
        await books.look()
        self._status.loss_today = books.ledger.loss
        if books.is_stopped != self._quoter.is_stopped:
            self._status.is_stopped = self._quoter.is_stopped = books.is_stopped
            event = "maker_stopped_for_today" if books.is_stopped else "maker_resumed"
            _log.warning(event, loss=usdc(books.ledger.largest_loss))
            for entry in self._entries.values():
                self._schedule(entry, 0)

    async def _check_follower(self, follower: Follower) -> None:
        for number in await follower.assign(self._followed.values()):
            self._forget(number)
            self._memory.forget([number])
            del self._followed[number]
        self._status.rejections.update(follower.rejections)
        follower.rejections.clear()
        self._count()

    def _regroup(self) -> None:
        members: dict[tuple[int, int], list[Listed]] = defaultdict(list)
        self._followed.clear()
        for one in self._listed().values():
            plans = one.event.markets if one.event.exclusive else (one.plan,)
            has_odds = one.plan.match is not None and one.plan.match.table in self._odds
            if has_odds or self._follows(one):
                self._followed[one.number] = one
                self._memory.note_fair_value(one.record)
            elif any(plan.terms.liquidity for plan in plans):
                members[one.event_number, 0 if one.event.exclusive else one.number].append(one)
            else:
                self._forget(one.number)
        self._known = self._listed()
        before, self._entries = self._entries, {}
        for listed in members.values():
            group, entry = Group(tuple(listed)), before.get(listed[0].number)
            if entry is None or entry.group != group:
                entry = _Entry(group)
                # A period of a series is never quoted early, whoever may have opened it.
                opens_ns = listed[0].plan.opens_ns if listed[0].event.period else 0
                self._schedule(entry, _seconds_until(opens_ns))
            self._entries.update((one.number, entry) for one in listed)
        self._count()

    def _follows(self, listed: Listed) -> bool:
        """Unless the file asks for it, a market keeps its way of quoting after a trade."""
        if self._settings.follow is None and self._memory.has_traded_on_curve(listed.record):
            return False
        return self._settings.follows(listed.event, listed.plan)

    def _schedule(self, entry: _Entry, seconds: float) -> None:
        due = time.monotonic() + seconds
        if due < entry.due:
            entry.due = due
            heappush(self._queue, (due, entry.group.members[0].number))
            self._woken.set()

    async def _work(self, until: float) -> None:
        """Make a pass over groups that are due, or wait for one."""
        entries: list[_Entry] = []
        markets = 0
        while self._queue and self._queue[0][0] <= time.monotonic() and markets < _MARKETS_AT_ONCE:
            due, number = heappop(self._queue)
            entry = self._entries.get(number)
            if entry is not None and entry.due == due:
                entry.due = float("inf")  # A fill from now on asks for another pass.
                entries.append(entry)
                markets += len(entry.group.members)
        if not entries:
            self._status.trouble = ""
            self._woken.clear()
            wake_at = min(until, self._queue[0][0]) if self._queue else until
            with suppress(TimeoutError):
                await asyncio.wait_for(self._woken.wait(), wake_at - time.monotonic())
            return
        outcomes = await self._quoter.requote([one.group for one in entries])
        for entry, outcome in zip(entries, outcomes, strict=True):
            self._take(entry, outcome)
        self._count()
        if markets < _MARKETS_AT_ONCE:  # No backlog is left, so all ladders are laid.
            self._status.trouble = ""
            await asyncio.sleep(_REST_SECONDS)

    def _take(self, entry: _Entry, outcome: Outcome) -> None:
        """Note what a pass did, and plan the next."""
        self._status.rejections.update(outcome.rejections)
        for code in outcome.rejections.keys() - entry.last.rejections.keys():
            _log.info("maker_order_rejected", market=entry.group.members[0].number, code=code.name)
        if outcome.is_edited and not entry.last.is_edited:
            reason = "it has traded with another price, liquidity or way of quoting"
            _log.warning("maker_left_market", market=entry.group.members[0].number, reason=reason)
        entry.last = outcome
        least, most = _RETRY_SECONDS
        if self._fundings.first_teams.get(entry.group.members[0].event_number):
            most = most if outcome.rejections else min(most, _TOURNAMENT_SECONDS)
        if outcome.is_over:
            for one in entry.group.members:
                self._forget(one.number)
                del self._entries[one.number]
        elif outcome.changed:
            entry.retry_s = least
            self._schedule(entry, 0)
        elif outcome.next_ns and not outcome.rejections:
            entry.retry_s = least
            self._schedule(entry, min(most, max(least, _seconds_until(outcome.next_ns))))
        elif outcome.waiting or outcome.rejections or not outcome.quoted:
            self._schedule(entry, entry.retry_s)
            entry.retry_s = min(most, 1.5 * entry.retry_s)
        else:
            self._schedule(entry, CHECK_SECONDS)

    def _count(self) -> None:
        last = [
            entry.last
            for number, entry in self._entries.items()
            if number == entry.group.members[0].number
        ]
        # A series or a table of matches goes on with the new terms in its later markets.
        self._status.edited = [
            number
            for number, entry in self._entries.items()
            if entry.last.is_edited
            if not ((first := entry.group.members[0]).event.period or first.plan.match)
        ]
        last += self._follower.outcomes.values() if self._follower else ()
        self._status.placed = self._quoter.placed
        self._status.quoted = sum(one.quoted for one in last)
        hindered: Counter[Code] = Counter()
        for one in last:
            if one.rejections and (codes := _NEED_HELP & one.rejections.keys()):
                hindered[min(codes)] += one.quoted
        self._status.hindered = hindered


def _seconds_until(time_ns: int) -> float:
    return max(0.0, (time_ns - time.time_ns()) / NANOSECONDS_PER_SECOND)
