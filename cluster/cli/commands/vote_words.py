"""Puts a vote about an event or a market into words that were checked against the log.

A thief on a web server can write the catalogue. So names come from the log, other texts count only
if they have the hash in the log or in the vote, and every difference is shown. All texts are
quoted, so that none can pass for a line of ours.
"""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

import msgspec

from quorumbook.client import Client
from quorumbook.client.market_rules import rules_hash
from quorumbook.client.record_types.key_records import VoteRecord
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.cli.commands.options.final_steps import outcome_text
from quorumbook.cluster.cli.commands.options.titles import read_texts
from quorumbook.cluster.runtime.catalogue.team_names import (
    MATCH_MARKET,
    confirmed_teams,
    match_titles,
)
from quorumbook.cluster.runtime.catalogue.waiting_rules import waiting_rules
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.runtime.parsing.titles import log_name
from quorumbook.cluster.runtime.venue.results import proposed_price, steps_for, void_prices_of
from quorumbook.cluster.runtime.venue.votes import fields_of, number_in
from quorumbook.cluster.services.markets.model import evidence_hash
from quorumbook.cluster.services.markets.series import is_period
from quorumbook.node.domain import commands
from quorumbook.node.domain.event_results import winner_places
from quorumbook.node.domain.terms import MarketState, PauseScope, ResolutionStage, Scope
from quorumbook.node.domain.units import PRICE_SCALE

_WITH_PRICE: Final = frozenset({commands.PROPOSE, commands.DECIDE, commands.MARKET_RESOLVE})
_WITHOUT_WINDOW: Final = frozenset({commands.MARKET_RESOLVE, commands.EVENT_RESOLVE})
_NOT_CONFIRMED: Final = "NOT CONFIRMED BY THE LOG"
_CHANGED: Final = "this will be rejected: the event's markets have changed, or do not fit it"


class _Evidence(msgspec.Struct):
    text: str


class Words(NamedTuple):
    """What a vote is about. Both lists are empty for one that is about no event or market."""

    summary: list[str]
    rules: list[str]
    """The rules that decide the result, which may be long."""


class _Question(NamedTuple):
    """An event and its markets from the log, and what the catalogue says about them."""

    event: EventRecord
    markets: dict[int, MarketRecord]
    entries: Mapping[tuple[str, int], Mapping[str, str]]
    teams: tuple[str, str] | None = None
    """The home and the away team of a match, if the log confirms them."""

    @property
    def unsettled(self) -> list[MarketRecord]:
        return [market for market in self.markets.values() if market.state not in RESOLVED]

    def text(self, kind: str, number: int, field: str) -> str:
        return self.entries.get((kind, number), {}).get(field, "")

    @property
    def title(self) -> str:
        """The event's name in the log, or the teams of a match."""
        return match_titles(*self.teams)["both"] if self.teams else self.event.name

    def title_of(self, market: int) -> str:
        """Return a market's name in the log, or what that stands for in a match."""
        name = self.markets[market].name
        found = MATCH_MARKET.fullmatch(name)
        return match_titles(*self.teams)[found["outcome"]] if found and self.teams else name

    def name(self, market: int) -> str:
        named = f"{self.title_of(market)!r} (market {market})"
        if self.teams and not self.event.exclusive:
            return f"{named}, where YES is {self.teams[0]!r} and NO is {self.teams[1]!r}"
        return named


class VoteReader:
    """Reads each event once, however many votes are about it."""

    def __init__(self, data: Path, client: Client) -> None:
        """Read the log through `client`, and the catalogue of the cluster in `data`."""
        self._data, self._client = data, client
        self._questions: dict[int, _Question] = {}

    async def words(self, vote: VoteRecord) -> Words:
        """Return the question, the answer and the evidence of a vote."""
        fields = fields_of(vote.command, vote.body)
        event, market = _subject(vote.command, fields)
        if found := market > 0 and await self._client.queries.market(market):
            event = found.event
        if (question := await self._question(event)) is None:
            return Words([], [])
        if market not in question.markets:
            market = 0
        prices = _prices(question, vote.command, fields, market)
        about = [market] if market else [market.number for market in question.unsettled]
        summary = [f"question: {question.title!r} (event {event})"]
        summary += _answer(question, vote.command, prices, market)
        summary += await self._effects(question, vote.command, prices, market)
        if "evidence" in fields:
            summary.append(_evidence(question, fields["evidence"]))
        summary += _differences(question, about)
        if "rules_hash" in fields and market:
            return Words(summary, _rules(question, market, fields["rules_hash"]))
        decisive = [number for number in prices if prices[number]] or list(prices)
        rules = [line for number in decisive for line in await self._rules_of(question, number)]
        return Words(summary, list(dict.fromkeys(rules)))

    async def _question(self, number: int) -> _Question | None:
        if number > 0 and number not in self._questions:
            if (event := await self._client.queries.event(number)) is None:
                return None
            markets = await self._client.queries.markets(number)
            by_number = {market.number: market for market in markets}
            entries = read_texts(self._data, [event], markets)
            question = _Question(event, dict(sorted(by_number.items())), entries)
            self._questions[number] = question._replace(teams=_teams(question))
        return self._questions.get(number)

    async def _effects(
        self, question: _Question, kind: int, prices: Mapping[int, int], subject: int
    ) -> list[str]:
        """Return what a result does to those that are proposed, and whether it pays at once."""
        lines = []
        changed = dict(prices)
        hindrance = "gets this vote rejected" if kind == commands.DECIDE else "holds up this result"
        for market, price in prices.items():
            found = await self._client.queries.resolution(market)
            if found is None or (old := proposed_price(found)) is None:
                continue
            # A proposed winner replaces only results that were never disputed, a decided one none.
            is_spared = kind == commands.DECIDE or (kind == commands.PROPOSE and found.round > 0)
            if market != subject and is_spared:
                del changed[market]
                if old > 0 or found.stage == ResolutionStage.DISPUTED:
                    lines.append(
                        f"{question.name(market)} stays as it is, and {hindrance} until "
                        "it is decided as NO"
                    )
                continue
            if old != price:
                lines.append(f"it replaces {outcome_text(old)} for {question.name(market)}")
            if found.stage == ResolutionStage.DISPUTED:
                lines.append(f"it decides the dispute about {question.name(market)}")
        has_winner = bool(question.event.exclusive) and PRICE_SCALE in prices.values()
        steps = await steps_for(self._client, changed, exclusive=has_winner)
        if kind in _WITHOUT_WINDOW or any(step.is_final for step in steps):
            lines.append("IT PAYS AT ONCE, or so soon that nobody can object")
        return lines

    async def _rules_of(self, question: _Question, market: int) -> list[str]:
        terms = await self._client.queries.market_terms(market)
        return _rules(question, market, terms.rules_hash) if terms else []


def _teams(question: _Question) -> tuple[str, str] | None:
    """Return the teams of a match, if the name of each of its markets has their digest."""
    for number in question.markets:
        with suppress(msgspec.MsgspecError):  # It has no rule, or a thief has written it.
            written = question.text("market", number, "resolver_rule")
            rule = msgspec.json.decode(written, type=dict[str, object])
            named = {confirmed_teams(market.name, rule) for market in question.markets.values()}
            return named.pop() if len(named) == 1 else None
    return None


def _subject(kind: int, fields: Mapping[str, bytes]) -> tuple[int, int]:
    """Return the event and the market that a command names; 0 for none."""
    if "scope" not in fields:
        return number_in(fields.get("event", b"")), number_in(fields.get("market", b""))
    scope, subject = number_in(fields["scope"]), number_in(fields["subject"])
    if kind == commands.PAUSE:
        return subject * (scope == PauseScope.EVENT), subject * (scope == PauseScope.MARKET)
    return 0, subject * (scope == Scope.MARKET)


def _prices(
    question: _Question, kind: int, fields: Mapping[str, bytes], market: int
) -> dict[int, int]:
    """Return the price that the command gives each market; none if it does not fit the event."""
    numbers = [market.number for market in question.unsettled]
    if kind in _WITH_PRICE and market:
        price = number_in(fields["price"])
        wins_event = question.event.exclusive and price == PRICE_SCALE
        return dict.fromkeys(numbers if wins_event else (), 0) | {market: price}
    if kind == commands.EVENT_RESOLVE and (winner := number_in(fields["winner"])) in numbers:
        return dict.fromkeys(numbers, 0) | {winner: PRICE_SCALE}
    if kind != commands.EVENT_PROPOSE:
        return {}
    seen = (number_in(fields["unsettled"]), number_in(fields["last_market"]))
    places = set(winner_places(fields["winners"]))
    if seen != (len(numbers), max(numbers, default=0)) or max(places, default=0) >= len(numbers):
        return {}
    if number_in(fields["voids"]):
        return void_prices_of(question.event, question.unsettled)
    return {number: PRICE_SCALE * (place in places) for place, number in enumerate(numbers)}


def _answer(question: _Question, kind: int, prices: Mapping[int, int], market: int) -> list[str]:
    if kind == commands.EVENT_CLOSE:
        trading = sum(market.state != MarketState.CLOSED for market in question.unsettled)
        return [f"it closes all markets of the event permanently; {trading} are not closed yet"]
    if not prices:
        if kind in {commands.EVENT_PROPOSE, commands.EVENT_RESOLVE}:
            return [_CHANGED]
        return [f"market: {question.name(market)}"] if market else []
    named = {number: price for number, price in prices.items() if price or len(prices) == 1}
    lines = [
        f"answer: {outcome_text(named[number])} for {question.name(number)}" for number in named
    ]
    if losers := len(prices) - len(named):
        others = f"{losers} other" if named else f"all {losers}"
        lines.append(f"answer: NO for {others} market{'s' * (losers > 1)}")
    return lines


def _evidence(question: _Question, digest: bytes) -> str:
    if not any(digest):
        return "evidence: none"
    texts = []
    for number in question.markets:
        with suppress(msgspec.MsgspecError, KeyError):  # It has none, or a thief has written it.
            written = question.text("market", number, "evidence")
            texts.append(msgspec.json.decode(written, type=dict[str, _Evidence])[digest.hex()].text)
    for text in texts:
        if evidence_hash(text) == digest:
            return f"evidence, with the hash in the vote: {text!r}"
    if texts:
        return (
            f"evidence, {_NOT_CONFIRMED}: the catalogue has a text with another hash, {texts[0]!r}"
        )
    return (
        "evidence: only its hash is known here. Ask for the text, and run the same command as the "
        "other operator"
    )


def _differences(question: _Question, markets: list[int]) -> Iterator[str]:
    """Yield each title in the catalogue that is not the name in the log."""
    subjects = [("event", question.event.number, question.title)]
    subjects += [("market", number, question.title_of(number)) for number in markets]
    for kind, number, name in subjects:
        title = question.text(kind, number, "title")
        if title in {"", name}:
            continue
        if log_name(title) == name:  # Its hash has only 32 bits, which a thief could match.
            yield f"full title of {kind} {number}, beyond its beginning {_NOT_CONFIRMED}: {title!r}"
        elif is_period(question.event.name):  # The log has its series, time and threshold instead.
            yield f"traders see {kind} {number} as {title!r}; only its name and rules count"
        else:
            yield f"{_NOT_CONFIRMED}: the catalogue calls {kind} {number} {title!r}, not {name!r}"


def _rules(question: _Question, market: int, digest: bytes) -> list[str]:
    text = waiting_rules(question.entries.get(("market", market), {}), digest)
    text = text or question.text("market", market, "rules")
    text = text or question.text("event", question.event.number, "rules")
    if rules_hash(text) == digest:
        return [f"rules, with the hash in the log: {text!r}"] if text else []
    if not text:
        return ["rules: only their hash is known here"]
    return [f"rules of market {market}, {_NOT_CONFIRMED}: {text!r}"]
