"""What the page requests when somebody opens the front page, and then an event.

Scripts, styles and pictures are left out, because caches keep them for ever.
"""

import json
from typing import Final

from tests.benchmarks.crowd.size import CARDS, markets_of

LINES: Final = 5
"""In an event's chart."""
_ON_CARDS: Final = [one for event in range(1, CARDS + 1) for one in markets_of(event)[:2]]
_DAY_MS: Final = 86_400_000
_INTERVALS: Final = {"1h": 3_600, "6h": 21_600, "1d": 86_400}
_MOST_CANDLES: Final = 750


def front_requests() -> list[str]:
    """Return the addresses that the front page gets."""
    return [
        *("/", "/v1/session", "/v1/access", "/v1/status?max_age=5", "/v1/categories?max_age=30"),
        f"/v1/cards?state=open&sort=volume&periods=current&limit={CARDS}&max_age=5",
        f"/v1/sparklines?markets={_listed(_ON_CARDS)}&max_age=30",
    ]


def event_requests(event: int, began_ms: int, now_ms: int) -> list[str]:
    """Return those that a click on an event adds, if its first trade was at `began_ms`."""
    candles = f"/v1/candles?markets={_listed(markets_of(event)[:LINES])}"
    paths = [
        f"/v1/events/event-{event}-{event}?max_age=2",
        f"{candles}&interval=1d&from={(now_ms // _DAY_MS - 3_650) * _DAY_MS}&max_age=30",
    ]
    finest = next(
        name
        for name, seconds in _INTERVALS.items()
        if now_ms - began_ms <= _MOST_CANDLES * seconds * 1_000 or name == "1d"
    )
    if finest != "1d":
        paths.append(f"{candles}&interval={finest}&from={began_ms}&max_age=30")
    return paths


def preview_request(event: int) -> str:
    """Return the address to which the order form posts, and after a space its body."""
    order = {"market": markets_of(event)[0], "side": "buy", "outcome": "yes", "price": "0.85"}
    return "/v1/orders/preview " + json.dumps(order | {"time_in_force": "ioc", "spend": "100"})


def front_message() -> str:
    """Return what the front page sends on its stream."""
    return json.dumps({"op": "watch", "tickers": _ON_CARDS, "book": [], "trades": []})


def event_message(event: int, *, after_front: bool) -> str:
    """Return what an event's page sends. It keeps the front page's prices for some seconds."""
    markets = markets_of(event)
    tickers = sorted({*markets, *(_ON_CARDS if after_front else ())})
    chosen = [markets[0]]
    return json.dumps({"op": "watch", "tickers": tickers, "book": chosen, "trades": chosen})


def _listed(markets: list[int] | range) -> str:
    return ",".join(map(str, markets))
