"""The prices and results that `valuation` needs, from what the process knows of markets."""

from collections.abc import Collection, Mapping

from quorumbook.client.pipelining import each
from quorumbook.client.valuation import (
    Estimate,
    Prices,
    Question,
    Result,
    estimate,
)
from quorumbook.cluster.runtime.venue.stages import TRADING_STATES
from quorumbook.cluster.services.web.exchange.venue.markets import Markets
from quorumbook.node.domain.units import PRICE_SCALE


async def read_prices(markets: Markets, numbers: Collection[int]) -> dict[int, Result | Estimate]:
    """Return the prices of markets. Those that trade cost no query. Raises ClientError."""
    found: dict[int, Result | Estimate] = {}
    if unknown := [number for number in numbers if number not in markets.markets]:
        await markets.load_markets(unknown)
    for number in numbers:
        if ticker := markets.tickers.get(number):
            found[number] = estimate(ticker.bid, ticker.ask, ticker.last_price)
        else:
            record = markets.markets.get(number)
            found[number] = estimate(0, 0, record.last_price if record else 0)
    results = await _results(markets, numbers)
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
    stopped = [number for number in numbers if markets.state(number) not in TRADING_STATES]
    if not stopped:
        return {}
    await markets.load_markets(stopped)
    held = [number for number in stopped if number in markets.markets]
    return {
        number: Result(price)
        for number, standing in zip(held, await each(markets.standing, held), strict=True)
        if (price := standing.counted_price) is not None
    }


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
