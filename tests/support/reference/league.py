"""Matches and their odds on the loopback interface, for tests of parlays with a real house."""

import time
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Final

from aiohttp import web

from quorumbook.client.history.database import open_database
from quorumbook.cluster.runtime.catalogue.parlay_legs import Offer, read_offer
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.markets.sports.fixture import Team
from tests.support.league import BY_ID, ODDS, SOURCE, League, game
from tests.support.markets import serving_in_thread
from tests.support.waiting import wait_until

MATCHES: Final = (
    SOURCE.replace('wait = "60s"', 'wait = "1d"\nmost = 20')
    + BY_ID
    + 'cancelled = "cancelled"\n'
    + ODDS.replace("decimal", "probability").replace("11s", "60s")
)
"""A markets file in which URL stands for the league's address."""
WAITS: Final = {"challenge_seconds": 20}
"""A reference exchange needs these to list the matches."""


class LocalLeague(League):
    """Match n is "Owls n" against "Foxes n". It has one market, in which YES is the home team."""

    file: Path

    def __init__(self, chances: Sequence[float] = (0.5, 0.5, 0.8)) -> None:
        """List a match for each chance of a home team. They start in an hour."""
        super().__init__(*(game(one + 1, 0, start=_in(3_600)) for one in range(len(chances))))
        self.odds = self.games
        for match, chance in enumerate(chances, 1):
            self.set_chance(match, chance)

    def set_chance(self, match: int, chance: float) -> None:
        """Change the odds. After a jump of over 0.15, the maker pauses for five seconds."""
        self.games[match - 1]["odds"] = [chance, round(1 - chance, 6)]

    def start(self, match: int) -> None:
        """Start a match now."""
        self.games[match - 1] |= {"state": "live", "start": _in(-1)}

    def finish(self, match: int, *, home_wins: bool) -> None:
        """End a match. Its result is final after 20 seconds, if `challenge_seconds` allows that."""
        score = [2, 1] if home_wins else [1, 2]
        self.games[match - 1] |= {"state": "over", "start": _in(-1), "score": score}

    def cancel(self, match: int) -> None:
        """Call a match off."""
        self.games[match - 1]["state"] = "cancelled"

    def markets_in(self, offer: Offer) -> dict[int, int]:
        """Return the market of each match that has a price in an offer."""
        return {
            one["id"]: leg.market
            for one in self.games
            for leg in offer.legs.values()
            if leg.yes_price and Team("", one["teams"][0].lower()).digest in leg.market_name
        }

    def await_legs(self, database: str) -> dict[int, int]:
        """Wait until the house offers all matches, and return the market of each."""
        wait_until(lambda: len(self.markets_in(offer_in(database))) == len(self.games), 180)
        return self.markets_in(offer_in(database))


def offer_in(database: str) -> Offer:
    """Return what the house has published."""
    with closing(open_database(database)) as opened, opened.transaction(read_only=True) as one:
        return read_offer(one)


@contextmanager
def local_league(
    folder: Path, chances: Sequence[float] = (0.5, 0.5, 0.8), parlays: str = ""
) -> Iterator[LocalLeague]:
    """Serve a league, and write its markets file. For `up`, that needs the lines of `parlays`."""
    league = LocalLeague(chances)

    async def answer(request: web.Request) -> web.Response:
        found = league.answer(request)
        return found if isinstance(found, web.Response) else web.json_response(found)

    with serving_in_thread(answer) as url:
        league.file = folder / "league.toml"
        league.file.write_text(
            MATCHES.replace("URL", url) + (parlays and f"[parlays]\n{parlays}\n")
        )
        yield league


def _in(seconds: int) -> str:
    return at_text((int(time.time()) + seconds) * 10**9)
