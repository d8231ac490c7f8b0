"""What clients have to know of a market before they trade in it."""

from collections.abc import Iterable
from typing import Any, Final, NamedTuple

from quorumbook.client.event_types.public_events import GridChanged
from quorumbook.client.record_types.records import MarketRecord, ScheduleRecord
from quorumbook.cluster.runtime.catalogue.lines import LineKind, line_of
from quorumbook.cluster.runtime.catalogue.reward_terms import Pool, day_text
from quorumbook.cluster.runtime.catalogue.team_names import MATCH_MARKET
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    YES_AND_NO,
    Token,
    condition_text,
    no_book,
)
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.exchange.side_names import is_up_or_down
from quorumbook.cluster.services.web.views.amounts import price_text
from quorumbook.cluster.services.web.views.market_details import Details
from quorumbook.node.domain.terms import FeeShape, MarketState

SHARE: Final = 100
"""In lots."""
USDC: Final = 1_000_000
TAKES_ORDERS: Final = frozenset({MarketState.OPEN, MarketState.AUCTION})
SETTLED: Final = frozenset({MarketState.RESOLVED, MarketState.VOIDED})
OVER: Final = SETTLED | {MarketState.CLOSED}
_TICKS: Final = (1_000, 100, 10, 1)
Json = dict[str, Any]
REWARD_ASSET: Final = "0x2791Bca1f2de4661ED88A30C99A7a9449Aa84174"
"""USDC on Polygon. Bots ignore rewards in any other asset."""
_NO_END: Final = "2500-12-31"
_CENT: Final = 100
"""In price units. Spreads are in cents."""


class KnownMarket(NamedTuple):
    """A market with its rules."""

    record: MarketRecord
    details: Details
    schedule: ScheduleRecord | None

    @property
    def tick(self) -> int:
        """Return the tick size that clients are told, in units of 0.0001 USDC.

        They know powers of ten only: it is the largest that divides the market's tick size, and
        the finer one near 0 and 1.
        """
        rules = self.details.rules
        edge = rules.edge_tick if rules else 0
        return next(one for one in _TICKS if self.record.tick % one == 0 and edge % one == 0)

    def with_grid(self, grid: GridChanged) -> KnownMarket:
        """Return the market after a change of its tick size or minimums."""
        rules = self.details.rules
        if rules is not None:
            rules = rules._replace(edge_tick=grid.edge_tick, min_lots=grid.min_lots)
        record, details = self.record._replace(tick=grid.tick), self.details._replace(rules=rules)
        return KnownMarket(record, details, self.schedule)

    @property
    def tick_text(self) -> str:
        """Return the same in USDC."""
        return price_text(self.tick)

    @property
    def fee_bps(self) -> int:
        """Return what takers pay, in basis points."""
        return self.fee_of(is_maker=False)

    def fee_of(self, *, is_maker: bool) -> int:
        """Return what makers or takers pay, in basis points."""
        if self.schedule is not None:
            return self.schedule.maker_bps if is_maker else self.schedule.taker_bps
        return self.record.maker_fee_bps if is_maker else self.record.taker_fee_bps

    @property
    def fee_is_shaped(self) -> bool:
        """Return whether the fee is lower near 0 and 1."""
        return self.schedule is None or self.schedule.shape == FeeShape.SHAPED

    @property
    def delay_seconds(self) -> int:
        """Return the taker delay. Clients read a whole number, so it is rounded up."""
        return -(-self.details.taker_delay_ns // 10**9)

    @property
    def delay_ms(self) -> int:
        """Return the taker delay in milliseconds, rounded up."""
        return -(-self.details.taker_delay_ns // 10**6)

    @property
    def least_lots(self) -> int:
        """Return the smallest order."""
        rules = self.details.rules
        return rules.min_lots if rules and rules.min_lots else 1


async def known_market(services: Services, number: int) -> KnownMarket:
    """Return a market. Raises Problem if there is none, ClientError."""
    await services.markets.load_markets([number])
    record = services.markets.markets.get(number)
    if record is None:
        raise no_book()
    details = await services.markets.details(number)
    schedule = services.markets.schedules.get(details.rules.schedule) if details.rules else None
    return KnownMarket(record, details, schedule)


def outcome_names(services: Services, market: int) -> tuple[str, ...]:
    """Return the teams, Up and Down, or Yes and No, by the texts that the process holds."""
    record = services.markets.markets.get(market)
    if record is None or not _may_have_names(services, record):
        return YES_AND_NO
    about = services.catalogue.about(Kind.MARKET, market, record.name)
    if line := about.line:  # Polymarket has the number in a field of its own.
        return ("Over", "Under") if line.kind == LineKind.TOTAL else (line.home, line.away)
    return about.sides or (("Up", "Down") if about.up_or_down else YES_AND_NO)


def outcome_name(services: Services, token: Token) -> str:
    """Return the name of one token."""
    return token.named(outcome_names(services, token.market))


async def load_outcome_names(services: Services, markets: Iterable[int]) -> None:
    """Hold the texts of those markets that may have names. Raises ClientError.

    Markets whose names are known, or that cannot have any, never wait for the database.
    """
    if missing := [one for one in set(markets) if _may_lack_names(services, one)]:
        await services.load(Kind.MARKET, missing)


def _may_lack_names(services: Services, market: int) -> bool:
    if (record := services.markets.markets.get(market)) is None:
        return services.settings.named_outcomes
    return _may_have_names(services, record) and outcome_names(services, market) is YES_AND_NO


def _may_have_names(services: Services, record: MarketRecord) -> bool:
    """Return whether to name its sides. A line needs that: "Yes" could be Over or Under."""
    match = MATCH_MARKET.fullmatch(record.name)
    if match and line_of(match["outcome"]):
        return True
    may_have = match["outcome"] == "both" if match else is_up_or_down(record.name)
    return may_have and services.settings.named_outcomes


def clob_rewards(pool: Pool | None) -> Json:
    """Return a market's field `rewards`."""
    if pool is None:
        return {"rates": None, "min_size": 0, "max_spread": 0}
    return {
        "rates": [{"asset_address": REWARD_ASSET, "rewards_daily_rate": pool.daily / USDC}],
        "min_size": pool.min_lots / SHARE,
        "max_spread": pool.max_spread / _CENT,
    }


def gamma_rewards(pool: Pool | None) -> Json:
    """Return the fields about rewards of a market in the Gamma API."""
    if pool is None:
        return {}
    rate = {
        "id": str(pool.market),
        "conditionId": condition_text(pool.market),
        "assetAddress": REWARD_ASSET,
        "rewardsAmount": 0,
        "rewardsDailyRate": pool.daily / USDC,
        "startDate": day_text(pool.since_ns),
        "endDate": _NO_END,
    }
    return {
        "clobRewards": [rate],
        "rewardsMinSize": pool.min_lots / SHARE,
        "rewardsMaxSpread": pool.max_spread / _CENT,
    }


def listed_rewards(pool: Pool) -> Json:
    """Return the fields that all lists of rewards have."""
    rate = {
        "id": pool.market,
        "asset_address": REWARD_ASSET,
        "start_date": day_text(pool.since_ns),
        "end_date": _NO_END,
        "rate_per_day": pool.daily / USDC,
        "total_rewards": 0,
    }
    return {
        "condition_id": condition_text(pool.market),
        "rewards_config": [rate],
        "rewards_min_size": pool.min_lots / SHARE,
        "rewards_max_spread": pool.max_spread / _CENT,
        "native_daily_rate": pool.daily / USDC,
        "total_daily_rate": pool.daily / USDC,
    }
