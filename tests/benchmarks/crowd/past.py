"""Writes the rows that a year of trading and a week of logins leave in PostgreSQL.

They are made up, and older than everything that the recorder has written.
"""

from typing import Final

from quorumbook.client.history.activity import EVERYBODY, FLAGGED_LOTS_LEAST
from quorumbook.client.history.candles import HOUR_NS
from quorumbook.client.history.database import Database, Transaction
from quorumbook.client.history.records import EntryType
from quorumbook.client.history.revenue import ALL, DAY_NS
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.catalogue.tables import _FIELDS, subject_of
from quorumbook.cluster.services.history.partitions import Partitions
from tests.benchmarks.crowd.filling import DESCRIPTION, RULES, address_of
from tests.benchmarks.crowd.size import ANSWERS, CARDS, FRONT_MARKETS, Size, event_of
from tests.benchmarks.crowd.visit import LINES

HELD: Final = 20
"""Past markets of each trader."""
_PREFIX: Final = address_of(0)[:12].hex()
_WEEK_MS: Final = 7 * DAY_NS // 10**6


def first_trader(size: Size) -> int:
    """Return the lowest account on the leaderboard. All later ones are on it."""
    return size.wallets - size.traders + 1


def add_past(database: Database, size: Size, cluster: str, user: int) -> None:
    """Write all rows. The user has traded in half of all markets."""
    Store(database).migrate()
    with database.transaction() as transaction:
        # No triggers: no web process runs yet that would have to learn of these rows.
        transaction.execute("SET LOCAL session_replication_role = replica")
        partitions = Partitions()
        for day_ns in range(size.began_ns, size.today_ns, DAY_NS):
            partitions.ensure(transaction, day_ns)
        _add_texts(transaction, size, bytes.fromhex(cluster))
        for table, count, values in (
            *_prices(size),
            *_accounts(size, user),
            *_days(size),
            *_activity(size, user),
            *_people(size, cluster),
        ):
            numbers = f"generate_series(0::bigint, {count - 1}) i"
            transaction.execute(
                f"INSERT INTO {table} SELECT {values} FROM {numbers} ON CONFLICT DO NOTHING"  # noqa: S608
            )


def _add_texts(transaction: Transaction, size: Size, cluster: bytes) -> None:
    def row(kind: str, number: int, *names: str) -> list[object]:
        texts = {"category": f"Category {number % 12}", "description": DESCRIPTION, "rules": RULES}
        return [
            kind,
            number,
            *(texts.get(one, "") for one in _FIELDS),
            subject_of(cluster, *names),
            1,
        ]

    rows = [
        row("event", one, f"Event {one}") for one in range(CARDS + 1, event_of(size.markets) + 1)
    ]
    rows += [
        row("market", one, f"Event {event_of(one)}", f"Market {one}")
        for one in range(FRONT_MARKETS + 1, size.markets + 1)
    ]
    transaction.insert("web_catalogue", ("kind", "number", *_FIELDS, "subject", "changed_at"), rows)


_Rows = list[tuple[str, int, str]]
"""A table, the number of rows, and the values of row `i`."""


def _prices(size: Size) -> _Rows:
    """Markets in charts have traded in every hour, and the others for a day."""
    hours, charted, trades = 24 * size.days, CARDS * LINES, size.wallets // 2
    market = f"i / {hours} / {LINES} * {ANSWERS} + i / {hours} % {LINES} + 1"
    price = "5000 + i * 7919 % 101 * 10"
    candle = f"{price}, 6100, 4900, {price}, 900, 4500000, 9"
    hour = f"{HOUR_NS}, {size.began_ns} + i % {hours} * {HOUR_NS}"
    step_ns = size.days * DAY_NS // trades
    trade = f"1, i, i, {price}, 100, 1, 1, 1, 2"
    return [
        (
            "history_candles",
            charted * hours,
            f"{market}, {hour}, {candle}",
        ),
        (
            "history_candles",
            (size.markets - FRONT_MARKETS) * 24,
            f"{FRONT_MARKETS + 1} + i / 24, {hour}, {candle}",
        ),
        ("history_trades", FRONT_MARKETS, f"i + 1, {size.began_ns}, {trade}"),
        (
            "history_trades",
            trades,
            f"i % {size.markets} + 1, {size.began_ns} + i * {step_ns}, {trade}",
        ),
    ]


def _accounts(size: Size, user: int) -> _Rows:
    first, count = first_trader(size), HELD * size.traders
    trader, market = f"{first} + i / {HELD}", f"i * 7919 % {size.markets} + 1"
    results = "i * 7919 % 100003 - 50000, 1, i * 104729 % 1000003"
    stamp = f"{size.began_ns} + i % {HELD} * {size.days * DAY_NS // HELD} + i"
    fill = f"1, i, 0, {int(EntryType.FILL)}, {market}, i, i, i, 1, 1, 5000, 100"
    return [
        ("history_positions", size.markets // 2, f"{user}, i + 1, 0, 0, 0, 0, {results}"),
        ("history_positions", count, f"{trader}, {market}, 0, 0, 0, 0, {results}"),
        ("history_entries", count, f"{trader}, {stamp}, {fill}, 0, 0, 0, 0, 0, 0, 0, 0"),
        ("history_account_totals", size.traders, f"{first} + i, {results}, 0"),
        ("history_last_fills", count, f"{trader}, {market}, {size.began_ns}"),
    ]


def _days(size: Size) -> _Rows:
    """A tenth of the markets has fills on each day, and each trader on ten days."""
    days, markets, first = size.days, size.markets // 10, first_trader(size)
    day = f"{size.began_ns} + i % {days} * {DAY_NS}"
    some_day = f"{size.began_ns} + i * 37 % {days} * {DAY_NS}"
    return [
        ("history_market_days", days, f"{day}, {ALL}, 9, 0, 9, 0, 2, 2"),
        ("history_market_days", days * markets, f"{day}, i / {days} + 1, i, 0, i, 0, 2, 2"),
        ("history_account_days", 10 * size.traders, f"{ALL}, {some_day}, {first} + i / 10, 1, 5"),
        (
            "history_user_days",
            days * 30,
            f"{ALL}, {day}, {day} - (i / {days} + 1) * {DAY_NS}, {size.traders // 100}",
        ),
        ("history_user_days", days * markets, f"i / {days} + 1, {day}, -1, 5"),
    ]


def _activity(size: Size, user: int) -> _Rows:
    """The user has traded with every other wallet, and the traders are flagged in pairs."""
    others, pairs, at = size.wallets - user, size.traders // 2, size.began_ns
    other, low = f"{user + 1} + i", f"{first_trader(size)} + i / 2 * 2"
    lots, washed = "1 + i * 7919 % 1000", FLAGGED_LOTS_LEAST
    return [
        ("history_cash_days", size.days, f"{at} + i * {DAY_NS}, 9, 5"),
        ("history_order_blocks", 5 * size.wallets, f"1 + i / 100, 1 + i * 7919 % {size.wallets}"),
        ("history_counterparties", others, f"{user}, {other}, {lots}, 1, {at}"),
        ("history_counterparties", others, f"{other}, {user}, {lots}, 1, {at}"),
        ("history_counterparties", others, f"{other}, {EVERYBODY}, {washed + 1_000}, 2, {at}"),
        (
            "history_counterparties",
            2 * pairs,
            f"{low} + i % 2, {low} + 1 - i % 2, {washed}, 1, {size.today_ns}",
        ),
        ("history_flagged", 2 * pairs, f"{low}, {low} + 1, {size.today_ns} + i"),
        ("history_pair_markets", 2 * pairs, f"{low}, {low} + 1, {size.markets}, {washed}"),
    ]


def _people(size: Size, cluster: str) -> _Rows:
    def address(first: int) -> str:
        return f"decode('{_PREFIX}', 'hex') || int8send({first} + i)"

    expires = size.today_ns // 10**6 + _WEEK_MS
    return [
        ("web_logins", size.logins, f"md5(i::text), {address(1)}, {expires}, 2, '{cluster}', 0"),
        (
            "web_leaderboard",
            size.traders,
            f"{address(first_trader(size))}, 'trader ' || i, 'trader' || i",
        ),
    ]
