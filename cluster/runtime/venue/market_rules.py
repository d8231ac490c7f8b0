"""A market's trading rules: read them, change some of them, or copy them to another market."""

from typing import NamedTuple

from quorumbook.client import Client, Reply
from quorumbook.client.commands.administration import TradingLimits
from quorumbook.client.errors import QueryRefusedError
from quorumbook.client.market_rules import rules_hash
from quorumbook.client.pipelining import together
from quorumbook.client.record_types.records import MarketRecord, RulesRecord
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Scope
from quorumbook.node.protocol.refusals import Refusal


class MarketTemplate(NamedTuple):
    """A market's settings and trading limits, to copy to another market."""

    market: MarketRecord
    rules: RulesRecord
    limits: TradingLimits | None
    """None if the client's key may not read them, for example a creator's key."""


async def market_with_rules(client: Client, market: int) -> tuple[MarketRecord, RulesRecord]:
    """Return a market and its rules, which every key may read. Raises DeploymentError."""
    known, rules = await together(client.queries.market(market), client.queries.rules(market))
    if known is None or rules is None:
        raise DeploymentError(f"there is no market {market}")
    return known, rules


async def model_of(client: Client, market: int) -> MarketTemplate:
    """Return a market with its rules and trading limits. Raises DeploymentError."""
    known, rules = await market_with_rules(client, market)
    try:
        limits = await client.queries.trading_limits(0, market=market)
    except QueryRefusedError as error:
        if error.reason is not Refusal.NOT_PERMITTED:
            raise
        return MarketTemplate(known, rules, None)
    return MarketTemplate(
        known, rules, TradingLimits._make(limits[0][2:]) if limits else TradingLimits()
    )


async def give_rules(client: Client, market: int, model: MarketTemplate) -> None:
    """Give a market the fees, price grid, circuit breaker, delay and trading limits of `model`."""
    assert model.limits is not None, "the copy would lack the market's trading limits"
    await client.admin.assign_fee_schedule(market, model.rules.schedule)
    await give_grid(client, market, model.market.tick, model.rules)
    await give_guards(client, market, model.rules)
    if delay_ns := await client.queries.taker_delay(model.market.number):
        await client.admin.set_taker_delay(market, delay_ns)
    if any(model.limits):
        await client.admin.set_trading_limits(Scope.MARKET, market, model.limits)


async def give_grid(client: Client, market: int, tick: int, rules: RulesRecord) -> Reply:
    """Set a market's tick, and the finer tick and minimum sizes from `rules`."""
    return await client.admin.set_grid(
        market,
        tick,
        edge=rules.edge,
        edge_tick=rules.edge_tick,
        min_lots=rules.min_lots,
        min_value=rules.min_value,
    )


async def give_guards(
    client: Client, market: int, rules: RulesRecord, *, reference: int = 0
) -> Reply:
    """Set a market's price band and circuit breaker from `rules`.

    A `reference` of 0 keeps the current reference price.
    """
    return await client.admin.set_circuit_breaker(
        market,
        reference=reference,
        band=rules.band,
        move=rules.move,
        window_ns=rules.window_ns,
        pause_ns=rules.pause_ns,
    )


async def change_terms(
    client: Client,
    market: int,
    *,
    challenge_seconds: int | None = None,
    quorum: int | None = None,
    rules: str | None = None,
) -> Reply:
    """Change some terms of a market that has not opened. Raises DeploymentError."""
    known = await client.queries.market_terms(market)
    if known is None:
        raise DeploymentError(f"there is no market {market}")
    limits = (await client.queries.status()).limits
    # A market that has followed the exchange's limits goes on following them.
    if challenge_seconds is None and (
        known.key or known.challenge_seconds != limits[Limit.CHALLENGE_SECONDS]
    ):
        challenge_seconds = known.challenge_seconds
    if quorum is None and known.quorum != limits[Limit.RESOLVER_QUORUM]:
        quorum = known.quorum
    digest = known.rules_hash if rules is None else rules_hash(rules)
    return await client.admin.set_market_terms(
        market, challenge_seconds=challenge_seconds, quorum=quorum, rules_hash=digest
    )
