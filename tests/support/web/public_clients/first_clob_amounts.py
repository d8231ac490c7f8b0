"""Prints the amounts that py-clob-client writes into orders, for many prices and sizes."""

# mypy: disable-error-code="import-not-found"

import json
import random

from py_clob_client.order_builder.builder import ROUNDING_CONFIG, OrderBuilder
from py_clob_client.order_builder.constants import BUY, SELL
from py_clob_client.signer import Signer

builder = OrderBuilder(Signer("0x" + "01" * 32, 80002))
chance = random.Random(1)
for tick, rounding in ROUNDING_CONFIG.items():
    steps = round(1 / float(tick))
    for step in range(1, steps, max(1, steps // 500)):
        for side in (BUY, SELL):
            price, size = step / steps, chance.randrange(1, 10 ** chance.randrange(3, 8)) / 100
            limit = builder.get_order_amounts(side, size, price, rounding)[1:]
            market = builder.get_market_order_amounts(side, size, price, rounding)[1:]
            print(json.dumps([tick, price, size, side, limit, market]))  # noqa: T201
