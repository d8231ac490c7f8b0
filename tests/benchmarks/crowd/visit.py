"""What the page requests when somebody opens the front page, and then an event.

`test_visit.py` compares it with a real browser. Scripts, styles and pictures are left out, because
caches keep them for ever.
"""

import json
from typing import Final

from tests.benchmarks.crowd.size import CARDS, markets_of

LINES: Final = 5
"""In an event's chart."""
_ON_CARDS: Final = [one for event in range(1, CARDS + 1) for one in markets_of(event)[:2]]
_DAY_MS: Final = 86_400_000
_INTERVALS: Final = {"15m": 900, "1h": 3_600, "6h": 21_600, "1d": 86_400}
_MOST_CANDLES: Final = 750


def front_requests() -> list[str]:
    """Return the addresses that the front page gets."""
    return [
        *("/", "/v1/session", "/v1/status", "/v1/access", "/v1/categories"),
        f"/v1/events?state=open&sort=volume&periods=current&limit={CARDS}",
        f"/v1/sparklines?markets={_listed(_ON_CARDS)}",
    ]


def event_requests(event: int, began_ms: int, now_ms: int) -> list[str]:
    """Return those that a click on an event adds, if its first trade was at `began_ms`."""
    end_ms = -(-now_ms // 1_000) * 1_000  # Rounds up.
    candles = f"/v1/candles?markets={_listed(markets_of(event)[:LINES])}"
    paths = [
        f"/v1/events/event-{event}-{event}",
        preview_request(event),
        f"{candles}&interval=1d&from={end_ms - 3_650 * _DAY_MS}&to={end_ms}",
    ]
    finest = next(
        name
        for name, seconds in _INTERVALS.items()
        if end_ms - began_ms <= _MOST_CANDLES * seconds * 1_000 or name == "1d"
    )
    if finest != "1d":
        paths.append(f"{candles}&interval={finest}&from={began_ms}&to={end_ms}")
    return paths


def preview_request(event: int) -> str:
    """Return the address to which the order form posts, and after a space its body."""
    order = {"market": markets_of(event)[0], "side": "buy", "outcome": "yes", "price": "0.85"}
    return "/v1/orders/preview " + json.dumps(order | {"time_in_force": "ioc", "spend": "100"})


def front_messages() -> list[str]:
    """Return what the front page sends on its stream."""
    return [_subscribe("tickers", market) for market in _ON_CARDS]


def event_messages(event: int, *, after_front: bool) -> list[str]:
    """Return what an event's page sends."""
    markets = markets_of(event)
    new = [one for one in markets if not (after_front and one in _ON_CARDS)]
    return [
        *(_subscribe(channel, markets[0]) for channel in ("book", "trades")),
        *(_subscribe("tickers", market) for market in new),
    ]


def _subscribe(channel: str, market: int) -> str:
    return json.dumps({"op": "subscribe", "channel": channel, "market": market})


def _listed(markets: list[int] | range) -> str:
    return ",".join(map(str, markets))
