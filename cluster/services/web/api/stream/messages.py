"""The messages of the streams."""

from collections.abc import Sequence
from typing import Annotated, Any, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.services.web.api.routes.account import Balances, Position
from quorumbook.cluster.services.web.api.routes.scores import Score
from quorumbook.cluster.services.web.api.stream.login_message import LoginAccepted, LoginChallenge
from quorumbook.cluster.services.web.views.choices import row_of
from quorumbook.cluster.services.web.views.market_views import Level, TickerView, Trade
from quorumbook.cluster.services.web.views.order_views import OpenOrder

Channel = Literal["tickers", "book", "trades", "account", "live_prices", "scores"]
Type = Literal["snapshot", "update"]
_Market = Annotated[int, Meta(ge=0, le=(1 << 31) - 1)]
_Change = Annotated[
    tuple[str, ...], row_of("Side, price, shares", ("bid", "ask"), "string", "string")
]
encode: Final = msgspec.json.Encoder().encode


class Request(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """What a client may say."""

    op: Literal["subscribe", "unsubscribe", "ping", "watch"]
    channel: Channel | None = None
    market: _Market = 0
    after: Annotated[int, Meta(ge=0, le=(1 << 63) - 1)] | None = None
    tickers: tuple[_Market, ...] = ()
    book: tuple[_Market, ...] = ()
    trades: tuple[_Market, ...] = ()
    """For `watch`: the markets of each channel."""
    changes_only: bool = False
    """For the channel `account`: updates may leave out the positions that have not changed."""


class TickersMessage(msgspec.Struct, frozen=True):
    """The newest prices of markets; an update has those that changed."""

    type: Type
    market: int
    sequence: int
    previous: int
    data: list[TickerView]
    channel: Literal["tickers"] = "tickers"


class LivePriceView(msgspec.Struct, frozen=True):
    """The newest value of a series' source, and its time. It is not confirmed."""

    series: str
    value: str
    time: int


class LivePricesMessage(msgspec.Struct, frozen=True):
    """The live prices of all series; an update has those that changed."""

    type: Type
    sequence: int
    previous: int
    data: list[LivePriceView]
    channel: Literal["live_prices"] = "live_prices"


class ScoresMessage(msgspec.Struct, frozen=True):
    """The scores of all running matches; an update has those that were read again."""

    type: Type
    sequence: int
    previous: int
    data: list[Score]
    channel: Literal["scores"] = "scores"


class BookSnapshot(msgspec.Struct, frozen=True):
    """A whole order book, the best prices first, as it was at `time`."""

    market: int
    sequence: int
    previous: int
    bids: list[Level]
    asks: list[Level]
    time: int = msgspec.field(default_factory=now_ms)
    type: Literal["snapshot"] = "snapshot"
    channel: Literal["book"] = "book"


class BookUpdate(msgspec.Struct, frozen=True):
    """Levels that changed: side, price, and the shares that are there now."""

    market: int
    sequence: int
    previous: int
    changes: Sequence[_Change]
    time: int = msgspec.field(default_factory=now_ms)
    type: Literal["update"] = "update"
    channel: Literal["book"] = "book"


class TradesMessage(msgspec.Struct, frozen=True):
    """The newest trades first; of an update the oldest."""

    type: Type
    market: int
    sequence: int
    previous: int
    data: list[Trade]
    channel: Literal["trades"] = "trades"


class AccountSnapshot(msgspec.Struct, frozen=True):
    """All that an account has. `waiting_orders` are in a taker delay, if any are.

    With `events_missed`, it stands for events that cannot be sent: get the fills from the history.
    """

    sequence: int
    previous: int
    balances: Balances
    positions: list[Position]
    orders: list[OpenOrder]
    type: Literal["snapshot"] = "snapshot"
    channel: Literal["account"] = "account"
    waiting_orders: list[OpenOrder] | msgspec.UnsetType = msgspec.UNSET
    events_missed: bool | msgspec.UnsetType = msgspec.UNSET


class AccountUpdate(msgspec.Struct, frozen=True):
    """What happened, and what the account has now.

    With `changes_only`, `positions` has only those that changed, and one without shares is gone.
    """

    sequence: int
    previous: int
    events: list[dict[str, Any]]
    balances: Balances
    positions: list[Position]
    type: Literal["update"] = "update"
    channel: Literal["account"] = "account"
    changes_only: bool | msgspec.UnsetType = msgspec.UNSET


class ErrorMessage(msgspec.Struct, frozen=True, omit_defaults=True):
    """A request that did not work. The connection goes on."""

    code: str
    message: str
    type: Literal["error"] = msgspec.field(default_factory=lambda: "error")
    channel: str | None = None
    market: int = 0
    retry_after_ms: int = 0


class Heartbeat(msgspec.Struct, frozen=True):
    """Comes every second. Without `live` the server has lost the exchange, and prices are old."""

    time: int
    live: bool
    type: Literal["heartbeat"] = "heartbeat"


MESSAGES: Final = (
    *(TickersMessage, BookSnapshot, BookUpdate, TradesMessage, LivePricesMessage, ScoresMessage),
    *(AccountSnapshot, AccountUpdate, ErrorMessage, Heartbeat, LoginChallenge, LoginAccepted),
)
"""What the server sends, for the OpenAPI document."""
