"""The report of a backtest as JSON values. Amounts are exact texts, as in the web API."""

from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from typing import Any, Final

from quorumbook.client.event_types.private_events import OrderFilled
from quorumbook.cluster.testing.backtest.replay import Cancels
from quorumbook.cluster.testing.backtest.results import MarketResult, Results
from quorumbook.cluster.testing.backtest.running import Outcome
from quorumbook.node.domain.terms import Intent, Liquidity
from quorumbook.node.domain.units import LOTS_PER_SHARE, MICRO_USDC_PER_USDC, PRICE_SCALE

_EPOCH: Final = datetime(1970, 1, 1, tzinfo=UTC)
_CANCELS: Final = {
    Cancels.NEWEST: "Others cancel their newest orders at a price first, so the size ahead of the "
    "bot stays for as long as possible.",
    Cancels.OLDEST: "Others cancel their oldest orders at a price first, so the bot moves up as "
    "fast as possible.",
}
_ASSUMPTIONS: Final = (
    "Nobody reacts to the bot: all others add, cancel and take what they did without it.",
    "An order of the bot waits behind the size that its price has when it arrives.",
    (
        "A recorded trade takes up to its size and price, from the bot too. A recorded order "
        "that crosses the bot's trades with it."
    ),
    (
        "Size that the bot takes stays away until others add more. Size that is left "
        "because the bot got a trade is cancelled."
    ),
    (
        "Each market counts by itself, also in an event with one winner. Halts are the recorded "
        "ones, and there are no rewards."
    ),
    (
        "Shares that are still held count at the middle of the others' best prices, or else at the "
        "last price. To sell them now, the bot would take the others' orders, without fees."
    ),
)


def time_text(time_ns: int) -> str:
    """Return a time in UTC, to the millisecond."""
    moment = _EPOCH + timedelta(milliseconds=time_ns // 10**6)
    return moment.isoformat(timespec="milliseconds").replace("+00:00", "Z")


def _text(units: int, scale: int) -> str:
    whole, rest = divmod(abs(units), scale)
    digits = f"{rest:0{len(str(scale)) - 1}}".rstrip("0")
    return ("-" if units < 0 else "") + (f"{whole}.{digits}" if digits else str(whole))


def _money(micro_usdc: int) -> str:
    return _text(micro_usdc, MICRO_USDC_PER_USDC)


def _shares(lots: int) -> str:
    return _text(lots, LOTS_PER_SHARE)


def report_of(outcome: Outcome) -> dict[str, Any]:
    """Return all that a backtest has found. Equal backtests have equal reports."""
    backtest, replay, own = outcome.backtest, outcome.replay, outcome.own_orders
    report: dict[str, Any] = {
        "files": [path.name for path in backtest.paths],
        "from": time_text(outcome.start_ns),
        "to": time_text(outcome.end_ns),
        "recorded": {
            "markets": replay.markets.count,
            "depth_changes": replay.depth_changes,
            "trades": replay.trades,
            "shares": _shares(replay.traded_lots),
        },
        "own_orders": own and {"exported": own.count, "left_out": own.found},
        "warnings": _warnings(outcome),
    }
    if outcome.results is None:
        books = {"books": replay.books_compared, "books_differing": replay.books_differing}
        return report | {"replayed": {"shares": _shares(outcome.replayed_lots), **books}}
    return report | {
        "bot": [*outcome.bot],
        "failure": outcome.failure or None,
        "cash": str(backtest.cash),
        "latency_ms": round(backtest.latency * 1_000, 3),
        "limits": dict(backtest.limits),
        "cancels": backtest.cancels.value,
        "assumptions": [_CANCELS[backtest.cancels], *_ASSUMPTIONS],
        **_trading(outcome.results),
    }


def largest_result(report: Mapping[str, Any]) -> str:
    """Explain the largest step that a market's result makes in the profit; "" if there is none."""
    paid = {Decimal(market["position_at_result"]): market for market in report["markets"]}
    if not (held := max(paid, key=abs, default=Decimal(0))):
        return ""
    return (
        f"At the result of {paid[held]['name']}, the bot held {abs(held):,f} "
        f"{'YES' if held > 0 else 'NO'}, and YES paid {paid[held]['price']}"
    )


def _warnings(outcome: Outcome) -> list[str]:
    replay = outcome.replay
    warnings = [
        f"The engine has rejected {count:,} recorded changes with {code}."
        for code, count in sorted(replay.session.rejections.items())
    ]
    if count := replay.markets.incomplete:
        warnings.append(f"The files lack the fees and rules of {count:,} markets.")
    if (errors := outcome.errors) is not None and errors.count:
        warnings.append(
            f"Exceptions that the bot has not handled: {errors.count:,}. The first: {errors.first}"
        )
    return warnings


def _trading(results: Results) -> dict[str, Any]:
    last, markets = results.samples[-1], results.markets
    selling_loss = sum(result.selling_loss for result in markets.values())
    return {
        "profit": _money(last.profit),
        "profit_if_sold": _money(last.profit - selling_loss),
        "fees": _money(last.fees),
        "drawdown": _money(results.largest_fall),
        "fill_count": last.fills,
        "shares": _shares(sum(result.lots for result in markets.values())),
        "markets": [_market(markets[number]) for number in sorted(markets)],
        "samples": [
            {
                "time": time_text(sample.time_ns),
                "profit": _money(sample.profit),
                "position": _shares(sample.position),
                "fills": sample.fills,
                "fees": _money(sample.fees),
            }
            for sample in results.samples
        ],
        "fills": [_fill(fill, markets[fill.market]) for fill in results.fills],
    }


def _market(result: MarketResult) -> dict[str, Any]:
    return {
        "market": result.recorded_number,
        "name": result.name,
        "fills": result.fills,
        "shares": _shares(result.lots),
        "position": _shares(result.position),
        "position_at_result": _shares(result.paid_position),
        "price": _text(result.value, PRICE_SCALE),
        "fees": _money(result.fees),
        "profit": _money(result.profit),
        "profit_if_sold": _money(result.profit - result.selling_loss),
    }


def _fill(fill: OrderFilled, market: MarketResult) -> dict[str, Any]:
    side, outcome = Intent(fill.intent).name.lower().split("_")
    return {
        "time": time_text(fill.header.stamp_ns),
        "market": market.recorded_number,
        "side": side,
        "outcome": outcome,
        "price": _text(fill.price, PRICE_SCALE),
        "shares": _shares(fill.lots),
        "fee": _money(fill.fee),
        "liquidity": Liquidity(fill.liquidity).name.lower(),
    }
