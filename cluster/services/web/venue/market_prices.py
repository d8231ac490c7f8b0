"""The prices and results that `valuation` needs, from what the process knows of markets."""

import asyncio
from collections.abc import Collection, Mapping
from typing import Final

from quorumbook.client.valuation import (
    Estimate,
    Prices,
    Question,
    Result,
    estimate,
    has_winner,
    proposed_result,
)
from quorumbook.cluster.services.web.venue.markets import Markets
from quorumbook.cluster.services.web.views.market_details import CLOSED_STATES
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import PRICE_SCALE

_AT_ONCE: Final = 100


async def read_prices(markets: Markets, numbers: Collection[int]) -> dict[int, Result | Estimate]:
    """Return the prices of markets. Only closed ones cost queries. Raises ClientError."""
    found: dict[int, Result | Estimate] = {}
    if unknown := [number for number in numbers if number not in markets.markets]:
        await markets.load_markets(unknown)
    for number in numbers:
        if ticker := markets.tickers.get(number):
            found[number] = estimate(ticker.bid, ticker.ask, ticker.last_price)
        else:
            record = markets.markets.get(number)
            found[number] = estimate(0, 0, record.last_price if record else 0)
    events = _exclusive_events(markets, numbers)
    answers = {market for own in events for market in own}
    results = await _results(markets, answers.union(numbers))
    for own in events:
        if has_winner(map(results.get, own)):  # A proposal names only the winner.
            results |= {market: Result(0) for market in own if market not in results}
    return {number: results.get(number, found[number]) for number in numbers}


def _exclusive_events(markets: Markets, numbers: Collection[int]) -> list[list[int]]:
    """Return all markets of each exclusive event to which some markets belong."""
    events = {markets.markets[number].event for number in numbers if number in markets.markets}
    return [
        [*markets.of_event.get(event, ())]
        for event in events
        if event in markets.events and markets.events[event].exclusive
    ]


async def _results(markets: Markets, numbers: Collection[int]) -> dict[int, Result]:
    closed = [number for number in numbers if markets.state(number) in CLOSED_STATES]
    if not closed:
        return {}
    await markets.load_markets(closed)
    found = {
        number: Result(record.price)
        for number in closed
        if (record := markets.markets.get(number))
        and record.state in {MarketState.RESOLVED, MarketState.VOIDED}
    }
    waiting = [number for number in closed if number not in found]
    for begin in range(0, len(waiting), _AT_ONCE):
        some = waiting[begin : begin + _AT_ONCE]
        resolutions = await asyncio.gather(*map(markets.resolution, some))
        for number, resolution in zip(some, resolutions, strict=True):
            if result := proposed_result(resolution):
                found[number] = result
    return found


async def read_questions(markets: Markets, prices: Mapping[int, Prices]) -> list[Question]:
    """Return the questions to which those of some markets belong that have no result."""
    undecided = {number for number, found in prices.items() if not isinstance(found, Result)}
    await markets.load_markets(undecided)
    events = _exclusive_events(markets, undecided)
    answers = {market for own in events for market in own}
    known = {**await _results(markets, answers - prices.keys()), **prices}
    questions = [Question((market,)) for market in undecided - answers]
    for own in events:
        results = [found.price for market in own if isinstance(found := known.get(market), Result)]
        held = tuple(market for market in own if market in undecided)
        left = max(0, PRICE_SCALE - sum(results))
        questions.append(Question(held, left, len(held) + len(results) < len(own)))
    return questions
