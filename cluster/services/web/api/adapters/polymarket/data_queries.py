"""The parameters of Polymarket's Data API. Those that are not here are refused.

Version 1 has names in camel case and an offset, version 2 has underscores and a cursor. Lists have
commas between their items.
"""

from typing import Annotated, Literal

import msgspec
from msgspec import Meta

Limit = Annotated[int, Meta(ge=0, le=10_000)]
PageSize = Annotated[int, Meta(ge=1, le=1_000)]
Offset = Annotated[int, Meta(ge=0, le=10_000)]
Amount = Annotated[float, Meta(ge=0, le=1e18)]
Seconds = Annotated[int, Meta(ge=0, le=1 << 38)]
Side = Literal["BUY", "SELL"]
Direction = Literal["ASC", "DESC"]
Unit = Literal["CASH", "TOKENS"]


class FirstQuery(msgspec.Struct, frozen=True, rename="camel", kw_only=True):
    """Markets, by condition ID or by event."""

    market: tuple[str, ...] = ()
    event_id: tuple[str, ...] = ()


class SecondQuery(msgspec.Struct, frozen=True, kw_only=True):
    """The same for version 2."""

    market: tuple[str, ...] = msgspec.field(default=(), name="condition_id")
    condition: tuple[str, ...] = ()
    """Polymarket documents this name, and its clients send the other."""
    event_id: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        """Put the markets of both names into `market`."""
        msgspec.structs.force_setattr(self, "market", self.market + self.condition)


class FirstValue(FirstQuery, frozen=True, kw_only=True):
    """Whose shares."""

    user: str = ""


class SecondValue(SecondQuery, frozen=True, kw_only=True):
    """The same for version 2."""

    user: str = ""


class FirstPositions(FirstValue, frozen=True, kw_only=True):
    """Which positions. No market is archived."""

    title: str = ""
    size_threshold: Amount = 0
    redeemable: bool = False
    mergeable: bool = False
    include_archived: bool = False
    sort_by: Literal[
        "CURRENT", "INITIAL", "TOKENS", "CASHPNL", "PERCENTPNL", "TITLE", "RESOLVING", "PRICE",
        "AVGPRICE",
    ] = "TOKENS"  # fmt: skip
    sort_direction: Direction = "DESC"
    limit: Limit = 10_000
    offset: Offset = 0


class SecondPositions(SecondValue, frozen=True, kw_only=True):
    """The same for version 2."""

    title: str = ""
    status: Literal["OPEN", "CLOSED", "MERGEABLE", "REDEEMABLE", "REDEEMABLE_LOST"] = "OPEN"
    filter_type: Unit = "TOKENS"
    filter_amount: Amount = 0
    include_archived: bool = False
    sort_by: Literal[
        "CURRENT_VALUE", "PRICE", "TOKENS", "UNREALIZED_PNL", "REALIZED_PNL", "TOTAL_PNL"
    ] = "CURRENT_VALUE"
    sort_direction: Direction = "DESC"
    limit: PageSize = 100
    cursor: str = ""


class FirstTrades(FirstValue, frozen=True, kw_only=True):
    """Which trades: of the caller with `user`, or else of everybody."""

    side: Side | None = None
    taker_only: bool = True
    filter_type: Unit = "TOKENS"
    filter_amount: Amount = 0
    start: Seconds = 0
    end: Seconds = 0
    limit: Limit = 100
    offset: Offset = 0


class SecondTrades(SecondValue, frozen=True, kw_only=True):
    """The same for version 2."""

    side: Side | None = None
    taker_only: bool = True
    filter_type: Unit = "TOKENS"
    filter_amount: Amount = 0
    start: Seconds = 0
    end: Seconds = 0
    limit: PageSize = 100
    cursor: str = ""


class FirstActivity(FirstValue, frozen=True, kw_only=True):
    """Which changes of the caller's account."""

    type: tuple[str, ...] = ()
    side: Side | None = None
    exclude_deposits_withdrawals: bool = True
    start: Seconds = 0
    end: Seconds = 0
    sort_by: Literal["TIMESTAMP"] = "TIMESTAMP"
    sort_direction: Direction = "DESC"
    limit: Limit = 100
    offset: Offset = 0


class SecondActivity(SecondValue, frozen=True, kw_only=True):
    """The same for version 2."""

    type: tuple[str, ...] = ()
    side: Side | None = None
    exclude_deposits_withdrawals: bool = True
    start: Seconds = 0
    end: Seconds = 0
    sort_direction: Direction = "DESC"
    limit: PageSize = 100
    cursor: str = ""


class TokensQuery(msgspec.Struct, frozen=True):
    """Tokens, or the markets that they belong to."""

    token_id: tuple[str, ...] = ()
    condition: tuple[str, ...] = ()


class FirstVolume(msgspec.Struct, frozen=True):
    """An event."""

    id: str


class SecondVolume(msgspec.Struct, frozen=True):
    """Events."""

    event_id: tuple[str, ...]
