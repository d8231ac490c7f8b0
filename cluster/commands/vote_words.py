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
from quorumbook.cluster.commands.options.final_steps import outcome_text
from quorumbook.cluster.commands.options.titles import read_texts
from quorumbook.cluster.markets.model import evidence_hash
from quorumbook.cluster.output.market_table import RESOLVED
from quorumbook.cluster.parsing.titles import log_name
from quorumbook.cluster.venue.results import void_prices_of
from quorumbook.cluster.venue.votes import fields_of
from quorumbook.node.domain import commands
from quorumbook.node.domain.event_results import winner_places
from quorumbook.node.domain.terms import MarketState, PauseScope, Scope
from quorumbook.node.domain.units import PRICE_SCALE

_WITH_PRICE: Final = frozenset({commands.PROPOSE, commands.DECIDE, commands.MARKET_RESOLVE})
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

    @property
    def unsettled(self) -> list[MarketRecord]:
        return [market for market in self.markets.values() if market.state not in RESOLVED]

    def text(self, kind: str, number: int, field: str) -> str:
        return self.entries.get((kind, number), {}).get(field, "")

    def name(self, market: int) -> str:
        return f"{self.markets[market].name!r} (market {market})"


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
        summary = [f"question: {question.event.name!r} (event {event})"]
        summary += _answer(question, vote.command, prices, market)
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
            self._questions[number] = _Question(event, dict(sorted(by_number.items())), entries)
        return self._questions.get(number)

    async def _rules_of(self, question: _Question, market: int) -> list[str]:
        terms = await self._client.queries.market_terms(market)
        return _rules(question, market, terms.rules_hash) if terms else []


def _number(field: bytes) -> int:
    return int.from_bytes(field, "little", signed=True)


def _subject(kind: int, fields: Mapping[str, bytes]) -> tuple[int, int]:
    """Return the event and the market that a command names; 0 for none."""
    if "scope" not in fields:
        return _number(fields.get("event", b"")), _number(fields.get("market", b""))
    scope, subject = _number(fields["scope"]), _number(fields["subject"])
    if kind == commands.PAUSE:
        return subject * (scope == PauseScope.EVENT), subject * (scope == PauseScope.MARKET)
    return 0, subject * (scope == Scope.MARKET)


def _prices(
    question: _Question, kind: int, fields: Mapping[str, bytes], market: int
) -> dict[int, int]:
    """Return the price that the command gives each market; none if it does not fit the event."""
    numbers = [market.number for market in question.unsettled]
    if kind in _WITH_PRICE and market:
        price = _number(fields["price"])
        wins_event = question.event.exclusive and price == PRICE_SCALE
        return dict.fromkeys(numbers if wins_event else (), 0) | {market: price}
    if kind == commands.EVENT_RESOLVE and (winner := _number(fields["winner"])) in numbers:
        return dict.fromkeys(numbers, 0) | {winner: PRICE_SCALE}
    if kind != commands.EVENT_PROPOSE:
        return {}
    seen = (_number(fields["unsettled"]), _number(fields["last_market"]))
    places = set(winner_places(fields["winners"]))
    if seen != (len(numbers), max(numbers, default=0)) or max(places, default=0) >= len(numbers):
        return {}
    if _number(fields["voids"]):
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
    subjects = [("event", question.event.number, question.event.name)]
    subjects += [("market", number, question.markets[number].name) for number in markets]
    for kind, number, name in subjects:
        title = question.text(kind, number, "title")
        if title in {"", name}:
            continue
        if log_name(title) == name:  # Its hash has only 32 bits, which a thief could match.
            yield f"full title of {kind} {number}, of which the log has the beginning: {title!r}"
        else:
            yield f"{_NOT_CONFIRMED}: the catalogue calls {kind} {number} {title!r}, not {name!r}"


def _rules(question: _Question, market: int, digest: bytes) -> list[str]:
    text = question.text("market", market, "rules")
    text = text or question.text("event", question.event.number, "rules")
    if rules_hash(text) == digest:
        return [f"rules, with the hash in the log: {text!r}"] if text else []
    if not text:
        return ["rules: only their hash is known here"]
    return [f"rules of market {market}, {_NOT_CONFIRMED}: {text!r}"]
