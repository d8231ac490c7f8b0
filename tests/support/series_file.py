"""A markets file that needs a scheduler, resolvers and a market maker, and no network."""

from typing import Final

SERIES: Final = """
[[series]]
name = "btc"
title = "Up by {end}?"
period = "1h"
ahead = "1h"
rule = "up or down"
liquidity = 10
source = { simulated = "BTC", around = 100000 }
"""
