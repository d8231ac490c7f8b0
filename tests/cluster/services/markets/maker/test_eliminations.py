"""The maker quotes a tournament from the log alone, and an eliminated team costs it nothing."""

import pytest

from quorumbook.client import RejectedError
from quorumbook.cluster.services.markets import listing
from quorumbook.cluster.services.markets.file import MarketsFile, read_form
from quorumbook.cluster.services.markets.life.payouts import payouts_of
from quorumbook.cluster.services.markets.life.questions import question_of
from quorumbook.cluster.services.markets.maker import maker, running
from quorumbook.cluster.services.markets.maker.log_terms import fund
from quorumbook.node.domain.terms import Intent, MarketState, TimeInForce
from tests.cluster.services.markets.maker.test_maker import WALLET, book, start
from tests.support.markets import USDC, Exchange, with_exchange

pytestmark = pytest.mark.integration


@pytest.fixture(autouse=True)
def _short_pauses(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(maker, "LOOK_SECONDS", 0.05)
    monkeypatch.setattr(maker, "_RETRY_SECONDS", (0.02, 0.05))
    monkeypatch.setattr(running, "RETRY_SECONDS", 0.02)


async def sums(exchange: Exchange, markets: list[int]) -> tuple[int, int] | None:
    """Return the sums of the best bids and of the best asks, once each book has both."""
    books = [await book(exchange, market) for market in markets]
    if not all(bids and asks for bids, asks in books):
        return None
    return sum(max(bids) for bids, _ in books), sum(min(asks) for _, asks in books)


@with_exchange
async def test_no_set_of_the_remaining_teams_is_ever_cheaper_than_its_payout(
    exchange: Exchange,
) -> None:
    shared = {
        "event": "Cup",
        "exclusive": "yes",
        "spare": "1",
        "liquidity": "100",
        "challenge": "1s",
    }
    file = read_form([shared | {"market": name} for name in ("Owls", "Bears", "Foxes", "Hares")])
    operator = exchange.operator
    cup = await listing.survey(operator, file.events[0])
    await listing.create(operator, cup)
    await fund(operator, cup)
    await listing.finish(operator, cup)
    await exchange.trader(5_000 * USDC, WALLET.address)
    await operator.admin.set_maker(WALLET.address)
    start(exchange, MarketsFile(file.path))
    greedy = await exchange.trader(1_000 * USDC)

    async def is_fair(markets: list[int]) -> bool:
        found = await sums(exchange, markets)
        assert found is None or found[0] <= 10_000 <= found[1]
        return found is not None and found[1] - found[0] <= 300 * len(markets)

    await exchange.until(lambda: is_fair([1, 2, 3, 4]))
    for market in (1, 2):
        await greedy.orders.place(
            market, Intent.BUY_NO, 8_000, 1_000, time_in_force=TimeInForce.IOC
        )
    await greedy.orders.convert(1, 500, [0, 1])
    await operator.admin.propose_markets(1, [4], 0, bytes(32))
    # In the window, nobody can trade the team, also not against the maker's last quotes.
    for intent in (Intent.BUY_NO, Intent.BUY_YES):
        with pytest.raises(RejectedError):
            await greedy.orders.place(4, intent, 9_900, 100, time_in_force=TimeInForce.IOC)
    # The wide quotes of the challenge window are checked on the way.
    await exchange.until(lambda: is_fair([1, 2, 3]))
    event, markets = await operator.queries.event(1), await operator.queries.markets(1)
    assert event is not None
    assert markets[3].state == MarketState.RESOLVED
    question = question_of(event, markets, {})
    prices = {market.number: 10_000 * (market.number == 1) for market in question.unsettled}
    assert (
        sum(paid.to_yes + paid.to_no for paid in payouts_of(question, prices)) == event.collateral
    )
