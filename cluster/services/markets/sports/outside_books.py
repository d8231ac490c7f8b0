"""Takes the odds from order books in the format of Polymarket's `POST /books`.

Its list of markets is cached for minutes, so that only names the teams and their token.
"""

from collections.abc import Container, Mapping, Sequence
from datetime import datetime
from typing import Final

from quorumbook.cluster.runtime.parsing.written_times import nanoseconds_of
from quorumbook.cluster.services.markets.resolvers.answer_notes import AnswerNotes
from quorumbook.cluster.services.markets.resolvers.json_fields import number_at, text_at, time_in
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.source import JsonAddress
from quorumbook.cluster.services.markets.sports.line_odds import LineOdds
from quorumbook.cluster.services.markets.sports.list_entries import entries_at
from quorumbook.cluster.services.markets.sports.match_odds import MatchOdds
from quorumbook.cluster.services.markets.sports.odds_formats import BOOK_SPREAD_MAX
from quorumbook.cluster.services.markets.sports.odds_source import OddsSource
from quorumbook.config.json_text import encode_json
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND as SECOND_NS

_AT_ONCE: Final = 50
_QUIET_NS: Final = 600 * SECOND_NS
"""Before a match, a sound book may stand still for so long."""
_Levels = list[tuple[float, float]]
"""Prices with their shares, the best first."""


class OutsideBooks:
    """Remembers when each book has changed, because a frozen server may still give the time."""

    def __init__(self, sources: Sources, odds: OddsSource) -> None:
        """Serve a source that has `books`."""
        self._sources, self._odds = sources, odds
        self._seen: dict[str, tuple[object, int, int]] = {}
        """By token: the levels, when they changed, and the highest timestamp so far."""

    async def priced(
        self,
        all_odds: Sequence[MatchOdds],
        wanted: Container[str],
        asked_ns: int,
        notes: AnswerNotes,
    ) -> list[MatchOdds]:
        """Return the odds, with chances if their token is wanted. Raises SourceFailedError."""
        provider = self._odds.provider
        books: dict[str, object] = {}
        named = [match.token for match in all_odds]
        named += [line.token for match in all_odds for line in match.lines]
        tokens = list(dict.fromkeys(token for token in named if token in wanted))
        address = JsonAddress(self._odds.books_url, "", headers=provider.headers)
        try:
            for first in range(0, len(tokens), _AT_ONCE):
                body = encode_json([{"token_id": one} for one in tokens[first : first + _AT_ONCE]])
                answer = await self._sources.document(address, notes, body)
                books |= {text_at(one, "/asset_id"): one for one in entries_at(answer, "")}
        except SourceFailedError as error:
            raise type(error)(f"{provider.name}, asked for its books, {error}") from error
        self._seen = {token: one for token, one in self._seen.items() if token in wanted}
        return [
            self.with_book(match, books.get(match.token), asked_ns)._replace(
                lines=tuple(self._line(match, line, books, asked_ns) for line in match.lines)
            )
            for match in all_odds
        ]

    def _line(
        self, match: MatchOdds, line: LineOdds, books: Mapping[str, object], asked_ns: int
    ) -> LineOdds:
        read = self.with_book(match._replace(token=line.token), books.get(line.token), asked_ns)
        if read.fault:
            return line._replace(fault=read.fault)
        chances = read.chances[::-1] if line.is_reversed else read.chances
        return line._replace(
            chances=chances, width=read.width, updated_ns=read.updated_ns, fault=""
        )

    def with_book(self, prices: MatchOdds, book: object, asked_ns: int) -> MatchOdds:
        """Return odds with the chances of a book, or with the reason why it gives none."""
        try:
            if book is None:
                raise SourceFailedError("has given no order book for it")  # noqa: TRY301 - one text for all faults
            bids, asks = _levels(book, "/bids")[::-1], _levels(book, "/asks")
            bid, ask = self._prices(bids, asks)
            stamp = time_in(text_at(book, "/timestamp"))
        except SourceFailedError as error:
            return prices._replace(fault=f"{self._odds.provider.name} {error}")
        # A book without a clear time counts as very old.
        stamp_ns = nanoseconds_of(stamp) if isinstance(stamp, datetime) and stamp.tzinfo else 1
        before, changed_ns, newest_ns = self._seen.get(prices.token, (None, 0, 0))
        if stamp_ns < newest_ns:
            return prices._replace(fault=f"{self._odds.provider.name} has sent an older order book")
        changed_ns = changed_ns if before == (bids, asks) else asked_ns
        # One timestamp from the future must not make all later books look old.
        self._seen[prices.token] = (bids, asks), changed_ns, max(newest_ns, min(stamp_ns, asked_ns))
        updated_ns = min(changed_ns, stamp_ns)
        if asked_ns < prices.starts_ns and asked_ns - updated_ns < _QUIET_NS:
            updated_ns = asked_ns
        middle = round((bid + ask) / 2, 6)
        return prices._replace(
            chances=(middle, 1 - middle), width=round(ask - bid, 6), updated_ns=updated_ns, fault=""
        )

    def _prices(self, bids: _Levels, asks: _Levels) -> tuple[float, float]:
        """Return the prices that `depth` shares reach, which a small order cannot move."""
        if bids and asks and bids[0][0] >= asks[0][0]:
            raise SourceFailedError("has a crossed order book")
        bid, ask = (_price_at(one, self._odds.depth) for one in (bids, asks))
        if not bid or not ask or round(ask - bid, 6) > BOOK_SPREAD_MAX:
            raise SourceFailedError(
                f"has a thin order book: it does not bid for and offer {self._odds.depth} shares "
                f"within {BOOK_SPREAD_MAX:.2f}"
            )
        return bid, ask


def _levels(book: object, pointer: str) -> _Levels:
    """Return a side from its lowest price. Polymarket's documents differ on the order."""
    levels = [
        (float(number_at(one, "/price")), float(number_at(one, "/size")))
        for one in entries_at(book, pointer)
    ]
    if not all(0 < price < 1 and size >= 0 for price, size in levels):
        raise SourceFailedError("has an order book with an impossible price or size")
    return sorted(one for one in levels if one[1])


def _price_at(levels: _Levels, shares: float) -> float:
    for price, size in levels:
        shares -= size
        if shares <= 0:
            return price
    return 0.0
