"""What the history answers, as JSON types and as tables for people."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, Final, NamedTuple

from quorumbook.cluster.runtime.output.console import price, print_json, print_table, shares, usdc
from quorumbook.cluster.runtime.output.history_codes import code_name, codes_of
from quorumbook.cluster.runtime.output.times import at_text


def as_json(record: Any) -> dict[str, Any]:  # noqa: ANN401 - any NamedTuple of the history
    """Return a record with the names of its codes, and times also as text."""
    found: dict[str, Any] = {}
    for name, value in record._asdict().items():
        codes = codes_of(type(record), name)
        found[name] = code_name(codes, value) if codes else value
        if name == "legs":
            found[name] = [as_json(one) for one in value]
        elif name.endswith("_ns"):
            found[name.removesuffix("_ns").replace("stamp", "time")] = at_text(value)
    return found


class Column(NamedTuple):
    """A column of a table: its head, the field or what is made of the record, and how it looks."""

    head: str
    value: str | Callable[[Any], object]
    show: Callable[[Any], str] = str

    def of(self, record: Any, named: Mapping[str, Any]) -> str:  # noqa: ANN401
        """Return the cell of a record."""
        value = named[self.value] if isinstance(self.value, str) else self.value(record)
        return "-" if value is None else self.show(value)


def print_records(records: Iterable[Any], columns: Sequence[Column]) -> None:
    """Print records as a table."""
    rows = []
    for record in records:
        named = as_json(record)
        rows.append([column.of(record, named) for column in columns])
    print_table("", [column.head for column in columns], rows)


def say_items(records: Sequence[Any], columns: Sequence[Column], *, json: bool) -> None:
    """Print a whole list."""
    if json:
        print_json([as_json(record) for record in records])
    else:
        print_records(records, columns)


def words(name: str) -> str:
    """Return a code's name as text."""
    return name.replace("_", " ")


def _legs_text(legs: Sequence[Mapping[str, Any]]) -> str:
    return ", ".join(
        f"{one['market']} {'YES' if one['is_yes'] else 'NO'} {one['result']}" for one in legs
    )


TIME: Final = Column("time", "time")
MARKET: Final = Column("market", "market")
FILLS: Final = (
    TIME,
    MARKET,
    Column("order", "order_id"),
    Column("what", "intent", words),
    Column("price", "price", price),
    Column("shares", "lots", shares),
    Column("fee, USDC", "fee", usdc),
    Column("as", "liquidity"),
    Column("fill", "fill_id"),
)
TRADES: Final = (
    TIME,
    Column("YES price", "price", price),
    Column("shares", "lots", shares),
    Column("taker", "taker_side"),
    Column("kind", "kind"),
    Column("fill", "fill_id"),
)
ORDERS: Final = (
    Column("placed", "opened"),
    Column("order", "order_id"),
    MARKET,
    Column("what", "intent", words),
    Column("limit", lambda one: one.price or None, price),
    Column("filled", "filled", shares),
    Column("left", "leaves", shares),
    Column("state", "state"),
    Column("why", "reason", words),
    Column("average", lambda one: one.value // one.filled if one.filled else None, price),
    Column("fee, USDC", "fee", usdc),
)
PARLAYS: Final = (
    Column("placed", "placed"),
    Column("parlay", "market"),
    Column("stake, USDC", lambda one: one.stake, usdc),
    Column("pays, USDC", lambda one: one.payout, usdc),
    Column("state", "state", words),
    Column("paid, USDC", lambda one: one.returned, usdc),
    Column("legs", "legs", _legs_text),
)
ENTRIES: Final = (
    TIME,
    Column("what", "kind", words),
    Column("amount, USDC", "amount", usdc),
    Column("cash, USDC", "cash", usdc),
    Column("market", lambda one: one.market or None),
    Column("YES", lambda one: one.yes if one.market else None, shares),
    Column("NO", lambda one: one.no if one.market else None, shares),
)
CANDLES: Final = (
    Column("from", "start"),
    Column("open", "open", price),
    Column("high", "high", price),
    Column("low", "low", price),
    Column("close", "close", price),
    Column("shares", "lots", shares),
    Column("trades", "trades"),
)
POSITIONS: Final = (
    MARKET,
    Column("YES", "yes", shares),
    Column("NO", "no", shares),
    Column("cost, USDC", lambda one: one.yes_cost + one.no_cost, usdc),
    Column("value, USDC", lambda one: one.value, usdc),
    Column("YES price", "price", price),
)
PROFIT: Final = (
    MARKET,
    Column("realized, USDC", "profit", usdc),
    Column("unrealized, USDC", lambda one: one.unrealized, usdc),
)
DISPOSALS: Final = (
    Column("disposed", "disposed"),
    Column("acquired", "acquired"),
    MARKET,
    Column("shares of", lambda one: "YES" if one.is_yes else "NO"),
    Column("how", "kind", words),
    Column("shares", "lots", shares),
    Column("proceeds, USDC", "proceeds", usdc),
    Column("cost, USDC", "cost", usdc),
    Column("gain, USDC", lambda one: one.gain, usdc),
)
LEADERS: Final = (
    Column("account", "account"),
    Column("profit, USDC", "profit", usdc),
    Column("money traded, USDC", "volume", usdc),
    Column("fees, USDC", "fees", usdc),
)
MARKETS: Final = (
    MARKET,
    Column("name", "title"),
    Column("state", "state"),
    Column("volume, USDC", "volume", usdc),
    Column("trades", "trades"),
    Column("open interest", "open_interest", shares),
)
"""For a `MarketSummary` with `title` and `volume` added to its fields."""
