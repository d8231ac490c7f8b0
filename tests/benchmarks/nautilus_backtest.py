"""The guide's bot as a strategy of NautilusTrader, on days' files. It runs in that environment.

It prints the processor seconds of the engine's run alone, without reading the files, and the fills.
"""

# mypy: ignore-errors

import json
import sys
import time
from decimal import Decimal

import pyarrow.parquet as pq
from nautilus_trader.backtest.engine import BacktestEngine, BacktestEngineConfig
from nautilus_trader.backtest.models import LatencyModel
from nautilus_trader.config import LoggingConfig, RiskEngineConfig
from nautilus_trader.model import enums
from nautilus_trader.model.currencies import USDC
from nautilus_trader.model.data import BookOrder, OrderBookDelta, TradeTick
from nautilus_trader.model.identifiers import InstrumentId, TradeId, Venue
from nautilus_trader.model.instruments import BinaryOption
from nautilus_trader.model.objects import Money, Price, Quantity
from nautilus_trader.trading.strategy import Strategy

MARGIN = Decimal("0.01")
BUY, SELL = enums.OrderSide.BUY, enums.OrderSide.SELL


def name_of(market):
    return InstrumentId.from_str(f"M{market}.BOOK")


class Maker(Strategy):
    """Quotes at the start, and again after each fill or cancellation, in market 1."""

    fills = 0

    def on_start(self):
        self.resting = {}
        self.requote()

    def on_order_filled(self, _):
        self.fills += 1
        self.requote()

    def on_order_canceled(self, _):
        self.requote()

    def on_order_rejected(self, _):
        if not self.clock.timer_count:
            at_ns = self.clock.timestamp_ns() + 10**9
            self.clock.set_time_alert_ns("again", at_ns, lambda _: self.requote())

    def requote(self):
        value = Decimal("0.50") - MARGIN * round(self.portfolio.net_position(name_of(1)) / 5)
        for side, price in ((BUY, value - MARGIN), (SELL, value + MARGIN)):
            old = self.resting.get(side)
            is_live = old is not None and not old.is_closed
            if 0 < price < 1 and not (is_live and old.price == price):
                terms = name_of(1), side, Quantity(10, 2), Price(price, 2)
                self.resting[side] = self.order_factory.limit(*terms, post_only=True)
                if is_live:
                    self.cancel_order(old)
                self.submit_order(self.resting[side])


def item_of(row):
    name, stamp_ns, is_bid = name_of(row["market"]), row["stamp_ns"], row["side"] == "bid"
    price, size = Price(row["price"] / 10_000, 2), Quantity(row["lots"] / 100, 2)
    if row["kind"] == "trade":
        taker = enums.AggressorSide.BUYER if is_bid else enums.AggressorSide.SELLER
        return TradeTick(name, price, size, taker, TradeId(str(row["fill_id"])), stamp_ns, stamp_ns)
    action = enums.BookAction.UPDATE if row["lots"] else enums.BookAction.DELETE
    order = BookOrder(BUY if is_bid else SELL, price, size, 0)
    return OrderBookDelta(name, action, order, enums.RecordFlag.F_LAST, 0, stamp_ns, stamp_ns)


def main(paths):
    table = pq.read_table(paths)
    rows = table.set_column(0, "stamp_ns", table["stamp_ns"].cast("int64")).to_pylist()
    quiet, unchecked = LoggingConfig(bypass_logging=True), RiskEngineConfig(bypass=True)
    engine = BacktestEngine(
        BacktestEngineConfig(logging=quiet, risk_engine=unchecked, run_analysis=False)
    )
    engine.add_venue(
        *(Venue("BOOK"), enums.OmsType.NETTING, enums.AccountType.MARGIN, [Money(10_000, USDC)]),
        book_type=enums.BookType.L2_MBP,
        latency_model=LatencyModel(20_000_000),
        queue_position=True,
    )
    for market in sorted({row["market"] for row in rows}):
        name, steps = name_of(market), (Price(0.01, 2), Quantity(0.01, 2))
        terms = name, name.symbol, enums.AssetClass.ALTERNATIVE, USDC, 2, 2, *steps
        engine.add_instrument(BinaryOption(*terms, 0, 1 << 62, 0, 0))
        for kind in ("trade", "depth"):
            own = [item_of(row) for row in rows if (row["market"], row["kind"]) == (market, kind)]
            engine.add_data(own, sort=False)
    engine.sort_data()
    engine.add_strategy(maker := Maker())
    began = time.process_time()
    engine.run()
    print(json.dumps({"seconds": time.process_time() - began, "fills": maker.fills}))


if __name__ == "__main__":
    main(sys.argv[1:])
